package engine

import "github.com/tutti-io/tutti/bpmn"

// Happened is how often what happened in a batch, by kinds of which there are few. It is not kept anywhere.
type Happened struct {
	Elements  [bpmn.NumElementTypes][len(ElementActions)]int64 // process instances too, as elements of type ProcessType
	Jobs      [len(JobActions)]int64
	Incidents [len(IncidentActions)]int64
}

// What can happen to an element, a job and an incident, in the words that dashboards look for.
var (
	ElementActions  = [...]string{"activated", "completed", "terminated"}
	JobActions      = [...]string{"created", "activated", "completed", "failed", "error thrown", "timed out", "canceled"}
	IncidentActions = [...]string{"created", "resolved"}
)
