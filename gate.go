package tutti

import (
	"context"
	"encoding/json"
	"net/http"
	"sync"
	"time"
)

// drainGracePeriod is how long requests may run during shutdown before long polls are interrupted.
const drainGracePeriod = 250 * time.Millisecond

// requestGate tracks requests in flight and rejects new ones during shutdown.
type requestGate struct {
	mu       sync.RWMutex // read-locked by enter, so that no request is admitted during close
	closed   bool
	inFlight sync.WaitGroup
}

// enter reports whether a request is admitted. If so, the caller must call inFlight.Done.
func (g *requestGate) enter() bool {
	g.mu.RLock()
	defer g.mu.RUnlock()
	if !g.closed {
		g.inFlight.Add(1)
	}
	return !g.closed
}

// close stops admission and returns a channel that is closed when all admitted requests have finished.
func (g *requestGate) close() <-chan struct{} {
	g.mu.Lock()
	g.closed = true
	g.mu.Unlock()
	empty := make(chan struct{})
	go func() {
		g.inFlight.Wait()
		close(empty)
	}()
	return empty
}

func (g *requestGate) isClosed() bool {
	g.mu.RLock()
	defer g.mu.RUnlock()
	return g.closed
}

// drain closes the gate, waits up to drainGracePeriod, calls interrupt to unblock the remaining requests, and waits for
// them until ctx is done.
func (g *requestGate) drain(ctx context.Context, interrupt func() error) error {
	empty := g.close()
	timer := time.NewTimer(drainGracePeriod)
	defer timer.Stop()
	select {
	case <-empty:
	case <-timer.C:
	case <-ctx.Done():
	}
	err := interrupt()
	select {
	case <-empty:
	case <-ctx.Done():
	}
	return err
}

func writeUnavailable(w http.ResponseWriter, r *http.Request, detail string) {
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(http.StatusServiceUnavailable)
	_ = json.NewEncoder(w).Encode(map[string]any{
		"type":     "about:blank",
		"title":    "UNAVAILABLE",
		"status":   http.StatusServiceUnavailable,
		"detail":   detail,
		"instance": r.URL.Path,
	})
}
