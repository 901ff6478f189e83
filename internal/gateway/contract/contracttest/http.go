package contracttest

import (
	"bytes"
	"io"
	"net/http"
	"regexp"
	"testing"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// apiPath matches the path of an operation, without any prefix of the server.
var apiPath = regexp.MustCompile(`(/cluster/v2|/v2|` + contract.TuttiBase + `)/.*`)

// routes maps requests to operation IDs.
var routes = func() *http.ServeMux {
	mux := http.NewServeMux()
	for i := range contract.Operations {
		op := &contract.Operations[i]
		mux.Handle(op.Method+" "+op.FullPath, operationRoute(op.ID))
	}
	return mux
}()

// operationRoute is a no-op handler that carries an operation ID.
type operationRoute string

func (operationRoute) ServeHTTP(http.ResponseWriter, *http.Request) {}

// Operation returns the ID of the operation that r addresses, or "".
func Operation(r *http.Request) string {
	h, _ := routes.Handler(r)
	id, _ := h.(operationRoute)
	return string(id)
}

// Handler wraps next and validates each response to an API operation.
func Handler(t testing.TB, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		copied := &responseRecorder{ResponseWriter: w, status: http.StatusOK}
		next.ServeHTTP(copied, r)
		if id := Operation(r); id != "" {
			Check(t, id, copied.status, w.Header(), copied.body.Bytes())
		}
	})
}

// responseRecorder copies the status and body of a response.
type responseRecorder struct {
	http.ResponseWriter
	status int
	body   bytes.Buffer
}

func (c *responseRecorder) WriteHeader(status int) {
	c.status = status
	c.ResponseWriter.WriteHeader(status)
}

func (c *responseRecorder) Write(b []byte) (int, error) {
	c.body.Write(b)
	return c.ResponseWriter.Write(b)
}

// Unwrap lets http.ResponseController reach the connection.
func (c *responseRecorder) Unwrap() http.ResponseWriter { return c.ResponseWriter }

// Client returns an HTTP client that validates each response. Any path prefix before /v2 is ignored.
func Client(t testing.TB, transport http.RoundTripper) *http.Client {
	if transport == nil {
		transport = http.DefaultTransport
	}
	return &http.Client{Transport: checkingTransport{t, transport}}
}

type checkingTransport struct {
	t    testing.TB
	next http.RoundTripper
}

func (c checkingTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := c.next.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	path := apiPath.FindString(r.URL.EscapedPath())
	if path == "" {
		return response, nil
	}
	probe, err := http.NewRequest(r.Method, path, nil)
	if err != nil {
		return response, nil // unreachable: the path was already parsed once
	}
	id := Operation(probe)
	if id == "" {
		return response, nil
	}
	body, err := io.ReadAll(response.Body)
	if closing := response.Body.Close(); err == nil {
		err = closing
	}
	if err != nil {
		return nil, err
	}
	response.Body = io.NopCloser(bytes.NewReader(body))
	Check(c.t, id, response.StatusCode, response.Header, body)
	return response, nil
}
