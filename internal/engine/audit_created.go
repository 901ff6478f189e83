package engine

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// entriesAfter tells of entities that a command has made or changed. Keys of the partition above last were made by it.
func (b *Batch) entriesAfter(cmd Command, answer any, last int64) []record.Audit {
	switch c := cmd.(type) {
	case *CreateInstance:
		if made, ok := answer.(*Created); ok {
			return []record.Audit{{EntityKey: number(made.Key), DefinitionKey: made.DefinitionKey, DefinitionID: made.ProcessID, ProcessInstance: made.Key,
				RootInstance: made.Key, TenantID: made.Tenant}}
		}
	case *SetVariables:
		return b.variableEntries(c, last)
	case *ResolveIncidentsOf:
		e := b.instanceEntry(c.ProcessInstance)
		if done, ok := answer.(*Resolved); ok && e != nil {
			key := number(done.Operation.Key)
			e[0].EntityKey, e[0].BatchKey, e[0].BatchType = key, key, BatchResolve
		}
		return e
	case *ForgetDecisionInstances:
		return decisionEntries(c.Keys)
	case *ForgetInstances:
		key := first(c.Keys)
		return []record.Audit{{EntityKey: number(key), ProcessInstance: key, DefinitionID: c.ProcessID}}
	case *CreateBatch:
		if key, ok := answer.(int64); ok {
			return b.batchEntry(key)
		}
	case *Deploy:
		if made, ok := answer.(*Deployed); ok {
			return deploymentEntries(made)
		}
	case *EvaluateDecision:
		if e, ok := answer.(*Evaluated); ok {
			entry := record.Audit{EntityKey: number(e.Key), EvaluationKey: e.Key, DecisionID: e.Decision.ID, DecisionKey: e.Decision.Key,
				RequirementsID: e.Decision.RequirementsID, RequirementsKey: e.Decision.RequirementsKey, TenantID: e.Decision.TenantID}
			if e.Failure != "" {
				entry.Result = "FAIL"
			}
			return []record.Audit{entry}
		}
	}
	return directoryEntry(cmd, answer)
}

// directoryEntry tells of people, programs and what they may do. These belong to no tenant.
func directoryEntry(cmd Command, answer any) []record.Audit {
	e := record.Audit{}
	switch c := cmd.(type) {
	case *ChangeUser:
		e.EntityKey = c.User.Username
	case *CreateAdmin:
		e.EntityKey = c.User.Username
	case *ChangeBody:
		e.EntityKey = c.Body.ID
	case *ChangeMembership:
		e.EntityKey, e.RelatedType, e.RelatedKey = c.Membership.Body.ID, string(c.Membership.Member.Type), c.Membership.Member.ID
	case *ChangeMappingRule:
		e.EntityKey = c.Rule.RuleID
	case *ChangeAuthorization:
		e.EntityKey = number(c.Authorization.Key)
		if made, ok := answer.(*identity.Authorization); ok {
			e.EntityKey, e.RelatedType, e.RelatedKey = number(made.Key), string(made.Owner.Type), made.Owner.ID
		}
	}
	return []record.Audit{e}
}

// variableEntries are one for each variable that was set, with its name and never its value.
func (b *Batch) variableEntries(c *SetVariables, last int64) (all []record.Audit) {
	eachEntry(c.Variables, func(name string, _ []byte) {
		for _, e := range b.instanceEntry(c.Scope) {
			v := b.variableOf(c.Scope, name)
			if v == nil {
				continue
			}
			e.EntityKey, e.Description = number(v.Key), name
			if v.Key&(1<<keyBits-1) <= last {
				e.Operation = "UPDATE"
			}
			all = append(all, e)
		}
	})
	return all
}

// variableOf finds a variable as an element instance sees it.
func (b *Batch) variableOf(scope int64, name string) *state.Variable {
	for i := b.instance(scope); i != nil; i = b.instance(i.Scope) {
		if v := b.tx.Variable(i.Key, name); v != nil {
			return v
		}
	}
	return nil
}

func decisionEntries(evaluations []int64) (all []record.Audit) {
	for _, key := range evaluations {
		all = append(all, record.Audit{EntityKey: number(key), EvaluationKey: key})
	}
	return all
}

// deploymentEntries are one for each thing that was deployed.
func deploymentEntries(d *Deployed) (all []record.Audit) {
	add := func(key int64, e record.Audit) {
		e.EntityKey, e.DeploymentKey, e.TenantID = number(key), d.Key, d.Tenant
		all = append(all, e)
	}
	for _, p := range d.Processes {
		add(p.Key, record.Audit{DefinitionKey: p.Key, DefinitionID: p.ID, Description: p.ResourceName})
	}
	for _, r := range d.Requirements {
		add(r.Key, record.Audit{RequirementsKey: r.Key, RequirementsID: r.ID, Description: r.ResourceName})
	}
	for _, r := range d.Decisions {
		add(r.Key, record.Audit{EntityType: "DECISION", DecisionKey: r.Key, DecisionID: r.ID, RequirementsKey: r.RequirementsKey, RequirementsID: r.RequirementsID, Description: r.Name})
	}
	for _, f := range d.Forms {
		add(f.Key, record.Audit{FormKey: f.Key, Description: f.ResourceName})
	}
	for _, r := range d.Resources {
		add(r.Key, record.Audit{ResourceKey: r.Key, Description: r.Name})
	}
	return all
}
