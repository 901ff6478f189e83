package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// newUsedDataDir returns a closed data directory with one active instance.
func newUsedDataDir(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	c := openIn(t, dir, 1)
	deploy(t, c, "testdata/one-task.bpmn")
	create(t, c, "one-task")
	mustClose(t, c)
	return dir
}

// addInstances opens a data directory, creates three instances and closes it.
func addInstances(t *testing.T, dir string) {
	t.Helper()
	c := openIn(t, dir, 1)
	for range 3 {
		create(t, c, "one-task")
	}
	mustClose(t, c)
}

func mustClose(t *testing.T, c *Cluster) {
	t.Helper()
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
}

// replace overwrites a file or directory with a copy of another.
func replace(t *testing.T, to, from string) {
	t.Helper()
	if err := os.RemoveAll(to); err != nil {
		t.Fatal(err)
	}
	info, err := os.Stat(from)
	if err != nil {
		t.Fatal(err)
	}
	if info.IsDir() {
		if err := os.CopyFS(to, os.DirFS(from)); err != nil {
			t.Fatal(err)
		}
		return
	}
	content, err := os.ReadFile(from)
	if err == nil {
		err = os.WriteFile(to, content, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// corruptFiles flips bytes in the middle of each file that matches pattern.
func corruptFiles(t *testing.T, pattern string) {
	t.Helper()
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("no file %s: %v", pattern, err)
	}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for i := range min(16, len(content)) {
			content[len(content)/2+i] ^= 0x5a
		}
		if err := os.WriteFile(file, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// Open must fail if the journal or the read model is outdated, foreign or corrupt; otherwise acknowledged work could be
// missing from searches.
func TestOpenRejectsMismatchedOrCorruptStores(t *testing.T) {
	for _, c := range []struct {
		name   string
		spoil  func(t *testing.T, dir string)
		wants  error
		saying string
	}{
		{"the journal is older than the read model", func(t *testing.T, dir string) {
			before := filepath.Join(t.TempDir(), "journal")
			replace(t, before, filepath.Join(dir, "journal"))
			addInstances(t, dir)
			replace(t, filepath.Join(dir, "journal"), before)
		}, nil, "older than the read model"},
		{"the read model is another cluster's", func(t *testing.T, dir string) {
			replace(t, filepath.Join(dir, "read.db"), filepath.Join(newUsedDataDir(t), "read.db"))
		}, projection.ErrForeign, "one backup"},
		{"the journal is missing", func(t *testing.T, dir string) {
			if err := os.RemoveAll(filepath.Join(dir, "journal")); err != nil {
				t.Fatal(err)
			}
		}, projection.ErrForeign, "one backup"},
		{"the state is damaged", func(t *testing.T, dir string) {
			addInstances(t, dir) // reopening flushes the WAL into tables
			corruptFiles(t, filepath.Join(dir, "journal", "*.sst"))
		}, journal.ErrCorrupt, "from a backup"},
		{"the log is damaged", func(t *testing.T, dir string) {
			corruptFiles(t, filepath.Join(dir, "journal", "*.log"))
		}, nil, "backup"},
		{"the journal has lost its manifest marker", func(t *testing.T, dir string) {
			files, _ := filepath.Glob(filepath.Join(dir, "journal", "marker.manifest.*"))
			for _, file := range files {
				if err := os.Remove(file); err != nil {
					t.Fatal(err)
				}
			}
		}, journal.ErrCorrupt, "from a backup"},
		{"the journal has lost a table", func(t *testing.T, dir string) {
			addInstances(t, dir)
			files, _ := filepath.Glob(filepath.Join(dir, "journal", "*.sst"))
			for _, file := range files {
				if err := os.Remove(file); err != nil {
					t.Fatal(err)
				}
			}
		}, journal.ErrCorrupt, "from a backup"},
		{"the read model is no database", func(t *testing.T, dir string) {
			if err := os.WriteFile(filepath.Join(dir, "read.db"), []byte(strings.Repeat("What is this? ", 1000)),
				0o600); err != nil {
				t.Fatal(err)
			}
		}, projection.ErrDamaged, "from a backup"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := newUsedDataDir(t)
			c.spoil(t, dir)
			opened, err := Open(Options{Dir: dir, Partitions: 1})
			if err == nil {
				_ = opened.Close()
				t.Fatal("the cluster opened")
			}
			if c.wants != nil && !errors.Is(err, c.wants) || !strings.Contains(err.Error(), c.saying) ||
				strings.Contains(err.Error(), "\n") {
				t.Errorf("expected one sentence with %q, got: %v", c.saying, err)
			}
		})
	}
}

func TestDataFilesAreOwnerOnly(t *testing.T) {
	dir := t.TempDir()
	if err := os.Chmod(dir, 0o755); err != nil { // a preexisting directory
		t.Fatal(err)
	}
	c := openIn(t, dir, 1)
	defer c.Close()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		if info, err := e.Info(); err != nil || info.Size() > 0 && info.Mode().Perm()&0o077 != 0 {
			t.Errorf("%s has mode %v: %v", e.Name(), info.Mode(), err)
		}
	}
}
