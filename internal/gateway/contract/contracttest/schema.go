package contracttest

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode/utf8"
)

// validator collects the schema violations of a JSON value.
type validator struct {
	spec     *spec
	problems []string
}

func (c *validator) report(path, format string, args ...any) {
	if path == "" {
		path = "the body"
	}
	c.problems = append(c.problems, strings.TrimPrefix(path, ".")+" "+fmt.Sprintf(format, args...))
}

// resolve follows a reference.
func (c *validator) resolve(schema map[string]any) map[string]any {
	for {
		ref, ok := schema["$ref"].(string)
		if !ok {
			return schema
		}
		var at any = c.spec.root
		for _, name := range strings.Split(strings.TrimPrefix(ref, "#/"), "/") {
			at = asObject(at)[name]
		}
		if schema = asObject(at); schema == nil {
			panic("contracttest: unresolved reference " + ref)
		}
	}
}

// isNullable reports whether a schema or its only allOf part allows null.
func (c *validator) isNullable(schema map[string]any) bool {
	schema = c.resolve(schema)
	if schema["nullable"] == true {
		return true
	}
	all, _ := schema["allOf"].([]any)
	return len(all) == 1 && schema["properties"] == nil && c.isNullable(asObject(all[0]))
}

func (c *validator) checkValue(schema map[string]any, value any, path string) {
	schema = c.resolve(schema)
	if value == nil {
		if !c.isNullable(schema) {
			c.report(path, "must not be null")
		}
		return
	}
	if one, ok := schema["oneOf"].([]any); ok {
		if !c.matchesAny(one, value) {
			c.report(path, "is none of the choices: %v", value)
		}
		return
	}
	if values, ok := schema["enum"].([]any); ok && !slices.Contains(values, value) {
		c.report(path, "must be one of %v, found %v", values, value)
	}
	if o, ok := value.(map[string]any); ok && (schema["type"] == nil || schema["type"] == "object") {
		c.checkObject(schema, o, path)
		return
	}
	if all, ok := schema["allOf"].([]any); ok {
		for _, part := range all {
			c.checkValue(asObject(part), value, path)
		}
	}
	switch schema["type"] {
	case "object":
		c.report(path, "must be an object, found %v", value)
	case "array":
		c.checkArray(schema, value, path)
	case "string":
		c.checkString(schema, value, path)
	case "integer":
		c.checkInteger(schema, value, path)
	case "boolean":
		if _, ok := value.(bool); !ok {
			c.report(path, "must be a boolean, found %v", value)
		}
	}
}

func (c *validator) matchesAny(schemas []any, value any) bool {
	for _, schema := range schemas {
		attempt := &validator{spec: c.spec}
		if attempt.checkValue(asObject(schema), value, ""); len(attempt.problems) == 0 {
			return true
		}
	}
	return false
}

// objectShape is an object schema with its allOf parts merged.
type objectShape struct {
	properties map[string]map[string]any
	required   []string
	additional map[string]any // schema of additional properties
	isOpen     bool           // additional properties are allowed
}

func (c *validator) mergeShape(schema map[string]any, s *objectShape) {
	schema = c.resolve(schema)
	for _, part := range asList(schema["allOf"]) {
		c.mergeShape(asObject(part), s)
	}
	for name, property := range asObject(schema["properties"]) {
		s.properties[name] = asObject(property)
	}
	for _, name := range asList(schema["required"]) {
		s.required = append(s.required, name.(string))
	}
	switch extra := schema["additionalProperties"].(type) {
	case bool:
		s.isOpen = s.isOpen || extra
	case map[string]any:
		s.additional, s.isOpen = extra, true
	}
}

func asList(v any) []any {
	l, _ := v.([]any)
	return l
}

func (c *validator) checkObject(schema, value map[string]any, path string) {
	s := objectShape{properties: map[string]map[string]any{}}
	if rest := asObject(schema["additionalProperties"]); rest != nil && schema["properties"] == nil {
		// The object is a map. Its value schema may be in allOf instead of additionalProperties.
		s.additional, s.isOpen = rest, true
		if all := asList(schema["allOf"]); len(all) == 1 && rest["properties"] == nil {
			s.additional = asObject(all[0])
		}
	} else {
		c.mergeShape(schema, &s)
	}
	for _, name := range s.required {
		if _, ok := value[name]; !ok {
			c.report(path, "lacks %s", name)
		}
	}
	nameless := len(s.properties) == 0 && !s.isOpen && len(s.required) == 0
	for name, v := range value {
		switch property, known := s.properties[name]; {
		case known:
			c.checkValue(property, v, path+"."+name)
		case len(s.additional) > 0:
			c.checkValue(s.additional, v, path+"."+name)
		case !s.isOpen && !nameless:
			c.report(path, "has the field %s, which the contract does not", name)
		}
	}
}

func (c *validator) checkArray(schema map[string]any, value any, path string) {
	items, ok := value.([]any)
	if !ok {
		c.report(path, "must be an array, found %v", value)
		return
	}
	for i, item := range items {
		c.checkValue(asObject(schema["items"]), item, path+"["+strconv.Itoa(i)+"]")
	}
	if low, ok := asInteger(schema["minItems"]); ok && int64(len(items)) < low {
		c.report(path, "must have at least %d items, found %d", low, len(items))
	}
	if high, ok := asInteger(schema["maxItems"]); ok && int64(len(items)) > high {
		c.report(path, "must have at most %d items, found %d", high, len(items))
	}
}

func (c *validator) checkString(schema map[string]any, value any, path string) {
	text, ok := value.(string)
	if !ok {
		c.report(path, "must be a string, found %v", value)
		return
	}
	length := int64(utf8.RuneCountInString(text))
	if low, ok := asInteger(schema["minLength"]); ok && length < low {
		c.report(path, "must have at least %d characters, found %q", low, text)
	}
	if high, ok := asInteger(schema["maxLength"]); ok && length > high {
		c.report(path, "must have at most %d characters, found %d", high, length)
	}
	if p, ok := schema["pattern"].(string); ok && !compileCached(p).MatchString(text) {
		c.report(path, "must match %s, found %q", p, text)
	}
	if schema["format"] == "date-time" {
		if _, err := time.Parse(time.RFC3339, text); err != nil {
			c.report(path, "must be a date and time, found %q", text)
		}
	}
}

var patterns sync.Map

func compileCached(pattern string) *regexp.Regexp {
	if re, ok := patterns.Load(pattern); ok {
		return re.(*regexp.Regexp)
	}
	re := regexp.MustCompile(pattern)
	patterns.Store(pattern, re)
	return re
}

func (c *validator) checkInteger(schema map[string]any, value any, path string) {
	n, ok := asInteger(value)
	if !ok {
		c.report(path, "must be a whole number, found %v", value)
		return
	}
	if schema["format"] == "int32" && n != int64(int32(n)) {
		c.report(path, "must be within 32 bits, found %d", n)
	}
	if low, ok := asInteger(schema["minimum"]); ok && n < low {
		c.report(path, "must be at least %d, found %d", low, n)
	}
	if high, ok := asInteger(schema["maximum"]); ok && n > high {
		c.report(path, "must be at most %d, found %d", high, n)
	}
}

func asInteger(v any) (int64, bool) {
	n, ok := v.(json.Number)
	if !ok {
		return 0, false
	}
	i, err := strconv.ParseInt(n.String(), 10, 64)
	return i, err == nil
}
