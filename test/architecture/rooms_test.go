package architecture

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// rooms are the parts of the engine package from the ground up, by file; a pattern that ends in _ stands for all that begin so. What stands in a room uses
// what stands in its own and in lower ones.
var rooms = []struct {
	name  string
	files string
}{
	{"ground", "doc batch engine happened step owners node kinds call costly document deployment parsed upstream"},
	{"data", "binding variables expression clustervariable results splice tell directory_cache"},
	{"flow", "stages tokens creation mapping catch error incident listener transition compensation condition settle timer taskheaders metrics element_"},
	{"post", "letters message replicated directory globallistener"},
	{"commands", "commands permission audit audit_created command_ batchoperation migrate migrate_ retell start"},
	{"work", "steps turns panics"},
}

// upward is how many uses of names run to a higher room. It only ever falls.
const upward = 39

func roomOf(file string) int {
	name := strings.TrimSuffix(path.Base(file), ".go")
	for i, r := range rooms {
		for pattern := range strings.FieldsSeq(r.files) {
			if name == pattern || strings.HasSuffix(pattern, "_") && strings.HasPrefix(name, pattern) {
				return i
			}
		}
	}
	return -1
}

// nothing stands for every imported package: what comes from outside has no room.
type nothing struct{}

func (nothing) Import(path string) (*types.Package, error) {
	p := types.NewPackage(path, path[strings.LastIndex(path, "/")+1:])
	p.MarkComplete()
	return p, nil
}

// TestRoomsOfTheEngine keeps the order of rooms within the engine package, as far as it has come.
func TestRoomsOfTheEngine(t *testing.T) {
	fset := token.NewFileSet()
	var files []*ast.File
	paths, err := filepath.Glob(moduleRoot + "/internal/engine/*.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range paths {
		if strings.HasSuffix(p, "_test.go") {
			continue
		}
		if roomOf(p) < 0 {
			t.Errorf("%s has no room: give it one in rooms_test.go", p)
		}
		f, err := parser.ParseFile(fset, p, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, f)
	}
	all, up := usesBetweenRooms(fset, files)
	if all < 1000 {
		t.Fatalf("only %d uses of names found: the test looks in the wrong place", all)
	}
	switch {
	case len(up) > upward:
		t.Errorf("%d uses of names run to a higher room, %d are allowed. Let what is below push a step or send a letter, or move what is used down:\n%s",
			len(up), upward, strings.Join(up, "\n"))
	case len(up) < upward:
		t.Errorf("only %d uses of names run to a higher room: lower the limit from %d", len(up), upward)
	}
}

// usesBetweenRooms counts the uses of functions, methods, types and values of the package, and lists those that run up.
func usesBetweenRooms(fset *token.FileSet, files []*ast.File) (all int, up []string) {
	info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
	conf := types.Config{Importer: nothing{}, Error: func(error) {}} // what depends on other packages does not count
	pkg, _ := conf.Check("engine", fset, files, info)
	for id, obj := range info.Uses {
		f, isFunc := obj.(*types.Func)
		isMethod := isFunc && f.Signature().Recv() != nil
		if obj.Pkg() != pkg || !isMethod && obj.Parent() != pkg.Scope() {
			continue
		}
		all++
		from, to := fset.Position(id.Pos()), fset.Position(obj.Pos())
		if a, b := roomOf(from.Filename), roomOf(to.Filename); a < b {
			up = append(up, fmt.Sprintf("%s:%d (%s) uses %s of %s (%s)", path.Base(from.Filename), from.Line, rooms[a].name, obj.Name(), path.Base(to.Filename), rooms[b].name))
		}
	}
	slices.Sort(up)
	return all, up
}
