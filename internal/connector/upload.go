package connector

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"mime/multipart"
	"net/textproto"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/feel"
)

// Limits on the documents in one request body, which is held in memory.
const (
	maxUploadBytes     = 16 << 20
	maxUploadDocuments = 100
)

// documentLoader returns the content of a document reference.
type documentLoader func(reference feel.Value) ([]byte, error)

// newDocumentLoader returns a loader for one request that enforces the limits and finds only a tenant's documents.
func newDocumentLoader(ctx context.Context, cluster *client.Client, tenant string) documentLoader {
	remaining, count := int64(maxUploadBytes), 0
	return func(reference feel.Value) ([]byte, error) {
		if count++; count > maxUploadDocuments {
			return nil, modelErrorf("the request body has more than %d documents: send several requests", maxUploadDocuments)
		}
		if kind := toString(entry(reference, documentTypeKey)); kind != "camunda" {
			return nil, modelErrorf("the input body has a document with the %s %q; only stored documents can be sent",
				documentTypeKey, kind)
		}
		id := toString(entry(reference, "documentId"))
		file, err := cluster.GetDocument(ctx, id, client.DocumentStore(toString(entry(reference, "storeId"))),
			client.ContentHash(toString(entry(reference, "contentHash"))), client.OnlyTenant(tenant))
		if err != nil {
			return nil, fmt.Errorf("read document %q for the request body: %w", id, err)
		}
		defer file.Close()
		content, err := io.ReadAll(io.LimitReader(file, remaining+1))
		if remaining -= int64(len(content)); remaining < 0 {
			return nil, modelErrorf("with document %q, the documents in the request body exceed %d MiB: "+
				"send a link, or use a job worker", id, maxUploadBytes>>20)
		}
		return content, err
	}
}

// documentTypeKey is the entry that marks a context as a document reference.
const documentTypeKey = "camunda.document.type"

func isDocumentReference(v feel.Value) bool { return !entry(v, documentTypeKey).IsNull() }

// inlineDocuments replaces each document reference in v with the document's content in base64.
func inlineDocuments(v feel.Value, load documentLoader) (_ feel.Value, err error) {
	if isDocumentReference(v) {
		content, err := load(v)
		return feel.String(base64.StdEncoding.EncodeToString(content)), err
	}
	if items, ok := v.AsList(); ok {
		items = slices.Clone(items)
		for i := range items {
			if items[i], err = inlineDocuments(items[i], load); err != nil {
				return v, err
			}
		}
		return feel.List(items...), nil
	}
	if v.Kind() != feel.KindContext {
		return v, nil
	}
	var entries []feel.Entry
	for key, value := range v.Entries() {
		if value, err = inlineDocuments(value, load); err != nil {
			return v, err
		}
		entries = append(entries, feel.Entry{Key: key, Value: value})
	}
	return feel.NewContext(entries...), nil
}

// encodeMultipart encodes a context as multipart/form-data. A list becomes one part per item.
func encodeMultipart(body feel.Value, load documentLoader) (data []byte, contentType string, err error) {
	if body.Kind() != feel.KindContext || isDocumentReference(body) {
		return nil, "", modelErrorf("a multipart body must be a context of fields, such as {file: invoice}")
	}
	var out bytes.Buffer
	form := multipart.NewWriter(&out)
	for name, value := range body.Entries() {
		items, isList := value.AsList()
		if !isList {
			items = []feel.Value{value}
		}
		for _, item := range items {
			if err := writePart(form, name, item, load); err != nil {
				return nil, "", err
			}
		}
	}
	err = form.Close()
	return out.Bytes(), form.FormDataContentType(), err
}

// writePart writes a document as a file, a string as a field, and other values except null as JSON fields.
func writePart(form *multipart.Writer, name string, value feel.Value, load documentLoader) error {
	if value.IsNull() {
		return nil
	}
	if text, ok := value.AsString(); ok {
		return form.WriteField(name, text)
	}
	if !isDocumentReference(value) {
		return form.WriteField(name, string(value.AppendJSON(nil)))
	}
	content, err := load(value)
	if err != nil {
		return err
	}
	metadata := entry(value, "metadata")
	contentType := cmp.Or(toString(entry(metadata, "contentType")), "application/octet-stream")
	fileName := cmp.Or(toString(entry(metadata, "fileName")), name)
	if strings.ContainsAny(name+fileName+contentType, "\r\n") {
		return modelErrorf("the file name or content type of the field %q contains a line break", name)
	}
	part, err := form.CreatePart(textproto.MIMEHeader{
		"Content-Disposition": {multipart.FileContentDisposition(name, fileName)},
		"Content-Type":        {contentType},
	})
	if err == nil {
		_, err = part.Write(content)
	}
	return err
}
