package rest

import (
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

// The bounds of an upload, besides that of its size.
const (
	maxDocuments         = 1_000   // files in one request
	maxDocumentsMetadata = 1 << 20 // bytes of names and metadata in one request
	maxDocumentID        = 256     // characters
)

// received is a file of an upload.
type received struct {
	draft       *store.Draft
	err         error // why there is no draft
	name, kind  string
	ownMetadata *contract.DocumentMetadata // from the header of its part
}

// uploaded is a form with documents, read to its end.
type uploaded struct {
	files    []received
	metadata []contract.DocumentMetadata
}

func (u *uploaded) drop() {
	for _, f := range u.files {
		if f.draft != nil {
			f.draft.Drop()
		}
	}
}

func (a *API) createDocument(ctx context.Context, in *contract.CreateDocumentInput) (out *contract.DocumentReference, err error) {
	defer func() { finish(in.Form, err) }()
	documents, err := a.documentsIn(ctx, in.StoreID)
	if err != nil {
		return nil, err
	}
	id, given := in.DocumentID.Get()
	switch {
	case !given:
		id = uuid.NewString()
	case id == "" || id == "." || id == ".." || utf8.RuneCountInString(id) > maxDocumentID: // dots cannot be sent in a path
		return nil, invalid("documentId", fmt.Sprintf("must have 1 to %d characters, and not be '.' or '..'", maxDocumentID))
	}
	u, err := a.receive(in.Form, "file", "metadata", 1)
	if err != nil {
		return nil, err
	}
	defer u.drop()
	d, err := a.keepDocument(ctx, documents, id, &u.files[0], u.metadataOf(0))
	if err != nil {
		return nil, err
	}
	r := reference(documents.Name, d)
	return &r, nil
}

func (a *API) createDocuments(ctx context.Context, in *contract.CreateDocumentsInput) (out *contract.WithStatus[contract.DocumentCreationBatchResponse], err error) {
	defer func() { finish(in.Form, err) }()
	documents, err := a.documentsIn(ctx, in.StoreID)
	if err != nil {
		return nil, err
	}
	u, err := a.receive(in.Form, "files", "metadataList", maxDocuments)
	if err != nil {
		return nil, err
	}
	defer u.drop()
	if len(u.metadata) > 0 && len(u.metadata) != len(u.files) {
		return nil, invalid("metadataList", fmt.Sprintf("must have one entry for each file, found %d for %d files", len(u.metadata), len(u.files)))
	}
	out = &contract.WithStatus[contract.DocumentCreationBatchResponse]{Status: http.StatusCreated, Body: &contract.DocumentCreationBatchResponse{}}
	for i := range u.files {
		f, m := &u.files[i], u.metadataOf(i)
		d, err := a.keepDocument(ctx, documents, uuid.NewString(), f, m)
		if err == nil {
			out.Body.CreatedDocuments = append(out.Body.CreatedDocuments, reference(documents.Name, d))
			continue
		}
		why, known := errors.AsType[*Problem](err)
		if !known {
			return nil, err
		}
		out.Status = http.StatusMultiStatus
		out.Body.FailedDocuments = append(out.Body.FailedDocuments, contract.DocumentCreationFailureDetail{FileName: cmp.Or(m.FileName.Value(), f.name),
			Status: int32(why.Status), Title: why.Title, Detail: why.Detail})
	}
	return out, nil
}

// finish reads what is left of a form that was refused, as many clients read no answer before they have sent everything. How long that may take
// is bounded as for any form.
func finish(form *multipart.Reader, err error) {
	for err != nil {
		if _, end := form.NextPart(); end != nil {
			return
		}
	}
}

// receive reads a form: files go to the disk, what is said about them into memory. No document is made yet.
func (a *API) receive(form *multipart.Reader, files, metadata string, most int) (*uploaded, error) {
	u := &uploaded{}
	err := a.receiveParts(u, form, files, metadata, most)
	switch {
	case err != nil:
	case len(u.files) == 0:
		err = invalid(files, "must be a file, but there is none")
	case most == 1 && len(u.metadata) > 1:
		err = invalid(metadata, "must be one object")
	}
	if err != nil {
		u.drop()
		return nil, err
	}
	return u, nil
}

func (a *API) receiveParts(u *uploaded, form *multipart.Reader, files, metadata string, most int) error {
	left := int64(maxDocumentsMetadata)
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
			if len(u.files) == most {
				return invalid(files, fmt.Sprintf("may be at most %d in one request", most))
			}
			err = a.receiveFile(u, part, &left)
		case metadata:
			err = u.readMetadata(part, &left)
		default:
			err = invalid(part.FormName(), "is no part of this form; its parts are "+files+" and "+metadata)
		}
		if err != nil {
			return err
		}
	}
}

// receiveFile takes in one file. That the store refuses it is this file's failure; that it does not come whole is the request's.
func (a *API) receiveFile(u *uploaded, part *multipart.Part, left *int64) error {
	f := received{name: part.FileName(), kind: part.Header.Get("Content-Type")}
	text := part.Header.Get("X-Document-Metadata")
	if *left -= int64(len(f.name) + len(f.kind) + len(text)); *left < 0 { // all of it stays in memory until the last file has come
		return tooMuchMetadata(part.FormName())
	}
	if text != "" {
		f.ownMetadata = new(contract.DocumentMetadata)
		if err := contract.Decode([]byte(text), f.ownMetadata); err != nil {
			return unreadableMetadata("header 'X-Document-Metadata' of the file '"+f.name+"'", err)
		}
	}
	f.draft, f.err = a.cluster.Documents().Take(part)
	if f.err != nil && !errors.Is(f.err, store.ErrFull) && !errors.Is(f.err, store.ErrStorage) {
		return readProblem(f.err)
	}
	u.files = append(u.files, f)
	return nil
}

// readMetadata reads a part with one object, or with a list of them.
func (u *uploaded) readMetadata(part *multipart.Part, left *int64) error {
	text, err := io.ReadAll(io.LimitReader(part, *left+1))
	if err != nil {
		return readProblem(err)
	}
	if *left -= int64(len(text)); *left < 0 {
		return tooMuchMetadata(part.FormName())
	}
	where := "part '" + part.FormName() + "'"
	objects := []json.RawMessage{text}
	if part.FormName() == "metadataList" && len(text) > 0 && text[0] == '[' {
		if err := json.Unmarshal(text, &objects); err != nil {
			return unreadableMetadata(where, err)
		}
	}
	if len(u.metadata)+len(objects) > maxDocuments {
		return invalid(part.FormName(), fmt.Sprintf("may have at most %d entries", maxDocuments))
	}
	for _, object := range objects {
		var m contract.DocumentMetadata
		if err := contract.Decode(object, &m); err != nil {
			return unreadableMetadata(where, err)
		}
		u.metadata = append(u.metadata, m)
	}
	return nil
}

func tooMuchMetadata(part string) error {
	return invalid(part, fmt.Sprintf("may come with at most %d bytes of names and metadata in one request", maxDocumentsMetadata))
}

func unreadableMetadata(where string, err error) error {
	return invalidText(fmt.Sprintf("The %s must be the metadata of a document in JSON: %v.", where, err))
}

// metadataOf is what was said about a file; the form's own part counts before the header of the file.
func (u *uploaded) metadataOf(i int) contract.DocumentMetadata {
	if i < len(u.metadata) {
		return u.metadata[i]
	}
	if own := u.files[i].ownMetadata; own != nil {
		return *own
	}
	return contract.DocumentMetadata{}
}

// keepDocument makes a document of a file. What its metadata leaves open the part of the form says, which may be nothing as well.
func (a *API) keepDocument(ctx context.Context, documents cluster.Documents, id string, f *received, m contract.DocumentMetadata) (*store.Document, error) {
	if f.err != nil {
		return nil, documentProblem(f.err, id)
	}
	about := store.Document{ID: id, FileName: cmp.Or(m.FileName.Value(), f.name, id), ContentType: m.ContentType.Value(),
		ProcessDefinitionID: m.ProcessDefinitionID.Value(), ProcessInstanceKey: int64(m.ProcessInstanceKey.Value()), CustomProperties: json.RawMessage(m.CustomProperties)}
	if _, _, err := mime.ParseMediaType(about.ContentType); about.ContentType != "" && err != nil {
		return nil, invalid("contentType", "must be a media type such as application/pdf, found '"+about.ContentType+"'")
	}
	if _, _, err := mime.ParseMediaType(f.kind); about.ContentType == "" && err == nil {
		about.ContentType = f.kind
	}
	about.ContentType = cmp.Or(about.ContentType, "application/octet-stream")
	if at, ok := m.ExpiresAt.Get(); ok {
		about.ExpiresAt = max(at.UnixMilli(), 1) // 0 would be never
	}
	d, err := documents.Keep(ctx, f.draft, about)
	return d, documentProblem(err, id)
}
