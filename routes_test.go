package tutti_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/tutti-io/tutti"
)

// openRoutes need no authentication: static pages, login and the OpenAPI contract.
var openRoutes = []string{"/", "GET /{$}", "GET /v2/openapi.json", "GET /setup", "POST /setup", "GET /console/login",
	"POST /console/login", "POST /login", "POST /console/logout", "POST /logout"}

// mountedRoutes are assembled from a prefix, so that routes cannot find them.
var mountedRoutes = []string{"POST /console/tasks/details", "POST /console/tasks/definition",
	"GET /console/export/list", "GET /console/export/event-log", "GET /console/export/analyzed-instances",
	"GET /console/saved-filters", "GET /console/permissions", "GET /console/nodes", "GET /console/exporters"}

// routePrefixes completes the relative routes of some files.
var routePrefixes = map[string]string{
	"console_statistics.go": "POST /console/statistics",
	"console_identity.go":   "/console/identity",
}

// routes extracts all paths from the mux patterns and switch cases in the gateway's source.
func routes(t *testing.T) (all []string) {
	pattern := regexp.MustCompile(`^(GET |POST |PUT |PATCH |DELETE )?/[^ ]*$`)
	err := filepath.WalkDir("internal/gateway", func(path string, _ fs.DirEntry, err error) error {
		if filepath.Base(path) == "management" {
			return fs.SkipDir // served on its own address, not by the cluster's handler
		}
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		note := func(e ast.Expr) {
			if text, ok := e.(*ast.BasicLit); ok && text.Kind == token.STRING {
				if route, _ := strconv.Unquote(text.Value); pattern.MatchString(route) {
					all = append(all, strings.Replace(route, "/", routePrefixes[filepath.Base(path)]+"/", 1))
				}
			}
		}
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.CallExpr:
				if f, ok := n.Fun.(*ast.SelectorExpr); ok && (f.Sel.Name == "Handle" || f.Sel.Name == "HandleFunc") {
					note(n.Args[0])
				}
			case *ast.CaseClause:
				for _, e := range n.List {
					note(e)
				}
			}
			return true
		})
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// Anonymous requests to a protected cluster must get 401, both for contract operations and for additional routes.
func TestEveryRouteRequiresAuthentication(t *testing.T) {
	cluster, err := tutti.Open(tutti.Options{Protected: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cluster.Close(t.Context()) })
	parameter := regexp.MustCompile(`\{[^}]*\}`)
	request := func(method, path string) int {
		w := httptest.NewRecorder()
		cluster.Handler().ServeHTTP(w, httptest.NewRequest(method, "http://localhost"+parameter.ReplaceAllString(path, "1"),
			nil))
		for _, header := range []string{"X-Content-Type-Options", "Content-Security-Policy", "Cache-Control"} {
			if w.Header().Get(header) == "" {
				t.Errorf("%s %s: the response has no %s", method, path, header)
			}
		}
		return w.Code
	}
	checked := 0
	for _, route := range append(routes(t), mountedRoutes...) {
		open := false
		for _, o := range openRoutes {
			open = open || o == route
		}
		if open {
			continue
		}
		checked++
		method, path, ok := strings.Cut(route, " ")
		if !ok {
			method, path = http.MethodGet, route
		}
		if got := request(method, path); got != http.StatusUnauthorized {
			t.Errorf("%s returned %d to an anonymous caller", route, got)
		}
	}
	if checked < 6 {
		t.Errorf("only %d routes beside the contract were found", checked)
	}
	for _, o := range cluster.Operations() {
		want := http.StatusUnauthorized
		switch o.ID {
		case "getStatus":
			want = http.StatusNoContent
		case "getLicense", "getClusterStatus", "getClusterUpgradeStatus":
			want = http.StatusOK
		case "createAdminUser":
			want = http.StatusForbidden // requires the setup key
		}
		if got := request(o.Method, o.FullPath); got != want {
			t.Errorf("%s returned %d to an anonymous caller, want %d", o.ID, got, want)
		}
	}
}
