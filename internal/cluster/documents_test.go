package cluster

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/storage/document"
)

// putDocument stores a document in the built-in store.
func putDocument(t *testing.T, c *Cluster, id, content string) {
	t.Helper()
	draft, err := c.Documents().NewDraft(strings.NewReader(content))
	if err == nil {
		_, err = c.Documents().Commit(t.Context(), draft, document.Document{ID: id})
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestBackupIncludesDocuments(t *testing.T) {
	c := openIn(t, t.TempDir(), 1)
	putDocument(t, c, "a", "hello")
	var backup bytes.Buffer
	if err := errors.Join(c.Backup(t.Context(), &backup), c.Documents().Delete(t.Context(), "a")); err != nil {
		t.Fatal(err)
	}
	mustClose(t, c)
	copied := openIn(t, unpack(t, &backup), 1)
	defer mustClose(t, copied)
	f, err := copied.Documents().Open(t.Context(), "a")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if content, err := io.ReadAll(f); string(content) != "hello" || err != nil {
		t.Errorf("the copy has %q, %v", content, err)
	}
}

func TestPurgingRemovesDocuments(t *testing.T) {
	c := openIn(t, "", 1)
	defer mustClose(t, c)
	putDocument(t, c, "a", "hello")
	if err := c.Purge(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, err := c.Documents().Open(t.Context(), "a"); !errors.Is(err, document.ErrNotFound) {
		t.Errorf("the document is still there: %v", err)
	}
}
