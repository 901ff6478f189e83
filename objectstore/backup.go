package objectstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path"
	"strings"

	"gocloud.dev/blob"

	"github.com/tutti-io/tutti/internal/storage/backup"
)

// backupPartBytes allows archives of 312 GiB in S3, which accepts 10,000 parts.
const backupPartBytes = 32 << 20

// OpenBackupStore opens a location such as s3://BUCKET/PREFIX for the tutti binary. It refuses a location
// inside one of the document stores, which are given by name. It is not a stable API.
func OpenBackupStore(location *url.URL, documentStores map[string]Config) (backup.Store, error) {
	query := location.Query()
	c := Config{
		Kind:       map[string]string{"s3": S3, "gs": GCS, "azblob": Azure}[location.Scheme],
		Bucket:     location.Host,
		Prefix:     strings.Trim(location.Path, "/"),
		Endpoint:   query.Get("endpoint"),
		Region:     cmp.Or(query.Get("region"), os.Getenv("AWS_REGION"), os.Getenv("AWS_DEFAULT_REGION")),
		KeyFile:    os.Getenv("GOOGLE_APPLICATION_CREDENTIALS"),
		Connection: os.Getenv("AZURE_STORAGE_CONNECTION_STRING"),
	}
	query.Del("endpoint")
	query.Del("region")
	switch {
	case c.Kind == "" || location.User != nil || len(query) > 0:
		return nil, errors.New("expected a backup URL such as s3://BUCKET/PATH, gs://BUCKET/PATH or " +
			"azblob://CONTAINER/PATH, without credentials and with at most the parameters endpoint and region")
	case c.Kind == Azure && c.Connection == "":
		return nil, errors.New("expected a connection string in AZURE_STORAGE_CONNECTION_STRING, found none")
	case c.Kind == S3:
		c.Endpoint = cmp.Or(c.Endpoint, os.Getenv("AWS_ENDPOINT_URL_S3"), os.Getenv("AWS_ENDPOINT_URL"))
	}
	for name, documents := range documentStores {
		if documents.contains(c) {
			return nil, fmt.Errorf("the backup location is inside the document store '%s', where an upload could add a "+
				"backup: use a bucket with another name, or a path outside the store's prefix", name)
		}
	}
	opened, err := c.Open(nil)
	if err != nil {
		return nil, fmt.Errorf("the backup location: %w", err)
	}
	return backupStore{opened.(*store)}, nil
}

// contains reports whether c may include the objects of other. It ignores endpoints, because a server can have several.
func (c Config) contains(other Config) bool {
	return c.Kind == other.Kind && c.Bucket == other.Bucket && strings.HasPrefix(other.folder(), c.folder())
}

// backupStore implements backup.Store.
type backupStore struct{ *store }

func (s backupStore) List(ctx context.Context, prefix string) (map[string]backup.FileVersion, error) {
	files, objects := map[string]backup.FileVersion{}, s.bucket.List(&blob.ListOptions{Prefix: s.objectName(prefix)})
	for {
		o, err := objects.Next(ctx)
		if err == io.EOF { // a wrapped one is a broken connection
			return files, nil
		} else if err != nil {
			return nil, s.describe(err)
		}
		name := strings.TrimPrefix(o.Key, s.config.Prefix)
		files[name] = backup.FileVersion{Bytes: o.Size, ModifiedAt: o.ModTime.UnixNano()}
	}
}

func (s backupStore) Open(ctx context.Context, name string) (io.ReadCloser, error) {
	r, err := s.bucket.NewReader(ctx, s.objectName(name), nil)
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", s.objectName(name), s.describe(err))
	}
	return r, nil
}

func (s backupStore) Write(ctx context.Context, name string, write func(io.Writer) error) error {
	ctx, abort := context.WithCancel(ctx)
	defer abort()
	options := &blob.WriterOptions{ContentType: "application/x-tar", BufferSize: backupPartBytes, MaxConcurrency: 1}
	if path.Ext(name) == ".json" {
		options.ContentType, options.BufferSize = "application/json", partBytes
	}
	w, err := s.bucket.NewWriter(ctx, s.objectName(name), options)
	if err != nil {
		return s.describe(err)
	}
	if err := write(w); err != nil {
		abort()
		_ = w.Close() // reports the cancellation
		return err
	}
	return s.describe(w.Close())
}

func (s backupStore) Delete(ctx context.Context, name string) error {
	if err := s.describe(s.bucket.Delete(ctx, s.objectName(name))); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// describe adds the bucket's name to an error of the SDK.
func (s backupStore) describe(err error) error {
	if err == nil {
		return nil
	}
	if s.provider.errorResponse(err).objectMissing {
		err = fs.ErrNotExist
	}
	return fmt.Errorf("bucket '%s': %w", s.config.Bucket, err)
}
