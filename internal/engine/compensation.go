package engine

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// An activity with a compensation boundary event is noted in its scope when it completes. A compensation event runs the handlers of what was noted, all
// at once, and waits for them. A sub-process that completes hands its notes up, with its variables as they were; one that is ended drops them.

// compensationOf is the compensation boundary event of an activity, nil when it has none.
func compensationOf(el *bpmn.Element) *bpmn.Element {
	for _, b := range el.Boundaries {
		if b.Event == bpmn.CompensationEvent {
			return b
		}
	}
	return nil
}

// toUndo lists what has completed in an activity that completes, each with the variables that it would be undone with.
func (b *Batch) toUndo(n *node) ([]*state.Done, *failure) {
	if !n.inst.Done {
		return nil, nil
	}
	locals, f := b.localVariables(n)
	if f != nil {
		return nil, f
	}
	all, bytes := b.tx.DoneIn(n.inst.Key), 0
	for _, d := range all {
		if bytes += len(locals) + len(d.Locals); bytes > maxDocument {
			return nil, tooHeavy(fmt.Sprintf("The variables of '%s' are kept for each of the %d activities in it that may be undone, and together they", n.el.ID, len(all)))
		}
	}
	for _, d := range all {
		d.Activity, d.Locals = int32(n.el.Index), overDocument(locals, d.Locals)
	}
	return all, nil
}

// noteDone notes an activity that completes, and what has completed in it.
func (b *Batch) noteDone(scope, n *node, inside []*state.Done) {
	for _, d := range inside {
		b.written += len(d.Locals)
		b.tx.PutDone(scope.inst.Key, d)
	}
	event := compensationOf(n.el)
	if event != nil {
		b.tx.PutDone(scope.inst.Key, &state.Done{Number: b.newKey(), Boundary: int32(event.Index), Activity: int32(n.el.Index)})
	}
	if (event != nil || n.inst.Done) && !scope.inst.Done {
		scope.inst.Done = true
		b.put(scope.inst)
	}
}

// overDocument puts the variables of one document over those of another.
func overDocument(under, over []byte) []byte {
	if len(over) == 0 {
		return under
	}
	doc := []byte{'{'}
	hidden := documentVariables(over)
	eachEntry(under, func(name string, value []byte) {
		if _, found := hidden.Lookup(name); !found {
			doc = append(appendName(doc, name), value...)
		}
	})
	eachEntry(over, func(name string, value []byte) { doc = append(appendName(doc, name), value...) })
	return append(doc, '}')
}

func (b *Batch) forgetDone(n *node) {
	for _, d := range b.tx.DoneIn(n.inst.Key) {
		b.tx.DeleteDone(n.inst.Key, d.Number)
	}
}

// compensate starts the handlers of what a compensation event asks for. What is still active is not undone, nor what has completed in it. It returns true when there
// are any handlers.
func (b *Batch) compensate(n *node) bool {
	scope := b.parent(n)
	n.inst.Left = b.startHandlers(n, scope)
	if scope.el.Type == bpmn.EventSubProcess {
		n.inst.Left += b.startHandlers(n, b.parent(scope))
	}
	b.put(n.inst)
	return n.inst.Left > 0
}

// startHandlers activates the handlers that the throw event n invokes in one scope, and returns their number.
func (b *Batch) startHandlers(n, scope *node) int32 {
	all := slices.DeleteFunc(b.tx.DoneIn(scope.inst.Key), func(d *state.Done) bool { return n.el.Compensate != nil && int(d.Activity) != n.el.Compensate.Index })
	slices.SortFunc(all, func(x, y *state.Done) int { return cmp.Compare(x.Number, y.Number) })
	for _, d := range all {
		b.tx.DeleteDone(scope.inst.Key, d.Number)
		event := n.m.process.Elements[d.Boundary]
		b.tellPassed(scope, event)
		scope.inst.Tokens++
		b.put(scope.inst)
		b.push(n.inst.Root, step{Op: opActivate, Key: scope.inst.Key, Element: int32(event.Handler.Index), Data: d.Locals, At: n.inst.Key})
	}
	return int32(len(all))
}

// terminateOuterHandlers terminates the handlers that the throw event n invoked outside its event sub-process.
// Handlers in the event's own scope are terminated with that scope.
func (b *Batch) terminateOuterHandlers(n *node) {
	if n.inst.Left == 0 || n.el.Scope.Type != bpmn.EventSubProcess {
		return
	}
	outer := b.parent(b.parent(n))
	if closed(outer) {
		return
	}
	for _, key := range b.children(outer.inst.Key) {
		if b.instance(key).Compensates == n.inst.Key {
			b.push(n.inst.Root, step{Op: opTerminate, Key: key})
		}
	}
}

// tellPassed gives the read model an event that happens without any life of its own.
func (b *Batch) tellPassed(scope *node, el *bpmn.Element) {
	r := &record.ElementInstance{Key: b.newKey(), DefinitionKey: scope.m.def.Key, DefinitionID: scope.m.def.ID, ProcessInstance: scope.inst.Process,
		RootInstance: scope.inst.Root, ScopeKey: scope.inst.Key, ElementID: el.ID, ElementName: orElse(el.Name, el.ID), Type: el.Type.String(),
		State: stateCompleted, StartedAt: b.now, EndedAt: b.now, TenantID: scope.m.def.TenantID}
	b.countElement(el, elementActivated)
	b.countElement(el, elementCompleted)
	b.emit(r)
}

// handled tells a compensation event that one of its handlers has ended.
func (b *Batch) handled(event int64) {
	n := b.node(event)
	if n == nil || n.inst.Stage != state.Work {
		return
	}
	n.inst.Left--
	b.put(n.inst)
	if n.inst.Left == 0 {
		b.push(n.inst.Root, step{Op: opComplete, Key: event})
	}
}
