package modification

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// activationTarget returns the element with the given id. If it cannot be activated, it records why and returns nil.
func (m *plan) activationTarget(id string) *bpmn.Element {
	switch el := m.root.Model.Process.ByID(id); {
	case el == nil || el.Scope == nil:
		m.addProblem("The process has no element with id '%s' that could be activated.", id)
	case el.Type == bpmn.StartEvent || el.Type == bpmn.BoundaryEvent:
		m.addProblem("Element '%s' cannot be activated: a %s is not supported. Choose the element that follows it.",
			id, el.Type)
	case el.Type == bpmn.AdHocInnerInstance:
		m.addProblem("Element '%s' cannot be activated: it is created automatically for each activity of '%s'. "+
			"Activate one of those activities.", id, el.Scope.ID)
	case el.AfterEventGateway:
		m.addProblem("Element '%s' cannot be activated: it follows an event-based gateway. Choose the gateway.", id)
	default:
		return el
	}
	return nil
}

// activate plans the activation of an element below the scope instance in, which may be nil.
func (m *plan) activate(a Activation, in *engine.Node) {
	el := m.activationTarget(a.ElementID)
	if el == nil {
		return
	}
	if a.Ancestor != 0 {
		if in = m.activeByKey(a.Ancestor); in == nil || !slices.Contains(scopesOf(el), in.Element) {
			m.addProblem("Element '%s' cannot be activated in %d: that is not an active enclosing scope.", el.ID, a.Ancestor)
			return
		}
	}
	if in == nil {
		in = m.root
	}
	for !slices.Contains(scopesOf(el), in.Element) { // the target is outside the source's scope
		in = m.tx.Instances.Parent(in)
	}
	if m.checkScopePath(el, in, a.Variables) && m.checkVariableScopes(el, a.Variables) {
		m.activations = append(m.activations, plannedActivation{el, in, a.Variables})
		engine.EachField(variablesFor(m.root.Element, a.Variables), func(name string, value []byte) {
			m.processVariables[name] = value
		})
	}
}

// activeByKey returns an active element instance of the modified process instance, or nil.
func (m *plan) activeByKey(key int64) *engine.Node {
	if key == m.root.Instance.Key {
		return m.root
	}
	if i := m.tx.Instances.Get(key); i == nil || i.Process != m.root.Instance.Key || i.Stage == state.Terminate {
		return nil
	}
	return m.tx.Instances.Node(key)
}

// scopesOf returns the scopes that enclose el, outermost first.
func scopesOf(el *bpmn.Element) (out []*bpmn.Element) {
	for s := el.Scope; s != nil; s = s.Scope {
		out = append(out, s)
	}
	slices.Reverse(out)
	return out
}

// checkScopePath reports whether each scope between in and el has one usable instance or can be created. Otherwise it
// records a problem.
func (m *plan) checkScopePath(el *bpmn.Element, in *engine.Node, vars []ScopedVariables) bool {
	scopes := scopesOf(el)
	at := in
	if !m.checkAcceptsTokens(el, at) {
		return false
	}
	for _, s := range scopes[slices.Index(scopes, in.Element)+1:] {
		if s.Type == bpmn.MultiInstanceBody {
			m.addProblem("Element '%s' cannot be activated: it is inside the multi-instance element '%s'. "+
				"Select an inner instance with 'ancestorElementInstanceKey'.", el.ID, s.ID)
			return false
		}
		var open []*engine.Node
		if at != nil && !engine.StartsNewInnerInstance(s, el) {
			open = m.activeScopesIn(at, s)
		}
		if len(open) > 1 {
			m.addProblem("Element '%s' cannot be activated: several instances of its scope '%s' are active. "+
				"Select one with 'ancestorElementInstanceKey'.", el.ID, s.ID)
			return false
		}
		if at = nil; len(open) == 1 {
			if at, in = open[0], open[0]; !m.checkAcceptsTokens(el, at) {
				return false
			}
			continue
		}
		own, outer := m.plannedVariables(in, s, vars), m.plannedVariables(in, s.Scope, vars)
		if _, f := m.tx.Subscriptions.EvaluateAllWith(s, own, outer); f != nil {
			m.addProblem("Element '%s' cannot be activated: its scope '%s' cannot subscribe to its events. %s",
				el.ID, s.ID, f.Message)
			return false
		}
	}
	return true
}

// plannedVariables returns the variables that an instance of scope will see once vars are set. innermost is the
// innermost instance that already exists of scope or of a scope around it.
func (m *plan) plannedVariables(innermost *engine.Node, scope *bpmn.Element, vars []ScopedVariables) feel.Variables {
	var objects [][]byte
	for _, s := range append(scopesOf(scope), scope) {
		objects = append(objects, variablesFor(s, vars))
	}
	existing := m.tx.Variables.InScope(innermost.Instance.Key)
	return overlayVariables{existing, m.processVariables, engine.MergeObjects(objects...)}
}

// overlayVariables are the variables of a scope, overridden by those that a modification sets.
type overlayVariables struct {
	engine.ScopeVariables
	earlier   map[string][]byte    // from earlier instructions
	overrides engine.JSONVariables // from the current instruction
}

// Lookup implements feel.Variables.
func (o overlayVariables) Lookup(name string) (feel.Value, bool) {
	if v, ok := o.overrides.Lookup(name); ok {
		return v, true
	}
	if raw, ok := o.earlier[name]; ok {
		return feel.TrustedJSON(raw), true
	}
	return o.ScopeVariables.Lookup(name)
}

// activeScopesIn returns up to two active instances of the sub-process el in scope. The result is cached, because
// finding it may scan all children.
func (m *plan) activeScopesIn(scope *engine.Node, el *bpmn.Element) []*engine.Node {
	at := scopedElement{scope.Instance.Key, el}
	found, known := m.activeScopes[at]
	if known {
		return found
	}
	for _, key := range m.lastScopePath {
		if i := m.tx.Instances.Get(key); i != nil && i.Scope == at.scope && engine.AcceptsTokens(m.tx.Instances.Node(key)) &&
			m.tx.Instances.Node(key).Element == el {
			found = []*engine.Node{m.tx.Instances.Node(key)}
		}
	}
	if found == nil {
		found = m.activeInstances(scope, el, 2)
	}
	m.activeScopes[at] = found
	return found
}

func (m *plan) checkAcceptsTokens(el *bpmn.Element, scope *engine.Node) bool {
	if !engine.AcceptsTokens(scope) {
		m.addProblem("Element '%s' cannot be activated: its scope '%s' is starting or ending. Try again later.",
			el.ID, scope.Element.ID)
		return false
	}
	return true
}

func (m *plan) checkVariableScopes(el *bpmn.Element, vars []ScopedVariables) bool {
	for _, v := range vars {
		if v.ScopeID != "" && v.ScopeID != el.ID && !slices.ContainsFunc(scopesOf(el), func(s *bpmn.Element) bool {
			return s.ID == v.ScopeID
		}) {
			m.addProblem("Variables cannot be set at '%s': it is neither '%s' nor an enclosing scope.", v.ScopeID, el.ID)
			return false
		}
	}
	return true
}
