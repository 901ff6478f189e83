package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// A scope subscribes to the start events of its event sub-processes. An interrupting one terminates the scope's other
// children and runs at most once. A non-interrupting one runs in parallel, any number of times.

// startsEventSubProcess reports whether el is the start event of an event sub-process.
func startsEventSubProcess(el *bpmn.Element) bool {
	return el.Type == bpmn.StartEvent && el.Scope.Type == bpmn.EventSubProcess
}

// startEventSubProcess triggers an event sub-process of scope with the payload vars.
func startEventSubProcess(tx *Tx, scope *Node, start *bpmn.Element, vars []byte) {
	element := int32(start.Scope.Index)
	if !start.Interrupting {
		scope.Instance.Tokens++
		tx.Instances.MarkDirty(scope.Instance)
		tx.Schedule(scope.Instance.Root, Step{Op: OpActivate, Key: scope.Instance.Key, Element: element, Data: vars})
		return
	}
	scope.Instance.Interrupted = true
	scope.Instance.Triggered, scope.Instance.Payload = element+1, vars
	tx.Instances.MarkDirty(scope.Instance)
	tx.Jobs.Cancel(scope) // the job of an ad-hoc sub-process
	tx.Lifecycle.drainScope(scope, 0)
	if scope.Instance.Tokens == 0 {
		tx.Lifecycle.startInterruption(scope)
	}
}

// closeEventSubProcesses unsubscribes a scope that can no longer start an event sub-process. An open subscription would
// take messages that another instance should get first.
func closeEventSubProcesses(tx *Tx, scope *Node) {
	if len(scope.Element.EventSubProcesses) > 0 {
		tx.Subscriptions.CloseMatching(scope, startsEventSubProcess)
	}
}

// canStartEventSubProcess reports whether a scope is active and has not been interrupted.
func canStartEventSubProcess(scope *Node) bool {
	return scope.Instance.Stage == state.Work && !scope.Instance.Interrupted && !scope.Instance.Draining
}
