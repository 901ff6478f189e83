package objectstore

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/storage/document"
)

const (
	metadataKey      = "document" // holds the document.Document as base64-encoded JSON
	maxMetadataBytes = 1900       // S3 allows 2 KB of metadata in total
)

// encodeMetadata returns the object metadata for a document.
func encodeMetadata(meta *document.Document) (map[string]string, error) {
	data, err := json.Marshal(meta)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", document.ErrStorage, err)
	}
	encoded := base64.RawURLEncoding.EncodeToString(data)
	if len(encoded) > maxMetadataBytes {
		return nil, fmt.Errorf(
			"%w: the file name, custom properties, tenant ids and other metadata are limited to %d bytes, found %d",
			document.ErrUnsupported, maxMetadataBytes*3/4, len(data))
	}
	return map[string]string{metadataKey: encoded}, nil
}

// decodeMetadata reads object metadata written by Tutti or Camunda 8. For any other object the result has no hash.
func decodeMetadata(id string, metadata map[string]string, contentType string, size int64) *document.Document {
	values := map[string]string{}
	for name, value := range metadata { // Camunda 8 spells the names differently for each provider
		values[strings.ReplaceAll(strings.ToLower(name), "-", "")] = value
	}
	meta := &document.Document{}
	if data, err := base64.RawURLEncoding.DecodeString(values[metadataKey]); err == nil &&
		json.Unmarshal(data, meta) == nil {
		meta.ID = id
		return meta
	}
	meta = &document.Document{
		ID: id, Hash: values["contenthash"], FileName: cmp.Or(values["filename"], id), ContentType: contentType, Size: size,
	}
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04Z07:00"} { // Java omits zero seconds
		if at, err := time.Parse(layout, values["expiresat"]); err == nil {
			meta.ExpiresAt = at.UnixMilli()
		}
	}
	return meta
}
