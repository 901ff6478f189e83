package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// init registers the element types that this file implements.
func init() {
	register(bpmn.ProcessType, elementKind{behavior: processRoot{}, isScope: true, subscribesAfterStart: true})
}

// processRoot is the behavior of the process element itself.
type processRoot struct{ passThrough }

func (processRoot) begin(tx *Tx, n *Node) (bool, *Failure) {
	p := tx.Instances.Process(n.Instance.Key)
	tx.Lifecycle.placeInitialTokens(n, p.Starts)
	p.Starts = nil
	tx.Instances.PutProcess(p)
	return true, nil
}

// startProcess starts a process instance at the given elements, after its start listeners.
func (lc *Lifecycle) startProcess(n *Node, starts ...state.Start) {
	if len(n.Element.Listeners) == 0 {
		lc.placeInitialTokens(n, starts)
		return
	}
	p := lc.tx.Instances.Process(n.Instance.Key)
	p.Starts = starts
	lc.tx.Instances.PutProcess(p)
	lc.enterStage(n, state.StartListeners)
	lc.tx.Schedule(n.Instance.Root, Step{Op: opResume, Key: n.Instance.Key})
}

// placeInitialTokens activates the elements at which a process instance starts. If one is not a start event of the
// process, it also opens the subscriptions of the process.
func (lc *Lifecycle) placeInitialTokens(n *Node, starts []state.Start) {
	waits := false
	for _, s := range starts {
		el := n.Model.Process.Elements[s.Element]
		if el.Type == bpmn.StartEvent && el.Scope == n.Element {
			lc.startElement(n, s.Element, s.Variables)
			continue
		}
		if !waits {
			waits = true
			lc.subscribeScope(n)
		}
		lc.startNested(n, el)
	}
}

// captureProcessResult saves the variables of a completing process instance for an awaiting client or call activity.
func captureProcessResult(tx *Tx, n *Node) (f *Failure) {
	p := tx.Instances.Process(n.Instance.Key)
	if p.Request != 0 {
		n.Instance.Payload, f = tx.Variables.visible(n.Instance.Key, p.Fetch)
	} else if caller := tx.Instances.Node(p.ParentElement); caller != nil && wantsResult(caller.Element) {
		if n.Instance.Payload, f = tx.Variables.locals(n); f == nil {
			n.Instance.Inherited, f = inheritedMappingSources(tx, n, caller.Element)
		}
	}
	return f
}

// onProcessEnded releases what an ended process instance holds and notifies the awaiting client or call activity.
func onProcessEnded(tx *Tx, n *Node, finalState string) {
	p := tx.Instances.Process(n.Instance.Key)
	tx.State.DeleteProcess(p.Key)
	uncountInstance(tx, p)
	tx.Agents.completeAll(p)
	if p.BusinessID != "" && p.Parent == 0 {
		ReleaseBusinessID(tx, p)
	}
	delete(tx.Instances.processes, p.Key)
	tx.State.RemoveFromDefinition(n.Model.Definition.Key, p.Key)
	tx.Definitions.ReleaseIfUnused(n.Model.Definition)
	replyWithResult(tx, n, p, finalState)
	if p.CorrelationKey != "" {
		ReleaseStartLock(tx, p, n.Model, "")
	}
	if p.ParentElement != 0 {
		onCalledInstanceEnded(tx, n, p, finalState)
	}
}
