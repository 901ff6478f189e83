package console

import (
	"errors"
	"net/http"
	"strconv"

	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// Timer is a pending timer event of a process instance.
type Timer struct {
	Element string `json:"element"` // the event's id
	Of      string `json:"of"`      // ID of the element that owns the timer; empty for the process
	Due     int64  `json:"due"`     // in Unix milliseconds
}

const (
	maxTimerScopes = 1000 // element instances inspected per request
	maxTimers      = 100  // timers per response
)

// serveTimers lists the pending timers of a process instance, earliest first. The public API has no timer search.
func (c *Console) serveTimers(w http.ResponseWriter, r *http.Request) {
	view := c.requireView(w, r)
	if view == nil {
		return
	}
	key, err := strconv.ParseInt(r.URL.Query().Get("instance"), 10, 64)
	if err != nil {
		http.Error(w, "expected ?instance= with the key of a process instance", http.StatusBadRequest)
		return
	}
	found, err := c.timersOf(r, view, key)
	var forbidden *search.ForbiddenError
	switch {
	case errors.As(err, &forbidden):
		http.Error(w, err.Error(), http.StatusForbidden)
	case errors.Is(err, search.ErrNotFound):
		http.Error(w, "there is no such process instance", http.StatusNotFound)
	case err != nil:
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	default:
		writeJSON(w, found)
	}
}

func (c *Console) timersOf(r *http.Request, view *search.View, key int64) ([]Timer, error) {
	if _, err := view.ProcessInstance(r.Context(), key); err != nil {
		return nil, err
	}
	active, err := view.ElementInstances(r.Context(), search.Query{
		Page: search.Page{Limit: maxTimerScopes},
		Conditions: []search.Condition{
			{Field: "processInstanceKey", Op: search.Eq, Values: []any{key}},
			{Field: "state", Op: search.Eq, Values: []any{"ACTIVE"}}},
	})
	if err != nil {
		return nil, err
	}
	of, keys := map[int64]string{}, []int64{key}
	for _, e := range active.Items {
		of[e.Key], keys = e.ElementID, append(keys, e.Key)
	}
	all, err := c.options.Timers(r.Context(), keys...)
	found := []Timer{}
	for _, t := range all[:min(len(all), maxTimers)] {
		found = append(found, Timer{t.Element, of[t.Of], t.DueAt})
	}
	return found, err
}
