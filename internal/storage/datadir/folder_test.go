package datadir

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAFolderHasOneOwner(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "a", "b")
	first, err := Take(dir)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Take(dir); err == nil || !strings.Contains(err.Error(), "another process") {
		t.Errorf("taking it twice: %v", err)
	}
	if err := first.Close(); err != nil {
		t.Fatal(err)
	}
	again, err := Take(dir)
	if err != nil {
		t.Fatalf("taking it after it was given back: %v", err)
	}
	if err := again.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestFoldersThatCannotBeUsed(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct{ dir, want string }{
		"a file":         {file, "is a file"},
		"below a file":   {filepath.Join(file, "data"), file},
		"no such device": {"/proc/tutti", "cannot be made"},
	} {
		if _, err := Take(tc.dir); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAFolderOfSomebodyElseIsLeftAlone(t *testing.T) {
	for name, tc := range map[string]struct {
		files []string
		want  string
	}{
		"documents":                  {[]string{"letter.txt", "taxes.ods"}, "letter.txt, taxes.ods"},
		"no journal":                 {[]string{"read.db", "read.db-wal", lockFile}, "no journal"},
		"a first start cut short":    {[]string{lockFile, "reserve", "node", "begins", "copy-arriving"}, ""},
		"a copy that is being taken": {[]string{lockFile, "reserve", "node", "begins", "copy", "read.db"}, ""},
		"somebody's copy":            {[]string{"copy"}, "copy"},
		"a mount point":              {[]string{"lost+found", ".keep"}, ""},
		"a cluster with notes":       {[]string{"journal", "read.db", "notes.txt"}, ""},
	} {
		dir := t.TempDir()
		for _, file := range tc.files {
			if err := os.WriteFile(filepath.Join(dir, file), nil, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		lock, err := Take(dir)
		if tc.want == "" && err != nil || tc.want != "" && (err == nil || !strings.Contains(err.Error(), tc.want)) {
			t.Errorf("%s: %v", name, err)
		}
		if lock != nil {
			_ = lock.Close()
		}
		if entries, _ := os.ReadDir(dir); tc.want != "" && len(entries) != len(tc.files) {
			t.Errorf("%s: the folder was changed", name)
		}
	}
}
