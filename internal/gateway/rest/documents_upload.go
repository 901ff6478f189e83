package rest

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"unicode/utf8"

	"github.com/google/uuid"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	store "github.com/tutti-io/tutti/internal/storage/document"
)

// Upload limits other than the total size.
const (
	maxDocuments         = 1_000   // files in one request
	maxDocumentsMetadata = 1 << 20 // bytes of names and metadata in one request
	maxDocumentID        = 256     // characters
)

// uploadedFile is one file of an upload.
type uploadedFile struct {
	draft             *store.Draft
	err               error // set if the draft could not be stored
	name, contentType string
	headerMetadata    *contract.DocumentMetadata // from the part's X-Document-Metadata header
}

// uploadForm is a completely received document form.
type uploadForm struct {
	files    []uploadedFile
	metadata []contract.DocumentMetadata
	tenants  []string // of all its documents

	hasChosenID bool
	stored      []cluster.StoredDocument
}

func (u *uploadForm) discard() {
	for _, f := range u.files {
		if f.draft != nil {
			f.draft.Drop()
		}
	}
}

func (dh documentHandlers) createDocument(
	ctx context.Context, in *contract.CreateDocumentInput,
) (out *contract.DocumentReference, err error) {
	defer func() { drainForm(in.Form, err) }()
	documents, err := dh.openStore(ctx, in.StoreID)
	if err != nil {
		return nil, err
	}
	id, given := in.DocumentID.Get()
	switch {
	case !given:
		id = uuid.NewString()
	// dots cannot be sent in a path
	case id == "" || id == "." || id == ".." || utf8.RuneCountInString(id) > maxDocumentID:
		return nil, invalidField("documentId", fmt.Sprintf("must have 1 to %d characters, and not be '.' or '..'",
			maxDocumentID))
	}
	u, err := dh.receiveForm(ctx, in.Form, "file", "metadata", 1)
	if err != nil {
		return nil, err
	}
	defer u.discard()
	u.hasChosenID = given
	finish, err := dh.reserveUpload(ctx, documents, u)
	if err != nil {
		return nil, err
	}
	defer finish()
	d, err := dh.storeDocument(ctx, documents, id, u, 0)
	if err != nil {
		return nil, err
	}
	r := toDocumentReference(documents.Name, d)
	return &r, nil
}

func (dh documentHandlers) createDocuments(
	ctx context.Context, in *contract.CreateDocumentsInput,
) (out *contract.WithStatus[contract.DocumentCreationBatchResponse], err error) {
	defer func() { drainForm(in.Form, err) }()
	documents, err := dh.openStore(ctx, in.StoreID)
	if err != nil {
		return nil, err
	}
	u, err := dh.receiveForm(ctx, in.Form, "files", "metadataList", maxDocuments)
	if err != nil {
		return nil, err
	}
	defer u.discard()
	if len(u.metadata) > 0 && len(u.metadata) != len(u.files) {
		return nil, invalidField("metadataList", fmt.Sprintf("must have one entry for each file, found %d for %d files",
			len(u.metadata), len(u.files)))
	}
	finish, err := dh.reserveUpload(ctx, documents, u)
	if err != nil {
		return nil, err
	}
	defer finish()
	out = &contract.WithStatus[contract.DocumentCreationBatchResponse]{
		Status: http.StatusCreated,
		Body:   &contract.DocumentCreationBatchResponse{},
	}
	for i := range u.files {
		d, err := dh.storeDocument(ctx, documents, uuid.NewString(), u, i)
		if err == nil {
			out.Body.CreatedDocuments = append(out.Body.CreatedDocuments, toDocumentReference(documents.Name, d))
			continue
		}
		problem, known := errors.AsType[*Problem](err)
		if !known {
			return nil, err
		}
		out.Status = http.StatusMultiStatus
		out.Body.FailedDocuments = append(out.Body.FailedDocuments, contract.DocumentCreationFailureDetail{
			FileName: cmp.Or(u.metadataOf(i).FileName.Value(), u.files[i].name),
			Status:   int32(problem.Status),
			Title:    problem.Title,
			Detail:   problem.Detail,
		})
	}
	return out, nil
}

// drainForm discards the remainder of a form if err is not nil, because many clients read the response only after
// sending the whole body. The usual form timeouts apply.
func drainForm(form *multipart.Reader, err error) {
	for err != nil {
		if _, end := form.NextPart(); end != nil {
			return
		}
	}
}

// receiveForm writes a form's files to disk as drafts and keeps their metadata in memory.
func (dh documentHandlers) receiveForm(
	ctx context.Context, form *multipart.Reader, files, metadata string, maxFiles int,
) (*uploadForm, error) {
	tenants, err := dh.uploadTenants(ctx)
	if err != nil {
		return nil, err
	}
	u := &uploadForm{tenants: tenants}
	err = dh.receiveParts(u, form, files, metadata, maxFiles)
	switch {
	case err != nil:
	case len(u.files) == 0:
		err = invalidField(files, "must be a file, but there is none")
	case maxFiles == 1 && len(u.metadata) > 1:
		err = invalidField(metadata, "must be one object")
	}
	if err != nil {
		u.discard()
		return nil, err
	}
	return u, nil
}

func (dh documentHandlers) receiveParts(
	u *uploadForm, form *multipart.Reader, files, metadata string, maxFiles int,
) error {
	remaining := int64(maxDocumentsMetadata)
	for {
		part, err := form.NextPart()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return readProblem(err)
		}
		switch part.FormName() {
		case files:
			if len(u.files) == maxFiles {
				return invalidField(files, fmt.Sprintf("may be at most %d in one request", maxFiles))
			}
			err = dh.receiveFile(u, part, &remaining)
		case metadata:
			err = u.readMetadata(part, &remaining)
		default:
			err = invalidField(part.FormName(), "is not a valid part of this form; expected "+files+" and "+metadata)
		}
		if err != nil {
			return err
		}
	}
}

// receiveFile stores one file as a draft. A storage error fails only this file; a read error fails the request.
func (dh documentHandlers) receiveFile(u *uploadForm, part *multipart.Part, remaining *int64) error {
	f := uploadedFile{name: part.FileName(), contentType: part.Header.Get("Content-Type")}
	text := part.Header.Get("X-Document-Metadata")
	// Names and metadata stay in memory until the last file is received.
	if *remaining -= int64(len(f.name) + len(f.contentType) + len(text)); *remaining < 0 {
		return metadataTooLargeError(part.FormName())
	}
	if text != "" {
		f.headerMetadata = new(contract.DocumentMetadata)
		if err := contract.Decode([]byte(text), f.headerMetadata); err != nil {
			return invalidMetadataError("header 'X-Document-Metadata' of the file '"+f.name+"'", err)
		}
	}
	f.draft, f.err = dh.api.cluster.Documents().NewDraft(part)
	if f.err != nil && !errors.Is(f.err, store.ErrFull) && !errors.Is(f.err, store.ErrStorage) {
		return readProblem(f.err)
	}
	u.files = append(u.files, f)
	return nil
}

// readMetadata reads a part with one object, or with a list of them.
func (u *uploadForm) readMetadata(part *multipart.Part, remaining *int64) error {
	text, err := io.ReadAll(io.LimitReader(part, *remaining+1))
	if err != nil {
		return readProblem(err)
	}
	if *remaining -= int64(len(text)); *remaining < 0 {
		return metadataTooLargeError(part.FormName())
	}
	where := "part '" + part.FormName() + "'"
	objects := []json.RawMessage{text}
	if part.FormName() == "metadataList" && bytes.HasPrefix(bytes.TrimSpace(text), []byte("[")) {
		if err := json.Unmarshal(text, &objects); err != nil {
			return invalidMetadataError(where, err)
		}
	}
	if len(u.metadata)+len(objects) > maxDocuments {
		return invalidField(part.FormName(), fmt.Sprintf("may have at most %d entries", maxDocuments))
	}
	for _, object := range objects {
		var m contract.DocumentMetadata
		if err := contract.Decode(object, &m); err != nil {
			return invalidMetadataError(where, err)
		}
		u.metadata = append(u.metadata, m)
	}
	return nil
}

func metadataTooLargeError(part string) error {
	return invalidField(part, fmt.Sprintf("may have at most %d bytes of names and metadata in one request",
		maxDocumentsMetadata))
}

func invalidMetadataError(where string, err error) error {
	return invalidArgument(fmt.Sprintf("The %s must be the metadata of a document in JSON: %v.", where, err))
}

// metadataOf returns the metadata of file i. A metadata part takes precedence over the file's header.
func (u *uploadForm) metadataOf(i int) contract.DocumentMetadata {
	if i < len(u.metadata) {
		return u.metadata[i]
	}
	if own := u.files[i].headerMetadata; own != nil {
		return *own
	}
	return contract.DocumentMetadata{}
}

// storeDocument commits file i of a form as a document. The file name and content type default to those of its part.
func (dh documentHandlers) storeDocument(
	ctx context.Context, documents cluster.Documents, id string, u *uploadForm, i int,
) (*store.Document, error) {
	f, m := &u.files[i], u.metadataOf(i)
	if f.err != nil {
		return nil, documentProblem(f.err, id)
	}
	metadata := store.Document{
		ID:                  id,
		FileName:            cmp.Or(m.FileName.Value(), f.name, id),
		ContentType:         m.ContentType.Value(),
		ProcessDefinitionID: m.ProcessDefinitionID.Value(),
		ProcessInstanceKey:  int64(m.ProcessInstanceKey.Value()),
		CustomProperties:    json.RawMessage(m.CustomProperties),
		Tenants:             u.tenants,
		HasChosenID:         u.hasChosenID,
	}
	if _, _, err := mime.ParseMediaType(metadata.ContentType); metadata.ContentType != "" && err != nil {
		return nil, invalidField("contentType", "must be a media type such as application/pdf, found '"+metadata.ContentType+
			"'")
	}
	if _, _, err := mime.ParseMediaType(f.contentType); metadata.ContentType == "" && err == nil {
		metadata.ContentType = f.contentType
	}
	metadata.ContentType = cmp.Or(metadata.ContentType, "application/octet-stream")
	if at, ok := m.ExpiresAt.Get(); ok {
		metadata.ExpiresAt = max(at.UnixMilli(), 1) // 0 means no expiry
	}
	if dh.api.countsDocuments { // a canceled request could store the document without counting it
		ctx = context.WithoutCancel(ctx)
	}
	d, err := documents.Commit(ctx, f.draft, metadata)
	if err == nil {
		u.stored = append(u.stored, cluster.StoredDocument{ID: id, Bytes: u.quotaBytes(i), ExpiresAt: d.ExpiresAt})
	}
	return d, documentProblem(err, id)
}
