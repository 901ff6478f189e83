package console

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/fairshare"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// Options holds the dependencies of a Console.
type Options struct {
	Store  *projection.Store
	Reader *search.View
	Info   Info
	// Now returns the cluster time in Unix milliseconds.
	Now func() int64
	// CurrentView returns the read model filtered for the request's caller, or nil if the caller is no longer
	// authenticated.
	CurrentView func(*http.Request) *search.View
	// Caller returns a key for the request's user or client, or "" if authentication is off.
	Caller func(*http.Request) string
	// DiskSpace, if set, returns the free bytes of the data directory and whether they are too few to accept new work.
	DiskSpace func() (free uint64, full bool)
	// Timers returns the timers of the given element instances of one process instance, earliest first.
	Timers func(ctx context.Context, of ...int64) ([]cluster.Timer, error)
	// ImportChanges adds the changes of other nodes to the change feed of Store.
	ImportChanges func(context.Context)
	// OpenSimulation opens an in-memory cluster. If it is nil, simulations are disabled.
	OpenSimulation func() (SimulationCluster, error)
	// Next serves all requests that are not for the console.
	Next http.Handler
}

// Console is the http.Handler for the web application and its /console/ endpoints.
type Console struct {
	options      Options
	files        files
	mux          *http.ServeMux
	series       seriesCache
	simulations  simulations
	changeBuffer changeBuffer
	streams      *fairshare.Slots[string] // for event streams, by caller
	closed       chan struct{}            // closed by Close
	closeOnce    sync.Once
}

// New returns a Console. It fails only if the embedded console.zip is corrupt.
func New(o Options) (*Console, error) {
	packed, err := loadFiles()
	if err != nil {
		return nil, fmt.Errorf("reading the console's files: %w", err)
	}
	c := &Console{
		options: o,
		files:   packed,
		mux:     http.NewServeMux(),
		streams: fairshare.NewSlots[string](maxStreams),
		closed:  make(chan struct{}),
	}
	c.simulations.open = map[string]*simulation{}
	c.simulations.slots = fairshare.NewSlots[string](maxSimulations)
	c.series.read = o.Reader.Slots
	c.mux.HandleFunc("GET /console/info", c.serveInfo)
	c.mux.HandleFunc("GET /console/clock", func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, o.Now()) })
	c.mux.HandleFunc("GET /console/events", c.serveEvents)
	c.mux.HandleFunc("GET /console/activity", c.serveSeries)
	c.mux.HandleFunc("GET /console/idle-jobs", c.serveIdleJobs)
	c.mux.HandleFunc("GET /console/timers", c.serveTimers)
	if o.OpenSimulation != nil {
		c.mux.HandleFunc("POST /console/simulations", c.createSimulation)
		c.mux.HandleFunc("/console/simulations/{id}", c.serveSimulation)
		c.mux.HandleFunc("/console/simulations/{id}/{rest...}", c.serveSimulation)
	}
	c.mux.Handle("/", http.HandlerFunc(c.servePage))
	return c, nil
}

// ServeHTTP serves a request.
func (c *Console) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if len(c.files) == 0 || contract.IsAPIPath(r.URL.Path) || strings.HasPrefix(r.URL.Path, "/v1/") {
		c.options.Next.ServeHTTP(w, r)
		return
	}
	c.mux.ServeHTTP(w, r)
}

// Close ends all event streams and simulations.
func (c *Console) Close() {
	c.closeOnce.Do(func() {
		close(c.closed)
		c.simulations.endAll()
	})
}

// requireView returns the caller's view. If the session has ended, it responds with 401 and returns nil.
func (c *Console) requireView(w http.ResponseWriter, r *http.Request) *search.View {
	view := c.options.CurrentView(r)
	if view == nil {
		http.Error(w, "the session has ended: log in again", http.StatusUnauthorized)
	}
	return view
}

func writeJSON(w http.ResponseWriter, value any) {
	text, err := json.Marshal(value)
	if err != nil {
		http.Error(w, "the response could not be encoded", http.StatusInternalServerError)
		return
	}
	h := w.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Cache-Control", "no-store")
	h.Set("X-Content-Type-Options", "nosniff")
	_, _ = w.Write(text)
}
