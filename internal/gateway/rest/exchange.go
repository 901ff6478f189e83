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
	"github.com/tutti-io/tutti/internal/gateway/memory"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// bodyTimeout bounds how long a client may take to send a JSON body.
const bodyTimeout = 30 * time.Second

// serve takes a request through an operation.
func (s *Server) serve(op *contract.Operation, w http.ResponseWriter, r *http.Request) {
	if !op.Built(s.options.Handlers) {
		s.fail(w, r, problemf(http.StatusNotImplemented, TitleNotImplemented,
			"the operation %s is part of the API but not of this version of the server", op.ID))
		return
	}
	buffer := s.buffer()
	defer s.release(buffer)
	q := contract.Request{Params: r, Buffer: *buffer}
	if r.URL.RawQuery != "" {
		q.Query = r.URL.Query()
	}
	room := memory.Carried(r.Context())
	if room == nil { // else the body is in memory already, and its sender has claimed that
		room = s.options.Memory.Claim()
		defer room.Release()
		if r.Body != nil && (r.ContentLength < 0 || r.ContentLength > memory.Step) && !takesDocuments(op) {
			body := &memory.Reader{ReadCloser: r.Body, Claim: room, Crowded: crowdedBody}
			defer end(body, w, max(s.options.MaxBody, s.options.MaxForm))
			r.Body = body
		}
	}
	if p := s.readBody(op, w, r, &q); p != nil {
		s.fail(w, r, p)
		return
	}
	ctx := r.Context()
	if op.EventuallyConsistent { // on other clusters, as it reads what others show later
		ctx = search.Charged(ctx, func(bytes int) error { return claimAnswer(room, bytes) })
	}
	var sent delivery
	if lends(op.ID) {
		ctx = context.WithValue(ctx, deliveryKey{}, &sent)
	}
	response, err := op.Serve(ctx, s.options.Handlers, &q)
	if pieces, ok := errors.AsType[*streamed](err); ok {
		pieces.send(w)
		return
	}
	if err != nil {
		s.failed(w, r, op, err)
		return
	}
	if !op.EventuallyConsistent {
		if p := claimResult(room, op, len(response.Body)); p != nil {
			sent.over(p)
			s.fail(w, r, p)
			return
		}
	}
	if cap(response.Body) > cap(*buffer) && response.ContentType == jsonType {
		*buffer = response.Body[:0]
	}
	sent.over(s.write(w, &response))
}

const (
	jsonType = "application/json"
	formType = "multipart/form-data"
)

func (s *Server) readBody(op *contract.Operation, w http.ResponseWriter, r *http.Request, q *contract.Request) *Problem {
	switch op.RequestType {
	case jsonType:
		return s.readJSON(w, r, q)
	case formType:
		limit := s.options.MaxForm
		if takesDocuments(op) {
			limit = s.options.MaxDocuments
		}
		return readForm(w, r, q, limit)
	}
	return nil
}

// takesDocuments tells operations whose forms are never in memory as a whole.
func takesDocuments(op *contract.Operation) bool {
	return op.RequestType == formType && op.Tag == "Document"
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
	if large { // a small body has most likely come with its header
		_ = control.SetReadDeadline(time.Now().Add(bodyTimeout)) // best effort: not every transport has deadlines
	}
	body, err := readAll(http.MaxBytesReader(w, r.Body, s.options.MaxBody), r.ContentLength)
	if err != nil {
		return readProblem(err) // the deadline stays, for what is left of the body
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
	if given == jsonType {
		return nil
	}
	mediaType, params, err := mime.ParseMediaType(given)
	charset := strings.ToLower(params["charset"])
	if err != nil || mediaType != jsonType || charset != "" && charset != "utf-8" && charset != "us-ascii" {
		return problemf(http.StatusUnsupportedMediaType, TitleUnsupportedMediaType,
			"the content type of the body must be %s in UTF-8, found %q", jsonType, given)
	}
	return nil
}

func readForm(w http.ResponseWriter, r *http.Request, q *contract.Request, limit int64) *Problem {
	given := r.Header.Get("Content-Type")
	mediaType, params, err := mime.ParseMediaType(given)
	if err != nil || mediaType != formType || params["boundary"] == "" {
		return problemf(http.StatusUnsupportedMediaType, TitleUnsupportedMediaType,
			"the content type of the body must be %s with a boundary, found %q", formType, given)
	}
	if r.ContentLength > limit {
		return tooLarge(limit)
	}
	body := &patientReader{r.Body, http.NewResponseController(w)}
	q.Form = multipart.NewReader(http.MaxBytesReader(w, body, limit), params["boundary"])
	return nil
}

func tooLarge(limit int64) *Problem {
	return problemf(http.StatusRequestEntityTooLarge, TitleTooLarge, "the body may have at most %d bytes; send less at once", limit)
}

// readProblem tells a body that is too large from one that did not come whole.
func readProblem(err error) *Problem {
	if known, ok := errors.AsType[*Problem](err); ok {
		return known
	}
	var limit *http.MaxBytesError
	if errors.As(err, &limit) {
		return tooLarge(limit.Limit)
	}
	return problemf(http.StatusBadRequest, TitleBadRequest, "the body could not be read to its end: %v", err)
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
		// A failure here has no answer any more: the client sees a body that is cut short.
		if _, err := io.Copy(patient(w), response.Stream); err != nil {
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

// writeBody sends an answer. An error means that the client is gone: nobody is left to tell.
func writeBody(w http.ResponseWriter, status int, contentType string, body []byte) (err error) {
	h := w.Header()
	if contentType != "" {
		h.Set("Content-Type", contentType)
	}
	h.Set("Content-Length", strconv.Itoa(len(body)))
	w.WriteHeader(status)
	if len(body) > pieceSize {
		_, err = patient(w).Write(body)
		return err
	}
	_, err = w.Write(body)
	return err
}

// maxBuffer is the size up to which memory for responses is kept.
const maxBuffer = 64 << 10

func (s *Server) buffer() *[]byte {
	if b, ok := s.buffers.Get().(*[]byte); ok {
		return b
	}
	b := make([]byte, 0, 1024)
	return &b
}

func (s *Server) release(b *[]byte) {
	if cap(*b) <= maxBuffer {
		*b = (*b)[:0]
		s.buffers.Put(b)
	}
}
