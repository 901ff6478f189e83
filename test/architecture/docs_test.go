package architecture

import (
	"go/ast"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	link     = regexp.MustCompile(`\]\(([^)#\s]+)(#[^)\s]*)?\)`)
	testName = regexp.MustCompile("`(Test[A-Z]\\w+)`")
	scenario = regexp.MustCompile("`([a-z]+/[a-z_]+)`")
)

// TestDocumentationReferencesResolve keeps the documentation from pointing at files and tests that have moved.
func TestDocumentationReferencesResolve(t *testing.T) {
	tests := map[string]bool{}
	for _, s := range sources(t) {
		for _, decl := range s.file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && s.test {
				tests[f.Name.Name] = true
			}
		}
	}
	pages, err := filepath.Glob(moduleRoot + "/docs/*.md")
	if err != nil || len(pages) < 10 {
		t.Fatalf("found %d pages: %v", len(pages), err)
	}
	pages = append(pages, moduleRoot+"/README.md", moduleRoot+"/CONTRIBUTING.md")
	for _, page := range pages {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range link.FindAllStringSubmatch(string(text), -1) {
			if strings.Contains(m[1], ":") || strings.HasPrefix(m[1], "/") {
				continue // an external URL or a server route
			}
			if _, err := os.Stat(filepath.Join(filepath.Dir(page), m[1])); err != nil {
				t.Errorf("%s links to %s, which does not exist", page, m[1])
			}
		}
		for _, m := range testName.FindAllStringSubmatch(string(text), -1) {
			if !tests[m[1]] {
				t.Errorf("%s names the test %s, which does not exist", page, m[1])
			}
		}
		if filepath.Base(page) == "conformance-engine.md" {
			for _, m := range scenario.FindAllStringSubmatch(string(text), -1) {
				if _, err := os.Stat(filepath.Join(moduleRoot, "internal/engine/testdata", m[1]+".txt")); err != nil {
					t.Errorf("%s names the scenarios %s, which do not exist", page, m[1])
				}
			}
		}
	}
}
