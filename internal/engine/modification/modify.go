package modification

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// ModifyInstance activates and terminates elements of a process instance. If any instruction is invalid, none is
// applied. Activations run first, so that no scope becomes empty in between.
type ModifyInstance struct {
	Key       int64
	Activate  []Activation
	Move      []Movement
	Terminate []Termination
}

// Activation is an instruction to activate an element.
type Activation struct {
	ElementID string
	Ancestor  int64 // key of the scope instance to use; 0 if it is unambiguous
	Variables []ScopedVariables
}

// ScopedVariables are variables to set before an element is activated.
type ScopedVariables struct {
	ScopeID   string // id of the element or of an enclosing scope; empty for the process
	Variables []byte
}

// Termination selects one element instance by key, or all instances of an element.
type Termination struct {
	ElementID string
	Instance  int64
}

// Movement terminates the selected instances and activates the target once for each.
type Movement struct {
	From Termination
	To   Activation
	// UseSourceScope activates the target below the nearest ancestor of the source that encloses the target.
	UseSourceScope bool
}

// plan collects and validates the effects of a modification before they are applied.
type plan struct {
	tx            *engine.Tx
	root          *engine.Node
	activations   []plannedActivation
	terminations  []*engine.Node
	isTerminated  map[int64]bool                   // keys of terminations
	bulk          []*BulkInstruction               // instructions that match too many instances for one command
	activeScopes  map[scopedElement][]*engine.Node // cache of activeScopesIn, including scopes that apply created
	lastScopePath []int64                          // scopes of the last activation, outermost first
	problems      []string

	processVariables map[string][]byte // the variables that the activations planned so far set on the process instance
}

// scopedElement identifies an element within one scope instance.
type scopedElement struct {
	scope int64
	el    *bpmn.Element
}

func newPlan(tx *engine.Tx, root *engine.Node) *plan {
	return &plan{tx: tx, root: root, isTerminated: map[int64]bool{}, processVariables: map[string][]byte{},
		activeScopes: map[scopedElement][]*engine.Node{}}
}

type plannedActivation struct {
	el        *bpmn.Element
	ancestor  *engine.Node // existing scope instance below which missing scopes are created
	variables []ScopedVariables
}

// Execute implements engine.Command.
func (c *ModifyInstance) Execute(tx *engine.Tx, _ engine.Call) (any, *engine.Rejection) {
	if r := engine.CheckInstructionCount(len(c.Activate) + len(c.Move) + len(c.Terminate)); r != nil {
		return nil, r
	}
	n, r := tx.Instances.ForCommand(c.Key)
	if r != nil {
		return nil, r
	}
	if n == nil || n.Element.Scope != nil || n.Instance.Stage == state.Terminate {
		return nil, engine.Reject(engine.NotFound, "No process instance with key %d is active.", c.Key)
	}
	m := newPlan(tx, n)
	for _, a := range c.Activate {
		m.activate(a, nil)
	}
	for _, mv := range c.Move {
		if m.activationTarget(mv.To.ElementID) == nil { // checked even if the source has no active instance
			continue
		}
		m.addInstruction(mv.From, &BulkInstruction{IsMove: true, To: mv.To, UseSourceScope: mv.UseSourceScope})
	}
	for _, t := range c.Terminate {
		m.addInstruction(t, &BulkInstruction{})
	}
	if parent := tx.Instances.Process(c.Key).Parent; parent != 0 && len(m.activations) == 0 &&
		(m.emptiesInstance() || m.bulkEmptiesInstance()) {
		m.addProblem("The modification would terminate a process instance that a call activity started. "+
			"Modify the process instance %d instead.", parent)
	}
	if len(m.problems) > 0 {
		return nil, engine.Reject(engine.InvalidArgument,
			"Process instance %d was not modified, because of these errors:\n%s", c.Key, strings.Join(m.problems, "\n"))
	}
	tx.Lifecycle.CountModification(n)
	m.apply()
	return nil, nil
}

func (m *plan) addProblem(format string, args ...any) {
	m.problems = append(m.problems, fmt.Sprintf(format, args...))
}

// activeInstances returns up to limit active instances of el below scope. It descends only into scopes that enclose el.
func (m *plan) activeInstances(scope *engine.Node, el *bpmn.Element, limit int) (found []*engine.Node) {
	enclosing := scopesOf(el)
	m.tx.Instances.Flush()
	for after, more := int64(0), true; more && len(found) < limit; {
		children := m.tx.State.ChildrenAfter(scope.Instance.Key, after, engine.MaxChunk)
		for _, key := range children {
			switch n := m.tx.Instances.Node(key); {
			case n.Instance.Stage == state.Terminate:
			case n.Element == el:
				found = append(found, n)
			case slices.Contains(enclosing, n.Element):
				found = append(found, m.activeInstances(n, el, limit-len(found))...)
			}
			if len(found) >= limit {
				return found
			}
		}
		if more = len(children) == engine.MaxChunk; more {
			after = children[engine.MaxChunk-1]
		}
	}
	return found
}

// resolveSources returns the element instances that t selects, at most one more than engine.MaxInlineInstances.
func (m *plan) resolveSources(t Termination) (out []*engine.Node) {
	if t.Instance != 0 {
		if n := m.activeByKey(t.Instance); n != nil && n != m.root {
			out = append(out, n)
		}
	} else if el := m.root.Model.Process.ByID(t.ElementID); el != nil && el.Scope != nil {
		out = m.activeInstances(m.root, el, engine.MaxInlineInstances+1)
	}
	switch {
	case out != nil:
	case t.Instance != 0:
		m.addProblem("No element instance with key %d is active in this process instance.", t.Instance)
	case m.root.Model.Process.ByID(t.ElementID) == nil:
		m.addProblem("The process has no element with id '%s'.", t.ElementID)
	case m.root.Model.Process.ByID(t.ElementID).Scope == nil:
		m.addProblem("'%s' is the id of the process, not of an element. Cancel the process instance instead.", t.ElementID)
	}
	return out
}

func (m *plan) terminate(n *engine.Node) {
	if !m.isTerminated[n.Instance.Key] {
		m.isTerminated[n.Instance.Key] = true
		m.terminations = append(m.terminations, n)
	}
}

// emptiesInstance reports whether the planned terminations leave the process instance without tokens.
func (m *plan) emptiesInstance() bool {
	gone := map[int64]int32{}
	for _, n := range m.terminations {
		for n.Instance.Scope != 0 {
			scope := m.tx.Instances.Parent(n)
			if gone[scope.Instance.Key]++; gone[scope.Instance.Key] < scope.Instance.Tokens ||
				m.isTerminated[scope.Instance.Key] {
				break
			}
			n = scope
		}
	}
	return len(m.terminations) > 0 && gone[m.root.Instance.Key] == m.root.Instance.Tokens
}

// apply creates missing scopes and schedules the activations, followed by the terminations.
func (m *plan) apply() {
	tx := m.tx
	for _, s := range m.activations {
		scopes := scopesOf(s.el)
		at := s.ancestor
		for outer := at; outer != nil; outer = tx.Instances.Parent(outer) {
			if outer.Element.Type != bpmn.MultiInstanceBody { // its id names the inner instance
				tx.Variables.SetLocals(outer, variablesFor(outer.Element, s.variables))
			}
		}
		m.lastScopePath = nil
		for _, scope := range scopes[slices.Index(scopes, s.ancestor.Element)+1:] {
			vars := variablesFor(scope, s.variables)
			if open := m.activeScopesIn(at, scope); len(open) > 0 && !engine.StartsNewInnerInstance(scope, s.el) {
				at = open[0]
				tx.Variables.SetLocals(at, vars)
			} else {
				at = tx.Lifecycle.CreateScope(at, scope, vars)
				m.activeScopes[scopedElement{at.Instance.Scope, scope}] = []*engine.Node{at}
			}
			m.lastScopePath = append(m.lastScopePath, at.Instance.Key)
		}
		own := variablesFor(s.el, s.variables)
		at.Instance.Tokens++
		tx.Instances.MarkDirty(at.Instance)
		tx.Schedule(at.Instance.Root, engine.Step{
			Op:      engine.OpActivate,
			Key:     at.Instance.Key,
			Element: int32(s.el.Index),
			Data:    own,
			Loop:    engine.FlagLocalVariables,
		})
	}
	for _, w := range m.bulk {
		tx.Schedule(m.root.Instance.Root, engine.Step{Op: engine.OpModify, Key: m.root.Instance.Key, Payload: w})
	}
	for _, n := range m.terminations {
		tx.Schedule(m.root.Instance.Root, engine.Step{Op: engine.OpTerminate, Key: n.Instance.Key, Loop: engine.FlagForced})
	}
}

// variablesFor merges the entries of vars that name el as their scope into one JSON object; nil if there are none.
func variablesFor(el *bpmn.Element, vars []ScopedVariables) []byte {
	var objects [][]byte
	for _, v := range vars {
		if v.ScopeID == el.ID || v.ScopeID == "" && el.Scope == nil {
			objects = append(objects, v.Variables)
		}
	}
	return engine.MergeObjects(objects...)
}
