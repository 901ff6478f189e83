package engine

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// When an activity with a compensation boundary event completes, its scope stores a state.Compensable. A compensation
// throw event starts the handlers of these records in parallel and waits for them. A completing sub-process passes its
// records to its parent with a snapshot of its variables; a terminated one discards them.

// CompensationBoundary returns the compensation boundary event of an activity, or nil.
func CompensationBoundary(el *bpmn.Element) *bpmn.Element {
	for _, b := range el.Boundaries {
		if b.Event == bpmn.CompensationEvent {
			return b
		}
	}
	return nil
}

// nestedCompensables returns the compensation records inside the completing scope n, with n's local variables added.
func nestedCompensables(tx *Tx, n *Node) ([]*state.Compensable, *Failure) {
	if !n.Instance.HasCompensables {
		return nil, nil
	}
	locals, f := tx.Variables.locals(n)
	if f != nil {
		return nil, f
	}
	all, bytes := tx.State.Compensables(n.Instance.Key), 0
	for _, d := range all {
		if bytes += len(locals) + len(d.Locals); bytes > maxPayloadBytes {
			return nil, payloadTooLarge(fmt.Sprintf("The variable snapshots of '%s' for its %d compensable activities",
				n.Element.ID, len(all)))
		}
	}
	for _, d := range all {
		d.Activity, d.Locals = int32(n.Element.Index), MergeObjects(locals, d.Locals)
	}
	return all, nil
}

// recordCompensables stores in scope the compensation records from inside n, and one for n if it has a handler.
func recordCompensables(tx *Tx, scope, n *Node, inside []*state.Compensable) {
	for _, d := range inside {
		tx.Scheduler.bytesWritten += len(d.Locals)
		tx.State.PutCompensable(scope.Instance.Key, d)
	}
	event := CompensationBoundary(n.Element)
	if event != nil {
		tx.State.PutCompensable(scope.Instance.Key, &state.Compensable{
			Number:   tx.NewKey(),
			Boundary: int32(event.Index),
			Activity: int32(n.Element.Index),
		})
	}
	if (event != nil || n.Instance.HasCompensables) && !scope.Instance.HasCompensables {
		scope.Instance.HasCompensables = true
		tx.Instances.MarkDirty(scope.Instance)
	}
}

func deleteCompensables(tx *Tx, n *Node) {
	for _, d := range tx.State.Compensables(n.Instance.Key) {
		tx.State.DeleteCompensable(n.Instance.Key, d.Number)
	}
}

// compensate starts the handlers that the throw event n invokes, and reports whether there are any. Activities that are
// still active, and everything inside them, are not compensated.
func compensate(tx *Tx, n *Node) bool {
	scope := tx.Instances.Parent(n)
	n.Instance.Remaining = startHandlers(tx, n, scope)
	if scope.Element.Type == bpmn.EventSubProcess {
		n.Instance.Remaining += startHandlers(tx, n, tx.Instances.Parent(scope))
	}
	tx.Instances.MarkDirty(n.Instance)
	return n.Instance.Remaining > 0
}

// startHandlers activates the handlers that the throw event n invokes in one scope, and returns their number.
func startHandlers(tx *Tx, n, scope *Node) int32 {
	all := slices.DeleteFunc(tx.State.Compensables(scope.Instance.Key), func(d *state.Compensable) bool {
		return n.Element.Compensate != nil && int(d.Activity) != n.Element.Compensate.Index
	})
	slices.SortFunc(all, func(x, y *state.Compensable) int { return cmp.Compare(x.Number, y.Number) })
	for _, d := range all {
		tx.State.DeleteCompensable(scope.Instance.Key, d.Number)
		event := n.Model.Process.Elements[d.Boundary]
		tx.Records.emitInstantEvent(scope, event)
		scope.Instance.Tokens++
		tx.Instances.MarkDirty(scope.Instance)
		tx.Schedule(n.Instance.Root, Step{
			Op:      OpActivate,
			Key:     scope.Instance.Key,
			Element: int32(event.Handler.Index),
			Data:    d.Locals,
			At:      n.Instance.Key,
		})
	}
	return int32(len(all))
}

// terminateOuterHandlers terminates the handlers that the throw event n invoked outside its event sub-process.
// Handlers in the event's own scope are terminated with that scope.
func terminateOuterHandlers(tx *Tx, n *Node) {
	if n.Instance.Remaining == 0 || n.Element.Scope.Type != bpmn.EventSubProcess {
		return
	}
	outer := tx.Instances.Parent(tx.Instances.Parent(n))
	if IsClosing(outer) {
		return
	}
	for _, key := range tx.Instances.Children(outer.Instance.Key) {
		if tx.Instances.Get(key).Compensates == n.Instance.Key {
			tx.Lifecycle.scheduleTermination(n, Step{Op: OpTerminate, Key: key})
		}
	}
}

// emitInstantEvent emits a completed element instance for an event that is never stored in the state.
func (rs *Records) emitInstantEvent(scope *Node, el *bpmn.Element) {
	r := &record.ElementInstance{
		Key:             rs.tx.NewKey(),
		DefinitionKey:   scope.Model.Definition.Key,
		DefinitionID:    scope.Model.Definition.ID,
		ProcessInstance: scope.Instance.Process,
		RootInstance:    scope.Instance.Root,
		ScopeKey:        scope.Instance.Key,
		ElementID:       el.ID,
		ElementName:     cmp.Or(el.Name, el.ID),
		Type:            el.Type.String(),
		State:           stateCompleted,
		StartedAt:       rs.tx.now,
		EndedAt:         rs.tx.now,
		TenantID:        scope.Model.Definition.TenantID,
	}
	rs.tx.metrics.countElement(el, elementActivated)
	rs.tx.metrics.countElement(el, elementCompleted)
	active := *r
	active.State, active.EndedAt = StateActive, 0
	rs.last = &active
	rs.AddEvent(record.Created)
	rs.tx.Emit(r)
	rs.AddEvent(record.Completed)
}

// finishCompensationHandler counts an ended handler, and completes the throw event after the last one.
func finishCompensationHandler(tx *Tx, event int64) {
	n := tx.Instances.Node(event)
	if n == nil || n.Instance.Stage != state.Work {
		return
	}
	n.Instance.Remaining--
	tx.Instances.MarkDirty(n.Instance)
	if n.Instance.Remaining == 0 {
		tx.Schedule(n.Instance.Root, Step{Op: opComplete, Key: event})
	}
}
