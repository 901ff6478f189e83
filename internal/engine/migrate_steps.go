package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Steps that wait for their turn name elements and flows of the old definition: tokens on their way, and events that have happened. They go with the
// migration as element instances do.

// maxMigratedRows is how many rows of steps are looked at. Who has more is in the midst of something wide that will soon be over.
const maxMigratedRows = 100

// waitingRow is a row of stored steps as it is to become.
type waitingRow struct {
	number int64
	steps  []step
}

// readSteps reads the steps that wait, and notes in which scopes the start event is still to come.
func (m *migration) readSteps() *Rejection {
	b, root := m.b, m.root.inst.Root
	if !b.queued(root) && b.turning != root { // whose turn it is has no place in the round
		return nil
	}
	b.writeOwners()
	q := b.owner(root).queue
	if q.First == 0 {
		return nil
	}
	if q.Last-q.First >= maxMigratedRows {
		return reject(InvalidState, "Process instance %d cannot be migrated now: thousands of its elements are just being entered or left. Try again.", m.root.inst.Key)
	}
	for row := q.First; row <= q.Last; row++ {
		w := waitingRow{row, decodeSteps(b.tx.Steps(root, row))}
		for _, s := range w.steps {
			if n := m.about(&s); n != nil && s.Op == opActivate && n.m.process.Elements[s.Element].Type == bpmn.StartEvent {
				m.starting[s.Key] = true
			}
		}
		m.waiting = append(m.waiting, w)
	}
	return nil
}

// about finds the element instance that a step is about, when it belongs to the process instance that migrates.
func (m *migration) about(s *step) *node {
	if i := m.b.instance(s.Key); i == nil || i.Process != m.root.inst.Key {
		return nil
	}
	return m.b.node(s.Key)
}

// planSteps lets the steps that wait mean the elements of the new definition. What happened to an event that is closed is forgotten,
// but for what was thrown: nothing else would go on in its place.
func (m *migration) planSteps() {
	for _, s := range m.b.process(m.root.inst.Key).Starts { // behind its start listeners
		s.Element = m.comesTo(m.from.process.Elements[s.Element], s.Element+1) - 1
		m.starts = append(m.starts, s)
	}
	for i := range m.waiting {
		kept := m.waiting[i].steps[:0]
		for _, s := range m.waiting[i].steps {
			if n := m.about(&s); n == nil || m.planStep(n, &s) {
				kept = append(kept, s)
			}
		}
		m.waiting[i].steps = kept
	}
}

func (m *migration) planStep(n *node, s *step) (keep bool) {
	switch s.Op {
	case opActivate:
		from := n.m.process.Elements[s.Element]
		if from.Type == bpmn.AdHocInnerInstance {
			s.Flow = m.comesTo(n.m.process.Elements[s.Flow-1], s.Flow)
		}
		s.Element = m.comesTo(from, s.Element+1) - 1
	case opTake:
		m.planToken(n.m.process.Flows[s.Flow], s)
	case opSettle: // what a look has seen is no longer true
		s.Element, s.At = 0, 0
	case opSweep:
		return m.planSweep(s)
	case opEvent, opCondition:
		return m.planEvent(n, &s.Element)
	case opTimer:
		t := loadOf[state.Timer](s)
		keep := m.planEvent(n, &t.Element)
		t.Definition = m.to.def.Key
		s.Data, s.load = codec.Encode(t), nil
		return keep
	}
	return true
}

// planSweep lets a modification that is on its way through thousands of instances go on among those of the new definition.
func (m *migration) planSweep(s *step) (keep bool) {
	w := sweepOf(s)
	el := m.target(m.from.process.ByID(w.Element))
	if el == nil { // it has reached them all: else one that is left would need a mapping
		return false
	}
	w.Element = el.ID
	rename := func(id *string) {
		if from := m.from.process.ByID(*id); from != nil {
			at := m.comesTo(from, int32(from.Index)+1)
			*id = m.to.process.Elements[min(int(at), len(m.to.process.Elements))-1].ID
		}
	}
	rename(&w.To.ElementID)
	for i := range w.To.Variables {
		rename(&w.To.Variables[i].ScopeID)
	}
	s.Data, s.load = codec.Encode(w), nil
	return true
}

// comesTo finds the number, from 1, of the element that a token on its way will enter; was stands for it where there is none.
func (m *migration) comesTo(from *bpmn.Element, was int32) int32 {
	to := m.target(from)
	switch {
	case to == nil:
		m.problem("Element '%s' is just being entered and has no mapping.", from.ID)
		return was
	case to.Type != from.Type || to.Event != from.Event || from.Scope != nil && to.Scope != m.target(from.Scope):
		m.problem("Element '%s' is just being entered and cannot become '%s', which is a %s or in another scope.", from.ID, to.ID, describeKind(to))
		return was
	}
	return int32(to.Index) + 1
}

// startIn is the start event by which a scope of the new definition begins.
func (m *migration) startIn(scope *bpmn.Element) *bpmn.Element {
	switch {
	case scope == nil:
		return nil
	case scope.Scope == nil:
		return m.to.process.NoneStart
	}
	return scope.Start
}

// planToken lets a token that is on a flow come to its target in the new definition: over a flow where it counts which.
func (m *migration) planToken(f *bpmn.Flow, s *step) {
	was := int32(f.Target.Index) + 1
	at := m.comesTo(f.Target, was)
	to := m.to.process.Elements[min(int(at)-1, len(m.to.process.Elements)-1)]
	if len(to.Incoming) >= len(f.Target.Incoming) {
		s.Flow = int32(m.sameFlows(f.Target, to)[f].Index)
		return
	}
	if f.Target.Type == bpmn.ParallelGateway || f.Target.Type == bpmn.InclusiveGateway {
		m.problem("A token comes to gateway '%s'; it can become a gateway with at least %d incoming flows only, not '%s'.", f.Target.ID, len(f.Target.Incoming), to.ID)
	}
	s.Op, s.Element, s.Flow = opActivate, at-1, 0
}

// planEvent finds what an event has become that has happened to an element instance; false when it is closed.
func (m *migration) planEvent(n *node, element *int32) bool {
	el := m.target(n.el)
	if el == nil {
		return true // it is a problem already
	}
	from := n.m.process.Elements[*element]
	to := m.comingEvents(n.el, el)[from]
	switch {
	case to != nil:
		*element = int32(to.Index)
	case from.Event == bpmn.ErrorEvent || from.Event == bpmn.EscalationEvent: // who threw it has ended, or waits for what follows
		m.problem("Event '%s' has just caught what was thrown in '%s', and no event of its kind at '%s' is mapped to it. Map it, or try again.", from.ID, n.el.ID, el.ID)
		return true
	}
	return to != nil
}

// moveSteps writes the steps as they have become.
func (m *migration) moveSteps() {
	for _, w := range m.waiting {
		m.b.tx.PutSteps(m.root.inst.Root, w.number, encodeSteps(w.steps))
	}
}
