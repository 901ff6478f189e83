package console

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

const (
	// maxSlots is the longest series: a day.
	maxSlots = 24 * 120
	// settled is for how many slots back rows may still come, from instances that were on their way.
	settled = 2
	// seriesBudget bounds the reading for one answer, of the slots that still change and of the past each. What it did not reach is read for the next ones.
	seriesBudget = 300 * time.Millisecond
	// together is how many slots are read in one go, where little happened in them.
	together = 20
)

// series keeps what happened in the past, so that it is read once, however many look.
type series struct {
	read   func(ctx context.Context, from, to int64) ([]search.Slot, error)
	mu     sync.Mutex
	known  map[int64][]search.Slot // by slot
	at     time.Time               // when the running slot was read
	latest int64
	pace   [2]time.Duration // what a slot took lately, of the running and settling ones and of those before: the two can be very different
}

type seriesAnswer struct {
	From      int64          `json:"from"`     // Unix milliseconds, where the first slot begins
	Slot      int64          `json:"slot"`     // milliseconds
	Complete  bool           `json:"complete"` // false: older slots are being read, ask again
	Processes []*seriesCount `json:"processes"`
	of        map[projection.Process]*seriesCount
}

// seriesCount has one number a slot, of one process of one tenant: others may have a process of the same id.
type seriesCount struct {
	ID        string  `json:"id"`
	Tenant    string  `json:"tenant"`
	Started   []int64 `json:"started"`
	Ended     []int64 `json:"ended"`
	Incidents []int64 `json:"incidents"`
}

// last answers how many instances of each process started, ended and stopped in each half minute, "slots" of them up to now, of the processes
// whose instances the reader may see.
func (c *Console) last(w http.ResponseWriter, r *http.Request) {
	count := 120
	if text := r.URL.Query().Get("slots"); text != "" {
		n, err := strconv.Atoi(text)
		if err != nil || n < 1 || n > maxSlots {
			http.Error(w, fmt.Sprintf("expected slots from 1 to %d, found %q", maxSlots, text), http.StatusBadRequest)
			return
		}
		count = n
	}
	view := c.see(w, r)
	if view == nil {
		return
	}
	answer(w, c.series.last(r.Context(), view, time.Now(), int64(count)))
}

// last reads the newest slots first, and older ones while there is time. All processes are read once for everybody, and each sees their own.
func (s *series) last(ctx context.Context, view *search.View, now time.Time, count int64) seriesAnswer {
	s.mu.Lock()
	defer s.mu.Unlock()
	running := now.UnixMilli() / search.SlotMillis
	first := running - count + 1
	s.forget(now, running)
	a := seriesAnswer{From: first * search.SlotMillis, Slot: search.SlotMillis, Complete: true, Processes: []*seriesCount{}, of: map[projection.Process]*seriesCount{}}
	past := max(first, running-settled)
	a.Complete = s.fill(ctx, &s.pace[0], past, running)
	a.Complete = s.fill(ctx, &s.pace[1], first, past-1) && a.Complete
	for slot := first; slot <= running; slot++ {
		for _, found := range s.known[slot] {
			if view.SeesInstancesOf(found.Process) {
				a.add(found, slot-first, count)
			}
		}
	}
	return a
}

// forget drops what may have changed since it was read, and what is older than anybody may ask for.
func (s *series) forget(now time.Time, running int64) {
	if s.known == nil {
		s.known = map[int64][]search.Slot{}
	}
	if now.Sub(s.at) > gather {
		for slot := s.latest - settled; slot <= s.latest; slot++ {
			delete(s.known, slot)
		}
		s.at, s.latest = now, running
	}
	for slot := range s.known {
		if slot <= running-maxSlots {
			delete(s.known, slot)
		}
	}
}

// fill reads the slots that are not known, newest first, and tells whether there was time for all.
func (s *series) fill(ctx context.Context, pace *time.Duration, first, last int64) bool {
	until := time.Now().Add(seriesBudget)
	for slot := last; slot >= first; slot-- {
		if _, known := s.known[slot]; !known && !s.piece(ctx, until, pace, first, slot) {
			return false
		}
	}
	return true
}

// piece reads a slot with as many older ones in the same go as the rest of the time is enough for, going by what the last ones took. So it gets
// on however much happened; a single slot may take longer.
func (s *series) piece(ctx context.Context, until time.Time, pace *time.Duration, first, slot int64) bool {
	began := time.Now()
	left := until.Sub(began)
	if left <= 0 {
		return false
	}
	from, many := slot, min(together, int64(left/max(*pace, 1)))
	for from > first && slot-from < many-1 {
		if _, known := s.known[from-1]; known {
			break
		}
		from--
	}
	many = slot - from + 1
	if many > 1 {
		var cancel func()
		ctx, cancel = context.WithDeadline(ctx, until)
		defer cancel()
	}
	found, err := s.read(ctx, from, slot+1)
	if err != nil {
		*pace = 4 * seriesBudget / time.Duration(many) // the next time a quarter of them
		return false
	}
	*pace = time.Since(began) / time.Duration(many)
	for n := from; n <= slot; n++ {
		s.known[n] = nil
	}
	for _, f := range found {
		s.known[f.Slot] = append(s.known[f.Slot], f)
	}
	return true
}

func (a *seriesAnswer) add(s search.Slot, at, count int64) {
	p := a.of[s.Process]
	if p == nil {
		p = &seriesCount{ID: s.Process.ID, Tenant: s.Process.Tenant, Started: make([]int64, count), Ended: make([]int64, count), Incidents: make([]int64, count)}
		a.of[s.Process] = p
		a.Processes = append(a.Processes, p)
	}
	p.Started[at] += s.Started
	p.Ended[at] += s.Ended
	p.Incidents[at] += s.Incidents
}
