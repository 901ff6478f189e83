package rest

import (
	"bytes"
	"context"
	"maps"
	"net/http"
	"slices"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// registerClusterVariables sets the handlers for global and tenant-scoped cluster variables.
func (a *API) registerClusterVariables(h *contract.Handlers) {
	h.CreateGlobalClusterVariable = func(
		ctx context.Context, in *contract.CreateGlobalClusterVariableInput,
	) (*contract.ClusterVariableResult, error) {
		return a.changeClusterVariable(ctx, clusterVariableCreation("", &in.Body))
	}
	h.CreateTenantClusterVariable = func(
		ctx context.Context, in *contract.CreateTenantClusterVariableInput,
	) (*contract.ClusterVariableResult, error) {
		if err := a.checkTenantExists(ctx, identity.Subject{ID: in.Body.Name, Tenant: in.TenantID}); err != nil {
			return nil, err
		}
		return a.changeClusterVariable(ctx, clusterVariableCreation(in.TenantID, &in.Body))
	}
	h.UpdateGlobalClusterVariable = func(
		ctx context.Context, in *contract.UpdateGlobalClusterVariableInput,
	) (*contract.ClusterVariableResult, error) {
		return a.changeClusterVariable(ctx, clusterVariableUpdate("", in.Name, &in.Body))
	}
	h.UpdateTenantClusterVariable = func(
		ctx context.Context, in *contract.UpdateTenantClusterVariableInput,
	) (*contract.ClusterVariableResult, error) {
		return a.changeClusterVariable(ctx, clusterVariableUpdate(in.TenantID, in.Name, &in.Body))
	}
	h.DeleteGlobalClusterVariable = func(ctx context.Context, in *contract.DeleteGlobalClusterVariableInput) error {
		_, err := a.changeClusterVariable(ctx, clusterVariableDeletion("", in.Name))
		return err
	}
	h.DeleteTenantClusterVariable = func(ctx context.Context, in *contract.DeleteTenantClusterVariableInput) error {
		_, err := a.changeClusterVariable(ctx, clusterVariableDeletion(in.TenantID, in.Name))
		return err
	}
	h.GetGlobalClusterVariable = func(
		ctx context.Context, in *contract.GetGlobalClusterVariableInput,
	) (*contract.ClusterVariableResult, error) {
		return a.getClusterVariable(ctx, "", in.Name)
	}
	h.GetTenantClusterVariable = func(
		ctx context.Context, in *contract.GetTenantClusterVariableInput,
	) (*contract.ClusterVariableResult, error) {
		return a.getClusterVariable(ctx, in.TenantID, in.Name)
	}
	h.SearchClusterVariables = func(
		ctx context.Context, in *contract.SearchClusterVariablesInput,
	) (*contract.ClusterVariableSearchQueryResult, error) {
		whole := !in.TruncateValues.Or(true)
		page, items, err := runSearch(ctx, a, search.FromRequest(&in.Body),
			func(ctx context.Context, q search.Query) (search.Result[record.ClusterVariable], error) {
				return a.view(ctx).ClusterVariables(ctx, q, whole)
			}, clusterVariableConverter(whole))
		return &contract.ClusterVariableSearchQueryResult{Page: page, Items: items}, err
	}
}

// checkTenantExists returns a 404 problem if the tenant of s does not exist. It returns nil for a caller without access
// to s; the command then responds with 403 whether or not the tenant exists.
func (a *API) checkTenantExists(ctx context.Context, s identity.Subject) error {
	ctx, cancel, err := a.awaitVisibility(ctx, a.cluster.WaitApplied) // another node may just have created the tenant
	if err != nil {
		return err
	}
	defer cancel()
	if a.cluster.Directory().Container(identity.Ref{Type: identity.TypeTenant, ID: s.Tenant}) != nil {
		return nil
	}
	access := a.cluster.Access(requestInfoFrom(ctx).principal)
	if access != nil && !access.HasTenant(s.Tenant) || a.authorize(ctx, s) != nil {
		return nil
	}
	return problemf(http.StatusNotFound, TitleNotFound, "the tenant '%s' does not exist: create it first", s.Tenant)
}

func (a *API) changeClusterVariable(
	ctx context.Context, cmd *globaltables.ChangeClusterVariable,
) (*contract.ClusterVariableResult, error) {
	changed, err := execute[*record.ClusterVariable](ctx, a, cmd)
	if err != nil || changed == nil {
		return nil, err
	}
	return toClusterVariable(changed), nil
}

func (a *API) getClusterVariable(ctx context.Context, tenant, name string) (*contract.ClusterVariableResult, error) {
	ctx, cancel, err := a.awaitReadModel(ctx)
	if err != nil {
		return nil, err
	}
	defer cancel()
	r, err := a.view(ctx).ClusterVariable(ctx, tenant, name)
	if err == search.ErrNotFound {
		where := "in the scope GLOBAL"
		if tenant != "" {
			where = "in the scope of the tenant '" + tenant + "'"
		}
		return nil, problemf(http.StatusNotFound, TitleNotFound,
			"expected to find a cluster variable with the name '%s' %s, but there is none", name, where)
	}
	if err != nil {
		return nil, searchProblem(err)
	}
	return toClusterVariable(r), nil
}

func clusterVariableCreation(
	tenant string, r *contract.CreateClusterVariableRequest,
) *globaltables.ChangeClusterVariable {
	return &globaltables.ChangeClusterVariable{
		Change: globaltables.Create, Tenant: tenant, Name: r.Name, Value: bytes.Clone(r.Value),
		Metadata: encodeMetadata(r.Metadata), HasSecrets: r.Kind.Value() == contract.ClusterVariableKindSecretReference,
	}
}

func clusterVariableUpdate(
	tenant, name string, r *contract.UpdateClusterVariableRequest,
) *globaltables.ChangeClusterVariable {
	return &globaltables.ChangeClusterVariable{
		Change: globaltables.Update, Tenant: tenant, Name: name, Value: bytes.Clone(r.Value),
		Metadata: encodeMetadata(r.Metadata),
	}
}

func clusterVariableDeletion(tenant, name string) *globaltables.ChangeClusterVariable {
	return &globaltables.ChangeClusterVariable{Change: globaltables.Delete, Tenant: tenant, Name: name}
}

// encodeMetadata returns metadata as a JSON object, or nil if the request omitted it.
func encodeMetadata(metadata map[string]contract.JSON) []byte {
	if metadata == nil {
		return nil
	}
	out := []byte{'{'}
	for i, key := range slices.Sorted(maps.Keys(metadata)) {
		if i > 0 {
			out = append(out, ',')
		}
		out = append(append(feel.String(key).AppendJSON(out), ':'), metadata[key]...)
	}
	return append(out, '}')
}

func decodeMetadata(object []byte) map[string]contract.JSON {
	metadata := map[string]contract.JSON{}
	engine.EachField(object, func(key string, value []byte) { metadata[key] = value })
	return metadata
}

func clusterVariableKind(r *record.ClusterVariable) contract.ClusterVariableKind {
	if r.HasSecrets {
		return contract.ClusterVariableKindSecretReference
	}
	return contract.ClusterVariableKindJSON
}

func scopeOf(tenant string) contract.ClusterVariableScope {
	if tenant == "" {
		return contract.ClusterVariableScopeGlobal
	}
	return contract.ClusterVariableScopeTenant
}

func toClusterVariable(r *record.ClusterVariable) *contract.ClusterVariableResult {
	return &contract.ClusterVariableResult{
		Name:     r.Name,
		Value:    string(r.Value),
		Scope:    scopeOf(r.TenantID),
		Kind:     clusterVariableKind(r),
		Metadata: decodeMetadata(r.Metadata),
		TenantID: contract.NonZero(r.TenantID),
	}
}

// clusterVariableConverter returns a converter for search results that truncates long values unless whole is set.
func clusterVariableConverter(whole bool) func(*record.ClusterVariable) contract.ClusterVariableSearchResult {
	return func(r *record.ClusterVariable) contract.ClusterVariableSearchResult {
		out := contract.ClusterVariableSearchResult{
			Name:     r.Name,
			Scope:    scopeOf(r.TenantID),
			Kind:     clusterVariableKind(r),
			Metadata: decodeMetadata(r.Metadata),
			TenantID: contract.NonZero(r.TenantID),
		}
		if whole {
			out.Value = string(r.Value)
		} else {
			out.Value, out.IsTruncated = search.TruncateValue(r.Value)
		}
		return out
	}
}
