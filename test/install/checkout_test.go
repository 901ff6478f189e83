//go:build integration

package install

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
)

// TestModuleNextToCheckout builds a worker with the replace directive that docs/install.md describes.
func TestModuleNextToCheckout(t *testing.T) {
	checkout, pathErr := filepath.Abs(root)
	guide, guideErr := os.ReadFile(root + "/docs/install.md")
	program, programErr := os.ReadFile(root + "/examples/worker/main.go")
	dir := filepath.Join(t.TempDir(), "worker")
	if err := errors.Join(pathErr, guideErr, programErr, os.Mkdir(dir, 0o700)); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(os.Symlink(checkout, dir+"/../tutti"),
		os.WriteFile(dir+"/main.go", program, 0o600)); err != nil {
		t.Fatal(err)
	}
	commands := regexp.MustCompile("go mod edit[^`]*").Find(guide)
	shell := exec.CommandContext(t.Context(), "bash", "-ec", "go mod init worker\n"+string(commands)+"go build .")
	shell.Dir = dir
	if out, err := shell.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}
