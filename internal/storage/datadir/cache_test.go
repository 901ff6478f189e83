package datadir

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestLockCacheLeavesOtherDirectoriesUnchanged(t *testing.T) {
	for file, want := range map[string]string{
		"journal":      "tutti restore --database",
		"read.db":      "tutti restore --database",
		"cache":        "unrelated files",
		"CACHEDIR.TAG": "unrelated files", // of another program
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, file), nil, 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := LockCache(dir)
		if entries, _ := os.ReadDir(dir); err == nil || !strings.Contains(err.Error(), want) || len(entries) != 1 {
			t.Errorf("with %s: got %v and %d files, want %q and 1 file", file, err, len(entries), want)
		}
	}
}

func TestCacheIsClearedAndIsNoDataDirectory(t *testing.T) {
	dir := t.TempDir()
	for range 2 {
		lock, err := LockCache(dir)
		if err != nil {
			t.Fatal(err)
		}
		empty, err := ResetCache(dir)
		if err == nil {
			err = os.Mkdir(filepath.Join(empty, "partition"), 0o700)
		}
		if err != nil || lock.Close() != nil {
			t.Fatal(err)
		}
	}
	if _, err := Lock(dir); err == nil || !strings.Contains(err.Error(), "add --database") {
		t.Errorf("opening a cache as a data directory: %v", err)
	}
}
