package architecture

import (
	"go/ast"
	"slices"
	"testing"
)

// queryFiles lists the only files that may query the read model's database. They apply the caller's authorizations.
var queryFiles = []string{"internal/readmodel/search/reader.go", "internal/readmodel/search/prepared.go"}

func TestQueriesApplyAuthorizations(t *testing.T) {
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
			queryMethods := []string{"Readers"}
			if s.pkg == "internal/readmodel/search" {
				queryMethods = append(queryMethods, "BeginTx", "QueryContext", "QueryRowContext", "PrepareContext", "StmtContext")
			}
			if !ok || !slices.Contains(queryMethods, method.Sel.Name) {
				return true
			}
			if found++; !slices.Contains(queryFiles, s.path) {
				t.Errorf("%s:%d: %s: read through a method of search.View, which applies authorizations",
					s.path, s.line(node), method.Sel.Name)
			}
			return true
		})
	}
	if found < 4 {
		t.Errorf("found only %d database calls: the names have changed", found)
	}
}
