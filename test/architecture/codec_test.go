package architecture

import (
	"go/ast"
	"slices"
	"strings"
	"testing"
)

// A Fields method that calls another one directly stores the inner struct without a length prefix.
func TestNestedStructsHaveALengthPrefix(t *testing.T) {
	for _, s := range sources(t) {
		for _, decl := range s.file.Decls {
			method, ok := decl.(*ast.FuncDecl)
			if !ok || !strings.EqualFold(method.Name.Name, "fields") ||
				!slices.Contains(s.imports(), modulePath+"/internal/storage/codec") {
				continue
			}
			ast.Inspect(method.Body, func(node ast.Node) bool {
				if call, ok := node.(*ast.CallExpr); ok {
					if f, ok := call.Fun.(*ast.SelectorExpr); ok && strings.EqualFold(f.Sel.Name, "fields") {
						t.Errorf("%s:%d: use c.Nested, so that the inner struct can gain fields", s.path, s.line(node))
					}
				}
				_, isCallback := node.(*ast.FuncLit) // Slice and Nested add the prefix for their callbacks
				return !isCallback
			})
		}
	}
}
