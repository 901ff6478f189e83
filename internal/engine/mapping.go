package engine

import (
	"bytes"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// applyInputs evaluates the input mappings in model order and stores the results as local variables of n.
// If a mapping fails, no variable is written.
func (b *Batch) applyInputs(n *node) *failure {
	if !hasInputMappings(n.el) {
		return nil
	}
	return b.mapInputs(n, n.el.Inputs, scopeVariables{b, n.inst.Key})
}

// reapplyInputs evaluates the input mappings again when an activation is retried, so that the element sees variables
// that were corrected in outer scopes. A target that an operator or a start listener has changed keeps its value.
func (b *Batch) reapplyInputs(n *node) *failure {
	if !hasInputMappings(n.el) {
		return nil
	}
	var mappings []bpmn.Mapping
	for _, m := range n.el.Inputs {
		if v := b.tx.Variable(n.inst.Key, m.Target[0]); v == nil || v.Origin == state.OriginInputMapping {
			mappings = append(mappings, m)
		}
	}
	return b.mapInputs(n, mappings, variablesBeforeInputs{scopeVariables{b, n.inst.Key}})
}

func (b *Batch) mapInputs(n *node, mappings []bpmn.Mapping, source tenantVariables) *failure {
	results := mappingResults{tenantVariables: source}
	if f := b.evaluateMappings(mappings, &results); f != nil {
		return f
	}
	return results.each(func(name string, value []byte) {
		old := b.localVariable(n, name)
		next := state.Variable{Value: value, Origin: state.OriginInputMapping}
		if old != nil {
			next.BeforeMapping = bytes.Clone(old.UnmappedValue())
		}
		b.writeVariable(n, name, old, next)
	})
}

// variablesBeforeInputs is the view of an element's variables without the results of its input mappings.
type variablesBeforeInputs struct{ scopeVariables }

// Lookup implements feel.Variables.
func (s variablesBeforeInputs) Lookup(name string) (feel.Value, bool) {
	if v := s.b.tx.Variable(s.scope, name); v != nil && len(v.UnmappedValue()) > 0 {
		return feel.TrustedJSON(v.UnmappedValue()), true
	}
	return scopeVariables{s.b, s.b.instance(s.scope).Scope}.Lookup(name)
}

// hasInputMappings reports whether el has input mappings that apply. As in Camunda 8, they are ignored on elements that
// do no work of their own.
func hasInputMappings(el *bpmn.Element) bool {
	k := kindOf(el)
	return len(el.Inputs) > 0 && !k.ignoresMappings && (k.ignoresInputs == nil || !k.ignoresInputs(el))
}

// takesEventVariables reports whether the payload of the triggering event is stored in local variables of el before it
// is propagated.
func takesEventVariables(el *bpmn.Element) bool {
	k := kindOf(el)
	return k.takesEvent != nil && k.takesEvent(el)
}

// applyOutputs merges the result of n (from its job, user task, message or called process) into the process instance.
// With output mappings the result stays local and only the mapped variables are propagated.
func (b *Batch) applyOutputs(n *node) *failure {
	result := n.inst.TriggerVars
	n.inst.TriggerVars = nil
	switch {
	case len(n.el.Outputs) > 0 && !kindOf(n.el).ignoresMappings:
		b.setLocals(n, result)
		return b.mapOutputs(n)
	case takesEventVariables(n.el):
		if n.inst.Locals && n.el.Event != bpmn.ErrorEvent { // an error's variables stay local unless they are mapped
			own, f := b.localVariables(n)
			if f != nil {
				return f
			}
			b.propagate(b.parent(n), own)
		}
	case n.el.Called != nil && !n.el.Called.PropagateAllChild:
		b.setLocals(n, result) // for the end listeners
	default:
		b.propagate(n, result)
	}
	return nil
}

func (b *Batch) mapOutputs(n *node) *failure {
	target := b.outputScope(n)
	results := mappingResults{
		tenantVariables: scopeVariables{b, n.inst.Key},
		mergeInto:       scopeVariables{b, target.inst.Key},
	}
	if f := b.evaluateMappings(n.el.Outputs, &results); f != nil {
		return f
	}
	return results.each(func(name string, value []byte) { b.setNearest(target, name, value) })
}

// outputScope returns the scope at which the propagation of n's output mappings and end listener variables starts.
// This is the parent scope, except for a process instance, which has none, and for an inner instance of a
// multi-instance activity, which holds the output element variable.
func (b *Batch) outputScope(n *node) *node {
	if n.el.Scope == nil || n.el.Scope.Type == bpmn.MultiInstanceBody {
		return n
	}
	return b.parent(n)
}

func (b *Batch) evaluateMappings(mappings []bpmn.Mapping, results *mappingResults) *failure {
	results.byName = make(map[string]mappingResult, len(mappings))
	for i := range mappings {
		m := &mappings[i]
		results.currentTarget = m.Target[0]
		r, f := b.evaluate(m.Source, results)
		if f != nil {
			f.Type = ioMappingError
			return f
		}
		results.assign(m.Target, r.Value)
	}
	return nil
}

// tenantVariables are variables that belong to a tenant, which selects the visible cluster variables.
type tenantVariables interface {
	feel.Variables
	tenanted
}

// mappingResults collects the results of a list of mappings and makes them visible to the mappings that follow.
type mappingResults struct {
	tenantVariables                // what the element saw before the first mapping
	mergeInto       feel.Variables // holds the objects that nested targets are merged into; nil for input mappings
	byName          map[string]mappingResult
	order           []string // keys of byName, in order of first assignment
	currentTarget   string   // variable that the mapping being evaluated writes
}

// mappingResult is one variable written by mappings. The two values differ only for nested targets such as "order.id".
type mappingResult struct {
	value feel.Value // to be stored
	// overlay is the value that the element saw before, with the mapped properties replaced. It lets a mapping read
	// order.total after an earlier one has written order.id.
	overlay feel.Value
}

// Lookup implements feel.Variables.
func (m *mappingResults) Lookup(name string) (feel.Value, bool) {
	r, ok := m.byName[name]
	switch {
	case !ok:
		return m.tenantVariables.Lookup(name)
	case m.mergeInto == nil && name != m.currentTarget:
		return r.value, true // a new local variable shadows the outer one completely
	}
	return r.overlay, true
}

// assign sets the variable path[0], or the nested property of it that the rest of path names.
func (m *mappingResults) assign(path []string, value feel.Value) {
	name, properties := path[0], path[1:]
	r, ok := m.byName[name]
	if !ok {
		m.order = append(m.order, name)
		if len(properties) > 0 {
			r.overlay, _ = m.tenantVariables.Lookup(name)
			if m.mergeInto != nil {
				r.value, _ = m.mergeInto.Lookup(name)
			}
		}
	}
	m.byName[name] = mappingResult{withProperty(r.value, properties, value), withProperty(r.overlay, properties, value)}
}

// each calls visit with the JSON of every result. If the results are too large together, it visits none.
func (m *mappingResults) each(visit func(name string, value []byte)) *failure {
	values, size := make([][]byte, len(m.order)), 0
	for i, name := range m.order {
		values[i] = m.byName[name].value.AppendJSON(nil)
		if size += len(values[i]); size > maxDocument {
			return tooHeavy("The results of the mappings")
		}
	}
	for i, name := range m.order {
		visit(name, values[i])
	}
	return nil
}

// withProperty returns base with value at path. Anything on the path that is not a context is replaced by one.
func withProperty(base feel.Value, path []string, value feel.Value) feel.Value {
	if len(path) == 0 {
		return value
	}
	inner, _ := base.Get(path[0])
	return base.With(path[0], withProperty(inner, path[1:], value))
}
