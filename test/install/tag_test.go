//go:build integration

package install

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestTagScript runs .ci/tag in a minimal repository.
func TestTagScript(t *testing.T) {
	if _, err := exec.LookPath("bash"); err != nil {
		t.Skip("SKIPPED: there is no bash here to make a release with")
	}
	script, err := os.ReadFile(root + "/.ci/tag")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	write := func(name, text string) {
		t.Helper()
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	do := func(name string, args ...string) string {
		t.Helper()
		cmd := exec.Command(name, args...)
		cmd.Dir = dir
		out, _ := cmd.CombinedOutput()
		return string(out)
	}
	write(".ci/tag", string(script))
	write(".ci/run", "#!/bin/sh\necho tested\n")
	write("CHANGELOG.md", "# Changelog\n\n## Unreleased\n\n## 0.1.0 - 2026-01-01\n\n- It runs.\n")
	do("git", "init", "-q")
	do("git", "config", "user.name", "Eva")
	do("git", "config", "user.email", "eva@example.com")
	commit := func() { do("git", "add", "."); do("git", "commit", "-q", "-m", "A change") }

	expect := func(version, says string) {
		t.Helper()
		if out := do("bash", ".ci/tag", version); !strings.Contains(out, says) {
			t.Errorf("%q says %q, expected %q", version, out, says)
		}
	}
	expect("v0.2.0", "not committed")
	commit()
	expect("0.2", "Expected a version such as v0.2.0")
	expect("v2.0.0", "Expected a version such as v0.2.0")
	expect("v0.2.0", `no entry below "Unreleased"`)
	write("CHANGELOG.md", "# Changelog\n\n## Unreleased\n\n- It sings.\n\n## 0.1.0 - 2026-01-01\n\n- It runs.\n")
	commit()
	expect("v0.2.0", "tested\nv0.2.0 is tagged here")
	expect("v0.2.0", "already exists")
	text, err := os.ReadFile(filepath.Join(dir, "CHANGELOG.md"))
	if err != nil || !strings.Contains(string(text), "## Unreleased\n\n## 0.2.0 - 20") ||
		!strings.Contains(string(text), "\n\n- It sings.\n\n## 0.1.0") {
		t.Errorf("%v: the changelog reads\n%s", err, text)
	}
	if tagged := do("git", "describe", "--dirty"); tagged != "v0.2.0\n" {
		t.Errorf("the tag is %q", tagged)
	}
}
