package datadir

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestLockIsExclusive(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "a", "b")
	first, err := Lock(dir)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Lock(dir); err == nil || !strings.Contains(err.Error(), "another process") {
		t.Errorf("second Lock: %v", err)
	}
	if err := first.Close(); err != nil {
		t.Fatal(err)
	}
	again, err := Lock(dir)
	if err != nil {
		t.Fatalf("Lock after Close: %v", err)
	}
	if err := again.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestLockRejectsInvalidPaths(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct{ dir, want string }{
		"a file":         {file, "is a file"},
		"below a file":   {filepath.Join(file, "data"), file},
		"no such device": {"/proc/tutti", "cannot create"},
	} {
		if _, err := Lock(tc.dir); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestLockChecksContent(t *testing.T) {
	for name, tc := range map[string]struct {
		files []string
		want  string
	}{
		"documents":               {[]string{"notes.txt", "taxes.ods"}, "notes.txt, taxes.ods"},
		"no journal":              {[]string{"read.db", "read.db-wal", lockFile}, "no journal"},
		"interrupted first start": {[]string{lockFile, "reserve"}, ""},
		"a Raft node":             {[]string{"journal", "raft"}, "Raft cluster"},
		"a mount point":           {[]string{"lost+found", ".keep"}, ""},
		"a cluster with notes":    {[]string{"journal", "read.db", "notes.txt"}, ""},
	} {
		dir := t.TempDir()
		for _, file := range tc.files {
			if err := os.WriteFile(filepath.Join(dir, file), nil, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		lock, err := Lock(dir)
		if tc.want == "" && err != nil || tc.want != "" && (err == nil || !strings.Contains(err.Error(), tc.want)) {
			t.Errorf("%s: %v", name, err)
		}
		if lock != nil {
			_ = lock.Close()
		}
		if entries, _ := os.ReadDir(dir); tc.want != "" && len(entries) != len(tc.files) {
			t.Errorf("%s: the directory was changed", name)
		}
	}
}
