package rest

import (
	"cmp"
	"context"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/quota"
)

// reserveUpload counts all files of u against the quotas of their tenants and their uploader, or returns a problem.
// Unless it fails, the caller must call finish when it has stored the files.
func (dh documentHandlers) reserveUpload(
	ctx context.Context, documents cluster.Documents, u *uploadForm,
) (finish func(), err error) {
	if !dh.api.countsDocuments {
		return func() {}, nil
	}
	var owners []quota.Owner
	for _, id := range u.tenants {
		owners = append(owners, quota.Tenant(id))
	}
	if len(owners) == 0 {
		owners = append(owners, quota.Tenant(engine.DefaultTenant))
	}
	if uploader := engine.QuotaOwner(requestInfoFrom(ctx).principal); uploader != "" {
		owners = append(owners, uploader)
	}
	var bytes int64
	for i := range u.files {
		bytes += u.quotaBytes(i)
	}
	record, err := documents.Reserve(ctx, owners, bytes)
	if err != nil {
		return nil, commandProblem(err)
	}
	return func() { record(u.stored) }, nil
}

// minQuotaBytes is the least size for which a document counts, so that a quota also bounds the number of documents.
const minQuotaBytes = 1024

// quotaBytes returns the size for which file i counts: its content and the metadata that the uploader controls.
func (u *uploadForm) quotaBytes(i int) int64 {
	f, m := &u.files[i], u.metadataOf(i)
	if f.err != nil {
		return 0
	}
	metadata := len(cmp.Or(m.FileName.Value(), f.name)) + len(cmp.Or(m.ContentType.Value(), f.contentType)) +
		len(m.ProcessDefinitionID.Value()) + len(m.CustomProperties)
	return max(f.draft.Size+int64(metadata), minQuotaBytes)
}
