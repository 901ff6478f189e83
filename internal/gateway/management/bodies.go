package management

import (
	"errors"
	"io"
	"net/http"
	"time"
)

// bodyTimeout bounds how long the body of a request may take to come, whether its handler reads it or not. A handler that takes large ones sets the
// deadline anew as their pieces come.
const bodyTimeout = 30 * time.Second

// timely gives each body its time. The ReadTimeout of http.Server will not do: it goes on after the body has come, and ends requests that wait for
// work.
func timely(next http.Handler, timeout time.Duration) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Body != nil && r.Body != http.NoBody {
			control := http.NewResponseController(w)
			_ = control.SetReadDeadline(time.Now().Add(timeout)) // best effort: not every transport has deadlines
			r.Body = &timelyBody{r.Body, control}
		}
		next.ServeHTTP(w, r)
	})
}

type timelyBody struct {
	io.ReadCloser
	control *http.ResponseController
}

// Read lifts the deadline at the end of the body only: what is left of one that failed is read once more, after the handler.
func (b *timelyBody) Read(data []byte) (int, error) {
	n, err := b.ReadCloser.Read(data)
	if errors.Is(err, io.EOF) {
		_ = b.control.SetReadDeadline(time.Time{})
	}
	return n, err
}
