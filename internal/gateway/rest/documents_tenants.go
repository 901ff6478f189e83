package rest

import (
	"context"
	"net/http"
	"slices"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine"
	store "github.com/tutti-io/tutti/internal/storage/document"
)

// requestTenants returns the caller's tenants, or only the one that tenantHeader selects. all is true if tenants are
// not checked.
func (dh documentHandlers) requestTenants(ctx context.Context) (all bool, ids []string) {
	r := requestInfoFrom(ctx)
	access := dh.api.cluster.Access(r.principal)
	if access == nil {
		return true, nil
	}
	switch all, ids = access.Tenants(); {
	case all:
		return true, nil
	case r.tenant == "":
		return false, ids
	case access.HasTenant(r.tenant):
		return false, []string{r.tenant}
	}
	return false, nil
}

// uploadTenants returns the tenants to which the documents of an upload belong, or nil if tenants are not checked.
func (dh documentHandlers) uploadTenants(ctx context.Context) ([]string, error) {
	all, ids := dh.requestTenants(ctx)
	if all || len(ids) > 0 {
		return ids, nil
	}
	if selected := requestInfoFrom(ctx).tenant; selected != "" {
		return nil, problemf(http.StatusForbidden, TitleForbidden,
			"you may not upload documents for the tenant '%s' in the header %s: you are not a member of it",
			selected, tenantHeader)
	}
	return nil, problemf(http.StatusForbidden, TitleForbidden,
		"a document belongs to its uploader's tenants, and you have none: ask an administrator to assign you to one")
}

// openVisible opens a document. It returns store.ErrNotFound if the document belongs to none of the request's tenants.
func (dh documentHandlers) openVisible(
	ctx context.Context, documents cluster.Documents, id string,
) (*store.File, error) {
	f, err := documents.Open(ctx, id)
	if err != nil {
		return nil, err
	}
	owners := f.Tenants
	if len(owners) == 0 {
		owners = []string{engine.DefaultTenant}
	}
	all, ids := dh.requestTenants(ctx)
	if all || slices.ContainsFunc(owners, func(owner string) bool { return slices.Contains(ids, owner) }) {
		return f, nil
	}
	_ = f.Close() // nothing was read
	return nil, store.ErrNotFound
}

// deleteVisible deletes a document, unless openVisible would not find it.
func (dh documentHandlers) deleteVisible(ctx context.Context, documents cluster.Documents, id string) error {
	if all, _ := dh.requestTenants(ctx); !all {
		f, err := dh.openVisible(ctx, documents, id)
		if err != nil {
			return err
		}
		_ = f.Close() // nothing was read
	}
	return documents.Delete(ctx, id)
}
