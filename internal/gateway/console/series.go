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
	// slotsPerHour is the number of 30-second slots in an hour, and the default length of a series.
	slotsPerHour = 120
	// maxHours is the longest period of a series.
	maxHours = 90 * 24
	// maxSlots is the length of the longest series: one day of 30-second slots.
	maxSlots = 24 * slotsPerHour
	// unsettledSlots is the number of past slots that can still receive rows.
	unsettledSlots = 2
	// seriesBudget limits the read time per request, separately for recent and older slots. Later requests read the
	// remainder.
	seriesBudget = 300 * time.Millisecond
	// maxSlotsPerRead limits the slots that one query covers.
	maxSlotsPerRead = 20
)

// seriesCache caches activity counts per time slot for all callers.
type seriesCache struct {
	read        func(ctx context.Context, from, to int64) ([]search.Slot, error)
	mu          sync.Mutex
	known       map[int64][]search.Slot // by slot
	refreshedAt time.Time               // when the current slot was last read
	latest      int64
	pace        [2]time.Duration // recent read time per slot, for unsettled and for older slots
}

type seriesResponse struct {
	From      int64          `json:"from"`     // start of the first slot in Unix milliseconds
	Slot      int64          `json:"slot"`     // milliseconds
	Complete  bool           `json:"complete"` // false if some slots are not loaded yet; request again
	Processes []*seriesCount `json:"processes"`
	byProcess map[projection.Process]*seriesCount
}

// seriesCount holds the per-slot counts of one process of one tenant.
type seriesCount struct {
	ID        string  `json:"id"`
	Tenant    string  `json:"tenant"`
	Started   []int64 `json:"started"`
	Ended     []int64 `json:"ended"`
	Incidents []int64 `json:"incidents"`
}

// serveSeries returns started instances, ended instances and incidents per slot for the processes that the caller may
// read. The query parameter "slots" sets the length; "hours" selects a longer period.
func (c *Console) serveSeries(w http.ResponseWriter, r *http.Request) {
	if r.URL.Query().Has("hours") {
		c.serveLongSeries(w, r)
		return
	}
	count := slotsPerHour
	if text := r.URL.Query().Get("slots"); text != "" {
		n, err := strconv.Atoi(text)
		if err != nil || n < 1 || n > maxSlots {
			http.Error(w, fmt.Sprintf("expected slots from 1 to %d, found %q", maxSlots, text), http.StatusBadRequest)
			return
		}
		count = n
	}
	view := c.requireView(w, r)
	if view == nil {
		return
	}
	writeJSON(w, c.series.recent(r.Context(), view, time.UnixMilli(c.options.Now()), int64(count)))
}

// serveLongSeries divides the last "hours" hours into slotsPerHour slots. It reads them without the cache.
func (c *Console) serveLongSeries(w http.ResponseWriter, r *http.Request) {
	text := r.URL.Query().Get("hours")
	hours, err := strconv.ParseInt(text, 10, 64)
	if err != nil || hours < 1 || hours > maxHours {
		http.Error(w, fmt.Sprintf("expected hours from 1 to %d, found %q", maxHours, text), http.StatusBadRequest)
		return
	}
	view := c.requireView(w, r)
	if view == nil {
		return
	}
	length := hours * search.SlotMillis
	first := c.options.Now()/length - slotsPerHour + 1
	slots, err := view.SlotsOfLength(r.Context(), first, first+slotsPerHour, length)
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	response := newSeriesResponse(first, length)
	for _, s := range slots {
		response.add(s, s.Slot-first, slotsPerHour)
	}
	writeJSON(w, response)
}

// newSeriesResponse returns an empty series that starts at slot number first. length is in milliseconds.
func newSeriesResponse(first, length int64) seriesResponse {
	return seriesResponse{From: first * length, Slot: length, Complete: true, Processes: []*seriesCount{},
		byProcess: map[projection.Process]*seriesCount{}}
}

// recent returns the latest count slots filtered by view, loading missing slots within seriesBudget. now is the cluster
// time.
func (s *seriesCache) recent(ctx context.Context, view *search.View, now time.Time, count int64) seriesResponse {
	s.mu.Lock()
	defer s.mu.Unlock()
	current := now.UnixMilli() / search.SlotMillis
	first := current - count + 1
	s.evict(current)
	a := newSeriesResponse(first, search.SlotMillis)
	past := max(first, current-unsettledSlots)
	a.Complete = s.fill(ctx, &s.pace[0], past, current)
	a.Complete = s.fill(ctx, &s.pace[1], first, past-1) && a.Complete
	for slot := first; slot <= current; slot++ {
		for _, found := range s.known[slot] {
			if view.CanReadInstancesOf(found.Process) {
				a.add(found, slot-first, count)
			}
		}
	}
	return a
}

// evict drops slots that may have changed since they were read, and slots older than maxSlots.
func (s *seriesCache) evict(current int64) {
	if s.known == nil || current < s.latest { // a clock that was set back can add rows to any slot
		s.known = map[int64][]search.Slot{}
	}
	if current != s.latest || time.Since(s.refreshedAt) > coalesceDelay {
		for slot := s.latest - unsettledSlots; slot <= s.latest; slot++ {
			delete(s.known, slot)
		}
		s.refreshedAt, s.latest = time.Now(), current
	}
	for slot := range s.known {
		if slot <= current-maxSlots {
			delete(s.known, slot)
		}
	}
}

// fill loads missing slots, newest first, and reports whether it finished within seriesBudget.
func (s *seriesCache) fill(ctx context.Context, pace *time.Duration, first, last int64) bool {
	until := time.Now().Add(seriesBudget)
	for slot := last; slot >= first; slot-- {
		if _, known := s.known[slot]; !known && !s.loadRange(ctx, until, pace, first, slot) {
			return false
		}
	}
	return true
}

// loadRange loads slot and as many older slots as pace predicts will fit before until. A single slot has no deadline,
// which guarantees progress.
func (s *seriesCache) loadRange(ctx context.Context, until time.Time, pace *time.Duration, first, slot int64) bool {
	began := time.Now()
	left := until.Sub(began)
	if left <= 0 {
		return false
	}
	from, count := slot, min(maxSlotsPerRead, int64(left/max(*pace, 1)))
	for from > first && slot-from < count-1 {
		if _, known := s.known[from-1]; known {
			break
		}
		from--
	}
	count = slot - from + 1
	if count > 1 {
		var cancel func()
		ctx, cancel = context.WithDeadline(ctx, until)
		defer cancel()
	}
	found, err := s.read(ctx, from, slot+1)
	if err != nil {
		*pace = 4 * seriesBudget / time.Duration(count) // try a quarter as many next time
		return false
	}
	*pace = time.Since(began) / time.Duration(count)
	for n := from; n <= slot; n++ {
		s.known[n] = nil
	}
	for _, f := range found {
		s.known[f.Slot] = append(s.known[f.Slot], f)
	}
	return true
}

func (a *seriesResponse) add(s search.Slot, at, count int64) {
	p := a.byProcess[s.Process]
	if p == nil {
		p = &seriesCount{
			ID:        s.Process.ID,
			Tenant:    s.Process.Tenant,
			Started:   make([]int64, count),
			Ended:     make([]int64, count),
			Incidents: make([]int64, count),
		}
		a.byProcess[s.Process] = p
		a.Processes = append(a.Processes, p)
	}
	p.Started[at] += s.Started
	p.Ended[at] += s.Ended
	p.Incidents[at] += s.Incidents
}
