package architecture

import (
	"go/ast"
	"slices"
	"strings"
	"testing"
)

// pure lists the packages whose results may depend only on their arguments.
var pure = []string{"internal/engine", "internal/storage/codec"}

// impure lists the imports, including their subpackages, that provide time, I/O, randomness or concurrency.
var impure = []string{"time", "sync", "os", "net", "io/fs", "io/ioutil", "syscall", "math/rand", "crypto/rand",
	"context", "runtime", "log", "unsafe"}

func TestTheEngineIsPure(t *testing.T) {
	seen := map[string]bool{}
	for _, s := range sources(t) {
		home, _ := layerOf(s.pkg)
		if strings.HasPrefix(s.pkg, "internal/engine/") {
			home = "internal/engine" // includes all packages below it
		}
		if s.test || !slices.Contains(pure, home) {
			continue
		}
		seen[home] = true
		for _, path := range s.imports() {
			if slices.Contains(impure, path) || slices.Contains(impure, parent(path)) {
				t.Errorf("%s imports %q: the engine must receive time, randomness and storage as arguments", s.path, path)
			}
		}
		ast.Inspect(s.file, func(node ast.Node) bool {
			if what := concurrency(node); what != "" {
				t.Errorf("%s:%d: %s: the engine runs on its caller's goroutine and must not block", s.path, s.line(node), what)
			}
			return true
		})
	}
	for _, pkg := range pure {
		if !seen[pkg] {
			t.Errorf("no source found of %q, which should be checked for purity", pkg)
		}
	}
}

func concurrency(node ast.Node) string {
	switch node.(type) {
	case *ast.GoStmt:
		return "a go statement"
	case *ast.SelectStmt:
		return "a select statement"
	case *ast.ChanType:
		return "a channel"
	case *ast.SendStmt:
		return "a send on a channel"
	}
	return ""
}

// parent cuts an import path to its first element, or to its first two for a path such as math/rand/v2.
func parent(path string) string {
	parts := strings.Split(path, "/")
	if len(parts) > 2 {
		return strings.Join(parts[:2], "/")
	}
	return parts[0]
}
