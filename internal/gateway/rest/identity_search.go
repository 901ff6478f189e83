package rest

import (
	"context"
	"iter"
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// searchMembers are the searches for the members of groups, roles and tenants. Something that does not exist has none.
func (a *API) searchMembers(h *contract.Handlers) {
	h.SearchUsersForGroup = func(ctx context.Context, in *contract.SearchUsersForGroupInput) (*contract.RoleUserSearchResult, error) {
		return a.usersOf(ctx, identity.TypeGroup, in.GroupID, &in.Body)
	}
	h.SearchUsersForRole = func(ctx context.Context, in *contract.SearchUsersForRoleInput) (*contract.RoleUserSearchResult, error) {
		return a.usersOf(ctx, identity.TypeRole, in.RoleID, &in.Body)
	}
	h.SearchUsersForTenant = func(ctx context.Context, in *contract.SearchUsersForTenantInput) (*contract.RoleUserSearchResult, error) {
		return a.usersOf(ctx, identity.TypeTenant, in.TenantID, &in.Body)
	}
	h.SearchClientsForGroup = func(ctx context.Context, in *contract.SearchClientsForGroupInput) (*contract.RoleClientSearchResult, error) {
		return a.clientsOf(ctx, identity.TypeGroup, in.GroupID, &in.Body)
	}
	h.SearchClientsForRole = func(ctx context.Context, in *contract.SearchClientsForRoleInput) (*contract.RoleClientSearchResult, error) {
		return a.clientsOf(ctx, identity.TypeRole, in.RoleID, &in.Body)
	}
	h.SearchClientsForTenant = func(ctx context.Context, in *contract.SearchClientsForTenantInput) (*contract.RoleClientSearchResult, error) {
		return a.clientsOf(ctx, identity.TypeTenant, in.TenantID, &in.Body)
	}
	h.SearchMappingRulesForGroup = func(ctx context.Context, in *contract.SearchMappingRulesForGroupInput) (*contract.RoleMappingRuleSearchResult, error) {
		return a.rulesOf(ctx, identity.TypeGroup, in.GroupID, &in.Body)
	}
	h.SearchMappingRulesForRole = func(ctx context.Context, in *contract.SearchMappingRulesForRoleInput) (*contract.RoleMappingRuleSearchResult, error) {
		return a.rulesOf(ctx, identity.TypeRole, in.RoleID, &in.Body)
	}
	h.SearchMappingRulesForTenant = func(ctx context.Context, in *contract.SearchMappingRulesForTenantInput) (*contract.RoleMappingRuleSearchResult, error) {
		return a.rulesOf(ctx, identity.TypeTenant, in.TenantID, &in.Body)
	}
	h.SearchGroupsForRole = func(ctx context.Context, in *contract.SearchGroupsForRoleInput) (*contract.RoleGroupSearchResult, error) {
		page, items, err := membersOf(ctx, a, identity.TypeRole, in.RoleID, identity.TypeGroup, "groupId", &in.Body,
			func(r identity.Ref) contract.RoleGroupResult { return contract.RoleGroupResult{GroupID: r.ID} })
		return &contract.RoleGroupSearchResult{Page: page, Items: items}, err
	}
	h.SearchGroupIDsForTenant = func(ctx context.Context, in *contract.SearchGroupIDsForTenantInput) (*contract.TenantGroupSearchResult, error) {
		page, items, err := membersOf(ctx, a, identity.TypeTenant, in.TenantID, identity.TypeGroup, "groupId", &in.Body,
			func(r identity.Ref) contract.TenantGroupResult { return contract.TenantGroupResult{GroupID: r.ID} })
		return &contract.TenantGroupSearchResult{Page: page, Items: items}, err
	}
	h.SearchRolesForGroup = func(ctx context.Context, in *contract.SearchRolesForGroupInput) (*contract.GroupRoleSearchResult, error) {
		d := a.cluster.Directory()
		return a.rolesAmong(ctx, d, d.MemberOf(identity.Ref{Type: identity.TypeGroup, ID: in.GroupID}, identity.TypeRole), &in.Body)
	}
	h.SearchRolesForTenant = func(ctx context.Context, in *contract.SearchRolesForTenantInput) (*contract.GroupRoleSearchResult, error) {
		d := a.cluster.Directory()
		return a.rolesAmong(ctx, d, d.Members(identity.Ref{Type: identity.TypeTenant, ID: in.TenantID}, identity.TypeRole), &in.Body)
	}
}

// membersOf finds the members of a type, of which no more than the id is told.
func membersOf[T any](ctx context.Context, a *API, body identity.Type, id string, member identity.Type, field string, r contract.SearchRequest, show func(identity.Ref) T) (contract.SearchQueryPageResponse, []T, error) {
	var members []identity.Ref
	if a.may(ctx, identity.Subject{ID: id}) == nil { // of what one may not see there are none
		members = a.cluster.Directory().Members(identity.Ref{Type: body, ID: id}, member)
	}
	name := func(r identity.Ref) string { return r.ID }
	return searched(slices.Values(members), name, search.Texts[identity.Ref]{field: name}, r, show)
}

func (a *API) usersOf(ctx context.Context, body identity.Type, id string, r contract.SearchRequest) (*contract.RoleUserSearchResult, error) {
	page, items, err := membersOf(ctx, a, body, id, identity.TypeUser, "username", r,
		func(r identity.Ref) contract.RoleUserResult { return contract.RoleUserResult{Username: r.ID} })
	return &contract.RoleUserSearchResult{Page: page, Items: items}, err
}

func (a *API) clientsOf(ctx context.Context, body identity.Type, id string, r contract.SearchRequest) (*contract.RoleClientSearchResult, error) {
	page, items, err := membersOf(ctx, a, body, id, identity.TypeClient, "clientId", r,
		func(r identity.Ref) contract.RoleClientResult { return contract.RoleClientResult{ClientID: r.ID} })
	return &contract.RoleClientSearchResult{Page: page, Items: items}, err
}

func (a *API) rulesOf(ctx context.Context, body identity.Type, id string, r contract.SearchRequest) (*contract.RoleMappingRuleSearchResult, error) {
	d := a.cluster.Directory()
	return a.searchRules(ctx, among(d.Members(identity.Ref{Type: body, ID: id}, identity.TypeMappingRule), func(r identity.Ref) *identity.MappingRule { return d.MappingRule(r.ID) }), r)
}

func (a *API) rolesAmong(ctx context.Context, d *identity.Directory, refs []identity.Ref, r contract.SearchRequest) (*contract.GroupRoleSearchResult, error) {
	page, items, err := listed(ctx, a, among(refs, d.Container), idOf, bodyFields("roleId"), r, showRole)
	return &contract.GroupRoleSearchResult{Page: page, Items: items}, err
}

// among finds what some references name.
func among[E any](refs []identity.Ref, find func(identity.Ref) *E) iter.Seq[*E] {
	return func(yield func(*E) bool) {
		for _, r := range refs {
			if e := find(r); e != nil && !yield(e) {
				return
			}
		}
	}
}
