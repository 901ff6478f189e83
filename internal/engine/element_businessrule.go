package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/bpmn"
)

// init registers the element types that this file implements.
func init() {
	register(bpmn.BusinessRuleTask, elementKind{behavior: businessRuleTask{}})
}

// businessRuleTask evaluates a called decision into the result variable, or creates a job if it calls none.
type businessRuleTask struct{ jobTask }

func (t businessRuleTask) begin(tx *Tx, n *Node) (bool, *Failure) {
	called := n.Element.Decision
	if called == nil {
		return t.jobTask.begin(tx, n)
	}
	vars := tx.Variables.InScope(n.Instance.Key)
	id, f := tx.Expressions.evaluateString(called.ID, vars)
	if f != nil {
		return false, f
	}
	tag, f := tx.Expressions.evaluateString(called.VersionTag, vars)
	if f != nil {
		return false, f
	}
	d := tx.Definitions.boundDecision(n, id, tag)
	if d == nil {
		return false, &Failure{Type: "CALLED_DECISION_ERROR", Message: fmt.Sprintf(
			"Business rule task '%s' evaluates decision '%s'%s, but no such decision is deployed. "+
				"Deploy it and resolve the incident.",
			n.Element.ID, id, describeBinding(called.Binding, tag))}
	}
	e := evaluateDecision(tx, d, vars, n)
	if e.Failure != "" {
		return false, &Failure{Type: "DECISION_EVALUATION_ERROR", Message: fmt.Sprintf(
			"Decision '%s' could not be evaluated: %s", e.FailedDecision, e.Failure)}
	}
	doc := append(appendName([]byte{'{'}, called.ResultVariable), e.Output...)
	n.Instance.Payload = append(doc, '}')
	tx.Instances.MarkDirty(n.Instance)
	return false, nil
}
