package rest

import (
	"context"
	"iter"
	"slices"
	"strconv"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

func (ih identityHandlers) registerMappingRules(h *contract.Handlers) {
	change := func(
		ctx context.Context, change globaltables.Change, id, name, claim, value string,
	) (*contract.MappingRuleCreateUpdateResult, error) {
		r, err := execute[*identity.MappingRule](ctx, ih.api, &globaltables.ChangeMappingRule{
			Change: change,
			Rule:   identity.MappingRule{RuleID: id, Name: name, ClaimName: claim, ClaimValue: value},
		})
		if err != nil {
			return nil, err
		}
		return &contract.MappingRuleCreateUpdateResult{
			MappingRuleID: r.RuleID,
			Name:          r.Name,
			ClaimName:     r.ClaimName,
			ClaimValue:    r.ClaimValue,
		}, nil
	}
	h.CreateMappingRule = func(
		ctx context.Context, in *contract.CreateMappingRuleInput,
	) (*contract.MappingRuleCreateUpdateResult, error) {
		return change(ctx, globaltables.Create, in.Body.MappingRuleID, in.Body.Name, in.Body.ClaimName, in.Body.ClaimValue)
	}
	h.UpdateMappingRule = func(
		ctx context.Context, in *contract.UpdateMappingRuleInput,
	) (*contract.MappingRuleCreateUpdateResult, error) {
		return change(ctx, globaltables.Update, in.MappingRuleID, in.Body.Name, in.Body.ClaimName, in.Body.ClaimValue)
	}
	h.DeleteMappingRule = func(ctx context.Context, in *contract.DeleteMappingRuleInput) error {
		_, err := execute[any](ctx, ih.api, &globaltables.ChangeMappingRule{
			Change: globaltables.Delete,
			Rule:   identity.MappingRule{RuleID: in.MappingRuleID},
		})
		return err
	}
	h.GetMappingRule = func(ctx context.Context, in *contract.GetMappingRuleInput) (*contract.MappingRuleResult, error) {
		r, err := getDirectoryEntry(ctx, ih.api, "mapping rule", in.MappingRuleID,
			func(d *identity.Directory) *identity.MappingRule { return d.MappingRule(in.MappingRuleID) })
		if err != nil {
			return nil, err
		}
		return returningPointer(toRule)(r), nil
	}
	h.SearchMappingRule = func(
		ctx context.Context, in *contract.SearchMappingRuleInput,
	) (*contract.RoleMappingRuleSearchResult, error) {
		return ih.searchRules(ctx, ih.api.cluster.Directory().MappingRules(), &in.Body)
	}
}

func toRule(r *identity.MappingRule) contract.MappingRuleResult {
	return contract.MappingRuleResult{
		MappingRuleID: r.RuleID,
		Name:          r.Name,
		ClaimName:     r.ClaimName,
		ClaimValue:    r.ClaimValue,
	}
}

func (ih identityHandlers) searchRules(
	ctx context.Context, all iter.Seq[*identity.MappingRule], r contract.SearchRequest,
) (*contract.RoleMappingRuleSearchResult, error) {
	fields := search.ListFields[*identity.MappingRule]{
		"mappingRuleId": func(r *identity.MappingRule) string { return r.RuleID },
		"name":          func(r *identity.MappingRule) string { return r.Name },
		"claimName":     func(r *identity.MappingRule) string { return r.ClaimName },
		"claimValue":    func(r *identity.MappingRule) string { return r.ClaimValue },
	}
	page, items, err := searchPermitted(ctx, ih.api, all, fields["mappingRuleId"], fields, r, toRule)
	return &contract.RoleMappingRuleSearchResult{Page: page, Items: items}, err
}

func (ih identityHandlers) registerAuthorizations(h *contract.Handlers) {
	h.CreateAuthorization = func(
		ctx context.Context, in *contract.CreateAuthorizationInput,
	) (*contract.AuthorizationCreateResult, error) {
		created, err := execute[*identity.Authorization](ctx, ih.api, &globaltables.ChangeAuthorization{
			Change:        globaltables.Create,
			Authorization: newAuthorization(0, &in.Body),
			ExternalTypes: ih.api.ExternalTypes(),
		})
		if err != nil {
			return nil, err
		}
		return &contract.AuthorizationCreateResult{AuthorizationKey: contract.AuthorizationKey(created.Key)}, nil
	}
	h.UpdateAuthorization = func(ctx context.Context, in *contract.UpdateAuthorizationInput) error {
		_, err := execute[any](ctx, ih.api, &globaltables.ChangeAuthorization{
			Change:        globaltables.Update,
			Authorization: newAuthorization(int64(in.AuthorizationKey), &in.Body),
			ExternalTypes: ih.api.ExternalTypes(),
		})
		return err
	}
	h.DeleteAuthorization = func(ctx context.Context, in *contract.DeleteAuthorizationInput) error {
		_, err := execute[any](ctx, ih.api, &globaltables.ChangeAuthorization{
			Change:        globaltables.Delete,
			Authorization: identity.Authorization{Key: int64(in.AuthorizationKey)},
		})
		return err
	}
	h.GetAuthorization = func(
		ctx context.Context, in *contract.GetAuthorizationInput,
	) (*contract.AuthorizationResult, error) {
		found, err := getDirectoryEntry(ctx, ih.api, "authorization", strconv.FormatInt(int64(in.AuthorizationKey), 10),
			func(d *identity.Directory) *identity.Authorization {
				return d.Authorization(int64(in.AuthorizationKey))
			})
		if err != nil {
			return nil, err
		}
		return returningPointer(toAuthorization)(found), nil
	}
	fields := search.ListFields[*identity.Authorization]{
		"ownerId":               func(a *identity.Authorization) string { return a.Owner.ID },
		"ownerType":             func(a *identity.Authorization) string { return string(a.Owner.Type) },
		"resourceType":          func(a *identity.Authorization) string { return string(a.Resource) },
		"resourceId":            func(a *identity.Authorization) string { return a.ID },
		"resourcePropertyName":  func(a *identity.Authorization) string { return a.Property },
		"resourceIds":           func(a *identity.Authorization) string { return a.ID },
		"resourcePropertyNames": func(a *identity.Authorization) string { return a.Property },
	}
	// Fixed-width keys sort correctly as strings.
	byKey := func(a *identity.Authorization) string { return strconv.FormatUint(1<<63|uint64(a.Key), 16) }
	h.SearchAuthorizations = func(
		ctx context.Context, in *contract.SearchAuthorizationsInput,
	) (*contract.AuthorizationSearchResult, error) {
		page, items, err := searchPermitted(ctx, ih.api, ih.api.cluster.Directory().Authorizations(), byKey, fields, &in.Body,
			toAuthorization)
		return &contract.AuthorizationSearchResult{Page: page, Items: items}, err
	}
	h.SearchOwnAuthorizations = func(
		ctx context.Context, in *contract.SearchOwnAuthorizationsInput,
	) (*contract.OwnAuthorizationSearchResult, error) {
		principal, d := requestInfoFrom(ctx).principal, ih.api.cluster.Directory()
		grants := d.EffectiveGrants(d.Profile(principal))
		page, items, err := searchInMemory(slices.Values(grants), byKey, fields, &in.Body, toAuthorization)
		return &contract.OwnAuthorizationSearchResult{
			Page: page, Items: items, AuthorizationsEnabled: ih.api.cluster.Access(principal).ChecksAuthorizations(),
		}, err
	}
}

func newAuthorization(key int64, r *contract.AuthorizationRequest) identity.Authorization {
	return identity.Authorization{
		Key:         key,
		Owner:       identity.Ref{Type: identity.Type(r.OwnerType), ID: r.OwnerID},
		Resource:    r.ResourceType,
		ID:          r.ResourceID.Value(),
		Property:    r.ResourcePropertyName.Value(),
		Permissions: r.PermissionTypes,
	}
}

func toAuthorization(a *identity.Authorization) contract.AuthorizationResult {
	return contract.AuthorizationResult{
		AuthorizationKey:     contract.AuthorizationKey(a.Key),
		OwnerType:            contract.OwnerType(a.Owner.Type),
		OwnerID:              a.Owner.ID,
		ResourceType:         a.Resource,
		ResourceID:           contract.NonZero(a.ID),
		ResourcePropertyName: contract.NonZero(a.Property),
		PermissionTypes:      a.Permissions,
	}
}
