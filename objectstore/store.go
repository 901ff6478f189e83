package objectstore

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"mime"
	"net/http"
	"slices"
	"strings"
	"time"

	"gocloud.dev/blob"

	"github.com/tutti-io/tutti/internal/storage/document"
)

const (
	maxKeyBytes     = 1024             // limit on object names in all three providers
	maxConflicts    = 5                // failed conditional writes before Put gives up
	partBytes       = 5 << 20          // the smallest part size that S3 accepts
	transferTimeout = 30 * time.Minute // for a whole upload or download
)

// store implements document.Remote.
type store struct {
	config   Config
	provider provider
	bucket   *blob.Bucket
	now      func() int64 // Unix milliseconds
}

func (s *store) objectName(id string) string { return s.config.Prefix + id }

// isValidID rejects ids that are too long, and ids that a proxy or server could normalize to another object's name.
func (s *store) isValidID(id string) bool {
	isAmbiguous := func(segment string) bool { return segment == "" || segment == "." || segment == ".." }
	return len(s.objectName(id)) <= maxKeyBytes && !slices.ContainsFunc(strings.Split(id, "/"), isAmbiguous)
}

func (s *store) isExpired(meta *document.Document) bool {
	return meta.ExpiresAt != 0 && meta.ExpiresAt <= s.now()
}

// Ping requests a document that does not exist, which needs no additional permission.
func (s *store) Ping(ctx context.Context) error {
	file, err := s.Open(ctx, "tutti-connection-check")
	if err == nil {
		return file.Close()
	}
	if errors.Is(err, document.ErrNotFound) {
		return nil
	}
	return err
}

func (s *store) Put(ctx context.Context, draft *document.Draft, meta document.Document) (*document.Document, error) {
	defer draft.Drop()
	ctx, cancel := context.WithTimeout(ctx, transferTimeout)
	defer cancel()
	meta.Size, meta.Hash, meta.Upload = draft.Size, draft.Hash, rand.Text()
	options, err := s.writerOptions(&meta)
	if err != nil {
		return nil, err
	}
	for range maxConflicts {
		existing, version, err := s.stat(ctx, meta.ID)
		if err == nil {
			if existing.Upload == meta.Upload { // the upload succeeded, but its response was lost
				return &meta, nil
			}
			if existing.Hash == "" || !s.isExpired(existing) { // an object without a hash belongs to another application
				return nil, document.ErrExists
			}
			err = s.deleteVersion(ctx, meta.ID, version)
		}
		if err != nil && !errors.Is(err, document.ErrNotFound) {
			return nil, err
		}
		if err = s.upload(ctx, meta.ID, draft, options); err == nil {
			return &meta, nil
		}
		switch status := s.provider.errorResponse(err).status; {
		case status == http.StatusNotImplemented && options.IfNotExist: // the server has no conditional writes
			options.IfNotExist = false
		case status != http.StatusConflict && status != http.StatusPreconditionFailed:
			return nil, s.translate(err)
		}
	}
	return nil, document.ErrExists
}

// writerOptions validates a new document and returns the options for uploading it.
func (s *store) writerOptions(meta *document.Document) (*blob.WriterOptions, error) {
	if !s.isValidID(meta.ID) {
		return nil, fmt.Errorf(`%w: the id must not have empty, "." or ".." path segments, and is limited to %d bytes `+
			"including the store's prefix", document.ErrUnsupported, maxKeyBytes)
	}
	if s.isExpired(meta) {
		return nil, document.ErrExpired
	}
	metadata, err := encodeMetadata(meta)
	if err != nil {
		return nil, err
	}
	options := &blob.WriterOptions{
		Metadata:    metadata,
		ContentType: cmp.Or(meta.ContentType, "application/octet-stream"),
		// Browsers that follow a link must download untrusted content, not render it.
		ContentDisposition: mime.FormatMediaType("attachment", map[string]string{"filename": meta.FileName}),
		IfNotExist:         true,
		BufferSize:         partBytes,
		MaxConcurrency:     1,
	}
	if _, _, err := mime.ParseMediaType(options.ContentType); err != nil {
		return nil, fmt.Errorf("%w: invalid content type %q", document.ErrUnsupported, meta.ContentType)
	}
	if keep := int64(s.config.KeepDays) * (24 * time.Hour).Milliseconds(); keep > 0 && meta.ExpiresAt > s.now()+keep {
		options.BeforeWrite = tagNoAutoDelete
	}
	return options, nil
}

func (s *store) upload(ctx context.Context, id string, draft *document.Draft, options *blob.WriterOptions) error {
	content, err := draft.Content()
	if err != nil {
		return err
	}
	defer content.Close()
	return s.bucket.Upload(ctx, s.objectName(id), content, options)
}

// stat returns a document's metadata, even if it has expired, and the attributes of its object.
func (s *store) stat(ctx context.Context, id string) (*document.Document, *blob.Attributes, error) {
	attrs, err := s.bucket.Attributes(ctx, s.objectName(id))
	if err != nil {
		return nil, nil, s.translate(err)
	}
	return decodeMetadata(id, attrs.Metadata, attrs.ContentType, attrs.Size), attrs, nil
}

func (s *store) Open(ctx context.Context, id string) (*document.File, error) {
	if !s.isValidID(id) {
		return nil, document.ErrNotFound
	}
	readCtx, cancel := context.WithTimeout(ctx, transferTimeout)
	reader, err := s.bucket.NewReader(readCtx, s.objectName(id), nil)
	if err != nil {
		cancel()
		return nil, s.translate(err)
	}
	content := download{reader, cancel}
	meta := decodeMetadata(id, s.provider.metadata(reader), reader.ContentType(), reader.Size())
	if meta.Hash != "" && !s.isExpired(meta) {
		return &document.File{Document: *meta, ReadCloser: content}, nil
	}
	_ = content.Close()
	if meta, version, err := s.stat(ctx, id); err == nil && meta.Hash != "" && s.isExpired(meta) {
		_ = s.deleteVersion(ctx, id, version) // the next access tries again
	}
	return nil, document.ErrNotFound
}

// download releases a reader's timeout when it is closed.
type download struct {
	*blob.Reader
	cancel context.CancelFunc
}

func (d download) Close() error {
	defer d.cancel()
	return d.Reader.Close()
}

func (s *store) Delete(ctx context.Context, id string) error {
	if !s.isValidID(id) {
		return document.ErrNotFound
	}
	meta, version, err := s.stat(ctx, id)
	if err != nil {
		return err
	}
	if meta.Hash == "" { // the object belongs to another application
		return document.ErrNotFound
	}
	if err := s.deleteVersion(ctx, id, version); err != nil {
		return err
	}
	if s.isExpired(meta) {
		return document.ErrNotFound
	}
	return nil
}

// deleteVersion deletes an object. It returns ErrNotFound if the object has been replaced since version was read.
func (s *store) deleteVersion(ctx context.Context, id string, version *blob.Attributes) error {
	err := s.bucket.DeleteWithOptions(ctx, s.objectName(id), &blob.DeleteOptions{BeforeDelete: func(request asFunc) error {
		s.provider.requireVersion(request, version)
		return nil
	}})
	switch s.provider.errorResponse(err).status {
	case http.StatusPreconditionFailed:
		return document.ErrNotFound
	case http.StatusNotImplemented: // the server has no conditional deletes
		err = s.bucket.Delete(ctx, s.objectName(id))
	}
	return s.translate(err)
}

// Link returns a signed download URL and its expiry time.
func (s *store) Link(ctx context.Context, meta *document.Document, ttl time.Duration) (string, time.Time, error) {
	if limit := s.provider.maxLinkTTL(); ttl > limit {
		return "", time.Time{}, fmt.Errorf("%w: links of this store are valid for at most %d milliseconds",
			document.ErrUnsupported, limit.Milliseconds())
	}
	if remaining := meta.ExpiresAt - s.now(); meta.ExpiresAt != 0 && remaining < ttl.Milliseconds() {
		ttl = time.Duration(remaining) * time.Millisecond
	}
	ttl = max(ttl.Truncate(time.Second), time.Second) // signatures have a resolution of one second
	expiresAt := time.Now().UTC().Truncate(time.Second).Add(ttl)
	link, err := s.bucket.SignedURL(ctx, s.objectName(meta.ID),
		&blob.SignedURLOptions{Expiry: ttl, BeforeSign: s.config.configureGCSLink})
	return link, expiresAt, s.translate(err)
}

// translate converts an SDK error into an error of package document.
func (s *store) translate(err error) error {
	if err == nil || errors.Is(err, document.ErrStorage) {
		return err
	}
	response, kind := s.provider.errorResponse(err), document.ErrStorage
	switch {
	case response.objectMissing:
		return document.ErrNotFound
	case response.status == 0:
		return fmt.Errorf("%w: cannot reach bucket '%s': %w", document.ErrUnavailable, s.config.Bucket, err)
	case response.status == http.StatusTooManyRequests || response.status >= http.StatusInternalServerError:
		kind = document.ErrUnavailable
	}
	return fmt.Errorf("%w: bucket '%s' returned status %d %s", kind, s.config.Bucket, response.status, response.message)
}
