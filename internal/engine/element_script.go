package engine

import "github.com/tutti-io/tutti/bpmn"

// init registers the element types that this file implements.
func init() {
	register(bpmn.ScriptTask, elementKind{behavior: scriptTask{}})
}

// scriptTask evaluates its expression into the result variable, or creates a job if it has no expression.
type scriptTask struct{ jobTask }

func (t scriptTask) begin(tx *Tx, n *Node) (bool, *Failure) {
	if n.Element.Script == nil {
		return t.jobTask.begin(tx, n)
	}
	r, f := tx.Expressions.evaluate(n.Element.Script.Expr, tx.Variables.InScope(n.Instance.Key))
	if f != nil {
		return false, f
	}
	doc := append(appendName([]byte{'{'}, n.Element.Script.ResultVariable), r.AppendJSON(nil)...)
	n.Instance.Payload = append(doc, '}')
	tx.Instances.MarkDirty(n.Instance)
	return false, nil
}
