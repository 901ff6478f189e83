package migration

import (
	"cmp"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// apply performs a validated migration.
func (m *plan) apply() {
	m.moveProcess()
	m.moveSteps()
	for _, move := range m.moves {
		m.move(move)
	}
	m.releaseSource()
}

// move migrates one element instance with everything that it owns. Its scope must be migrated first.
func (m *plan) move(move *instanceMove) *engine.Node {
	tx := m.tx
	tx.Instances.BeginMigration()
	m.moveJoins(move)
	m.moveEvents(move)
	inst := move.n.Instance
	collected := collectedOutput(m.tx, move.n)
	m.moveCompensables(move)
	moveExecutionListeners(move.n)
	inst.Definition, inst.Element = m.to.Definition.Key, int32(move.target.Index)
	tx.Instances.MarkDirty(inst)
	n := &engine.Node{Instance: inst, Element: move.target, Model: m.to}
	migrateOutput(tx, n, move.n.Element, collected)
	if move.task != nil {
		replaceJob(tx, n, move.task)
	}
	tx.Variables.MigrateSecretBindings(n, move.n.Element)
	m.moveOwnedEntities(n, move.n.Element)
	tx.Subscriptions.Open(n, move.newEvents)
	tx.Records.EmitInstance(n, engine.StateActive)
	tx.Records.AddEvent(record.Migrated)
	tx.Records.EmitWaitState(n)
	tx.Instances.EndMigration()
	return n
}

// releaseSource removes the process instance from its source definition.
func (m *plan) releaseSource() {
	if m.from.Definition.Key != m.to.Definition.Key {
		m.tx.State.RemoveFromDefinition(m.from.Definition.Key, m.root.Instance.Key)
		m.tx.Definitions.ReleaseIfUnused(m.from.Definition)
	}
}

// moveProcess migrates the process-level data, the message start lock and the business id.
func (m *plan) moveProcess() {
	tx := m.tx
	p := tx.Instances.Process(m.root.Instance.Key)
	if p.CorrelationKey != "" && p.ProcessID != m.to.Definition.ID {
		engine.ReleaseStartLock(tx, p, m.from, m.to.Definition.ID)
	}
	m.moveBusinessID(p)
	p.ProcessID = m.to.Definition.ID
	var after []int32
	for _, i := range p.TerminateAfter {
		if el := m.target(m.from.Process.Elements[i]); el != nil {
			after = append(after, int32(el.Index))
		}
	}
	p.TerminateAfter, p.Starts = after, m.starts
	tx.Instances.PutProcess(p)
	tx.State.AddToDefinition(m.to.Definition.Key, p.Key)
	tx.Agents.Migrate(p, m.from, m.to, m.target)
}

// moveJoins migrates the tokens that wait at the joins of a scope.
func (m *plan) moveJoins(move *instanceMove) {
	type waiting struct{ gateway, flow, tokens int32 }
	var all []waiting
	m.tx.State.Joins.Each(move.n.Instance.Key, func(gateway, flow, tokens int32) {
		all = append(all, waiting{gateway, flow, tokens})
	})
	for _, w := range all {
		m.tx.State.Joins.SetTokens(move.n.Instance.Key, w.gateway, w.flow, 0)
	}
	for _, w := range all {
		old := move.n.Model.Process.Elements[w.gateway]
		to := m.target(old)
		flow := m.mapIncomingFlows(old, to)[move.n.Model.Process.Flows[w.flow]]
		m.tx.State.Joins.SetTokens(move.n.Instance.Key, int32(to.Index), int32(flow.Index), w.tokens)
	}
}

// mapIncomingFlows assigns a distinct incoming flow of to to each incoming flow of old. It prefers the mapped flow,
// then the flow with the same id, then a flow from the corresponding source element.
func (m *plan) mapIncomingFlows(old, to *bpmn.Element) map[*bpmn.Flow]*bpmn.Flow {
	same := make(map[*bpmn.Flow]*bpmn.Flow, len(old.Incoming))
	left := slices.Clone(to.Incoming)
	for _, matches := range []func(f, other *bpmn.Flow) bool{
		func(f, other *bpmn.Flow) bool { return other.ID == m.targetIDs[f.ID] },
		func(f, other *bpmn.Flow) bool { return other.ID == f.ID },
		func(f, other *bpmn.Flow) bool {
			return other.Source.ID == cmp.Or(m.targetIDs[f.Source.ID], f.Source.ID)
		},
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

// moveEvents migrates the timers and subscriptions of mapped events and closes the others.
func (m *plan) moveEvents(move *instanceMove) {
	n := move.n
	if !n.Instance.HasSubscriptions {
		return
	}
	m.tx.Subscriptions.CloseMatching(n, func(e *bpmn.Element) bool { return move.events[e] == nil })
	for _, t := range m.tx.State.TimersOf(n.Instance.Key) {
		m.tx.State.DeleteTimer(t)
		t.Element, t.Definition = int32(move.events[n.Model.Process.Elements[t.Element]].Index), m.to.Definition.Key
		m.tx.State.PutTimer(t)
	}
	for _, s := range m.tx.State.Subscriptions.SignalsOf(n.Instance.Key, 0) {
		m.tx.State.Subscriptions.DeleteSignal(s)
		s.Element, s.Definition = int32(move.events[n.Model.Process.Elements[s.Element]].Index), m.to.Definition.Key
		m.tx.State.Subscriptions.PutSignal(s)
	}
	for _, s := range m.tx.State.Subscriptions.ConditionsOf(n.Instance.Process, n.Instance.Key) {
		m.tx.State.Subscriptions.DeleteCondition(s)
		s.Element = int32(move.events[n.Model.Process.Elements[s.Element]].Index)
		m.tx.State.Subscriptions.PutCondition(s)
	}
	var subs []*state.ProcessSub
	for _, from := range engine.CatchEvents(n.Element) {
		if s := m.tx.State.Subscriptions.ProcessSub(n.Instance.Key, int32(from.Index)); s != nil &&
			from.Event == bpmn.MessageEvent {
			subs = append(subs, s)
		}
	}
	for _, s := range subs {
		m.tx.State.Subscriptions.DeleteProcessSub(s)
	}
	for _, s := range subs {
		to := move.events[n.Model.Process.Elements[s.Element]]
		s.Element, s.Interrupting = int32(to.Index), engine.TriggersOnce(move.target, to)
		s.State, s.UpdatedAt = "CREATED", m.tx.Now()
		s.Moved = s.Moved || m.from.Definition.ID != m.to.Definition.ID
		m.tx.State.Subscriptions.PutProcessSub(s)
		m.tx.Subscriptions.Emit(&engine.Node{Instance: n.Instance, Element: move.target, Model: m.to}, s, "CREATED")
		m.tx.Outbox.SendAs(n.Instance.Root, s.Partition, &engine.MoveSubscription{
			Key:          s.Key,
			Element:      s.Element,
			ProcessID:    m.to.Definition.ID,
			Interrupting: s.Interrupting,
		})
	}
}

// moveOwnedEntities updates the job, user task, incident and variables of the migrated instance n, whose element
// was source.
func (m *plan) moveOwnedEntities(n *engine.Node, source *bpmn.Element) {
	tx, def := m.tx, m.to.Definition
	if j := tx.State.Job(n.Instance.Job); n.Instance.Job != 0 && j != nil {
		j.DefinitionKey, j.DefinitionID, j.DefinitionVersion, j.ElementID = def.Key, def.ID, def.Version, n.Element.ID
		tx.State.PutJob(j)
		tx.Emit(j)
	}
	if t := tx.State.UserTask(n.Instance.UserTask); n.Instance.UserTask != 0 && t != nil {
		move := func(t *record.UserTask) {
			t.DefinitionKey, t.DefinitionID, t.DefinitionVersion, t.ProcessName, t.ElementID = def.Key, def.ID, def.Version,
				def.Name, n.Element.ID
		}
		move(&t.UserTask)
		tx.State.PutUserTask(t)
		tx.UserTasks.Emit(t)
		tx.Records.AddEvent(record.Migrated)
		if tr := tx.State.Transition(t.Key); tr != nil {
			moveTaskListeners(tx, n, source, tr)
			move(&tr.Target)
			tx.State.PutTransition(t.Key, tr)
			tx.Schedule(n.Instance.Root, engine.Step{Op: engine.OpTask, Key: n.Instance.Key})
		}
	}
	if i := tx.State.Incident(n.Instance.Incident); n.Instance.Incident != 0 && i != nil {
		i.DefinitionKey, i.DefinitionID, i.ElementID = def.Key, def.ID, n.Element.ID
		tx.State.PutIncident(i)
		tx.Emit(i)
		tx.Records.AddEvent(record.Migrated)
	}
	if n.Instance.HasLocals {
		tx.State.EachVariable(n.Instance.Key, func(name string, v *state.Variable) bool {
			tx.Variables.Emit(n, name, v)
			return true
		})
	}
}
