package datadir

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Each case is the content of a data directory after a crash. A file is written as path=content.
func TestFinishReplacementAfterCrash(t *testing.T) {
	const (
		old      = "journal/a=old read.db=old read.db-wal=old "
		staged   = "restore-incoming/journal/a=new restore-incoming/read.db=new "
		archived = "before-restore-7/journal/a=old before-restore-7/read.db=old before-restore-7/read.db-wal=old "
		restored = archived + "journal/a=new read.db=new "
	)
	for name, c := range map[string]struct {
		pending     Step
		files, want string
	}{
		"purge committed":       {DeleteStores, old + "documents/d=old ", ""},
		"partly purged":         {DeleteStores, "read.db=old ", ""},
		"purged, not opened":    {"", archived, archived},
		"restore not committed": {"", old + staged, old},
		"restore committed":     {ArchiveStores, old + staged, restored},
		"partly archived":       {ArchiveStores, "before-restore-7/" + old + staged, restored},
		"archived":              {ArchiveStores, archived + staged, restored},
		"partly installed":      {installStores, archived + "journal/a=new restore-incoming/read.db=new ", restored},
		"installed":             {installStores, restored + "restore-incoming/tutti.lock= ", restored},
	} {
		t.Run(name, func(t *testing.T) {
			check := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			dir := t.TempDir()
			for file := range strings.FieldsSeq(c.files) {
				path, content, _ := strings.Cut(file, "=")
				check(os.MkdirAll(filepath.Dir(filepath.Join(dir, path)), 0o700))
				check(os.WriteFile(filepath.Join(dir, path), []byte(content), 0o600))
			}
			check(WriteControl(dir, Control{LastChange: Change{ID: 7}, Pending: c.pending}))
			check(checkContent(dir))
			_, err := FinishReplacement(dir)
			check(err)
			got := ""
			check(fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
				if err != nil || entry.IsDir() || path == controlFile {
					return err
				}
				content, err := os.ReadFile(filepath.Join(dir, path))
				got += path + "=" + string(content) + " "
				return err
			}))
			if control, err := readControl(dir); got != c.want || err != nil || control.Pending != "" {
				t.Errorf("got %q with %+v (%v), want %q", got, control, err, c.want)
			}
		})
	}
}
