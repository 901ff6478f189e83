package engine

import (
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

// init registers the element types that this file implements.
func init() {
	register(bpmn.ExclusiveGateway, elementKind{
		behavior:        exclusiveGateway{},
		completesInline: true,
		ignoresMappings: true,
	})
}

// exclusiveGateway takes a flow whose condition is true, else the default flow. If several conditions are true,
// it takes the last of these flows in the file, as Camunda 8 does, or the first with Options.GatewayDocumentOrder.
type exclusiveGateway struct{ passThrough }

func (exclusiveGateway) leave(tx *Tx, n *Node) ([]*bpmn.Flow, *Failure) {
	vars := tx.Variables.InScope(n.Instance.Key)
	flows := slices.Backward(n.Element.Outgoing)
	if tx.engine.opts.GatewayDocumentOrder {
		flows = slices.All(n.Element.Outgoing)
	}
	for _, f := range flows {
		if f == n.Element.Default {
			continue
		}
		if f.Condition == nil {
			return []*bpmn.Flow{f}, nil
		}
		ok, fail := tx.Expressions.evaluateBool(*f.Condition, vars)
		if fail != nil {
			return nil, fail
		}
		if ok {
			return []*bpmn.Flow{f}, nil
		}
	}
	if n.Element.Default != nil {
		return []*bpmn.Flow{n.Element.Default}, nil
	}
	if len(n.Element.Outgoing) == 0 {
		return nil, nil
	}
	return nil, &Failure{Type: conditionError, Message: fmt.Sprintf(
		"None of the %d outgoing flows of gateway '%s' can be taken: every condition is false and there is no default flow. "+
			"Change the variables that the conditions read and resolve the incident.", len(n.Element.Outgoing), n.Element.ID)}
}
