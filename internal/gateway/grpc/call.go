package grpc

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti/internal/gateway/contract"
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

// keyIfSet returns the formatted key, or nil for 0 and -1, which clients send for an unset key.
func keyIfSet(k int64) any {
	if k == 0 || k == -1 {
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

// appendJSON encodes a request body or one of its values, avoiding reflection for the common types. Embedded JSON is
// validated, so that it cannot add fields to the enclosing object.
func appendJSON(b []byte, value any) (_ []byte, err error) {
	switch v := value.(type) {
	case string:
		return contract.AppendString(b, v), nil
	case int32:
		return strconv.AppendInt(b, int64(v), 10), nil
	case int64:
		return strconv.AppendInt(b, v, 10), nil
	case json.RawMessage:
		return append(b, v...), contract.CheckJSON(v)
	case fields:
		b = append(b, '{')
		separator := ""
		for name, field := range v {
			if field == nil {
				continue
			}
			b = contract.AppendString(append(b, separator...), name)
			if b, err = appendJSON(append(b, ':'), field); err != nil {
				return nil, err
			}
			separator = ","
		}
		return append(b, '}'), nil
	case []fields:
		b = append(b, '[')
		for i, item := range v {
			if i > 0 {
				b = append(b, ',')
			}
			if b, err = appendJSON(b, item); err != nil {
				return nil, err
			}
		}
		return append(b, ']'), nil
	}
	encoded, err := json.Marshal(value)
	return append(b, encoded...), err
}

// call sends a JSON request to the REST handler and decodes the response body into result, unless result is nil.
func (g *Gateway) call(ctx context.Context, method, path string, body fields, result any) (err error) {
	var content []byte
	if body != nil {
		if content, err = appendJSON(make([]byte, 0, 256), body); err != nil {
			return status.Errorf(codes.InvalidArgument, "variables must be a JSON object, found invalid JSON: %v", err)
		}
	}
	return g.send(ctx, method, path, "application/json", content, result)
}

// callTyped posts a request and passes the handler's result to accept without encoding it. R must be the operation's
// result type in package contract.
func callTyped[R any](ctx context.Context, g *Gateway, path string, body fields, accept func(*R) error) error {
	var acceptErr error
	ctx = local.WithResultFunc(ctx, func(result any) error {
		acceptErr = accept(result.(*R))
		return acceptErr
	})
	if err := g.call(ctx, http.MethodPost, path, body, nil); err != nil {
		return err
	}
	return acceptErr
}

// send calls the REST handler with the caller's credentials and address, and decodes the response like call.
func (g *Gateway) send(ctx context.Context, method, path, contentType string, body []byte, result any) error {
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
	response := &local.Response{}
	if err := response.Record(g.handler, r); err != nil {
		return status.Error(codes.Internal, err.Error())
	}
	// The retry policies of gRPC clients obey this trailer. Job streams retry on the server.
	if seconds := response.Header().Get("Retry-After"); seconds != "" && path != activationPath {
		_ = grpc.SetTrailer(ctx, metadata.Pairs("grpc-retry-pushback-ms", seconds+"000")) // fails before a call is admitted
	}
	if err := responseError(ctx, response); err != nil || result == nil {
		return err
	}
	return json.Unmarshal(response.Body.Bytes(), result)
}

// codesByTitle maps problem titles to gRPC codes.
var codesByTitle = map[string]codes.Code{
	"INVALID_ARGUMENT":   codes.InvalidArgument,
	"NOT_FOUND":          codes.NotFound,
	"INVALID_STATE":      codes.FailedPrecondition,
	"ALREADY_EXISTS":     codes.AlreadyExists,
	"FORBIDDEN":          codes.PermissionDenied,
	"UNAUTHORIZED":       codes.Unauthenticated,
	"RESOURCE_EXHAUSTED": codes.ResourceExhausted,
	"UNAVAILABLE":        codes.Unavailable,
	"DEADLINE_EXCEEDED":  codes.DeadlineExceeded,
	"PROCESSING_ERROR":   codes.Internal,
	"PAYLOAD_TOO_LARGE":  codes.InvalidArgument,
}

// codesByStatus is the fallback for titles that codesByTitle lacks.
var codesByStatus = map[int]codes.Code{
	http.StatusBadRequest:         codes.InvalidArgument,
	http.StatusUnauthorized:       codes.Unauthenticated,
	http.StatusForbidden:          codes.PermissionDenied,
	http.StatusNotFound:           codes.NotFound,
	http.StatusServiceUnavailable: codes.Unavailable,
}

// responseError converts a failed REST response to a gRPC status. It returns nil on success.
func responseError(ctx context.Context, w *local.Response) error {
	switch {
	case ctx.Err() != nil:
		return status.FromContextError(ctx.Err()).Err()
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
