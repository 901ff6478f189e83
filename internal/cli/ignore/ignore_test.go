package ignore_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/tutti-io/tutti/internal/cli/ignore"
)

func TestWhatIsLeftOut(t *testing.T) {
	folder := t.TempDir()
	text := "# drafts\ndraft-*.bpmn\n!draft-final.bpmn\nold/\n/here.dmn\ntests/**/*.bpmn\na?.form\nno.te[s\n"
	if err := os.WriteFile(filepath.Join(folder, ignore.File), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	rules, err := ignore.Read(folder)
	if err != nil {
		t.Fatal(err)
	}
	for path, out := range map[string]bool{
		"order.bpmn": false, "draft-1.bpmn": true, "deep/draft-1.bpmn": true, "draft-final.bpmn": false, "here.dmn": true, "deep/here.dmn": false,
		"tests/a.bpmn": true, "tests/b/c/a.bpmn": true, "my/tests/a.bpmn": false, "ab.form": true, "abc.form": false, "no.te[s": true, "noxte[s": false,
		"old/": true, "deep/old/": true, "old": false, "node_modules/": true, "deep/target/": true, "target": false,
	} {
		name, isFolder := path, path[len(path)-1] == '/'
		if got := rules.LeavesOut(filepath.Join(folder, name), isFolder); got != out {
			t.Errorf("%s: left out is %t, want %t", path, got, out)
		}
	}
}
