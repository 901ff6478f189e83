package connector

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/tutti-io/tutti/feel"
)

// httpSender sends requests with size limits, timeouts and the egress policy.
type httpSender struct {
	http   *http.Client
	router *proxyRouter
	limit  int64 // maximum bytes of a response body
}

func newHTTPSender(router *proxyRouter, limit int64) *httpSender {
	return &httpSender{limit: limit, router: router, http: &http.Client{CheckRedirect: checkRedirect, Transport: router}}
}

// clientFor returns a client with the redirect policy and the TLS configuration of r.
func (x *httpSender) clientFor(r *request) *http.Client {
	c := *x.http
	if r.tls != nil {
		c.Transport = x.router.withTLS(r.tls)
	}
	c.CheckRedirect = func(next *http.Request, before []*http.Request) error {
		switch {
		case !r.followRedirects:
			return http.ErrUseLastResponse
		case r.tls != nil && len(r.tls.Certificates) > 0 && !isSameOrigin(next.URL, before[0].URL):
			return modelErrorf("rejected a redirect to %s, which would receive the certificate of clientTls", next.URL.Host)
		}
		return checkRedirect(next, before)
	}
	return &c
}

func isSameOrigin(a, b *url.URL) bool { return a.Host == b.Host && a.Scheme == b.Scheme }

// maxHeaderBytes bounds the headers of a response.
const maxHeaderBytes = 256 << 10

func newTransport(dial func(ctx context.Context, network, address string) (net.Conn, error)) *http.Transport {
	return &http.Transport{
		DialContext:            dial,
		ForceAttemptHTTP2:      true,
		MaxIdleConns:           100,
		MaxIdleConnsPerHost:    8,
		IdleConnTimeout:        time.Minute,
		TLSHandshakeTimeout:    defaultTimeout,
		MaxResponseHeaderBytes: maxHeaderBytes,
	}
}

const maxRedirects = 10

// checkRedirect keeps secrets from reaching another origin: it drops the headers and rejects redirects with a body.
func checkRedirect(next *http.Request, before []*http.Request) error {
	first := before[0]
	if len(before) > maxRedirects {
		return fmt.Errorf("more than %d redirects", maxRedirects)
	}
	isElsewhere := func(r *http.Request) bool { return !isSameOrigin(r.URL, first.URL) }
	if !isElsewhere(next) && !slices.ContainsFunc(before, isElsewhere) { // another origin may redirect back
		return nil
	}
	if next.Body != nil && next.Body != http.NoBody {
		return fmt.Errorf("rejected a redirect to %s, because it would forward the body sent to %s",
			next.URL.Host, first.URL.Host)
	}
	next.Header = http.Header{}
	if accept := first.Header["Accept"]; accept != nil {
		next.Header["Accept"] = accept
	}
	return nil
}

// httpResponse is a completely read response.
type httpResponse struct {
	status int
	header http.Header
	body   []byte
}

var errTimeout = errors.New("the response timed out")

// send sends a request and reads the whole response.
func (x *httpSender) send(ctx context.Context, r *request, secrets *secretResolver) (*httpResponse, error) {
	ctx, stop := context.WithTimeoutCause(ctx, maxTimeout, errTimeout)
	defer stop()
	ctx, cancel := context.WithCancelCause(context.WithValue(ctx, connectTimeoutKey{}, r.connectTimeout))
	defer cancel(nil)
	idleTimer := time.AfterFunc(r.connectTimeout+r.writeTimeout+r.readTimeout, func() { cancel(errTimeout) })
	defer idleTimer.Stop()
	out, err := r.build(ctx, secrets)
	if err != nil {
		return nil, err
	}
	response, err := x.clientFor(r).Do(out)
	if err != nil {
		return nil, transportError(ctx, out.URL.Host, err)
	}
	defer response.Body.Close()
	var body bytes.Buffer
	for piece := io.LimitReader(response.Body, x.limit+1); ; {
		idleTimer.Reset(r.readTimeout)
		n, err := io.CopyN(&body, piece, 32<<10)
		if int64(body.Len()) > x.limit {
			return nil, modelErrorf("the response from %s exceeds %d bytes (tutti.max-body-size)", out.URL.Host, x.limit)
		}
		if errors.Is(err, io.EOF) || err == nil && n == 0 {
			break
		}
		if err != nil {
			return nil, transportError(ctx, out.URL.Host, err)
		}
	}
	return &httpResponse{response.StatusCode, response.Header, body.Bytes()}, nil
}

// transportError describes a failed request without its URL, which may contain secrets.
func transportError(ctx context.Context, host string, err error) error {
	var outer *url.Error
	if errors.As(err, &outer) {
		err = outer.Err
	}
	if cause := context.Cause(ctx); cause != nil {
		err = cause
	}
	var refused *blockedError
	if errors.As(err, &refused) {
		return modelError{refused}
	}
	return fmt.Errorf("request to %s: %w", host, err)
}

// toFEEL returns the response as the context that result expressions receive.
func (a *httpResponse) toFEEL(r *request) feel.Value {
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
	return feel.NewContext(feel.Entry{Key: "status", Value: feel.Int(int64(a.status))}, feel.Entry{
		Key:   "reason",
		Value: feel.String(http.StatusText(a.status)),
	},
		feel.Entry{Key: "headers", Value: feel.NewContext(headers...)}, feel.Entry{Key: "body", Value: decodeBody(a.body)},
		feel.Entry{Key: "document"})
}

// decodeBody parses a JSON body. An empty body becomes null, and any other body a string.
func decodeBody(body []byte) feel.Value {
	if len(bytes.TrimSpace(body)) == 0 {
		return feel.Null
	}
	if v, err := feel.FromJSON(body); err == nil {
		return v
	}
	return feel.String(strings.ToValidUTF8(string(body), "\uFFFD"))
}

// statusError is a response with a 4xx or 5xx status.
type statusError struct {
	code, message string
	response      feel.Value
}

func (f *statusError) Error() string { return f.message }

// checkStatus returns a *statusError if the status is 400 or higher.
func (a *httpResponse) checkStatus(host string, response feel.Value) error {
	if a.status < 400 {
		return nil
	}
	return &statusError{strconv.Itoa(a.status), fmt.Sprintf("%s returned %d %s",
		host, a.status, http.StatusText(a.status)), response}
}
