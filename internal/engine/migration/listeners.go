package migration

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Listeners have no ids, so a migration identifies them by their job type as it is written in the model. A running
// listener finishes. Then the target's listeners that have not started run in their order, wherever they were inserted.

// partitionByType splits the target's listeners into those that match one of the started job types and the rest.
func partitionByType[L any](listeners []L, typeOf func(L) string, startedTypes []string) (started, rest []L) {
	for _, l := range listeners {
		if at := slices.Index(startedTypes, typeOf(l)); at >= 0 {
			started, startedTypes = append(started, l), slices.Delete(startedTypes, at, at+1)
		} else {
			rest = append(rest, l)
		}
	}
	return started, rest
}

// moveExecutionListeners records which execution listeners of the migrated instance n had started under source.
func moveExecutionListeners(n *engine.Node, source *bpmn.Element) {
	i := n.Instance
	if i.Stage != state.StartListeners && i.Stage != state.EndListeners {
		return
	}
	running := int32(0)
	if i.Job != 0 {
		running = 1
	}
	var startedTypes []string
	left := i.Listener + running
	for _, at := range listenersOfStage(source, i.Stage) {
		if !slices.Contains(i.MigratedListeners, at) {
			if left--; left < 0 {
				continue
			}
		}
		startedTypes = append(startedTypes, source.Listeners[at].Type.Source)
	}
	typeOf := func(at int32) string { return n.Element.Listeners[at].Type.Source }
	i.MigratedListeners, _ = partitionByType(listenersOfStage(n.Element, i.Stage), typeOf, startedTypes)
	i.Listener = -running // the completion of the running listener adds 1
}

// listenersOfStage returns the indexes of the execution listeners of el that run in a stage.
func listenersOfStage(el *bpmn.Element, stage state.Stage) (indexes []int32) {
	for at, l := range el.Listeners {
		if engine.ListenerStage(l.Event) == stage {
			indexes = append(indexes, int32(at))
		}
	}
	return indexes
}

// moveTaskListeners replaces the listeners of the transition tr, which began under source, by those of the migrated
// instance n.
func moveTaskListeners(tx *engine.Tx, n *engine.Node, source *bpmn.Element, tr *state.Transition) {
	running := int32(0)
	if n.Instance.Job != 0 {
		running = 1
	} else { // the next listener's job could not be created
		tx.Incidents.Clear(n)
	}
	var startedTypes []string
	for _, l := range tr.Listeners[:tr.Finished+running] {
		startedTypes = append(startedTypes, taskListenerType(source, l))
	}
	started, rest := partitionByType(tx.UserTasks.Listeners(n.Element, bpmn.TaskListenerEvent(tr.Event)),
		func(l state.TaskListener) string { return taskListenerType(n.Element, l) }, startedTypes)
	tr.Listeners, tr.Finished = slices.Concat(started, rest), int32(len(started))-running
}

func taskListenerType(el *bpmn.Element, l state.TaskListener) string {
	if l.Model == 0 {
		return l.Type
	}
	return el.TaskListeners[l.Model-1].Type.Source
}
