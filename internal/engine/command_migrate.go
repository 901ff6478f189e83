package engine

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// MigrateInstance lets a running process instance go on with another process definition. Every active element needs a mapping to one of its own type in
// the same scope; jobs, tasks, timers and subscriptions go with it. On any error nothing changes. Called instances stay on their own definitions. The answer
// comes when it is done, which for an instance with thousands of elements takes many steps (migrate_wide.go).
type MigrateInstance struct {
	Key     int64
	Target  int64 // process definition
	Mapping []Mapped

	item     itemWorked // of a batch operation, whose answer it is
	answerTo int32      // the partition that waits for that; 0: none
}

// Mapped says which element of the old definition becomes which of the new.
type Mapped struct{ From, To string }

// migration is a plan that can be carried out.
type migration struct {
	b        *Batch
	root     *node
	from, to *model
	ids      map[string]string
	moves    []*moved
	waiting  []waitingRow
	starts   []state.Start  // where it is still to begin
	starting map[int64]bool // scopes whose start event is still to come
	seen     int            // element instances that were looked at
	problems []string
}

// moved is one element instance on its way.
type moved struct {
	n      *node
	el     *bpmn.Element                   // what it becomes
	events map[*bpmn.Element]*bpmn.Element // what it waits for → what that becomes; nil: it is closed
	opens  []catch                         // what it waits for anew
	task   *state.UserTask                 // what takes the place of its job; nil: that stays
}

func (c *MigrateInstance) execute(b *Batch, call Call) (any, *Rejection) {
	if len(c.Mapping) == 0 {
		return nil, emptyMigrationPlan()
	}
	n, r := b.open(c.Key)
	if r != nil {
		return nil, r
	}
	if n == nil || n.el.Scope != nil || n.inst.Stage == state.Terminate {
		return nil, reject(NotFound, "No process instance with key %d is active.", c.Key)
	}
	if r := b.migratesTo(c.Target, n.m); r != nil {
		return nil, r
	}
	m := newMigration(b, n, n.m, b.model(c.Target))
	if r := m.readMapping(c.Mapping); r != nil {
		return nil, r
	}
	if r := m.readSteps(); r != nil {
		return nil, r
	}
	if m.plan(n); m.seen > b.e.atOnce {
		m.goSlowly(c, call)
		return deferredReply{audits: true}, nil
	}
	m.planSteps()
	if r := m.refusal(); r != nil {
		return nil, r
	}
	m.carryOut()
	return nil, nil
}

func emptyMigrationPlan() *Rejection {
	return reject(InvalidArgument, "The field 'mappingInstructions' must not be empty. "+
		"Map each active element to an element of the target process.")
}

// migratesTo refuses a definition to which nothing can be migrated.
func (b *Batch) migratesTo(target int64, from *model) *Rejection {
	if def := b.tx.Definition(target); def == nil || def.State == stateDeleted || def.TenantID != from.def.TenantID {
		return reject(NotFound, "No process definition with key %d is deployed.", target)
	}
	return nil
}

func newMigration(b *Batch, root *node, from, to *model) *migration {
	return &migration{b: b, root: root, from: from, to: to, ids: map[string]string{}, starting: map[int64]bool{}}
}

// problem notes a reason to refuse, which many element instances may share.
func (m *migration) problem(format string, args ...any) {
	if p := fmt.Sprintf(format, args...); !slices.Contains(m.problems, p) {
		m.problems = append(m.problems, p)
	}
}

func (m *migration) refusal() *Rejection {
	if len(m.problems) == 0 {
		return nil
	}
	return reject(InvalidState, "Process instance %d was not migrated, because of these errors:\n%s", m.root.inst.Key, strings.Join(m.problems, "\n"))
}

func (m *migration) readMapping(list []Mapped) *Rejection {
	var bad []string
	for _, x := range list {
		isFlow := m.from.process.FlowByID(x.From) != nil
		if !isFlow && m.from.process.ByID(x.From) == nil {
			bad = append(bad, fmt.Sprintf("The process has no element with id '%s'.", x.From))
		}
		if isFlow && m.to.process.FlowByID(x.To) == nil {
			bad = append(bad, fmt.Sprintf("The target process has no sequence flow with id '%s'.", x.To))
		} else if !isFlow && m.to.process.ByID(x.To) == nil {
			bad = append(bad, fmt.Sprintf("The target process has no element with id '%s'.", x.To))
		}
		if _, twice := m.ids[x.From]; twice {
			bad = append(bad, fmt.Sprintf("Element '%s' is mapped twice.", x.From))
		}
		m.ids[x.From] = x.To
	}
	if bad != nil {
		return reject(InvalidArgument, "Process instance %d was not migrated, because of these errors:\n%s", m.root.inst.Key, strings.Join(bad, "\n"))
	}
	return nil
}

// target is what an element becomes, nil when it has no mapping.
func (m *migration) target(el *bpmn.Element) *bpmn.Element {
	if el.Scope == nil {
		return m.to.process.Root
	}
	if el.Scope.Inner == el { // of a multi-instance activity, or of an ad-hoc sub-process
		if outer := m.target(el.Scope); outer != nil {
			return outer.Inner
		}
		return nil
	}
	if id, ok := m.ids[el.ID]; ok {
		return m.to.process.ByID(id)
	}
	if el.Type == bpmn.StartEvent && el.Event == bpmn.NoEvent { // nobody sees one at work, to map it
		return m.startIn(m.target(el.Scope))
	}
	return nil
}

// plan checks an element instance and all that is in it, unless these are too many for one command.
func (m *migration) plan(n *node) {
	if m.seen++; m.seen > m.b.e.atOnce {
		return
	}
	one := m.check(n)
	if one == nil {
		return
	}
	m.moves = append(m.moves, one)
	if isScope(n.el) {
		m.b.flushInstances()
		for _, key := range m.b.tx.ChildrenFrom(n.inst.Key, 0, m.b.e.atOnce+1) {
			m.plan(m.b.node(key))
		}
	}
}

// check finds what an element instance becomes, nil when it cannot.
func (m *migration) check(n *node) *moved {
	if closed(n) {
		m.problem("Element '%s' (%d) is being ended. Try again when it is gone.", n.el.ID, n.inst.Key)
		return nil
	}
	el := m.target(n.el)
	if !m.fits(n, el) {
		return nil
	}
	m.b.tx.EachJoin(n.inst.Key, func(gateway, _, _ int32) {
		old := n.m.process.Elements[gateway]
		if to := m.target(old); to == nil {
			m.problem("Gateway '%s' has tokens that wait for others, and no mapping.", old.ID)
		} else if to.Type != old.Type || len(to.Incoming) < len(old.Incoming) {
			m.problem("Gateway '%s' has tokens that wait for others; it can become a gateway of its own type with at least %d incoming flows only, not '%s'.", old.ID, len(old.Incoming), to.ID)
		} else {
			m.checkFlowMappings(old, to)
		}
	})
	return m.prepare(n, el)
}

// checkFlowMappings checks that the mapped incoming flows of a join become distinct incoming flows of its target.
func (m *migration) checkFlowMappings(old, to *bpmn.Element) {
	targets := m.sameFlows(old, to)
	for _, f := range old.Incoming {
		if id, ok := m.ids[f.ID]; ok && targets[f].ID != id {
			m.problem("Sequence flow '%s' cannot become '%s'. Map it to an incoming flow of gateway '%s' "+
				"that no other flow is mapped to.", f.ID, id, to.ID)
		}
	}
}

// prepare evaluates what an element instance needs to become one of an element.
func (m *migration) prepare(n *node, el *bpmn.Element) *moved {
	one := &moved{n: n, el: el, events: m.comingEvents(n.el, el)}
	m.planOpens(one)
	if becomesTask(n, el) {
		var f *failure
		if one.task, f = m.taskFromJob(n, el); f != nil {
			m.problem("User task '%s' cannot become '%s'. %s", n.el.ID, el.ID, f.Message)
		}
	}
	return one
}

// fits tells whether an element instance can become one of an element.
func (m *migration) fits(n *node, el *bpmn.Element) bool {
	old := n.el
	switch {
	case el == nil:
		m.problem("Element '%s' is active and has no mapping.", old.ID)
	case el.Type != old.Type || el.Event != old.Event:
		m.problem("Element '%s' is a %s and cannot become '%s', which is a %s.", old.ID, describeKind(old), el.ID, describeKind(el))
	case old.Scope != nil && el.Scope != m.target(old.Scope):
		m.problem("Element '%s' cannot become '%s', which is in another scope.", old.ID, el.ID)
	case old.UserTask != nil && old.UserTask.Native && !el.UserTask.Native:
		m.problem("User task '%s' cannot become '%s', whose work is a job. Only the other way round is possible.", old.ID, el.ID)
	case old.Loop != nil && old.Loop.Sequential != el.Loop.Sequential:
		m.problem("Multi-instance element '%s' cannot become '%s': one is sequential and the other is not.", old.ID, el.ID)
	default:
		return true
	}
	return false
}

func describeKind(el *bpmn.Element) string {
	if el.Event == bpmn.NoEvent {
		return el.Type.String()
	}
	return el.Type.String() + " of kind " + el.Event.String()
}

// comingEvents finds what becomes of the events that instances of an element wait for.
func (m *migration) comingEvents(from, el *bpmn.Element) map[*bpmn.Element]*bpmn.Element {
	events, waits, taken := map[*bpmn.Element]*bpmn.Element{}, catchable(el), map[*bpmn.Element]*bpmn.Element{}
	for _, e := range catchable(from) {
		to := m.target(e)
		if e == from {
			to = el
		}
		switch {
		case to == nil:
			continue // it is closed
		case !slices.Contains(waits, to):
			m.problem("Event '%s' of '%s' cannot become '%s', which is no event that '%s' waits for.", e.ID, from.ID, to.ID, el.ID)
		case to.Event != e.Event:
			m.problem("Event '%s' is a %s and cannot become '%s', which is a %s.", e.ID, describeKind(e), to.ID, describeKind(to))
		case taken[to] != nil:
			m.problem("Events '%s' and '%s' cannot both become '%s'.", taken[to].ID, e.ID, to.ID)
		default:
			events[e], taken[to] = to, e
		}
	}
	return events
}

// planOpens evaluates what an element instance did not wait for until now.
func (m *migration) planOpens(one *moved) {
	kept := map[*bpmn.Element]bool{}
	for _, to := range one.events {
		kept[to] = true
	}
	if one.n.inst.Stage < state.Work || !one.n.inst.Catches && m.startsStill(one.n) {
		return // it opens them by itself
	}
	own, outer := scopeVariables{m.b, one.n.inst.Key}, scopeVariables{m.b, one.n.inst.Scope}
	for _, e := range catchable(one.el) {
		if kept[e] || e == one.el {
			continue
		}
		vars := own
		if e.Type == bpmn.BoundaryEvent && e.Event == bpmn.MessageEvent {
			vars = outer
		}
		c, opens, f := m.b.evaluateCatch(e, own, vars)
		if f != nil {
			m.problem("Element '%s' cannot wait for '%s'. %s", one.el.ID, e.ID, f.Message)
		} else if opens {
			one.opens = append(one.opens, c)
		}
	}
}

// startsStill tells whether the start event of a scope has still to open what the scope waits for.
func (m *migration) startsStill(n *node) bool {
	if !kindOf(n.el).startsInside {
		return false
	}
	if m.starting[n.inst.Key] {
		return true
	}
	m.b.flushInstances()
	for _, key := range m.b.tx.ChildrenFrom(n.inst.Key, 0, maxPiece) { // it is the first
		if m.b.node(key).el.Type == bpmn.StartEvent {
			return true
		}
	}
	return false
}
