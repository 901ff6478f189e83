package cluster

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/document"
)

// documentsFolder lies in the data folder.
const documentsFolder = "documents"

// documentsInMemory is what all documents of a cluster in memory may have together, in bytes.
const documentsInMemory = 256 << 20

// openDocuments opens the store of documents. Its file system is the machine's own: where the journal waits for space, a document is refused.
func (c *Cluster) openDocuments(files vfs.FS) (err error) {
	o := document.Options{FS: files, Dir: filepath.Join(c.o.Dir, documentsFolder), Now: c.Now, Full: c.Full, Replicated: c.nodes != nil}
	switch {
	case files != nil:
	case c.o.Dir == "":
		o.FS, o.Capacity = vfs.NewMem(), documentsInMemory
	default:
		o.FS = vfs.Default
	}
	c.documents, err = document.Open(o)
	return err
}

// OwnDocuments is the name of the store that every cluster has. Clients know it as that of a cluster to which nobody has told another.
const OwnDocuments = "local"

// storeName is a store's name as it is compared: settings come from places that know no capitals and no dashes.
func storeName(name string) string {
	name = strings.ToLower(strings.ReplaceAll(name, "-", ""))
	if name == "inmemory" { // Camunda 8's default store ID is an alias of the built-in store
		return OwnDocuments
	}
	return name
}

// openBuckets opens the stores of documents that lie elsewhere, and sees to it that there is the one which is meant when none is named.
func (c *Cluster) openBuckets() error {
	c.buckets = map[string]document.Remote{storeName(OwnDocuments): nil}
	for name, o := range c.o.DocumentStores {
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
	c.o.DocumentStore = cmp.Or(c.o.DocumentStore, OwnDocuments)
	if _, there := c.DocumentsIn(""); !there {
		names, _ := c.DocumentStores()
		return fmt.Errorf("expected as the default document store one of %s, found '%s'", strings.Join(names, ", "), c.o.DocumentStore)
	}
	return nil
}

// tryBuckets says in the log what is wrong with a store, so that it is known before somebody needs it. It may be right a moment later, so it stops nothing.
func (c *Cluster) tryBuckets() {
	ctx, cancel := c.untilStop(context.Background())
	defer cancel()
	for name, store := range c.buckets {
		if store == nil {
			continue
		}
		if err := store.Ping(ctx); err != nil && ctx.Err() == nil {
			c.o.Logger.Warn("a store of documents does not work; what is asked of it fails until it does", "store", name, "error", err)
		}
	}
}

// Documents are the files that variables refer to, as far as they are in one store. All nodes have the same. Errors are those of package document, or an
// *engine.Rejection where the nodes cannot agree.
type Documents struct {
	Name   string // as it was asked for
	c      *Cluster
	bucket document.Remote // nil: the cluster's own, in its folder
}

// Documents gives access to the files that the cluster itself keeps.
func (c *Cluster) Documents() Documents { return Documents{Name: OwnDocuments, c: c} }

// DocumentsIn gives access to the files in a store; empty stands for the default. It tells whether there is such a store.
func (c *Cluster) DocumentsIn(name string) (Documents, bool) {
	name = cmp.Or(name, c.o.DocumentStore)
	store, there := c.buckets[storeName(name)]
	return Documents{Name: name, c: c, bucket: store}, there
}

// DocumentStores names the stores of documents that there are, and the one that is meant where none is named.
func (c *Cluster) DocumentStores() (names []string, standard string) {
	for name := range c.buckets {
		if name == storeName(OwnDocuments) {
			name = OwnDocuments
		}
		names = append(names, name)
	}
	slices.Sort(names)
	return names, c.o.DocumentStore
}

// Take writes a content to the disk of this node. An error of the content's reader comes back as it is.
func (d Documents) Take(content io.Reader) (*document.Draft, error) {
	return d.c.documents.NewDraft(content)
}

// Keep makes a document of a draft and ends that. Size and hash are the draft's, whatever about says. When it returns, the document is safe: in its bucket, or on
// the disk, and on those of most nodes where there are several.
func (d Documents) Keep(ctx context.Context, draft *document.Draft, about document.Document) (*document.Document, error) {
	switch {
	case d.bucket != nil:
		return d.bucket.Put(ctx, draft, about)
	case d.c.nodes != nil:
		return d.c.nodes.documents.keep(ctx, draft, about)
	}
	return draft.Commit(about)
}

// Open finds a document. What was opened can be read to its end, even when the document is deleted meanwhile.
func (d Documents) Open(ctx context.Context, id string) (*document.File, error) {
	switch {
	case d.bucket != nil:
		return d.bucket.Open(ctx, id)
	case d.c.nodes != nil:
		return d.c.nodes.documents.open(ctx, id)
	}
	return d.c.documents.Open(id)
}

// Delete removes a document. From then on no node finds it.
func (d Documents) Delete(ctx context.Context, id string) error {
	switch {
	case d.bucket != nil:
		return d.bucket.Delete(ctx, id)
	case d.c.nodes != nil:
		return d.c.nodes.documents.delete(ctx, id)
	}
	return d.c.documents.Delete(id)
}

// Links tells whether the store makes links. The cluster's own does not: its files are reached through the API only.
func (d Documents) Links() bool { return d.bucket != nil }

// Link makes an address at which anybody can get a document for a while.
func (d Documents) Link(ctx context.Context, of *document.Document, life time.Duration) (address string, until time.Time, err error) {
	return d.bucket.Link(ctx, of, life)
}

// Now is the cluster's time, pinned or the machine's, in Unix milliseconds.
func (c *Cluster) Now() int64 {
	now := c.o.Now()
	_ = c.journal.View(1, func(tx *state.Tx) {
		if m := tx.Meta(); m.ClockPinned {
			now = m.ClockPin
		}
	})
	return now
}

func (c *Cluster) expireDocuments() {
	ctx, cancel := c.untilStop(context.Background())
	defer cancel()
	tick := time.NewTicker(10 * time.Second)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		removed, err := c.documents.Expire(ctx)
		if removed > 0 {
			c.o.Logger.Info("expired documents were removed", "documents", removed)
		}
		if err != nil && ctx.Err() == nil {
			c.o.Logger.Warn("expired documents could not be removed", "error", err)
		}
	}
}
