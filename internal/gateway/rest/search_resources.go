package rest

import (
	"context"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

const nounResource = "resource"

func (qh queryHandlers) registerResources(h *contract.Handlers) {
	h.GetResource = func(ctx context.Context, in *contract.GetResourceInput) (*contract.ResourceResult, error) {
		return getByKey(ctx, qh.api, nounResource, in.ResourceKey, qh.getGenericResource, returningPointer(toResource))
	}
	h.GetResourceContent = func(ctx context.Context, in *contract.GetResourceContentInput) (*contract.Raw, error) {
		return getByKey(ctx, qh.api, nounResource, in.ResourceKey, qh.getGenericResource, toContent)
	}
	h.GetResourceContentBinary = func(
		ctx context.Context, in *contract.GetResourceContentBinaryInput,
	) (*contract.Raw, error) {
		return getByKey(ctx, qh.api, nounResource, in.ResourceKey, qh.getGenericResource,
			func(r *record.Resource) *contract.Raw {
				return &contract.Raw{ContentType: "application/octet-stream", Body: r.Content}
			})
	}
	h.SearchResources = func(
		ctx context.Context, in *contract.SearchResourcesInput,
	) (*contract.ResourceSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).Resources, toResource)
		return &contract.ResourceSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetFormByKey = func(ctx context.Context, in *contract.GetFormByKeyInput) (*contract.FormResult, error) {
		return getByKey(ctx, qh.api, "form", in.FormKey, qh.api.view(ctx).DeployedForm, toForm)
	}
}

// getGenericResource returns a resource that is not a process, decision or form.
func (qh queryHandlers) getGenericResource(ctx context.Context, key int64) (*record.Resource, error) {
	r, err := qh.api.view(ctx).Resource(ctx, key)
	if err == nil && r.Type != "generic" {
		return nil, search.ErrNotFound
	}
	return r, err
}

func toResource(r *record.Resource) contract.ResourceResult {
	return contract.ResourceResult{
		ResourceKey:  contract.ResourceKey(r.Key),
		ResourceID:   r.ID,
		ResourceName: r.Name,
		Version:      r.Version,
		VersionTag:   contract.NonZero(r.VersionTag),
		TenantID:     r.TenantID,
	}
}

// toContent serves UTF-8 content, including JSON, as text/plain, as public clients expect. Other content is served as
// binary, so browsers never render it as a page.
func toContent(r *record.Resource) *contract.Raw {
	kind := "application/octet-stream"
	if utf8.Valid(r.Content) {
		kind = "text/plain; charset=utf-8"
	}
	return &contract.Raw{ContentType: kind, Body: r.Content}
}
