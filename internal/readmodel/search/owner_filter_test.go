package search

import (
	"context"
	"errors"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

func TestOwnerFilterCombinesConditions(t *testing.T) {
	var records []record.Record
	for version := range int64(3) {
		d := record.Definition{Key: 10 + version, ID: "order", Version: int32(version)}
		p := &record.ProcessInstance{
			Key:        100 + version,
			RootKey:    100 + version,
			Definition: d,
			State:      "ACTIVE",
			TenantID:   []string{"a", "a", "b"}[version],
		}
		records = append(records, p, &record.ElementInstance{
			Key:             200 + version,
			ProcessInstance: p.Key,
			DefinitionKey:   d.Key,
			DefinitionID:    d.ID,
			ElementID:       "work",
			State:           "ACTIVE",
			TenantID:        p.TenantID,
		})
	}
	v := project(t, records...)
	version := func(op Op, keys ...any) Condition {
		return Condition{Field: "processDefinitionKey", Op: op, Values: keys}
	}
	for name, c := range map[string]struct {
		conditions []Condition
		want       int64
	}{
		"one version":              {[]Condition{version(Eq, 10)}, 1},
		"two, of two tenants":      {[]Condition{version(In, 10, 12)}, 2},
		"one and another":          {[]Condition{version(Eq, 10), version(Eq, 11)}, 0},
		"two, but not one of them": {[]Condition{version(In, 10, 11), version(Neq, 11)}, 1},
		"overlapping lists":        {[]Condition{version(In, 10, 11), version(In, 11, 12)}, 1},
		"one, of another tenant": {
			[]Condition{version(Eq, 10), {Field: "tenantId", Op: Eq, Values: []any{"b"}}},
			0,
		},
		"a process of all tenants": {[]Condition{{Field: "processDefinitionId", Op: Eq, Values: []any{"order"}}}, 3},
		"duplicate process ID, one tenant": {
			[]Condition{
				{Field: "processDefinitionId", Op: In, Values: []any{"order", "order"}},
				{Field: "tenantId", Op: Eq, Values: []any{"a"}},
			},
			2,
		},
		"unknown version":            {[]Condition{version(Eq, 99)}, 0},
		"known and unknown versions": {[]Condition{version(In, 98, 10, 99)}, 1},
		"excluded unknown version":   {[]Condition{version(Neq, 99)}, 3},
		"unknown process ID":         {[]Condition{{Field: "processDefinitionId", Op: Eq, Values: []any{"none"}}}, 0},
		"excluded process ID":        {[]Condition{{Field: "processDefinitionId", Op: Neq, Values: []any{"order"}}}, 0},
		"process ID pattern, one tenant": {
			[]Condition{
				{Field: "processDefinitionId", Op: Like, Values: []any{"or*"}},
				{Field: "tenantId", Op: Neq, Values: []any{"a"}},
			},
			1,
		},
	} {
		at := append([]Condition{{Field: "elementId", Op: Eq, Values: []any{"work"}}}, c.conditions...)
		for _, page := range []Page{{}, {CountOnly: true}} {
			instances, err1 := v.ProcessInstances(context.Background(), Query{Conditions: c.conditions, Page: page})
			atElement, err2 := v.ProcessInstances(context.Background(), Query{
				Conditions: append(at, Condition{Field: "elementInstanceState", Op: Eq, Values: []any{"ACTIVE"}}),
				Page:       page,
			})
			elements, err3 := v.ElementInstances(context.Background(), Query{Conditions: at, Page: page})
			if err1 != nil || err2 != nil || err3 != nil || instances.Total != c.want || atElement.Total != c.want ||
				elements.Total != c.want {
				t.Errorf("%s, %+v: %d instances, %d at the element, %d elements, want %d; %v %v %v",
					name, page, instances.Total, atElement.Total, elements.Total, c.want, err1, err2, err3)
			}
		}
	}
}

// The caller may read every process that exists when the search is planned.
func TestProcessAddedAfterPlanningStaysHidden(t *testing.T) {
	access := FullAccess()
	access.Tenants = IDSet{Some: []string{"a"}}
	v := project(t, &record.ProcessInstance{Key: 1, TenantID: "a"}).reader.For(access)
	count, err := processInstances.countStatement(v.newPlanContext(), Query{}, nil)
	added := projection.Batch{Partition: 1, Position: 2,
		Records: []record.Record{&record.ProcessInstance{Key: 2, TenantID: "b"}}}
	if err := errors.Join(err, v.reader.store.Feed(added), v.reader.store.Wait(t.Context(), 1, 2)); err != nil {
		t.Fatal(err)
	}
	s := &snapshot{ctx: t.Context(), reader: v.reader}
	expect(t, int64(1))(s.number(count))
}
