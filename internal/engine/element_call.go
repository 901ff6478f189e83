package engine

import (
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

func init() {
	register(bpmn.CallActivity, kind{behavior: callActivity{}})
}

const calledElementError = "CALLED_ELEMENT_ERROR"

// callActivity runs an instance of another process and waits for its end.
type callActivity struct{ passing }

func (callActivity) begin(b *Batch, n *node) (bool, *failure) {
	call := n.el.Called
	own := scopeVariables{b, n.inst.Key}
	id, f := b.evaluateText(call.ProcessID, own)
	if f != nil {
		return false, f
	}
	m, f := b.calledModel(n, id)
	if f != nil {
		return false, f
	}
	parent := b.process(n.inst.Process)
	if parent.Depth+1 > maxCallDepth {
		return false, &failure{Type: calledElementError, Message: fmt.Sprintf(
			"Call activity '%s' would be call number %d above one another; at most %d are allowed. Is process '%s' calling itself without end?",
			n.el.ID, parent.Depth+1, maxCallDepth, id)}
	}
	vars, f := b.variablesForChild(n)
	if f != nil {
		return false, f
	}
	p := &state.Process{Parent: n.inst.Process, ParentElement: n.inst.Key, Depth: parent.Depth + 1,
		Tenant: parent.Tenant, ProcessID: m.def.ID, Tags: parent.Tags}
	child := b.createInstance(m, p, n.inst.Root)
	n.inst.Called = child.inst.Key
	b.put(n.inst)
	eachEntry(vars, func(name string, value []byte) {
		b.writeVariable(child, name, nil, state.Variable{Value: value, Origin: state.OriginParentProcess})
	})
	b.startProcess(child, state.Start{Element: int32(m.process.NoneStart.Index)})
	return true, nil
}

// calledModel finds the process to call.
func (b *Batch) calledModel(n *node, id string) (*model, *failure) {
	def := b.boundDefinition(n, id)
	if def == nil {
		return nil, &failure{Type: calledElementError, Message: fmt.Sprintf(
			"Call activity '%s' calls process '%s'%s, but no such process is deployed. Deploy it and resolve the incident.",
			n.el.ID, id, bindingText(n.el.Called.Binding, n.el.Called.VersionTag))}
	}
	m := b.readable(def.Key)
	if m == nil {
		return nil, &failure{Type: calledElementError, Message: fmt.Sprintf(
			"Call activity '%s' calls process '%s', whose version %d cannot be read any more. Deploy the process anew and resolve the incident.", n.el.ID, id, def.Version)}
	}
	if m.process.NoneStart == nil {
		return nil, &failure{Type: calledElementError, Message: fmt.Sprintf(
			"Call activity '%s' calls process '%s', which has no none start event. Only a process with one can be called.", n.el.ID, id)}
	}
	return m, nil
}

func (b *Batch) boundDefinition(n *node, id string) *state.Definition {
	tenant := n.m.def.TenantID
	switch n.el.Called.Binding {
	case bpmn.BindingVersionTag:
		return b.tx.DefinitionTagged(tenant, id, n.el.Called.VersionTag)
	case bpmn.BindingDeployment:
		return b.definitionOfDeployment(tenant, id, n.m.def.DeploymentKey)
	}
	return b.tx.DefinitionVersion(tenant, id, -1)
}

func bindingText(binding bpmn.Binding, tag string) string {
	switch binding {
	case bpmn.BindingVersionTag:
		return fmt.Sprintf(" with version tag '%s'", tag)
	case bpmn.BindingDeployment:
		return " of its own deployment"
	}
	return ""
}

// variablesForChild is what the called process starts with: everything visible, or what the input mappings made.
func (b *Batch) variablesForChild(n *node) ([]byte, *failure) {
	if n.el.Called.PropagateAllParent {
		return b.visible(n.inst.Key, nil)
	}
	return b.localVariables(n)
}

func (callActivity) terminate(b *Batch, n *node) bool {
	if n.inst.Called != 0 {
		b.push(n.inst.Root, step{Op: opTerminate, Key: n.inst.Called, Loop: n.howToEnd()})
		return false
	}
	return true
}

// wantsResult reports whether the call activity el uses the variables that the called process wrote.
func wantsResult(el *bpmn.Element) bool {
	isEndListener := func(l bpmn.Listener) bool { return l.Event == bpmn.ListenerEnd }
	return el.Called != nil &&
		(el.Called.PropagateAllChild || len(el.Outputs) > 0 || slices.ContainsFunc(el.Listeners, isEndListener))
}

// childEnded takes a called process instance's end up in the call activity.
func (b *Batch) childEnded(child *node, p *state.Process, how string) {
	n := b.node(p.ParentElement)
	if n == nil {
		return
	}
	n.inst.Called = 0
	b.put(n.inst)
	switch {
	case n.inst.Stage == state.Terminate:
		b.terminated(n)
	case how == stateCompleted:
		n.inst.TriggerVars = child.inst.TriggerVars
		b.push(n.inst.Root, step{Op: opComplete, Key: n.inst.Key})
	default: // a child ends only with its call activity; of this one a modification has left nothing, and so of what waits for it
		b.countModification(n)
		b.push(n.inst.Root, step{Op: opTerminate, Key: n.inst.Key, Loop: child.howToEnd()})
	}
}
