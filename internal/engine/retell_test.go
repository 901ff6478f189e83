package engine_test

import (
	"bytes"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// TestWhatLivesIsRetoldAsItWasTold compares, in the midst of many simulations, what the read model was told of everything that lives
// with what Retell makes of the state: the same, and nothing more or less.
func TestWhatLivesIsRetoldAsItWasTold(t *testing.T) {
	compared := 0
	for seed := uint64(1); seed <= 60 && !t.Failed(); seed++ {
		s := newSimulation(seed)
		s.deploy()
		for range 40 {
			s.step()
			compared += compareRetold(t, seed, s.w)
		}
	}
	if compared < 1000 {
		t.Errorf("only %d records were compared", compared)
	}
}

func compareRetold(t *testing.T, seed uint64, w *world) int {
	t.Helper()
	retold := map[entityID]record.Record{}
	for _, p := range w.parts {
		err := commands.NewEngine(*p.e.Options()).Reemit(p.tx(), func(records []record.Record) error {
			for _, r := range records {
				retold[entityID{r.Kind(), r.RecordKey()}] = r
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for id, r := range retold {
		if snapshot := w.readModel[id]; snapshot == nil || !bytes.Equal(shown(r), shown(snapshot)) {
			t.Errorf("seed %d: told\n%T %+v, retold\n%+v", seed, snapshot, snapshot, r)
			return 0
		}
	}
	for id, r := range w.readModel {
		deleted := w.readModel[entityID{record.KindDeletion, id.key}] != nil
		if retold[id] == nil && !deleted && alive(r) {
			t.Errorf("seed %d: not retold: %T %+v", seed, r, r)
			return 0
		}
	}
	return len(retold)
}

// shown is what searches see of a record. That a worker took a job, or may take it again, they are not told.
func shown(r record.Record) []byte {
	if j, ok := r.(*record.Job); ok {
		seen := *j
		seen.Worker, seen.Deadline, seen.RetryAt, seen.Activated, seen.Withheld = "", 0, 0, false, false
		r = &seen
	}
	return codec.Encode(r)
}

func alive(r record.Record) bool {
	switch r := r.(type) {
	case *record.ProcessInstance:
		return r.EndedAt == 0
	case *record.ElementInstance:
		return r.EndedAt == 0
	case *record.Job:
		return r.EndedAt == 0
	case *record.UserTask:
		return r.CompletedAt == 0
	case *record.Incident:
		return r.ResolvedAt == 0
	case *record.MessageSubscription:
		return r.State == "CREATED"
	case *record.ProcessDefinition:
		return r.State != engine.StateDeleted
	case *record.ClusterVariable:
		return true
	}
	return false
}
