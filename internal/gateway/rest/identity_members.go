package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// members are the operations on who is in a group or tenant, or has a role.
func (a *API) members(h *contract.Handlers) {
	a.groupMembers(h)
	a.roleMembers(h)
	a.tenantMembers(h)
	a.searchMembers(h)
}

func (a *API) changeMember(ctx context.Context, change globaltables.Change, member identity.Type, memberID string, body identity.Type, bodyID string) error {
	_, err := do[any](ctx, a, &globaltables.ChangeMembership{Change: change, Membership: identity.Membership{
		Member: identity.Ref{Type: member, ID: memberID}, Container: identity.Ref{Type: body, ID: bodyID}}, ExternalTypes: a.Elsewhere()})
	return err
}

func (a *API) groupMembers(h *contract.Handlers) {
	h.AssignUserToGroup = func(ctx context.Context, in *contract.AssignUserToGroupInput) error {
		return a.changeMember(ctx, globaltables.Create, identity.TypeUser, in.Username, identity.TypeGroup, in.GroupID)
	}
	h.UnassignUserFromGroup = func(ctx context.Context, in *contract.UnassignUserFromGroupInput) error {
		return a.changeMember(ctx, globaltables.Delete, identity.TypeUser, in.Username, identity.TypeGroup, in.GroupID)
	}
	h.AssignClientToGroup = func(ctx context.Context, in *contract.AssignClientToGroupInput) error {
		return a.changeMember(ctx, globaltables.Create, identity.TypeClient, in.ClientID, identity.TypeGroup, in.GroupID)
	}
	h.UnassignClientFromGroup = func(ctx context.Context, in *contract.UnassignClientFromGroupInput) error {
		return a.changeMember(ctx, globaltables.Delete, identity.TypeClient, in.ClientID, identity.TypeGroup, in.GroupID)
	}
	h.AssignMappingRuleToGroup = func(ctx context.Context, in *contract.AssignMappingRuleToGroupInput) error {
		return a.changeMember(ctx, globaltables.Create, identity.TypeMappingRule, in.MappingRuleID, identity.TypeGroup, in.GroupID)
	}
	h.UnassignMappingRuleFromGroup = func(ctx context.Context, in *contract.UnassignMappingRuleFromGroupInput) error {
		return a.changeMember(ctx, globaltables.Delete, identity.TypeMappingRule, in.MappingRuleID, identity.TypeGroup, in.GroupID)
	}
}

func (a *API) roleMembers(h *contract.Handlers) {
	h.AssignRoleToUser = func(ctx context.Context, in *contract.AssignRoleToUserInput) error {
		return a.changeMember(ctx, globaltables.Create, identity.TypeUser, in.Username, identity.TypeRole, in.RoleID)
	}
	h.UnassignRoleFromUser = func(ctx context.Context, in *contract.UnassignRoleFromUserInput) error {
		return a.changeMember(ctx, globaltables.Delete, identity.TypeUser, in.Username, identity.TypeRole, in.RoleID)
	}
	h.AssignRoleToClient = func(ctx context.Context, in *contract.AssignRoleToClientInput) error {
		return a.changeMember(ctx, globaltables.Create, identity.TypeClient, in.ClientID, identity.TypeRole, in.RoleID)
	}
	h.UnassignRoleFromClient = func(ctx context.Context, in *contract.UnassignRoleFromClientInput) error {
		return a.changeMember(ctx, globaltables.Delete, identity.TypeClient, in.ClientID, identity.TypeRole, in.RoleID)
	}
	h.AssignRoleToGroup = func(ctx context.Context, in *contract.AssignRoleToGroupInput) error {
		return a.changeMember(ctx, globaltables.Create, identity.TypeGroup, in.GroupID, identity.TypeRole, in.RoleID)
	}
	h.UnassignRoleFromGroup = func(ctx context.Context, in *contract.UnassignRoleFromGroupInput) error {
		return a.changeMember(ctx, globaltables.Delete, identity.TypeGroup, in.GroupID, identity.TypeRole, in.RoleID)
	}
	h.AssignRoleToMappingRule = func(ctx context.Context, in *contract.AssignRoleToMappingRuleInput) error {
		return a.changeMember(ctx, globaltables.Create, identity.TypeMappingRule, in.MappingRuleID, identity.TypeRole, in.RoleID)
	}
	h.UnassignRoleFromMappingRule = func(ctx context.Context, in *contract.UnassignRoleFromMappingRuleInput) error {
		return a.changeMember(ctx, globaltables.Delete, identity.TypeMappingRule, in.MappingRuleID, identity.TypeRole, in.RoleID)
	}
}

func (a *API) tenantMembers(h *contract.Handlers) {
	h.AssignUserToTenant = func(ctx context.Context, in *contract.AssignUserToTenantInput) error {
		return a.changeMember(ctx, globaltables.Create, identity.TypeUser, in.Username, identity.TypeTenant, in.TenantID)
	}
	h.UnassignUserFromTenant = func(ctx context.Context, in *contract.UnassignUserFromTenantInput) error {
		return a.changeMember(ctx, globaltables.Delete, identity.TypeUser, in.Username, identity.TypeTenant, in.TenantID)
	}
	h.AssignClientToTenant = func(ctx context.Context, in *contract.AssignClientToTenantInput) error {
		return a.changeMember(ctx, globaltables.Create, identity.TypeClient, in.ClientID, identity.TypeTenant, in.TenantID)
	}
	h.UnassignClientFromTenant = func(ctx context.Context, in *contract.UnassignClientFromTenantInput) error {
		return a.changeMember(ctx, globaltables.Delete, identity.TypeClient, in.ClientID, identity.TypeTenant, in.TenantID)
	}
	h.AssignGroupToTenant = func(ctx context.Context, in *contract.AssignGroupToTenantInput) error {
		return a.changeMember(ctx, globaltables.Create, identity.TypeGroup, in.GroupID, identity.TypeTenant, in.TenantID)
	}
	h.UnassignGroupFromTenant = func(ctx context.Context, in *contract.UnassignGroupFromTenantInput) error {
		return a.changeMember(ctx, globaltables.Delete, identity.TypeGroup, in.GroupID, identity.TypeTenant, in.TenantID)
	}
	h.AssignMappingRuleToTenant = func(ctx context.Context, in *contract.AssignMappingRuleToTenantInput) error {
		return a.changeMember(ctx, globaltables.Create, identity.TypeMappingRule, in.MappingRuleID, identity.TypeTenant, in.TenantID)
	}
	h.UnassignMappingRuleFromTenant = func(ctx context.Context, in *contract.UnassignMappingRuleFromTenantInput) error {
		return a.changeMember(ctx, globaltables.Delete, identity.TypeMappingRule, in.MappingRuleID, identity.TypeTenant, in.TenantID)
	}
	h.AssignRoleToTenant = func(ctx context.Context, in *contract.AssignRoleToTenantInput) error {
		return a.changeMember(ctx, globaltables.Create, identity.TypeRole, in.RoleID, identity.TypeTenant, in.TenantID)
	}
	h.UnassignRoleFromTenant = func(ctx context.Context, in *contract.UnassignRoleFromTenantInput) error {
		return a.changeMember(ctx, globaltables.Delete, identity.TypeRole, in.RoleID, identity.TypeTenant, in.TenantID)
	}
}
