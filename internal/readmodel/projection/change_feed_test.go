package projection

import (
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
)

func TestChangeFeedReportsWritesAndDeletions(t *testing.T) {
	s := open(t, Options{Linger: -1})
	start := s.Positions()
	created, completed := oneTaskInstance(firstKey + 100)
	feed(t, s, 1, 1, created...)
	wait(t, s, 1, 1)
	feed(t, s, 2, 1, &record.Deletion{Of: record.KindJob, Key: firstKey + 105},
		&record.Deletion{Of: record.KindJob, Key: 7})
	wait(t, s, 2, 1)
	into := make([]Change, 100)
	n, upTo, lost := s.Changes(start, into)
	if n != len(created)+1 || lost || upTo[1] != 1 || upTo[2] != 1 {
		t.Fatalf("%d changes up to %v, lost %v", n, upTo, lost)
	}
	if first := into[0]; first.Kind != record.KindProcessInstance || first.Key != firstKey+100 ||
		first.Instance != first.Key || s.Dictionary().Process(int64(first.Process)) != (Process{"<default>", "order"}) {
		t.Errorf("the first change is %+v", first)
	}
	if job := (Change{
		Kind:     record.KindJob,
		Process:  into[0].Process,
		Key:      firstKey + 105,
		Instance: firstKey + 100,
	}); !slices.Contains(into[:n], job) {
		t.Errorf("there is no %+v in %+v", job, into[:n])
	}
	gone := Change{
		Kind:     record.KindJob,
		Deleted:  true,
		Process:  into[0].Process,
		Key:      firstKey + 105,
		Instance: firstKey + 100,
	}
	if last := into[n-1]; last != gone { // deleting a missing row is not reported
		t.Errorf("the last change is %+v, want %+v", last, gone)
	}
	if n, _, lost := s.Changes(upTo, into); n != 0 || lost {
		t.Errorf("nothing has changed since, but there are %d changes, lost %v", n, lost)
	}
	if n, _, lost := s.Changes(Positions{1: 1}, into); n != 1 || lost {
		t.Errorf("%d changes after those of partition 1, lost %v", n, lost)
	}
	feed(t, s, 1, 2, completed...)
	wait(t, s, 1, 2)
	if n, upTo, lost := s.Changes(start, into[:len(created)]); n != len(created) || lost || upTo[1] != 1 || upTo[2] != 0 {
		t.Errorf("buffer for one transaction: %d changes up to %v, lost %v", n, upTo, lost)
	}
	if n, upTo, lost := s.Changes(start, into[:1]); n != 0 || !lost || upTo[1] != 2 {
		t.Errorf("buffer too small: %d changes up to %v, lost %v", n, upTo, lost)
	}
}

func TestChangeFeedReportsEvictedChanges(t *testing.T) {
	s := open(t, Options{Linger: -1})
	const perBatch = 5000
	var position int64
	for range ChangeFeedCapacity/perBatch + 2 {
		batch := make([]record.Record, perBatch)
		for i := range batch {
			batch[i] = &record.Variable{Key: position*perBatch + int64(i) + 1, ProcessInstance: 1}
		}
		position++
		feed(t, s, 1, position, batch...)
	}
	wait(t, s, 1, position)
	into := make([]Change, ChangeFeedCapacity)
	if _, upTo, lost := s.Changes(nil, into); !lost || upTo[1] != position {
		t.Errorf("from the beginning: up to %v, lost %v", upTo, lost)
	}
	n, upTo, lost := s.Changes(Positions{1: position - 1}, into)
	if n != perBatch || lost || upTo[1] != position || into[0].Key != (position-1)*perBatch+1 ||
		into[n-1].Key != position*perBatch {
		t.Errorf("%d changes up to %v, lost %v", n, upTo, lost)
	}
}
