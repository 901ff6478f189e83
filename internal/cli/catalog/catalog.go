// Package catalog is the table of the API's operations with what each takes: the parameters of its path and query, the members of its
// body, and of a search what it can be asked for and sorted by. It is for those who put requests together by name, as the command
// line does of flags; programs have package client, which has a type for everything.
//
// The table is generated from api/openapi.json (tools/apigen) and made of constants, so that a program which holds it starts as fast as one
// that does not. Operations that take files are not in it.
package catalog

import "strings"

// Operation is an operation of the API.
type Operation struct {
	ID, Method string
	Path       string // below /v2, with {names}
	Summary    string
	Query      []Member // of the address
	Body       []Member // of the JSON sent, but for what a search has
	Filter     []Member // of a search
	Sort       []string // by what a search can be sorted
	Paged      bool     // it answers in pages
}

// Kind is what a member's value is.
type Kind uint8

// The kinds of values.
const (
	Text Kind = iota
	Number
	Flag // true or false
	Time
	JSON // an object, a list of such, or any value
)

// Member is something that an operation takes by name.
type Member struct {
	Name     string
	Kind     Kind
	Doc      string
	Choices  []string // that a Text has
	List     bool     // of several values
	Filter   bool     // takes operators beside a value
	Like     bool     // of which one is a pattern
	Required bool
	Within   string // the member of the body that it is a member of, or empty
}

// ByID finds an operation, or returns nil.
func ByID(id string) *Operation {
	for i := range operations {
		if operations[i].ID == id {
			return &operations[i]
		}
	}
	return nil
}

// Params are the names in the path, in their order.
func (o *Operation) Params() (names []string) {
	for _, part := range strings.Split(o.Path, "/") {
		if name, ok := strings.CutPrefix(part, "{"); ok {
			names = append(names, strings.TrimSuffix(name, "}"))
		}
	}
	return names
}
