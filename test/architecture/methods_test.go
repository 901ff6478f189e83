package architecture

import (
	"go/ast"
	"go/types"
	"strings"
	"testing"
)

// maxMethods keeps hand-written types from accumulating unrelated responsibilities.
const maxMethods = 80

func TestTypesHaveFewMethods(t *testing.T) {
	counts := map[string]int{}
	for _, s := range sources(t) {
		if s.test || s.generated || !strings.HasPrefix(s.pkg, "internal/") {
			continue
		}
		for _, decl := range s.file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && f.Recv != nil {
				counts[s.pkg+"."+strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*")]++
			}
		}
	}
	if len(counts) == 0 {
		t.Fatal("found no methods")
	}
	for name, count := range counts {
		if count > maxMethods {
			t.Errorf("%s has %d methods, want at most %d: move some to a component", name, count, maxMethods)
		}
	}
}
