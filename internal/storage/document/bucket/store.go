package bucket

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"mime"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/storage/document"
)

const (
	mostKnown  = 1900 // bytes of what is known of a document, as S3 takes 2,000 in all such headers
	longestKey = 1024 // bytes of an object's name
	mostRivals = 5    // lost races for one id after which an upload is refused
)

// Store keeps documents in a bucket. Its methods may be called from any goroutine.
type Store struct {
	o      Options
	now    func() int64 // Unix milliseconds, for what expires
	cloud  cloud
	client *http.Client
	pause  time.Duration // before a request is made for the second time
}

func (s *Store) expired(d *document.Document) bool { return d.ExpiresAt != 0 && d.ExpiresAt <= s.now() }

// object names the object of a document. Ids that servers on the way might read as another one have none.
func (s *Store) object(id string) (string, bool) {
	name := s.o.Prefix + id
	odd := func(part string) bool { return part == "" || part == "." || part == ".." }
	return name, len(name) <= longestKey && !slices.ContainsFunc(strings.Split(id, "/"), odd)
}

// Try tells whether the bucket is there and lets itself be asked, by a document that there is not.
func (s *Store) Try(ctx context.Context) error {
	answer, err := s.ask(ctx, http.MethodGet, "is-there-a-bucket", http.Header{}, nil)
	if err != nil {
		return err
	}
	if answer.StatusCode < 300 {
		return answer.Body.Close()
	}
	if err := s.refused(answer); !errors.Is(err, document.ErrNotFound) {
		return err
	}
	return nil
}

// Keep makes a document of a draft and ends that. Size and hash are the draft's, whatever about says.
func (s *Store) Keep(ctx context.Context, draft *document.Draft, about document.Document) (*document.Document, error) {
	defer draft.Drop()
	about.Size, about.Hash, about.Upload = draft.Size, draft.Hash, rand.Text()
	header, err := s.describe(&about)
	if err != nil {
		return nil, err
	}
	for range mostRivals {
		there, before, err := s.look(ctx, about.ID)
		switch {
		case err == nil && there.Upload == about.Upload: // it came, and only the answer was lost
			return &about, nil
		case err == nil && !s.expired(there):
			return nil, document.ErrExists
		case err != nil && !errors.Is(err, document.ErrNotFound):
			return nil, err
		}
		answer, err := s.put(ctx, &about, draft, header, before)
		if err != nil {
			return nil, err
		}
		switch answer.StatusCode {
		case http.StatusOK, http.StatusCreated:
			return &about, nil
		case http.StatusConflict, http.StatusPreconditionFailed: // somebody else was faster, or this one, whose answer was lost
			_ = answer.Body.Close() // looking again tells who
			continue
		}
		return nil, s.refused(answer)
	}
	return nil, document.ErrExists
}

// put writes the object, if nothing but what was there before is still there. Storages that know no such condition write it all the same.
func (s *Store) put(ctx context.Context, about *document.Document, draft *document.Draft, header, before http.Header) (*http.Response, error) {
	conditional := header.Clone()
	conditional.Set(s.cloud.condition(before))
	answer, err := s.ask(ctx, http.MethodPut, about.ID, conditional, draft)
	if err == nil && answer.StatusCode == http.StatusNotImplemented {
		_ = answer.Body.Close() // it says no more
		return s.ask(ctx, http.MethodPut, about.ID, header, draft)
	}
	return answer, err
}

// describe makes the headers of a document's object.
func (s *Store) describe(about *document.Document) (http.Header, error) {
	if _, fits := s.object(about.ID); !fits {
		return nil, fmt.Errorf("%w: its id must have no empty part and none of dots between slashes, and with the prefix of the store at most %d bytes", document.ErrUnsupported, longestKey)
	}
	if s.expired(about) {
		return nil, document.ErrExpired
	}
	text, err := json.Marshal(about)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", document.ErrStorage, err)
	}
	known := base64.RawURLEncoding.EncodeToString(text)
	if len(known) > mostKnown {
		return nil, fmt.Errorf("%w: file name, custom properties and the rest of its metadata may have about %d bytes together, found %d", document.ErrUnsupported, mostKnown*3/4, len(text))
	}
	header := http.Header{}
	header.Set(s.cloud.known+"document", known)
	header.Set("Content-Type", about.ContentType)
	// A link leads browsers to the object itself: they are to store what a stranger has uploaded, not to show it. Spaces are made single, as signatures count them so.
	if name := mime.FormatMediaType("attachment", map[string]string{"filename": strings.Join(strings.Fields(about.FileName), " ")}); name != "" {
		header.Set(s.cloud.disposition, name)
	}
	for name, value := range s.cloud.put {
		header.Set(name, value)
	}
	if keep := int64(s.o.KeepDays) * (24 * time.Hour).Milliseconds(); s.o.Kind == S3 && keep > 0 && about.ExpiresAt > s.now()+keep {
		header.Set("X-Amz-Tagging", "NoAutoDelete=true")
	}
	return header, nil
}

// look tells what is known of a document, expired or not, and the headers of its object.
func (s *Store) look(ctx context.Context, id string) (*document.Document, http.Header, error) {
	answer, err := s.ask(ctx, http.MethodHead, id, http.Header{}, nil)
	if err != nil {
		return nil, nil, err
	}
	if answer.StatusCode != http.StatusOK {
		return nil, nil, s.refused(answer)
	}
	return s.known(id, answer), answer.Header, nil
}

// known reads what the headers of an object tell. An object without a hash is no document.
func (s *Store) known(id string, answer *http.Response) *document.Document {
	d := &document.Document{}
	text, err := base64.RawURLEncoding.DecodeString(answer.Header.Get(s.cloud.known + "document"))
	if err == nil && len(text) > 0 && json.Unmarshal(text, d) == nil {
		d.ID = id
		return d
	}
	// The original spells its names in another way for each storage.
	others := map[string]string{}
	for name, values := range answer.Header {
		if name, ok := strings.CutPrefix(strings.ToLower(name), strings.ToLower(s.cloud.known)); ok {
			others[strings.ReplaceAll(name, "-", "")] = values[0]
		}
	}
	d = &document.Document{ID: id, Hash: others["contenthash"], FileName: others["filename"], ContentType: answer.Header.Get("Content-Type"), Size: answer.ContentLength}
	if d.FileName == "" {
		d.FileName = id
	}
	for _, form := range []string{time.RFC3339, "2006-01-02T15:04Z07:00"} { // seconds are left out where there are none
		if at, err := time.Parse(form, others["expiresat"]); err == nil {
			d.ExpiresAt = at.UnixMilli()
		}
	}
	return d
}

// Open finds a document. Its content comes while it is read, until ctx ends.
func (s *Store) Open(ctx context.Context, id string) (*document.File, error) {
	if _, fits := s.object(id); !fits {
		return nil, document.ErrNotFound
	}
	answer, err := s.ask(ctx, http.MethodGet, id, http.Header{}, nil)
	if err != nil {
		return nil, err
	}
	if answer.StatusCode != http.StatusOK {
		return nil, s.refused(answer)
	}
	d := s.known(id, answer)
	if d.Hash != "" && !s.expired(d) {
		return &document.File{Document: *d, ReadCloser: answer.Body}, nil
	}
	_ = answer.Body.Close() // nothing was read
	if d.Hash != "" {
		_ = s.remove(ctx, id, answer.Header) // else the next one who asks
	}
	return nil, document.ErrNotFound
}

// Delete removes a document.
func (s *Store) Delete(ctx context.Context, id string) error {
	if _, fits := s.object(id); !fits {
		return document.ErrNotFound
	}
	d, header, err := s.look(ctx, id)
	if err != nil {
		return err
	}
	if d.Hash == "" {
		return document.ErrNotFound
	}
	if err := s.remove(ctx, id, header); err != nil {
		return err
	}
	if s.expired(d) {
		return document.ErrNotFound
	}
	return nil
}

// remove removes an object, unless it is another one by now.
func (s *Store) remove(ctx context.Context, id string, header http.Header) error {
	condition := http.Header{}
	condition.Set(s.cloud.condition(header))
	answer, err := s.ask(ctx, http.MethodDelete, id, condition, nil)
	if err == nil && answer.StatusCode == http.StatusNotImplemented {
		_ = answer.Body.Close() // it says no more
		answer, err = s.ask(ctx, http.MethodDelete, id, http.Header{}, nil)
	}
	if err != nil {
		return err
	}
	if answer.StatusCode >= 300 {
		return s.refused(answer)
	}
	return nil
}

// Link makes an address at which anybody can get a document for a while, but not longer than there is the document.
func (s *Store) Link(ctx context.Context, d *document.Document, life time.Duration) (address string, until time.Time, err error) {
	if life > s.cloud.longest {
		return "", time.Time{}, fmt.Errorf("%w: a link of this store lasts at most %d milliseconds", document.ErrUnsupported, s.cloud.longest.Milliseconds())
	}
	if d.ExpiresAt != 0 {
		life = min(life, time.Duration(d.ExpiresAt-s.now())*time.Millisecond)
	}
	life = max(life.Truncate(time.Second), time.Second) // signatures count in seconds
	r, err := s.request(ctx, http.MethodGet, d.ID, http.Header{}, nil)
	if err != nil {
		return "", time.Time{}, err
	}
	at := time.Now().UTC().Truncate(time.Second)
	if err := s.cloud.sign(ctx, r, at, life); err != nil {
		return "", time.Time{}, err
	}
	return r.URL.String(), at.Add(life), nil
}
