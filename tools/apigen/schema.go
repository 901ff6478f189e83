package apigen

import (
	"fmt"
	"slices"
	"strings"
)

const schemaPrefix = "#/components/schemas/"

// modelBuilder converts the schemas of a document to the types of a Model. Objects may be recursive.
type modelBuilder struct {
	document *Node
	model    *Model
	objects  map[string]*Object
	enums    map[string]*Enum
	keys     map[string]bool
	owner    string // name of the object being built; prefixes the names of its inline enums
}

// component resolves a reference to the name and definition of a schema.
func (s *modelBuilder) component(ref string) (string, *Node, error) {
	name, ok := strings.CutPrefix(ref, schemaPrefix)
	if !ok {
		return "", nil, fmt.Errorf("reference %q does not point at a named schema", ref)
	}
	n := s.document.Get("components", "schemas", name)
	if n == nil {
		return "", nil, fmt.Errorf("reference %q cannot be resolved", ref)
	}
	return name, n, nil
}

// deref follows references and allOf wrappers, and returns the final schema with its name, if it has one.
func (s *modelBuilder) deref(n *Node) (name string, schema *Node, err error) {
	schema = n
	for {
		ref := schema.Get("$ref").Text()
		if ref == "" && isWrapper(schema) {
			ref = schema.Get("allOf").Items[0].Get("$ref").Text()
		}
		if ref == "" {
			return name, schema, nil
		}
		if name, schema, err = s.component(ref); err != nil {
			return "", nil, err
		}
		if schema.Get("x-semantic-type") != nil || isKeyName(name) {
			return name, schema, nil
		}
	}
}

// isWrapper reports whether n is an allOf of one schema that only adds attributes such as nullable.
func isWrapper(n *Node) bool {
	all := n.Get("allOf")
	return all != nil && len(all.Items) == 1 && n.Get("properties") == nil && n.Get("required") == nil &&
		n.Get("x-semantic-type") == nil && n.Get("additionalProperties") == nil
}

func isKeyName(name string) bool { return strings.HasSuffix(name, "Key") && name != "LongKey" }

// isKey reports whether n is derived from LongKey or is a union of keys.
func (s *modelBuilder) isKey(n *Node) bool {
	if ref := n.Get("$ref").Text(); ref != "" {
		name, schema, err := s.component(ref)
		return err == nil && (name == "LongKey" || s.isKey(schema))
	}
	if all := n.Get("allOf"); all != nil && len(all.Items) == 1 && n.Get("properties") == nil {
		return s.isKey(all.Items[0])
	}
	if choice := keyAlternatives(n); len(choice) > 0 {
		for _, item := range choice {
			if !s.isKey(item) {
				return false
			}
		}
		return true
	}
	return false
}

// typeOf converts the schema n of the named field to a Type.
func (s *modelBuilder) typeOf(n *Node, field string) (*Type, error) {
	name, schema, err := s.deref(n)
	if err != nil {
		return nil, err
	}
	switch {
	case s.isKey(schema):
		return s.keyType(name, schema)
	case isFilter(s, schema):
		return s.filterType(name, schema, field)
	case isStringOrNumber(schema):
		return &Type{Kind: StringOrNumber}, nil
	case isStringOrNumber(schema.Get("properties", "$eq")):
		return s.filterOf(&Type{Kind: StringOrNumber}, schema), nil
	case name != "" && isPage(s, schema):
		return pageType(s, schema), nil
	case schema.Get("enum") != nil:
		return s.enumType(name, schema, field), nil
	}
	switch schema.Get("type").Text() {
	case "string":
		return stringType(schema)
	case "boolean":
		return &Type{Kind: Bool}, nil
	case "integer":
		return integerType(schema), nil
	case "array":
		return s.listType(schema, field)
	case "object", "":
		return s.objectType(name, schema, field)
	}
	return nil, fmt.Errorf("unknown type %q", schema.Get("type").Text())
}

func (s *modelBuilder) keyType(name string, schema *Node) (*Type, error) {
	if name == "" { // an inline union: use its only alternative, or the named union with the same alternatives
		var choice []string
		for _, item := range keyAlternatives(schema) {
			choice = append(choice, item.Get("$ref").Text())
		}
		if len(choice) == 1 {
			return s.typeOf(keyAlternatives(schema)[0], "")
		}
		name = s.findKeyUnion(choice)
	}
	if name == "" {
		return nil, fmt.Errorf("%s: no named key schema has these alternatives", s.owner)
	}
	if !s.keys[name] {
		s.keys[name] = true
		_, full, err := s.component(schemaPrefix + name)
		if err != nil {
			return nil, err
		}
		s.model.Keys = append(s.model.Keys, &Named{Name: s.typeName(name), Doc: full.Get("description").Text()})
	}
	return &Type{Kind: KeyKind, Name: s.typeName(name)}, nil
}

// findKeyUnion returns the name of the key schema whose alternatives are refs, or "".
func (s *modelBuilder) findKeyUnion(refs []string) string {
	slices.Sort(refs)
	for _, m := range s.document.Get("components", "schemas").Members {
		choice := keyAlternatives(m.Value)
		if choice == nil || !isKeyName(m.Name) {
			continue
		}
		var other []string
		for _, item := range choice {
			other = append(other, item.Get("$ref").Text())
		}
		slices.Sort(other)
		if slices.Equal(refs, other) {
			return m.Name
		}
	}
	return ""
}

func (s *modelBuilder) enumType(name string, schema *Node, field string) *Type {
	values := schema.Get("enum").Strings()
	if name == "" {
		name = s.owner + goName(field)
		for _, suffix := range []string{"Filter", "FilterFields", "Result", "Response"} {
			if !strings.HasSuffix(s.owner, suffix) {
				continue
			}
			short := strings.TrimSuffix(s.owner, suffix) + goName(field)
			other := s.document.Get("components", "schemas", short+"Enum")
			if other == nil || slices.Equal(other.Get("enum").Strings(), values) {
				name = short
			}
		}
	}
	e := s.enums[s.typeName(name)]
	if e == nil {
		e = &Enum{Named: Named{s.typeName(name), schema.Get("description").Text()}, Values: values}
		s.enums[e.Name] = e
		s.model.Enums = append(s.model.Enums, e)
	}
	return &Type{Kind: EnumKind, Enum: e}
}

func stringType(schema *Node) (*Type, error) {
	t := &Type{Kind: String, Pattern: schema.Get("pattern").Text(), Semantic: schema.Get("x-semantic-type").Text()}
	switch schema.Get("format").Text() {
	case "date-time":
		return &Type{Kind: Time}, nil
	case "binary":
		return &Type{Kind: Binary}, nil
	}
	t.MinLen, t.MaxLen = bounds(schema, "minLength", "maxLength")
	return t, nil
}

func bounds(schema *Node, low, high string) (int, int) {
	from, _ := schema.Get(low).Int()
	to, _ := schema.Get(high).Int()
	return int(from), int(to)
}

func integerType(schema *Node) *Type {
	t := &Type{Kind: Int32}
	if schema.Get("format").Text() == "int64" {
		t.Kind = Int64
	}
	if low, ok := schema.Get("minimum").Int(); ok {
		t.Min = &low
	}
	if high, ok := schema.Get("maximum").Int(); ok {
		t.Max = &high
	}
	return t
}

func (s *modelBuilder) listType(schema *Node, field string) (*Type, error) {
	items := schema.Get("items")
	if fields := s.sortFields(items); fields != nil {
		return &Type{Kind: SortKind, Fields: fields}, nil
	}
	elem, err := s.typeOf(items, field)
	if err != nil {
		return nil, err
	}
	t := &Type{Kind: List, Elem: elem, Unique: schema.Get("uniqueItems").Bool()}
	t.MinLen, t.MaxLen = bounds(schema, "minItems", "maxItems")
	return t, nil
}

// sortFields returns the fields that a search can be sorted by, when items are {field, order}.
func (s *modelBuilder) sortFields(items *Node) []string {
	_, schema, err := s.deref(items)
	if err != nil || schema.Get("properties") == nil || len(schema.Get("properties").Members) != 2 {
		return nil
	}
	if schema.Get("properties", "order") == nil {
		return nil
	}
	return schema.Get("properties", "field", "enum").Strings()
}

// typeName returns the Go name of a schema. It drops the suffix "Enum" unless the shorter name is taken.
func (s *modelBuilder) typeName(schema string) string {
	short := strings.TrimSuffix(schema, "Enum")
	if s.document.Get("components", "schemas", short) != nil {
		short = schema
	}
	return goName(short)
}
