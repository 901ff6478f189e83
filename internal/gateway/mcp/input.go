package mcp

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
)

// Page sizes are small because results fill the model's context.
const (
	defaultPageSize = 20
	maxPageSize     = 100
)

func (t *tool) isSearch() bool { return strings.HasSuffix(t.operation, "/search") }

// field is one property of a tool's input schema.
type field struct {
	input
	required bool
}

// fields returns the tool's inputs, with time ranges expanded and paging fields added for searches.
func (t *tool) fields() (fields []field) {
	for _, i := range t.input {
		name, required := strings.CutSuffix(i.name, "!")
		if time, bounds := strings.CutSuffix(name, "*"); bounds {
			fields = append(fields, field{
				input{time + "From", i.kind, i.description + " Inclusive lower bound (RFC 3339)."},
				false,
			},
				field{input{time + "To", i.kind, i.description + " Inclusive upper bound (RFC 3339)."}, false})
			continue
		}
		fields = append(fields, field{input{name, i.kind, i.description}, required})
	}
	if t.isSearch() {
		fields = append(fields, field{
			input{"limit", typeInteger, fmt.Sprintf("Maximum number of results, up to %d. Defaults to %d.",
				maxPageSize, defaultPageSize)},
			false,
		},
			field{input{"after", typeString, "The endCursor of the previous page, to fetch the next page."}, false})
	}
	return fields
}

// schema returns the JSON Schema of the tool's input.
func (t *tool) schema() map[string]any {
	properties, required := map[string]any{}, []string{}
	for _, f := range t.fields() {
		properties[f.name] = map[string]any{"type": f.kind, "description": f.description}
		if f.required {
			required = append(required, f.name)
		}
	}
	return map[string]any{"type": "object", "properties": properties, "required": required, "additionalProperties": false}
}

// buildRequest converts tool arguments to a REST request.
func (t *tool) buildRequest(arguments json.RawMessage) (method, path string, body []byte, err error) {
	values := map[string]any{}
	if len(arguments) > 0 {
		d := json.NewDecoder(strings.NewReader(string(arguments)))
		d.UseNumber()
		if err := d.Decode(&values); err != nil {
			return "", "", nil, errors.New("the input must be a JSON object")
		}
	}
	fields := t.fields()
	for name, value := range values {
		if value == nil {
			delete(values, name)
		} else if !slices.ContainsFunc(fields, func(f field) bool { return f.name == name }) {
			return "", "", nil, unknownArgumentError(name, t)
		}
	}
	method, path, _ = strings.Cut(t.operation, " ")
	for _, f := range fields {
		if n, ok := values[f.name].(json.Number); ok && f.kind == typeString { // models often send keys as numbers
			values[f.name] = n.String()
		}
		if f.required && (values[f.name] == nil || values[f.name] == "") {
			return "", "", nil, fmt.Errorf("%s needs a value for '%s': %s", t.name, f.name, f.description)
		}
		if placeholder := "{" + f.name + "}"; strings.Contains(path, placeholder) {
			path = strings.Replace(path, placeholder, url.PathEscape(fmt.Sprint(values[f.name])), 1)
			delete(values, f.name)
		}
	}
	if method == "GET" {
		return method, path, nil, nil
	}
	if t.isSearch() {
		if err := checkLimit(values["limit"]); err != nil {
			return "", "", nil, err
		}
		values = t.buildSearch(values)
	}
	body, err = json.Marshal(values)
	return method, path, body, err
}

// checkLimit validates the optional page size of a search.
func checkLimit(limit any) error {
	number, _ := limit.(json.Number)
	if n, err := number.Int64(); limit != nil && (err != nil || n < 0 || n > maxPageSize) {
		return fmt.Errorf("'limit' must be an integer from 0 to %d, but is %v; use 'after' to fetch more pages",
			maxPageSize, limit)
	}
	return nil
}

// buildSearch converts arguments to a search body with a filter and a page.
func (t *tool) buildSearch(values map[string]any) map[string]any {
	page, filter := map[string]any{"limit": defaultPageSize}, map[string]any{}
	for name, value := range values {
		switch {
		case name == "limit" || name == "after":
			page[name] = value
			continue
		case slices.ContainsFunc(t.input, func(i input) bool { return strings.TrimRight(i.name, "!") == name }):
			filter[name] = value
			continue
		}
		time, op := strings.TrimSuffix(name, "From"), "$gte"
		if time == name {
			time, op = strings.TrimSuffix(name, "To"), "$lte"
		}
		bounds, _ := filter[time].(map[string]any)
		if bounds == nil {
			bounds = map[string]any{}
		}
		bounds[op] = value
		filter[time] = bounds
	}
	return map[string]any{"filter": filter, "page": page}
}
