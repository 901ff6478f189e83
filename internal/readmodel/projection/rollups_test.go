package projection

import (
	"context"
	"testing"
)

func updateAllRollups(t testing.TB, s *Store) {
	for hasMore, err := true, error(nil); hasMore; {
		if hasMore, err = s.UpdateRollups(t.Context()); err != nil {
			t.Fatal(err)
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
