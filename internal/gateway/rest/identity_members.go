package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// registerMemberships sets the handlers for members of groups, roles and tenants.
func (ih identityHandlers) registerMemberships(h *contract.Handlers) {
	ih.registerGroupMembers(h)
	ih.registerRoleMembers(h)
	ih.registerTenantMembers(h)
	ih.registerMemberSearches(h)
}

func (ih identityHandlers) changeMember(
	ctx context.Context, change globaltables.Change, member identity.Type, memberID string, containerType identity.Type,
	containerID string,
) error {
	_, err := execute[any](ctx, ih.api, &globaltables.ChangeMembership{
		Change: change,
		Membership: identity.Membership{
			Member: identity.Ref{Type: member, ID: memberID}, Container: identity.Ref{Type: containerType, ID: containerID}},
		ExternalTypes: ih.api.ExternalTypes(),
	})
	return err
}

func (ih identityHandlers) registerGroupMembers(h *contract.Handlers) {
	h.AssignUserToGroup = func(ctx context.Context, in *contract.AssignUserToGroupInput) error {
		return ih.changeMember(ctx, globaltables.Create, identity.TypeUser, in.Username, identity.TypeGroup, in.GroupID)
	}
	h.UnassignUserFromGroup = func(ctx context.Context, in *contract.UnassignUserFromGroupInput) error {
		return ih.changeMember(ctx, globaltables.Delete, identity.TypeUser, in.Username, identity.TypeGroup, in.GroupID)
	}
	h.AssignClientToGroup = func(ctx context.Context, in *contract.AssignClientToGroupInput) error {
		return ih.changeMember(ctx, globaltables.Create, identity.TypeClient, in.ClientID, identity.TypeGroup, in.GroupID)
	}
	h.UnassignClientFromGroup = func(ctx context.Context, in *contract.UnassignClientFromGroupInput) error {
		return ih.changeMember(ctx, globaltables.Delete, identity.TypeClient, in.ClientID, identity.TypeGroup, in.GroupID)
	}
	h.AssignMappingRuleToGroup = func(ctx context.Context, in *contract.AssignMappingRuleToGroupInput) error {
		return ih.changeMember(ctx, globaltables.Create, identity.TypeMappingRule, in.MappingRuleID, identity.TypeGroup,
			in.GroupID)
	}
	h.UnassignMappingRuleFromGroup = func(ctx context.Context, in *contract.UnassignMappingRuleFromGroupInput) error {
		return ih.changeMember(ctx, globaltables.Delete, identity.TypeMappingRule, in.MappingRuleID, identity.TypeGroup,
			in.GroupID)
	}
}

func (ih identityHandlers) registerRoleMembers(h *contract.Handlers) {
	h.AssignRoleToUser = func(ctx context.Context, in *contract.AssignRoleToUserInput) error {
		return ih.changeMember(ctx, globaltables.Create, identity.TypeUser, in.Username, identity.TypeRole, in.RoleID)
	}
	h.UnassignRoleFromUser = func(ctx context.Context, in *contract.UnassignRoleFromUserInput) error {
		return ih.changeMember(ctx, globaltables.Delete, identity.TypeUser, in.Username, identity.TypeRole, in.RoleID)
	}
	h.AssignRoleToClient = func(ctx context.Context, in *contract.AssignRoleToClientInput) error {
		return ih.changeMember(ctx, globaltables.Create, identity.TypeClient, in.ClientID, identity.TypeRole, in.RoleID)
	}
	h.UnassignRoleFromClient = func(ctx context.Context, in *contract.UnassignRoleFromClientInput) error {
		return ih.changeMember(ctx, globaltables.Delete, identity.TypeClient, in.ClientID, identity.TypeRole, in.RoleID)
	}
	h.AssignRoleToGroup = func(ctx context.Context, in *contract.AssignRoleToGroupInput) error {
		return ih.changeMember(ctx, globaltables.Create, identity.TypeGroup, in.GroupID, identity.TypeRole, in.RoleID)
	}
	h.UnassignRoleFromGroup = func(ctx context.Context, in *contract.UnassignRoleFromGroupInput) error {
		return ih.changeMember(ctx, globaltables.Delete, identity.TypeGroup, in.GroupID, identity.TypeRole, in.RoleID)
	}
	h.AssignRoleToMappingRule = func(ctx context.Context, in *contract.AssignRoleToMappingRuleInput) error {
		return ih.changeMember(ctx, globaltables.Create, identity.TypeMappingRule, in.MappingRuleID, identity.TypeRole,
			in.RoleID)
	}
	h.UnassignRoleFromMappingRule = func(ctx context.Context, in *contract.UnassignRoleFromMappingRuleInput) error {
		return ih.changeMember(ctx, globaltables.Delete, identity.TypeMappingRule, in.MappingRuleID, identity.TypeRole,
			in.RoleID)
	}
}

func (ih identityHandlers) registerTenantMembers(h *contract.Handlers) {
	h.AssignUserToTenant = func(ctx context.Context, in *contract.AssignUserToTenantInput) error {
		return ih.changeMember(ctx, globaltables.Create, identity.TypeUser, in.Username, identity.TypeTenant, in.TenantID)
	}
	h.UnassignUserFromTenant = func(ctx context.Context, in *contract.UnassignUserFromTenantInput) error {
		return ih.changeMember(ctx, globaltables.Delete, identity.TypeUser, in.Username, identity.TypeTenant, in.TenantID)
	}
	h.AssignClientToTenant = func(ctx context.Context, in *contract.AssignClientToTenantInput) error {
		return ih.changeMember(ctx, globaltables.Create, identity.TypeClient, in.ClientID, identity.TypeTenant, in.TenantID)
	}
	h.UnassignClientFromTenant = func(ctx context.Context, in *contract.UnassignClientFromTenantInput) error {
		return ih.changeMember(ctx, globaltables.Delete, identity.TypeClient, in.ClientID, identity.TypeTenant, in.TenantID)
	}
	h.AssignGroupToTenant = func(ctx context.Context, in *contract.AssignGroupToTenantInput) error {
		return ih.changeMember(ctx, globaltables.Create, identity.TypeGroup, in.GroupID, identity.TypeTenant, in.TenantID)
	}
	h.UnassignGroupFromTenant = func(ctx context.Context, in *contract.UnassignGroupFromTenantInput) error {
		return ih.changeMember(ctx, globaltables.Delete, identity.TypeGroup, in.GroupID, identity.TypeTenant, in.TenantID)
	}
	h.AssignMappingRuleToTenant = func(ctx context.Context, in *contract.AssignMappingRuleToTenantInput) error {
		return ih.changeMember(ctx, globaltables.Create, identity.TypeMappingRule, in.MappingRuleID, identity.TypeTenant,
			in.TenantID)
	}
	h.UnassignMappingRuleFromTenant = func(ctx context.Context, in *contract.UnassignMappingRuleFromTenantInput) error {
		return ih.changeMember(ctx, globaltables.Delete, identity.TypeMappingRule, in.MappingRuleID, identity.TypeTenant,
			in.TenantID)
	}
	h.AssignRoleToTenant = func(ctx context.Context, in *contract.AssignRoleToTenantInput) error {
		return ih.changeMember(ctx, globaltables.Create, identity.TypeRole, in.RoleID, identity.TypeTenant, in.TenantID)
	}
	h.UnassignRoleFromTenant = func(ctx context.Context, in *contract.UnassignRoleFromTenantInput) error {
		return ih.changeMember(ctx, globaltables.Delete, identity.TypeRole, in.RoleID, identity.TypeTenant, in.TenantID)
	}
}
