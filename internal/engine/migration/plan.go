package migration

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// MigrateInstance moves a process instance to another process definition. Every active element must be mapped to an
// element of the same type in the corresponding scope. Jobs, user tasks, timers and subscriptions move with their
// elements; called instances do not. On any error nothing changes. The response is sent when the migration has
// finished.
type MigrateInstance struct {
	Key     int64
	Target  int64 // process definition key
	Mapping []Mapping

	item     engine.BatchItemResult // set by ReportTo
	reportTo int32                  // partition that receives item; 0 if none
}

// ReportTo makes an incremental migration send its result as item to the partition that runs a batch operation.
func (c *MigrateInstance) ReportTo(partition int32, item engine.BatchItemResult) {
	c.reportTo, c.item = partition, item
}

// Mapping maps the id of a source element to the id of a target element.
type Mapping struct{ From, To string }

// plan collects and validates the effects of a migration before they are applied.
type plan struct {
	tx         *engine.Tx
	root       *engine.Node
	from, to   *engine.Model
	targetIDs  map[string]string
	moves      []*instanceMove
	queuedRows []queuedRow
	starts     []state.Start  // mapped start elements of an instance still in its start listeners
	starting   map[int64]bool // scopes whose start event is not activated yet
	visited    int            // number of element instances examined
	problems   []string
	reserved   reservedID
}

// instanceMove is the planned migration of one element instance.
type instanceMove struct {
	n         *engine.Node
	target    *bpmn.Element
	events    map[*bpmn.Element]*bpmn.Element // source catch event to target event; unmapped events are closed
	newEvents []engine.EventSpec              // events to subscribe to
	task      *state.UserTask                 // replaces the job of a job-based user task; otherwise nil
}

// Execute implements engine.Command.
func (c *MigrateInstance) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	m, r := c.loadPlan(tx)
	if r != nil {
		return nil, r
	}
	m.addSubtree(m.root)
	switch progress := c.newProgress(call); {
	case len(m.problems) == 0 && m.requestReservation(progress):
		return engine.DeferredReply{AuditsLater: true}, nil
	case m.visited > tx.Scheduler.InlineLimit():
		m.startIncremental(progress)
		return engine.DeferredReply{AuditsLater: true}, nil
	}
	m.planSteps()
	if r := m.rejection(); r != nil {
		return nil, r
	}
	m.apply()
	return nil, nil
}

// loadPlan validates the command and returns a plan with the mapping and the queued steps.
func (c *MigrateInstance) loadPlan(tx *engine.Tx) (*plan, *engine.Rejection) {
	if len(c.Mapping) == 0 {
		return nil, RejectEmptyPlan()
	}
	if tx.Suspensions.IsResuming(c.Key) && tx.Instances.Get(c.Key) != nil { // deferred steps are not migrated
		return nil, engine.Reject(engine.InvalidState,
			"Process instance %d cannot be migrated now: it is still being resumed. Try again later.", c.Key)
	}
	n, r := tx.Instances.ForCommand(c.Key)
	if r != nil {
		return nil, r
	}
	if n == nil || n.Element.Scope != nil || n.Instance.Stage == state.Terminate {
		return nil, engine.Reject(engine.NotFound, "No process instance with key %d is active.", c.Key)
	}
	if r := checkTarget(tx, c.Target, n.Model); r != nil {
		return nil, r
	}
	m := newPlan(tx, n, n.Model, tx.Definitions.Model(c.Target))
	if r := m.loadMapping(c.Mapping); r != nil {
		return nil, r
	}
	return m, m.loadSteps()
}

// RejectEmptyPlan returns the rejection for a migration without mapping instructions.
func RejectEmptyPlan() *engine.Rejection {
	return engine.Reject(engine.InvalidArgument, "The field 'mappingInstructions' must not be empty. "+
		"Map each active element to an element of the target process.")
}

// checkTarget rejects a target definition that does not exist in the tenant of the source.
func checkTarget(tx *engine.Tx, target int64, from *engine.Model) *engine.Rejection {
	if def := tx.State.Deployments.Definition(target); def == nil || def.State != engine.StateActive ||
		def.TenantID != from.Definition.TenantID {
		return engine.Reject(engine.NotFound, "No process definition with key %d is deployed.", target)
	}
	return nil
}

func newPlan(tx *engine.Tx, root *engine.Node, from, to *engine.Model) *plan {
	return &plan{tx: tx, root: root, from: from, to: to, targetIDs: map[string]string{}, starting: map[int64]bool{}}
}

// addProblem records a reason for rejection, omitting duplicates.
func (m *plan) addProblem(format string, args ...any) {
	if p := fmt.Sprintf(format, args...); !slices.Contains(m.problems, p) {
		m.problems = append(m.problems, p)
	}
}

// checkUniqueness adds a problem if another instance of the target process holds this instance's message start lock or
// unique business id.
func (m *plan) checkUniqueness() {
	p, target := m.tx.Instances.Process(m.root.Instance.Key), m.to.Definition.ID
	if p.ProcessID == target {
		return
	}
	if p.CorrelationKey != "" && m.tx.State.Messages.IsStartLocked(p.Tenant, target, p.CorrelationKey) {
		m.addProblem("Process '%s' already has an active instance that a message with the correlation key '%s' started.",
			target, p.CorrelationKey)
	}
	m.checkBusinessID(p)
}

const notMigrated = "Process instance %d was not migrated, because of these errors:\n"

// rejection runs the final checks and returns a rejection that lists the problems, or nil if there are none.
func (m *plan) rejection() *engine.Rejection {
	m.checkUniqueness()
	if len(m.problems) == 0 {
		return nil
	}
	return engine.Reject(engine.InvalidState, notMigrated+"%s", m.root.Instance.Key, strings.Join(m.problems, "\n"))
}

// loadMapping validates the mapping instructions and stores them in the plan.
func (m *plan) loadMapping(list []Mapping) *engine.Rejection {
	var bad []string
	for _, x := range list {
		isFlow := m.from.Process.FlowByID(x.From) != nil
		if !isFlow && m.from.Process.ByID(x.From) == nil {
			bad = append(bad, fmt.Sprintf("The process has no element with id '%s'.", x.From))
		}
		if isFlow && m.to.Process.FlowByID(x.To) == nil {
			bad = append(bad, fmt.Sprintf("The target process has no sequence flow with id '%s'.", x.To))
		} else if !isFlow && m.to.Process.ByID(x.To) == nil {
			bad = append(bad, fmt.Sprintf("The target process has no element with id '%s'.", x.To))
		}
		if _, twice := m.targetIDs[x.From]; twice {
			bad = append(bad, fmt.Sprintf("Element '%s' is mapped twice.", x.From))
		}
		m.targetIDs[x.From] = x.To
	}
	if bad != nil {
		return engine.Reject(engine.InvalidArgument, "Process instance %d was not migrated, because of these errors:\n%s",
			m.root.Instance.Key, strings.Join(bad, "\n"))
	}
	return nil
}

// target returns the element that el is mapped to, or nil.
func (m *plan) target(el *bpmn.Element) *bpmn.Element {
	if el.Scope == nil {
		return m.to.Process.Root
	}
	if el.Scope.Inner == el { // the inner element of a multi-instance body or ad-hoc sub-process
		if outer := m.target(el.Scope); outer != nil {
			return outer.Inner
		}
		return nil
	}
	if id, ok := m.targetIDs[el.ID]; ok {
		return m.to.Process.ByID(id)
	}
	if el.Type == bpmn.StartEvent && el.Event == bpmn.NoEvent { // none start events are mapped implicitly
		return m.startEventOf(m.target(el.Scope))
	}
	return nil
}

// addSubtree plans the migration of n and its descendants. It stops once they are too many for one command.
func (m *plan) addSubtree(n *engine.Node) {
	if m.visited++; m.visited > m.tx.Scheduler.InlineLimit() {
		return
	}
	move := m.check(n)
	if move == nil {
		return
	}
	m.moves = append(m.moves, move)
	if engine.IsScope(n.Element) {
		m.tx.Instances.Flush()
		for _, key := range m.tx.State.ChildrenAfter(n.Instance.Key, 0, m.tx.Scheduler.InlineLimit()+1) {
			m.addSubtree(m.tx.Instances.Node(key))
		}
	}
}

// check validates the migration of one element instance and returns its move, or nil if it has no valid target.
func (m *plan) check(n *engine.Node) *instanceMove {
	if engine.IsClosing(n) {
		m.addProblem("Element '%s' (%d) is terminating. Try again after it has terminated.", n.Element.ID, n.Instance.Key)
		return nil
	}
	el := m.target(n.Element)
	if !m.checkCompatible(n, el) {
		return nil
	}
	m.tx.State.Joins.Each(n.Instance.Key, func(gateway, _, _ int32) {
		old := n.Model.Process.Elements[gateway]
		if to := m.target(old); to == nil {
			m.addProblem("Gateway '%s' has waiting tokens and no mapping.", old.ID)
		} else if to.Type != old.Type || len(to.Incoming) < len(old.Incoming) {
			m.addProblem("Gateway '%s' has waiting tokens and must be mapped to a gateway of the same type with at least %d "+
				"incoming flows, not to '%s'.", old.ID, len(old.Incoming), to.ID)
		} else {
			m.checkFlowMappings(old, to)
		}
	})
	m.checkCompensables(n, el)
	return m.prepare(n, el)
}

// checkFlowMappings checks that the mapped incoming flows of a join become distinct incoming flows of its target.
func (m *plan) checkFlowMappings(old, to *bpmn.Element) {
	targets := m.mapIncomingFlows(old, to)
	for _, f := range old.Incoming {
		if id, ok := m.targetIDs[f.ID]; ok && targets[f].ID != id {
			m.addProblem("Sequence flow '%s' cannot be mapped to '%s'. Map it to an incoming flow of gateway '%s' "+
				"that no other flow is mapped to.", f.ID, id, to.ID)
		}
	}
}

// prepare evaluates the events and user task that n needs to become an instance of el.
func (m *plan) prepare(n *engine.Node, el *bpmn.Element) *instanceMove {
	move := &instanceMove{n: n, target: el, events: m.mapEvents(n.Element, el)}
	m.planNewEvents(move)
	if becomesNativeTask(n, el) {
		var f *engine.Failure
		if move.task, f = m.taskFromJob(n, el); f != nil {
			m.addProblem("User task '%s' cannot be mapped to '%s'. %s", n.Element.ID, el.ID, f.Message)
		}
	}
	return move
}

// checkCompatible reports whether n can become an instance of el. Otherwise it records a problem.
func (m *plan) checkCompatible(n *engine.Node, el *bpmn.Element) bool {
	old := n.Element
	switch {
	case el == nil:
		m.addProblem("Element '%s' is active and has no mapping.", old.ID)
	case el.Type != old.Type || el.Event != old.Event:
		m.addProblem("Element '%s' is a %s and cannot be mapped to '%s', which is a %s.",
			old.ID, describeKind(old), el.ID, describeKind(el))
	case old.Scope != nil && el.Scope != m.target(old.Scope):
		m.addProblem("Element '%s' cannot be mapped to '%s', which is in another scope.", old.ID, el.ID)
	case old.UserTask != nil && old.UserTask.Native && !el.UserTask.Native:
		m.addProblem("User task '%s' cannot be mapped to '%s', which is job-based. "+
			"Only job-based user tasks can change their implementation.", old.ID, el.ID)
	case old.Loop != nil && old.Loop.Sequential != el.Loop.Sequential:
		m.addProblem("Multi-instance element '%s' cannot be mapped to '%s': one is sequential and the other is not.",
			old.ID, el.ID)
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

// mapEvents maps the catch events of the source element from to those of its target el.
func (m *plan) mapEvents(from, el *bpmn.Element) map[*bpmn.Element]*bpmn.Element {
	events, waits, taken := map[*bpmn.Element]*bpmn.Element{}, engine.CatchEvents(el), map[*bpmn.Element]*bpmn.Element{}
	for _, e := range engine.CatchEvents(from) {
		to := m.target(e)
		if e == from {
			to = el
		}
		switch {
		case to == nil:
			continue // the subscription will be closed
		case !slices.Contains(waits, to):
			m.addProblem("Event '%s' of '%s' cannot be mapped to '%s', which is not a catch event of '%s'.",
				e.ID, from.ID, to.ID, el.ID)
		case to.Event != e.Event:
			m.addProblem("Event '%s' is a %s and cannot be mapped to '%s', which is a %s.",
				e.ID, describeKind(e), to.ID, describeKind(to))
		case taken[to] != nil:
			m.addProblem("Events '%s' and '%s' cannot both be mapped to '%s'.", taken[to].ID, e.ID, to.ID)
		default:
			events[e], taken[to] = to, e
		}
	}
	return events
}

// planNewEvents evaluates the catch events of the target that no source event is mapped to.
func (m *plan) planNewEvents(move *instanceMove) {
	mapped := map[*bpmn.Element]bool{}
	for _, to := range move.events {
		mapped[to] = true
	}
	if move.n.Instance.Stage < state.Work || !move.n.Instance.HasSubscriptions && m.awaitsStartEvent(move.n) {
		return // its activation will subscribe
	}
	own, outer := m.tx.Variables.InScope(move.n.Instance.Key), m.tx.Variables.InScope(move.n.Instance.Scope)
	for _, e := range engine.CatchEvents(move.target) {
		if mapped[e] || e == move.target {
			continue
		}
		vars := own
		if e.Type == bpmn.BoundaryEvent && e.Event == bpmn.MessageEvent {
			vars = outer
		}
		c, opens, f := m.tx.Subscriptions.Evaluate(e, own, vars)
		if f != nil {
			m.addProblem("Element '%s' cannot subscribe to '%s'. %s", move.target.ID, e.ID, f.Message)
		} else if opens {
			move.newEvents = append(move.newEvents, c)
		}
	}
}

// awaitsStartEvent reports whether the start event of the scope n has yet to open the scope's subscriptions.
func (m *plan) awaitsStartEvent(n *engine.Node) bool {
	if !engine.SubscribesAfterStart(n.Element) {
		return false
	}
	if m.starting[n.Instance.Key] {
		return true
	}
	m.tx.Instances.Flush()
	// a start event is among the first children
	for _, key := range m.tx.State.ChildrenAfter(n.Instance.Key, 0, engine.MaxChunk) {
		if m.tx.Instances.Node(key).Element.Type == bpmn.StartEvent {
			return true
		}
	}
	return false
}
