package apigen

import (
	"fmt"
	"strings"
)

// isFilter reports whether schema is a union of a plain value and an object of $operators.
func isFilter(s *modelBuilder, schema *Node) bool {
	one := schema.Get("oneOf")
	if one == nil || len(one.Items) != 2 {
		return false
	}
	operators := s.operators(one.Items[1])
	return len(operators) > 0 && strings.HasPrefix(operators[0].Name, "$")
}

// operators returns the $operator properties of a filter schema, including inherited ones.
func (s *modelBuilder) operators(n *Node) []Member {
	_, schema, err := s.deref(n)
	if err != nil {
		return nil
	}
	var all []Member
	if list := schema.Get("allOf"); list != nil {
		for _, item := range list.Items {
			all = append(all, s.operators(item)...)
		}
	}
	if own := schema.Get("properties"); own != nil {
		all = append(all, own.Members...)
	}
	return all
}

func (s *modelBuilder) filterType(name string, schema *Node, field string) (*Type, error) {
	one := schema.Get("oneOf")
	plain := one.Items[0]
	if name == "BasicStringFilterProperty" && field != "" {
		// The contract filters some keys as plain strings, but only a valid key can match.
		key := strings.ToUpper(field[:1]) + field[1:]
		if n := s.document.Get("components", "schemas", key); n != nil && s.isKey(n) {
			ref := NewObject()
			ref.Set("$ref", NewString(schemaPrefix+key))
			plain = ref
		}
	}
	elem, err := s.typeOf(plain, field)
	if err != nil {
		return nil, err
	}
	return s.filterOf(elem, one.Items[1]), nil
}

// filterOf returns the type of a filter on elem with the $operators of the given schema.
func (s *modelBuilder) filterOf(elem *Type, operators *Node) *Type {
	t := &Type{Kind: FilterKind, Elem: elem}
	for _, m := range s.operators(operators) {
		t.Operators = append(t.Operators, m.Name)
	}
	return t
}

func isStringOrNumber(schema *Node) bool {
	one := schema.Get("oneOf")
	return one != nil && len(one.Items) == 2 &&
		one.Items[0].Get("type").Text() == "string" && one.Items[1].Get("type").Text() == "number"
}

// pageProperties holds the property names of pagination schemas.
var pageProperties = map[string]bool{"limit": true, "from": true, "after": true, "before": true}

// isPage reports whether schema is a pagination schema or a union of them.
func isPage(s *modelBuilder, schema *Node) bool {
	if one := schema.Get("oneOf"); one != nil {
		for _, item := range one.Items {
			if _, form, err := s.deref(item); err != nil || !isPage(s, form) {
				return false
			}
		}
		return len(one.Items) > 0
	}
	if schema.Get("properties") == nil {
		return false
	}
	for _, m := range schema.Get("properties").Members {
		if !pageProperties[m.Name] {
			return false
		}
	}
	return schema.Get("properties", "limit") != nil
}

func pageType(s *modelBuilder, schema *Node) *Type {
	t := &Type{Kind: PageKind}
	forms := []*Node{schema}
	if one := schema.Get("oneOf"); one != nil {
		forms = one.Items
	}
	for _, form := range forms {
		_, form, err := s.deref(form)
		if err != nil {
			continue // isPage has followed the same references
		}
		for _, m := range form.Get("properties").Members {
			if m.Name != "limit" {
				t.PageModes = append(t.PageModes, m.Name)
			}
		}
	}
	return t
}

// typeOverrides corrects fields whose schema does not describe the accepted values.
var typeOverrides = map[string]func(*Type) *Type{
	// Declared as objects, but any JSON value is accepted.
	"CreateClusterVariableRequest.value": anyJSON,
	"UpdateClusterVariableRequest.value": anyJSON,
	// An overlong reference fails alone, with INVALID_REFERENCE.
	"SecretResolveRequest.references": withUnlimitedItemLength,
	// An empty string clears the date.
	"Changeset.dueDate":                 mayBeEmpty,
	"Changeset.followUpDate":            mayBeEmpty,
	"JobResultCorrections.dueDate":      mayBeEmpty,
	"JobResultCorrections.followUpDate": mayBeEmpty,
}

func withUnlimitedItemLength(t *Type) *Type {
	list, item := *t, *t.Elem
	list.Elem, item.MaxLen = &item, 0
	return &list
}

func anyJSON(*Type) *Type { return &Type{Kind: AnyJSON} }

func mayBeEmpty(t *Type) *Type {
	t.MayBeEmpty = true
	return t
}

// objectType converts an object schema or a union of objects to a Type.
func (s *modelBuilder) objectType(name string, schema *Node, field string) (*Type, error) {
	if schema.Get("oneOf") == nil && schema.Get("properties") == nil {
		if extra := schema.Get("additionalProperties"); extra != nil && extra.kind == objectNode {
			// A map's values may be described beside additionalProperties, as an allOf of the map itself.
			if all := schema.Get("allOf"); all != nil && extra.Get("properties") == nil && extra.Get("allOf") == nil &&
				extra.Get("type").Text() == "object" {
				extra = all.Items[0]
			}
			elem, err := s.typeOf(extra, field)
			t := &Type{Kind: Map, Elem: elem}
			t.MinLen, t.MaxLen = bounds(schema, "minProperties", "maxProperties")
			return t, err
		}
		if schema.Get("allOf") == nil {
			if schema.Get("type").Text() == "" {
				return &Type{Kind: AnyJSON}, nil
			}
			return &Type{Kind: JSONObject}, nil
		}
	}
	if name == "" {
		return nil, fmt.Errorf("an object without a name")
	}
	o, err := s.buildObject(name, schema)
	return &Type{Kind: ObjectKind, Object: o}, err
}
