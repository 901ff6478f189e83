package connector

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/tutti-io/tutti/feel"
)

// An exchange makes requests within the bounds that there are.
type exchange struct {
	http  *http.Client
	limit int64 // bytes of an answer
}

func newExchange(reach *Reach, limit int64) *exchange {
	return &exchange{limit: limit, http: &http.Client{CheckRedirect: follow, Transport: &http.Transport{
		DialContext: reach.dial, ForceAttemptHTTP2: true, MaxIdleConns: 100, MaxIdleConnsPerHost: 8, IdleConnTimeout: time.Minute,
		TLSHandshakeTimeout: usualPatience, MaxResponseHeaderBytes: 256 << 10,
	}}}
}

// maxRedirects is how often a request may be sent elsewhere.
const maxRedirects = 10

// follow lets a redirect lead to another host only what is no secret: neither headers nor a body, nor the address that it came from.
func follow(next *http.Request, before []*http.Request) error {
	first := before[0]
	if len(before) > maxRedirects {
		return fmt.Errorf("it was redirected more than %d times", maxRedirects)
	}
	if next.URL.Host == first.URL.Host && next.URL.Scheme == first.URL.Scheme {
		return nil
	}
	if next.Body != nil && next.Body != http.NoBody {
		return fmt.Errorf("it was redirected to %s, which must not get the body that was meant for %s", next.URL.Host, first.URL.Host)
	}
	next.Header = http.Header{}
	if accept := first.Header["Accept"]; accept != nil {
		next.Header["Accept"] = accept
	}
	return nil
}

// An answer is what the other side said.
type answer struct {
	status int
	header http.Header
	body   []byte
}

// errSilent ends a request whose other side says nothing any more.
var errSilent = errors.New("there was no answer in time")

// ask makes a request and takes the answer, if it is no longer than the limit.
func (x *exchange) ask(ctx context.Context, r *request, d *disclosure) (*answer, error) {
	ctx, stop := context.WithTimeoutCause(ctx, longest, errSilent)
	defer stop()
	ctx, cancel := context.WithCancelCause(context.WithValue(ctx, connectTimeoutKey{}, r.connect))
	defer cancel(nil)
	silence := time.AfterFunc(r.connect+r.read, func() { cancel(errSilent) })
	defer silence.Stop()
	out, err := r.build(ctx, d)
	if err != nil {
		return nil, err
	}
	response, err := x.http.Do(out)
	if err != nil {
		return nil, failed(ctx, out.URL.Host, err)
	}
	defer response.Body.Close()
	var body bytes.Buffer
	for piece := io.LimitReader(response.Body, x.limit+1); ; {
		silence.Reset(r.read)
		n, err := io.CopyN(&body, piece, 32<<10)
		if int64(body.Len()) > x.limit {
			return nil, mistakef("%s answered with more than the %d bytes that fit into variables (tutti.max-body-size)", out.URL.Host, x.limit)
		}
		if errors.Is(err, io.EOF) || err == nil && n == 0 {
			break
		}
		if err != nil {
			return nil, failed(ctx, out.URL.Host, err)
		}
	}
	return &answer{response.StatusCode, response.Header, body.Bytes()}, nil
}

// failed says what became of a request, without its address: that may have secrets in it.
func failed(ctx context.Context, host string, err error) error {
	var outer *url.Error
	if errors.As(err, &outer) {
		err = outer.Err
	}
	if cause := context.Cause(ctx); cause != nil {
		err = cause
	}
	var refused *unreachable
	if errors.As(err, &refused) {
		return mistake{refused}
	}
	return fmt.Errorf("asking %s: %w", host, err)
}

// response is an answer as expressions see it: JSON as what it says, and anything else as a text.
func (a *answer) response(r *request) feel.Value {
	var headers []feel.Entry
	for name, values := range a.header {
		value := feel.String(strings.Join(values, ", "))
		if name == "Set-Cookie" {
			if value = feel.String(values[0]); r.cookies {
				all := make([]feel.Value, len(values))
				for i := range values {
					all[i] = feel.String(values[i])
				}
				value = feel.List(all...)
			}
		}
		headers = append(headers, feel.Entry{Key: name, Value: value})
	}
	return feel.NewContext(feel.Entry{Key: "status", Value: feel.Int(int64(a.status))}, feel.Entry{Key: "reason", Value: feel.String(http.StatusText(a.status))},
		feel.Entry{Key: "headers", Value: feel.NewContext(headers...)}, feel.Entry{Key: "body", Value: content(a.body)}, feel.Entry{Key: "document"})
}

// content is what came as a value: JSON as what it says, nothing as null, and anything else as a text.
func content(body []byte) feel.Value {
	if len(bytes.TrimSpace(body)) == 0 {
		return feel.Null
	}
	if v, err := feel.FromJSON(body); err == nil {
		return v
	}
	return feel.String(strings.ToValidUTF8(string(body), "\uFFFD"))
}

// A fault is an answer that is an error, by its status.
type fault struct {
	code, message string
	response      feel.Value
}

func (f *fault) Error() string { return f.message }

// judge makes an error of an answer whose status is one.
func (a *answer) judge(host string, response feel.Value) error {
	if a.status < 400 {
		return nil
	}
	return &fault{strconv.Itoa(a.status), fmt.Sprintf("%s answered %d %s", host, a.status, http.StatusText(a.status)), response}
}
