package engine

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Execution listeners are jobs that run sequentially when an element starts or ends, or a process instance is
// terminated. Instance.Listener counts the finished listeners of the current stage.

// Job kinds as the API names them.
const (
	kindElementJob   = "BPMN_ELEMENT"
	kindExecutionJob = "EXECUTION_LISTENER"
	kindTaskJob      = "TASK_LISTENER"
	kindAdHocJob     = "AD_HOC_SUB_PROCESS"
)

var listenerEvents = map[bpmn.ListenerEvent]string{
	bpmn.ListenerStart:     "START",
	bpmn.ListenerEnd:       "END",
	bpmn.ListenerBeforeAll: "BEFORE_ALL",
	bpmn.ListenerCancel:    eventCancel,
}

const eventCancel = "CANCEL"

// listenerStage returns the stage in which the listeners of an event run.
func listenerStage(event bpmn.ListenerEvent) state.Stage {
	switch event {
	case bpmn.ListenerEnd:
		return state.EndListeners
	case bpmn.ListenerCancel:
		return state.Terminate
	}
	return state.StartListeners
}

// StageListeners returns the execution listeners of the current stage of n that had not started before a migration.
func StageListeners(n *Node) (listeners []*bpmn.Listener) {
	for i := range n.Element.Listeners {
		if l := &n.Element.Listeners[i]; listenerStage(l.Event) == n.Instance.Stage {
			listeners = append(listeners, l)
		}
	}
	return WithoutTypes(listeners, func(l *bpmn.Listener) string { return l.Type.Source }, n.Instance.MigratedListeners)
}

// WithoutTypes removes one listener for each of the job types from listeners, and returns the shortened slice.
func WithoutTypes[L any](listeners []L, typeOf func(L) string, types []string) []L {
	for _, name := range types {
		if at := slices.IndexFunc(listeners, func(l L) bool { return typeOf(l) == name }); at >= 0 {
			listeners = slices.Delete(listeners, at, at+1)
		}
	}
	return listeners
}

// runsCancelListeners reports whether i is a terminating process instance whose elements have all ended.
func runsCancelListeners(i *state.Instance) bool {
	return i.Scope == 0 && i.Stage == state.Terminate && i.Tokens == 0
}

// maxCancelListenerSearch bounds the element instances that findCancelListener reads. A listener that it misses still
// runs, because a forced termination does not interrupt cancel listeners.
const maxCancelListenerSearch = 256

// findCancelListener returns the key of a process instance at or below root that waits for a cancel listener, or 0.
func findCancelListener(tx *Tx, root *state.Instance) int64 {
	tx.Instances.Flush()
	keys := []int64{root.Key}
	for next := 0; next < len(keys); next++ {
		switch i, room := tx.Instances.Get(keys[next]), maxCancelListenerSearch-len(keys); {
		case runsCancelListeners(i):
			return i.Key
		case i.Called != 0: // at most one per element instance, so it needs no room
			keys = append(keys, i.Called)
		case i.Tokens > 0 && room > 0:
			keys = append(keys, tx.State.ChildrenAfter(i.Key, 0, room)...)
		}
	}
	return 0
}

// continuationOf returns the step that continues n after a listener or an incident.
func continuationOf(n *Node) Step {
	if runsCancelListeners(n.Instance) {
		return Step{Op: opFinishTermination, Key: n.Instance.Key}
	}
	return Step{Op: opResume, Key: n.Instance.Key}
}

// startNextListener creates the job of the next listener of the current stage; waits is false if all have run. As in
// Camunda 8, the listeners of the stage run again after a job could not be created, except those from before a
// migration.
func startNextListener(tx *Tx, n *Node) (waits bool, f *Failure) {
	if len(n.Element.Listeners) == 0 && len(n.Instance.MigratedListeners) == 0 {
		return false, nil
	}
	if n.Instance.Job != 0 {
		return true, nil
	}
	if listeners := StageListeners(n); int(n.Instance.Listener) < len(listeners) {
		l := listeners[n.Instance.Listener]
		j, f := tx.Jobs.prepare(n, &bpmn.Job{Type: l.Type, Retries: l.Retries, Headers: l.Headers})
		if f != nil {
			n.Instance.Listener = 0
			tx.Instances.MarkDirty(n.Instance)
			return false, f
		}
		j.JobKind, j.ListenerEvent, j.ListenerIndex = kindExecutionJob, listenerEvents[l.Event],
			n.Instance.Listener+int32(len(n.Instance.MigratedListeners))
		j.Headers = mergeHeaders(elementHeaders(n.Element), j.Headers)
		tx.Jobs.create(n, j)
		return true, nil
	}
	n.Instance.Listener, n.Instance.MigratedListeners = 0, nil
	tx.Instances.MarkDirty(n.Instance)
	return false, nil
}

// completeExecutionListener continues n after a listener's job. The variables of a start or cancel listener become
// local; those of an end listener are propagated.
func completeExecutionListener(tx *Tx, n *Node, vars []byte) {
	if n.Instance.Stage == state.EndListeners {
		tx.Variables.propagateResult(tx.Variables.outputScope(n), vars)
	} else {
		tx.Variables.SetLocals(n, vars)
	}
	n.Instance.Listener++
	tx.Instances.MarkDirty(n.Instance)
	tx.Schedule(n.Instance.Root, continuationOf(n))
}

// elementHeaders returns the custom headers of an element's job or user task.
func elementHeaders(el *bpmn.Element) []bpmn.Header {
	switch {
	case el.Type == bpmn.MultiInstanceBody:
		return elementHeaders(el.Inner)
	case el.UserTask != nil:
		return el.UserTask.Headers
	case el.Job != nil:
		return el.Job.Headers
	}
	return nil
}

// mergeHeaders returns the element's headers combined with over, which takes precedence.
func mergeHeaders(own []bpmn.Header, over []record.Header) []record.Header {
	var out []record.Header
	for _, h := range own {
		if !hasHeader(over, h.Key) {
			out = append(out, record.Header{Name: h.Key, Value: h.Value})
		}
	}
	return append(out, over...)
}

func hasHeader(list []record.Header, name string) bool {
	for _, h := range list {
		if h.Name == name {
			return true
		}
	}
	return false
}
