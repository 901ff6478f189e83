package console

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// Options is what the console shows and what it says of the server.
type Options struct {
	Store  *projection.Store
	Reader *search.View
	Facts  Facts
	// See is the read model as who sent a request may see it now; nil: they may not come in any more.
	See func(*http.Request) *search.View
	// Room tells how many bytes the disk of the data folder has left, and whether that is too little for new work; nil: it is not known.
	Room func() (free uint64, full bool)
	// Timers are those that some element instances of one process instance wait for, the next one first.
	Timers func(of ...int64) ([]cluster.Timer, error)
	// Stage opens a cluster in memory for a rehearsal; nil: there are none.
	Stage func() (Stage, error)
	// Next answers what is neither a page of the console nor one of its routes.
	Next http.Handler
}

// Console is the application and its routes as a http.Handler.
type Console struct {
	o          Options
	files      files
	mux        *http.ServeMux
	series     series
	rehearsals rehearsals
	room       room
	streams    chan struct{} // a place for each stream that is open
	leaving    chan struct{} // closed when the cluster stops
	leave      sync.Once
}

// New makes a console. The error can only be that of a broken console.zip.
func New(o Options) (*Console, error) {
	packed, err := whole()
	if err != nil {
		return nil, fmt.Errorf("reading the console's files: %w", err)
	}
	c := &Console{o: o, files: packed, mux: http.NewServeMux(), streams: make(chan struct{}, maxStreams), leaving: make(chan struct{})}
	c.rehearsals.open = map[string]*rehearsal{}
	c.series.read = o.Reader.Slots
	c.mux.HandleFunc("GET /console/info", c.facts)
	c.mux.HandleFunc("GET /console/events", c.events)
	c.mux.HandleFunc("GET /console/series", c.last)
	c.mux.HandleFunc("GET /console/idle", c.idle)
	c.mux.HandleFunc("GET /console/timers", c.timers)
	if o.Stage != nil {
		c.mux.HandleFunc("POST /console/simulations", c.rehearse)
		c.mux.HandleFunc("/console/simulations/{id}", c.play)
		c.mux.HandleFunc("/console/simulations/{id}/{rest...}", c.play)
	}
	c.mux.Handle("/", http.HandlerFunc(c.page))
	return c, nil
}

// ServeHTTP serves a request.
func (c *Console) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if len(c.files) == 0 || strings.HasPrefix(r.URL.Path, "/v2/") {
		c.o.Next.ServeHTTP(w, r)
		return
	}
	c.mux.ServeHTTP(w, r)
}

// Leave ends the open streams and rehearsals, for a cluster that stops.
func (c *Console) Leave() {
	c.leave.Do(func() {
		close(c.leaving)
		c.rehearsals.endAll()
	})
}

// see is the read model as who asks may see it; nil: they were told that they may not come in any more.
func (c *Console) see(w http.ResponseWriter, r *http.Request) *search.View {
	view := c.o.See(r)
	if view == nil {
		http.Error(w, "the session ended meanwhile: log in again", http.StatusUnauthorized)
	}
	return view
}

func answer(w http.ResponseWriter, value any) {
	text, err := json.Marshal(value)
	if err != nil {
		http.Error(w, "the answer could not be written", http.StatusInternalServerError)
		return
	}
	h := w.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Cache-Control", "no-store")
	h.Set("X-Content-Type-Options", "nosniff")
	_, _ = w.Write(text)
}
