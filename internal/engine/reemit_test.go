package engine_test

import (
	"bytes"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// TestReemitMatchesReadModel compares the records of active entities after each step of many simulations.
func TestReemitMatchesReadModel(t *testing.T) {
	compared, seeds := 0, uint64(60)
	if testing.Short() {
		seeds = 10
	}
	for seed := uint64(1); seed <= seeds && !t.Failed(); seed++ {
		s := newSimulation(seed)
		s.deploy()
		for range 40 {
			s.step()
			compared += compareReemitted(t, seed, s.cluster)
		}
	}
	if compared < 1000 {
		t.Errorf("only %d records were compared", compared)
	}
}

func compareReemitted(t *testing.T, seed uint64, tc *testCluster) int {
	t.Helper()
	reemitted := map[entityID]record.Record{}
	for _, p := range tc.partitions {
		err := commands.NewEngine(*p.engine.Options()).Reemit(p.state(), func(records []record.Record) error {
			for _, r := range records {
				reemitted[entityID{r.Kind(), r.RecordKey()}] = r
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for id, r := range reemitted {
		if snapshot := tc.readModel[id]; snapshot == nil || !bytes.Equal(searchableBytes(r), searchableBytes(snapshot)) {
			t.Errorf("seed %d: emitted\n%T %+v, re-emitted\n%+v", seed, snapshot, snapshot, r)
			return 0
		}
	}
	for id, r := range tc.readModel {
		deleted := tc.readModel[entityID{record.KindDeletion, id.key}] != nil
		if reemitted[id] == nil && !deleted && isActiveRecord(r) {
			t.Errorf("seed %d: not re-emitted: %T %+v", seed, r, r)
			return 0
		}
	}
	return len(reemitted)
}

// searchableBytes encodes a record without the fields of job activation, whose changes are not emitted.
func searchableBytes(r record.Record) []byte {
	if j, ok := r.(*record.Job); ok {
		seen := *j
		seen.Worker, seen.Deadline, seen.RetryAt, seen.Activated, seen.Withheld = "", 0, 0, false, false
		seen.LeaseToken = ""
		r = &seen
	}
	return codec.Encode(r)
}

func isActiveRecord(r record.Record) bool {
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
