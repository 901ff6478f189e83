package contract

import (
	"context"
	"fmt"
	"io"
	"mime/multipart"
	"net/url"
	"strings"
)

// Operation is an operation of the contract.
type Operation struct {
	ID       string // operationId: "createProcessInstance"
	Method   string
	Path     string // below /v2, or else from the root: "/jobs/{jobKey}/completion", "/tutti/v1/api-tokens"
	FullPath string // http.ServeMux pattern: "/v2/jobs/{jobKey}/completion", "/tutti/v1/api-tokens"
	Tag      string
	Summary  string
	// RequestType is the content type of the request body, or empty if there is no body.
	RequestType  string
	BodyRequired bool
	Statuses     []int // statuses listed in the contract
	Success      int   // default success status
	// EventuallyConsistent marks operations that query the read model. In Camunda 8 they can lag behind acknowledged
	// commands.
	EventuallyConsistent bool
	Since                string // API version that added the operation

	isImplemented func(*Handlers) bool
	serve         func(context.Context, *Handlers, *Request) (Response, error)
}

// TuttiBase is the path of the operations that Tutti adds to Camunda's API.
const TuttiBase = "/tutti/v1"

// IsAPIPath reports whether a URL path is below one of the API's base paths.
func IsAPIPath(path string) bool {
	return strings.HasPrefix(strings.TrimPrefix(path, "/cluster"), "/v2/") || strings.HasPrefix(path, TuttiBase+"/")
}

// IsImplemented reports whether h has a handler for the operation.
func (o *Operation) IsImplemented(h *Handlers) bool { return o.isImplemented(h) }

// Serve decodes and validates the request, calls the operation's handler, which must be set, and encodes the result. It
// returns a *SyntaxError, a *ValidationError or the handler's error.
func (o *Operation) Serve(ctx context.Context, h *Handlers, q *Request) (Response, error) {
	q.rejectsEmptyIn = strings.HasSuffix(o.ID, "BatchOperation")
	return o.serve(ctx, h, q)
}

// ByID returns the operation with the given ID, or nil.
func ByID(id string) *Operation {
	for i := range Operations {
		if Operations[i].ID == id {
			return &Operations[i]
		}
	}
	return nil
}

// Request is an undecoded request, independent of the transport.
type Request struct {
	Params interface{ PathValue(name string) string } // implemented by *http.Request
	Query  url.Values
	Body   []byte            // decoded variables point into this slice
	Form   *multipart.Reader // for multipart/form-data
	Buffer []byte            // optional buffer for the response body
	// SkipEncoding returns a JSON operation's result in Response.Result instead of Response.Body.
	SkipEncoding bool

	rejectsEmptyIn bool // see reader.rejectsEmptyIn
}

// Response is a successful response. At most one of Body, Stream and Result is set.
type Response struct {
	Status      int
	ContentType string
	Header      map[string]string // additional headers
	Body        []byte
	Stream      io.ReadCloser // the transport closes it
	Result      any           // pointer to the result type; see Request.SkipEncoding
}

// Raw is a non-JSON result.
type Raw struct {
	ContentType string
	Header      map[string]string
	Body        []byte
	Stream      io.ReadCloser // replaces Body for large content
}

// WithStatus is the result of an operation that has several success statuses.
type WithStatus[T any] struct {
	Status int
	Body   *T
}

type input[I any] interface {
	*I
	decode(*Request) error
}

type encodable[R any] interface {
	*R
	AppendJSON([]byte) []byte
}

const jsonType = "application/json"

// serveJSON serves an operation with a JSON result. A nil result becomes 204 if allowsNoContent is set.
func serveJSON[I any, P input[I], R any, E encodable[R]](
	ctx context.Context, q *Request, status int, allowsNoContent bool, handle func(context.Context, *I) (*R, error),
) (Response, error) {
	in := new(I)
	if err := P(in).decode(q); err != nil {
		return Response{}, err
	}
	out, err := handle(ctx, in)
	if err != nil {
		return Response{}, err
	}
	if out == nil {
		return noContent(allowsNoContent)
	}
	if q.SkipEncoding {
		return Response{Status: status, Result: out}, nil
	}
	return Response{Status: status, ContentType: jsonType, Body: E(out).AppendJSON(q.Buffer[:0])}, nil
}

// serveWithStatus serves an operation whose handler chooses the status.
func serveWithStatus[I any, P input[I], R any, E encodable[R]](
	ctx context.Context, q *Request, status int, handle func(context.Context, *I) (*WithStatus[R], error),
) (Response, error) {
	in := new(I)
	if err := P(in).decode(q); err != nil {
		return Response{}, err
	}
	out, err := handle(ctx, in)
	if err != nil {
		return Response{}, err
	}
	if out == nil || out.Body == nil {
		return noContent(false)
	}
	if out.Status != 0 {
		status = out.Status
	}
	return Response{Status: status, ContentType: jsonType, Body: E(out.Body).AppendJSON(q.Buffer[:0])}, nil
}

// serveEmpty serves an operation without a response body.
func serveEmpty[I any, P input[I]](
	ctx context.Context, q *Request, status int, handle func(context.Context, *I) error,
) (Response, error) {
	in := new(I)
	if err := P(in).decode(q); err != nil {
		return Response{}, err
	}
	if err := handle(ctx, in); err != nil {
		return Response{}, err
	}
	return Response{Status: status}, nil
}

// serveRaw serves an operation with a non-JSON result.
func serveRaw[I any, P input[I]](
	ctx context.Context, q *Request, status int, allowsNoContent bool, handle func(context.Context, *I) (*Raw, error),
) (Response, error) {
	in := new(I)
	if err := P(in).decode(q); err != nil {
		return Response{}, err
	}
	out, err := handle(ctx, in)
	if err != nil {
		return Response{}, err
	}
	if out == nil {
		return noContent(allowsNoContent)
	}
	return Response{
		Status:      status,
		ContentType: out.ContentType,
		Header:      out.Header,
		Body:        out.Body,
		Stream:      out.Stream,
	}, nil
}

// noContent handles a nil result: it returns a 204 response if the operation allows that, and an error otherwise.
func noContent(allowed bool) (Response, error) {
	if !allowed {
		return Response{}, fmt.Errorf("contract: the handler returned neither a result nor an error")
	}
	return Response{Status: 204}, nil
}
