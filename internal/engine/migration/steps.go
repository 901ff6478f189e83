package migration

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/modification"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Queued steps refer to elements and flows of the source definition by index, so they must be migrated too.

// maxQueuedRows bounds the rows of queued steps that a migration rewrites. With more, the caller must retry later.
const maxQueuedRows = 100

// queuedRow is a decoded row of queued steps.
type queuedRow struct {
	number int64
	steps  []engine.Step
}

// loadSteps reads the queued steps and records the scopes whose start event is about to be activated.
func (m *plan) loadSteps() *engine.Rejection {
	tx, root := m.tx, m.root.Instance.Root
	q := tx.Scheduler.QueuedRange(root)
	if q.First == 0 {
		return nil
	}
	if q.Last-q.First >= maxQueuedRows {
		return engine.Reject(engine.InvalidState,
			"Process instance %d cannot be migrated now: too many of its elements are starting or ending. Try again later.",
			m.root.Instance.Key)
	}
	for row := q.First; row <= q.Last; row++ {
		w := queuedRow{row, engine.DecodeSteps(tx.State.Queues.Steps(root, row))}
		for _, s := range w.steps {
			if n := m.subjectOf(&s); n != nil && s.Op == engine.OpActivate &&
				n.Model.Process.Elements[s.Element].Type == bpmn.StartEvent {
				m.starting[s.Key] = true
			}
		}
		m.queuedRows = append(m.queuedRows, w)
	}
	return nil
}

// subjectOf returns the element instance of a step, or nil if it is not part of the migrating process instance.
func (m *plan) subjectOf(s *engine.Step) *engine.Node {
	if i := m.tx.Instances.Get(s.Key); i == nil || i.Process != m.root.Instance.Key {
		return nil
	}
	return m.tx.Instances.Node(s.Key)
}

// planSteps maps the queued steps to the target definition. It drops triggers of unmapped events.
func (m *plan) planSteps() {
	for _, s := range m.tx.Instances.Process(m.root.Instance.Key).Starts { // set while the start listeners run
		s.Element = m.mapActivation(m.from.Process.Elements[s.Element], s.Element+1) - 1
		m.starts = append(m.starts, s)
	}
	for i := range m.queuedRows {
		remaining := m.queuedRows[i].steps[:0]
		for _, s := range m.queuedRows[i].steps {
			if n := m.subjectOf(&s); n == nil || m.planStep(n, &s) {
				remaining = append(remaining, s)
			}
		}
		m.queuedRows[i].steps = remaining
	}
}

// planStep maps s in place and reports whether to keep it.
func (m *plan) planStep(n *engine.Node, s *engine.Step) (keep bool) {
	switch s.Op {
	case engine.OpActivate:
		from := n.Model.Process.Elements[s.Element]
		if from.Type == bpmn.AdHocInnerInstance {
			s.Flow = m.mapActivation(n.Model.Process.Elements[s.Flow-1], s.Flow)
		}
		s.Element = m.mapActivation(from, s.Element+1) - 1
	case engine.OpTakeFlow:
		m.planToken(n.Model.Process.Flows[s.Flow], s)
	case engine.OpCheckJoins: // restart the join scan, because its cursor is no longer valid
		s.Element, s.At = 0, 0
	case engine.OpModify:
		return m.planBulkInstruction(s)
	case engine.OpEvent, engine.OpCondition:
		return m.planEvent(n, &s.Element)
	case engine.OpTimer:
		t := engine.PayloadOf[state.Timer](s)
		keep := m.planEvent(n, &t.Element)
		t.Definition = m.to.Definition.Key
		s.Data, s.Payload = codec.Encode(t), nil
		return keep
	}
	return true
}

// planBulkInstruction maps the element ids of a modification in progress.
func (m *plan) planBulkInstruction(s *engine.Step) (keep bool) {
	w := engine.PayloadOf[modification.BulkInstruction](s)
	el := m.target(m.from.Process.ByID(w.Element))
	if el == nil { // no instance is left, or the element would need a mapping
		return false
	}
	w.Element = el.ID
	rename := func(id *string) {
		if from := m.from.Process.ByID(*id); from != nil {
			at := m.mapActivation(from, int32(from.Index)+1)
			*id = m.to.Process.Elements[min(int(at), len(m.to.Process.Elements))-1].ID
		}
	}
	rename(&w.To.ElementID)
	for i := range w.To.Variables {
		rename(&w.To.Variables[i].ScopeID)
	}
	s.Data, s.Payload = codec.Encode(w), nil
	return true
}

// mapActivation returns the index plus 1 of the target of an element that is about to be activated. If there is no
// valid target, it records a problem and returns fallback.
func (m *plan) mapActivation(from *bpmn.Element, fallback int32) int32 {
	to := m.target(from)
	switch {
	case to == nil:
		m.addProblem("Element '%s' is being activated and has no mapping.", from.ID)
		return fallback
	case to.Type != from.Type || to.Event != from.Event || from.Scope != nil && to.Scope != m.target(from.Scope):
		m.addProblem("Element '%s' is being activated and cannot be mapped to '%s', which is a %s or in another scope.",
			from.ID, to.ID, describeKind(to))
		return fallback
	}
	return int32(to.Index) + 1
}

// startEventOf returns the start event of a scope of the target definition.
func (m *plan) startEventOf(scope *bpmn.Element) *bpmn.Element {
	switch {
	case scope == nil:
		return nil
	case scope.Scope == nil:
		return m.to.Process.NoneStart
	}
	return scope.Start
}

// planToken maps a token on the flow f to a target flow, or to a direct activation if the flow does not matter.
func (m *plan) planToken(f *bpmn.Flow, s *engine.Step) {
	fallback := int32(f.Target.Index) + 1
	at := m.mapActivation(f.Target, fallback)
	to := m.to.Process.Elements[min(int(at)-1, len(m.to.Process.Elements)-1)]
	if len(to.Incoming) >= len(f.Target.Incoming) {
		s.Flow = int32(m.mapIncomingFlows(f.Target, to)[f].Index)
		return
	}
	if f.Target.Type == bpmn.ParallelGateway || f.Target.Type == bpmn.InclusiveGateway {
		m.addProblem(
			"Gateway '%s' has an arriving token and must be mapped to a gateway with at least %d incoming flows, not to '%s'.",
			f.Target.ID, len(f.Target.Incoming), to.ID)
	}
	s.Op, s.Element, s.Flow = engine.OpActivate, at-1, 0
}

// planEvent maps a triggered event of n in place and reports whether to keep its step.
func (m *plan) planEvent(n *engine.Node, element *int32) bool {
	el := m.target(n.Element)
	if el == nil {
		return true // already recorded as a problem
	}
	from := n.Model.Process.Elements[*element]
	to := m.mapEvents(n.Element, el)[from]
	switch {
	case to != nil:
		*element = int32(to.Index)
	case from.Event == bpmn.ErrorEvent || from.Event == bpmn.EscalationEvent: // dropping it would strand the thrower
		m.addProblem("Event '%s' has a pending trigger in '%s', but is not mapped to an event of the same type of '%s'. "+
			"Map it, or try again.", from.ID, n.Element.ID, el.ID)
		return true
	}
	return to != nil
}

// moveSteps writes the mapped steps back to the queue.
func (m *plan) moveSteps() {
	for _, w := range m.queuedRows {
		m.tx.State.Queues.PutSteps(m.root.Instance.Root, w.number, engine.EncodeSteps(w.steps))
	}
}
