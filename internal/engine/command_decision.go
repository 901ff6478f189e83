package engine

import (
	"strconv"

	"github.com/tutti-io/tutti/dmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// EvaluateDecision evaluates a decision by key, or the newest version by id, and records the decision instances.
type EvaluateDecision struct {
	Key       int64
	ID        string
	Variables []byte
	Tenant    string
}

// Evaluated answers EvaluateDecision. A decision that fails is an answer too: with Failure, and what was evaluated before.
type Evaluated struct {
	Decision       *state.Decision
	Key            int64 // of the evaluation
	Output         []byte
	Failure        string
	FailedDecision string
	Instances      []*record.DecisionInstance
}

// name is what the caller calls the decision.
func (c *EvaluateDecision) name() any {
	if c.Key != 0 {
		return c.Key
	}
	return c.ID
}

func (c *EvaluateDecision) execute(b *Batch, _ Call) (any, *Rejection) {
	tenant := tenantOr(c.Tenant)
	var d *state.Decision
	if c.Key != 0 {
		if d = b.tx.Decision(c.Key); d == nil || d.TenantID != tenant {
			return nil, reject(NotFound, "No decision with key %d is deployed for tenant '%s'.", c.Key, tenant)
		}
	} else if d = b.tx.DecisionVersion(tenant, c.ID, -1); d == nil {
		return nil, reject(NotFound, "No decision with id '%s' is deployed for tenant '%s'.", c.ID, tenant)
	}
	out := b.evaluateDecision(d, ownedVariables{c.Variables, tenant}, nil)
	b.weigh(c.name())
	return out, nil
}

// evaluateDecision evaluates a decision and records what was evaluated; n is the business rule task that asked, or nil.
func (b *Batch) evaluateDecision(d *state.Decision, vars feel.Variables, n *node) *Evaluated {
	out := &Evaluated{Decision: d, Key: b.newKey()}
	b.usage(d.TenantID).DecisionInstances++
	model := b.decisions(d.ResourceKey)
	result, err := model.Evaluate(d.ID, vars, b.environment(vars, nil))
	switch {
	case err != nil:
		out.Failure, out.FailedDecision = err.Error(), d.ID
	default:
		out.Failure, out.FailedDecision = result.Failure, result.FailedDecisionID
		for i := range result.Evaluated {
			if i := b.decisionInstance(out, d, &result.Evaluated[i], n); i != nil {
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

// decisionInstance records the evaluation of one decision. What is no decision (a business knowledge model) has none.
func (b *Batch) decisionInstance(e *Evaluated, root *state.Decision, d *dmn.EvaluatedDecision, n *node) *record.DecisionInstance {
	def, index := root, len(e.Instances)+1
	if d.ID != root.ID {
		if def = b.decisionOfDeployment(root.TenantID, d.ID, root.DeploymentKey); def == nil {
			return nil
		}
	}
	i := &record.DecisionInstance{Key: b.newKey(), EvaluationKey: e.Key,
		EvaluationInstanceKey: strconv.FormatInt(e.Key, 10) + "-" + strconv.Itoa(index), EvaluatedAt: b.now, State: "EVALUATED",
		DefinitionKey: def.Key, DefinitionID: d.ID, DefinitionName: d.Name, DefinitionVersion: def.Version, DefinitionType: decisionType(d.Type),
		RootDefinitionKey: root.Key, RequirementsKey: root.RequirementsKey, RequirementsID: root.RequirementsID,
		TenantID: root.TenantID, Result: string(d.Output.AppendJSON(nil))}
	if e.Failure != "" && d.ID == e.FailedDecision {
		i.State, i.Failure, i.FailedDecisionID = "FAILED", e.Failure, e.FailedDecision
	}
	if n != nil {
		i.ProcessDefinitionKey, i.ProcessInstanceKey = n.m.def.Key, n.inst.Process
		i.RootProcessInstance, i.ElementInstanceKey = n.inst.Root, n.inst.Key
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
	b.emit(i)
	return i
}

// decisionType spells the kind of a decision's logic as the API does.
func decisionType(kind string) string {
	if kind == "DECISION_TABLE" || kind == "LITERAL_EXPRESSION" {
		return kind
	}
	return "UNKNOWN"
}

// decisions returns the parsed model of a decision file.
func (b *Batch) decisions(resource int64) *dmn.Requirements {
	if m := b.e.decisions.of(resource); m != nil {
		return m
	}
	r := b.tx.Resource(resource)
	m, err := dmn.Parse(r.Name, r.Content)
	if err != nil {
		panic(err) // it was checked when it was deployed
	}
	b.e.decisions.keep(resource, m, len(r.Content))
	return m
}

// deployDecisions gives the decisions of a file their versions; a file that changes nothing keeps the ones it has.
func (b *Batch) deployDecisions(c *Deploy, f *File, renew bool, in *install, out *Deployed) {
	if r, same := b.unchangedDecisions(c, f); r != nil && !renew {
		out.Requirements = append(out.Requirements, requirementsRecord(r, f.decisions.Name))
		out.Decisions = append(out.Decisions, same...)
		return
	}
	r := b.newResource(c, f, in.Key)
	in.Resources = append(in.Resources, r)
	b.e.decisions.keep(r.Key, f.decisions, len(f.Content))
	requirements := requirementsRecord(r, f.decisions.Name)
	out.Requirements = append(out.Requirements, requirements)
	for _, d := range f.decisions.Decisions() {
		def := &state.Decision{ResourceKey: r.Key, DecisionDefinition: record.DecisionDefinition{Key: b.newKey(), ID: d.ID, Name: d.Name,
			Version: b.tx.NextVersion(c.Tenant, "decision", d.ID), VersionTag: d.VersionTag, RequirementsKey: r.Key,
			RequirementsID: f.id, RequirementsName: f.decisions.Name, RequirementsVersion: r.Version, DeploymentKey: in.Key,
			TenantID: c.Tenant, Latest: true}}
		in.Decisions = append(in.Decisions, def)
		out.Decisions = append(out.Decisions, &def.DecisionDefinition)
	}
}

// unchangedDecisions returns the newest version of a file and its decisions, if the file is the same and each of them is still the newest of
// its id: another file may have brought a newer one.
func (b *Batch) unchangedDecisions(c *Deploy, f *File) (*state.Resource, []*record.DecisionDefinition) {
	r := b.unchangedResource(c, f)
	if r == nil {
		return nil, nil
	}
	var same []*record.DecisionDefinition
	for _, d := range f.decisions.Decisions() {
		newest := b.tx.DecisionVersion(c.Tenant, d.ID, -1)
		if newest == nil || newest.ResourceKey != r.Key {
			return nil, nil
		}
		same = append(same, &newest.DecisionDefinition)
	}
	return r, same
}

// The requirements' key is the key of their file.
func requirementsRecord(r *state.Resource, name string) *record.DecisionRequirements {
	return &record.DecisionRequirements{Key: r.Key, ID: r.ID, Name: name, Version: r.Version, ResourceName: r.Name,
		ResourceKey: r.Key, DeploymentKey: r.DeploymentKey, TenantID: r.TenantID, Deleted: r.Deleted}
}

// deleteDecisions removes the decisions of a deleted file.
func (b *Batch) deleteDecisions(r *state.Resource) {
	for _, d := range b.decisionsOf(r) {
		newest := d.Latest
		b.tx.DeleteDecision(d)
		d.Deleted, d.Latest = true, false
		b.tellDecision(d)
		if before := b.tx.DecisionVersion(d.TenantID, d.ID, -1); newest && before != nil {
			before.Latest = true
			b.storeDecision(before)
		}
	}
	b.e.decisions.drop(r.Key)
}

func (b *Batch) decisionsOf(r *state.Resource) (out []*state.Decision) {
	model, err := dmn.Parse(r.Name, r.Content)
	if err != nil {
		return nil
	}
	for _, d := range model.Decisions() {
		if def := b.decisionOfDeployment(r.TenantID, d.ID, r.DeploymentKey); def != nil {
			out = append(out, def)
		}
	}
	return out
}

// ForgetDecisionInstances removes evaluations from the history; the keys are those of their records. The engine keeps none of
// them, so it cannot tell whether they are there.
type ForgetDecisionInstances struct {
	Keys      []int64  // of one partition
	Decisions []string // the ids of what was evaluated, all of which the caller must be allowed to remove
}

func (c *ForgetDecisionInstances) execute(b *Batch, _ Call) (any, *Rejection) {
	for _, key := range c.Keys {
		b.emit(&record.Deletion{Of: record.KindDecisionInstance, Key: key})
	}
	return nil, nil
}
