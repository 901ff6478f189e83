package cluster

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/storage/document"
)

// documentsDir is the subdirectory of the data directory that holds the built-in document store.
const documentsDir = "documents"

// inMemoryDocumentBytes limits the total size of the documents of an in-memory cluster.
const inMemoryDocumentBytes = 256 << 20

// openDocuments opens the built-in document store. It bypasses the disk monitor's file system, so uploads fail instead
// of blocking on a full disk.
func (c *Cluster) openDocuments(files vfs.FS) (err error) {
	o := document.Options{
		FS:   files,
		Dir:  filepath.Join(c.opts.Dir, documentsDir),
		Now:  c.Now,
		Full: c.DiskWarning,
	}
	switch {
	case files != nil:
	case c.opts.Dir == "":
		o.FS, o.Capacity = vfs.NewMem(), inMemoryDocumentBytes
	default:
		o.FS = vfs.Default
	}
	if c.documents, err = document.Open(o); err == nil && c.member != nil {
		c.databaseDocuments, err = c.member.session.Documents.Open(c.Now)
	}
	return err
}

// LocalDocumentStore is the name of the built-in document store.
const LocalDocumentStore = "local"

// storeName normalizes a store name, because environment variables preserve neither case nor dashes.
func storeName(name string) string {
	name = strings.ToLower(strings.ReplaceAll(name, "-", ""))
	if name == "inmemory" { // Camunda 8's default store ID is an alias of the built-in store
		return LocalDocumentStore
	}
	return name
}

// openBuckets opens the external document stores and verifies that the default store exists.
func (c *Cluster) openBuckets() error {
	c.buckets = map[string]document.Remote{storeName(LocalDocumentStore): nil}
	for name, o := range c.opts.DocumentStores {
		if o == nil {
			c.buckets[storeName(name)] = nil
			continue
		}
		store, err := o.Open(c.Now)
		if err != nil {
			return fmt.Errorf("the document store '%s': %w", name, err)
		}
		c.buckets[storeName(name)] = store
	}
	c.opts.DocumentStore = cmp.Or(c.opts.DocumentStore, LocalDocumentStore)
	if _, exists := c.DocumentsIn(""); !exists {
		names, _ := c.DocumentStores()
		return fmt.Errorf("expected the default document store to be one of %s, found '%s'",
			strings.Join(names, ", "), c.opts.DocumentStore)
	}
	return nil
}

// probeBuckets logs a warning for each unavailable store. The outage may be temporary, so startup continues.
func probeBuckets(ctx context.Context, buckets map[string]document.Remote, log *slog.Logger) {
	for name, store := range buckets {
		if store == nil {
			continue
		}
		if err := store.Ping(ctx); err != nil && ctx.Err() == nil {
			log.Warn("document store is unavailable", "store", name, "error", err)
		}
	}
}

// Documents accesses one document store, consistently across nodes. Its methods return the errors of package document,
// or an *engine.Rejection.
type Documents struct {
	Name   string // store name as requested
	c      *Cluster
	bucket document.Remote // nil for the built-in store
}

// Documents returns the built-in document store.
func (c *Cluster) Documents() Documents { return Documents{Name: LocalDocumentStore, c: c} }

// DocumentsIn returns the named store and whether it exists. An empty name selects the default store.
func (c *Cluster) DocumentsIn(name string) (Documents, bool) {
	name = cmp.Or(name, c.opts.DocumentStore)
	store, exists := c.buckets[storeName(name)]
	return Documents{Name: name, c: c, bucket: store}, exists
}

// DocumentStores returns the sorted names of all document stores and the name of the default store.
func (c *Cluster) DocumentStores() (names []string, defaultName string) {
	for name := range c.buckets {
		if name == storeName(LocalDocumentStore) {
			name = LocalDocumentStore
		}
		names = append(names, name)
	}
	slices.Sort(names)
	return names, c.opts.DocumentStore
}

// remote returns the bucket or database that holds the documents, or nil if they are in local files.
func (d Documents) remote() document.Remote { return cmp.Or(d.bucket, d.c.databaseDocuments) }

// NewDraft writes content to a temporary local file. Read errors are returned unwrapped.
func (d Documents) NewDraft(content io.Reader) (*document.Draft, error) {
	return d.c.documents.NewDraft(content)
}

// Commit durably stores a draft as a document and consumes the draft. The
// draft's size and hash override those in metadata.
func (d Documents) Commit(
	ctx context.Context, draft *document.Draft, metadata document.Document,
) (*document.Document, error) {
	if err := d.c.checkWritable(); err != nil {
		draft.Drop()
		return nil, err
	}
	if remote := d.remote(); remote != nil {
		return remote.Put(ctx, draft, metadata)
	}
	return draft.Commit(metadata)
}

// Open opens a document. The file stays readable if the document is deleted.
func (d Documents) Open(ctx context.Context, id string) (*document.File, error) {
	if remote := d.remote(); remote != nil {
		return remote.Open(ctx, id)
	}
	return d.c.documents.Open(id)
}

// Delete removes a document on all nodes.
func (d Documents) Delete(ctx context.Context, id string) error {
	if err := d.c.checkWritable(); err != nil {
		return err
	}
	if remote := d.remote(); remote != nil {
		return remote.Delete(ctx, id)
	}
	return d.c.documents.Delete(id)
}

// SupportsLinks reports whether Link may be called. The built-in store does not support links.
func (d Documents) SupportsLinks() bool { return d.bucket != nil }

// Link returns a presigned download URL and its expiry time.
func (d Documents) Link(
	ctx context.Context, doc *document.Document, ttl time.Duration,
) (address string, until time.Time, err error) {
	return d.bucket.Link(ctx, doc, ttl)
}
