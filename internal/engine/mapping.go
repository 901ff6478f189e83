package engine

import (
	"bytes"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/secret"
)

// applyInputs evaluates the input mappings in model order and stores the results as local variables of n.
// If a mapping fails, no variable is written.
func (vs *Variables) applyInputs(n *Node) *Failure {
	if f := vs.checkRootBytes(n); f != nil {
		return f
	}
	if !hasInputMappings(n.Element) {
		return nil
	}
	return vs.mapInputs(n, n.Element.Inputs, vs.InScope(n.Instance.Key))
}

// reapplyInputs evaluates the input mappings again when an activation is retried, so that the element sees variables
// that were corrected in outer scopes. A target that an operator or a start listener has changed keeps its value.
func (vs *Variables) reapplyInputs(n *Node) *Failure {
	if !hasInputMappings(n.Element) {
		return nil
	}
	var mappings []bpmn.Mapping
	for _, m := range n.Element.Inputs {
		if v := vs.tx.State.Variable(n.Instance.Key, m.Target[0]); v == nil || v.Origin == state.OriginInputMapping {
			mappings = append(mappings, m)
		}
	}
	return vs.mapInputs(n, mappings, variablesBeforeInputs{vs.InScope(n.Instance.Key)})
}

func (vs *Variables) mapInputs(n *Node, mappings []bpmn.Mapping, source originVariables) *Failure {
	results := mappingResults{originVariables: source, inputsOf: n.Element}
	if f := vs.evaluateMappings(mappings, &results); f != nil {
		return f
	}
	f := results.each(func(name string, value []byte) {
		old := vs.local(n, name)
		next := state.Variable{Value: value, Origin: state.OriginInputMapping}
		if old != nil {
			next.BeforeMapping = bytes.Clone(old.UnmappedValue())
		}
		vs.write(n, name, old, next)
	})
	if f != nil {
		return f
	}
	vs.storeSecretBindings(n, &results)
	if len(mappings) == len(n.Element.Inputs) { // otherwise a target has kept an overwritten value
		vs.storeInputDigest(n)
	}
	return nil
}

// variablesBeforeInputs is the view of an element's variables without the results of its input mappings.
type variablesBeforeInputs struct{ ScopeVariables }

// Lookup implements feel.Variables.
func (s variablesBeforeInputs) Lookup(name string) (feel.Value, bool) {
	if v := s.tx.State.Variable(s.scope, name); v != nil && len(v.UnmappedValue()) > 0 {
		return feel.TrustedJSON(v.UnmappedValue()), true
	}
	return s.tx.Variables.InScope(s.tx.Instances.Get(s.scope).Scope).Lookup(name)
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
	return k.storesPayload != nil && k.storesPayload(el)
}

// applyOutputs merges the result of n (from its job, user task, message or called process) into the process instance.
// With output mappings the result stays local and only the mapped variables are propagated.
func (vs *Variables) applyOutputs(n *Node) *Failure {
	hasMappings := len(n.Element.Outputs) > 0 && !kindOf(n.Element).ignoresMappings
	if hasMappings {
		if f := vs.checkRootBytesForOutputs(n); f != nil {
			return f
		}
	}
	result := n.Instance.Payload
	n.Instance.Payload = nil
	switch {
	case hasMappings:
		lastKey := vs.tx.LastKey()
		vs.SetLocals(n, result)
		f := vs.mapOutputs(n)
		if f != nil {
			vs.prepareOutputRetry(n, result, lastKey)
		}
		n.Instance.Inherited = nil
		return f
	case takesEventVariables(n.Element):
		// an error's variables stay local unless they are mapped
		if n.Instance.HasLocals && n.Element.Event != bpmn.ErrorEvent {
			own, f := vs.locals(n)
			if f != nil {
				return f
			}
			vs.propagate(vs.tx.Instances.Parent(n), own)
		}
	case n.Element.Called != nil && !n.Element.Called.PropagateAllChild:
		vs.SetLocals(n, result) // for the end listeners and the output element
	default:
		vs.propagateResult(n, result)
		for _, name := range n.Instance.UnmappedResults {
			vs.setNearest(vs.tx.Instances.Parent(n), name, bytes.Clone(vs.local(n, name).Value))
		}
	}
	return nil
}

// prepareOutputRetry keeps the sources of failed output mappings where an operator can see and correct them. Variables
// with a key above lastKey were created from result. A called process's copy of a variable becomes local only if it
// differs from the outer variable: an equal copy would hide a later correction of the outer variable.
func (vs *Variables) prepareOutputRetry(n *Node, result []byte, lastKey int64) {
	EachField(result, func(name string, _ []byte) {
		if vs.local(n, name).Key > lastKey {
			n.Instance.UnmappedResults = append(n.Instance.UnmappedResults, name)
		}
	})
	EachField(n.Instance.Inherited, func(name string, value []byte) {
		if vs.local(n, name) == nil && !bytes.Equal(vs.lookup(n.Instance.Key, name), value) {
			vs.SetLocal(n, name, value)
		}
	})
}

func (vs *Variables) mapOutputs(n *Node) *Failure {
	target := vs.outputScope(n)
	results := mappingResults{
		originVariables: vs.InScope(n.Instance.Key),
		mergeInto:       vs.InScope(target.Instance.Key),
	}
	if len(n.Instance.Inherited) > 0 {
		results.originVariables = variablesAfterCall{vs.InScope(n.Instance.Key), n.Instance.Inherited}
	}
	if f := vs.evaluateMappings(n.Element.Outputs, &results); f != nil {
		return f
	}
	return results.each(func(name string, value []byte) { vs.setResult(target, name, value) })
}

// variablesAfterCall is the view that the output mappings of a call activity have: its local variables, then the
// child's inherited copies, then the outer scopes.
type variablesAfterCall struct {
	ScopeVariables
	inherited JSONVariables
}

// Lookup implements feel.Variables.
func (s variablesAfterCall) Lookup(name string) (feel.Value, bool) {
	if v, ok := s.inherited.Lookup(name); ok && s.tx.State.Variable(s.scope, name) == nil {
		return v, true
	}
	return s.ScopeVariables.Lookup(name)
}

// propagateResult calls setResult for each field of a JSON object.
func (vs *Variables) propagateResult(n *Node, result []byte) {
	EachField(result, func(name string, value []byte) { vs.setResult(n, name, value) })
}

// setResult propagates a variable of the result of n. A completing multi-instance iteration also keeps a copy if its
// output element reads the variable, because a parallel iteration may overwrite it before the output is collected.
func (vs *Variables) setResult(n *Node, name string, value []byte) {
	if n.Instance.Loop > 0 && n.Instance.Stage > state.Work && outputElementReads(n.Element.Scope, name) {
		if old := vs.local(n, name); old == nil || old.Origin == state.OriginIterationCopy {
			vs.write(n, name, old, state.Variable{Value: value, Origin: state.OriginIterationCopy})
			n = vs.tx.Instances.Parent(n)
		}
	}
	vs.setNearest(n, name, value)
}

// outputElementReads reports whether el is a multi-instance body whose output element reads a variable.
func outputElementReads(el *bpmn.Element, name string) bool {
	return el.Type == bpmn.MultiInstanceBody && el.Loop.OutputElement.Parsed != nil &&
		slices.Contains(el.Loop.OutputElement.Parsed.Variables(), name)
}

// outputScope returns the scope at which the propagation of n's output mappings and end listener variables starts.
// This is the parent scope, except for a process instance, which has none, and for an inner instance of a
// multi-instance activity, which holds the output element variable.
func (vs *Variables) outputScope(n *Node) *Node {
	if n.Element.Scope == nil || n.Element.Scope.Type == bpmn.MultiInstanceBody {
		return n
	}
	return vs.tx.Instances.Parent(n)
}

func (vs *Variables) evaluateMappings(mappings []bpmn.Mapping, results *mappingResults) *Failure {
	results.byName = make(map[string]mappingResult, len(mappings))
	for i := range mappings {
		m := &mappings[i]
		results.currentTarget = m.Target[0]
		r, f := vs.tx.Expressions.evaluateMapping(m, results)
		if f != nil {
			f.Type = ioMappingError
			return f
		}
		results.assign(m.Target, r.Value)
	}
	return nil
}

// mappingResults collects the results of a list of mappings and makes them visible to the mappings that follow.
type mappingResults struct {
	originVariables                // what the element saw before the first mapping
	mergeInto       feel.Variables // holds the objects that nested targets are merged into; nil for input mappings
	byName          map[string]mappingResult
	order           []string // keys of byName, in order of first assignment
	currentTarget   string   // variable that the mapping being evaluated writes

	inputsOf *bpmn.Element    // nil for output mappings
	secrets  []secret.Binding // placeholders in the results so far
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
		return m.originVariables.Lookup(name)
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
			r.overlay, _ = m.originVariables.Lookup(name)
			if m.mergeInto != nil {
				r.value, _ = m.mergeInto.Lookup(name)
			}
		}
	}
	m.byName[name] = mappingResult{withProperty(r.value, properties, value), withProperty(r.overlay, properties, value)}
}

// each calls visit with the JSON of every result. If the results are too large together, it visits none.
func (m *mappingResults) each(visit func(name string, value []byte)) *Failure {
	values, size := make([][]byte, len(m.order)), 0
	for i, name := range m.order {
		values[i] = m.byName[name].value.AppendJSON(nil)
		if size += len(values[i]); size > maxPayloadBytes {
			return payloadTooLarge("The results of the mappings")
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
