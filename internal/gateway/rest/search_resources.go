package rest

import (
	"context"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

const resource = "resource"

func (a *API) readResources(h *contract.Handlers) {
	h.GetResource = func(ctx context.Context, in *contract.GetResourceInput) (*contract.ResourceResult, error) {
		return one(ctx, a, resource, in.ResourceKey, a.readOwnResource, shown(showResource))
	}
	h.GetResourceContent = func(ctx context.Context, in *contract.GetResourceContentInput) (*contract.Raw, error) {
		return one(ctx, a, resource, in.ResourceKey, a.readOwnResource, showContent)
	}
}

// readOwnResource reads a file that is a resource of its own: the files of processes, decisions and forms belong to those.
func (a *API) readOwnResource(ctx context.Context, key int64) (*record.Resource, error) {
	r, err := a.view(ctx).Resource(ctx, key)
	if err == nil && r.Type != "generic" {
		return nil, search.ErrNotFound
	}
	return r, err
}

func showResource(r *record.Resource) contract.ResourceResult {
	return contract.ResourceResult{
		ResourceKey:  contract.ResourceKey(r.Key),
		ResourceID:   r.ID,
		ResourceName: r.Name,
		Version:      r.Version,
		VersionTag:   contract.NonZero(r.VersionTag),
		TenantID:     r.TenantID,
	}
}

// showContent calls a text what is one, also where it is JSON: public clients expect the text and not what it means. What else a file is stays open;
// it must not run as a page in a browser.
func showContent(r *record.Resource) *contract.Raw {
	kind := "application/octet-stream"
	if utf8.Valid(r.Content) {
		kind = "text/plain; charset=utf-8"
	}
	return &contract.Raw{ContentType: kind, Body: r.Content}
}
