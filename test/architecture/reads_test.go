package architecture

import (
	"go/ast"
	"slices"
	"testing"
)

// readsThrough are the only files that ask the read model's database anything. What goes through them is seen through the rights of
// a caller, so a new read cannot forget them.
var readsThrough = []string{"internal/readmodel/search/reader.go", "internal/readmodel/search/prepared.go"}

func TestNobodyReadsRoundTheRights(t *testing.T) {
	found := 0
	for _, s := range sources(t) {
		if s.test || s.pkg == "internal/readmodel/projection" {
			continue
		}
		ast.Inspect(s.file, func(node ast.Node) bool {
			call, ok := node.(*ast.CallExpr)
			if !ok {
				return true
			}
			method, ok := call.Fun.(*ast.SelectorExpr)
			asks := []string{"Readers"}
			if s.pkg == "internal/readmodel/search" {
				asks = append(asks, "BeginTx", "QueryContext", "QueryRowContext", "PrepareContext", "StmtContext")
			}
			if !ok || !slices.Contains(asks, method.Sel.Name) {
				return true
			}
			if found++; !slices.Contains(readsThrough, s.path) {
				t.Errorf("%s:%d: %s: read through a method of search.View, which knows what its caller may see", s.path, s.line(node), method.Sel.Name)
			}
			return true
		})
	}
	if found < 4 {
		t.Errorf("found only %d places where the database is asked: the names have changed", found)
	}
}
