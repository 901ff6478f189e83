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

// documents are the operations on files that variables refer to. They go past the engine, which knows the references only.
func (a *API) documents(h *contract.Handlers) {
	h.CreateDocument = a.createDocument
	h.CreateDocuments = a.createDocuments
	h.GetDocument = func(ctx context.Context, in *contract.GetDocumentInput) (*contract.Raw, error) {
		f, err := a.openDocument(ctx, in.DocumentID, in.StoreID, in.ContentHash)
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
		documents, err := a.documentsIn(ctx, in.StoreID)
		if err != nil {
			return err
		}
		return documentProblem(documents.Delete(ctx, in.DocumentID), in.DocumentID)
	}
	h.CreateDocumentLink = a.createDocumentLink
}

func (a *API) createDocumentLink(ctx context.Context, in *contract.CreateDocumentLinkInput) (*contract.DocumentLink, error) {
	f, err := a.openDocument(ctx, in.DocumentID, in.StoreID, in.ContentHash)
	if err != nil {
		return nil, err
	}
	_ = f.Close() // nothing was read
	if in.Body.TimeToLive <= 0 || in.Body.TimeToLive > math.MaxInt64/int64(time.Millisecond) {
		return nil, invalid("timeToLive", "must be a positive number of milliseconds, and no more than a few centuries")
	}
	documents, err := a.documentsIn(ctx, in.StoreID)
	if err != nil {
		return nil, err
	}
	if !documents.Links() {
		return nil, problemf(http.StatusForbidden, TitleForbidden,
			"the store '%s' makes no links, as its files are reached through this API only; get the document with getDocument", documents.Name)
	}
	address, until, err := documents.Link(ctx, &f.Document, time.Duration(in.Body.TimeToLive)*time.Millisecond)
	if err != nil {
		return nil, documentProblem(err, in.DocumentID)
	}
	return &contract.DocumentLink{URL: address, ExpiresAt: until}, nil
}

// documentsIn gives the documents of a store to somebody who may do with them what is asked. Without a name it is the default one.
func (a *API) documentsIn(ctx context.Context, store contract.Opt[string]) (cluster.Documents, error) {
	if err := a.may(ctx, identity.Subject{ID: identity.All}); err != nil {
		return cluster.Documents{}, err
	}
	documents, there := a.cluster.DocumentsIn(store.Value())
	if !there {
		names, standard := a.cluster.DocumentStores()
		return cluster.Documents{}, invalidText("There is no document store '" + documents.Name + "'. There are: " + strings.Join(names, ", ") + ". When storeId is left out, " + standard + " is meant.")
	}
	return documents, nil
}

// openDocument finds a document for somebody who knows the hash of its content.
func (a *API) openDocument(ctx context.Context, id string, storeID, hash contract.Opt[string]) (*store.File, error) {
	documents, err := a.documentsIn(ctx, storeID)
	if err != nil {
		return nil, err
	}
	f, err := documents.Open(ctx, id)
	if err != nil {
		return nil, documentProblem(err, id)
	}
	if hash.Value() != f.Hash {
		_ = f.Close() // nothing was read
		return nil, invalid("contentHash", "must be the hash that the reference to the document has, found '"+hash.Value()+"'")
	}
	return f, nil
}

// documentProblem says what an error of the store means over HTTP.
func documentProblem(err error, id string) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, store.ErrNotFound):
		return problemf(http.StatusNotFound, TitleNotFound, "there is no document '%s': it never was, was deleted, or has expired", id)
	case errors.Is(err, store.ErrExists):
		return problemf(http.StatusConflict, TitleAlreadyExists, "there is a document '%s' already: delete it first, or leave documentId out to be given a new one", id)
	case errors.Is(err, store.ErrExpired):
		return invalid("expiresAt", "must lie in the future")
	case errors.Is(err, store.ErrUnsupported):
		return invalidText("What is asked of the document '" + id + "' cannot be done: " + err.Error() + ".")
	case errors.Is(err, store.ErrUnavailable):
		return &Problem{Status: http.StatusServiceUnavailable, Title: TitleResourceExhausted, Detail: "Ask again later: " + err.Error() + "."}
	case errors.Is(err, store.ErrFull):
		return &Problem{Status: http.StatusServiceUnavailable, Title: TitleResourceExhausted,
			Detail: "The document was not stored: " + err.Error() + ". It can be sent again once there is room."}
	case errors.As(err, new(*engine.Rejection)), errors.Is(err, cluster.ErrStopped):
		return problemOf(err)
	case errors.Is(err, store.ErrStorage):
		return problemf(http.StatusInternalServerError, TitleInternal, "%v", err)
	}
	return readProblem(err)
}

// reference is what variables hold of a document in a store.
func reference(in string, d *store.Document) contract.DocumentReference {
	m := contract.DocumentMetadataResponse{ContentType: d.ContentType, FileName: d.FileName, Size: d.Size,
		ProcessDefinitionID: contract.NonZero(d.ProcessDefinitionID), ProcessInstanceKey: contract.NonZero(contract.ProcessInstanceKey(d.ProcessInstanceKey)),
		CustomProperties: orEmpty(d.CustomProperties)}
	if d.ExpiresAt != 0 {
		m.ExpiresAt = contract.Some(time.UnixMilli(d.ExpiresAt).UTC())
	}
	return contract.DocumentReference{CamundaDocumentType: contract.DocumentReferenceCamundaDocumentTypeCamunda, StoreID: in,
		DocumentID: d.ID, ContentHash: contract.Some(d.Hash), Metadata: m}
}
