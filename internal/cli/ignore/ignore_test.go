package ignore_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cli/ignore"
)

func TestExcludes(t *testing.T) {
	dir := t.TempDir()
	text := "# drafts\ndraft-*.bpmn\n!draft-final.bpmn\nold/\n/here.dmn\ntests/**/*.bpmn\na?.form\nno.te\\[s\n"
	if err := os.WriteFile(filepath.Join(dir, ignore.File), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	rules, err := ignore.Read(dir)
	if err != nil {
		t.Fatal(err)
	}
	for path, out := range map[string]bool{
		"order.bpmn":        false,
		"draft-1.bpmn":      true,
		"deep/draft-1.bpmn": true,
		"draft-final.bpmn":  false,
		"here.dmn":          true,
		"deep/here.dmn":     false,
		"tests/a.bpmn":      true,
		"tests/b/c/a.bpmn":  true,
		"my/tests/a.bpmn":   false,
		"ab.form":           true,
		"abc.form":          false,
		"no.te[s":           true,
		"noxte[s":           false,
		"old/":              true,
		"deep/old/":         true,
		"old":               false,
		"node_modules/":     true,
		"deep/target/":      true,
		"target":            false,
	} {
		name, isDir := path, path[len(path)-1] == '/'
		if got := rules.Excludes(filepath.Join(dir, name), isDir); got != out {
			t.Errorf("%s: excluded is %t, want %t", path, got, out)
		}
	}
}

func TestInvalidPatternIsRejected(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, ignore.File), []byte("old/\nnote[s\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := ignore.Read(dir); err == nil || !strings.Contains(err.Error(), ignore.File+":2") {
		t.Errorf("got %v, want an error for line 2", err)
	}
}
