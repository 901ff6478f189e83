package docsite

import (
	"encoding/json"
	"fmt"
	"slices"
	"sort"
	"strings"
)

// A contract is what the reference needs of the OpenAPI document.
type contract struct {
	Tags []struct {
		Name, Description string
	}
	Paths      map[string]map[string]operation
	Components struct {
		Schemas   map[string]schema
		Responses map[string]response
	}
}

type operation struct {
	ID          string `json:"operationId"`
	Summary     string
	Description string
	Tags        []string
	Since       string `json:"x-added-in-version"`
	Parameters  []struct {
		Name, In, Description string
		Required              bool
		Schema                schema
	}
	RequestBody struct {
		Required bool
		Content  map[string]struct{ Schema schema }
	}
	Responses map[string]response

	Method, Path string `json:"-"`
}

type response struct {
	Ref         string `json:"$ref"`
	Description string
	Content     map[string]struct{ Schema schema }
}

type schema struct {
	Ref         string `json:"$ref"`
	Type        string
	Format      string
	Description string
	Enum        []any
	Properties  map[string]schema
	Required    []string
	Items       *schema
	AllOf       []schema
	OneOf       []schema
	AnyOf       []schema
	Default     any
}

func readContract(text []byte) (*contract, error) {
	c := &contract{}
	return c, json.Unmarshal(text, c)
}

// whole resolves a reference and puts together what a schema is made of. Of several forms it has the fields of all.
func (c *contract) whole(s schema) schema {
	if s.Ref != "" {
		named := c.whole(c.Components.Schemas[nameOf(s.Ref)])
		if s.Description != "" {
			named.Description = s.Description
		}
		return named
	}
	parts := slices.Concat(s.AllOf, s.OneOf, s.AnyOf)
	if len(parts) == 0 {
		return s
	}
	out := s
	out.AllOf, out.OneOf, out.AnyOf, out.Properties = nil, nil, nil, map[string]schema{}
	for name, property := range s.Properties {
		out.Properties[name] = property
	}
	var required []string
	for i, part := range parts {
		p := c.whole(part)
		for name, property := range p.Properties {
			if _, there := out.Properties[name]; !there {
				out.Properties[name] = property
			}
		}
		if i < len(s.AllOf) {
			out.Required = append(slices.Clone(out.Required), p.Required...)
		} else if i == len(s.AllOf) {
			required = p.Required
		} else {
			required = slices.DeleteFunc(slices.Clone(required), func(name string) bool { return !slices.Contains(p.Required, name) })
		}
		if out.Type == "" || out.Type == "object" && len(out.Properties) == 0 {
			out.Type, out.Format, out.Items = p.Type, p.Format, p.Items
		}
		if len(out.Enum) == 0 {
			out.Enum = p.Enum
		}
		if out.Description == "" {
			out.Description = p.Description
		}
	}
	out.Required = append(slices.Clone(out.Required), required...)
	return out
}

func nameOf(ref string) string { return ref[strings.LastIndex(ref, "/")+1:] }

// isFilter tells a condition on a field, which is a value or an object of operators.
func (c *contract) isFilter(s schema) bool {
	for _, part := range s.AllOf {
		if c.isFilter(part) {
			return true
		}
	}
	return strings.HasSuffix(nameOf(s.Ref), "FilterProperty")
}

// kind says in a word or two what a value is.
func (c *contract) kind(s schema) string {
	if c.isFilter(s) {
		w := c.whole(s)
		w.Properties = nil
		if w.Type == "object" {
			w.Type = "string"
		}
		return c.kind(schema{Type: w.Type, Format: w.Format, Enum: w.Enum}) + ", or conditions"
	}
	w := c.whole(s)
	switch {
	case len(w.Enum) > 0 && len(w.Enum) <= 12:
		var values []string
		for _, v := range w.Enum {
			values = append(values, fmt.Sprint(v))
		}
		return strings.Join(values, " | ")
	case w.Type == "array" && w.Items != nil:
		return "list of " + c.kind(*w.Items)
	case w.Type == "object" || len(w.Properties) > 0:
		return "object"
	case w.Format == "date-time":
		return "time"
	case w.Format == "binary":
		return "file"
	case w.Type == "string":
		return "text"
	case w.Type == "integer", w.Type == "number":
		return "number"
	case w.Type == "boolean":
		return "true | false"
	}
	return "any"
}

// A field is a line of a table about a body.
type field struct {
	Name, Kind, Note string
	Required         bool
	Depth            int
}

// deepest bounds how far fields of fields are told.
const deepest = 3

// fields lists what an object has, and what is in there.
func (c *contract) fields(s schema, prefix string, depth int) (all []field) {
	w := c.whole(s)
	if w.Type == "array" && w.Items != nil {
		return c.fields(*w.Items, prefix, depth)
	}
	var names []string
	for name := range w.Properties {
		names = append(names, name)
	}
	sort.Slice(names, func(i, j int) bool {
		a, b := slices.Contains(w.Required, names[i]), slices.Contains(w.Required, names[j])
		return a != b && a || a == b && names[i] < names[j]
	})
	for _, name := range names {
		property := w.Properties[name]
		inner := c.whole(property)
		all = append(all, field{Name: prefix + name, Kind: c.kind(property), Note: inner.Description, Required: slices.Contains(w.Required, name), Depth: depth})
		if depth+1 < deepest && !c.isFilter(property) {
			all = append(all, c.fields(property, prefix+name+".", depth+1)...)
		}
	}
	return all
}
