package rest

import (
	"context"
	"net/http"
	"slices"
	"sync"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// view is the read model as the caller of a request may see it.
func (a *API) view(ctx context.Context) *search.View {
	r := requestOf(ctx)
	return a.viewOf(r.who, r.tenant)
}

// tenantHeader names the one of the caller's tenants that a page is about. It leaves out what they see otherwise, and never adds anything.
const tenantHeader = "X-Tenant"

// nowhere stands for all tenants that the caller is not a member of: what belongs to nobody is left.
const nowhere = " "

// See is the read model as somebody may see it now, for answers that go on for long; nil: they are logged out, or may no longer come in.
func (a *API) See(r *http.Request) *search.View {
	if s, _ := r.Context().Value(sessionKey{}).(*identity.Session); s != nil && a.cluster.Directory().Session(s.ID) == nil {
		return nil
	}
	who, problem := a.somebody(r)
	if problem != nil {
		return nil
	}
	return a.viewOf(who, r.Header.Get(tenantHeader))
}

// viewOf is what somebody may see, of one of their tenants if they named it.
func (a *API) viewOf(who identity.Principal, tenant string) *search.View {
	access := a.cluster.Access(who)
	if access == nil {
		return a.everything
	}
	switch all, ids := access.Tenants(); {
	case all:
		tenant = ""
	case tenant != "" && !slices.Contains(ids, tenant):
		tenant = nowhere
	}
	return a.views.of(seen{access, tenant}, func() *search.View {
		may := searchAccess(access)
		if tenant != "" {
			may.Tenants.Some = []string{"", tenant}
		}
		return a.reader.For(may)
	})
}

// maxViews bounds the callers whose view is remembered.
const maxViews = 200

// views remembers what callers see. An access never changes, and there is another one when what somebody may do does.
type views struct {
	mu  sync.Mutex
	all map[seen]*search.View
}

// seen is what a view depends on.
type seen struct {
	access *identity.Access
	tenant string // the only one; empty: all of theirs
}

func (v *views) of(what seen, look func() *search.View) *search.View {
	v.mu.Lock()
	found := v.all[what]
	v.mu.Unlock()
	if found != nil {
		return found
	}
	found = look()
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.all == nil || len(v.all) >= maxViews {
		v.all = map[seen]*search.View{}
	}
	v.all[what] = found
	return found
}

// reads are the permissions that show what lies in the read model.
var reads = map[search.Permission]struct {
	do   identity.Permission
	with identity.Resource
}{
	search.ReadProcessDefinition:    {contract.PermissionTypeReadProcessDefinition, contract.ResourceTypeProcessDefinition},
	search.ReadProcessInstance:      {contract.PermissionTypeReadProcessInstance, contract.ResourceTypeProcessDefinition},
	search.ReadUserTask:             {contract.PermissionTypeReadUserTask, contract.ResourceTypeProcessDefinition},
	search.ReadDecisionDefinition:   {contract.PermissionTypeReadDecisionDefinition, contract.ResourceTypeDecisionDefinition},
	search.ReadDecisionInstance:     {contract.PermissionTypeReadDecisionInstance, contract.ResourceTypeDecisionDefinition},
	search.ReadDecisionRequirements: {contract.PermissionTypeRead, contract.ResourceTypeDecisionRequirementsDefinition},
	search.ReadClusterVariable:      {contract.PermissionTypeRead, contract.ResourceTypeClusterVariable},
	search.ReadResource:             {contract.PermissionTypeRead, contract.ResourceTypeResource},
	search.ReadJobMetric:            {contract.PermissionTypeReadJobMetric, contract.ResourceTypeSystem},
	search.ReadUsageMetric:          {contract.PermissionTypeReadUsageMetric, contract.ResourceTypeSystem},
	search.ReadBatch:                {contract.PermissionTypeRead, contract.ResourceTypeBatch},
}

// there has the rows of the caller's tenants, whatever it may see of them: a command that looks something up needs its own permission and no other.
func (a *API) there(ctx context.Context) *search.View {
	return a.within(a.cluster.Access(requestOf(ctx).who))
}

// within is the read model of somebody's tenants, with everything in them.
func (a *API) within(access *identity.Access) *search.View {
	if access == nil {
		return a.everything
	}
	all := search.Everything()
	all.Tenants = tenantIDs(access)
	return a.reader.For(all)
}

// tenantIDs are the tenants whose rows somebody meets. What belongs to nobody is there for all.
func tenantIDs(a *identity.Access) search.Ids {
	all, some := a.Tenants()
	return search.Ids{All: all, Some: append([]string{""}, some...)}
}

// searchAccess says in the words of searches what somebody may do.
func searchAccess(a *identity.Access) search.Access {
	out := search.Access{Tenants: tenantIDs(a), May: make(map[search.Permission]search.Ids, len(reads))}
	out.User, out.Groups = a.Caller()
	for p, r := range reads {
		all, some := a.PermittedIDs(r.do, r.with)
		out.May[p] = search.Ids{All: all, Some: some}
	}
	out.May[search.ReadBatch] = search.Ids{All: out.May[search.ReadBatch].All} // a batch operation has no name by which it could be allowed
	if a.HasPermission(contract.PermissionTypeRead, contract.ResourceTypeUserTask, identity.All) {
		out.May[search.ReadUserTask] = search.Ids{All: true}
	}
	for _, property := range a.TaskProperties(contract.PermissionTypeRead) {
		switch property {
		case "assignee":
			out.Own.Assignee = true
		case "candidateUsers":
			out.Own.CandidateUsers = true
		case "candidateGroups":
			out.Own.CandidateGroups = true
		}
	}
	return out
}

// hidden refuses to show something that is there.
func hidden(e *search.ForbiddenError) *Problem {
	r := reads[e.Permission]
	return problemf(http.StatusForbidden, TitleForbidden, "you may not see this: it needs the permission %s on '%s' or '%s' of type %s", r.do, e.ID, identity.All, r.with)
}
