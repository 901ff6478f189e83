package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Created is the response to CreateInstance.
type Created struct {
	Key           int64
	DefinitionKey int64
	ProcessID     string
	Version       int32
	Tenant        string
	Tags          []string
	BusinessID    string
	Variables     []byte // JSON object; nil unless the result was awaited
}

func createdReply(n *Node, p *state.Process) *Created {
	return &Created{
		Key:           n.Instance.Key,
		DefinitionKey: n.Model.Definition.Key,
		ProcessID:     n.Model.Definition.ID,
		Version:       n.Model.Definition.Version,
		Tenant:        p.Tenant,
		Tags:          p.Tags,
		BusinessID:    p.BusinessID,
	}
}

// createInstance creates a process instance without tokens. root is 0 unless a call activity creates it.
func (lc *Lifecycle) createInstance(m *Model, p *state.Process, root int64) *Node {
	p.Key = lc.tx.NewKey()
	if root == 0 {
		root = p.Key
		lc.tx.metrics.usage(p.Tenant).ProcessInstances++
		countRootInstance(lc.tx, p)
		if p.BusinessID != "" && p.BusinessIDPartition == 0 {
			lc.tx.State.BusinessIDs.Add(p.ScopedBusinessID(), p.Key)
		}
	}
	inst := &state.Instance{
		Key:        p.Key,
		Process:    p.Key,
		Root:       root,
		Definition: m.Definition.Key,
		Stage:      state.Work,
		StartedAt:  lc.tx.now,
	}
	lc.tx.Instances.add(inst)
	lc.tx.Instances.PutProcess(p)
	lc.tx.State.AddToDefinition(m.Definition.Key, p.Key)
	n := &Node{inst, m.Process.Root, m}
	lc.tx.metrics.countElement(n.Element, elementActivated)
	lc.tx.Records.emitProcessInstance(n, p, StateActive, 0)
	lc.tx.Records.AddEvent(record.Created)
	return n
}

// startElement adds a token to a scope and schedules the activation of an element.
func (lc *Lifecycle) startElement(scope *Node, element int32, vars []byte) {
	scope.Instance.Tokens++
	lc.tx.Instances.MarkDirty(scope.Instance)
	lc.tx.Schedule(scope.Instance.Root, Step{Op: OpActivate, Key: scope.Instance.Key, Element: element, Data: vars})
}

// startNested starts an element, first creating missing instances of the sub-processes around it.
func (lc *Lifecycle) startNested(root *Node, el *bpmn.Element) {
	var path []*bpmn.Element
	for s := el.Scope; s.Scope != nil; s = s.Scope {
		path = append(path, s)
	}
	scope := root
	for i := len(path) - 1; i >= 0; i-- {
		if StartsNewInnerInstance(path[i], el) {
			scope = lc.CreateScope(scope, path[i], nil)
		} else {
			scope = lc.findOrCreateScope(scope, path[i])
		}
	}
	lc.startElement(scope, int32(el.Index), nil)
}

// findOrCreateScope returns an active instance of the sub-process el in parent, creating one if necessary.
func (lc *Lifecycle) findOrCreateScope(parent *Node, el *bpmn.Element) *Node {
	for _, key := range lc.tx.Instances.Children(parent.Instance.Key) {
		if n := lc.tx.Instances.Node(key); n.Element == el && AcceptsTokens(n) {
			return n
		}
	}
	return lc.CreateScope(parent, el, nil)
}

// CreateScope creates an active instance of el with the local variables vars, without running its start event.
func (lc *Lifecycle) CreateScope(parent *Node, el *bpmn.Element, vars []byte) *Node {
	parent.Instance.Tokens++
	lc.tx.Instances.MarkDirty(parent.Instance)
	inst := &state.Instance{
		Key:        lc.tx.NewKey(),
		Process:    parent.Instance.Process,
		Root:       parent.Instance.Root,
		Definition: parent.Instance.Definition,
		Element:    int32(el.Index),
		Scope:      parent.Instance.Key,
		Stage:      state.Work,
		StartedAt:  lc.tx.now,
	}
	lc.tx.Instances.add(inst)
	n := &Node{inst, el, parent.Model}
	lc.tx.metrics.countElement(n.Element, elementActivated)
	lc.tx.Records.EmitInstance(n, StateActive)
	lc.tx.Records.AddEvent(record.Created)
	initAdHocVariables(lc.tx, n)
	lc.tx.Variables.SetLocals(n, vars)
	lc.subscribeScope(n)
	return n
}

// subscribeScope opens the subscriptions of a scope that skipped its start event. The command has already checked that
// they can be evaluated.
func (lc *Lifecycle) subscribeScope(n *Node) {
	if catches, f := lc.tx.Subscriptions.evaluateAll(n); f == nil {
		lc.tx.Subscriptions.Open(n, catches)
	}
}

// terminatesAfter reports whether a runtime instruction terminates the process instance after the element of n.
func (lc *Lifecycle) terminatesAfter(n *Node) bool {
	p := lc.tx.Instances.Process(n.Instance.Process)
	for _, el := range p.TerminateAfter {
		if el == n.Instance.Element {
			return true
		}
	}
	return false
}

// replyWithResult responds to a CreateInstance that awaits the end of the process instance.
func replyWithResult(tx *Tx, n *Node, p *state.Process, finalState string) {
	if p.Request == 0 {
		return
	}
	if finalState != stateCompleted {
		tx.Reply(p.Request, nil, Reject(InvalidState, "Process instance %d was terminated before it completed.", p.Key))
		return
	}
	reply := createdReply(n, p)
	reply.Variables = n.Instance.Payload
	tx.Reply(p.Request, reply, nil)
}
