package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/bpmn"
)

// init registers the element types that this file implements.
func init() {
	register(bpmn.InclusiveGateway, elementKind{
		behavior:        inclusiveGateway{},
		completesInline: true,
		ignoresMappings: true,
	})
}

// inclusiveGateway takes every flow whose condition is true, or else the default flow. As a join it waits while a
// token of its scope can still reach an incoming flow that has no token.
type inclusiveGateway struct{ passThrough }

func (inclusiveGateway) leave(tx *Tx, n *Node) ([]*bpmn.Flow, *Failure) {
	var taken []*bpmn.Flow
	vars := tx.Variables.InScope(n.Instance.Key)
	for _, f := range n.Element.Outgoing {
		if f == n.Element.Default {
			continue
		}
		if f.Condition != nil {
			ok, fail := tx.Expressions.evaluateBool(*f.Condition, vars)
			if fail != nil {
				return nil, fail
			}
			if !ok {
				continue
			}
		}
		taken = append(taken, f)
	}
	switch {
	case len(taken) > 0 || len(n.Element.Outgoing) == 0:
		return taken, nil
	case n.Element.Default != nil:
		return []*bpmn.Flow{n.Element.Default}, nil
	}
	return nil, &Failure{Type: conditionError, Message: fmt.Sprintf(
		"None of the %d outgoing flows of gateway '%s' can be taken: every condition is false and there is no default flow. "+
			"Change the variables that the conditions read and resolve the incident.", len(n.Element.Outgoing), n.Element.ID)}
}

// waitAtInclusiveJoin parks a token at an inclusive join until checkInclusiveJoins releases it.
func waitAtInclusiveJoin(tx *Tx, scope *Node, f *bpmn.Flow) {
	gateway := int32(f.Target.Index)
	tokens := tx.State.Joins.Tokens(scope.Instance.Key, gateway, int32(f.Index)) + 1
	tx.State.Joins.SetTokens(scope.Instance.Key, gateway, int32(f.Index), tokens)
	if gateway < tx.engine.firstWaitingJoin[scope.Instance.Key] {
		tx.engine.firstWaitingJoin[scope.Instance.Key] = gateway
	}
	scope.Instance.Joining++
	tx.Instances.addResting(scope.Instance, +1)
	tx.Instances.MarkDirty(scope.Instance)
	scheduleJoinCheck(tx, scope)
}

// scheduleJoinCheck schedules checkInclusiveJoins after a token has moved, if the scope has waiting joins.
func scheduleJoinCheck(tx *Tx, scope *Node) {
	if scope.Instance.Joining > 0 {
		tx.Schedule(scope.Instance.Root, Step{Op: OpCheckJoins, Key: scope.Instance.Key})
	}
}
