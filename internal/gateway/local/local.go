// Package local calls the REST handler in process, so that other gateways share its authorization, validation, limits
// and errors. Responses are buffered and charged to the memory reservation in the request's context, if any.
package local

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/tutti-io/tutti/internal/gateway/memory"
)

// NewRequest returns an API request. The path is relative to /v2.
func NewRequest(ctx context.Context, method, path, contentType string, body []byte) (*http.Request, error) {
	r, err := http.NewRequestWithContext(ctx, method, "http://localhost/v2"+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	r.RequestURI = r.URL.RequestURI()
	if len(body) > 0 {
		r.Header.Set("Content-Type", contentType)
	}
	return r, nil
}

// Response is an http.ResponseWriter that buffers an in-process response.
type Response struct {
	// Code is the HTTP status.
	Code int
	// Body is the complete response body.
	Body bytes.Buffer

	err         error // errMemoryExhausted, or nil
	header      http.Header
	reservation *memory.Reservation
	pending     int // bytes written but not yet reserved
}

// errMemoryExhausted is returned by Write if the response exceeds the memory budget.
var errMemoryExhausted = errors.New("the memory budget for large responses is exhausted")

// Record serves r with handler and stores the response. It returns an error if the handler aborts.
func (a *Response) Record(handler http.Handler, r *http.Request) (err error) {
	a.reservation = memory.FromContext(r.Context())
	defer func() {
		cause := recover()
		switch {
		case errors.Is(a.err, errMemoryExhausted):
			a.setMemoryProblem()
		case cause != nil: // handlers abort a response by panicking
			err = fmt.Errorf("the response was aborted: %v", cause)
		}
	}()
	handler.ServeHTTP(a, r)
	a.WriteHeader(http.StatusOK)
	return nil
}

// Header implements http.ResponseWriter.
func (a *Response) Header() http.Header {
	if a.header == nil {
		a.header = http.Header{}
	}
	return a.header
}

// WriteHeader implements http.ResponseWriter.
func (a *Response) WriteHeader(code int) {
	if a.Code == 0 {
		a.Code = code
	}
}

// Write implements http.ResponseWriter.
func (a *Response) Write(data []byte) (int, error) {
	a.WriteHeader(http.StatusOK)
	if a.pending += len(data); a.reservation != nil && a.pending >= memory.Step {
		if !a.reservation.Grow(a.pending) {
			a.err = errMemoryExhausted
			return 0, a.err
		}
		a.pending = 0
	}
	a.Body.Write(data)
	return len(data), a.err
}

// setMemoryProblem replaces the response with a 503 problem detail.
func (a *Response) setMemoryProblem() {
	a.Code, a.err, a.header = http.StatusServiceUnavailable, nil, nil
	a.Body.Reset()
	a.Body.WriteString(`{"title":"RESOURCE_EXHAUSTED","status":503,"detail":"` + errMemoryExhausted.Error() +
		`; retry shortly or request less data"}`)
}

// Transport is an http.RoundTripper that calls Handler directly.
type Transport struct{ Handler http.Handler }

// RoundTrip implements http.RoundTripper.
func (t Transport) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	inner := r.WithContext(r.Context()) // a copy: the request belongs to the caller
	inner.RequestURI, inner.Host, inner.RemoteAddr = r.URL.RequestURI(), r.URL.Host, "127.0.0.1:0"
	if inner.Body == nil {
		inner.Body = http.NoBody
	}
	defer inner.Body.Close()
	a := &Response{}
	if err := a.Record(t.Handler, inner); err != nil {
		return nil, err
	}
	return &http.Response{
		Status:        http.StatusText(a.Code),
		StatusCode:    a.Code,
		Proto:         "HTTP/1.1",
		ProtoMajor:    1,
		ProtoMinor:    1,
		Header:        a.Header(),
		Body:          io.NopCloser(&a.Body),
		ContentLength: int64(a.Body.Len()),
		Request:       r,
	}, nil
}
