package rest

import (
	"errors"
	"io"
	"net/http"
	"time"
)

// chunkTimeout limits how long a client may take to receive a response chunk or send a form chunk.
const chunkTimeout = 30 * time.Second

// chunkSize is the maximum number of bytes written under one deadline.
const chunkSize = 64 << 10

// streamedResponse is a JSON response that is too large to buffer. A handler returns it as its error, because result
// types cannot stream.
type streamedResponse struct{ write func(io.Writer) error }

func (*streamedResponse) Error() string { return "the response is streamed" }

func (s *streamedResponse) send(w http.ResponseWriter) {
	w.Header().Set("Content-Type", jsonContentType)
	w.WriteHeader(http.StatusOK)
	if err := s.write(newDeadlineWriter(w)); err != nil {
		panic(http.ErrAbortHandler) // the client sees a truncated body
	}
}

// deadlineWriter sets a write deadline for each chunk of a response.
type deadlineWriter struct {
	w       io.Writer
	control *http.ResponseController
}

func newDeadlineWriter(w http.ResponseWriter) *deadlineWriter {
	return &deadlineWriter{w, http.NewResponseController(w)}
}

func (p *deadlineWriter) Write(data []byte) (written int, err error) {
	defer func() { _ = p.control.SetWriteDeadline(time.Time{}) }()
	for len(data) > 0 {
		_ = p.control.SetWriteDeadline(time.Now().Add(chunkTimeout)) // best effort: not every transport has deadlines
		n, err := p.w.Write(data[:min(chunkSize, len(data))])
		written += n
		if err != nil {
			return written, err
		}
		data = data[n:]
	}
	return written, nil
}

// deadlineReader sets a read deadline for each chunk of a request.
type deadlineReader struct {
	io.ReadCloser
	control *http.ResponseController
}

func (p *deadlineReader) Read(data []byte) (int, error) {
	_ = p.control.SetReadDeadline(time.Now().Add(chunkTimeout))
	n, err := p.ReadCloser.Read(data)
	if errors.Is(err, io.EOF) {
		_ = p.control.SetReadDeadline(time.Time{}) // net/http's disconnect detection must not time out
	}
	return n, err
}
