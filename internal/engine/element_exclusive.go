package engine

import (
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

func init() {
	register(bpmn.ExclusiveGateway, kind{behavior: exclusiveGateway{}, choosesOnEntry: true, ignoresMappings: true})
}

// exclusiveGateway takes a flow whose condition is true, else the default flow. If several conditions are true,
// it takes the last of these flows in the file, as Camunda 8 does, or the first with Options.GatewayDocumentOrder.
type exclusiveGateway struct{ passing }

func (exclusiveGateway) leave(b *Batch, n *node) ([]*bpmn.Flow, *failure) {
	vars := scopeVariables{b, n.inst.Key}
	flows := slices.Backward(n.el.Outgoing)
	if b.e.opts.GatewayDocumentOrder {
		flows = slices.All(n.el.Outgoing)
	}
	for _, f := range flows {
		if f == n.el.Default {
			continue
		}
		if f.Condition == nil {
			return []*bpmn.Flow{f}, nil
		}
		ok, fail := b.evaluateBool(*f.Condition, vars)
		if fail != nil {
			return nil, fail
		}
		if ok {
			return []*bpmn.Flow{f}, nil
		}
	}
	if n.el.Default != nil {
		return []*bpmn.Flow{n.el.Default}, nil
	}
	if len(n.el.Outgoing) == 0 {
		return nil, nil
	}
	return nil, &failure{Type: conditionError, Message: fmt.Sprintf(
		"None of the %d outgoing flows of gateway '%s' can be taken: every condition is false and there is no default flow. "+
			"Change the variables that the conditions read and resolve the incident.", len(n.el.Outgoing), n.el.ID)}
}
