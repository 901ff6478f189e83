package console

import (
	"net/http"
	"strconv"
	"time"
)

// idleThreshold is how long jobs must wait without a worker before the dashboard reports them.
const idleThreshold = time.Minute

// idleJobType is a job type that no worker activates.
type idleJobType struct {
	Type       string `json:"type"`
	Jobs       int64  `json:"jobs"`
	More       bool   `json:"more"` // Jobs is a lower bound
	Since      int64  `json:"since"`
	Process    string `json:"process"`    // process ID of the oldest job
	Definition string `json:"definition"` // its process definition key
	Element    string `json:"element"`
}

// serveIdleJobs lists the job types without workers. The public API could find them only by paging through all waiting
// jobs.
func (c *Console) serveIdleJobs(w http.ResponseWriter, r *http.Request) {
	view := c.requireView(w, r)
	if view == nil {
		return
	}
	found, err := view.IdleJobs(r.Context(), c.options.Now()-idleThreshold.Milliseconds())
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	list := []idleJobType{}
	for _, i := range found {
		list = append(list, idleJobType{i.First.Type, i.Jobs, i.More, i.First.CreatedAt, i.First.DefinitionID,
			strconv.FormatInt(i.First.DefinitionKey, 10), i.First.ElementID})
	}
	writeJSON(w, list)
}
