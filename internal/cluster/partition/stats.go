package partition

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
)

// Stats counts what a partition did since it was opened.
type Stats struct {
	Commands, Batches, Refused, Rejected, Records atomic.Int64
	Stopped, Aside                                atomic.Int64 // process instances and other things on which the engine failed
	Received                                      atomic.Int64 // commands from outside, the refused ones among them

	mu       sync.Mutex
	happened engine.Counts
	waits    Waits
}

// Waits tells how long commands waited until the engine took them.
type Waits struct {
	Within [len(WaitBounds)]int64 // how many waited that long at most, and longer than the bound before
	Count  int64
	Total  time.Duration
}

// WaitBounds are the bounds that waits are counted by.
var WaitBounds = [...]time.Duration{
	100 * time.Microsecond, 250 * time.Microsecond, 500 * time.Microsecond, time.Millisecond, 2500 * time.Microsecond, 5 * time.Millisecond, 10 * time.Millisecond,
	25 * time.Millisecond, 50 * time.Millisecond, 100 * time.Millisecond, 250 * time.Millisecond, 500 * time.Millisecond, time.Second, 5 * time.Second,
}

func (w *Waits) add(waited time.Duration) {
	w.Count++
	w.Total += waited
	for i, bound := range WaitBounds {
		if waited <= bound {
			w.Within[i]++
			return
		}
	}
}

// Happened is what the engine did since the partition was opened.
func (s *Stats) Happened() engine.Counts {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.happened
}

// Waits is how long commands waited since the partition was opened.
func (s *Stats) Waits() Waits {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.waits
}

// took notes that a batch takes commands, at a time.
func (s *Stats) took(batch []*request, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range batch {
		s.waits.add(now.Sub(r.arrived))
	}
}

func (s *Stats) add(h *engine.Counts) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for t := range h.Elements {
		for action, n := range h.Elements[t] {
			s.happened.Elements[t][action] += n
		}
	}
	for action, n := range h.Jobs {
		s.happened.Jobs[action] += n
	}
	for action, n := range h.Incidents {
		s.happened.Incidents[action] += n
	}
}
