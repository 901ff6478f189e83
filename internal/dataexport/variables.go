package dataexport

import (
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"net/http"
)

// MaxVariables limits the variables that can be chosen as columns.
const MaxVariables = 50

// variable is an item of the variable search.
type variable struct {
	VariableKey        string
	ProcessInstanceKey string
	Name               string
	Value              string // JSON
	IsTruncated        bool
}

func (v variable) instanceKey() string { return v.ProcessInstanceKey }

// fullValue returns the value, with another request if the search has truncated it. It returns nil if the variable has
// been deleted since the search, for example by history retention.
func (v variable) fullValue(ctx context.Context, api API) (json.RawMessage, error) {
	if v.IsTruncated {
		if err := api.decode(ctx, http.MethodGet, "/variables/"+v.VariableKey, nil, &v); err != nil {
			if v.isDeleted(ctx, api) {
				return nil, nil
			}
			return nil, err
		}
	}
	return json.RawMessage(v.Value), nil
}

// isDeleted reports whether a search succeeds and no longer finds the variable.
func (v variable) isDeleted(ctx context.Context, api API) bool {
	var found struct{ Items []variable }
	q := Query{Filter: object{"variableKey": v.VariableKey}}
	return api.decode(ctx, http.MethodPost, "/variables/search", q, &found) == nil && len(found.Items) == 0
}

// processVariables returns the variables in the root scopes of instances, ordered by instance. No names means all.
func processVariables(ctx context.Context, api API, instanceKeys, names []string) iter.Seq2[[]variable, error] {
	filter := object{"processInstanceKey": object{"$in": instanceKeys}, "scopeKey": object{"$in": instanceKeys}}
	if len(names) > 0 {
		filter["name"] = object{"$in": names}
	}
	return pages[variable](ctx, api, "/variables/search", Query{filter, ascending("processInstanceKey", "name")})
}

// variableColumns holds the chosen variables of one chunk of instances.
type variableColumns struct {
	names  []string
	values map[[2]string]variable // by instance key and name
}

func loadVariableColumns(ctx context.Context, api API, instanceKeys, names []string) (variableColumns, error) {
	columns := variableColumns{names, map[[2]string]variable{}}
	if len(names) > MaxVariables {
		return columns, fmt.Errorf("expected at most %d variables, found %d", MaxVariables, len(names))
	}
	if len(names) == 0 || len(instanceKeys) == 0 {
		return columns, nil
	}
	for page, err := range processVariables(ctx, api, instanceKeys, names) {
		if err != nil {
			return columns, err
		}
		for _, v := range page {
			columns.values[[2]string{v.ProcessInstanceKey, v.Name}] = v
		}
	}
	return columns, nil
}

// cells returns one cell per name, which is empty if the instance lacks the variable.
func (c variableColumns) cells(ctx context.Context, api API, instanceKey string) (cells []string, _ error) {
	for _, name := range c.names {
		value, err := c.values[[2]string{instanceKey, name}].fullValue(ctx, api)
		if err != nil {
			return nil, err
		}
		cells = append(cells, plainText(value))
	}
	return cells, nil
}
