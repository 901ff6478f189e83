package rest

import (
	"context"
	"errors"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/local"
	"github.com/tutti-io/tutti/internal/gateway/memory"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// bodyTimeout bounds how long a client may take to send a JSON body.
const bodyTimeout = 30 * time.Second

// serve reads the request body, runs the operation and writes the response.
func (s *Server) serve(op *contract.Operation, w http.ResponseWriter, r *http.Request) {
	if !op.IsImplemented(s.options.Handlers) {
		s.fail(w, r, problemf(http.StatusNotImplemented, TitleNotImplemented,
			"the operation %s is not implemented in this version of the server", op.ID))
		return
	}
	buffer := s.getBuffer()
	defer s.putBuffer(buffer)
	deliver := local.ResultFuncFrom(r.Context())
	q := contract.Request{Params: r, Buffer: *buffer, SkipEncoding: deliver != nil}
	if r.URL.RawQuery != "" {
		q.Query = r.URL.Query()
	}
	reservation := memory.FromContext(r.Context())
	if reservation == nil { // in-process callers have already reserved memory for the body
		reservation = s.options.Memory.Reserve()
		defer reservation.Release()
		if r.Body != nil && (r.ContentLength < 0 || r.ContentLength > memory.Step) && !uploadsDocuments(op) {
			body := &memory.Reader{ReadCloser: r.Body, Reservation: reservation, ExhaustedErr: errRequestMemory}
			defer drainRejected(body, w, max(s.options.MaxBody, s.options.MaxForm))
			r.Body = body
		}
	}
	if p := s.readBody(op, w, r, &q); p != nil {
		s.fail(w, r, p)
		return
	}
	ctx := r.Context()
	if op.EventuallyConsistent { // queries reserve memory while they read
		ctx = search.WithMemoryBudget(ctx, func(bytes int) error { return reserveForQuery(reservation, bytes) })
	}
	var sent jobDelivery
	if activatesJobs(op.ID) {
		ctx = context.WithValue(ctx, deliveryKey{}, &sent)
	}
	if op.ID == "createDeployment" {
		ctx = context.WithValue(ctx, responseHeaderKey{}, w.Header())
	}
	response, err := op.Serve(ctx, s.options.Handlers, &q)
	if stream, ok := errors.AsType[*streamedResponse](err); ok {
		stream.send(w)
		return
	}
	if err != nil {
		s.writeError(w, r, op, err)
		return
	}
	if !op.EventuallyConsistent {
		if p := reserveForCommand(reservation, op, responseSize(&response)); p != nil {
			sent.finish(p)
			s.fail(w, r, p)
			return
		}
	}
	if response.Result != nil {
		w.WriteHeader(response.Status)
		sent.finish(deliver(response.Result))
		return
	}
	if cap(response.Body) > cap(*buffer) && response.ContentType == jsonContentType {
		*buffer = response.Body[:0]
	}
	sent.finish(s.write(w, &response))
}

const (
	jsonContentType = "application/json"
	formContentType = "multipart/form-data"
)

func (s *Server) readBody(
	op *contract.Operation, w http.ResponseWriter, r *http.Request, q *contract.Request,
) *Problem {
	switch op.RequestType {
	case jsonContentType:
		return s.readJSON(w, r, q)
	case formContentType:
		limit := s.options.MaxForm
		if uploadsDocuments(op) {
			limit = s.options.MaxDocuments
		}
		return readForm(w, r, q, limit)
	}
	return nil
}

// uploadsDocuments reports whether the operation streams its form to disk.
func uploadsDocuments(op *contract.Operation) bool {
	return op.RequestType == formContentType && op.Tag == "Document"
}

func (s *Server) readJSON(w http.ResponseWriter, r *http.Request, q *contract.Request) *Problem {
	if r.ContentLength == 0 || r.Body == nil || r.Body == http.NoBody {
		return nil
	}
	if r.ContentLength > s.options.MaxBody {
		return tooLarge(s.options.MaxBody)
	}
	control := http.NewResponseController(w)
	large := r.ContentLength > 16<<10 || r.ContentLength < 0
	if large { // a small body usually arrives with the headers
		_ = control.SetReadDeadline(time.Now().Add(bodyTimeout)) // best effort: not every transport has deadlines
	}
	body, err := readAll(http.MaxBytesReader(w, r.Body, s.options.MaxBody), r.ContentLength)
	if err != nil {
		return readProblem(err) // keep the deadline for draining the body
	}
	if large {
		_ = control.SetReadDeadline(time.Time{})
	}
	if len(body) == 0 {
		return nil
	}
	if p := checkJSONType(r); p != nil {
		return p
	}
	q.Body = body
	return nil
}

// readAll reads a body whose length is known (or -1) into memory of that size.
func readAll(body io.Reader, length int64) ([]byte, error) {
	if length < 0 {
		return io.ReadAll(body)
	}
	data := make([]byte, length)
	_, err := io.ReadFull(body, data)
	return data, err
}

func checkJSONType(r *http.Request) *Problem {
	given := r.Header.Get("Content-Type")
	if encoding := r.Header.Get("Content-Encoding"); encoding != "" && encoding != "identity" {
		return problemf(http.StatusUnsupportedMediaType, TitleUnsupportedMediaType,
			"the body must be sent without a content encoding, found %q", encoding)
	}
	if given == jsonContentType {
		return nil
	}
	mediaType, params, err := mime.ParseMediaType(given)
	charset := strings.ToLower(params["charset"])
	if err != nil || mediaType != jsonContentType || charset != "" && charset != "utf-8" && charset != "us-ascii" {
		return problemf(http.StatusUnsupportedMediaType, TitleUnsupportedMediaType,
			"the content type of the body must be %s in UTF-8, found %q", jsonContentType, given)
	}
	return nil
}

func readForm(w http.ResponseWriter, r *http.Request, q *contract.Request, limit int64) *Problem {
	given := r.Header.Get("Content-Type")
	mediaType, params, err := mime.ParseMediaType(given)
	if err != nil || mediaType != formContentType || params["boundary"] == "" {
		return problemf(http.StatusUnsupportedMediaType, TitleUnsupportedMediaType,
			"the content type of the body must be %s with a boundary, found %q", formContentType, given)
	}
	if r.ContentLength > limit {
		return tooLarge(limit)
	}
	body := &deadlineReader{r.Body, http.NewResponseController(w)}
	q.Form = multipart.NewReader(http.MaxBytesReader(w, body, limit), params["boundary"])
	return nil
}

func tooLarge(limit int64) *Problem {
	return problemf(http.StatusRequestEntityTooLarge, TitleTooLarge,
		"the body may have at most %d bytes; send a smaller request", limit)
}

// readProblem converts a body read error to a 413 or 400 problem.
func readProblem(err error) *Problem {
	if known, ok := errors.AsType[*Problem](err); ok {
		return known
	}
	var limit *http.MaxBytesError
	if errors.As(err, &limit) {
		return tooLarge(limit.Limit)
	}
	return problemf(http.StatusBadRequest, TitleBadRequest, "the body could not be read completely: %v", err)
}

// write sends a response.
func (s *Server) write(w http.ResponseWriter, response *contract.Response) error {
	h := w.Header()
	for name, value := range response.Header {
		h.Set(name, value)
	}
	if response.Stream != nil {
		defer response.Stream.Close()
		h.Set("Content-Type", response.ContentType)
		w.WriteHeader(response.Status)
		// The status has been sent, so an error can only abort the response.
		if _, err := io.Copy(newDeadlineWriter(w), response.Stream); err != nil {
			panic(http.ErrAbortHandler)
		}
		return nil
	}
	if response.Status == http.StatusNoContent {
		w.WriteHeader(response.Status)
		return nil
	}
	return writeBody(w, response.Status, response.ContentType, response.Body)
}

// writeBody sends a response. An error means that the client has disconnected.
func writeBody(w http.ResponseWriter, status int, contentType string, body []byte) (err error) {
	h := w.Header()
	if contentType != "" {
		h.Set("Content-Type", contentType)
	}
	h.Set("Content-Length", strconv.Itoa(len(body)))
	w.WriteHeader(status)
	if len(body) > chunkSize {
		_, err = newDeadlineWriter(w).Write(body)
		return err
	}
	_, err = w.Write(body)
	return err
}

// maxPooledBuffer is the capacity in bytes up to which response buffers are reused. It fits a typical job activation.
const maxPooledBuffer = 512 << 10

func (s *Server) getBuffer() *[]byte {
	if b, ok := s.buffers.Get().(*[]byte); ok {
		return b
	}
	b := make([]byte, 0, 1024)
	return &b
}

func (s *Server) putBuffer(b *[]byte) {
	if cap(*b) <= maxPooledBuffer {
		*b = (*b)[:0]
		s.buffers.Put(b)
	}
}
