package commands

import (
	"cmp"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/modification"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// entriesBefore returns the audit entries that must be read before cmd runs, because it may delete their entities.
func entriesBefore(tx *engine.Tx, cmd engine.Command) []record.Audit {
	if username, description := describeCredentialChange(tx, cmd); username != "" {
		return []record.Audit{{EntityKey: username, Description: description}}
	}
	switch c := cmd.(type) {
	case *globaltables.ChangeAuthorization:
		if old := tx.Globals.Directory().Authorization(c.Authorization.Key); old != nil && c.Change == globaltables.Delete {
			return identityEntry(cmd, old)
		}
	case *engine.AssignTask:
		e := taskEntry(tx, c.Key, cmp.Or(c.Action, "assign"))
		if e != nil {
			e[0].RelatedType, e[0].RelatedKey = string(identity.TypeUser), c.Assignee
		}
		return e
	case *engine.UnassignTask:
		return taskEntry(tx, c.Key, "unassign")
	case *engine.UpdateTask:
		return taskEntry(tx, c.Key, cmp.Or(c.Action, "update"))
	case *engine.CompleteTask:
		return taskEntry(tx, c.Key, cmp.Or(c.Action, "complete"))
	case *engine.AssignBusinessID:
		return businessIDEntry(tx, c.Key, c.BusinessID)
	case *engine.CompleteJob:
		if j := tx.State.Job(c.Key); j != nil {
			return withAgent(tx, businessIDEntry(tx, j.ProcessInstance, c.BusinessID), j)
		}
	case *engine.CreateAgent:
		return agentEntry(tx, &c.AgentReport, "create agent instance")
	case *engine.UpdateAgent:
		return agentEntry(tx, &c.AgentReport, "update agent instance")
	case *engine.ResolveIncident:
		return audit.IncidentEntry(tx, c.Key)
	case *engine.CancelInstance:
		return audit.InstanceEntry(tx, c.Key)
	case *engine.SuspendInstance:
		return audit.InstanceEntry(tx, c.Key)
	case *engine.ResumeInstance:
		return audit.InstanceEntry(tx, c.Key)
	case *modification.ModifyInstance:
		return audit.InstanceEntry(tx, c.Key)
	case *migration.MigrateInstance:
		return audit.InstanceEntry(tx, c.Key)
	case *batchop.Suspend:
		return batchOperationEntry(tx, c.Key)
	case *batchop.Resume:
		return batchOperationEntry(tx, c.Key)
	case *batchop.Cancel:
		return batchOperationEntry(tx, c.Key)
	case *deployment.DeleteResource:
		if d := tx.State.Deployments.Definition(c.Key); d != nil {
			return []record.Audit{
				{
					EntityKey:     audit.FormatKey(c.Key),
					DefinitionKey: d.Key,
					DefinitionID:  d.ID,
					Description:   d.Name,
					TenantID:      d.TenantID,
				},
			}
		}
		if r := tx.State.Deployments.Resource(c.Key); r != nil {
			return []record.Audit{
				{EntityKey: audit.FormatKey(c.Key), ResourceKey: r.Key, Description: r.Name, TenantID: r.TenantID},
			}
		}
	}
	return nil
}

// agentEntry returns the entry for a report about an agent. The API has no entity type for agents, so it names the job.
func agentEntry(tx *engine.Tx, report *engine.AgentReport, description string) []record.Audit {
	entries := audit.InstanceEntry(tx, report.ElementInstance)
	if entries != nil {
		entries[0].EntityKey, entries[0].JobKey, entries[0].Description = audit.FormatKey(report.Job), report.Job, description
	}
	return withAgent(tx, entries, tx.State.Job(report.Job))
}

// withAgent attributes entries to the element of j if the job is that of an agent or an ad-hoc sub-process. j may be
// nil.
func withAgent(tx *engine.Tx, entries []record.Audit, j *record.Job) []record.Audit {
	if j == nil || entries == nil || j.ProcessInstance != entries[0].ProcessInstance {
		return entries
	}
	d := tx.State.Deployments.Definition(j.DefinitionKey)
	if j.JobKind == "AD_HOC_SUB_PROCESS" || j.JobKind == "BPMN_ELEMENT" && d != nil && d.AgentKey(j.ElementID) != 0 {
		entries[0].AgentElementID = j.ElementID
	}
	return entries
}

func batchOperationEntry(tx *engine.Tx, key int64) []record.Audit {
	o := tx.State.BatchOperations.Get(key)
	if o == nil {
		return nil
	}
	return []record.Audit{{EntityKey: audit.FormatKey(key), BatchKey: audit.FormatKey(key), BatchType: o.Type}}
}

func businessIDEntry(tx *engine.Tx, instance int64, id string) []record.Audit {
	e := audit.InstanceEntry(tx, instance)
	if e != nil {
		e[0].Description = "business id " + id
	}
	return e
}

func taskEntry(tx *engine.Tx, key int64, description string) []record.Audit {
	t := tx.State.UserTask(key)
	if t == nil {
		return nil
	}
	return []record.Audit{
		{
			EntityKey:       audit.FormatKey(t.Key),
			Description:     description,
			DefinitionKey:   t.DefinitionKey,
			DefinitionID:    t.DefinitionID,
			ProcessInstance: t.ProcessInstance,
			RootInstance:    t.RootInstance,
			ElementInstance: t.ElementInstance,
			UserTaskKey:     t.Key,
			FormKey:         t.FormKey,
			TenantID:        t.TenantID,
		},
	}
}

// entriesAfter returns the audit entries for entities that cmd created or changed. It created the keys above last.
func entriesAfter(tx *engine.Tx, cmd engine.Command, response any, last int64) []record.Audit {
	switch c := cmd.(type) {
	case *engine.CreateInstance:
		if created, ok := response.(*engine.Created); ok {
			return []record.Audit{
				{
					EntityKey:       audit.FormatKey(created.Key),
					DefinitionKey:   created.DefinitionKey,
					DefinitionID:    created.ProcessID,
					ProcessInstance: created.Key,
					RootInstance:    created.Key,
					TenantID:        created.Tenant,
				},
			}
		}
	case *engine.CorrelateMessage:
		if started, ok := response.(*engine.Correlated); ok {
			return audit.InstanceEntry(tx, started.ProcessInstance)
		}
	case *engine.SetVariables:
		return variableEntries(tx, audit.InstanceEntry(tx, c.Scope)[0], c.Scope, c.Variables, last)
	case *batchop.ResolveInstanceIncidents:
		e := audit.InstanceEntry(tx, c.ProcessInstance)
		if done, ok := response.(*batchop.IncidentsResolved); ok && e != nil {
			key := audit.FormatKey(done.Operation.Key)
			e[0].EntityKey, e[0].BatchKey, e[0].BatchType = key, key, record.BatchResolve
		}
		return e
	case *engine.DeleteDecisionHistory:
		return []record.Audit{
			{EntityKey: audit.FormatKey(c.Evaluation), EvaluationKey: c.Evaluation, TenantID: c.TenantID},
		}
	case *engine.DeleteInstanceHistory:
		key := firstKey(c.Keys)
		return []record.Audit{
			{EntityKey: audit.FormatKey(key), ProcessInstance: key, DefinitionID: c.ProcessID, TenantID: c.TenantID},
		}
	case *batchop.Create:
		if key, ok := response.(int64); ok {
			return batchOperationEntry(tx, key)
		}
	case *deployment.Deploy:
		if created, ok := response.(*deployment.Deployed); ok {
			return deploymentEntries(created)
		}
	case *engine.EvaluateDecision:
		if e, ok := response.(*engine.Evaluated); ok {
			entry := record.Audit{
				EntityKey:       audit.FormatKey(e.Key),
				EvaluationKey:   e.Key,
				DecisionID:      e.Decision.ID,
				DecisionKey:     e.Decision.Key,
				RequirementsID:  e.Decision.RequirementsID,
				RequirementsKey: e.Decision.RequirementsKey,
				TenantID:        e.Decision.TenantID,
			}
			if e.Failure != "" {
				entry.Result = "FAIL"
			}
			return []record.Audit{entry}
		}
	}
	return identityEntry(cmd, response)
}

// fallbackEntry returns the entry of a command that was rejected, or whose entity does not exist. It has the tenant of
// the entity or else the tenant that the command names, unless neither exists.
func fallbackEntry(tx *engine.Tx, cmd engine.Command) (entries []record.Audit) {
	switch c := cmd.(type) {
	case *engine.SetVariables:
		entries = audit.InstanceEntry(tx, c.Scope)
	case *batchop.ResolveInstanceIncidents, *engine.DeleteInstanceHistory, *engine.DeleteDecisionHistory:
		entries = entriesAfter(tx, cmd, nil, 0)
	}
	if entries != nil {
		return entries
	}
	entries = identityEntry(cmd, nil)
	for _, tenant := range tenantsOf(cmd) {
		// The read model keeps every tenant id forever, so a caller must not be able to invent one.
		ref := identity.Ref{Type: identity.TypeTenant, ID: engine.TenantOrDefault(tenant)}
		if tx.Globals.Directory().Container(ref) != nil {
			entries[0].TenantID = ref.ID
		}
	}
	return entries
}

// identityEntry returns the audit entry of an identity command, which has no tenant.
func identityEntry(cmd engine.Command, response any) []record.Audit {
	e := record.Audit{}
	switch c := cmd.(type) {
	case *globaltables.ChangeUser:
		e.EntityKey = c.User.Username
		if c.Change == globaltables.Update && len(c.User.Password) > 0 {
			e.Description = "password reset"
		}
	case *globaltables.ChangePassword:
		e.EntityKey, e.Description = c.Username, "password changed"
	case *globaltables.CreateAdmin:
		e.EntityKey = c.User.Username
	case *globaltables.ChangeContainer:
		e.EntityKey = c.Container.ID
	case *globaltables.ChangeMembership:
		e.EntityKey, e.RelatedType, e.RelatedKey = c.Membership.Container.ID, string(c.Membership.Member.Type),
			c.Membership.Member.ID
	case *globaltables.ChangeMappingRule:
		e.EntityKey = c.Rule.RuleID
	case *globaltables.ChangeAuthorization:
		e.EntityKey = audit.FormatKey(c.Authorization.Key)
		if created, ok := response.(*identity.Authorization); ok {
			e.EntityKey, e.RelatedType, e.RelatedKey = audit.FormatKey(created.Key), string(created.Owner.Type), created.Owner.ID
		}
	}
	return []record.Audit{e}
}

// variableEntries returns a copy of base for each variable of the JSON object vars, which was written to scope. Entries
// contain the name but never the value. Variables with keys above last are new.
func variableEntries(tx *engine.Tx, base record.Audit, scope int64, vars []byte, last int64) (all []record.Audit) {
	engine.EachField(vars, func(name string, _ []byte) {
		if v := visibleVariable(tx, scope, name); v != nil {
			e := base
			e.EntityKey, e.Description = audit.FormatKey(v.Key), name
			if v.Key <= last {
				e.Operation = "UPDATE"
			}
			all = append(all, e)
		}
	})
	return all
}

// visibleVariable returns the variable visible from scope, or nil.
func visibleVariable(tx *engine.Tx, scope int64, name string) *state.Variable {
	for i := tx.Instances.Get(scope); i != nil; i = tx.Instances.Get(i.Scope) {
		if v := tx.State.Variable(i.Key, name); v != nil {
			return v
		}
	}
	return nil
}

// deploymentEntries returns one entry per deployed definition or resource.
func deploymentEntries(d *deployment.Deployed) (all []record.Audit) {
	add := func(key int64, e record.Audit) {
		e.EntityKey, e.DeploymentKey, e.TenantID = audit.FormatKey(key), d.Key, d.Tenant
		all = append(all, e)
	}
	for _, p := range d.Processes {
		add(p.Key, record.Audit{DefinitionKey: p.Key, DefinitionID: p.ID, Description: p.ResourceName})
	}
	for _, r := range d.Requirements {
		add(r.Key, record.Audit{RequirementsKey: r.Key, RequirementsID: r.ID, Description: r.ResourceName})
	}
	for _, r := range d.Decisions {
		add(r.Key, record.Audit{
			EntityType:      "DECISION",
			DecisionKey:     r.Key,
			DecisionID:      r.ID,
			RequirementsKey: r.RequirementsKey,
			RequirementsID:  r.RequirementsID,
			Description:     r.Name,
		})
	}
	for _, f := range d.Forms {
		add(f.Key, record.Audit{FormKey: f.Key, Description: f.ResourceName})
	}
	for _, r := range d.Resources {
		add(r.Key, record.Audit{ResourceKey: r.Key, Description: r.Name})
	}
	return all
}
