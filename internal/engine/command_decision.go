package engine

import (
	"strconv"

	"github.com/tutti-io/tutti/dmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// EvaluateDecision evaluates a decision, selected by key or as the latest version of an id.
type EvaluateDecision struct {
	Key       int64
	ID        string
	Variables []byte
	Tenant    string
}

// Evaluated is the response to EvaluateDecision. A failed evaluation is not a rejection: it sets Failure.
type Evaluated struct {
	Decision       *state.Decision
	Key            int64 // key of the evaluation
	Output         []byte
	Failure        string
	FailedDecision string
	Instances      []*record.DecisionInstance
}

// costKey returns the key under which the scheduler tracks the cost of the decision.
func (c *EvaluateDecision) costKey() any {
	if c.Key != 0 {
		return c.Key
	}
	return c.ID
}

// Execute implements Command.
func (c *EvaluateDecision) Execute(tx *Tx, _ Call) (any, *Rejection) {
	tenant := TenantOrDefault(c.Tenant)
	var d *state.Decision
	if c.Key != 0 {
		if d = tx.State.Deployments.Decision(c.Key); d == nil || d.TenantID != tenant {
			return nil, Reject(NotFound, "No decision with key %d is deployed for tenant '%s'.", c.Key, tenant)
		}
	} else if d = tx.State.Deployments.DecisionVersion(tenant, c.ID, -1); d == nil {
		return nil, Reject(NotFound, "No decision with id '%s' is deployed for tenant '%s'.", c.ID, tenant)
	}
	out := evaluateDecision(tx, d, tenantJSONVariables{c.Variables, tenant}, nil)
	tx.Scheduler.recordCost(c.costKey())
	return out, nil
}

// evaluateDecision evaluates d and emits the decision instances. n is the calling business rule task, or nil.
func evaluateDecision(tx *Tx, d *state.Decision, vars feel.Variables, n *Node) *Evaluated {
	out := &Evaluated{Decision: d, Key: tx.NewKey()}
	tx.metrics.usage(d.TenantID).DecisionInstances++
	model := tx.Definitions.decisionModel(d.ResourceKey)
	result, err := model.Evaluate(d.ID, vars, tx.Expressions.environment(vars, nil))
	switch {
	case err != nil:
		out.Failure, out.FailedDecision = err.Error(), d.ID
	default:
		out.Failure, out.FailedDecision = result.Failure, result.FailedDecisionID
		for i := range result.Evaluated {
			if i := emitDecisionInstance(tx, out, d, &result.Evaluated[i], n); i != nil {
				out.Instances = append(out.Instances, i)
			}
		}
		out.Output = result.Output.AppendJSON(nil)
	}
	if len(out.Output) == 0 || out.Failure != "" {
		out.Output = []byte("null")
	}
	return out
}

// emitDecisionInstance emits and returns the record of one evaluated decision. It returns nil for a business knowledge
// model.
func emitDecisionInstance(
	tx *Tx, e *Evaluated, root *state.Decision, d *dmn.EvaluatedDecision, n *Node,
) *record.DecisionInstance {
	def, index := root, len(e.Instances)+1
	if d.ID != root.ID {
		if def = tx.Definitions.decisionOfDeployment(root.TenantID, d.ID, root.DeploymentKey); def == nil {
			return nil
		}
	}
	i := &record.DecisionInstance{
		Key:                   tx.NewKey(),
		EvaluationKey:         e.Key,
		EvaluationInstanceKey: strconv.FormatInt(e.Key, 10) + "-" + strconv.Itoa(index),
		EvaluatedAt:           tx.now,
		State:                 "EVALUATED",
		DefinitionKey:         def.Key,
		DefinitionID:          d.ID,
		DefinitionName:        d.Name,
		DefinitionVersion:     def.Version,
		DefinitionType:        decisionType(d.Type),
		RootDefinitionKey:     root.Key,
		RequirementsKey:       root.RequirementsKey,
		RequirementsID:        root.RequirementsID,
		TenantID:              root.TenantID,
		Result:                string(d.Output.AppendJSON(nil)),
	}
	if e.Failure != "" && d.ID == e.FailedDecision {
		i.State, i.Failure, i.FailedDecisionID = "FAILED", e.Failure, e.FailedDecision
	}
	if n != nil {
		i.ProcessDefinitionKey, i.ProcessInstanceKey = n.Model.Definition.Key, n.Instance.Process
		i.RootProcessInstance, i.ElementInstanceKey = n.Instance.Root, n.Instance.Key
		i.BusinessID = tx.Instances.Process(n.Instance.Process).BusinessID
	}
	for _, in := range d.Inputs {
		i.Inputs = append(i.Inputs, record.DecisionInput{ID: in.ID, Name: in.Name, Value: string(in.Value.AppendJSON(nil))})
	}
	for _, rule := range d.Rules {
		r := record.DecisionRule{ID: rule.ID, Index: int32(rule.Index)}
		for _, o := range rule.Outputs {
			r.Outputs = append(r.Outputs, record.DecisionInput{ID: o.ID, Name: o.Name, Value: string(o.Value.AppendJSON(nil))})
		}
		i.Rules = append(i.Rules, r)
	}
	tx.Emit(i)
	return i
}

// decisionType returns the API's name for a type of decision logic.
func decisionType(kind string) string {
	if kind == "DECISION_TABLE" || kind == "LITERAL_EXPRESSION" {
		return kind
	}
	return "UNKNOWN"
}
