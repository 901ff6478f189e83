package document

import (
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
)

func (s *testStore) stage(t *testing.T, meta *Document, content string) {
	t.Helper()
	draft, err := s.NewDraft(strings.NewReader(content))
	if err == nil {
		meta.Size, meta.Hash = draft.Size, draft.Hash
		err = draft.Stage(meta)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func (s *testStore) content(t *testing.T, meta *Document) string {
	t.Helper()
	f, err := s.Content(meta)
	if err != nil {
		return err.Error()
	}
	defer f.Close()
	content, err := io.ReadAll(f)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// The test crashes at each write of CommitStaged in turn.
func TestStagedContentSurvivesCrash(t *testing.T) {
	for step, done := 0, false; !done; step++ {
		files := vfs.NewCrashableMem()
		s := &testStore{files: files, now: 1000}
		s.open(t)
		older, newer := &Document{ID: "a", Upload: "1"}, &Document{ID: "a", Upload: "2"}
		s.stage(t, older, "older")
		if err := s.CommitStaged(older); err != nil {
			t.Fatal(err)
		}
		s.stage(t, newer, "newer")
		writes := step
		o := s.options(errorfs.Wrap(files, errorfs.InjectorFunc(func(op errorfs.Op) error {
			if op.Kind.ReadOrWrite() == errorfs.OpIsWrite {
				if writes--; writes < 0 {
					return errors.New("simulated power loss")
				}
			}
			return nil
		})))
		o.Replicated = true
		if failing, err := Open(o); err == nil {
			done = failing.CommitStaged(newer) == nil
		}
		o.FS = files.CrashClone(vfs.CrashCloneCfg{})
		again, err := Open(o)
		if err != nil {
			t.Fatal(err)
		}
		s.Store = again
		if got := s.content(t, newer); got != "newer" {
			t.Fatalf("after a crash at write %d the content is %q", step, got)
		}
		if err := again.CommitStaged(newer); err != nil {
			t.Fatal(err)
		}
		if got := s.content(t, older); got != ErrNotFound.Error() {
			t.Errorf("the replaced document still exists: %q", got)
		}
		if names, err := o.FS.List("documents"); len(names) != 2 || err != nil {
			t.Errorf("after a crash at write %d there are %v, %v", step, names, err)
		}
	}
}

func TestRemoveAbandonedStagedFiles(t *testing.T) {
	s := newTestStore(t)
	s.stage(t, &Document{ID: "a", Upload: "1"}, "a")
	if files, err := s.Staged(time.Now().Add(-time.Hour)); len(files) > 0 || err != nil {
		t.Errorf("since an hour ago: %v, %v", files, err)
	}
	files, err := s.Staged(time.Now().Add(time.Hour))
	if len(files) != 1 || err != nil || s.RemoveStaged(files) != nil || s.HasContent(&Document{ID: "a", Upload: "1"}) {
		t.Errorf("%v, %v", files, err)
	}
}
