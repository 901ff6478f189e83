package tuttitest

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/client"
)

// maxSummaryItems limits the items on each line of a summary.
const maxSummaryItems = 40

// summary describes the instance for a failure message. It returns "" if the current state was already described.
func (i *Instance) summary() string {
	i.c.t.Helper()
	v := i.view()
	if v.summaryPrinted {
		return ""
	}
	v.summaryPrinted = true
	var b strings.Builder
	line := func(what string, items []string) {
		if len(items) == 0 {
			return
		}
		more := ""
		if n := len(items) - maxSummaryItems; n > 0 {
			items, more = items[:maxSummaryItems], fmt.Sprintf(" and %d more", n)
		}
		fmt.Fprintf(&b, "\n    %s: %s%s", what, strings.Join(items, ", "), more)
	}
	r := i.result()
	fmt.Fprintf(&b, "\n    the instance is %s; the clock shows %s",
		strings.ToLower(string(r.State)), i.c.clock.UTC().Format("2006-01-02T15:04:05.999Z"))
	line("passed", i.elementIDsInState(client.ElementInstanceCompleted))
	line("terminated", i.elementIDsInState(client.ElementInstanceTerminated))
	line("waits at", i.waitStates())
	for _, incident := range i.openIncidents() {
		fmt.Fprintf(&b, "\n    incident at %s (%s): %s",
			incident.ElementID, incident.ErrorType, shorten(incident.ErrorMessage))
	}
	there := i.variablesIn(string(i.key))
	var variables []string
	for _, name := range slices.Sorted(maps.Keys(there)) {
		variables = append(variables, name+" = "+shorten(string(there[name])))
	}
	line("variables", variables)
	return b.String()
}

// waitStates describes the active elements and their open jobs. Scopes are included only if they have a job.
func (i *Instance) waitStates() (places []string) {
	i.c.t.Helper()
	jobs := map[client.ElementInstanceKey]client.JobSearchResult{}
	q := client.JobSearchQuery{
		Page:   client.Limit(pageSize),
		Filter: client.JobFilter{ProcessInstanceKey: client.Eq(i.key)},
	}
	for _, job := range collect(i.c, "jobs", i.c.internalClient.AllJobs(i.c.ctx, q)) {
		if !job.EndTime.IsZero() && !job.EndTime.IsNull() {
			continue
		}
		jobs[job.ElementInstanceKey] = job
	}
	for _, e := range i.elements() {
		job, waits := jobs[e.ElementInstanceKey]
		delete(jobs, e.ElementInstanceKey)
		switch {
		case waits:
			places = append(places, e.ElementID+i.c.describeJob(job))
		case e.State == client.ElementInstanceActive && !isScope(e.Type):
			places = append(places, e.ElementID)
		}
	}
	for _, job := range jobs { // process-level execution listeners
		places = append(places, job.ElementID.Or("")+i.c.describeJob(job))
	}
	return places
}

// describeJob returns the job's kind and type and notes a missing mock.
func (c *Cluster) describeJob(job client.JobSearchResult) string {
	what := "a job"
	switch job.Kind {
	case client.JobKindTaskListener, client.JobKindExecutionListener:
		what = "the " + strings.ToLower(string(job.ListenerEventType)) + " listener's job"
	case client.JobKindAdHocSubProcess:
		what = "a decision by a job"
	}
	text := fmt.Sprintf(" for %s of type %q", what, job.Type)
	if !c.hasMock(job.Type) {
		text += ", which has no mock"
	}
	return text
}

func (c *Cluster) hasMock(jobType string) bool {
	return slices.ContainsFunc(c.mocks, func(s *jobMockState) bool { return s.jobType == jobType })
}
