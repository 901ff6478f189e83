package rest

import (
	"context"
	"iter"
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// registerMemberSearches sets the handlers that search members. An unknown group, role or tenant has no members.
func (ih identityHandlers) registerMemberSearches(h *contract.Handlers) {
	h.SearchUsersForGroup = func(
		ctx context.Context, in *contract.SearchUsersForGroupInput,
	) (*contract.RoleUserSearchResult, error) {
		return ih.searchMemberUsers(ctx, identity.TypeGroup, in.GroupID, &in.Body)
	}
	h.SearchUsersForRole = func(
		ctx context.Context, in *contract.SearchUsersForRoleInput,
	) (*contract.RoleUserSearchResult, error) {
		return ih.searchMemberUsers(ctx, identity.TypeRole, in.RoleID, &in.Body)
	}
	h.SearchUsersForTenant = func(
		ctx context.Context, in *contract.SearchUsersForTenantInput,
	) (*contract.RoleUserSearchResult, error) {
		return ih.searchMemberUsers(ctx, identity.TypeTenant, in.TenantID, &in.Body)
	}
	h.SearchClientsForGroup = func(
		ctx context.Context, in *contract.SearchClientsForGroupInput,
	) (*contract.RoleClientSearchResult, error) {
		return ih.searchMemberClients(ctx, identity.TypeGroup, in.GroupID, &in.Body)
	}
	h.SearchClientsForRole = func(
		ctx context.Context, in *contract.SearchClientsForRoleInput,
	) (*contract.RoleClientSearchResult, error) {
		return ih.searchMemberClients(ctx, identity.TypeRole, in.RoleID, &in.Body)
	}
	h.SearchClientsForTenant = func(
		ctx context.Context, in *contract.SearchClientsForTenantInput,
	) (*contract.RoleClientSearchResult, error) {
		return ih.searchMemberClients(ctx, identity.TypeTenant, in.TenantID, &in.Body)
	}
	h.SearchMappingRulesForGroup = func(
		ctx context.Context, in *contract.SearchMappingRulesForGroupInput,
	) (*contract.RoleMappingRuleSearchResult, error) {
		return ih.searchMemberRules(ctx, identity.TypeGroup, in.GroupID, &in.Body)
	}
	h.SearchMappingRulesForRole = func(
		ctx context.Context, in *contract.SearchMappingRulesForRoleInput,
	) (*contract.RoleMappingRuleSearchResult, error) {
		return ih.searchMemberRules(ctx, identity.TypeRole, in.RoleID, &in.Body)
	}
	h.SearchMappingRulesForTenant = func(
		ctx context.Context, in *contract.SearchMappingRulesForTenantInput,
	) (*contract.RoleMappingRuleSearchResult, error) {
		return ih.searchMemberRules(ctx, identity.TypeTenant, in.TenantID, &in.Body)
	}
	h.SearchGroupsForRole = func(
		ctx context.Context, in *contract.SearchGroupsForRoleInput,
	) (*contract.RoleGroupSearchResult, error) {
		page, items, err := searchMemberIDs(ctx, ih.api, identity.TypeRole, in.RoleID, identity.TypeGroup, "groupId",
			&in.Body,
			func(r identity.Ref) contract.RoleGroupResult { return contract.RoleGroupResult{GroupID: r.ID} })
		return &contract.RoleGroupSearchResult{Page: page, Items: items}, err
	}
	h.SearchGroupIDsForTenant = func(
		ctx context.Context, in *contract.SearchGroupIDsForTenantInput,
	) (*contract.TenantGroupSearchResult, error) {
		page, items, err := searchMemberIDs(ctx, ih.api, identity.TypeTenant, in.TenantID, identity.TypeGroup, "groupId",
			&in.Body,
			func(r identity.Ref) contract.TenantGroupResult { return contract.TenantGroupResult{GroupID: r.ID} })
		return &contract.TenantGroupSearchResult{Page: page, Items: items}, err
	}
	h.SearchRolesForGroup = func(
		ctx context.Context, in *contract.SearchRolesForGroupInput,
	) (*contract.GroupRoleSearchResult, error) {
		d := ih.api.cluster.Directory()
		return ih.searchRoles(ctx, d, d.MemberOf(identity.Ref{Type: identity.TypeGroup, ID: in.GroupID}, identity.TypeRole),
			&in.Body)
	}
	h.SearchRolesForTenant = func(
		ctx context.Context, in *contract.SearchRolesForTenantInput,
	) (*contract.GroupRoleSearchResult, error) {
		d := ih.api.cluster.Directory()
		return ih.searchRoles(ctx, d, d.Members(identity.Ref{Type: identity.TypeTenant, ID: in.TenantID}, identity.TypeRole),
			&in.Body)
	}
}

// searchMemberIDs searches the IDs of the members of one type.
func searchMemberIDs[T any](
	ctx context.Context, a *API, containerType identity.Type, id string, member identity.Type, field string,
	r contract.SearchRequest, convert func(identity.Ref) T,
) (contract.SearchQueryPageResponse, []T, error) {
	var members []identity.Ref
	if a.authorize(ctx, identity.Subject{ID: id}) == nil { // without permission the result is empty
		members = a.cluster.Directory().Members(identity.Ref{Type: containerType, ID: id}, member)
	}
	name := func(r identity.Ref) string { return r.ID }
	r = withLikeParameter(ctx, r, field)
	return searchInMemory(slices.Values(members), name, search.ListFields[identity.Ref]{field: name}, r, convert)
}

func (ih identityHandlers) searchMemberUsers(
	ctx context.Context, containerType identity.Type, id string, r contract.SearchRequest,
) (*contract.RoleUserSearchResult, error) {
	page, items, err := searchMemberIDs(ctx, ih.api, containerType, id, identity.TypeUser, "username", r,
		func(r identity.Ref) contract.RoleUserResult { return contract.RoleUserResult{Username: r.ID} })
	return &contract.RoleUserSearchResult{Page: page, Items: items}, err
}

func (ih identityHandlers) searchMemberClients(
	ctx context.Context, containerType identity.Type, id string, r contract.SearchRequest,
) (*contract.RoleClientSearchResult, error) {
	page, items, err := searchMemberIDs(ctx, ih.api, containerType, id, identity.TypeClient, "clientId", r,
		func(r identity.Ref) contract.RoleClientResult { return contract.RoleClientResult{ClientID: r.ID} })
	return &contract.RoleClientSearchResult{Page: page, Items: items}, err
}

func (ih identityHandlers) searchMemberRules(
	ctx context.Context, containerType identity.Type, id string, r contract.SearchRequest,
) (*contract.RoleMappingRuleSearchResult, error) {
	d := ih.api.cluster.Directory()
	return ih.searchRules(ctx, resolveRefs(d.Members(identity.Ref{Type: containerType, ID: id}, identity.TypeMappingRule),
		func(r identity.Ref) *identity.MappingRule { return d.MappingRule(r.ID) }), r)
}

func (ih identityHandlers) searchRoles(
	ctx context.Context, d *identity.Directory, refs []identity.Ref, r contract.SearchRequest,
) (*contract.GroupRoleSearchResult, error) {
	page, items, err := searchPermitted(ctx, ih.api, resolveRefs(refs, d.Container), idOf, containerFields("roleId"), r,
		toRole)
	return &contract.GroupRoleSearchResult{Page: page, Items: items}, err
}

// resolveRefs yields the existing entries that refs refer to.
func resolveRefs[E any](refs []identity.Ref, find func(identity.Ref) *E) iter.Seq[*E] {
	return func(yield func(*E) bool) {
		for _, r := range refs {
			if e := find(r); e != nil && !yield(e) {
				return
			}
		}
	}
}
