package search

import (
	"slices"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

type request struct {
	page       contract.Page
	sort       []contract.SortField
	conditions []contract.Condition
}

func (r request) Paging() contract.Page            { return r.page }
func (r request) Sorting() []contract.SortField    { return r.sort }
func (r request) Conditions() []contract.Condition { return r.conditions }

func TestFromRequest(t *testing.T) {
	text := func(s string) []contract.Value { return []contract.Value{{Kind: contract.Text, Text: s}} }
	at := time.UnixMilli(5)
	q := FromRequest(request{
		page: contract.Page{Limit: 7, From: contract.Some(int32(3))},
		sort: []contract.SortField{{Field: "startDate", Desc: true}},
		conditions: []contract.Condition{
			{Field: "processDefinitionId", Op: contract.OpLike, Values: text("a*")},
			{Field: "endDate", Op: contract.OpExists, Exists: true},
			{Field: "startDate", Op: contract.OpGte, Values: []contract.Value{{Kind: contract.Time, Time: at}}},
			{Field: "tags", Op: contract.OpHasAll, Values: text("x")},
			{
				Field: "variables",
				Op:    contract.OpVariable,
				Name:  "v",
				All:   []contract.Condition{{Field: "value", Op: contract.OpNeq, Values: text("1")}},
			},
			{
				Field: "$or",
				Op:    contract.OpOr,
				Any: [][]contract.Condition{
					{{Field: "processInstanceKey", Op: contract.OpEq, Values: []contract.Value{{Kind: contract.Number, Number: 9}}}},
					{{Field: "hasIncident", Op: contract.OpEq, Values: []contract.Value{{Kind: contract.Flag, Flag: true}}}},
				},
			},
		},
	})
	p, err := processInstances.plan(project(t).newPlanContext(), q, nil)
	if err != nil {
		t.Fatal(err)
	}
	if p.limit != 7 || q.Page.From != 3 {
		t.Errorf("page %+v", q.Page)
	}
	want := []any{sqlite.PatternPrefix("a*"), at.UnixMilli(), "x", "v", "1", int64(9)}
	if count, err := p.count(); err != nil || !slices.Equal(count.args, want) {
		t.Errorf("parameters %v, want %v\n%s, %v", count.args, want, count.sql, err)
	}
}
