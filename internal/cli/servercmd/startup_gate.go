package servercmd

import (
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/gateway/rest"
)

// maxStartupWait limits how long a request waits for a starting server. It is shorter than the timeouts of clients,
// because a request must not be executed after its client has given up.
const maxStartupWait = 2 * time.Second

// startupGate is the handler of a listener that accepts requests before the cluster is open. Until open is called, a
// request waits briefly and then gets 503.
type startupGate struct {
	joinErr *atomic.Pointer[error] // why the node cannot join its cluster; requests do not wait while it is set
	opened  chan struct{}
	next    http.Handler // valid once opened is closed
}

func newStartupGate(joinErr *atomic.Pointer[error]) *startupGate {
	return &startupGate{joinErr: joinErr, opened: make(chan struct{})}
}

// open passes the waiting requests and all later ones to next.
func (g *startupGate) open(next http.Handler) {
	g.next = next
	close(g.opened)
}

func (g *startupGate) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	select {
	case <-g.opened:
	default:
		if cause := g.wait(r); cause != "" {
			problem := rest.NewProblem(http.StatusServiceUnavailable, "UNAVAILABLE",
				"Nothing was executed, because %s. Send the request again later.", cause)
			problem.RetryAfter = time.Second
			rest.WriteProblem(w, r, problem)
			return
		}
	}
	g.next.ServeHTTP(w, r)
}

// wait returns "" once the gate is open, or the reason to reject the request.
func (g *startupGate) wait(r *http.Request) string {
	if err := g.joinErr.Load(); err != nil {
		return fmt.Sprintf("the server cannot start yet: %v", *err)
	}
	select {
	case <-g.opened:
		return ""
	case <-r.Context().Done():
	case <-time.After(maxStartupWait):
	}
	return "the server is starting"
}
