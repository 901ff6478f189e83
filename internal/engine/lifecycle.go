package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Lifecycle creates element instances, advances them through their stages and moves the tokens between them.
type Lifecycle struct{ tx *Tx }

// run advances an element instance through its stages until it waits, fails or ends.
func (lc *Lifecycle) run(n *Node) {
	for {
		waits, f := lc.runStage(n)
		if f != nil {
			lc.tx.Incidents.Raise(n, f)
		}
		if waits || f != nil {
			return
		}
	}
}

// runStage performs the current stage of n and enters the next. A failed stage is safe to repeat; a finished stage is
// never repeated.
func (lc *Lifecycle) runStage(n *Node) (waits bool, f *Failure) {
	if n.Instance.StaleInputs {
		n.Instance.StaleInputs = false
		lc.tx.Instances.MarkDirty(n.Instance)
		if activating := lc.activatingElement(n); activating != nil {
			if f := lc.tx.Variables.reapplyInputs(activating); f != nil {
				return false, f
			}
		}
	}
	switch n.Instance.Stage {
	case state.Inputs:
		if f := lc.initVariables(n); f != nil {
			return false, f
		}
		lc.enterStage(n, state.StartListeners)
	case state.StartListeners:
		if waits, f := startNextListener(lc.tx, n); waits || f != nil {
			return waits, f
		}
		lc.enterStage(n, state.Begin)
	case state.Begin:
		return lc.begin(n)
	case state.Outputs:
		if f := lc.tx.Variables.applyOutputs(n); f != nil {
			return false, f
		}
		lc.enterStage(n, state.EndListeners)
	case state.EndListeners:
		if waits, f := startNextListener(lc.tx, n); waits || f != nil {
			return waits, f
		}
		lc.enterStage(n, state.Leave)
	case state.Leave:
		return true, lc.leave(n)
	default:
		return true, nil // only a later step ends the stages Work and Terminate
	}
	return false, nil
}

// activatingElement returns the element instance whose activation n is performing and whose input mappings have been
// applied already, or nil. A start event finishes the activation of its scope by subscribing to the scope's events.
func (lc *Lifecycle) activatingElement(n *Node) *Node {
	switch {
	case n.Instance.Stage == state.StartListeners || n.Instance.Stage == state.Begin:
		return n
	case n.Instance.Stage == state.Leave && n.Element.Type == bpmn.StartEvent:
		return lc.tx.Instances.Parent(n)
	}
	return nil
}

func (lc *Lifecycle) enterStage(n *Node, s state.Stage) {
	lc.tx.Records.deleteWaitState(n)
	n.Instance.Stage = s
	lc.tx.Instances.MarkDirty(n.Instance)
}

// initVariables applies the input mappings and stores the payload of the triggering event.
func (lc *Lifecycle) initVariables(n *Node) *Failure {
	if f := lc.tx.Variables.applyInputs(n); f != nil {
		return f
	}
	if takesEventVariables(n.Element) && len(n.Instance.Payload) > 0 {
		lc.tx.Variables.SetLocals(n, n.Instance.Payload)
		n.Instance.Payload = nil
	}
	return nil
}

// begin evaluates the events that n will wait for, starts its work and then opens the subscriptions.
func (lc *Lifecycle) begin(n *Node) (waits bool, f *Failure) {
	k := kindOf(n.Element)
	var catches []EventSpec
	if !k.subscribesAfterStart { // otherwise the start event subscribes, after setting its variables
		if catches, f = lc.tx.Subscriptions.evaluateAll(n); f != nil {
			return false, f
		}
	}
	works, f := k.begin(lc.tx, n)
	if f != nil {
		return false, f
	}
	lc.tx.Subscriptions.Open(n, catches)
	lc.enterStage(n, state.Work)
	lc.tx.Records.EmitWaitState(n)
	switch {
	case works:
	case k.completesInline:
		lc.enterStage(n, state.Outputs)
		return false, nil
	default: // a separate step lets parallel branches advance alternately
		lc.tx.Schedule(n.Instance.Root, Step{Op: opComplete, Key: n.Instance.Key})
	}
	return true, nil
}

// canComplete reports whether n can still complete. It may have been terminated or received tokens since the step was
// scheduled.
func (lc *Lifecycle) canComplete(n *Node) bool {
	k := kindOf(n.Element)
	return n.Instance.Stage == state.Work && !(k.isScope && (n.Instance.Tokens > 0 || n.Instance.Remaining > 0)) &&
		(k.isDone == nil || k.isDone(n)) && !lc.tx.Instances.isTerminationPending(n.Instance)
}

// complete runs the stages that follow the work of n.
func (lc *Lifecycle) complete(n *Node) {
	closeEventSubProcesses(lc.tx, n)
	lc.enterStage(n, state.Outputs)
	lc.run(n)
}

// leave chooses the outgoing flows of a completing instance, notifies its scope and removes it.
func (lc *Lifecycle) leave(n *Node) *Failure {
	flows, f := kindOf(n.Element).leave(lc.tx, n)
	if f != nil {
		return f
	}
	if n.Element.Scope != nil {
		scope := lc.tx.Instances.Parent(n)
		compensables, f := nestedCompensables(lc.tx, n)
		if f != nil {
			return f
		}
		// a compensation handler is not an iteration
		if k := kindOf(scope.Element); k.onChildCompleted != nil && n.Instance.Compensates == 0 {
			if f := k.onChildCompleted(lc.tx, scope, n); f != nil {
				return f
			}
		}
		recordCompensables(lc.tx, scope, n, compensables)
	} else if f := captureProcessResult(lc.tx, n); f != nil {
		return f
	}
	lc.tx.Subscriptions.closeAll(n)
	lc.remove(n, stateCompleted, flows...)
	if n.Element.Scope == nil {
		onProcessEnded(lc.tx, n, stateCompleted)
		return nil
	}
	lc.passTokens(n, flows)
	return nil
}

// remove deletes an element instance with its incident, variables and compensation records. It emits the final state
// and the flows taken.
func (lc *Lifecycle) remove(n *Node, state string, flows ...*bpmn.Flow) {
	lc.tx.Incidents.Clear(n)
	if n.Instance.HasLocals {
		lc.tx.Variables.deleteLocals(n)
	}
	if n.Instance.HasCompensables {
		deleteCompensables(lc.tx, n)
	}
	lc.tx.metrics.countEnd(n.Element, state)
	lc.tx.Records.EmitInstance(n, state, flows...)
	lc.tx.Records.addEndEvent(state)
	lc.tx.Instances.remove(n.Instance)
	if n.Instance.Compensates != 0 {
		finishCompensationHandler(lc.tx, n.Instance.Compensates)
	}
}

// terminationFlag returns the Step.Loop value with which the children of n are terminated.
func (n *Node) terminationFlag() int32 {
	if n.Instance.Forced {
		return FlagForced
	}
	return 0
}

// terminate starts terminating an element instance in any stage, children first. A forced termination also applies to
// an instance that is already waiting for canceling listeners.
func (lc *Lifecycle) terminate(n *Node) {
	if n.Instance.Stage == state.Terminate && !n.Instance.Forced || runsCancelListeners(n.Instance) {
		return
	}
	lc.enterStage(n, state.Terminate)
	if n.Instance.Scope == 0 {
		n.Instance.Listener, n.Instance.MigratedListeners = 0, nil
		lc.tx.Suspensions.lift(n)
	}
	if n.Instance.Draining { // cancel the pending start of an interrupting event sub-process
		n.Instance.Draining, n.Instance.Triggered, n.Instance.Payload = false, 0, nil
	}
	lc.tx.Subscriptions.closeAll(n)
	lc.tx.Incidents.Clear(n)
	lc.tx.Jobs.Cancel(n)
	if kindOf(n.Element).isScope {
		lc.dropJoins(n)
	}
	if n.Instance.Tokens > 0 {
		lc.terminateChildren(n, 0, 0)
	}
	if kindOf(n.Element).terminate(lc.tx, n) && n.Instance.Tokens == 0 {
		lc.finishTermination(n)
	}
}

// finishTermination removes a terminating instance that has no children left, and activates the boundary event that
// interrupted it, if any. A process instance first runs its cancel listeners.
func (lc *Lifecycle) finishTermination(n *Node) {
	if n.Element.Scope == nil {
		waits, f := startNextListener(lc.tx, n)
		if f != nil {
			lc.tx.Incidents.Raise(n, f)
		}
		if waits || f != nil {
			return
		}
	}
	lc.remove(n, stateTerminated)
	if n.Element.Scope == nil {
		onProcessEnded(lc.tx, n, stateTerminated)
		return
	}
	if lc.terminatesAfter(n) && lc.tx.Instances.Get(n.Instance.Process).Stage != state.Terminate {
		lc.tx.Schedule(n.Instance.Root, Step{Op: OpTerminate, Key: n.Instance.Process})
	}
	scope := lc.tx.Instances.Parent(n)
	if n.Instance.Triggered > 0 && !IsClosing(scope) {
		lc.tx.Schedule(n.Instance.Root, Step{
			Op:      OpActivate,
			Key:     scope.Instance.Key,
			Element: n.Instance.Triggered - 1,
			Data:    n.Instance.Payload,
		})
		return
	}
	if n.Instance.Forced && scope.Instance.Tokens == 1 && !IsClosing(scope) && !lc.progressedSinceModification(scope) {
		scope.Instance.Forced, scope.Instance.Tokens = true, 0
		lc.terminate(scope)
		return
	}
	lc.consumeToken(scope)
}

// CountModification records that the process instance of n is being modified.
func (lc *Lifecycle) CountModification(n *Node) {
	p := lc.tx.Instances.Process(n.Instance.Process)
	p.Modifications++
	lc.tx.Instances.PutProcess(p)
}

// progressedSinceModification reports whether a child of scope has completed since the last modification.
//
// A scope that a modification leaves empty is terminated. But terminating an element with children takes several steps,
// during which another token can reach an end event. The scope must then complete, as if the termination had been
// instantaneous.
func (lc *Lifecycle) progressedSinceModification(scope *Node) bool {
	return scope.Instance.ModificationsAtProgress == lc.tx.Instances.Process(scope.Instance.Process).Modifications
}
