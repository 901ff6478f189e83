package bucket

import (
	"cmp"
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/storage/document"
)

const (
	requestLife = 15 * time.Minute // of a signature for a request of this server
	longest     = 30 * time.Minute // a whole upload or download
	attempts    = 3
	firstPause  = 200 * time.Millisecond // between attempts; then twice as long each time
	mostWhy     = 4 << 10                // bytes of an error's text that are read
)

// cloud is what one kind of storage has of its own.
type cloud struct {
	base        url.URL           // of the bucket; names of objects follow
	known       string            // how the headers begin that an object keeps
	disposition string            // the header that an object gives back as Content-Disposition
	put         map[string]string // headers of every write
	longest     time.Duration     // that a link may last
	// condition is a header with which a request succeeds only if the object is the one with these headers; nil: if there is none.
	condition func(there http.Header) (name, value string)
	// sign completes the address of a request, so that it may be made from at for so long.
	sign func(ctx context.Context, r *http.Request, at time.Time, life time.Duration) error
}

func byETag(there http.Header) (name, value string) {
	if there == nil {
		return "If-None-Match", "*"
	}
	return "If-Match", there.Get("ETag")
}

// newClient makes connections that give up on a storage which does not answer. What it does while contents flow is bounded by longest.
func newClient() *http.Client {
	return &http.Client{
		Transport: &http.Transport{
			Proxy: http.ProxyFromEnvironment, DialContext: (&net.Dialer{Timeout: 10 * time.Second}).DialContext, TLSHandshakeTimeout: 10 * time.Second,
			ResponseHeaderTimeout: time.Minute, IdleConnTimeout: time.Minute, MaxIdleConnsPerHost: 16, ForceAttemptHTTP2: true,
			DisableCompression: true, // contents are given on as they were stored
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }, // a signature counts for one address
	}
}

// request is one for the object of a document, without a signature.
func (s *Store) request(ctx context.Context, method, id string, header http.Header, content *document.Draft) (*http.Request, error) {
	name, _ := s.object(id)
	at := s.cloud.base
	at.Path += "/" + name
	at.RawPath = escape(at.Path)
	r := (&http.Request{Method: method, URL: &at, Host: at.Host, Header: header.Clone()}).WithContext(ctx)
	if content == nil || content.Size == 0 {
		return r, nil
	}
	body, err := content.Content()
	if err != nil {
		return nil, err
	}
	r.Body, r.ContentLength = body, content.Size
	return r, nil
}

// escape writes a path as signatures want it: everything but letters, digits and -_.~ in hexadecimal.
func escape(path string) string {
	return strings.NewReplacer("+", "%20", "%2F", "/").Replace(url.QueryEscape(path))
}

// ask makes a request, again if the storage does not answer it for the moment. Of answers to anything but GET the body is closed, unless it tells of an error.
func (s *Store) ask(ctx context.Context, method, id string, header http.Header, content *document.Draft) (answer *http.Response, err error) {
	ctx, cancel := context.WithTimeout(ctx, longest)
	pause := s.pause
	for attempt := 1; ; attempt++ {
		answer, err = s.askOnce(ctx, method, id, header, content)
		if errors.Is(err, document.ErrStorage) || err == nil && answer.StatusCode < 500 || err == nil && answer.StatusCode == http.StatusNotImplemented || attempt == attempts {
			break
		}
		if err == nil {
			_ = answer.Body.Close() // it is asked again
		}
		select {
		case <-time.After(pause):
			pause *= 2
		case <-ctx.Done():
			cancel()
			return nil, fmt.Errorf("%w: %w", document.ErrUnavailable, ctx.Err())
		}
	}
	if err != nil {
		cancel()
		return nil, err
	}
	answer.Body = &body{answer.Body, cancel}
	if method != http.MethodGet && answer.StatusCode < 300 {
		_ = answer.Body.Close() // it has nothing to say
	}
	return answer, nil
}

// body ends what belongs to a request when its answer is closed.
type body struct {
	io.ReadCloser
	end context.CancelFunc
}

func (b *body) Close() error {
	defer b.end()
	return b.ReadCloser.Close()
}

func (s *Store) askOnce(ctx context.Context, method, id string, header http.Header, content *document.Draft) (*http.Response, error) {
	r, err := s.request(ctx, method, id, header, content)
	if err != nil {
		return nil, err
	}
	if err := s.cloud.sign(ctx, r, time.Now().UTC(), requestLife); err != nil {
		if r.Body != nil {
			_ = r.Body.Close() // nothing was sent
		}
		return nil, err
	}
	answer, err := s.client.Do(r)
	if about := (*url.Error)(nil); errors.As(err, &about) {
		err = about.Err // without the address, which is signed
	}
	if err != nil {
		return nil, fmt.Errorf("%w: the bucket '%s' does not answer: %w", document.ErrUnavailable, s.o.Bucket, err)
	}
	return answer, nil
}

// refused says what an answer means that is not the one hoped for, and closes it.
func (s *Store) refused(answer *http.Response) error {
	defer answer.Body.Close()
	var why struct{ Code, Message string }
	_ = xml.NewDecoder(io.LimitReader(answer.Body, mostWhy)).Decode(&why) // many answers have none
	why.Code = cmp.Or(why.Code, answer.Header.Get("X-Ms-Error-Code"))
	kind := document.ErrStorage
	switch {
	case answer.StatusCode == http.StatusNotFound && (why.Code == "" || why.Code == "NoSuchKey" || why.Code == "BlobNotFound"):
		return document.ErrNotFound
	case answer.StatusCode == http.StatusPreconditionFailed: // it is another document by now, which nobody has asked for
		return document.ErrNotFound
	case answer.StatusCode == http.StatusTooManyRequests || answer.StatusCode >= 500:
		kind = document.ErrUnavailable
	}
	text := strings.Join(strings.Fields(why.Code+" "+why.Message), " ")
	if region := answer.Header.Get("X-Amz-Bucket-Region"); region != "" && region != s.o.Region {
		text += " (it lies in the region " + region + ")"
	}
	return fmt.Errorf("%w: the bucket '%s' answered with status %d %s", kind, s.o.Bucket, answer.StatusCode, text)
}
