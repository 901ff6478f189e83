package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// changeContainer creates or updates a group, role or tenant. An update without a description keeps it.
func (ih identityHandlers) changeContainer(
	ctx context.Context, change globaltables.Change, t identity.Type, id, name string, description contract.Opt[string],
) (*identity.Container, error) {
	return execute[*identity.Container](ctx, ih.api, &globaltables.ChangeContainer{
		Change:    change,
		Container: identity.Container{Ref: identity.Ref{Type: t, ID: id}, Name: name, Description: description.Value()},

		KeepsDescription: !description.IsSet(),
	})
}

func (ih identityHandlers) deleteContainer(ctx context.Context, t identity.Type, id string) error {
	_, err := execute[any](ctx, ih.api, &globaltables.ChangeContainer{
		Change:    globaltables.Delete,
		Container: identity.Container{Ref: identity.Ref{Type: t, ID: id}},
	})
	return err
}

func (ih identityHandlers) getContainer(
	ctx context.Context, entity string, t identity.Type, id string,
) (*identity.Container, error) {
	return getDirectoryEntry(ctx, ih.api, entity, id, func(d *identity.Directory) *identity.Container {
		return d.Container(identity.Ref{Type: t, ID: id})
	})
}

func idOf(b *identity.Container) string { return b.ID }

// containerFields returns the searchable fields of a group, role or tenant; id is the name of its ID field.
func containerFields(id string) search.ListFields[*identity.Container] {
	return search.ListFields[*identity.Container]{id: idOf, "name": func(b *identity.Container) string { return b.Name }}
}

func toGroup(b *identity.Container) contract.GroupResult {
	return contract.GroupResult{GroupID: b.ID, Name: b.Name, Description: contract.Some(b.Description)}
}

func toRole(b *identity.Container) contract.RoleResult {
	return contract.RoleResult{RoleID: b.ID, Name: b.Name, Description: contract.Some(b.Description)}
}

func toTenant(b *identity.Container) contract.TenantResult {
	return contract.TenantResult{TenantID: b.ID, Name: b.Name, Description: contract.Some(b.Description)}
}

func (ih identityHandlers) registerGroups(h *contract.Handlers) {
	h.CreateGroup = func(ctx context.Context, in *contract.CreateGroupInput) (*contract.GroupCreateResult, error) {
		b, err := ih.changeContainer(ctx, globaltables.Create, identity.TypeGroup, in.Body.GroupID, in.Body.Name,
			in.Body.Description)
		if err != nil {
			return nil, err
		}
		return &contract.GroupCreateResult{GroupID: b.ID, Name: b.Name, Description: contract.Some(b.Description)}, nil
	}
	h.UpdateGroup = func(ctx context.Context, in *contract.UpdateGroupInput) (*contract.GroupUpdateResult, error) {
		b, err := ih.changeContainer(ctx, globaltables.Update, identity.TypeGroup, in.GroupID, in.Body.Name,
			in.Body.Description)
		if err != nil {
			return nil, err
		}
		return &contract.GroupUpdateResult{GroupID: b.ID, Name: b.Name, Description: contract.Some(b.Description)}, nil
	}
	h.DeleteGroup = func(ctx context.Context, in *contract.DeleteGroupInput) error {
		return ih.deleteContainer(ctx, identity.TypeGroup, in.GroupID)
	}
	h.GetGroup = func(ctx context.Context, in *contract.GetGroupInput) (*contract.GroupResult, error) {
		b, err := ih.getContainer(ctx, "group", identity.TypeGroup, in.GroupID)
		if err != nil {
			return nil, err
		}
		return returningPointer(toGroup)(b), nil
	}
	h.SearchGroups = func(ctx context.Context, in *contract.SearchGroupsInput) (*contract.GroupSearchQueryResult, error) {
		page, items, err := searchPermitted(ctx, ih.api, ih.api.cluster.Directory().Containers(identity.TypeGroup), idOf,
			containerFields("groupId"), &in.Body, toGroup)
		return &contract.GroupSearchQueryResult{Page: page, Items: items}, err
	}
}

func (ih identityHandlers) registerRoles(h *contract.Handlers) {
	h.CreateRole = func(ctx context.Context, in *contract.CreateRoleInput) (*contract.RoleCreateResult, error) {
		b, err := ih.changeContainer(ctx, globaltables.Create, identity.TypeRole, in.Body.RoleID, in.Body.Name,
			in.Body.Description)
		if err != nil {
			return nil, err
		}
		return &contract.RoleCreateResult{RoleID: b.ID, Name: b.Name, Description: contract.Some(b.Description)}, nil
	}
	h.UpdateRole = func(ctx context.Context, in *contract.UpdateRoleInput) (*contract.RoleUpdateResult, error) {
		b, err := ih.changeContainer(ctx, globaltables.Update, identity.TypeRole, in.RoleID, in.Body.Name,
			in.Body.Description)
		if err != nil {
			return nil, err
		}
		return &contract.RoleUpdateResult{RoleID: b.ID, Name: b.Name, Description: contract.Some(b.Description)}, nil
	}
	h.DeleteRole = func(ctx context.Context, in *contract.DeleteRoleInput) error {
		return ih.deleteContainer(ctx, identity.TypeRole, in.RoleID)
	}
	h.GetRole = func(ctx context.Context, in *contract.GetRoleInput) (*contract.RoleResult, error) {
		b, err := ih.getContainer(ctx, "role", identity.TypeRole, in.RoleID)
		if err != nil {
			return nil, err
		}
		return returningPointer(toRole)(b), nil
	}
	h.SearchRoles = func(ctx context.Context, in *contract.SearchRolesInput) (*contract.RoleSearchQueryResult, error) {
		page, items, err := searchPermitted(ctx, ih.api, ih.api.cluster.Directory().Containers(identity.TypeRole), idOf,
			containerFields("roleId"), &in.Body, toRole)
		return &contract.RoleSearchQueryResult{Page: page, Items: items}, err
	}
}

func (ih identityHandlers) registerTenants(h *contract.Handlers) {
	h.CreateTenant = func(ctx context.Context, in *contract.CreateTenantInput) (*contract.TenantCreateResult, error) {
		b, err := ih.changeContainer(ctx, globaltables.Create, identity.TypeTenant, in.Body.TenantID, in.Body.Name,
			in.Body.Description)
		if err != nil {
			return nil, err
		}
		return &contract.TenantCreateResult{TenantID: b.ID, Name: b.Name, Description: contract.Some(b.Description)}, nil
	}
	h.UpdateTenant = func(ctx context.Context, in *contract.UpdateTenantInput) (*contract.TenantUpdateResult, error) {
		b, err := ih.changeContainer(ctx, globaltables.Update, identity.TypeTenant, in.TenantID, in.Body.Name,
			in.Body.Description)
		if err != nil {
			return nil, err
		}
		return &contract.TenantUpdateResult{TenantID: b.ID, Name: b.Name, Description: contract.Some(b.Description)}, nil
	}
	h.DeleteTenant = func(ctx context.Context, in *contract.DeleteTenantInput) error {
		return ih.deleteContainer(ctx, identity.TypeTenant, in.TenantID)
	}
	h.GetTenant = func(ctx context.Context, in *contract.GetTenantInput) (*contract.TenantResult, error) {
		b, err := ih.getContainer(ctx, "tenant", identity.TypeTenant, in.TenantID)
		if err != nil {
			return nil, err
		}
		return returningPointer(toTenant)(b), nil
	}
	fields := containerFields("tenantId")
	fields["key"] = func(b *identity.Container) string { return zeroPad(b.Number) }
	h.SearchTenants = func(
		ctx context.Context, in *contract.SearchTenantsInput,
	) (*contract.TenantSearchQueryResult, error) {
		page, items, err := searchPermitted(ctx, ih.api, ih.api.cluster.Directory().Containers(identity.TypeTenant), idOf,
			fields, withLikeParameter(ctx, &in.Body, "tenantId", "name"), toTenant)
		return &contract.TenantSearchQueryResult{Page: page, Items: items}, err
	}
}
