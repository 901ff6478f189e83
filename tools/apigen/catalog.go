package apigen

import (
	"fmt"
	"slices"
	"strings"
)

// Catalog emits the table of package catalog: for whoever puts requests together by name, what each operation takes.
func Catalog(m *Model) ([]File, error) {
	return emitAll([]part{{"gen_operations.go", func() *emitter {
		e := newFile("catalog")
		e.line("var operations = [...]Operation{")
		for _, op := range m.Operations {
			if op.BodyKind != FormBody {
				e.catalogued(op)
			}
		}
		e.line("}")
		return e
	}}})
}

func (e *emitter) catalogued(op *Operation) {
	e.line("{")
	e.line("ID: %q, Method: %q, Path: %q, Summary: %q,", op.ID, op.Method, op.Path, op.Summary)
	var query []*Field
	for _, p := range op.Params {
		if !p.InPath {
			query = append(query, &p.Field)
		}
	}
	e.members("Query", query)
	if op.Body != nil {
		members := slices.Clone(op.Body.Fields)
		for _, f := range op.Body.Fields {
			switch {
			case f.Type.Kind == PageKind:
				e.line("Paged: true,")
			case f.Type.Kind == SortKind:
				e.line("Sort: %#v,", f.Type.Fields)
			case op.Body.Search && f.Name == "filter":
				e.members("Filter", f.Type.Object.Fields)
			default:
				continue
			}
			members = slices.DeleteFunc(members, func(m *Field) bool { return m == f })
		}
		e.members("Body", members)
	}
	e.line("},")
}

func (e *emitter) members(name string, fields []*Field) {
	if len(fields) == 0 {
		return
	}
	e.line("%s: []Member{", name)
	for _, f := range fields {
		if f.Name != "changeset" { // the members of a change are given by themselves
			e.line("%s,", catalogMember(f, ""))
			continue
		}
		for _, below := range f.Type.Object.Fields {
			e.line("%s,", catalogMember(below, f.Name))
		}
	}
	e.line("},")
}

// catalogMember writes a member as text. One that holds others is JSON to who gives it.
func catalogMember(f *Field, within string) string {
	t, more := f.Type, ""
	if t.Kind == FilterKind {
		more = ", Filter: true"
		if slices.Contains(t.Operators, "$like") {
			more += ", Like: true"
		}
		t = t.Elem
	}
	if t.Kind == List && t.Elem.Kind != ObjectKind && t.Elem.Kind != FilterKind {
		more += ", List: true"
		t = t.Elem
	}
	kind := "JSON"
	switch t.Kind {
	case String, KeyKind, EnumKind:
		kind = "Text"
	case Bool:
		kind = "Flag"
	case Int32, Int64:
		kind = "Number"
	case Time:
		kind = "Time"
	}
	if t.Kind == EnumKind {
		more += fmt.Sprintf(", Choices: %#v", t.Enum.Values)
	}
	if f.Required {
		more += ", Required: true"
	}
	if within != "" {
		more += fmt.Sprintf(", Within: %q", within)
	}
	return fmt.Sprintf("{Name: %q, Kind: %s, Doc: %q%s}", f.Name, kind, strings.Join(strings.Fields(f.Doc), " "), more)
}
