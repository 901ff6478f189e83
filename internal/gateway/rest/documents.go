package rest

import (
	"context"
	"errors"
	"math"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	store "github.com/tutti-io/tutti/internal/storage/document"
)

// documentHandlers implements uploading, downloading, linking and deleting documents.
type documentHandlers struct{ api *API }

// register sets the document handlers. Documents bypass the engine, which stores only references to them.
func (dh documentHandlers) register(h *contract.Handlers) {
	h.CreateDocument = dh.createDocument
	h.CreateDocuments = dh.createDocuments
	h.GetDocument = func(ctx context.Context, in *contract.GetDocumentInput) (*contract.Raw, error) {
		f, err := dh.openDocument(ctx, in.DocumentID, in.StoreID, in.ContentHash)
		if err != nil {
			return nil, err
		}
		header := map[string]string{"Content-Length": strconv.FormatInt(f.Size, 10)}
		if name := mime.FormatMediaType("attachment", map[string]string{"filename": f.FileName}); name != "" {
			header["Content-Disposition"] = name
		}
		return &contract.Raw{ContentType: f.ContentType, Header: header, Stream: f}, nil
	}
	h.DeleteDocument = func(ctx context.Context, in *contract.DeleteDocumentInput) error {
		documents, err := dh.openStore(ctx, in.StoreID)
		if err != nil {
			return err
		}
		defer documents.ReleaseIfMissing(ctx, in.DocumentID)
		return documentProblem(dh.deleteVisible(ctx, documents, in.DocumentID), in.DocumentID)
	}
	h.CreateDocumentLink = dh.createDocumentLink
}

func (dh documentHandlers) createDocumentLink(
	ctx context.Context, in *contract.CreateDocumentLinkInput,
) (*contract.DocumentLink, error) {
	f, err := dh.openDocument(ctx, in.DocumentID, in.StoreID, in.ContentHash)
	if err != nil {
		return nil, err
	}
	_ = f.Close() // nothing was read
	if in.Body.TimeToLive <= 0 || in.Body.TimeToLive > math.MaxInt64/int64(time.Millisecond) {
		return nil, invalidField("timeToLive", "must be a positive number of milliseconds, and no more than a few centuries")
	}
	documents, err := dh.openStore(ctx, in.StoreID)
	if err != nil {
		return nil, err
	}
	if !documents.SupportsLinks() {
		return nil, problemf(http.StatusForbidden, TitleForbidden,
			"the store '%s' does not support links; download the document with getDocument", documents.Name)
	}
	// A link outlives its document, and would read the next one with the same id, whichever tenant uploads it.
	if all, _ := dh.requestTenants(ctx); !all && f.HasChosenID {
		return nil, problemf(http.StatusForbidden, TitleForbidden, "with multi-tenancy, only documents with a generated "+
			"id have links; download '%s' with getDocument, or upload it without documentId", in.DocumentID)
	}
	address, until, err := documents.Link(ctx, &f.Document, time.Duration(in.Body.TimeToLive)*time.Millisecond)
	if err != nil {
		return nil, documentProblem(err, in.DocumentID)
	}
	return &contract.DocumentLink{URL: address, ExpiresAt: until}, nil
}

// openStore authorizes the request and returns the named document store, or the default store.
func (dh documentHandlers) openStore(ctx context.Context, store contract.Opt[string]) (cluster.Documents, error) {
	if err := dh.api.authorize(ctx, identity.Subject{ID: identity.All}); err != nil {
		return cluster.Documents{}, err
	}
	documents, exists := dh.api.cluster.DocumentsIn(store.Value())
	if !exists {
		names, standard := dh.api.cluster.DocumentStores()
		return cluster.Documents{}, invalidArgument("There is no document store '" + documents.Name +
			"'. Available stores: " + strings.Join(names, ", ") + ". The default is " + standard + ".")
	}
	return documents, nil
}

// openDocument opens a document after checking the content hash that the caller sent.
func (dh documentHandlers) openDocument(
	ctx context.Context, id string, storeID, hash contract.Opt[string],
) (*store.File, error) {
	documents, err := dh.openStore(ctx, storeID)
	if err != nil {
		return nil, err
	}
	f, err := dh.openVisible(ctx, documents, id)
	if err != nil {
		return nil, documentProblem(err, id)
	}
	if hash.Value() != f.Hash {
		_ = f.Close() // nothing was read
		return nil, invalidField("contentHash", "must match the hash in the document reference, found '"+hash.Value()+"'")
	}
	return f, nil
}

// documentProblem converts a document store error to a problem.
func documentProblem(err error, id string) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, store.ErrNotFound):
		return problemf(http.StatusNotFound, TitleNotFound,
			"there is no document '%s': it never existed, was deleted, or has expired", id)
	case errors.Is(err, store.ErrExists):
		return problemf(http.StatusConflict, TitleAlreadyExists,
			"the document '%s' already exists: delete it first, or omit documentId to generate an ID", id)
	case errors.Is(err, store.ErrExpired):
		return invalidField("expiresAt", "must be in the future")
	case errors.Is(err, store.ErrUnsupported):
		return invalidArgument("The store does not support this request for the document '" + id + "': " + err.Error() + ".")
	case errors.Is(err, store.ErrUnavailable):
		return &Problem{
			Status: http.StatusServiceUnavailable,
			Title:  TitleResourceExhausted,
			Detail: "Retry later: " + err.Error() + ".",
		}
	case errors.Is(err, store.ErrFull):
		return &Problem{Status: http.StatusServiceUnavailable, Title: TitleResourceExhausted,
			Detail: "The document was not stored: " + err.Error() + ". Retry when space is available."}
	case errors.As(err, new(*engine.Rejection)), errors.Is(err, cluster.ErrStopped):
		return commandProblem(err)
	case errors.Is(err, store.ErrStorage):
		return problemf(http.StatusInternalServerError, TitleInternal, "%v", err)
	}
	return readProblem(err)
}

// toDocumentReference returns the reference to a document that clients store in variables.
func toDocumentReference(in string, d *store.Document) contract.DocumentReference {
	m := contract.DocumentMetadataResponse{
		ContentType:         d.ContentType,
		FileName:            d.FileName,
		Size:                d.Size,
		ProcessDefinitionID: contract.NonZero(d.ProcessDefinitionID),
		ProcessInstanceKey:  contract.NonZero(contract.ProcessInstanceKey(d.ProcessInstanceKey)),
		CustomProperties:    orEmptyObject(d.CustomProperties),
	}
	if d.ExpiresAt != 0 {
		m.ExpiresAt = contract.Some(time.UnixMilli(d.ExpiresAt).UTC())
	}
	return contract.DocumentReference{
		CamundaDocumentType: contract.DocumentReferenceCamundaDocumentTypeCamunda,
		StoreID:             in,
		DocumentID:          d.ID,
		ContentHash:         contract.Some(d.Hash),
		Metadata:            m,
	}
}
