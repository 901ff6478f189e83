package architecture

import (
	"go/ast"
	"go/types"
	"strings"
	"testing"
)

// maxEngineMethods keeps the transaction types of the engine from accumulating unrelated responsibilities.
const maxEngineMethods = 80

func TestEngineTypesHaveFewMethods(t *testing.T) {
	counts := map[string]int{}
	for _, s := range sources(t) {
		if s.test || !strings.HasPrefix(s.pkg, "internal/engine") {
			continue
		}
		for _, decl := range s.file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && f.Recv != nil {
				counts[s.pkg+"."+strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*")]++
			}
		}
	}
	if len(counts) == 0 {
		t.Fatal("found no methods in internal/engine")
	}
	for name, count := range counts {
		if count > maxEngineMethods {
			t.Errorf("%s has %d methods, want at most %d: move some to a component", name, count, maxEngineMethods)
		}
	}
}
