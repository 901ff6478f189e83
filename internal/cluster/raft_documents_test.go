//go:build integration

package cluster

import (
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/document"
)

// expectDocument checks a document's content on node i. An empty want also accepts a missing document.
func (f *testCluster) expectDocument(i int, id, want string) {
	f.t.Helper()
	file, err := f.nodes[i].Documents().Open(f.t.Context(), id)
	if errors.Is(err, document.ErrNotFound) && want == "" {
		return
	}
	if err != nil {
		f.t.Errorf("node %d, document %s: %v", i, id, err)
		return
	}
	defer file.Close()
	if got, err := io.ReadAll(file); string(got) != want || err != nil || file.Size != int64(len(want)) {
		f.t.Errorf("node %d has %d bytes of document %s, expected %d; %v", i, len(got), id, len(want), err)
	}
}

// expectLocalDocuments reconciles node i and checks that it stores want documents and no staged files.
func (f *testCluster) expectLocalDocuments(i int, want int) {
	f.t.Helper()
	c := f.nodes[i]
	if err := errors.Join(c.raft.waitApplied(f.t.Context()), c.raft.documents.reconcileNow(f.t.Context())); err != nil {
		f.t.Fatalf("node %d: %v", i, err)
	}
	names, err := c.documents.Names(f.t.Context())
	staged, err2 := c.documents.Staged(time.Now().Add(time.Hour))
	if len(names) != want || len(staged) > 0 || err != nil || err2 != nil {
		f.t.Errorf("node %d has the documents %v and the staged files %v, expected %d documents; %v, %v",
			i, names, staged, want, err, err2)
	}
}

func TestDocumentsReplicateToAllNodes(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	large := strings.Repeat("0123456789abcdef", 3*chunkSize/16) + "end"
	putDocument(t, f.nodes[0], "large", large)
	putDocument(t, f.nodes[1], "empty", "")
	for i := range 3 {
		f.expectDocument(i, "large", large)
		f.expectLocalDocuments(i, 2)
	}
	f.stop(0)
	f.expectDocument(1, "large", large)
	putDocument(t, f.nodes[2], "later", "while one was away")
	f.dirs[0] = t.TempDir() // replace the node with an empty one
	f.start(0)
	f.expectDocument(0, "large", large)
	f.expectLocalDocuments(0, 3)
	f.stop(1)
	f.expectDocument(0, "later", "while one was away")
}

func TestDocumentDeletionReachesOfflineNode(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	putDocument(t, f.nodes[0], "a", "first")
	putDocument(t, f.nodes[0], "b", "first")
	f.expectLocalDocuments(2, 2)
	f.stop(2)
	for _, id := range []string{"a", "b"} {
		if err := f.nodes[1].Documents().Delete(t.Context(), id); err != nil {
			t.Fatal(err)
		}
		f.expectDocument(0, id, "")
	}
	if err := f.nodes[0].Documents().Delete(t.Context(), "a"); !errors.Is(err, document.ErrNotFound) {
		t.Errorf("deleting it again: %v", err)
	}
	putDocument(t, f.nodes[0], "b", "second")
	f.start(2)
	f.expectDocument(2, "a", "")
	f.expectDocument(2, "b", "second")
	f.expectLocalDocuments(2, 1)
}

func TestConcurrentUploadsOfSameIDHaveOneWinner(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	var won atomic.Pointer[string]
	var uploads sync.WaitGroup
	for i := range 9 {
		uploads.Go(func() {
			c, content := f.nodes[i%3], strings.Repeat("x", i+1)
			draft, err := c.Documents().NewDraft(strings.NewReader(content))
			if err == nil {
				_, err = c.Documents().Commit(t.Context(), draft, document.Document{ID: "a"})
			}
			if err == nil && !won.CompareAndSwap(nil, &content) {
				t.Error("two uploads succeeded")
			}
			if err != nil && !errors.Is(err, document.ErrExists) {
				t.Error(err)
			}
		})
	}
	uploads.Wait()
	for i := range 3 {
		f.expectDocument(i, "a", *won.Load())
	}
}

func TestDocumentsExpireOnAllNodes(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	expires := time.Now().Add(time.Hour).UnixMilli()
	draft, err := f.nodes[0].Documents().NewDraft(strings.NewReader("a"))
	if err == nil {
		_, err = f.nodes[0].Documents().Commit(t.Context(), draft, document.Document{ID: "a", ExpiresAt: expires})
	}
	if err != nil {
		t.Fatal(err)
	}
	f.expectLocalDocuments(1, 1)
	mustExecute(t, f.nodes[2], &engine.PinClock{At: expires})
	for i := range 3 {
		f.expectDocument(i, "a", "")
	}
	for i := range 3 {
		for row := []byte{0}; row != nil; {
			for _, c := range f.nodes {
				c.raft.documents.expire()
			}
			if err := f.nodes[i].raft.waitApplied(t.Context()); err != nil {
				t.Fatal(err)
			}
			if row, err = f.nodes[i].journal.Row(documentRows + document.NameOf("a")); err != nil {
				t.Fatal(err)
			}
		}
		f.expectLocalDocuments(i, 0)
	}
}

func TestDocumentsSurviveScaleOutAndRecovery(t *testing.T) {
	f := newTestCluster(t, 0, 1)
	dir := t.TempDir()
	one := openIn(t, dir, 1)
	putDocument(t, one, "a", "of one node")
	mustClose(t, one)
	f.add(3)
	f.dirs[1] = dir
	f.startAll()
	f.expectDocument(0, "a", "of one node")
	putDocument(t, f.nodes[2], "b", "of three")
	putDocument(t, f.nodes[2], "c", "deleted")
	if err := f.nodes[0].Documents().Delete(t.Context(), "c"); err != nil {
		t.Fatal(err)
	}
	f.expectLocalDocuments(2, 2)
	for i := range 3 {
		f.stop(i)
	}
	if err := RecoverAsSingleNode(f.dirs[2], slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
	f.nodes[2] = openIn(t, f.dirs[2], 1)
	f.expectDocument(2, "a", "of one node")
	f.expectDocument(2, "b", "of three")
	f.expectDocument(2, "c", "")
}

func TestUploadIsRejectedWithoutQuorum(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	f.stop(0)
	f.stop(1)
	draft, err := f.nodes[2].Documents().NewDraft(strings.NewReader("a"))
	if err != nil {
		t.Fatal(err)
	}
	rejection := (*engine.Rejection)(nil)
	if _, err = f.nodes[2].Documents().Commit(t.Context(), draft,
		document.Document{ID: "a"}); !errors.As(err, &rejection) || rejection.Code != engine.ResourceExhausted {
		t.Errorf("got %v, want ResourceExhausted", err)
	}
	if err := f.nodes[2].CheckAvailable(); err == nil || f.nodes[2].Err() != nil {
		t.Errorf("CheckAvailable = %v, Err = %v; want an error and nil", err, f.nodes[2].Err())
	}
	f.start(0)
	f.expectDocument(0, "a", "")
	f.expectLocalDocuments(2, 0)
}

func TestDocumentsSurviveAFailedFirstClusterStart(t *testing.T) {
	f := newTestCluster(t, 0, 1)
	f.add(1)
	single := openIn(t, f.dirs[0], 1)
	putDocument(t, single, "a", "content")
	mustClose(t, single)
	metadata := filepath.Join(f.dirs[0], documentsDir, document.NameOf("a")+".json")
	intact, err := os.ReadFile(metadata)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(metadata, []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if f.nodes[0], err = f.open(0); err == nil {
		t.Fatal("the node started with unreadable document metadata")
	}
	if err := os.WriteFile(metadata, intact, 0o600); err != nil {
		t.Fatal(err)
	}
	f.startAll()
	f.expectLocalDocuments(0, 1)
	f.expectDocument(0, "a", "content")
}

func TestDocumentWithoutRowIsQuarantined(t *testing.T) {
	for _, isRecovery := range []bool{false, true} {
		f := newTestCluster(t, 1, 1)
		putDocument(t, f.nodes[0], "orphan", "content")
		putDocument(t, f.nodes[0], "deleted", "secret")
		f.expectLocalDocuments(0, 2)
		if err := f.nodes[0].Documents().Delete(t.Context(), "deleted"); err != nil {
			t.Fatal(err)
		}
		if err := f.nodes[0].journal.DeleteRows(documentRows + document.NameOf("orphan")); err != nil {
			t.Fatal(err)
		}
		f.stop(0)
		if !isRecovery {
			f.startAll()
			f.expectLocalDocuments(0, 0)
		} else if err := RecoverAsSingleNode(f.dirs[0], slog.New(slog.DiscardHandler)); err != nil {
			t.Fatal(err)
		}
		for id, want := range map[string]string{"orphan": "content", "deleted": ""} {
			got, err := os.ReadFile(filepath.Join(f.dirs[0], "documents-orphaned", document.NameOf(id)))
			if string(got) != want {
				t.Errorf("recovery %v, document %s: got %q, error %v; want %q", isRecovery, id, got, err, want)
			}
		}
	}
}
