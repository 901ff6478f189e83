package docsite

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"sort"
	"strings"
)

// contract is the subset of the OpenAPI document that the API reference uses.
type contract struct {
	Servers []server
	Tags    []struct {
		Name, Description string
	}
	Paths      map[string]map[string]operation
	Components struct {
		Schemas   map[string]schema
		Responses map[string]response
	}
}

// server is an OpenAPI Server Object.
type server struct{ URL string }

// operation is an OpenAPI Operation Object.
type operation struct {
	ID          string `json:"operationId"`
	Summary     string
	Description string
	Tags        []string
	Servers     []server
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

	Method, Path string `json:"-"` // the path starts at the root
}

// response is an OpenAPI Response Object.
type response struct {
	Ref         string `json:"$ref"`
	Description string
	Content     map[string]struct{ Schema schema }
}

// schema is an OpenAPI Schema Object.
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

// readContract merges OpenAPI documents. It prefixes each path with the URL of its server.
func readContract(documents ...[]byte) (*contract, error) {
	all := &contract{Paths: map[string]map[string]operation{}}
	all.Components.Schemas, all.Components.Responses = map[string]schema{}, map[string]response{}
	for _, text := range documents {
		var c contract
		if err := json.Unmarshal(text, &c); err != nil {
			return nil, err
		}
		all.Tags = append(all.Tags, c.Tags...)
		maps.Copy(all.Components.Schemas, c.Components.Schemas)
		maps.Copy(all.Components.Responses, c.Components.Responses)
		for path, methods := range c.Paths {
			for _, o := range methods {
				base := slices.Concat(o.Servers, c.Servers)[0].URL
				all.Paths[strings.TrimSuffix(base, "/")+path] = methods
			}
		}
	}
	return all, nil
}

// flatten resolves references and merges allOf, oneOf and anyOf. A union gets the fields of all its variants.
func (c *contract) flatten(s schema) schema {
	if s.Ref != "" {
		named := c.flatten(c.Components.Schemas[refName(s.Ref)])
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
		p := c.flatten(part)
		for name, property := range p.Properties {
			if _, exists := out.Properties[name]; !exists {
				out.Properties[name] = property
			}
		}
		if i < len(s.AllOf) {
			out.Required = append(slices.Clone(out.Required), p.Required...)
		} else if i == len(s.AllOf) {
			required = p.Required
		} else {
			required = slices.DeleteFunc(slices.Clone(required), func(name string) bool {
				return !slices.Contains(p.Required, name)
			})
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

func refName(ref string) string { return ref[strings.LastIndex(ref, "/")+1:] }

// isFilter reports whether s is a filter property: a value or an object of operators.
func (c *contract) isFilter(s schema) bool {
	for _, part := range s.AllOf {
		if c.isFilter(part) {
			return true
		}
	}
	return strings.HasSuffix(refName(s.Ref), "FilterProperty")
}

// typeLabel returns a short description of a schema's type.
func (c *contract) typeLabel(s schema) string {
	if c.isFilter(s) {
		w := c.flatten(s)
		w.Properties = nil
		if w.Type == "object" {
			w.Type = "string"
		}
		return c.typeLabel(schema{Type: w.Type, Format: w.Format, Enum: w.Enum}) + ", or filter operators"
	}
	w := c.flatten(s)
	switch {
	case len(w.Enum) > 0 && len(w.Enum) <= 12:
		var values []string
		for _, v := range w.Enum {
			values = append(values, fmt.Sprint(v))
		}
		return strings.Join(values, " | ")
	case w.Type == "array" && w.Items != nil:
		return "list of " + c.typeLabel(*w.Items)
	case w.Type == "object" || len(w.Properties) > 0:
		return "object"
	case w.Format == "date-time":
		return "date-time"
	case w.Format == "binary":
		return "file"
	case w.Type == "string":
		return "string"
	case w.Type == "integer", w.Type == "number":
		return "number"
	case w.Type == "boolean":
		return "true | false"
	}
	return "any"
}

// field is one row in the table of a request or response body.
type field struct {
	Name, Kind, Note string
	Required         bool
	Depth            int
}

// maxFieldDepth limits how many levels of nested fields are listed.
const maxFieldDepth = 3

// fields lists the fields of an object recursively, required fields first.
func (c *contract) fields(s schema, prefix string, depth int) (all []field) {
	w := c.flatten(s)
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
		inner := c.flatten(property)
		all = append(all, field{
			Name:     prefix + name,
			Kind:     c.typeLabel(property),
			Note:     inner.Description,
			Required: slices.Contains(w.Required, name),
			Depth:    depth,
		})
		if depth+1 < maxFieldDepth && !c.isFilter(property) {
			all = append(all, c.fields(property, prefix+name+".", depth+1)...)
		}
	}
	return all
}
