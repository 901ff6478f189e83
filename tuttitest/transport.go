package tuttitest

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/tutti-io/tutti/client"
)

// transport carries requests to a cluster in the same process.
type transport struct{ handler http.Handler }

// markDirty wraps handler to set dirty before and after each request, whose effects may outlast the response.
func (s *state) markDirty(handler http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.dirty.Store(true)
		defer s.dirty.Store(true)
		if strings.HasPrefix(r.URL.Path, "/v2/clock") {
			s.serveClockRequest(handler, w, r)
			return
		}
		handler.ServeHTTP(w, r)
	})
}

// serveClockRequest serves a clock request and records the new time. A reset records the system time.
func (s *state) serveClockRequest(handler http.Handler, w http.ResponseWriter, r *http.Request) {
	var to client.ClockPinRequest
	body, _ := io.ReadAll(r.Body)
	r.Body = io.NopCloser(bytes.NewReader(body))
	if json.Unmarshal(body, &to) != nil || to.Timestamp.IsZero() {
		to.Timestamp.Time = time.Now()
	}
	resp := &statusWriter{ResponseWriter: w}
	handler.ServeHTTP(resp, r)
	if resp.status < 300 {
		s.externalClock.Store(&to.Timestamp.Time)
	}
}

// statusWriter records the response status.
type statusWriter struct {
	http.ResponseWriter
	status int
}

func (w *statusWriter) WriteHeader(status int) {
	w.status = status
	w.ResponseWriter.WriteHeader(status)
}

// RoundTrip implements http.RoundTripper.
func (t *transport) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	inner := r.WithContext(r.Context()) // a copy: the request belongs to the caller
	inner.RequestURI = r.URL.RequestURI()
	inner.RemoteAddr = "127.0.0.1:1"
	if inner.Host == "" {
		inner.Host = r.URL.Host
	}
	if inner.Body == nil {
		inner.Body = http.NoBody
	}
	defer inner.Body.Close()
	w := &response{header: http.Header{}, status: http.StatusOK}
	t.handler.ServeHTTP(w, inner)
	return &http.Response{
		Status:        http.StatusText(w.status),
		StatusCode:    w.status,
		Proto:         "HTTP/1.1",
		ProtoMajor:    1,
		ProtoMinor:    1,
		Header:        w.header,
		Body:          io.NopCloser(&w.body),
		ContentLength: int64(w.body.Len()),
		Request:       r,
	}, nil
}

// response is an in-memory http.ResponseWriter.
type response struct {
	header  http.Header
	body    bytes.Buffer
	status  int
	started bool
}

func (w *response) Header() http.Header { return w.header }

func (w *response) WriteHeader(status int) {
	if !w.started {
		w.status, w.started = status, true
	}
}

func (w *response) Write(data []byte) (int, error) {
	w.started = true
	return w.body.Write(data)
}

// Flush implements http.Flusher and does nothing.
func (w *response) Flush() {}
