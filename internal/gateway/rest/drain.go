package rest

import (
	"io"
	"net/http"
	"time"
)

const (
	// drainTimeout bounds how long the unread part of a request body is discarded.
	drainTimeout = 5 * time.Second
	// drainedByServer is the body size below which net/http discards the unread part itself.
	drainedByServer = 256 << 10
)

// drainBodies discards the part of a large request body that next did not read, as after a 413 or 401. Closing a
// connection with unread data resets it, and a client that sends its whole body first would never see the response.
func drainBodies(next http.HandlerFunc) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.ProtoMajor != 1 || r.Body == nil || r.ContentLength >= 0 && r.ContentLength < drainedByServer {
			next(w, r)
			return
		}
		body := &trackedBody{ReadCloser: r.Body}
		tracked := *r // net/http inspects the body of the original request
		tracked.Body = body
		next(w, &tracked)
		if body.hasEnded || !body.hasStarted && r.Header.Get("Expect") != "" { // the client sends nothing more
			return
		}
		control := http.NewResponseController(w)
		if control.SetReadDeadline(time.Now().Add(drainTimeout)) != nil {
			return // an in-process request has no connection
		}
		if w.Header().Get("Content-Length") != "" {
			_ = control.Flush() // a client that reads while it sends can stop early
		}
		_, _ = io.Copy(io.Discard, r.Body)
	})
}

// trackedBody records how far a request body has been read.
type trackedBody struct {
	io.ReadCloser
	hasStarted, hasEnded bool
}

func (b *trackedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.hasStarted, b.hasEnded = true, err != nil
	return n, err
}
