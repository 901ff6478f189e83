package engine

import (
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// init registers the element types that this file implements.
func init() {
	register(bpmn.CallActivity, elementKind{behavior: callActivity{}})
}

const calledElementError = "CALLED_ELEMENT_ERROR"

// callActivity runs an instance of another process and waits for its end.
type callActivity struct{ passThrough }

func (callActivity) begin(tx *Tx, n *Node) (bool, *Failure) {
	call := n.Element.Called
	own := tx.Variables.InScope(n.Instance.Key)
	id, f := tx.Expressions.evaluateString(call.ProcessID, own)
	if f != nil {
		return false, f
	}
	m, f := calledModel(tx, n, id)
	if f != nil {
		return false, f
	}
	parent := tx.Instances.Process(n.Instance.Process)
	if parent.Depth+1 > maxCallDepth {
		return false, &Failure{Type: calledElementError, Message: fmt.Sprintf(
			"Call activity '%s' would reach call depth %d, but the limit is %d. Check process '%s' for endless recursion.",
			n.Element.ID, parent.Depth+1, maxCallDepth, id)}
	}
	vars, f := variablesForChild(tx, n)
	if f != nil {
		return false, f
	}
	p := &state.Process{Parent: n.Instance.Process, ParentElement: n.Instance.Key, Depth: parent.Depth + 1,
		Tenant: parent.Tenant, ProcessID: m.Definition.ID, Tags: parent.Tags}
	if p.BusinessID, f = childBusinessID(tx, n); f != nil {
		return false, f
	}
	if f := reserveCalledInstance(tx, n); f != nil {
		return false, f
	}
	child := tx.Lifecycle.createInstance(m, p, n.Instance.Root)
	n.Instance.Called = child.Instance.Key
	tx.Instances.MarkDirty(n.Instance)
	EachField(vars, func(name string, value []byte) {
		tx.Variables.write(child, name, nil, state.Variable{Value: value, Origin: state.OriginParentProcess})
	})
	tx.Lifecycle.startProcess(child, state.Start{Element: int32(m.Process.NoneStart.Index)})
	return true, nil
}

// calledModel returns the process that the call activity n starts.
func calledModel(tx *Tx, n *Node, id string) (*Model, *Failure) {
	def := tx.Definitions.boundProcess(n, id)
	if def == nil {
		return nil, &Failure{Type: calledElementError, Message: fmt.Sprintf(
			"Call activity '%s' calls process '%s'%s, but no such process is deployed. Deploy it and resolve the incident.",
			n.Element.ID, id, describeBinding(n.Element.Called.Binding, n.Element.Called.VersionTag))}
	}
	m := tx.Definitions.ReadableModel(def.Key)
	if m == nil {
		return nil, &Failure{Type: calledElementError, Message: fmt.Sprintf(
			"Call activity '%s' calls process '%s', whose version %d cannot be parsed. "+
				"Deploy the process again and resolve the incident.", n.Element.ID, id, def.Version)}
	}
	if m.Process.NoneStart == nil {
		return nil, &Failure{Type: calledElementError, Message: fmt.Sprintf(
			"Call activity '%s' calls process '%s', which has no none start event. Only a process with one can be called.",
			n.Element.ID, id)}
	}
	return m, nil
}

// variablesForChild returns the initial variables of the called process: all visible ones, or only the mapped inputs.
func variablesForChild(tx *Tx, n *Node) ([]byte, *Failure) {
	if n.Element.Called.PropagateAllParent {
		return tx.Variables.visible(n.Instance.Key, nil)
	}
	return tx.Variables.locals(n)
}

func (callActivity) terminate(tx *Tx, n *Node) bool {
	if n.Instance.Called != 0 {
		tx.Lifecycle.scheduleTermination(n, Step{Op: OpTerminate, Key: n.Instance.Called, Loop: n.terminationFlag()})
		return false
	}
	return true
}

// wantsResult reports whether the call activity el uses the variables that the called process wrote.
func wantsResult(el *bpmn.Element) bool {
	isEndListener := func(l bpmn.Listener) bool { return l.Event == bpmn.ListenerEnd }
	return el.Called != nil && (el.Called.PropagateAllChild || len(el.Outputs) > 0 ||
		el.Scope.Type == bpmn.MultiInstanceBody && el.Scope.Loop.OutputCollection != "" ||
		slices.ContainsFunc(el.Listeners, isEndListener))
}

// inheritedMappingSources returns the value of state.Instance.Inherited for a child of the call activity el.
func inheritedMappingSources(tx *Tx, child *Node, el *bpmn.Element) ([]byte, *Failure) {
	var names []string
	for _, m := range el.Outputs {
		if m.Source.Parsed == nil {
			continue
		}
		for _, name := range m.Source.Parsed.Variables() {
			if v := tx.Variables.local(child, name); v != nil && v.Origin == state.OriginParentProcess {
				names = append(names, name)
			}
		}
	}
	if names == nil {
		return nil, nil
	}
	return tx.Variables.visible(child.Instance.Key, names)
}

// onCalledInstanceEnded continues the call activity whose child process instance has ended.
func onCalledInstanceEnded(tx *Tx, child *Node, p *state.Process, finalState string) {
	releaseCalledInstance(tx, child)
	n := tx.Instances.Node(p.ParentElement)
	if n == nil {
		return
	}
	n.Instance.Called = 0
	tx.Instances.MarkDirty(n.Instance)
	switch {
	case n.Instance.Stage == state.Terminate && tx.Suspensions.IsSuspended(n.Instance.Process):
		tx.Schedule(n.Instance.Root, Step{Op: opFinishTermination, Key: n.Instance.Key})
	case n.Instance.Stage == state.Terminate:
		tx.Lifecycle.finishTermination(n)
	case finalState == stateCompleted:
		n.Instance.Payload, n.Instance.Inherited = child.Instance.Payload, child.Instance.Inherited
		tx.Schedule(n.Instance.Root, Step{Op: opComplete, Key: n.Instance.Key})
	default: // a modification emptied the child, or it threw an event that its suspended parent will catch
		tx.Lifecycle.CountModification(n)
		tx.Schedule(n.Instance.Root, Step{Op: OpTerminate, Key: n.Instance.Key, Loop: child.terminationFlag()})
	}
}
