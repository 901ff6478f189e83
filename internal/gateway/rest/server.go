package rest

import (
	"context"
	"log/slog"
	"net/http"
	"path"
	"runtime/debug"
	"slices"
	"sync"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/memory"
)

// Base is the path under which the API is served.
const Base = "/v2"

const (
	defaultMaxBody        = 4 << 20
	defaultMaxForm        = 64 << 20
	defaultMaxUploadBytes = 1 << 30
)

// Options configures a Server. Only Handlers is required.
type Options struct {
	Handlers *contract.Handlers
	// MaxBody bounds a JSON body, in bytes: 4 MiB when zero. MaxForm bounds a multipart form: 64 MiB when zero.
	MaxBody, MaxForm int64
	// MaxDocuments limits a document upload, which is streamed to disk, in bytes: 1 GiB when zero.
	MaxDocuments int64
	// Memory is the budget for large requests and responses in flight: memory.Process when nil. Exceeding it results in
	// 503.
	Memory *memory.Budget
	// Problem converts handler errors that are not already problems. If it returns nil, the error is logged and the client
	// gets a generic 500.
	Problem func(error) *Problem
	// Middleware wraps the handler of every operation, including unimplemented ones.
	Middleware func(*contract.Operation, http.Handler) http.Handler
	Logger     *slog.Logger
	// Version is the program version shown at the root path.
	Version string
}

// Server is the REST API as a http.Handler.
type Server struct {
	options Options
	mux     *http.ServeMux
	buffers sync.Pool
}

// New returns a server for the operations in o.Handlers.
func New(o Options) *Server {
	if o.Handlers == nil {
		o.Handlers = &contract.Handlers{}
	}
	if o.MaxBody == 0 {
		o.MaxBody = defaultMaxBody
	}
	if o.MaxForm == 0 {
		o.MaxForm = defaultMaxForm
	}
	if o.MaxDocuments == 0 {
		o.MaxDocuments = defaultMaxUploadBytes
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Memory == nil {
		o.Memory = memory.Process
	}
	s := &Server{options: o, mux: http.NewServeMux()}
	s.registerRoutes()
	return s
}

// Coverage returns the IDs of the operations with and without a handler, in contract order.
func Coverage(h *contract.Handlers) (built, unbuilt []string) {
	for i := range contract.Operations {
		op := &contract.Operations[i]
		if op.IsImplemented(h) {
			built = append(built, op.ID)
		} else {
			unbuilt = append(unbuilt, op.ID)
		}
	}
	return built, unbuilt
}

// ServeHTTP serves a request.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	setSecurityHeaders(w.Header())
	tracked := &writeTracker{ResponseWriter: w}
	defer s.recoverPanic(tracked, r)
	if escaped := r.URL.EscapedPath(); path.Clean(escaped) != escaped {
		// http.ServeMux would redirect, and few clients resend their body after a redirect.
		s.notFound(tracked, r)
		return
	}
	if destination := r.Header.Get("Sec-Fetch-Dest"); !slices.Contains(passiveDestinations, destination) {
		s.fail(tracked, r, problemf(http.StatusForbidden, TitleForbidden,
			"a browser may not load a response of the API as %.20q, because users control documents and resources",
			destination))
		return
	}
	s.mux.ServeHTTP(tracked, r)
}

// passiveDestinations are the values of Sec-Fetch-Dest with which a browser neither runs a response in a page nor
// applies it to one. Webhooks allow fewer, because a GET request to them has effects.
var passiveDestinations = []string{
	"", "empty", "document", "iframe", "frame", "embed", "object", "image", "audio", "video",
}

// setSecurityHeaders keeps browsers from caching, framing or rendering a response.
func setSecurityHeaders(h http.Header) {
	h["X-Content-Type-Options"] = headerNosniff
	h["Cache-Control"] = headerNoStore
	h["Content-Security-Policy"] = headerContentSecurityPolicy
	h["X-Frame-Options"] = headerDenyFraming
}

var (
	headerNosniff               = []string{"nosniff"}
	headerNoStore               = []string{"no-store"}
	headerContentSecurityPolicy = []string{"default-src 'none'; frame-ancestors 'none'"}
	headerDenyFraming           = []string{"DENY"}
)

// recoverPanic logs a handler's panic and responds with a generic 500.
func (s *Server) recoverPanic(w *writeTracker, r *http.Request) {
	cause := recover()
	if cause == nil {
		return
	}
	if cause == http.ErrAbortHandler {
		panic(cause)
	}
	s.options.Logger.LogAttrs(context.WithoutCancel(r.Context()), slog.LevelError, "a request handler panicked",
		slog.String("method", r.Method), slog.String("path", r.URL.Path), slog.Any("panic", cause),
		slog.String("stack", string(debug.Stack())))
	if !w.written {
		s.fail(w, r, internalProblem())
	}
}

// writeTracker records whether the response has started.
type writeTracker struct {
	http.ResponseWriter
	written bool
}

func (t *writeTracker) WriteHeader(status int) {
	t.written = true
	t.ResponseWriter.WriteHeader(status)
}

func (t *writeTracker) Write(b []byte) (int, error) {
	t.written = true
	return t.ResponseWriter.Write(b)
}

// Unwrap lets http.ResponseController reach the connection.
func (t *writeTracker) Unwrap() http.ResponseWriter { return t.ResponseWriter }
