package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// run takes an element instance on from its stage, until it waits, fails or is gone.
func (b *Batch) run(n *node) {
	for {
		waits, f := b.stage(n)
		if f != nil {
			b.raise(n, f)
		}
		if waits || f != nil {
			return
		}
	}
}

// stage does what belongs to the present stage of an instance and moves it to the next. One that fails has written nothing that does harm
// when it is written again; one that is over is never done again.
func (b *Batch) stage(n *node) (waits bool, f *failure) {
	if n.inst.StaleInputs {
		n.inst.StaleInputs = false
		b.put(n.inst)
		if activating := b.activatingElement(n); activating != nil {
			if f := b.reapplyInputs(activating); f != nil {
				return false, f
			}
		}
	}
	switch n.inst.Stage {
	case state.Inputs:
		if f := b.takeInputs(n); f != nil {
			return false, f
		}
		b.enter(n, state.StartListeners)
	case state.StartListeners:
		if waits, f := b.listen(n); waits || f != nil {
			return waits, f
		}
		b.enter(n, state.Begin)
	case state.Begin:
		return b.begin(n)
	case state.Outputs:
		if f := b.applyOutputs(n); f != nil {
			return false, f
		}
		b.enter(n, state.EndListeners)
	case state.EndListeners:
		if waits, f := b.listen(n); waits || f != nil {
			return waits, f
		}
		b.enter(n, state.Leave)
	case state.Leave:
		return true, b.leave(n)
	default:
		return true, nil // its work ends with a step, its end with another
	}
	return false, nil
}

// activatingElement returns the element instance whose activation n is performing and whose input mappings have been
// applied already, or nil. A start event finishes the activation of its scope by subscribing to the scope's events.
func (b *Batch) activatingElement(n *node) *node {
	switch {
	case n.inst.Stage == state.StartListeners || n.inst.Stage == state.Begin:
		return n
	case n.inst.Stage == state.Leave && n.el.Type == bpmn.StartEvent:
		return b.parent(n)
	}
	return nil
}

func (b *Batch) enter(n *node, s state.Stage) {
	n.inst.Stage = s
	b.put(n.inst)
}

// takeInputs gives an instance the variables that it begins with.
func (b *Batch) takeInputs(n *node) *failure {
	if f := b.applyInputs(n); f != nil {
		return f
	}
	if takesEventVariables(n.el) && len(n.inst.TriggerVars) > 0 {
		b.setLocals(n, n.inst.TriggerVars)
		n.inst.TriggerVars = nil
	}
	return nil
}

// begin evaluates all that the instance will wait for, begins its work, and then waits for the events.
func (b *Batch) begin(n *node) (waits bool, f *failure) {
	k := kindOf(n.el)
	var catches []catch
	if !k.startsInside { // else it waits from the end of its start event on, whose variables count for what it waits for
		if catches, f = b.evaluateCatches(n); f != nil {
			return false, f
		}
	}
	works, f := k.begin(b, n)
	if f != nil {
		return false, f
	}
	b.openCatches(n, catches)
	b.enter(n, state.Work)
	switch {
	case works:
	case k.choosesOnEntry:
		b.enter(n, state.Outputs)
		return false, nil
	default: // behind what is on its way already: parallel paths go forward side by side
		b.push(n.inst.Root, step{Op: opComplete, Key: n.inst.Key})
	}
	return true, nil
}

// completable tells whether an instance whose work is done can go on: since the step was planned it may have been ended or got new tokens.
func (b *Batch) completable(n *node) bool {
	k := kindOf(n.el)
	return n.inst.Stage == state.Work && !(k.scope && (n.inst.Tokens > 0 || n.inst.Left > 0)) && (k.isDone == nil || k.isDone(n)) &&
		(n.inst.Scope == 0 || !closed(b.parent(n))) // else it is about to be ended with its scope
}

// complete takes an instance on whose work is done.
func (b *Batch) complete(n *node) {
	b.enter(n, state.Outputs)
	b.run(n)
}

// leave ends an instance well: its flows are chosen, its scope hears of it.
func (b *Batch) leave(n *node) *failure {
	flows, f := kindOf(n.el).leave(b, n)
	if f != nil {
		return f
	}
	if n.el.Scope != nil {
		scope := b.parent(n)
		undo, f := b.toUndo(n)
		if f != nil {
			return f
		}
		if k := kindOf(scope.el); k.childLeaves != nil && n.inst.Compensates == 0 { // what undoes a part of it is none
			if f := k.childLeaves(b, scope, n); f != nil {
				return f
			}
		}
		b.noteDone(scope, n, undo)
	} else if f := b.collectResult(n); f != nil {
		return f
	}
	b.closeCatches(n)
	b.depart(n, stateCompleted, flows...)
	if n.el.Scope == nil {
		b.processEnded(n, stateCompleted)
		return nil
	}
	b.moveOn(n, flows)
	return nil
}

// depart removes an element instance with everything that is its own. Flows are those that it goes on by.
func (b *Batch) depart(n *node, state string, flows ...*bpmn.Flow) {
	b.dropIncident(n)
	if n.inst.Locals {
		b.tx.DeleteVariables(n.inst.Key)
	}
	if n.inst.Done {
		b.forgetDone(n)
	}
	b.countEnd(n.el, state)
	b.tell(n, state, flows...)
	b.remove(n.inst)
	if n.inst.Compensates != 0 {
		b.handled(n.inst.Compensates)
	}
}

// howToEnd is what a step says that ends something inside an element instance.
func (n *node) howToEnd() int32 {
	if n.inst.Unasked {
		return unasked
	}
	return 0
}

// terminate ends an element instance before its work is done, from any stage: first what is inside it. Without asking it does so again
// where the first time is held up by listeners.
func (b *Batch) terminate(n *node) {
	if n.inst.Stage == state.Terminate && !n.inst.Unasked {
		return
	}
	b.enter(n, state.Terminate)
	if n.inst.Draining { // an event sub-process that was to start here does not any more
		n.inst.Draining, n.inst.Triggered, n.inst.TriggerVars = false, 0, nil
	}
	b.closeCatches(n)
	b.dropIncident(n)
	b.cancelJob(n)
	if kindOf(n.el).scope {
		b.dropJoins(n)
	}
	if n.inst.Tokens > 0 {
		b.empty(n, 0, 0)
	}
	if kindOf(n.el).terminate(b, n) && n.inst.Tokens == 0 {
		b.terminated(n)
	}
}

// terminated removes an element instance whose inside has ended, and lets the event that interrupted it go on.
func (b *Batch) terminated(n *node) {
	b.depart(n, stateTerminated)
	if n.el.Scope == nil {
		b.processEnded(n, stateTerminated)
		return
	}
	if b.endsAfter(n) && b.instance(n.inst.Process).Stage != state.Terminate {
		b.push(n.inst.Root, step{Op: opTerminate, Key: n.inst.Process})
	}
	scope := b.parent(n)
	if n.inst.Triggered > 0 && !closed(scope) {
		b.push(n.inst.Root, step{Op: opActivate, Key: scope.inst.Key, Element: n.inst.Triggered - 1, Data: n.inst.TriggerVars})
		return
	}
	if n.inst.Unasked && scope.inst.Tokens == 1 && !closed(scope) && !b.progressedSinceModification(scope) {
		scope.inst.Unasked, scope.inst.Tokens = true, 0
		b.terminate(scope)
		return
	}
	b.tokenGone(scope)
}

// countModification records that the process instance of n is being modified.
func (b *Batch) countModification(n *node) {
	p := b.process(n.inst.Process)
	p.Modifications++
	b.putProcess(p)
}

// progressedSinceModification reports whether a child of scope has completed since the last modification.
//
// A scope that a modification leaves empty is terminated. But terminating an element with children takes several steps,
// during which another token can reach an end event. The scope must then complete, as if the termination had been
// instantaneous.
func (b *Batch) progressedSinceModification(scope *node) bool {
	return scope.inst.ModificationsAtProgress == b.process(scope.inst.Process).Modifications
}
