package apigen

import (
	"fmt"
	"slices"
	"strings"
)

// Catalog generates the table of package catalog, from which the CLI builds requests.
func Catalog(m *Model) ([]File, error) {
	return emitAll([]fileSpec{{"gen_operations.go", func() *emitter {
		e := newFile("catalog")
		e.line("var operations = [...]Operation{")
		for _, op := range m.Operations {
			if op.BodyKind != FormBody {
				e.emitCatalogEntry(op)
			}
		}
		e.line("}")
		return e
	}}})
}

func (e *emitter) emitCatalogEntry(op *Operation) {
	e.line("{")
	e.line("ID: %q, Method: %q, Path: %q, Summary: %q,", op.ID, op.Method, op.Path, op.Summary)
	var query []*Field
	for _, p := range op.Params {
		if !p.InPath {
			query = append(query, &p.Field)
		}
	}
	e.emitCatalogFields("Query", query)
	if op.Body != nil {
		members := slices.Clone(op.Body.Fields)
		for _, f := range op.Body.Fields {
			switch {
			case f.Type.Kind == PageKind:
				e.line("Paged: true,")
			case f.Type.Kind == SortKind:
				e.line("Sort: %#v,", f.Type.Fields)
			case op.Body.Search && f.Name == "filter":
				e.emitCatalogFields("Filter", f.Type.Object.Fields)
			default:
				continue
			}
			members = slices.DeleteFunc(members, func(m *Field) bool { return m == f })
		}
		e.emitCatalogFields("Body", members)
	}
	e.line("},")
}

func (e *emitter) emitCatalogFields(name string, fields []*Field) {
	if len(fields) == 0 {
		return
	}
	e.line("%s: []Field{", name)
	for _, f := range fields {
		if f.Name != "changeset" { // the fields of a changeset are flattened
			e.line("%s,", catalogField(f, ""))
			continue
		}
		for _, below := range f.Type.Object.Fields {
			e.line("%s,", catalogField(below, f.Name))
		}
	}
	e.line("},")
}

// catalogField returns the Go literal that describes f. Nested objects get the kind JSON.
func catalogField(f *Field, within string) string {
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
