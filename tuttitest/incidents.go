package tuttitest

import (
	"slices"
	"strings"

	"github.com/tutti-io/tutti/client"
)

// Incident provides assertions and actions on an open incident.
type Incident struct {
	i      *Instance
	result client.IncidentResult
}

// HasNoIncident asserts that the instance and its child instances have no open incident.
func (i *Instance) HasNoIncident() *Instance {
	i.c.t.Helper()
	if open := i.openIncidents(); len(open) > 0 {
		return i.fail("expected no incident, but there is one at %s: %s", open[0].ElementID, open[0].ErrorMessage)
	}
	if i.result().HasIncident {
		return i.fail("expected no incident, but a process that it called has one: see Called")
	}
	return i
}

// HasIncidentAt returns the newest open incident at an element. It stops the test if there is none.
func (i *Instance) HasIncidentAt(elementID string) *Incident {
	i.c.t.Helper()
	for _, incident := range slices.Backward(i.openIncidents()) {
		if incident.ElementID == elementID {
			return &Incident{i, incident}
		}
	}
	i.c.t.Fatalf("%s: expected an incident at %s, but there is none%s", i, elementID, i.summary())
	return nil
}

// Result returns the incident's data.
func (n *Incident) Result() client.IncidentResult { return n.result }

// HasType asserts the error type.
func (n *Incident) HasType(kind client.IncidentErrorType) *Incident {
	n.i.c.t.Helper()
	if n.result.ErrorType != kind {
		n.i.fail("incident at %s: expected the type %s, but it is %s: %s",
			n.result.ElementID, kind, n.result.ErrorType, n.result.ErrorMessage)
	}
	return n
}

// MessageContains asserts that the error message contains part.
func (n *Incident) MessageContains(part string) *Incident {
	n.i.c.t.Helper()
	if !strings.Contains(n.result.ErrorMessage, part) {
		n.i.fail("incident at %s: expected a message with %q, but it is %q", n.result.ElementID, part, n.result.ErrorMessage)
	}
	return n
}

// Resolve resolves the incident and retries the failed step. A job without retries first gets one retry.
func (n *Incident) Resolve() {
	n.i.c.t.Helper()
	if job, ok := n.result.JobKey.Get(); ok {
		err := n.i.c.client.UpdateJob(n.i.c.ctx, job,
			client.JobUpdateRequest{Changeset: client.JobChangeset{Retries: client.NotNull(1)}})
		if err != nil {
			n.i.c.t.Fatalf("giving job %s at %s a retry: %v", job, n.result.ElementID, err)
		}
	}
	if err := n.i.c.client.ResolveIncident(n.i.c.ctx, n.result.IncidentKey,
		client.IncidentResolutionRequest{}); err != nil {
		n.i.c.t.Fatalf("resolving the incident at %s: %v", n.result.ElementID, err)
	}
	n.i.c.WaitIdle()
}
