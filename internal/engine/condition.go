package engine

import (
	"math"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Conditional events look at their condition when they open, and whenever a variable in their reach changes that it reads. Writing a variable only notes the
// change: a step looks, once for all that one step has changed, at some of those who wait; where there are more, others follow. Process instances without such
// events pay nothing, nor do variables that no condition of the process reads.

// varChange is a variable that has changed in the scope of an element instance.
type varChange struct {
	Scope   int64
	Name    string
	Created bool
}

// varChanges are those of one process instance, and how far it is known whom they concern.
type varChanges struct {
	Process int64
	List    []varChange
	Until   int64 // who is newer has looked when it began to wait; 0: an earlier version did not know
	After   state.ConditionSub
}

// Fields visits the fields.
func (v *varChanges) Fields(c *codec.Codec) {
	c.Int64(&v.Process)
	codec.Slice(c, &v.List, func(c *codec.Codec, one *varChange) {
		c.Int64(&one.Scope)
		c.String(&one.Name)
		c.Bool(&one.Created)
	})
	c.Int64(&v.Until)
	c.Nested(v.After.Fields)
}

// noteChange remembers that a variable has changed, where somebody waits for a condition that reads it.
func (b *Batch) noteChange(n *node, name string, created bool) {
	if n.inst.Stage < state.Work { // who can see it has yet to begin to wait
		return
	}
	p := b.process(n.inst.Process)
	if p == nil || p.Conditions == 0 || !n.m.conditionsOn(name, created) {
		return
	}
	one, now := varChange{n.inst.Key, name, created}, Key(b.e.opts.Partition, b.meta.LastKey)
	for _, c := range b.changes {
		if c.load.Process == n.inst.Process {
			c.load.List, c.load.Until = append(c.load.List, one), now
			return
		}
	}
	b.changes = append(b.changes, rootChanges{n.inst.Root, &varChanges{Process: n.inst.Process, List: []varChange{one}, Until: now}})
}

// conditionsOn tells whether a conditional event of the process looks when a variable of a name changes.
func (m *model) conditionsOn(name string, created bool) bool {
	if m.onCreate == nil {
		m.onCreate, m.onUpdate = map[string]bool{}, map[string]bool{}
		for _, el := range m.process.Elements {
			if el.Condition == nil {
				continue
			}
			eachAwaited(el.Condition, 0, func(v varChange) bool {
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

// eachAwaited visits the changes in a scope at which a condition looks, until visit returns false. One that reads no variable looks at all, which have no name here.
func eachAwaited(c *bpmn.Condition, scope int64, visit func(varChange) bool) bool {
	names := c.Variables
	if len(names) == 0 {
		names = []string{""}
	}
	for _, name := range names {
		if c.OnCreate && !visit(varChange{scope, name, true}) || c.OnUpdate && !visit(varChange{scope, name, false}) {
			return false
		}
	}
	return true
}

type rootChanges struct {
	root int64
	load *varChanges
}

// pushChanges lets conditions look at what the last step or command has changed.
func (b *Batch) pushChanges() {
	for _, c := range b.changes {
		b.push(c.root, step{Op: opCondition, load: c.load})
	}
	b.changes = b.changes[:0]
}

// openCondition subscribes an element instance to a conditional event, and looks at it once.
func (b *Batch) openCondition(n *node, el *bpmn.Element) {
	b.tx.PutConditionSub(&state.ConditionSub{Process: n.inst.Process, Instance: n.inst.Key, Element: int32(el.Index)})
	b.countConditions(n, +1)
	b.push(n.inst.Root, step{Op: opCondition, Key: n.inst.Key, Element: int32(el.Index)})
}

func (b *Batch) countConditions(n *node, by int32) {
	if p := b.process(n.inst.Process); p != nil {
		p.Conditions += by
		b.putProcess(p)
	}
}

// look evaluates the conditions that may have become true: one that has just opened, or those in whose reach something changed.
func (b *Batch) look(s *step) {
	if s.Key != 0 {
		if n := b.node(s.Key); n != nil && b.holds(n, s.Element) {
			b.trigger(n, s.Element, nil)
		}
		return
	}
	b.lookAround(loadOf[varChanges](s))
}

// lookAround evaluates some of the conditions in whose reach something has changed.
func (b *Batch) lookAround(v *varChanges) {
	changed := map[varChange]bool{}
	oldest := int64(math.MaxInt64) // nobody in the reach of a variable is older than its scope
	for _, c := range v.List {
		changed[c], changed[varChange{c.Scope, "", c.Created}] = true, true
		oldest = min(oldest, c.Scope)
	}
	if v.After.Instance == 0 {
		v.After = state.ConditionSub{Process: v.Process, Instance: oldest}
	}
	subs := b.tx.ConditionSubsFrom(v.After, b.e.piece)
	for _, sub := range subs {
		if v.Until != 0 && sub.Instance > v.Until {
			return
		}
		v.After = *sub
		n := b.node(sub.Instance)
		if n != nil && n.inst.Stage == state.Work && b.concerns(n, n.m.process.Elements[sub.Element].Condition, changed) && b.holds(n, sub.Element) {
			b.push(n.inst.Root, step{Op: opEvent, Key: sub.Instance, Element: sub.Element})
		}
		if b.budget != nil && b.budget.Spent() >= costlySteps {
			b.push(b.doing, step{Op: opCondition, load: v})
			return
		}
	}
	if len(subs) == b.e.piece {
		b.push(b.doing, step{Op: opCondition, load: v})
	}
}

// concerns tells whether one of the changes is in the reach of an instance, and one that the condition looks at.
func (b *Batch) concerns(n *node, c *bpmn.Condition, changed map[varChange]bool) bool {
	for i := n.inst; i != nil; i = b.instance(i.Scope) {
		if !eachAwaited(c, i.Key, func(v varChange) bool { return !changed[v] || b.isShadowed(n, v) }) {
			return true
		}
	}
	return false
}

// isShadowed reports whether a variable of the same name in a nearer scope hides the changed variable from n.
func (b *Batch) isShadowed(n *node, change varChange) bool {
	for i := n.inst; i.Key != change.Scope; i = b.instance(i.Scope) {
		if i.Locals && b.tx.Variable(i.Key, change.Name) != nil {
			return true
		}
	}
	return false
}

// holds evaluates a condition as an element instance sees the variables. What cannot be evaluated yet is not true yet.
func (b *Batch) holds(n *node, element int32) bool {
	ok, f := b.evaluateBool(n.m.process.Elements[element].Condition.Expr, scopeVariables{b, n.inst.Key})
	return f == nil && ok
}

// EvaluateConditionals starts the processes whose conditional start events are true with the variables.
type EvaluateConditionals struct {
	DefinitionKey int64 // 0: the newest versions of all
	Tenant        string
	Variables     []byte
}

// Conditioned answers EvaluateConditionals.
type Conditioned struct {
	Key     int64
	Tenant  string
	Started []*Created
}

func (c *EvaluateConditionals) execute(b *Batch, _ Call) (any, *Rejection) {
	tenant := tenantOr(c.Tenant)
	if c.DefinitionKey != 0 {
		if d := b.tx.Definition(c.DefinitionKey); d == nil || d.State == stateDeleted || c.Tenant != "" && d.TenantID != tenant {
			return nil, reject(NotFound, "No process definition with key %d is deployed.", c.DefinitionKey)
		}
	}
	out := &Conditioned{Key: b.newKey(), Tenant: tenant}
	for _, m := range b.conditional(c.DefinitionKey, tenant) {
		for _, el := range m.process.ConditionalStarts {
			ok, f := b.evaluateBool(el.Condition.Expr, ownedVariables{c.Variables, m.def.TenantID})
			if f != nil || !ok {
				continue
			}
			p := &state.Process{Tenant: m.def.TenantID, ProcessID: m.def.ID}
			n := b.createInstance(m, p, 0)
			b.startProcess(n, state.Start{Element: int32(el.Index), Variables: c.Variables})
			out.Started = append(out.Started, createdReply(n, p))
		}
	}
	return out, nil
}

// conditional lists the processes that a condition can start: the given one, or the newest versions of a tenant.
func (b *Batch) conditional(key int64, tenant string) (out []*model) {
	if key != 0 {
		return []*model{b.model(key)}
	}
	for _, s := range b.tx.ConditionSubs(0) {
		if s.Tenant != tenant {
			continue
		}
		if m := b.readable(s.Definition); m != nil {
			out = append(out, m)
		}
	}
	return out
}
