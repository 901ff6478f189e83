package engine

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// ModifyInstance starts and ends elements of a running process instance: all that it asks for, or on any error nothing. What it starts comes first, so
// that no scope is empty in between.
type ModifyInstance struct {
	Key       int64
	Activate  []Activation
	Move      []Movement
	Terminate []Termination
}

func (c *ModifyInstance) size() (bytes int) {
	for _, a := range c.Activate {
		for _, v := range a.Variables {
			bytes += len(v.Variables)
		}
	}
	return bytes
}

// Activation is an element to start.
type Activation struct {
	ElementID string
	Ancestor  int64 // the scope instance in which, where there may be several; 0: the only one
	Variables []ScopedVariables
}

// ScopedVariables are set before an element starts.
type ScopedVariables struct {
	ScopeID   string // of the element or a scope around it; empty: the process instance
	Variables []byte
}

// Termination is what to end: one element instance, or all of an element.
type Termination struct {
	ElementID string
	Instance  int64
}

// Movement ends one or all instances of an element and starts another for each.
type Movement struct {
	From Termination
	To   Activation
	// Beside starts the new one in the scope of the old, whatever others there are.
	Beside bool
}

// modification is a plan that can be carried out.
type modification struct {
	b        *Batch
	root     *node
	starts   []start
	ends     []*node
	ending   map[int64]bool    // the same, by key
	sweeps   []*sweep          // what is about too many for one command
	open     map[place][]*node // what openIn has found, or carryOut made
	into     []int64           // the scopes into which the last start led, outermost first
	problems []string

	processVariables []byte // JSON object of what the activations planned so far set on the process instance
}

// place is an element in a scope instance.
type place struct {
	scope int64
	el    *bpmn.Element
}

func newModification(b *Batch, root *node) *modification {
	return &modification{b: b, root: root, ending: map[int64]bool{}, open: map[place][]*node{}}
}

type start struct {
	el     *bpmn.Element
	in     *node // the scope instance from which to open what is missing
	before []ScopedVariables
}

func checkInstructions(n int) *Rejection {
	if n > maxInstructions {
		return reject(InvalidArgument, "A command has at most %d instructions, but this one has %d: send the others with further commands.", maxInstructions, n)
	}
	return nil
}

func (c *ModifyInstance) execute(b *Batch, _ Call) (any, *Rejection) {
	if r := checkInstructions(len(c.Activate) + len(c.Move) + len(c.Terminate)); r != nil {
		return nil, r
	}
	n, r := b.open(c.Key)
	if r != nil {
		return nil, r
	}
	if n == nil || n.el.Scope != nil || n.inst.Stage == state.Terminate {
		return nil, reject(NotFound, "No process instance with key %d is active.", c.Key)
	}
	m := newModification(b, n)
	for _, a := range c.Activate {
		m.activate(a, nil)
	}
	for _, mv := range c.Move {
		if m.activationTarget(mv.To.ElementID) == nil { // checked even if the source has no active instance
			continue
		}
		m.instruct(mv.From, &sweep{Moves: true, To: mv.To, Beside: mv.Beside})
	}
	for _, t := range c.Terminate {
		m.instruct(t, &sweep{})
	}
	if parent := b.process(c.Key).Parent; parent != 0 && len(m.starts) == 0 && (m.empties() || m.sweepsAll()) {
		m.problem("Nothing would be left of it, but it was started by a call activity, which waits for it. Modify the process instance %d instead.", parent)
	}
	if len(m.problems) > 0 {
		return nil, reject(InvalidArgument, "Process instance %d was not modified, because of these errors:\n%s", c.Key, strings.Join(m.problems, "\n"))
	}
	b.countModification(n)
	m.carryOut()
	return nil, nil
}

func (m *modification) problem(format string, args ...any) {
	m.problems = append(m.problems, fmt.Sprintf(format, args...))
}

// live lists active instances of an element in a scope instance, at most limit of them. It looks into the scopes on the way only: beside them there may be
// tens of thousands of others.
func (m *modification) live(scope *node, el *bpmn.Element, limit int) (found []*node) {
	way := scopesOf(el)
	m.b.flushInstances()
	for after, more := int64(0), true; more && len(found) < limit; {
		children := m.b.tx.ChildrenFrom(scope.inst.Key, after, maxPiece)
		for _, key := range children {
			switch n := m.b.node(key); {
			case n.inst.Stage == state.Terminate:
			case n.el == el:
				found = append(found, n)
			case slices.Contains(way, n.el):
				found = append(found, m.live(n, el, limit-len(found))...)
			}
			if len(found) >= limit {
				return found
			}
		}
		if more = len(children) == maxPiece; more {
			after = children[maxPiece-1]
		}
	}
	return found
}

// sources lists the element instances that an instruction is about.
func (m *modification) sources(t Termination) (out []*node) {
	if t.Instance != 0 {
		if n := m.liveKey(t.Instance); n != nil && n != m.root {
			out = append(out, n)
		}
	} else if el := m.root.m.process.ByID(t.ElementID); el != nil && el.Scope != nil {
		out = m.live(m.root, el, maxAtOnce+1)
	}
	switch {
	case out != nil:
	case t.Instance != 0:
		m.problem("No element instance with key %d is active in this process instance.", t.Instance)
	case m.root.m.process.ByID(t.ElementID) == nil:
		m.problem("The process has no element with id '%s'.", t.ElementID)
	case m.root.m.process.ByID(t.ElementID).Scope == nil:
		m.problem("'%s' is the id of the process, not of an element. Cancel the process instance instead.", t.ElementID)
	}
	return out
}

func (m *modification) end(n *node) {
	if !m.ending[n.inst.Key] {
		m.ending[n.inst.Key] = true
		m.ends = append(m.ends, n)
	}
}

// activationTarget returns the element with the given id. If it cannot be activated, it records why and returns nil.
func (m *modification) activationTarget(id string) *bpmn.Element {
	switch el := m.root.m.process.ByID(id); {
	case el == nil || el.Scope == nil:
		m.problem("The process has no element with id '%s' that could be activated.", id)
	case el.Type == bpmn.StartEvent || el.Type == bpmn.BoundaryEvent:
		m.problem("Element '%s' cannot be activated: a %s is not supported. Choose the element behind it.", id, el.Type)
	case el.Type == bpmn.AdHocInnerInstance:
		m.problem("Element '%s' cannot be activated: it comes with each activity that is activated in '%s'. "+
			"Choose one of these.", id, el.Scope.ID)
	case el.AfterEventGateway:
		m.problem("Element '%s' cannot be activated: it follows an event-based gateway. Choose the gateway.", id)
	default:
		return el
	}
	return nil
}

// activate plans the activation of an element below the scope instance in, which may be nil.
func (m *modification) activate(a Activation, in *node) {
	el := m.activationTarget(a.ElementID)
	if el == nil {
		return
	}
	if a.Ancestor != 0 {
		if in = m.liveKey(a.Ancestor); in == nil || !slices.Contains(scopesOf(el), in.el) {
			m.problem("Element '%s' cannot be activated in %d: that is no active scope around it.", el.ID, a.Ancestor)
			return
		}
	}
	if in == nil {
		in = m.root
	}
	for !slices.Contains(scopesOf(el), in.el) { // the target is further out than the source
		in = m.b.parent(in)
	}
	if m.reachable(el, in, a.Variables) && m.variablesFit(el, a.Variables) {
		m.starts = append(m.starts, start{el, in, a.Variables})
		m.processVariables = overDocument(m.processVariables, variablesFor(m.root.el, a.Variables))
	}
}

func (m *modification) liveKey(key int64) *node {
	if key == m.root.inst.Key {
		return m.root
	}
	if i := m.b.instance(key); i == nil || i.Process != m.root.inst.Key || i.Stage == state.Terminate {
		return nil
	}
	return m.b.node(key)
}

// scopesOf lists the scopes around an element, the process first.
func scopesOf(el *bpmn.Element) (out []*bpmn.Element) {
	for s := el.Scope; s != nil; s = s.Scope {
		out = append(out, s)
	}
	slices.Reverse(out)
	return out
}

// reachable checks that there is one way only from a scope instance down to an element.
func (m *modification) reachable(el *bpmn.Element, in *node, vars []ScopedVariables) bool {
	scopes := scopesOf(el)
	at := in
	if !m.takes(el, at) {
		return false
	}
	for _, s := range scopes[slices.Index(scopes, in.el)+1:] {
		if s.Type == bpmn.MultiInstanceBody {
			m.problem("Element '%s' cannot be activated: it is inside the multi-instance element '%s'. Name the instance of it in which to do so.", el.ID, s.ID)
			return false
		}
		var open []*node
		if at != nil && !startsNewInnerInstance(s, el) {
			open = m.openIn(at, s)
		}
		if len(open) > 1 {
			m.problem("Element '%s' cannot be activated: several instances of its scope '%s' are active. Name the one in which to do so.", el.ID, s.ID)
			return false
		}
		if at = nil; len(open) == 1 {
			if at, in = open[0], open[0]; !m.takes(el, at) {
				return false
			}
			continue
		}
		own, outer := m.plannedVariables(in, s, vars), m.plannedVariables(in, s.Scope, vars)
		if _, f := m.b.evaluateCatchesIn(s, own, outer); f != nil {
			m.problem("Element '%s' cannot be activated: its scope '%s' cannot wait for its events. %s",
				el.ID, s.ID, f.Message)
			return false
		}
	}
	return true
}

// plannedVariables returns the variables that an instance of scope will see once vars are set. innermost is the
// innermost instance that exists already of scope or of a scope around it.
func (m *modification) plannedVariables(innermost *node, scope *bpmn.Element, vars []ScopedVariables) feel.Variables {
	var doc []byte
	for _, s := range append(scopesOf(scope), scope) {
		if s.Scope == nil { // earlier instructions are applied first
			doc = m.processVariables
		}
		doc = overDocument(doc, variablesFor(s, vars))
	}
	return overlayVariables{scopeVariables{m.b, innermost.inst.Key}, doc}
}

// overlayVariables are the variables of a scope, overridden by those of a JSON object.
type overlayVariables struct {
	scopeVariables
	overrides documentVariables
}

// Lookup implements feel.Variables.
func (o overlayVariables) Lookup(name string) (feel.Value, bool) {
	if v, ok := o.overrides.Lookup(name); ok {
		return v, true
	}
	return o.scopeVariables.Lookup(name)
}

// openIn lists instances of a sub-process in a scope instance: the only one, or two of several. It looks once for all that an instruction moves, as it may
// have to look at every neighbour.
func (m *modification) openIn(scope *node, el *bpmn.Element) []*node {
	at := place{scope.inst.Key, el}
	found, known := m.open[at]
	if known {
		return found
	}
	for _, key := range m.into {
		if i := m.b.instance(key); i != nil && i.Scope == at.scope && takesTokens(m.b.node(key)) && m.b.node(key).el == el {
			found = []*node{m.b.node(key)}
		}
	}
	if found == nil {
		found = m.live(scope, el, 2)
	}
	m.open[at] = found
	return found
}

func (m *modification) takes(el *bpmn.Element, scope *node) bool {
	if !takesTokens(scope) {
		m.problem("Element '%s' cannot be activated: its scope '%s' is just being entered or left. Try again when that is over.", el.ID, scope.el.ID)
		return false
	}
	return true
}

// empties tells whether nothing is left of the process instance when all is ended that is to end. Scopes that this empties end too.
func (m *modification) empties() bool {
	gone := map[int64]int32{}
	for _, n := range m.ends {
		for n.inst.Scope != 0 {
			scope := m.b.parent(n)
			if gone[scope.inst.Key]++; gone[scope.inst.Key] < scope.inst.Tokens || m.ending[scope.inst.Key] {
				break
			}
			n = scope
		}
	}
	return len(m.ends) > 0 && gone[m.root.inst.Key] == m.root.inst.Tokens
}

func (m *modification) variablesFit(el *bpmn.Element, vars []ScopedVariables) bool {
	for _, v := range vars {
		if v.ScopeID != "" && v.ScopeID != el.ID && !slices.ContainsFunc(scopesOf(el), func(s *bpmn.Element) bool { return s.ID == v.ScopeID }) {
			m.problem("Variables cannot be set at '%s': it is neither '%s' nor a scope around it.", v.ScopeID, el.ID)
			return false
		}
	}
	return true
}

// carryOut opens the scopes that are missing and starts the elements, then ends what is to end.
func (m *modification) carryOut() {
	b := m.b
	for _, s := range m.starts {
		scopes := scopesOf(s.el)
		at := s.in
		for outer := at; outer != nil; outer = b.parent(outer) {
			if outer.el.Type != bpmn.MultiInstanceBody { // its id names the inner instance
				b.setLocals(outer, variablesFor(outer.el, s.before))
			}
		}
		m.into = nil
		for _, scope := range scopes[slices.Index(scopes, s.in.el)+1:] {
			vars := variablesFor(scope, s.before)
			if open := m.openIn(at, scope); len(open) > 0 && !startsNewInnerInstance(scope, s.el) {
				at = open[0]
				b.setLocals(at, vars)
			} else {
				at = b.makeScope(at, scope, vars)
				m.open[place{at.inst.Scope, scope}] = []*node{at}
			}
			m.into = append(m.into, at.inst.Key)
		}
		own := variablesFor(s.el, s.before)
		at.inst.Tokens++
		b.put(at.inst)
		b.push(at.inst.Root, step{Op: opActivate, Key: at.inst.Key, Element: int32(s.el.Index), Data: own, Loop: ownVariables})
	}
	for _, w := range m.sweeps {
		b.push(m.root.inst.Root, step{Op: opSweep, Key: m.root.inst.Key, load: w})
	}
	for _, n := range m.ends {
		b.push(m.root.inst.Root, step{Op: opTerminate, Key: n.inst.Key, Loop: unasked})
	}
}

// variablesFor merges the entries of vars that name el as their scope into one JSON object; nil if there are none.
func variablesFor(el *bpmn.Element, vars []ScopedVariables) (doc []byte) {
	for _, v := range vars {
		if v.ScopeID == el.ID || v.ScopeID == "" && el.Scope == nil {
			doc = overDocument(doc, v.Variables)
		}
	}
	return doc
}
