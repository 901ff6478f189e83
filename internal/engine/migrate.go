package engine

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// What belongs to an element instance names its definition and element. All of it is written anew when these change, and told to searches.

func (m *migration) carryOut() {
	m.moveProcess()
	m.moveSteps()
	for _, one := range m.moves {
		m.move(one)
	}
	m.leaveDefinition()
}

// move lets an element instance become one of the new definition, with all that is its own. Its scope has done so before.
func (m *migration) move(one *moved) *node {
	b := m.b
	b.anew = true
	clear(b.e.passed) // they may be others now
	clear(b.e.joinsFrom)
	m.moveJoins(one)
	m.moveEvents(one)
	inst := one.n.inst
	collected := m.b.collected(one.n)
	m.moveDone(one)
	inst.Definition, inst.Element = m.to.def.Key, int32(one.el.Index)
	b.put(inst)
	n := &node{inst, one.el, m.to}
	b.goOnCollecting(n, one.n.el, collected)
	if one.task != nil {
		b.replaceJob(n, one.task)
	}
	m.moveWork(n)
	b.openCatches(n, one.opens)
	b.tell(n, stateActive)
	b.anew = false
	return n
}

// leaveDefinition lets go of the old definition, which nothing of the process instance names any more.
func (m *migration) leaveDefinition() {
	if m.from.def.Key != m.to.def.Key {
		m.b.tx.RemoveFromDefinition(m.from.def.Key, m.root.inst.Key)
		m.b.definitionUnused(m.from.def)
	}
}

// moveProcess changes what the process instance itself says of its process.
func (m *migration) moveProcess() {
	b := m.b
	p := b.process(m.root.inst.Key)
	if p.CorrelationKey != "" {
		b.tx.UnlockStart(p.Tenant, p.ProcessID, p.CorrelationKey)
		b.tx.LockStart(p.Tenant, m.to.def.ID, p.CorrelationKey, p.Key)
	}
	if p.Business != "" && p.Parent == 0 {
		b.tx.FreeBusinessID(p.Tenant, p.ProcessID, p.Business, p.Key)
		b.tx.HoldBusinessID(p.Tenant, m.to.def.ID, p.Business, p.Key)
	}
	p.ProcessID = m.to.def.ID
	var after []int32
	for _, i := range p.TerminateAfter {
		if el := m.target(m.from.process.Elements[i]); el != nil {
			after = append(after, int32(el.Index))
		}
	}
	p.TerminateAfter, p.Starts = after, m.starts
	b.putProcess(p)
	b.tx.AddToDefinition(m.to.def.Key, p.Key)
}

// moveJoins maps the flows over which tokens have come to a gateway.
func (m *migration) moveJoins(one *moved) {
	type waiting struct{ gateway, flow, tokens int32 }
	var all []waiting
	m.b.tx.EachJoin(one.n.inst.Key, func(gateway, flow, tokens int32) { all = append(all, waiting{gateway, flow, tokens}) })
	for _, w := range all {
		m.b.tx.SetJoinTokens(one.n.inst.Key, w.gateway, w.flow, 0)
	}
	for _, w := range all {
		old := one.n.m.process.Elements[w.gateway]
		to := m.target(old)
		flow := m.sameFlows(old, to)[one.n.m.process.Flows[w.flow]]
		m.b.tx.SetJoinTokens(one.n.inst.Key, int32(to.Index), int32(flow.Index), w.tokens)
	}
}

// sameFlows assigns a distinct incoming flow of to to each incoming flow of old. It prefers the mapped flow, then the
// flow with the same id, then a flow from the corresponding source element.
func (m *migration) sameFlows(old, to *bpmn.Element) map[*bpmn.Flow]*bpmn.Flow {
	same := make(map[*bpmn.Flow]*bpmn.Flow, len(old.Incoming))
	left := slices.Clone(to.Incoming)
	for _, matches := range []func(f, other *bpmn.Flow) bool{
		func(f, other *bpmn.Flow) bool { return other.ID == m.ids[f.ID] },
		func(f, other *bpmn.Flow) bool { return other.ID == f.ID },
		func(f, other *bpmn.Flow) bool { return other.Source.ID == orElse(m.ids[f.Source.ID], f.Source.ID) },
		func(_, _ *bpmn.Flow) bool { return true },
	} {
		for _, f := range old.Incoming {
			if same[f] != nil {
				continue
			}
			if at := slices.IndexFunc(left, func(other *bpmn.Flow) bool { return matches(f, other) }); at >= 0 {
				same[f] = left[at]
				left = slices.Delete(left, at, at+1)
			}
		}
	}
	return same
}

// moveEvents lets timers and subscriptions follow their events, and closes those that have none any more.
func (m *migration) moveEvents(one *moved) {
	n := one.n
	if !n.inst.Catches {
		return
	}
	m.b.closeSome(n, func(e *bpmn.Element) bool { return one.events[e] == nil })
	for _, t := range m.b.tx.TimersOf(n.inst.Key) {
		m.b.tx.DeleteTimer(t)
		t.Element, t.Definition = int32(one.events[n.m.process.Elements[t.Element]].Index), m.to.def.Key
		m.b.tx.PutTimer(t)
	}
	for _, s := range m.b.tx.SignalSubsOf(n.inst.Key, 0) {
		m.b.tx.DeleteSignalSub(s)
		s.Element, s.Definition = int32(one.events[n.m.process.Elements[s.Element]].Index), m.to.def.Key
		m.b.tx.PutSignalSub(s)
	}
	for _, s := range m.b.tx.ConditionSubsOf(n.inst.Process, n.inst.Key) {
		m.b.tx.DeleteConditionSub(s)
		s.Element = int32(one.events[n.m.process.Elements[s.Element]].Index)
		m.b.tx.PutConditionSub(s)
	}
	var subs []*state.ProcessSub
	for _, from := range catchable(n.el) {
		if s := m.b.tx.ProcessSub(n.inst.Key, int32(from.Index)); s != nil && from.Event == bpmn.MessageEvent {
			subs = append(subs, s)
		}
	}
	for _, s := range subs {
		m.b.tx.DeleteProcessSub(s)
	}
	for _, s := range subs {
		to := one.events[n.m.process.Elements[s.Element]]
		s.Element, s.Interrupting = int32(to.Index), takesOnce(one.el, to)
		s.State, s.UpdatedAt = "CREATED", m.b.now
		m.b.tx.PutProcessSub(s)
		m.b.tellSubscription(&node{n.inst, one.el, m.to}, s, "CREATED")
		m.b.sendFor(n.inst.Root, s.Partition, &moveSubscription{Key: s.Key, Element: s.Element, ProcessID: m.to.def.ID, Interrupting: s.Interrupting})
	}
}

// moveDone lets what could be compensated follow its activity; without a handler in the new definition it cannot be any more.
func (m *migration) moveDone(one *moved) {
	if !one.n.inst.Done {
		return
	}
	elements := one.n.m.process.Elements
	for _, d := range m.b.tx.DoneIn(one.n.inst.Key) {
		m.b.tx.DeleteDone(one.n.inst.Key, d.Number)
		event := m.compensationTarget(elements[d.Boundary])
		if event == nil {
			continue
		}
		for activity := event.AttachedTo; activity != nil; activity = activity.Scope {
			if activity.Scope == one.el {
				d.Activity, d.Boundary = int32(activity.Index), int32(event.Index)
				m.b.tx.PutDone(one.n.inst.Key, d)
			}
		}
	}
}

// compensationTarget returns the target of a compensation boundary event, by its own mapping or by its activity's.
func (m *migration) compensationTarget(event *bpmn.Element) *bpmn.Element {
	if to := m.target(event); to != nil && to.Type == event.Type && to.Event == event.Event {
		return to
	}
	if host := m.target(event.AttachedTo); host != nil {
		return compensationOf(host)
	}
	return nil
}

// moveWork writes the definition and element into the job, task, incident and variables of an element instance.
func (m *migration) moveWork(n *node) {
	b, def := m.b, m.to.def
	if j := b.tx.Job(n.inst.Job); n.inst.Job != 0 && j != nil {
		j.DefinitionKey, j.DefinitionID, j.DefinitionVersion, j.ElementID = def.Key, def.ID, def.Version, n.el.ID
		b.tx.PutJob(j)
		b.emit(j)
	}
	if t := b.tx.UserTask(n.inst.UserTask); n.inst.UserTask != 0 && t != nil {
		move := func(t *record.UserTask) {
			t.DefinitionKey, t.DefinitionID, t.DefinitionVersion, t.ProcessName, t.ElementID = def.Key, def.ID, def.Version, def.Name, n.el.ID
		}
		move(&t.UserTask)
		b.tx.PutUserTask(t)
		b.tellTask(t)
		if tr := b.tx.Transition(t.Key); tr != nil {
			asked := int(tr.Done)
			if n.inst.Job != 0 {
				asked++
			} else { // the next one could not be asked
				b.dropIncident(n)
			}
			tr.Listeners = tr.Listeners[:asked:asked]
			if now := b.taskListeners(n.el, bpmn.TaskListenerEvent(tr.Event)); len(now) > asked { // it goes on with those of the new definition, at the same place
				tr.Listeners = append(tr.Listeners, now[asked:]...)
			}
			move(&tr.Will)
			b.tx.PutTransition(t.Key, tr)
			b.push(n.inst.Root, step{Op: opTask, Key: n.inst.Key})
		}
	}
	if i := b.tx.Incident(n.inst.Incident); n.inst.Incident != 0 && i != nil {
		i.DefinitionKey, i.DefinitionID, i.ElementID = def.Key, def.ID, n.el.ID
		b.tx.PutIncident(i)
		b.emit(i)
	}
	if n.inst.Locals {
		b.tx.EachVariable(n.inst.Key, func(name string, v *state.Variable) bool {
			b.tellVariable(n, name, v)
			return true
		})
	}
}

// moveSubscription tells the partition where messages arrive that the element which waits has become another.
type moveSubscription struct {
	Key          int64
	Element      int32
	ProcessID    string
	Interrupting bool
}

func (*moveSubscription) kind() byte { return kindMoveSubscription }

// Fields visits the fields.
func (m *moveSubscription) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	c.Int32(&m.Element)
	c.String(&m.ProcessID)
	c.Bool(&m.Interrupting)
}

func (m *moveSubscription) handle(b *Batch, _ int32) {
	if s := b.tx.MessageSub(m.Key); s != nil {
		b.tx.DeleteMessageSub(s)
		s.Moved = s.Moved || s.ProcessID != m.ProcessID
		s.Element, s.ProcessID, s.Interrupting = m.Element, m.ProcessID, m.Interrupting
		b.tx.PutMessageSub(s)
	}
}
