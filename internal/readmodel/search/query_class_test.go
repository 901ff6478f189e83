package search

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// projectLongVariable returns a view of one process instance with a variable of two million "a" characters.
func projectLongVariable(t *testing.T) *View {
	d := record.Definition{Key: 1, ID: "order"}
	return project(t, &record.ProcessInstance{Key: 10, RootKey: 10, State: "ACTIVE", Definition: d},
		&record.Variable{
			Key:             11,
			Name:            "text",
			Value:           bytes.Repeat([]byte("a"), 2_000_000),
			ProcessInstance: 10,
			ScopeKey:        10,
			DefinitionKey:   1,
			DefinitionID:    "order",
		})
}

// A backtracking matcher would need minutes for these patterns and could not be interrupted.
func TestLikeDoesNotBacktrack(t *testing.T) {
	v := projectLongVariable(t)
	for pattern, want := range map[string]int64{
		"*" + strings.Repeat("a", 980) + "b*":  0,
		"*" + strings.Repeat("a?", 490) + "b*": 0,
		"*" + strings.Repeat("a?", 490) + "a*": 1,
		strings.Repeat("a*", 490) + "b":        0,
		strings.Repeat("*?a", 300):             1,
	} {
		found, err := v.Variables(context.Background(), Query{
			Conditions: []Condition{{Field: "value", Op: Like, Values: []any{pattern}}},
		})
		if err != nil || found.Total != want {
			t.Errorf("%.9s…: %d, %v, want %d", pattern, found.Total, err, want)
		}
	}
}

// The test blocks searches while they hold a connection. Queries of a faster class must still complete.
func TestSlowSearchesDoNotExhaustConnections(t *testing.T) {
	v := projectLongVariable(t)
	eq := func(field string, value any) []Condition {
		return []Condition{{Field: field, Op: Eq, Values: []any{value}}}
	}
	for name, c := range map[string]struct {
		slow    []Condition
		reading int // the number of slow searches that get a connection
		others  []Condition
	}{
		"search during scans": {
			[]Condition{{Field: "value", Op: Like, Values: []any{"*a"}}},
			2,
			eq("processDefinitionId", "order"),
		},
		"lookup during searches": {eq("name", "text"), 4, eq("processInstanceKey", int64(10))},
	} {
		reading, release, ended := make(chan struct{}), make(chan struct{}), make(chan error)
		ctx := WithMemoryBudget(context.Background(), func(int) error {
			select {
			case reading <- struct{}{}:
				<-release
			case <-release:
			}
			return nil
		})
		const slow = 8
		for range slow {
			go func() {
				_, err := find(ctx, v, fullVariables, Query{Conditions: c.slow}, nil)
				ended <- err
			}()
		}
		for range c.reading {
			<-reading
		}
		if found, err := v.ProcessInstances(context.Background(), Query{Conditions: c.others}); err != nil ||
			found.Total != 1 {
			t.Errorf("%s: %d found, %v", name, found.Total, err)
		}
		if _, err := v.ProcessInstance(context.Background(), 10); err != nil {
			t.Errorf("%s: by key: %v", name, err)
		}
		close(release)
		for range slow {
			if err := <-ended; err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}
