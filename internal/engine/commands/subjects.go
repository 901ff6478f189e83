package commands

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// subjectOfChange returns the subject of a change to an entry. Creating one requires permission on all ids.
func subjectOfChange(c globaltables.Change, id string) []identity.Subject {
	if c == globaltables.Create {
		return wildcardSubject
	}
	return subjectID(id)
}

// subjectID returns a single subject. An empty id represents an entity that was not found.
func subjectID(id string) []identity.Subject { return []identity.Subject{{ID: id}} }

// tenantSubject returns the authorization subject for a resource ID in a tenant.
func tenantSubject(tenant, id string) []identity.Subject {
	return []identity.Subject{{ID: id, Tenant: tenant}}
}

// wildcardSubject requires permission on all resources of a type.
var wildcardSubject = subjectID(identity.All)

// instanceSubject returns the process of an element instance or process instance.
func instanceSubject(tx *engine.Tx, key int64) []identity.Subject {
	if i := tx.Instances.Get(key); i != nil {
		p := tx.Instances.Process(i.Process)
		return tenantSubject(p.Tenant, p.ProcessID)
	}
	return subjectID("")
}

func jobSubject(tx *engine.Tx, key int64) []identity.Subject {
	if j := tx.State.Job(key); j != nil {
		return tenantSubject(j.TenantID, j.DefinitionID)
	}
	return subjectID("")
}

func agentSubject(tx *engine.Tx, key int64) []identity.Subject {
	if a := tx.State.Agents.Get(key); a != nil {
		return tenantSubject(a.TenantID, a.Definition.ID)
	}
	return subjectID("")
}

func incidentSubject(tx *engine.Tx, key int64) []identity.Subject {
	if i := tx.State.Incident(key); i != nil {
		return tenantSubject(i.TenantID, i.DefinitionID)
	}
	return subjectID("")
}

func taskSubject(tx *engine.Tx, key int64, only ...identity.Permission) []identity.Subject {
	t := tx.State.UserTask(key)
	if t == nil {
		return subjectID("")
	}
	return []identity.Subject{
		{
			ID:     t.DefinitionID,
			Tenant: t.TenantID,
			Only:   only,
			Task:   &identity.Task{Assignee: t.Assignee, CandidateUsers: t.CandidateUsers, CandidateGroups: t.CandidateGroups},
		},
	}
}

// processSubject returns the process with the given definition key or, without a key, the given id.
func processSubject(tx *engine.Tx, id string, key int64) []identity.Subject {
	if key > 0 {
		if d := tx.State.Deployments.Definition(key); d != nil {
			return tenantSubject(d.TenantID, d.ID)
		}
		return subjectID("")
	}
	return subjectID(id)
}

func decisionSubject(tx *engine.Tx, id string, key int64) []identity.Subject {
	if key > 0 {
		if d := tx.State.Deployments.Decision(key); d != nil {
			return tenantSubject(d.TenantID, d.ID)
		}
		return subjectID("")
	}
	return subjectID(id)
}

func resourceSubject(tx *engine.Tx, key int64) []identity.Subject {
	if d := tx.State.Deployments.Definition(key); d != nil {
		return []identity.Subject{{ID: d.ID, Tenant: d.TenantID, Only: []identity.Permission{"DELETE_PROCESS"}}}
	}
	if r := tx.State.Deployments.Resource(key); r != nil {
		do := map[string]identity.Permission{
			record.ResourceBPMN:    "DELETE_PROCESS",
			record.ResourceDMN:     "DELETE_DRD",
			record.ResourceForm:    "DELETE_FORM",
			record.ResourceGeneric: "DELETE_RESOURCE",
		}[r.Type]
		return []identity.Subject{{ID: r.ID, Tenant: r.TenantID, Only: []identity.Permission{do}}}
	}
	return subjectID("")
}

// correlationSubjects returns the processes that a message would start or be correlated to.
func correlationSubjects(tx *engine.Tx, c *engine.CorrelateMessage) (all []identity.Subject) {
	if c.StartDefinition != 0 {
		subject := identity.Subject{Only: []identity.Permission{"CREATE_PROCESS_INSTANCE"}}
		if model := tx.Definitions.ReadableModel(c.StartDefinition); model != nil {
			subject.ID = model.Definition.ID
		}
		return []identity.Subject{subject}
	}
	m := c.Message()
	for _, s := range tx.State.Subscriptions.MessageStarts(m.Tenant, m.Name) {
		if model := tx.Definitions.ReadableModel(s.Definition); model != nil {
			all = append(all, identity.Subject{ID: model.Definition.ID, Only: []identity.Permission{"CREATE_PROCESS_INSTANCE"}})
		}
	}
	for _, s := range tx.State.Subscriptions.IdlePerProcess(m) {
		all = append(all, identity.Subject{ID: s.ProcessID, Only: []identity.Permission{"UPDATE_PROCESS_INSTANCE"}})
	}
	if len(all) == 0 {
		return subjectID("")
	}
	return all
}

// conditionalSubjects returns the process of a definition, or nil for key 0. The command authorizes the matches.
func conditionalSubjects(tx *engine.Tx, definition int64) []identity.Subject {
	if definition == 0 {
		return nil
	}
	return processSubject(tx, "", definition)
}

// allProcesses is required of broadcasts, because one partition cannot know which processes they will affect.
var allProcesses = []identity.Subject{{ID: identity.All, Only: []identity.Permission{"CREATE_PROCESS_INSTANCE"}},
	{ID: identity.All, Only: []identity.Permission{"UPDATE_PROCESS_INSTANCE"}}}
