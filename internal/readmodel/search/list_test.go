package search

import (
	"errors"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func TestListMatchesOracle(t *testing.T) {
	type person struct{ name, team string }
	id := func(p person) string { return p.name }
	fields := ListFields[person]{"name": id, "team": func(p person) string { return p.team }}
	texts := rapid.StringMatching(`[ab*?\\]{0,4}`)
	rapid.Check(t, func(t *rapid.T) {
		people := rapid.SliceOfNDistinct(rapid.Custom(func(t *rapid.T) person {
			return person{texts.Draw(t, "name"), texts.Draw(t, "team")}
		}), 0, 12, id).Draw(t, "people")
		c := Condition{
			Field:  rapid.SampledFrom([]string{"name", "team"}).Draw(t, "field"),
			Op:     Op(rapid.IntRange(0, int(Lte)).Draw(t, "op")),
			Values: []any{texts.Draw(t, "value")},
		}
		if c.Op == Exists {
			c.Values = []any{rapid.Bool().Draw(t, "exists")}
		}
		q := Query{
			Conditions: []Condition{c},
			Sort:       []SortField{{"team", rapid.Bool().Draw(t, "desc")}},
			Page:       Page{Limit: rapid.IntRange(1, 5).Draw(t, "limit")},
		}
		want := 0
		for _, p := range people {
			if match(fields[c.Field](p), c) {
				want++
			}
		}
		var pages []person
		for {
			r, err := List(slices.Values(people), id, fields, q)
			if err != nil {
				t.Fatal(err)
			}
			if int(r.Total) != want {
				t.Fatalf("%v finds %d of %v, want %d", c, r.Total, people, want)
			}
			if len(r.Items) == 0 {
				break
			}
			if back := q; len(pages) > 0 {
				back.Page.After, back.Page.Before = "", r.Start
				before, err := List(slices.Values(people), id, fields, back)
				if err != nil || !slices.Equal(before.Items, pages[max(0, len(pages)-q.Page.Limit):]) {
					t.Fatalf("before %v come %v, %v, want the end of %v", r.Items, before.Items, err, pages)
				}
			}
			pages, q.Page.After = append(pages, r.Items...), r.End
		}
		if len(pages) != want {
			t.Fatalf("the pages have %d items, want %d", len(pages), want)
		}
	})
}

func TestListCountsWithoutItems(t *testing.T) {
	fields := ListFields[string]{"name": func(s string) string { return s }}
	r, err := List(slices.Values([]string{"a", "b"}), fields["name"], fields, Query{Page: Page{CountOnly: true}})
	if err != nil || r.Total != 2 || len(r.Items) > 0 || r.Start != "" {
		t.Errorf("%+v, %v", r, err)
	}
}

func TestListRejectsInvalidQueries(t *testing.T) {
	fields := ListFields[string]{"name": func(s string) string { return s }}
	for _, q := range []Query{
		{Conditions: []Condition{{Field: "age", Values: []any{"1"}}}},
		{Sort: []SortField{{Field: "age"}}},
		{Page: Page{After: "nonsense"}},
	} {
		_, err := List(slices.Values([]string{"a"}), fields["name"], fields, q)
		var field *FieldError
		if !errors.As(err, &field) && !errors.Is(err, ErrCursor) {
			t.Errorf("%+v: %v", q, err)
		}
	}
}

func TestListNegationExcludesItemsWithAnyMatchingValue(t *testing.T) {
	fields := ListFields[string]{"events": func(s string) string { return s }}
	items := []string{"", "a", "a" + ValueSeparator + "b", "b" + ValueSeparator + "c"}
	for _, op := range []Op{Neq, NotIn} {
		q := Query{Conditions: []Condition{{Field: "events", Op: op, Values: []any{"a"}}}, Page: Page{Limit: 10}}
		r, err := List(slices.Values(items), fields["events"], fields, q)
		if want := []string{items[0], items[3]}; err != nil || !slices.Equal(r.Items, want) {
			t.Errorf("operator %v: got %q, %v, want %q", op, r.Items, err, want)
		}
	}
}
