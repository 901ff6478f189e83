package engine

import (
	"fmt"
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
		if addTrace(tx, out, result.Evaluated, n) {
			out.Output = result.Output.AppendJSON(nil)
			break
		}
		out.Instances, out.FailedDecision = nil, d.ID
		out.Failure = fmt.Sprintf("the evaluated decisions exceed %d, or their inputs and outputs exceed %d MB; "+
			"a decision counts each time that it is required", maxTraceDecisions, maxTraceBytes>>20)
		last := dmn.EvaluatedDecision{ID: d.ID, Name: d.Name}
		out.Instances = append(out.Instances, newDecisionInstance(tx, out, &last, n))
	}
	for _, i := range out.Instances {
		tx.Emit(i)
	}
	if len(out.Output) == 0 || out.Failure != "" {
		out.Output = []byte("null")
	}
	return out
}

// Limits on the decision instances of one evaluation, which are stored and returned to the caller. A decision appears
// once for each path that requires it, so their number can grow exponentially with the size of the model.
const (
	maxTraceDecisions = 5_000
	maxTraceBytes     = 16 << 20
	traceEntryBytes   = 64 // counted for each rule, input and output in addition to its text
)

// addTrace sets e.Instances to the records of the evaluated decisions. It returns false if they exceed a limit.
func addTrace(tx *Tx, e *Evaluated, trace []dmn.EvaluatedDecision, n *Node) bool {
	size := 0
	for i := range trace {
		instance := newDecisionInstance(tx, e, &trace[i], n)
		if instance == nil {
			continue
		}
		size += len(instance.DefinitionID) + len(instance.DefinitionName) + len(instance.Result) + len(instance.Failure)
		convert := func(id, name string, value feel.Value) (entry record.DecisionInput) {
			if size <= maxTraceBytes {
				entry = record.DecisionInput{ID: id, Name: name, Value: string(value.AppendJSON(nil))}
				size += traceEntryBytes + len(id) + len(name) + len(entry.Value)
			}
			return entry
		}
		for _, in := range trace[i].Inputs {
			instance.Inputs = append(instance.Inputs, convert(in.ID, in.Name, in.Value))
		}
		for _, rule := range trace[i].Rules {
			r := record.DecisionRule{ID: rule.ID, Index: int32(rule.Index)}
			size += traceEntryBytes + len(rule.ID)
			for _, o := range rule.Outputs {
				r.Outputs = append(r.Outputs, convert(o.ID, o.Name, o.Value))
			}
			instance.Rules = append(instance.Rules, r)
		}
		if e.Instances = append(e.Instances, instance); size > maxTraceBytes || len(e.Instances) > maxTraceDecisions {
			return false
		}
	}
	return true
}

// newDecisionInstance returns the next record of an evaluation, without inputs and rules. It returns nil for a business
// knowledge model.
func newDecisionInstance(tx *Tx, e *Evaluated, d *dmn.EvaluatedDecision, n *Node) *record.DecisionInstance {
	root := e.Decision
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
	return i
}

// decisionType returns the API's name for a type of decision logic.
func decisionType(kind string) string {
	if kind == "DECISION_TABLE" || kind == "LITERAL_EXPRESSION" {
		return kind
	}
	return "UNKNOWN"
}
