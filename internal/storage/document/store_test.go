package document

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/iotest"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"pgregory.net/rapid"
)

// testStore is an in-memory store with a fake clock.
type testStore struct {
	*Store
	files *vfs.MemFS
	now   int64
	full  string
}

func (s *testStore) options(files vfs.FS) Options {
	return Options{FS: files, Dir: "documents", Now: func() int64 { return s.now }, Full: func() string { return s.full }}
}

func (s *testStore) open(t rapid.TB) {
	t.Helper()
	var err error
	if s.Store, err = Open(s.options(s.files)); err != nil {
		t.Fatal(err)
	}
}

func newTestStore(t rapid.TB) *testStore {
	s := &testStore{files: vfs.NewCrashableMem(), now: 1000}
	s.open(t)
	return s
}

func (s *testStore) put(t rapid.TB, id, content string, expires int64) error {
	t.Helper()
	draft, err := s.NewDraft(strings.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	_, err = draft.Commit(Document{ID: id, FileName: "file", ContentType: "text/plain", ExpiresAt: expires})
	return err
}

func (s *testStore) get(t rapid.TB, id string) (string, error) {
	t.Helper()
	f, err := s.Open(id)
	if err != nil {
		return "", err
	}
	defer f.Close()
	content, err := io.ReadAll(f)
	if err != nil {
		t.Fatal(err)
	}
	if sum := sha256.Sum256(content); f.Hash != hex.EncodeToString(sum[:]) || f.Size != int64(len(content)) || f.ID != id {
		t.Errorf("%q has %d bytes, but its metadata is %+v", id, len(content), f.Document)
	}
	return string(content), nil
}

// TestStoreMatchesModel applies random operations and crashes, and compares the store with a map.
func TestStoreMatchesModel(t *testing.T) {
	type kept struct {
		content string
		expires int64
	}
	rapid.Check(t, func(t *rapid.T) {
		s, want := newTestStore(t), map[string]kept{}
		ids := rapid.OneOf(rapid.SampledFrom([]string{"a", "../a", "..", "/etc/passwd", "a.json", "1.new", "", "A"}),
			rapid.String())
		exists := func(id string) bool {
			k, ok := want[id]
			return ok && (k.expires == 0 || k.expires > s.now)
		}
		t.Repeat(map[string]func(*rapid.T){
			"put": func(t *rapid.T) {
				id, k := ids.Draw(t, "id"),
					kept{rapid.String().Draw(t, "content"), rapid.Int64Range(0, 1).Draw(t, "expires") * (s.now + 5)}
				switch err := s.put(t, id, k.content, k.expires); {
				case exists(id) && !errors.Is(err, ErrExists), !exists(id) && err != nil:
					t.Fatalf("putting %q, there before: %v; %v", id, exists(id), err)
				case err == nil:
					want[id] = k
				}
			},
			"delete": func(t *rapid.T) {
				id := ids.Draw(t, "id")
				if err := s.Delete(id); exists(id) != (err == nil) || err != nil && !errors.Is(err, ErrNotFound) {
					t.Fatalf("deleting %q, there before: %v; %v", id, exists(id), err)
				}
				delete(want, id)
			},
			"time": func(t *rapid.T) { s.now += rapid.Int64Range(1, 6).Draw(t, "milliseconds") },
			"expire": func(t *rapid.T) {
				if _, err := s.Expire(t.Context()); err != nil {
					t.Fatal(err)
				}
				maps.DeleteFunc(want, func(id string, _ kept) bool { return !exists(id) })
				if names, err := s.files.List("documents"); err != nil || len(names) != 2*len(want) {
					t.Fatalf("%d documents have the files %v, %v", len(want), names, err)
				}
			},
			"crash": func(t *rapid.T) {
				s.files = s.files.CrashClone(vfs.CrashCloneCfg{})
				s.open(t)
			},
			"": func(t *rapid.T) {
				for id, k := range want {
					if got, err := s.get(t, id); exists(id) && (err != nil || got != k.content) ||
						!exists(id) && !errors.Is(err, ErrNotFound) {
						t.Fatalf("%q is %q, %v, want %+v", id, got, err, k)
					}
				}
				if names, err := s.files.List(""); err != nil || !slices.Equal(names, []string{"documents"}) {
					t.Fatalf("the parent directory contains %v, %v", names, err)
				}
			},
		})
	})
}

func TestFailedDraftLeavesNoFiles(t *testing.T) {
	s := newTestStore(t)
	broken := errors.New("the client is gone")
	if _, err := s.NewDraft(io.MultiReader(strings.NewReader("half"), iotest.ErrReader(broken))); !errors.Is(err, broken) {
		t.Errorf("interrupted upload: %v", err)
	}
	s.full = "the disk is nearly full"
	if _, err := s.NewDraft(strings.NewReader("a")); !errors.Is(err, ErrFull) || !strings.Contains(err.Error(), s.full) {
		t.Errorf("a full disk: %v", err)
	}
	s.full = ""
	if err := s.put(t, "late", "a", s.now); !errors.Is(err, ErrExpired) {
		t.Errorf("expired document: %v", err)
	}
	draft, err := s.NewDraft(strings.NewReader("a"))
	if err != nil {
		t.Fatal(err)
	}
	draft.Drop()
	if names, err := s.files.List("documents"); len(names) > 0 || err != nil {
		t.Errorf("leftover files: %v, %v", names, err)
	}
}

// Each write fails in turn. No partial document may remain.
func TestFullDisk(t *testing.T) {
	for step := int32(0); ; step++ {
		s := &testStore{files: vfs.NewMem(), now: 1000}
		s.open(t)
		writes := step
		full := errorfs.InjectorFunc(func(op errorfs.Op) error {
			if op.Kind.ReadOrWrite() == errorfs.OpIsWrite && op.Kind != errorfs.OpRemove && op.Kind != errorfs.OpFileClose {
				if writes--; writes < 0 {
					return syscall.ENOSPC
				}
			}
			return nil
		})
		var err error
		if s.Store, err = Open(s.options(errorfs.Wrap(s.files, full))); err != nil {
			continue // creating the directory failed
		}
		draft, err := s.NewDraft(bytes.NewReader(make([]byte, 3*chunkSize)))
		if err == nil {
			_, err = draft.Commit(Document{ID: "a"})
		}
		if err == nil {
			if step < 6 {
				t.Errorf("a document took %d writes only", step)
			}
			return
		}
		if !errors.Is(err, ErrFull) && !errors.Is(err, ErrStorage) {
			t.Errorf("write %d: %v", step, err)
		}
		writes = 1000
		if names, err := s.files.List("documents"); len(names) > 0 || err != nil {
			t.Errorf("after the failure of write %d leftover files: %v, %v", step, names, err)
		}
	}
}

func TestCapacity(t *testing.T) {
	s := newTestStore(t)
	s.opts.Capacity = 10
	for range 3 {
		if err := s.put(t, "a", "12345678", 0); err != nil {
			t.Fatal(err)
		}
		if _, err := s.NewDraft(strings.NewReader("123")); !errors.Is(err, ErrFull) {
			t.Errorf("beyond the capacity: %v", err)
		}
		if err := s.Delete("a"); err != nil {
			t.Error(err)
		}
	}
}

func TestCopyKeepsEarlierFiles(t *testing.T) {
	s := newTestStore(t)
	copied := func() {
		t.Helper()
		if err := s.Copy(t.Context(), "copy"); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(s.put(t, "first", "1", 0), s.put(t, "second", "2", 0)); err != nil {
		t.Fatal(err)
	}
	copied()
	if err := errors.Join(s.Delete("first"), s.put(t, "third", "3", 0)); err != nil {
		t.Fatal(err)
	}
	copied()
	o := s.options(s.files)
	o.Dir = "copy"
	both, err := Open(o)
	if err != nil {
		t.Fatal(err)
	}
	for _, id := range []string{"first", "second", "third"} {
		if f, err := both.Open(id); err != nil {
			t.Errorf("%s: %v", id, err)
		} else {
			_ = f.Close()
		}
	}
}
