package rest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"net/http"
	"strconv"
	"time"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// Problem titles are stable codes that clients may rely on. Engine rejections use the engine's codes.
const (
	TitleBadRequest           = "Bad Request" // malformed JSON or an invalid parameter
	TitleInvalidArgument      = "INVALID_ARGUMENT"
	TitleUnauthorized         = "UNAUTHORIZED"
	TitleForbidden            = "FORBIDDEN"
	TitleNotFound             = "NOT_FOUND"
	TitleMethodNotAllowed     = "METHOD_NOT_ALLOWED"
	TitleInvalidState         = "INVALID_STATE"
	TitleAlreadyExists        = "ALREADY_EXISTS"
	TitleTooLarge             = "PAYLOAD_TOO_LARGE"
	TitleUnsupportedMediaType = "UNSUPPORTED_MEDIA_TYPE"
	TitleInternal             = "INTERNAL_ERROR"
	TitleNotImplemented       = "NOT_IMPLEMENTED"
	TitleResourceExhausted    = "RESOURCE_EXHAUSTED"
	TitleDeadlineExceeded     = "DEADLINE_EXCEEDED"
)

// Problem is an error with the HTTP status and problem detail to send to the client.
type Problem struct {
	Status int
	Title  string
	Detail string
	// RetryAfter, if positive, is sent in the Retry-After header, rounded up to seconds.
	RetryAfter time.Duration
	// Challenge is the WWW-Authenticate header of a 401.
	Challenge string
}

// NewProblem returns a problem whose detail is formatted with fmt.Sprintf.
func NewProblem(status int, title, detail string, args ...any) *Problem {
	return problemf(status, title, detail, args...)
}

func problemf(status int, title, detail string, args ...any) *Problem {
	return &Problem{Status: status, Title: title, Detail: fmt.Sprintf(detail, args...)}
}

func (p *Problem) Error() string { return fmt.Sprintf("%d %s: %s", p.Status, p.Title, p.Detail) }

func internalProblem() *Problem {
	return problemf(http.StatusInternalServerError, TitleInternal,
		"the server failed to handle the request; search the server log for this path and time")
}

// writeError sends an operation's error as a problem. Unexpected errors are logged and become a 500.
func (s *Server) writeError(w http.ResponseWriter, r *http.Request, op *contract.Operation, err error) {
	p := s.toProblem(err)
	if p == nil {
		if r.Context().Err() != nil {
			// The client disconnected or the server is shutting down, which explains the error.
			p = problemf(http.StatusServiceUnavailable, TitleResourceExhausted, "the request was canceled before it completed")
		} else {
			s.options.Logger.LogAttrs(r.Context(), slog.LevelError, "an operation failed",
				slog.String("operation", op.ID), slog.String("path", r.URL.Path), slog.Any("error", err))
			p = internalProblem()
		}
	}
	s.fail(w, r, p)
}

// toProblem converts a known error to a problem. It returns nil for other errors.
func (s *Server) toProblem(err error) *Problem {
	var (
		known     *Problem
		malformed *contract.SyntaxError
		invalid   *contract.ValidationError
		size      *http.MaxBytesError
	)
	switch {
	case errors.As(err, &known):
		return known
	case errors.As(err, &malformed):
		return problemf(http.StatusBadRequest, TitleBadRequest, "the request cannot be read: %s", malformed.Error())
	case errors.As(err, &invalid):
		title := TitleInvalidArgument
		if invalid.OnlyInParameters() {
			title = TitleBadRequest
		}
		return problemf(http.StatusBadRequest, title, "%s", invalid.Error())
	case errors.As(err, &size):
		return tooLarge(size.Limit)
	}
	if s.options.Problem != nil {
		if p := s.options.Problem(err); p != nil {
			return p
		}
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return problemf(http.StatusGatewayTimeout, TitleDeadlineExceeded, "the request timed out")
	}
	return nil
}

// fail sends a problem.
func (s *Server) fail(w http.ResponseWriter, r *http.Request, p *Problem) { WriteProblem(w, r, p) }

// WriteProblem sends p as a problem detail response.
func WriteProblem(w http.ResponseWriter, r *http.Request, p *Problem) {
	detail := contract.ProblemDetail{
		Title: p.Title, Status: int32(p.Status), Detail: p.Detail, Instance: r.URL.EscapedPath(),
	}
	if p.RetryAfter > 0 {
		w.Header().Set("Retry-After", strconv.FormatInt(int64(math.Ceil(p.RetryAfter.Seconds())), 10))
	}
	if p.Challenge != "" {
		challenge := p.Challenge
		if bearerToken(r) != "" { // RFC 6750, section 3
			challenge = `Bearer realm="tutti", error="invalid_token"`
		}
		w.Header().Set("Www-Authenticate", challenge)
	}
	_ = writeBody(w, p.Status, contract.ProblemType, detail.AppendJSON(make([]byte, 0, 256)))
}
