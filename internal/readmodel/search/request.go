package search

import (
	"encoding/json"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/jsontext"
)

// FromRequest converts an API search request to a Query.
func FromRequest(r contract.SearchRequest) Query {
	page := r.Paging()
	q := Query{
		Page: Page{
			Limit:     int(page.Limit),
			From:      int(page.From.Value()),
			After:     page.After.Value(),
			Before:    page.Before.Value(),
			CountOnly: page.CountOnly,
		},
	}
	for _, s := range r.Sorting() {
		q.Sort = append(q.Sort, SortField{s.Field, s.Desc})
	}
	for _, c := range r.Conditions() {
		if c.Op == contract.OpOr {
			for _, group := range c.Any {
				q.Or = append(q.Or, fromConditions(group))
			}
			continue
		}
		q.Conditions = append(q.Conditions, fromCondition(c)...)
	}
	if keys := instanceKeysOf(q.Or); len(keys) > 0 {
		q.Conditions, q.Or = append(q.Conditions, Condition{Field: "processInstanceKey", Op: In, Values: keys}), nil
	}
	return q
}

// instanceKeysOf returns the keys if each alternative only selects one process instance. That is the API's way to list
// instances in a search of elements, and as $in it uses the index.
func instanceKeysOf(alternatives [][]Condition) (keys []any) {
	for _, group := range alternatives {
		if len(group) != 1 || group[0].Field != "processInstanceKey" || group[0].Op != Eq {
			return nil
		}
		keys = append(keys, group[0].Values...)
	}
	return keys
}

func fromConditions(conditions []contract.Condition) (out []Condition) {
	for _, c := range conditions {
		out = append(out, fromCondition(c)...)
	}
	return out
}

var opByContractOp = map[contract.Op]Op{
	contract.OpEq:     Eq,
	contract.OpNeq:    Neq,
	contract.OpExists: Exists,
	contract.OpIn:     In,
	contract.OpNotIn:  NotIn,
	contract.OpLike:   Like,
	contract.OpGt:     Gt,
	contract.OpGte:    Gte,
	contract.OpLt:     Lt,
	contract.OpLte:    Lte,
	contract.OpHasAll: Eq,
}

// fromCondition converts an API condition. A variable filter yields one condition per operator.
func fromCondition(c contract.Condition) []Condition {
	if c.Op == contract.OpVariable {
		values := fromConditions(c.All)
		for i := range values {
			values[i].Field, values[i].Name = c.Field, c.Name
			normalizeJSONValues(values[i])
		}
		if len(values) == 0 { // the variable only has to exist
			values = []Condition{{Field: c.Field, Name: c.Name, Op: Exists, Values: []any{true}}}
		}
		return values
	}
	if c.Field == "isLatestVersion" && !c.Values[0].Flag { // an option, and false turns it off
		return nil
	}
	out := Condition{Field: c.Field, Op: opByContractOp[c.Op]}
	if c.Op == contract.OpExists {
		out.Values = []any{c.Exists}
	}
	for _, v := range c.Values {
		switch v.Kind {
		case contract.Text:
			out.Values = append(out.Values, v.Text)
		case contract.Number:
			out.Values = append(out.Values, v.Number)
		case contract.Time:
			out.Values = append(out.Values, v.Time)
		case contract.Flag:
			out.Values = append(out.Values, v.Flag)
		}
	}
	if c.Field == "value" { // of a variable or a cluster variable
		normalizeJSONValues(out)
	}
	return []Condition{out}
}

// normalizeJSONValues rewrites the operands of a condition on a variable's value to the spelling in which variables are
// stored. Patterns and text that is not JSON stay unchanged.
func normalizeJSONValues(c Condition) {
	for i, v := range c.Values {
		if text, ok := v.(string); ok && c.Op != Like && json.Valid([]byte(text)) {
			c.Values[i] = string(jsontext.Normalize([]byte(text)))
		}
	}
}
