package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

func init() {
	register(bpmn.ProcessType, kind{behavior: process{}, scope: true, startsInside: true})
}

// process is what a process instance does: it gets its first tokens from what made it, and ends without any.
type process struct{ passing }

func (process) begin(b *Batch, n *node) (bool, *failure) {
	p := b.process(n.inst.Key)
	b.place(n, p.Starts)
	p.Starts = nil
	b.putProcess(p)
	return true, nil
}

// startProcess begins a process instance at elements, behind its start listeners.
func (b *Batch) startProcess(n *node, starts ...state.Start) {
	if len(n.el.Listeners) == 0 {
		b.place(n, starts)
		return
	}
	p := b.process(n.inst.Key)
	p.Starts = starts
	b.putProcess(p)
	b.enter(n, state.StartListeners)
	b.push(n.inst.Root, step{Op: opRun, Key: n.inst.Key})
}

// place puts a token on each element at which a process instance begins. What the process waits for opens behind its start event; where it begins
// elsewhere, here.
func (b *Batch) place(n *node, starts []state.Start) {
	waits := false
	for _, s := range starts {
		el := n.m.process.Elements[s.Element]
		if el.Type == bpmn.StartEvent && el.Scope == n.el {
			b.startElement(n, s.Element, s.Variables)
			continue
		}
		if !waits {
			waits = true
			b.waitInScope(n)
		}
		b.startInside(n, el)
	}
}

// collectResult keeps the variables of a process instance that completes for who waits for them, as they go with it.
func (b *Batch) collectResult(n *node) (f *failure) {
	p := b.process(n.inst.Key)
	if p.Request != 0 {
		n.inst.TriggerVars, f = b.visible(n.inst.Key, p.Fetch)
	} else if caller := b.node(p.ParentElement); caller != nil && wantsResult(caller.el) {
		n.inst.TriggerVars, f = b.localVariables(n)
	}
	return f
}

// processEnded follows the end of a process instance: who waits for it is answered, the caller goes on.
func (b *Batch) processEnded(n *node, how string) {
	p := b.process(n.inst.Key)
	b.tx.DeleteProcess(p.Key)
	if p.Business != "" && p.Parent == 0 {
		b.tx.FreeBusinessID(p.Tenant, p.ProcessID, p.Business, p.Key)
	}
	delete(b.processes, p.Key)
	b.tx.RemoveFromDefinition(n.m.def.Key, p.Key)
	b.definitionUnused(n.m.def)
	b.answerWaiting(n, p, how)
	if p.CorrelationKey != "" {
		b.unlockStart(p, n.m)
	}
	if p.ParentElement != 0 {
		b.childEnded(n, p, how)
	}
}
