package rest

import (
	"encoding/json"
	"maps"
	"path"
	"slices"
	"sync"

	"github.com/tutti-io/tutti/api"
)

// responseSchema is the part of an OpenAPI schema that says which fields an object has.
type responseSchema struct {
	Ref          string `json:"$ref"`
	AllOf, OneOf []responseSchema
	Properties   map[string]responseSchema
	Items        *responseSchema
}

// fields returns the properties of the schema and of all its parts and alternatives.
func (s responseSchema) fields(named map[string]responseSchema) map[string]responseSchema {
	if s.Ref != "" {
		return named[path.Base(s.Ref)].fields(named)
	}
	all := map[string]responseSchema{}
	for _, part := range slices.Concat(s.AllOf, s.OneOf) {
		maps.Copy(all, part.fields(named))
	}
	maps.Copy(all, s.Properties)
	return all
}

// searchColumns returns the sorted fields of the items of each paged search in the contract, by operation ID.
var searchColumns = sync.OnceValue(func() map[string][]string {
	type operation struct {
		OperationID string
		Responses   map[string]struct {
			Content map[string]struct{ Schema responseSchema }
		}
	}
	var spec struct {
		Paths      map[string]struct{ Post operation }
		Components struct{ Schemas map[string]responseSchema }
	}
	if err := json.Unmarshal(api.OpenAPI, &spec); err != nil {
		panic(err) // the contract is embedded
	}
	columns, named := map[string][]string{}, spec.Components.Schemas
	for _, item := range spec.Paths {
		response := item.Post.Responses["200"].Content["application/json"].Schema.fields(named)
		if _, isPaged := response["page"]; isPaged && response["items"].Items != nil {
			columns[item.Post.OperationID] = slices.Sorted(maps.Keys(response["items"].Items.fields(named)))
		}
	}
	return columns
})
