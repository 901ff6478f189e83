package console

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/fairshare"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

const (
	// maxSimulations limits concurrent simulations. Callers share them.
	maxSimulations = 4
	// simulationTTL is how long an unused simulation stays open.
	simulationTTL = 10 * time.Minute
	// firstUseTimeout replaces simulationTTL until the first request, because the page may never have received the ID.
	firstUseTimeout = 30 * time.Second
	// idleTimeout limits the wait for a simulation to become idle, which an infinite loop never does.
	idleTimeout = 5 * time.Second
	// MaxSimulationSize limits the bytes that a simulation receives or produces, all of which stay in memory.
	MaxSimulationSize = 20 << 20
	// sizeCheckInterval is how often MaxSimulationSize is checked.
	sizeCheckInterval = 100 * time.Millisecond
)

// SimulationCluster is an in-memory cluster that runs a draft model.
type SimulationCluster interface {
	Handler() http.Handler
	// WaitIdle waits until no work is in progress and returns when the next timer is due, or the zero time.
	WaitIdle(ctx context.Context) (next time.Time, err error)
	// Size returns the total bytes of records emitted so far.
	Size() int64
	Close(ctx context.Context) error
}

type simulation struct {
	cluster  SimulationCluster
	caller   string // holds the slot
	expiry   *time.Timer
	received atomic.Int64  // bytes of requests
	full     atomic.Bool   // closed for exceeding MaxSimulationSize
	ended    chan struct{} // closed when the simulation is removed
}

// enforceSizeLimit closes the cluster when it grows too large. The simulation stays registered to report the reason.
func (r *simulation) enforceSizeLimit() {
	ticker := time.NewTicker(sizeCheckInterval)
	defer ticker.Stop()
	for {
		select {
		case <-r.ended:
			return
		case <-ticker.C:
		}
		if max(r.cluster.Size(), r.received.Load()) > MaxSimulationSize {
			r.full.Store(true)
			_ = r.close()
			return
		}
	}
}

func (r *simulation) close() error {
	ctx, cancel := context.WithTimeout(context.Background(), idleTimeout)
	defer cancel()
	return r.cluster.Close(ctx)
}

// countingBody counts the bytes read from a request body.
type countingBody struct {
	io.ReadCloser
	into *atomic.Int64
}

func (c countingBody) Read(p []byte) (int, error) {
	n, err := c.ReadCloser.Read(p)
	c.into.Add(int64(n))
	return n, err
}

// simulations holds the open simulations by their random IDs.
type simulations struct {
	mu    sync.Mutex
	open  map[string]*simulation
	slots *fairshare.Slots[string] // one for each open simulation, by caller
}

// createSimulation opens a simulation and responds with its ID.
func (c *Console) createSimulation(w http.ResponseWriter, request *http.Request) {
	s, caller := &c.simulations, c.options.Caller(request)
	s.mu.Lock()
	defer s.mu.Unlock()
	select {
	case <-c.closed: // checked under the lock, so that endAll closes everything that passes this check
		http.Error(w, "the server is shutting down", http.StatusServiceUnavailable)
		return
	default:
	}
	for !s.slots.Acquire(caller) {
		if !s.dropFull() {
			http.Error(w, fmt.Sprintf("too many simulations are open (all users share %d): end one, or wait until one expires",
				maxSimulations), http.StatusServiceUnavailable)
			return
		}
	}
	simulated, err := c.options.OpenSimulation()
	if err != nil {
		s.slots.Release(caller)
		http.Error(w, "the simulation cluster could not be opened: "+err.Error(), http.StatusInternalServerError)
		return
	}
	if request.Context().Err() != nil { // the page was closed meanwhile and cannot end the simulation
		s.slots.Release(caller)
		_ = simulated.Close(context.WithoutCancel(request.Context()))
		return
	}
	id := rand.Text()
	r := &simulation{
		cluster: simulated,
		caller:  caller,
		expiry:  time.AfterFunc(firstUseTimeout, func() { _ = s.end(id) }),
		ended:   make(chan struct{}),
	}
	s.open[id] = r
	go r.enforceSizeLimit()
	writeJSON(w, map[string]string{"id": id})
}

// dropFull removes one simulation that was closed for its size, and reports whether there was one. The caller holds
// s.mu.
func (s *simulations) dropFull() bool {
	for id, r := range s.open {
		if r.full.Load() {
			s.remove(id)
			return true
		}
	}
	return false
}

// remove unregisters a simulation and frees its slot. It returns nil if there is none. The caller holds s.mu.
func (s *simulations) remove(id string) *simulation {
	r := s.open[id]
	if r != nil {
		delete(s.open, id)
		s.slots.Release(r.caller)
		r.expiry.Stop()
		close(r.ended)
	}
	return r
}

func (s *simulations) end(id string) error {
	s.mu.Lock()
	r := s.remove(id)
	s.mu.Unlock()
	if r == nil {
		return nil
	}
	return r.close()
}

func (s *simulations) endAll() {
	s.mu.Lock()
	ids := make([]string, 0, len(s.open))
	for id := range s.open {
		ids = append(ids, id)
	}
	s.mu.Unlock()
	for _, id := range ids {
		_ = s.end(id)
	}
}

// serveSimulation routes a request to a simulation: its REST API under /v2, /idle, or DELETE to end it.
func (c *Console) serveSimulation(w http.ResponseWriter, r *http.Request) {
	id := r.PathValue("id")
	c.simulations.mu.Lock()
	found := c.simulations.open[id]
	c.simulations.mu.Unlock()
	if found == nil {
		writeError(w, r, http.StatusNotFound, "the simulation does not exist; unused simulations expire after "+
			simulationTTL.String())
		return
	}
	found.expiry.Reset(simulationTTL)
	switch subpath := strings.TrimPrefix(r.URL.Path, "/console/simulations/"+id); {
	case subpath == "" && r.Method == http.MethodDelete:
		_ = c.simulations.end(id)
		w.WriteHeader(http.StatusNoContent)
	case found.full.Load():
		writeError(w, r, http.StatusGone, sizeLimitMessage)
	case subpath == "/idle" && r.Method == http.MethodGet:
		c.serveSimulationIdle(w, r, found)
	case strings.HasPrefix(subpath, "/v2/"):
		r.Body = countingBody{r.Body, &found.received}
		http.StripPrefix("/console/simulations/"+id, found.cluster.Handler()).ServeHTTP(w, r)
	default:
		http.NotFound(w, r)
	}
}

var sizeLimitMessage = fmt.Sprintf("this simulation was stopped because it exceeded %d MB: the model may contain an "+
	"infinite loop or very large variables. Restart the simulation", MaxSimulationSize>>20)

// writeError sends a problem detail for API paths and plain text for others.
func writeError(w http.ResponseWriter, r *http.Request, status int, reason string) {
	if !strings.Contains(r.URL.Path, "/v2/") {
		http.Error(w, reason, status)
		return
	}
	w.Header().Set("Content-Type", contract.ProblemType)
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(map[string]any{
		"type":     "about:blank",
		"title":    http.StatusText(status),
		"status":   status,
		"detail":   reason,
		"instance": r.URL.Path,
	})
}

// serveSimulationIdle waits until the simulation is idle and responds with the due time of its next timer.
func (c *Console) serveSimulationIdle(w http.ResponseWriter, r *http.Request, sim *simulation) {
	ctx, cancel := context.WithTimeout(r.Context(), idleTimeout)
	defer cancel()
	next, err := sim.cluster.WaitIdle(ctx)
	if sim.full.Load() {
		writeError(w, r, http.StatusGone, sizeLimitMessage)
		return
	}
	if errors.Is(err, context.DeadlineExceeded) {
		writeJSON(w, map[string]any{"restless": true})
		return
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	due := int64(0)
	if !next.IsZero() {
		due = next.UnixMilli()
	}
	writeJSON(w, map[string]any{"due": due})
}
