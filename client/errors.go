package client

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"
)

// Sentinel errors for use with errors.Is. They apply to all operations.
var (
	ErrInvalid              = errors.New("the request is invalid")          // 400, or rejected before it was sent
	ErrUnauthorized         = errors.New("authentication required")         // 401
	ErrForbidden            = errors.New("permission denied")               // 403
	ErrNotFound             = errors.New("not found")                       // 404
	ErrConflict             = errors.New("conflict with the current state") // 409
	ErrSuspended            = errors.New("the instance is suspended")       // a 409 that lasts until it is resumed
	ErrUnsupportedMediaType = errors.New("unsupported media type")          // 415
	ErrInternal             = errors.New("internal server error")           // 500
	ErrNotImplemented       = errors.New("not implemented")                 // 501
	ErrUnavailable          = errors.New("service unavailable")             // 503
	ErrTimeout              = errors.New("gateway timeout")                 // 504
	ErrBackpressure         = errors.New("cluster overloaded")              // 429, and 503 titled RESOURCE_EXHAUSTED
	ErrNetwork              = errors.New("network error")                   // a [TransportError]
	ErrNotSent              = errors.New("nothing was sent")                // nothing can have been executed
	ErrClosed               = errors.New("the client is closed")            // after [Client.Close]
	ErrQueueFull            = errors.New("backpressure queue is full")      // see [Backpressure]
)

var errorsByStatus = map[int]error{
	http.StatusBadRequest:           ErrInvalid,
	http.StatusUnauthorized:         ErrUnauthorized,
	http.StatusForbidden:            ErrForbidden,
	http.StatusNotFound:             ErrNotFound,
	http.StatusConflict:             ErrConflict,
	http.StatusUnsupportedMediaType: ErrUnsupportedMediaType,
	http.StatusInternalServerError:  ErrInternal,
	http.StatusNotImplemented:       ErrNotImplemented,
	http.StatusServiceUnavailable:   ErrUnavailable,
	http.StatusGatewayTimeout:       ErrTimeout,
}

// suspendedDetail matches the detail of a 409 for a suspended process instance.
var suspendedDetail = regexp.MustCompile(`(?i)process instance [^.]*is suspended`)

// resourceExhausted is the title of a 503 that rejects a request unexecuted because of overload.
const resourceExhausted = "RESOURCE_EXHAUSTED"

// ProblemDetail is the body of an error response (RFC 9457).
type ProblemDetail struct {
	Type     string `json:"type"`
	Title    string `json:"title"`    // a stable code: "NOT_FOUND"
	Status   int    `json:"status"`   // the HTTP status
	Detail   string `json:"detail"`   // what was expected and what was found
	Instance string `json:"instance"` // the request path
}

// APIError is an error response with a problem detail. Each operation wraps it in its own type, such as
// [UpdateUserTaskError], with a predicate for each documented status. Other statuses are wrapped in
// [UnexpectedStatusError]. errors.As finds the *APIError in both.
type APIError struct {
	Operation string // "updateUserTask"
	Subject   string // the keys and ids of the path, joined by "/": "2251799813685281"
	Status    int    // 404
	Problem   ProblemDetail
	Header    http.Header // response headers
	Attempts  int         // how often it was sent, 1 or more
	phrase    string
}

// Error returns the operation, resource key, status, title and detail.
func (f *APIError) Error() string {
	var b strings.Builder
	writeSubject(&b, f.phrase, f.Subject)
	fmt.Fprintf(&b, ": %d", f.Status)
	title := f.Problem.Title
	if title == "" || title == "about:blank" {
		title = http.StatusText(f.Status)
	}
	b.WriteString(" " + title)
	if f.Problem.Detail != "" {
		b.WriteString(": " + f.Problem.Detail)
	}
	if f.Attempts > 1 {
		fmt.Fprintf(&b, " (after %d attempts)", f.Attempts)
	}
	return b.String()
}

func writeSubject(b *strings.Builder, phrase, subject string) {
	b.WriteString(phrase)
	if subject != "" {
		b.WriteString(" " + subject)
	}
}

// Is reports whether target is the sentinel error for the response's status.
func (f *APIError) Is(target error) bool {
	if target == ErrBackpressure {
		return f.isBackpressure()
	}
	if target == ErrSuspended { // the API has no code for it
		return f.Status == http.StatusConflict && suspendedDetail.MatchString(f.Problem.Detail)
	}
	sentinel := errorsByStatus[f.Status]
	return sentinel != nil && target == sentinel
}

// isBackpressure reports whether the cluster rejected the request unexecuted because of overload.
func (f *APIError) isBackpressure() bool {
	return f.Status == http.StatusTooManyRequests ||
		f.Status == http.StatusServiceUnavailable && f.Problem.Title == resourceExhausted
}

// As lets errors.As extract the APIError from an operation's error type.
func (f *APIError) As(target any) bool {
	t, ok := target.(**APIError)
	if ok {
		*t = f
	}
	return ok
}

// UnexpectedStatusError is an error response whose status is not documented for the operation.
type UnexpectedStatusError struct{ APIError }

// UnexpectedResponseError is a response that violates the API specification, such as a proxy's error page or an
// undecodable body.
type UnexpectedResponseError struct {
	Operation   string
	Subject     string
	Status      int
	ContentType string
	Header      http.Header
	Body        []byte // its first kilobyte
	Err         error  // what is wrong with the body
	phrase      string
}

// Error implements error.
func (e *UnexpectedResponseError) Error() string {
	var b strings.Builder
	writeSubject(&b, e.phrase, e.Subject)
	fmt.Fprintf(&b, ": %d with an unexpected body: %v", e.Status, e.Err)
	if len(e.Body) > 0 {
		fmt.Fprintf(&b, "; it begins %.80q", e.Body)
	}
	return b.String()
}

// Unwrap returns the cause.
func (e *UnexpectedResponseError) Unwrap() error { return e.Err }

// Is matches [ErrBackpressure] for a 429, even without a problem detail.
func (e *UnexpectedResponseError) Is(target error) bool {
	return target == ErrBackpressure && e.Status == http.StatusTooManyRequests
}

// TransportError reports a missing or incomplete response, caused by a connection failure or a done context. It wraps
// the cause, such as context.Canceled.
type TransportError struct {
	Operation      string
	Subject        string
	Sent           bool // the request was at least partly sent and may have been executed
	Attempts       int
	Err            error
	Last           error // the previous attempt's error, if the retry delay was interrupted
	callerCanceled bool  // the caller's context is done
	phrase         string
}

// Error returns the cause and whether the request may have been executed.
func (e *TransportError) Error() string {
	var b strings.Builder
	writeSubject(&b, e.phrase, e.Subject)
	fmt.Fprintf(&b, ": %v", e.Err)
	if e.Sent {
		b.WriteString("; the request may have been executed")
	} else {
		b.WriteString("; nothing was sent")
	}
	if e.Last != nil {
		fmt.Fprintf(&b, " (while waiting to try again after: %v)", e.Last)
	} else if e.Attempts > 1 {
		fmt.Fprintf(&b, " (after %d attempts)", e.Attempts)
	}
	return b.String()
}

// Unwrap returns Err and, if set, Last.
func (e *TransportError) Unwrap() []error {
	if e.Last == nil {
		return []error{e.Err}
	}
	return []error{e.Err, e.Last}
}

// Is matches [ErrNotSent] if nothing was sent, and [ErrNetwork] for connection failures and attempt timeouts.
func (e *TransportError) Is(target error) bool {
	switch target {
	case ErrNotSent:
		return !e.Sent
	case ErrNetwork:
		return !e.callerCanceled && !errors.Is(e.Err, ErrClosed) && !errors.Is(e.Err, ErrQueueFull)
	}
	return false
}

// RequestError reports a request that could not be built, for example because of an empty key, an unencodable value, an
// unreadable file or unavailable credentials.
type RequestError struct {
	Operation string
	Subject   string
	Err       error
	phrase    string
}

// Error implements error.
func (e *RequestError) Error() string {
	var b strings.Builder
	writeSubject(&b, e.phrase, e.Subject)
	fmt.Fprintf(&b, ": not sent: %v", e.Err)
	return b.String()
}

// Unwrap returns the cause.
func (e *RequestError) Unwrap() error { return e.Err }

// Is matches [ErrNotSent], and also [ErrInvalid] unless the Authenticator failed.
func (e *RequestError) Is(target error) bool {
	if target == ErrInvalid {
		var auth *credentialsError
		return !errors.As(e.Err, &auth)
	}
	return target == ErrNotSent
}

// credentialsError wraps an Authenticator's error.
type credentialsError struct{ err error }

func (e *credentialsError) Error() string { return e.err.Error() }
func (e *credentialsError) Unwrap() error { return e.err }

// baseMediaType strips the parameters from a Content-Type value.
func baseMediaType(contentType string) string {
	kind, _, _ := strings.Cut(contentType, ";")
	return strings.TrimSpace(kind)
}

// parseProblem decodes a problem detail from a response body.
func parseProblem(status int, contentType string, body []byte) (ProblemDetail, error) {
	var p ProblemDetail
	if len(body) == 0 {
		return p, errors.New("expected a problem detail, found nothing")
	}
	if !strings.HasSuffix(baseMediaType(contentType), "json") {
		return p, fmt.Errorf("expected a problem detail as application/problem+json, found %q", contentType)
	}
	if err := json.Unmarshal(body, &p); err != nil {
		return p, fmt.Errorf("expected a problem detail: %w", err)
	}
	if p.Title == "" && p.Detail == "" && p.Status == 0 {
		return p, errors.New("expected a problem detail, found JSON without title, detail or status")
	}
	if p.Status == 0 {
		p.Status = status
	}
	return p, nil
}
