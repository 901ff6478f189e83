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

func (s *shelf) stage(t *testing.T, about *Document, content string) {
	t.Helper()
	draft, err := s.Take(strings.NewReader(content))
	if err == nil {
		about.Size, about.Hash = draft.Size, draft.Hash
		err = draft.Stage(about)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func (s *shelf) content(t *testing.T, about *Document) string {
	t.Helper()
	f, err := s.Content(about)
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

// TestWhatIsStagedOutlivesACrash at each of the writes that put it in place, as other nodes count on it.
func TestWhatIsStagedOutlivesACrash(t *testing.T) {
	for step, done := 0, false; !done; step++ {
		files := vfs.NewCrashableMem()
		s := &shelf{files: files, now: 1000}
		s.open(t)
		older, newer := &Document{ID: "a", Upload: "1"}, &Document{ID: "a", Upload: "2"}
		s.stage(t, older, "older")
		if err := s.Place(older); err != nil {
			t.Fatal(err)
		}
		s.stage(t, newer, "newer")
		writes := step
		o := s.options(errorfs.Wrap(files, errorfs.InjectorFunc(func(op errorfs.Op) error {
			if op.Kind.ReadOrWrite() == errorfs.OpIsWrite {
				if writes--; writes < 0 {
					return errors.New("the machine is off")
				}
			}
			return nil
		})))
		o.Several = true
		if failing, err := Open(o); err == nil {
			done = failing.Place(newer) == nil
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
		if err := again.Place(newer); err != nil {
			t.Fatal(err)
		}
		if got := s.content(t, older); got != ErrNotFound.Error() {
			t.Errorf("the document before is still there: %q", got)
		}
		if names, err := o.FS.List("documents"); len(names) != 2 || err != nil {
			t.Errorf("after a crash at write %d there are %v, %v", step, names, err)
		}
	}
}

func TestWhatWasStagedForNothingIsFoundAndCleared(t *testing.T) {
	s := newShelf(t)
	s.stage(t, &Document{ID: "a", Upload: "1"}, "a")
	if files, err := s.Staged(time.Now().Add(-time.Hour)); len(files) > 0 || err != nil {
		t.Errorf("since an hour ago: %v, %v", files, err)
	}
	files, err := s.Staged(time.Now().Add(time.Hour))
	if len(files) != 1 || err != nil || s.Clear(files) != nil || s.Holds(&Document{ID: "a", Upload: "1"}) {
		t.Errorf("%v, %v", files, err)
	}
}
