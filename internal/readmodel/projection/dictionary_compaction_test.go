package projection

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// Each job has a unique type, and most jobs expire. After reopening, the unused types must be gone and each remaining
// job must still have its type.
func TestOpenDeletesUnusedStrings(t *testing.T) {
	requireSQLite(t)
	many := stringCompactionThreshold
	stringCompactionThreshold = 100
	defer func() { stringCompactionThreshold = many }()
	dir := t.TempDir()
	s := open(t, Options{Dir: dir})
	const jobs, left = 300, 20
	for i := int64(1); i <= jobs; i++ {
		created, completed := oneTaskInstance(firstKey + 100*i)
		completed[2].(*record.ProcessInstance).EndedAt = i
		for _, r := range append(created, completed...) {
			if j, ok := r.(*record.Job); ok {
				j.Type = fmt.Sprint("order-", i)
			}
		}
		feed(t, s, 1, i, append(created, completed...)...)
	}
	wait(t, s, 1, jobs)
	if removed, err := s.DeleteExpired(t.Context(), jobs-left+1); err != nil || removed != jobs-left {
		t.Fatal(removed, err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	s = open(t, Options{Dir: dir})
	if words := count(t, s, "SELECT count(*) FROM text"); words > 3*left {
		t.Errorf("%d strings are kept for %d jobs", words, left)
	}
	right := fmt.Sprintf("SELECT count(*) FROM job j JOIN text w ON w.id = j.type WHERE w.value = 'order-' || "+
		"((j.process_instance - %d) / 100)", firstKey)
	if n := count(t, s, right); n != left {
		t.Errorf("%d jobs have their own type, want %d", n, left)
	}
	created, _ := oneTaskInstance(firstKey + 100*(jobs+1))
	feed(t, s, 1, jobs+1, created...)
	wait(t, s, 1, jobs+1)
	if numbers, words := count(t, s, "SELECT max(id) FROM text"),
		count(t, s, "SELECT count(*) FROM text"); numbers != words {
		t.Errorf("%d strings have numbers up to %d", words, numbers)
	}
}
