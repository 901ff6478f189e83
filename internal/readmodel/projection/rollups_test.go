package projection

import (
	"context"
	"errors"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/analytics"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

func updateAllRollups(t testing.TB, s *Store) {
	for hasMore, err := true, error(nil); hasMore; {
		if hasMore, err = s.UpdateRollups(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
}

func TestUpgradeDiscardsRollupsOfAnOlderEncoding(t *testing.T) {
	schema := &sqlite.Schema{Columns: map[string][]string{rollupTable.Name: rollupTable.ColumnNames()}}
	for version, want := range map[int]bool{rollupFormat - 1: true, rollupFormat: false} {
		if got := slices.Contains(migrationStatements(schema, version), resetRollups); got != want {
			t.Errorf("version %d: the rollups are discarded: %t, want %t", version, got, want)
		}
	}
}

func TestRollupStaysStaleIfItChangesDuringItsUpdate(t *testing.T) {
	s := open(t, Options{})
	finishInstance := func(n int64) {
		created, completed := oneTaskInstance(firstKey + 20*n)
		feed(t, s, 1, n, append(created, completed...)...)
		wait(t, s, 1, n)
	}
	expectStale := func(want int) {
		t.Helper()
		if stale, _, err := s.computeRollups(t.Context()); err != nil || len(stale) != want {
			t.Fatalf("stale rollups: %v, %v; want %d", stale, err, want)
		}
	}
	finishInstance(1)
	stale, updated, err := s.computeRollups(t.Context())
	if err != nil || len(updated) != 1 {
		t.Fatal(updated, err)
	}
	finishInstance(2)
	for id, r := range updated {
		store := func(ctx context.Context, w *writer, _ []int64) error { return w.storeRollup(ctx, id, stale[id], r) }
		if err := s.maintain(t.Context(), store); err != nil {
			t.Fatal(err)
		}
	}
	expectStale(1)
	updateAllRollups(t, s)
	expectStale(0)
}

func TestReaderReportsTheBacklogUntilItsDefinitionHasCaughtUp(t *testing.T) {
	const blocks = rollupsPerStep + 5
	s := open(t, Options{})
	for n := int64(1); n <= blocks; n++ {
		created, completed := oneTaskInstance(firstKey + n<<BlockBits)
		feed(t, s, 1, n, append(created, completed...)...)
	}
	wait(t, s, 1, blocks)
	definition := s.Dictionary().DefinitionNumber(orderProcess.Key)
	withoutBudget := RollupReader{Store: s, Query: func(query string, args []any, visit RowVisitor) error {
		return queryOn(s.readers)(t.Context(), query, args, visit)
	}}
	catchUpAndRead := func(requested int64) (visited, remaining int) {
		for range maxCatchUpRequests + 1 { // does not block
			s.CatchUpRollups([]int64{requested})
		}
		for len(s.catchUp) > 0 {
			if err := s.serveCatchUpRequest(t.Context(), <-s.catchUp); err != nil {
				t.Fatal(err)
			}
		}
		err := withoutBudget.Each([]int64{definition}, analytics.Range{To: math.MaxInt64},
			func(*analytics.Rollup) error { visited++; return nil })
		if backlog, ok := errors.AsType[*BacklogError](err); ok {
			return 0, backlog.Remaining
		} else if err != nil {
			t.Fatal(err)
		}
		return visited, 0
	}
	visited, remaining := catchUpAndRead(definition + 1)
	if remaining != blocks {
		t.Fatalf("%d rollups are stale, want %d", remaining, blocks)
	}
	for before := remaining; remaining > 0; before = remaining {
		if visited, remaining = catchUpAndRead(definition); remaining >= before {
			t.Fatalf("no progress: %d rollups are stale", remaining)
		}
	}
	if visited != blocks {
		t.Errorf("read %d rollups, want %d", visited, blocks)
	}
}

func TestReaderGivesUpEarlyOnlyOnALargeBacklog(t *testing.T) {
	for _, c := range []struct {
		millis, done, total int
		want                bool
	}{{100, 1, 1000, false}, {300, 30, 400, false}, {300, 30, 600, true}, {4000, 1, 5, false}, {6000, 1, 5, true}} {
		elapsed := time.Duration(c.millis) * time.Millisecond
		if got := (RollupReader{Budget: 5 * time.Second}).exceedsBudget(elapsed, c.done, c.total); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}
