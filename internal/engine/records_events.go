package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// AddEvent records a lifecycle transition of the most recently emitted entity, if Options.EventKinds has its kind.
func (rs *Records) AddEvent(action record.Action) {
	if kinds := rs.tx.engine.opts.EventKinds; kinds != 0 && kinds.Has(rs.last.Kind()) {
		rs.events = append(rs.events, record.Event{Action: action, Entity: rs.last})
	}
}

// addEndEvent calls AddEvent with the action that leads to a final state.
func (rs *Records) addEndEvent(st string) {
	switch st {
	case stateTerminated:
		rs.AddEvent(record.Terminated)
	case taskCanceled:
		rs.AddEvent(record.Canceled)
	default:
		rs.AddEvent(record.Completed)
	}
}

// addTaskEvents records a committed transition that leaves a user task open. Every change of the assignee results in
// an event of its own, also if the model or a listener's correction causes it.
func (rs *Records) addTaskEvents(event bpmn.TaskListenerEvent, oldAssignee, assignee string) {
	switch event {
	case bpmn.TaskCreating:
		rs.AddEvent(record.Created)
		oldAssignee = ""
	case bpmn.TaskUpdating:
		rs.AddEvent(record.Updated)
	}
	switch {
	case assignee == oldAssignee && event != bpmn.TaskAssigning:
	case assignee == "":
		rs.AddEvent(record.Unassigned)
	default:
		rs.AddEvent(record.Assigned)
	}
}

// flushEvents appends the events as the transaction's last record.
func (rs *Records) flushEvents() {
	if out := &rs.tx.out; rs.tx.engine.opts.EventKinds != 0 && len(out.Records) > 0 {
		out.Records = append(out.Records, &record.Events{List: rs.events})
	}
}
