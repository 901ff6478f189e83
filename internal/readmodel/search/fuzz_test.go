package search

import (
	"context"
	"errors"
	"testing"

	"pgregory.net/rapid"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// FuzzCursor checks that every input either fails with ErrCursor or survives a round trip.
func FuzzCursor(f *testing.F) {
	o, err := processInstances.order([]SortField{{"state", false}, {"endDate", true}})
	if err != nil {
		f.Fatal(err)
	}
	f.Add(o.encode(cursor{[]any{"ACTIVE", nil}, 7}))
	f.Add(o.encode(cursor{[]any{nil, int64(5)}, -7}))
	f.Add("W10=")
	f.Fuzz(func(t *testing.T, text string) {
		c, err := o.decode(text)
		if err != nil {
			if !errors.Is(err, ErrCursor) {
				t.Fatalf("%v does not wrap ErrCursor", err)
			}
			return
		}
		again, err := o.decode(o.encode(c))
		if err != nil || again.key != c.key || len(again.values) != len(c.values) || again.values[0] != c.values[0] ||
			again.values[1] != c.values[1] {
			t.Fatalf("%+v reads back as %+v, %v", c, again, err)
		}
	})
}

// FuzzFilter checks that no query causes an error other than a FieldError or ErrCursor.
func FuzzFilter(f *testing.F) {
	w := newDataset(1, 10)
	r := project(f, w.records()...)
	f.Add("processDefinitionId", "v", uint8(Like), "a*", int64(0), true, "state", "")
	f.Add("variables", "order", uint8(Eq), "1", int64(0), false, "processDefinitionKey", "W10=")
	f.Add("tags", "", uint8(In), "'; DROP TABLE text; --", int64(1), false, "startDate", "")
	f.Fuzz(func(t *testing.T, field, name string, op uint8, text string, number int64, flag bool, sort, after string) {
		for _, values := range [][]any{{text}, {number}, {flag}, {text, text}, nil} {
			conditions := []Condition{{Field: field, Name: name, Op: Op(op), Values: values}}
			q := Query{
				Conditions: conditions,
				Or:         [][]Condition{conditions, nil},
				Sort:       []SortField{{sort, flag}},
				Page:       Page{After: after, Limit: 3},
			}
			for _, err := range []error{
				searchError(r, processInstances, q), searchError(r, userTasks, q), searchError(r, jobs, q),
				searchError(r, variables, q), searchError(r, elementInstances, q),
			} {
				var wrong *FieldError
				if err != nil && !errors.As(err, &wrong) && !errors.Is(err, ErrCursor) {
					t.Fatalf("%+v: %v", q, err)
				}
			}
		}
	})
}

func searchError[T any](r *View, e *entity[T], q Query) error {
	_, err := find(context.Background(), r, e, q, nil)
	return err
}

// FuzzLike compares the SQL for $like with the reference implementation.
func FuzzLike(f *testing.F) {
	f.Add(`a*b?\*[`, "axb")
	f.Add(`\`, `\`)
	r := project(f, &record.Job{Key: 1, Worker: "x"})
	f.Fuzz(func(t *testing.T, pattern, text string) {
		if len(pattern) > 12 || len(text) > 30 || !isValidString(pattern) || !isValidString(text) {
			return // the reference is slow, and the API rejects invalid strings
		}
		checkLike(t, r, pattern, text)
	})
}

// The alphabet is small, so that many patterns match.
func TestLikeMatchesReference(t *testing.T) {
	r := project(t, &record.Job{Key: 1, Worker: "x"})
	patterns, texts := rapid.StringMatching(`[abä*?\\\[]{0,9}`), rapid.StringMatching(`([abä*?\\\[]{0,9}|[ab]{0,14})`)
	rapid.Check(t, func(t *rapid.T) { checkLike(t, r, patterns.Draw(t, "pattern"), texts.Draw(t, "text")) })
}

func checkLike(t interface{ Fatalf(string, ...any) }, r *View, pattern, text string) {
	b, got := builder{args: []any{text}}, false
	writeLike(&b, "text.value", pattern)
	if err := r.reader.store.Readers().QueryRow("WITH text(value) AS (SELECT ?) SELECT "+b.String()+" FROM text",
		b.args...).Scan(&got); err != nil {
		t.Fatalf("%q like %q: %v", text, pattern, err)
	}
	if want := like([]rune(text), []rune(pattern)); got != want {
		t.Fatalf("%q like %q (%s): %v, want %v", text, pattern, b.String(), got, want)
	}
}

func isValidString(s string) bool {
	for _, r := range s {
		if r == 0xFFFD || r == 0 {
			return false
		}
	}
	return true
}
