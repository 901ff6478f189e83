package engine

import (
	"math"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// conditions evaluates conditional events: once on subscription, and again when a variable that they read changes.
// A step or command only records its changes and subscriptions. Urgent steps then evaluate the conditions, in chunks,
// and trigger the events before the process instance advances (scheduler_urgent.go).
type conditions struct {
	tx *Tx

	// recorded by the current step or command
	changes []ownedChangeSet
	opened  []Step // first evaluations of new subscriptions
}

// variableChange records that a variable was created or updated in a scope.
type variableChange struct {
	Scope   int64
	Name    string
	Created bool
}

// changeSet holds the variable changes of one process instance and the cursor of their evaluation.
type changeSet struct {
	Process int64
	List    []variableChange
	Until   int64 // element instances with higher keys evaluated their conditions after the changes
	After   state.ConditionSub
	// Subscribed lists the element instances that subscribed in the step that made the changes. Their first
	// evaluation covers the changes.
	Subscribed []int64
}

func (v *changeSet) Fields(c *codec.Codec) {
	c.Int64(&v.Process)
	codec.Slice(c, &v.List, func(c *codec.Codec, change *variableChange) {
		c.Int64(&change.Scope)
		c.String(&change.Name)
		c.Bool(&change.Created)
	})
	c.Int64(&v.Until)
	c.Nested(v.After.Fields)
	codec.Slice(c, &v.Subscribed, (*codec.Codec).Int64)
}

// recordChange records a variable change if a conditional event of the process instance may depend on it.
func (cs *conditions) recordChange(n *Node, name string, created bool) {
	if n.Instance.Stage < state.Work { // no instance that sees the variable has subscribed yet
		return
	}
	p := cs.tx.Instances.Process(n.Instance.Process)
	if p == nil || p.Conditions == 0 || !n.Model.watchesVariable(name, created) {
		return
	}
	change, now := variableChange{n.Instance.Key, name, created}, cs.tx.LastKey()
	for _, c := range cs.changes {
		if c.set.Process == n.Instance.Process {
			c.set.List, c.set.Until = append(c.set.List, change), now
			return
		}
	}
	cs.changes = append(cs.changes, ownedChangeSet{n.Instance.Root, &changeSet{
		Process: n.Instance.Process,
		List:    []variableChange{change},
		Until:   now,
	}})
}

// watchesVariable reports whether a conditional event of the process reacts to the creation or update of a variable.
func (m *Model) watchesVariable(name string, created bool) bool {
	if m.onCreate == nil {
		m.onCreate, m.onUpdate = map[string]bool{}, map[string]bool{}
		for _, el := range m.Process.Elements {
			if el.Condition == nil {
				continue
			}
			eachWatchedChange(el.Condition, 0, func(v variableChange) bool {
				if v.Created {
					m.onCreate[v.Name] = true
				} else {
					m.onUpdate[v.Name] = true
				}
				return true
			})
		}
	}
	if created {
		return m.onCreate[name] || m.onCreate[""]
	}
	return m.onUpdate[name] || m.onUpdate[""]
}

// eachWatchedChange visits the changes in scope to which c reacts, and returns false as soon as visit does. A condition
// that reads no variable reacts to all names, represented by "".
func eachWatchedChange(c *bpmn.Condition, scope int64, visit func(variableChange) bool) bool {
	names := c.Variables
	if len(names) == 0 {
		names = []string{""}
	}
	for _, name := range names {
		if c.OnCreate && !visit(variableChange{scope, name, true}) ||
			c.OnUpdate && !visit(variableChange{scope, name, false}) {
			return false
		}
	}
	return true
}

// ownedChangeSet is a changeSet with its root process instance.
type ownedChangeSet struct {
	root int64
	set  *changeSet
}

// scheduleEvaluation schedules a step for each process instance that the last step or command changed, and for each
// subscription that it opened.
func (cs *conditions) scheduleEvaluation() {
	for _, c := range cs.changes {
		for _, s := range cs.opened {
			c.set.Subscribed = append(c.set.Subscribed, s.Key)
		}
		cs.tx.Scheduler.scheduleUrgent(c.root, Step{Op: OpCondition, Payload: c.set})
	}
	for _, s := range cs.opened {
		cs.tx.Scheduler.scheduleUrgent(s.Root, s)
	}
	cs.changes, cs.opened = cs.changes[:0], cs.opened[:0]
}

// subscribe subscribes n to a conditional event and requests its first evaluation.
func (cs *conditions) subscribe(n *Node, el *bpmn.Element) {
	cs.tx.State.Subscriptions.PutCondition(&state.ConditionSub{
		Process:  n.Instance.Process,
		Instance: n.Instance.Key,
		Element:  int32(el.Index),
	})
	cs.adjustCount(n, +1)
	cs.opened = append(cs.opened,
		Step{Op: OpCondition, Root: n.Instance.Root, Key: n.Instance.Key, Element: int32(el.Index)})
}

func (cs *conditions) adjustCount(n *Node, delta int32) {
	if p := cs.tx.Instances.Process(n.Instance.Process); p != nil {
		p.Conditions += delta
		cs.tx.Instances.PutProcess(p)
	}
}

// runStep evaluates one new or deferred condition, or the conditions affected by the step's changeSet.
func (cs *conditions) runStep(s *Step) {
	if s.Key != 0 {
		if n := cs.tx.Instances.Node(s.Key); n != nil {
			cs.evaluate(n, s.Element)
		}
		return
	}
	cs.evaluateAffected(PayloadOf[changeSet](s))
}

// evaluateAffected evaluates the next chunk of conditions that depend on the changes, and triggers those that are true.
// Older element instances come first, so a scope is interrupted before the events inside it can trigger.
func (cs *conditions) evaluateAffected(v *changeSet) {
	changed := map[variableChange]bool{}
	oldest := int64(math.MaxInt64) // instances that see a variable are never older than its scope
	for _, c := range v.List {
		changed[c], changed[variableChange{c.Scope, "", c.Created}] = true, true
		oldest = min(oldest, c.Scope)
	}
	if v.After.Instance == 0 {
		v.After = state.ConditionSub{Process: v.Process, Instance: oldest}
	}
	subs := cs.tx.State.Subscriptions.ConditionsAfter(v.After, cs.tx.engine.tuning.ScanChunk)
	for _, sub := range subs {
		if sub.Instance > v.Until {
			return
		}
		v.After = *sub
		n := cs.tx.Instances.Node(sub.Instance)
		if n != nil && n.Instance.Stage == state.Work && !slices.Contains(v.Subscribed, sub.Instance) &&
			cs.isAffected(n, n.Model.Process.Elements[sub.Element].Condition, changed) {
			cs.evaluate(n, sub.Element)
		}
		if cs.tx.Expressions.budget != nil && cs.tx.Expressions.budget.Spent() >= expensiveThreshold {
			cs.tx.Scheduler.continueUrgently(Step{Op: OpCondition, Payload: v})
			return
		}
	}
	if len(subs) == cs.tx.engine.tuning.ScanChunk {
		cs.tx.Scheduler.continueUrgently(Step{Op: OpCondition, Payload: v})
	}
}

// evaluate triggers a conditional event of n if its condition is true. A suspension postpones the evaluation.
func (cs *conditions) evaluate(n *Node, element int32) {
	if !cs.tx.Suspensions.deferCondition(n, element) && cs.isTrue(n, element) {
		cs.trigger(n, element)
	}
}

// trigger triggers a conditional event of n without writing a variable, so that all conditions that depend on a change
// see the same values. A catch event may have output mappings, and therefore completes in a later step.
func (cs *conditions) trigger(n *Node, element int32) {
	switch {
	case int(element) != n.Element.Index:
		cs.tx.Subscriptions.trigger(n, element, nil)
	case cs.tx.Subscriptions.canTrigger(n, element):
		cs.tx.Subscriptions.closeAll(n)
		cs.tx.Schedule(n.Instance.Root, Step{Op: opComplete, Key: n.Instance.Key})
	}
}

// isAffected reports whether c watches one of the changes and n can see the changed variable.
func (cs *conditions) isAffected(n *Node, c *bpmn.Condition, changed map[variableChange]bool) bool {
	for i := n.Instance; i != nil; i = cs.tx.Instances.Get(i.Scope) {
		if !eachWatchedChange(c, i.Key, func(v variableChange) bool { return !changed[v] || cs.isShadowed(n, v) }) {
			return true
		}
	}
	return false
}

// isShadowed reports whether a variable of the same name in a nearer scope hides the changed variable from n.
func (cs *conditions) isShadowed(n *Node, change variableChange) bool {
	for i := n.Instance; i.Key != change.Scope; i = cs.tx.Instances.Get(i.Scope) {
		if i.HasLocals && cs.tx.State.Variable(i.Key, change.Name) != nil {
			return true
		}
	}
	return false
}

// isTrue evaluates the condition of an event of n. A failed evaluation counts as false.
func (cs *conditions) isTrue(n *Node, element int32) bool {
	ok, f := cs.tx.Expressions.evaluateBool(n.Model.Process.Elements[element].Condition.Expr,
		cs.tx.Variables.InScope(n.Instance.Key))
	return f == nil && ok
}

// EvaluateConditionals starts the processes whose conditional start events are true with the variables.
type EvaluateConditionals struct {
	DefinitionKey int64 // 0 for the latest versions of all processes
	Tenant        string
	Variables     []byte
}

// ConditionalsEvaluated is the response to EvaluateConditionals.
type ConditionalsEvaluated struct {
	Key     int64
	Tenant  string
	Started []*Created
}

// Execute implements Command.
func (c *EvaluateConditionals) Execute(tx *Tx, call Call) (any, *Rejection) {
	tenant := TenantOrDefault(c.Tenant)
	if c.DefinitionKey != 0 {
		if d := tx.State.Deployments.Definition(c.DefinitionKey); d == nil || d.State != StateActive ||
			c.Tenant != "" && d.TenantID != tenant {
			return nil, Reject(NotFound, "No process definition with key %d is deployed.", c.DefinitionKey)
		}
	}
	type match struct {
		model *Model
		start *bpmn.Element
	}
	var matches []match
	for _, m := range conditionalStartModels(tx, c.DefinitionKey, tenant) {
		for _, el := range m.Process.ConditionalStarts {
			ok, f := tx.Expressions.evaluateBool(el.Condition.Expr, tenantJSONVariables{c.Variables, m.Definition.TenantID})
			if f != nil || !ok {
				continue
			}
			// Only the evaluation shows on which processes the caller needs permission.
			if r := call.Authorize(identity.Subject{ID: m.Definition.ID, Tenant: m.Definition.TenantID}); r != nil {
				return nil, r
			}
			matches = append(matches, match{m, el})
		}
	}
	creator := creatorOf(tx, call)
	if len(matches) > 0 {
		if r := checkInstanceQuota(tx, matches[0].model.Definition.TenantID, creator); r != nil {
			return nil, r
		}
	}
	out := &ConditionalsEvaluated{Key: tx.NewKey(), Tenant: tenant}
	for _, m := range matches {
		p := &state.Process{Tenant: m.model.Definition.TenantID, ProcessID: m.model.Definition.ID, Creator: creator}
		n := tx.Lifecycle.createInstance(m.model, p, 0)
		tx.Lifecycle.startProcess(n, state.Start{Element: int32(m.start.Index), Variables: c.Variables})
		out.Started = append(out.Started, createdReply(n, p))
	}
	return out, nil
}

// conditionalStartModels returns the model of the given definition or, for key 0, the tenant's latest versions that
// have conditional start events.
func conditionalStartModels(tx *Tx, key int64, tenant string) (out []*Model) {
	if key != 0 {
		return []*Model{tx.Definitions.Model(key)}
	}
	for _, s := range tx.State.Subscriptions.Conditions(0) {
		if s.Tenant != tenant {
			continue
		}
		if m := tx.Definitions.ReadableModel(s.Definition); m != nil {
			out = append(out, m)
		}
	}
	return out
}
