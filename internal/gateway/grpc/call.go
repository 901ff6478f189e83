package grpc

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti/internal/gateway/local"
)

// fields is a JSON object whose nil values are omitted.
type fields map[string]any

// nonZero returns v, or nil if v is the zero value.
func nonZero[T comparable](v T) any {
	if v == *new(T) {
		return nil
	}
	return v
}

// deref returns *v, or nil if v is nil.
func deref[T any](v *T) any {
	if v == nil {
		return nil
	}
	return *v
}

// nonEmpty returns v, or nil if v is empty.
func nonEmpty[T any](v []T) any {
	if len(v) == 0 {
		return nil
	}
	return v
}

// formatKey returns a key in the REST API's decimal form.
func formatKey(k int64) string { return strconv.FormatInt(k, 10) }

// nonZeroKey returns the formatted key, or nil if k is 0.
func nonZeroKey(k int64) any {
	if k == 0 {
		return nil
	}
	return formatKey(k)
}

// rawJSON returns text as embedded JSON, or nil if text is empty.
func rawJSON(text string) any {
	if text == "" {
		return nil
	}
	return json.RawMessage(text)
}

// MarshalJSON encodes the non-nil fields.
func (f fields) MarshalJSON() ([]byte, error) {
	present := make(map[string]any, len(f))
	for name, value := range f {
		if value != nil {
			present[name] = value
		}
	}
	return marshalJSON(present)
}

// marshalJSON encodes v without HTML escaping.
func marshalJSON(v any) ([]byte, error) {
	var out bytes.Buffer
	e := json.NewEncoder(&out)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return out.Bytes(), err
}

// call sends a JSON request to the REST handler and decodes the result into response, unless response is nil.
func (g *Gateway) call(ctx context.Context, method, path string, body fields, response any) error {
	var content []byte
	if body != nil {
		var err error
		if content, err = marshalJSON(body); err != nil {
			return status.Errorf(codes.InvalidArgument, "variables must be a JSON object, found invalid JSON: %v", errors.Unwrap(err))
		}
	}
	return g.send(ctx, method, path, "application/json", content, func(data []byte) error {
		if response == nil {
			return nil
		}
		return json.Unmarshal(data, response)
	})
}

// send calls the REST handler with the caller's credentials and address, and passes a successful body to accept.
func (g *Gateway) send(ctx context.Context, method, path, contentType string, body []byte, accept func([]byte) error) error {
	reservation := g.memory.Reserve()
	defer reservation.Release()
	r, err := local.NewRequest(reservation.Attach(ctx), method, path, contentType, body)
	if err != nil {
		return status.Error(codes.Internal, err.Error())
	}
	if given := metadata.ValueFromIncomingContext(ctx, "authorization"); len(given) > 0 {
		r.Header.Set("Authorization", given[0])
	}
	r.Header["X-Forwarded-For"] = metadata.ValueFromIncomingContext(ctx, "x-forwarded-for")
	if from, ok := peer.FromContext(ctx); ok {
		r.RemoteAddr = from.Addr.String()
		if secured, ok := from.AuthInfo.(credentials.TLSInfo); ok {
			r.TLS = &secured.State
		}
	}
	response := &local.Response{Accept: accept}
	if err := response.Record(g.handler, r); err != nil {
		return status.Error(codes.Internal, err.Error())
	}
	return responseError(ctx, response)
}

// codesByTitle maps problem titles to gRPC codes.
var codesByTitle = map[string]codes.Code{
	"INVALID_ARGUMENT": codes.InvalidArgument, "NOT_FOUND": codes.NotFound, "INVALID_STATE": codes.FailedPrecondition, "ALREADY_EXISTS": codes.AlreadyExists,
	"FORBIDDEN": codes.PermissionDenied, "UNAUTHORIZED": codes.Unauthenticated, "RESOURCE_EXHAUSTED": codes.ResourceExhausted, "UNAVAILABLE": codes.Unavailable,
	"DEADLINE_EXCEEDED": codes.DeadlineExceeded, "PROCESSING_ERROR": codes.Internal, "PAYLOAD_TOO_LARGE": codes.InvalidArgument,
}

// codesByStatus is the fallback for titles that codesByTitle lacks.
var codesByStatus = map[int]codes.Code{http.StatusBadRequest: codes.InvalidArgument, http.StatusUnauthorized: codes.Unauthenticated, http.StatusForbidden: codes.PermissionDenied,
	http.StatusNotFound: codes.NotFound, http.StatusServiceUnavailable: codes.Unavailable}

// responseError converts a failed REST response to a gRPC status. It returns nil on success.
func responseError(ctx context.Context, w *local.Response) error {
	switch {
	case ctx.Err() != nil:
		return status.FromContextError(ctx.Err()).Err()
	case w.Err != nil:
		return w.Err
	case w.Code < 300:
		return nil
	}
	var problem struct{ Title, Detail string }
	if err := json.Unmarshal(w.Body.Bytes(), &problem); err != nil {
		problem.Detail = fmt.Sprintf("the REST API returned status %d", w.Code)
	}
	code, ok := codesByTitle[problem.Title]
	if !ok {
		if code, ok = codesByStatus[w.Code]; !ok {
			code = codes.Internal
		}
	}
	return status.Error(code, problem.Detail)
}
