package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Created answers CreateInstance: at once, or with Await when the instance has completed.
type Created struct {
	Key           int64
	DefinitionKey int64
	ProcessID     string
	Version       int32
	Tenant        string
	Tags          []string
	Business      string
	Variables     []byte // a document; nil: {}
}

func createdReply(n *node, p *state.Process) *Created {
	return &Created{Key: n.inst.Key, DefinitionKey: n.m.def.Key, ProcessID: n.m.def.ID, Version: n.m.def.Version,
		Tenant: p.Tenant, Tags: p.Tags, Business: p.Business}
}

// createInstance makes a process instance without any token.
func (b *Batch) createInstance(m *model, p *state.Process, root int64) *node {
	p.Key = b.newKey()
	if root == 0 {
		root = p.Key
		b.usage(p.Tenant).ProcessInstances++
		if p.Business != "" {
			b.tx.HoldBusinessID(p.Tenant, p.ProcessID, p.Business, p.Key)
		}
	}
	inst := &state.Instance{Key: p.Key, Process: p.Key, Root: root, Definition: m.def.Key, Stage: state.Work, StartedAt: b.now}
	b.add(inst)
	b.putProcess(p)
	b.tx.AddToDefinition(m.def.Key, p.Key)
	n := &node{inst, m.process.Root, m}
	b.countElement(n.el, elementActivated)
	b.tellProcess(n, p, stateActive, 0)
	return n
}

// startElement puts the first token of a scope on an element.
func (b *Batch) startElement(scope *node, element int32, vars []byte) {
	scope.inst.Tokens++
	b.put(scope.inst)
	b.push(scope.inst.Root, step{Op: opActivate, Key: scope.inst.Key, Element: element, Data: vars})
}

// startInside starts at an element, opening the sub-processes around it that are not open yet.
func (b *Batch) startInside(root *node, el *bpmn.Element) {
	var path []*bpmn.Element
	for s := el.Scope; s.Scope != nil; s = s.Scope {
		path = append(path, s)
	}
	scope := root
	for i := len(path) - 1; i >= 0; i-- {
		if startsNewInnerInstance(path[i], el) {
			scope = b.makeScope(scope, path[i], nil)
		} else {
			scope = b.openScope(scope, path[i])
		}
	}
	b.startElement(scope, int32(el.Index), nil)
}

// openScope finds or makes the instance of a sub-process, without starting its own start event.
func (b *Batch) openScope(parent *node, el *bpmn.Element) *node {
	for _, key := range b.children(parent.inst.Key) {
		if n := b.node(key); n.el == el && takesTokens(n) {
			return n
		}
	}
	return b.makeScope(parent, el, nil)
}

// makeScope creates an active instance of el with the local variables vars, without running its start event.
func (b *Batch) makeScope(parent *node, el *bpmn.Element, vars []byte) *node {
	parent.inst.Tokens++
	b.put(parent.inst)
	inst := &state.Instance{Key: b.newKey(), Process: parent.inst.Process, Root: parent.inst.Root,
		Definition: parent.inst.Definition, Element: int32(el.Index), Scope: parent.inst.Key, Stage: state.Work, StartedAt: b.now}
	b.add(inst)
	n := &node{inst, el, parent.m}
	b.countElement(n.el, elementActivated)
	b.tell(n, stateActive)
	b.initAdHocVariables(n)
	b.setLocals(n, vars)
	b.waitInScope(n)
	return n
}

// waitInScope opens what a scope waits for that was not begun by its start event. That it can be done was checked (checkStarts).
func (b *Batch) waitInScope(n *node) {
	if catches, f := b.evaluateCatches(n); f == nil {
		b.openCatches(n, catches)
	}
}

// endsAfter tells whether the process instance was created to end after this element.
func (b *Batch) endsAfter(n *node) bool {
	p := b.process(n.inst.Process)
	for _, el := range p.TerminateAfter {
		if el == n.inst.Element {
			return true
		}
	}
	return false
}

// answerWaiting answers who awaits the completion of a process instance.
func (b *Batch) answerWaiting(n *node, p *state.Process, how string) {
	if p.Request == 0 {
		return
	}
	if how != stateCompleted {
		b.reply(p.Request, nil, reject(InvalidState, "Process instance %d was terminated before it completed.", p.Key))
		return
	}
	reply := createdReply(n, p)
	reply.Variables = n.inst.TriggerVars
	b.reply(p.Request, reply, nil)
}
