package engine

import (
	"fmt"
	"math"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// A token is a reason for a scope to stay: an element instance in it, a flow that was taken, a wait at a join. A scope counts its tokens,
// and completes without them.

// maxHops is how many steps may follow one another without a wait before somebody has to look at it.
const maxHops = 1_000_000

func endless(n *node, limit int32) *failure {
	return &failure{Type: "UNKNOWN", Message: fmt.Sprintf("Element '%s' was reached after more than %d steps in a row without any wait. Does the process go round for ever? "+
		"Resolve the incident to let it take as many again, or cancel the process instance.", n.el.ID, limit)}
}

// activate brings an element to life in a scope. The token that does so is already counted there.
func (b *Batch) activate(scope *node, s step) {
	isOrphanedHandler := s.At != 0 && b.instance(s.At) == nil
	if closed(scope) || isOrphanedHandler {
		if s.At != 0 { // a compensation handler: its event waits for it
			b.handled(s.At)
		}
		b.tokenGone(scope)
		return
	}
	inst := &state.Instance{Key: b.newKey(), Process: scope.inst.Process, Root: scope.inst.Root,
		Definition: scope.inst.Definition, Element: s.Element, Scope: scope.inst.Key, Stage: state.Inputs,
		StartedAt: b.now, FlowIn: s.Flow, Loop: max(s.Loop, 0), TriggerVars: s.Data}
	b.add(inst)
	n := &node{inst, scope.m.process.Elements[s.Element], scope.m}
	b.countElement(n.el, elementActivated)
	b.tell(n, stateActive)
	switch {
	case s.Loop > 0:
		inst.TriggerVars = nil
		b.beginLoop(scope, n, s.Data)
	case s.Loop == ownVariables:
		inst.TriggerVars = nil
		b.setLocals(n, s.Data)
	case s.At != 0: // a compensation handler sees the variables that there were
		inst.TriggerVars, inst.Compensates = nil, s.At
		b.setLocals(n, s.Data)
	}
	if s.Hops > b.e.maxHops {
		b.raise(n, endless(n, b.e.maxHops))
	} else {
		b.run(n)
	}
	b.moved(scope)
}

// arrive lets the token on a flow enter the flow's target.
func (b *Batch) arrive(scope *node, s step) {
	if closed(scope) {
		b.tokenGone(scope)
		return
	}
	f := scope.m.process.Flows[s.Flow]
	joins := len(f.Target.Incoming) > 1
	switch {
	case joins && f.Target.Type == bpmn.ParallelGateway && scope.el.Type == bpmn.AdHocInnerInstance && joinsActivities(f.Target):
		b.joinOutside(scope, f)
	case joins && f.Target.Type == bpmn.ParallelGateway && !b.join(scope, f):
		b.moved(scope)
	case joins && f.Target.Type == bpmn.InclusiveGateway:
		b.waitAtInclusive(scope, f)
	default:
		s.Element, s.Flow = int32(f.Target.Index), s.Flow+1
		b.activate(scope, s)
	}
}

// moveOn puts a token on each flow and takes the completed element's own token away. As in the original, the flow that
// stands last in the file is taken first.
func (b *Batch) moveOn(n *node, flows []*bpmn.Flow) {
	scope := b.parent(n)
	ends := b.endsAfter(n)
	if ends && len(flows) > 0 { // before any token of it arrives
		b.push(n.inst.Root, step{Op: opTerminate, Key: n.inst.Process})
	}
	for _, f := range slices.Backward(flows) {
		b.push(n.inst.Root, step{Op: opTake, Key: scope.inst.Key, Flow: int32(f.Index)})
	}
	scope.inst.Tokens += int32(len(flows))
	scope.inst.ModificationsAtProgress = b.process(n.inst.Process).Modifications
	b.put(scope.inst)
	b.tokenGone(scope)
	if ends && len(flows) == 0 { // what completes by this completes
		b.push(n.inst.Root, step{Op: opTerminate, Key: n.inst.Process})
	}
}

// tokenGone takes one token out of a scope, which ends the scope when it was the last.
func (b *Batch) tokenGone(scope *node) {
	scope.inst.Tokens--
	b.put(scope.inst)
	switch {
	case scope.inst.Tokens > 0:
		b.moved(scope)
	case scope.inst.Stage == state.Terminate:
		b.terminated(scope)
	case scope.inst.Triggered > 0:
		b.startInterruption(scope)
	default:
		b.push(scope.inst.Root, step{Op: opComplete, Key: scope.inst.Key})
	}
}

// startInterruption activates the event sub-process for which a scope was emptied.
func (b *Batch) startInterruption(scope *node) {
	element, vars := scope.inst.Triggered-1, scope.inst.TriggerVars
	scope.inst.Triggered, scope.inst.TriggerVars, scope.inst.Draining = 0, nil, false
	scope.inst.Tokens = 1
	b.put(scope.inst)
	b.push(scope.inst.Root, step{Op: opActivate, Key: scope.inst.Key, Element: element, Data: vars})
}

// drainScope ends everything inside a scope, which then completes, or is taken over by the event that interrupted it.
// The caller is inside the scope and leaves it by itself, or passes 0.
func (b *Batch) drainScope(scope *node, except int64) {
	scope.inst.Draining, scope.inst.Joining = true, 0
	b.dropJoins(scope)
	b.put(scope.inst)
	b.empty(scope, 0, except)
}

// dropJoins takes away the tokens that wait at joins.
func (b *Batch) dropJoins(scope *node) {
	dropped := b.tx.DropJoins(scope.inst.Key)
	scope.inst.Tokens -= dropped
	b.rest(scope.inst, -dropped)
}

// empty ends what is inside a scope, from the child after a key on: some of it now, the rest in steps of their own.
func (b *Batch) empty(scope *node, after, except int64) {
	if last := b.endPiece(scope, after, math.MaxInt64, except); last != 0 {
		b.push(scope.inst.Root, step{Op: opEmpty, Key: scope.inst.Key, At: last})
	}
}

// endPiece begins to end the next of those inside a scope that are not newer than newest. It returns the last of them where there may be more.
func (b *Batch) endPiece(scope *node, after, newest, except int64) (last int64) {
	b.flushInstances()
	children := b.tx.ChildrenFrom(scope.inst.Key, after, maxPiece)
	for _, child := range children {
		if child > newest {
			return 0
		}
		if child != except {
			b.push(scope.inst.Root, step{Op: opTerminate, Key: child, Loop: scope.howToEnd()})
		}
	}
	if len(children) < maxPiece {
		return 0
	}
	return children[maxPiece-1]
}

// replaced says which of those inside a scope make room for others: none that is newer.
type replaced struct{ Newest int64 }

// Fields visits the fields.
func (r *replaced) Fields(c *codec.Codec) { c.Int64(&r.Newest) }

// replace ends those that were inside a scope when its first step came, however many steps that takes: what is started meanwhile stays.
func (b *Batch) replace(scope *node, s *step) {
	if s.load == nil && s.Data == nil {
		s.load = &replaced{Key(b.e.opts.Partition, b.meta.LastKey)}
	}
	r := loadOf[replaced](s)
	if last := b.endPiece(scope, s.At, r.Newest, 0); last != 0 {
		b.push(scope.inst.Root, step{Op: opReplace, Key: scope.inst.Key, At: last, load: r})
	}
}

// takesTokens tells whether something can be started in a scope from outside: it was begun and is not being left.
func takesTokens(scope *node) bool { return scope.inst.Stage == state.Work && !scope.inst.Draining }

// closed tells whether a scope takes no tokens any more.
func closed(scope *node) bool {
	return scope.inst.Stage == state.Terminate || scope.inst.Draining
}
