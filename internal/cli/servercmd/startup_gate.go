package servercmd

import (
	"context"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/rest"
)

// maxStartupWait limits how long a request waits for a starting server, so that it is not executed long after its
// client has given up. A client with a shorter timeout can still have its request executed.
const maxStartupWait = 2 * time.Second

// startupGate is the handler of a listener that accepts requests before the cluster is open. Until open is called, a
// request waits briefly and then gets 503.
type startupGate struct {
	joinErr *atomic.Pointer[error] // why the node cannot join its cluster; requests do not wait while it is set
	reject  http.Handler
	opened  chan struct{}
	next    http.Handler // valid once opened is closed
}

// newStartupGate returns a closed gate. Its rejections apply the same host and origin checks as the cluster's handler.
func newStartupGate(cfg config.Config, joinErr *atomic.Pointer[error]) *startupGate {
	g := &startupGate{joinErr: joinErr, opened: make(chan struct{})}
	g.reject = rest.TrustProxies(cfg.TrustedProxies,
		rest.AllowOrigins(cfg.CORSOrigins, rest.Protect(allowedHosts(cfg), http.HandlerFunc(g.writeUnavailable))))
	return g
}

// open passes the waiting requests and all later ones to next.
func (g *startupGate) open(next http.Handler) {
	g.next = next
	close(g.opened)
}

func (g *startupGate) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if g.waitUntilOpen(r.Context()) {
		g.next.ServeHTTP(w, r)
	} else {
		g.reject.ServeHTTP(w, r)
	}
}

// waitUntilOpen reports whether the gate is open or opens in time.
func (g *startupGate) waitUntilOpen(ctx context.Context) bool {
	select {
	case <-g.opened:
		return true
	default:
	}
	if g.joinErr.Load() != nil {
		return false
	}
	select {
	case <-g.opened:
		return true
	case <-ctx.Done():
	case <-time.After(maxStartupWait):
	}
	return false
}

func (g *startupGate) writeUnavailable(w http.ResponseWriter, r *http.Request) {
	detail := "Nothing was executed, because the server is starting. Send the request again later."
	if err := g.joinErr.Load(); err != nil {
		detail += fmt.Sprintf(" Its last attempt to join the cluster failed: %v", *err)
	}
	problem := rest.NewProblem(http.StatusServiceUnavailable, "UNAVAILABLE", "%s", detail)
	problem.RetryAfter = time.Second
	rest.WriteProblem(w, r, problem)
}
