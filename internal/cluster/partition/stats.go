package partition

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
)

// Stats holds a partition's counters since it was opened.
type Stats struct {
	Commands, Batches, Dropped, Rejected, Records atomic.Int64
	Stopped, DeadLetters                          atomic.Int64 // instances and messages on which the engine failed
	Received                                      atomic.Int64 // client commands, including dropped ones

	mu      sync.Mutex
	events  engine.Counts
	latency QueueLatency
}

// QueueLatency is a histogram of the time that commands spent queued.
type QueueLatency struct {
	Buckets [len(LatencyBounds)]int64 // non-cumulative count per bucket
	Count   int64
	Total   time.Duration
}

// LatencyBounds are the inclusive upper bounds of the QueueLatency buckets.
var LatencyBounds = [...]time.Duration{
	100 * time.Microsecond, 250 * time.Microsecond, 500 * time.Microsecond, time.Millisecond, 2500 * time.Microsecond,
	5 * time.Millisecond, 10 * time.Millisecond,
	25 * time.Millisecond, 50 * time.Millisecond, 100 * time.Millisecond, 250 * time.Millisecond, 500 * time.Millisecond,
	time.Second, 5 * time.Second,
}

func (w *QueueLatency) add(waited time.Duration) {
	w.Count++
	w.Total += waited
	for i, bound := range LatencyBounds {
		if waited <= bound {
			w.Buckets[i]++
			return
		}
	}
}

// Events returns the engine's event counts.
func (s *Stats) Events() engine.Counts {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.events
}

// QueueLatency returns a copy of the queue latency histogram.
func (s *Stats) QueueLatency() QueueLatency {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.latency
}

// observeLatency records the queue latency of commands dequeued at now.
func (s *Stats) observeLatency(batch []*request, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range batch {
		s.latency.add(now.Sub(r.arrived))
	}
}

func (s *Stats) add(h *engine.Counts) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for t := range h.Elements {
		for action, n := range h.Elements[t] {
			s.events.Elements[t][action] += n
		}
	}
	for action, n := range h.Jobs {
		s.events.Jobs[action] += n
	}
	for action, n := range h.Incidents {
		s.events.Incidents[action] += n
	}
}
