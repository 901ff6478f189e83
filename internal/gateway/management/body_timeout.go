package management

import (
	"errors"
	"io"
	"net/http"
	"time"
)

// bodyTimeout limits how long receiving a request body may take, even if the handler does not read it. Upload handlers
// extend the deadline for each chunk.
const bodyTimeout = 30 * time.Second

// withBodyTimeout sets a read deadline for each request body. http.Server.ReadTimeout is unsuitable because it stays in
// effect after the body and would cancel long polls.
func withBodyTimeout(next http.Handler, timeout time.Duration) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Body != nil && r.Body != http.NoBody {
			control := http.NewResponseController(w)
			_ = control.SetReadDeadline(time.Now().Add(timeout)) // best effort: not every transport has deadlines
			r.Body = &deadlineBody{r.Body, control}
		}
		next.ServeHTTP(w, r)
	})
}

// deadlineBody is a request body that clears the read deadline once it is fully read.
type deadlineBody struct {
	io.ReadCloser
	control *http.ResponseController
}

// Read clears the deadline only at EOF. After an error, net/http still reads the remaining body and needs the deadline.
func (b *deadlineBody) Read(data []byte) (int, error) {
	n, err := b.ReadCloser.Read(data)
	if errors.Is(err, io.EOF) {
		_ = b.control.SetReadDeadline(time.Time{})
	}
	return n, err
}
