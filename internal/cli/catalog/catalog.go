// Package catalog describes the API's operations and their parameters, so that the CLI can derive commands and flags
// from them. Go programs should use the typed package client instead.
//
// tools/apigen generates the table from api/openapi.json as static data, so it adds no startup time. It omits file
// uploads.
package catalog

import "strings"

// Operation describes an API operation.
type Operation struct {
	ID, Method string
	Path       string // relative to /v2 unless it starts with /cluster/v2 or /tutti/v1, with {parameters}
	Summary    string
	Query      []Field  // query parameters
	Body       []Field  // JSON body fields, except a search's filter, sort and page
	Filter     []Field  // search filter fields
	Sort       []string // sortable fields
	Paged      bool     // the response is paginated
}

// Kind is the type of a field's value.
type Kind uint8

// Field kinds.
const (
	Text Kind = iota
	Number
	Flag // true or false
	Time
	JSON // an object, a list of objects, or any value
)

// Field describes a query parameter, body field or filter field.
type Field struct {
	Name     string
	Kind     Kind
	Doc      string
	Choices  []string // enum values
	List     bool     // the value is an array
	Filter   bool     // accepts filter operators
	Like     bool     // accepts the $like operator
	Required bool
	Within   string // name of the enclosing body field, if nested
}

// ByID returns the operation with the given ID, or nil.
func ByID(id string) *Operation {
	for i := range operations {
		if operations[i].ID == id {
			return &operations[i]
		}
	}
	return nil
}

// PathParams returns the names of the path parameters in order.
func (o *Operation) PathParams() (names []string) {
	for _, part := range strings.Split(o.Path, "/") {
		if name, ok := strings.CutPrefix(part, "{"); ok {
			names = append(names, strings.TrimSuffix(name, "}"))
		}
	}
	return names
}
