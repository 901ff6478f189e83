package engine

import "github.com/tutti-io/tutti/bpmn"

// init registers the element types that this file implements.
func init() {
	register(bpmn.SubProcess, elementKind{behavior: subProcess{}, isScope: true, subscribesAfterStart: true})
	register(bpmn.EventSubProcess, elementKind{behavior: subProcess{}, isScope: true, subscribesAfterStart: true})
}

// subProcess is the behavior of embedded and event sub-processes.
type subProcess struct{ passThrough }

func (subProcess) begin(tx *Tx, n *Node) (bool, *Failure) {
	n.Instance.Tokens = 1
	tx.Instances.MarkDirty(n.Instance)
	tx.Schedule(n.Instance.Root, Step{
		Op:      OpActivate,
		Key:     n.Instance.Key,
		Element: int32(n.Element.Start.Index),
		Data:    n.Instance.Payload,
	})
	n.Instance.Payload = nil // the payload of an event sub-process belongs to its start event
	return true, nil
}
