package migration

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Listeners have no ids, so a migration identifies them by their job type as it is written in the model. A running
// listener finishes. Then the target's listeners that have not started run in their order, wherever they were inserted.

// moveExecutionListeners records which execution listeners n has started. Call it before n is migrated.
func moveExecutionListeners(n *engine.Node) {
	i := n.Instance
	if i.Stage != state.StartListeners && i.Stage != state.EndListeners {
		return
	}
	listeners := engine.StageListeners(n)
	for _, l := range listeners[:min(int(i.Listener+openJobs(n)), len(listeners))] {
		i.MigratedListeners = append(i.MigratedListeners, l.Type.Source)
	}
	i.Listener = -openJobs(n) // the completion of the running listener adds 1
}

// moveTaskListeners replaces the listeners of the transition tr, which began under source, by those of the migrated
// instance n.
func moveTaskListeners(tx *engine.Tx, n *engine.Node, source *bpmn.Element, tr *state.Transition) {
	if n.Instance.Job == 0 { // the next listener's job could not be created
		tx.Incidents.Clear(n)
	}
	for _, l := range tr.Listeners[:tr.Finished+openJobs(n)] {
		tr.MigratedListeners = append(tr.MigratedListeners, taskListenerType(source, l))
	}
	tr.Listeners = engine.WithoutTypes(tx.UserTasks.Listeners(n.Element, bpmn.TaskListenerEvent(tr.Event)),
		func(l state.TaskListener) string { return taskListenerType(n.Element, l) }, tr.MigratedListeners)
	tr.Finished = -openJobs(n)
}

// openJobs returns the number of open jobs of n: 0 or 1.
func openJobs(n *engine.Node) int32 {
	if n.Instance.Job == 0 {
		return 0
	}
	return 1
}

func taskListenerType(el *bpmn.Element, l state.TaskListener) string {
	if l.Model == 0 || int(l.Model) > len(el.TaskListeners) { // a stored index may be out of range
		return l.Type
	}
	return el.TaskListeners[l.Model-1].Type.Source
}
