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

// view returns the read model filtered by the caller's permissions and tenants.
func (a *API) view(ctx context.Context) *search.View {
	r := requestInfoFrom(ctx)
	return a.viewFor(r.principal, r.tenant)
}

// tenantHeader restricts a request to one of the caller's tenants. It can only narrow the result, or the tenants of
// an uploaded document.
const tenantHeader = "X-Tenant"

// noTenant replaces a requested tenant that the caller does not belong to. It leaves only rows without a tenant.
const noTenant = " "

// CurrentView authenticates r again and returns the caller's view, or nil if the session or credentials are no longer
// valid. Long-running responses call it repeatedly.
func (a *API) CurrentView(r *http.Request) *search.View {
	principal, problem := a.requireCaller(r)
	if problem != nil {
		return nil
	}
	return a.viewFor(principal, r.Header.Get(tenantHeader))
}

// viewFor returns the view of a principal, restricted to tenant unless tenant is empty.
func (a *API) viewFor(principal identity.Principal, tenant string) *search.View {
	access := a.cluster.Access(principal)
	if access == nil {
		return a.unrestricted
	}
	switch all, ids := access.Tenants(); {
	case all:
		tenant = ""
	case tenant != "" && !slices.Contains(ids, tenant):
		tenant = noTenant
	}
	return a.views.getOrCreate(viewKey{access, tenant}, func() *search.View {
		permissions := searchAccess(access)
		if tenant != "" {
			permissions.Tenants.Some = []string{"", tenant}
		}
		return a.reader.For(permissions)
	})
}

// maxCachedViews limits the size of viewCache.
const maxCachedViews = 200

// viewCache caches filtered views. It needs no invalidation, because a permission change creates a new identity.Access.
type viewCache struct {
	mu  sync.Mutex
	all map[viewKey]*search.View
}

// viewKey identifies a cached view.
type viewKey struct {
	access *identity.Access
	tenant string // empty means all of the caller's tenants
}

func (v *viewCache) getOrCreate(key viewKey, create func() *search.View) *search.View {
	v.mu.Lock()
	found := v.all[key]
	v.mu.Unlock()
	if found != nil {
		return found
	}
	found = create()
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.all == nil || len(v.all) >= maxCachedViews {
		v.all = map[viewKey]*search.View{}
	}
	v.all[key] = found
	return found
}

// readPermissions maps each search permission to its API permission and resource type.
var readPermissions = map[search.Permission]struct {
	permission identity.Permission
	resource   identity.Resource
}{
	search.ReadProcessDefinition: {contract.PermissionTypeReadProcessDefinition,
		contract.ResourceTypeProcessDefinition},
	search.ReadProcessInstance: {contract.PermissionTypeReadProcessInstance, contract.ResourceTypeProcessDefinition},
	search.ReadUserTask:        {contract.PermissionTypeReadUserTask, contract.ResourceTypeProcessDefinition},
	search.ReadDecisionDefinition: {contract.PermissionTypeReadDecisionDefinition,
		contract.ResourceTypeDecisionDefinition},
	search.ReadDecisionInstance: {contract.PermissionTypeReadDecisionInstance,
		contract.ResourceTypeDecisionDefinition},
	search.ReadDecisionRequirements: {contract.PermissionTypeRead, contract.ResourceTypeDecisionRequirementsDefinition},
	search.ReadClusterVariable:      {contract.PermissionTypeRead, contract.ResourceTypeClusterVariable},
	search.ReadResource:             {contract.PermissionTypeRead, contract.ResourceTypeResource},
	search.ReadJobMetric:            {contract.PermissionTypeReadJobMetric, contract.ResourceTypeSystem},
	search.ReadUsageMetric:          {contract.PermissionTypeReadUsageMetric, contract.ResourceTypeSystem},
	search.ReadBatch:                {contract.PermissionTypeRead, contract.ResourceTypeBatch},
}

// lookupView returns all rows of the caller's tenants. Commands use it for lookups, so that they need no read
// permission.
func (a *API) lookupView(ctx context.Context) *search.View {
	return a.tenantView(a.cluster.Access(requestInfoFrom(ctx).principal))
}

// tenantView returns the read model filtered only by the tenants of access.
func (a *API) tenantView(access *identity.Access) *search.View {
	if access == nil {
		return a.unrestricted
	}
	all := search.FullAccess()
	all.Tenants = tenantIDs(access)
	return a.reader.For(all)
}

// tenantIDs returns the tenants whose rows are visible. Rows without a tenant are visible to all callers.
func tenantIDs(a *identity.Access) search.IDSet {
	all, some := a.Tenants()
	return search.IDSet{All: all, Some: append([]string{""}, some...)}
}

// searchAccess converts a caller's permissions to search filters.
func searchAccess(a *identity.Access) search.Access {
	out := search.Access{
		Tenants:     tenantIDs(a),
		Permissions: make(map[search.Permission]search.IDSet, len(readPermissions)),
	}
	out.User, out.Groups = a.Caller()
	for p, r := range readPermissions {
		all, some := a.PermittedIDs(r.permission, r.resource)
		out.Permissions[p] = search.IDSet{All: all, Some: some}
	}
	// Batch operations have no resource ID, so only a wildcard grant applies.
	out.Permissions[search.ReadBatch] = search.IDSet{All: out.Permissions[search.ReadBatch].All}
	if a.HasPermission(contract.PermissionTypeRead, contract.ResourceTypeUserTask, identity.All) {
		out.Permissions[search.ReadUserTask] = search.IDSet{All: true}
	}
	for _, property := range a.TaskProperties(contract.PermissionTypeRead) {
		switch property {
		case "assignee":
			out.OwnTasks.Assignee = true
		case "candidateUsers":
			out.OwnTasks.CandidateUsers = true
		case "candidateGroups":
			out.OwnTasks.CandidateGroups = true
		}
	}
	return out
}

// readForbidden returns the 403 problem for an entity that the caller may not read.
func readForbidden(e *search.ForbiddenError) *Problem {
	r := readPermissions[e.Permission]
	return problemf(http.StatusForbidden, TitleForbidden,
		"access denied: reading this requires the permission %s on '%s' or '%s' of type %s",
		r.permission, e.ID, identity.All, r.resource)
}
