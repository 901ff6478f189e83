package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// permit refuses a command whose caller may not give it. What the command is about is looked up first: the rules speak of process ids, and
// commands of keys. What belongs to another tenant is refused as if it were not there.
func (b *Batch) permit(cmd Command, call Call) *Rejection {
	if call.Caller.Access == nil || call.Operation == "" {
		return nil
	}
	access, rule := call.Caller.Access, identity.RuleOf(call.Operation)
	for _, tenant := range tenantsOf(cmd) {
		if !access.In(tenantOr(tenant)) {
			return reject(Forbidden, "You may not use the operation %s for the tenant '%s': you are no member of it.", call.Operation, tenantOr(tenant))
		}
	}
	for _, s := range subjectsOf(b, cmd) {
		of := s.Tenant
		if !access.In(of) {
			s = identity.Subject{}
		}
		if !access.Permits(rule, s) {
			return Denied(call.Operation, rule, s)
		}
		if all, _ := access.Tenants(); !all && s.ID == "" {
			refused := reject(NotFound, "The operation %s found nothing that is there for you by what it was told to look for.", call.Operation)
			refused.elsewhere = of != ""
			return refused
		}
	}
	return nil
}

// tenantsOf are the tenants that a command names: it works for them or not at all. An empty one is the default tenant.
func tenantsOf(cmd Command) []string {
	switch c := cmd.(type) {
	case *CreateInstance:
		return []string{c.Tenant}
	case *EvaluateConditionals:
		return []string{c.Tenant}
	case *EvaluateDecision:
		return []string{c.Tenant}
	case *PublishMessage:
		return []string{c.Tenant}
	case *CorrelateMessage:
		return []string{c.Tenant}
	case *BroadcastSignal:
		return []string{c.Tenant}
	case *Deploy:
		return []string{c.Tenant}
	case *ActivateJobs:
		return c.Tenants
	case *ChangeClusterVariable:
		if c.Tenant != "" { // else it is for all tenants
			return []string{c.Tenant}
		}
	}
	return nil
}

// Denied tells somebody what they would need.
func Denied(operation string, rule identity.Rule, s identity.Subject) *Rejection {
	on := fmt.Sprintf("'%s' of type %s", identity.All, rule.With)
	switch {
	case s.ID != "" && s.ID != identity.All:
		on = fmt.Sprintf("'%s' or %s", s.ID, on)
	case s.Only == nil && (rule.With == "PROCESS_DEFINITION" || rule.With == "DECISION_DEFINITION"): // nobody looked yet which one it is
		on = fmt.Sprintf("the id of the %s that it is about, or on '%s' for all of them", rule.With, identity.All)
	}
	need := rule.Any
	if s.Only != nil {
		need = s.Only
	}
	return reject(Forbidden, "You may not use the operation %s here: it needs one of the permissions %v on %s.", operation, need, on)
}

// about is one subject with a known id; anything is one where no certain resource is meant.
func about(id string) []identity.Subject { return []identity.Subject{{ID: id}} }

func aboutOf(tenant, id string) []identity.Subject {
	return []identity.Subject{{ID: id, Tenant: tenant}}
}

var anything = about(identity.All)

// aboutInstance finds the process of an element instance or process instance.
func (b *Batch) aboutInstance(key int64) []identity.Subject {
	if i := b.instance(key); i != nil {
		p := b.process(i.Process)
		return aboutOf(p.Tenant, p.ProcessID)
	}
	return about("")
}

func (b *Batch) aboutJob(key int64) []identity.Subject {
	if j := b.tx.Job(key); j != nil {
		return aboutOf(j.TenantID, j.DefinitionID)
	}
	return about("")
}

func (b *Batch) aboutIncident(key int64) []identity.Subject {
	if i := b.tx.Incident(key); i != nil {
		return aboutOf(i.TenantID, i.DefinitionID)
	}
	return about("")
}

func (b *Batch) aboutTask(key int64, only ...identity.Permission) []identity.Subject {
	t := b.tx.UserTask(key)
	if t == nil {
		return about("")
	}
	return []identity.Subject{{ID: t.DefinitionID, Tenant: t.TenantID, Only: only, Task: &identity.Task{Assignee: t.Assignee, CandidateUsers: t.CandidateUsers, CandidateGroups: t.CandidateGroups}}}
}

// aboutProcess is about the process of a definition, which is known by its id or found by its key.
func (b *Batch) aboutProcess(id string, key int64) []identity.Subject {
	if key > 0 {
		if d := b.tx.Definition(key); d != nil {
			return aboutOf(d.TenantID, d.ID)
		}
		return about("")
	}
	return about(id)
}

func (b *Batch) aboutDecision(id string, key int64) []identity.Subject {
	if key > 0 {
		if d := b.tx.Decision(key); d != nil {
			return aboutOf(d.TenantID, d.ID)
		}
		return about("")
	}
	return about(id)
}

func (b *Batch) aboutResource(key int64) []identity.Subject {
	if d := b.tx.Definition(key); d != nil {
		return []identity.Subject{{ID: d.ID, Tenant: d.TenantID, Only: []identity.Permission{"DELETE_PROCESS"}}}
	}
	if r := b.tx.Resource(key); r != nil {
		do := map[string]identity.Permission{kindProcess: "DELETE_PROCESS", kindDecision: "DELETE_DRD", kindForm: "DELETE_FORM", kindGeneric: "DELETE_RESOURCE"}[r.Type]
		return []identity.Subject{{ID: r.ID, Tenant: r.TenantID, Only: []identity.Permission{do}}}
	}
	return about("")
}

// aboutReceivers are the processes that a message would start, and those whose instances wait for it.
func (b *Batch) aboutReceivers(tenant, name, correlationKey string) (all []identity.Subject) {
	for _, s := range b.tx.MessageStarts(tenant, name) {
		if model := b.readable(s.Definition); model != nil {
			all = append(all, identity.Subject{ID: model.def.ID, Only: []identity.Permission{"CREATE_PROCESS_INSTANCE"}})
		}
	}
	for _, s := range b.tx.OpenSubs(tenant, name, correlationKey) {
		all = append(all, identity.Subject{ID: s.ProcessID, Only: []identity.Permission{"UPDATE_PROCESS_INSTANCE"}})
	}
	if len(all) == 0 {
		return about("")
	}
	return all
}

// aboutConditions is about the process whose start conditions are looked at, or about all.
func (b *Batch) aboutConditions(definition int64) []identity.Subject {
	if definition == 0 {
		return everyProcess[:1]
	}
	return b.aboutProcess("", definition)
}

// everyProcess is for what reaches all processes of all partitions, whichever these are: the one who decides sees only its own.
var everyProcess = []identity.Subject{{ID: identity.All, Only: []identity.Permission{"CREATE_PROCESS_INSTANCE"}},
	{ID: identity.All, Only: []identity.Permission{"UPDATE_PROCESS_INSTANCE"}}}

// mayWork tells whether a caller may work on a job.
func (c Caller) mayWork(processID string) bool {
	return c.Access == nil || c.Access.May("UPDATE_PROCESS_INSTANCE", "PROCESS_DEFINITION", processID)
}
