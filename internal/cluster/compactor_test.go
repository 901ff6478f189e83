//go:build integration

package cluster

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/replica"
	"github.com/tutti-io/tutti/internal/stream"
)

// digestState returns a hash of all keys and values of a replica.
func digestState(r *replica.Replica) string {
	sum, batch := sha256.New(), r.Journal().Begin()
	defer batch.Discard()
	batch.Scan(nil, nil, func(key, value []byte) bool {
		fmt.Fprintf(sum, "%q=%q\n", key, value)
		return true
	})
	return fmt.Sprintf("%x", sum.Sum(nil))
}

// workPastSnapshots repeats work until the compactor has had the chance to trim the batches of its first call.
func (f singlePartition) workPastSnapshots(work func()) {
	work()
	check(f.t, f.leader.WaitVisible(f.t.Context()))
	for _, passed := range []string{"SELECT last FROM tutti.heads()", "SELECT min(position) FROM tutti.snapshot"} {
		position := f.sql.Int(passed)
		eventually(f.t, "two newer snapshots exist", func() bool {
			work()
			return f.sql.Int("SELECT count(*) FROM tutti.snapshot WHERE position > $1", position) == 2
		})
	}
}

func TestDatabaseLoadedStateEqualsTheLeaders(t *testing.T) {
	t.Parallel()
	f := newSinglePartition(t, func(o *Options) { o.Database.SnapshotBytes = 1 })
	f.workPastSnapshots(func() {
		create(t, f.leader, "one-task")
		create(t, f.leader, "one-task")
		completeJobs(t, f.leader, 1, 0)
	})
	if f.sql.Int("SELECT min(first) FROM tutti.log") == 0 {
		t.Error("the log was not trimmed")
	}
	completeJobs(t, f.leader, 2, 0)
	f.leader.localPartition(1).SetPaused(true)
	loaded, err := f.leader.member.loadReplica(t.Context(), 1)
	check(t, err)
	defer loaded.Close()
	if got, want := digestState(loaded), digestState(f.leader.member.leaders.get(1).replica); got != want {
		t.Errorf("the loaded state has the digest %s, and the leader's %s", got, want)
	}
}

func TestDatabaseFollowerReloadsAfterTrimming(t *testing.T) {
	t.Parallel()
	f := newSinglePartition(t, func(o *Options) { o.Database.SnapshotBytes = 1 })
	lagging := newFollower(f.leader.member) // no renewal makes this one catch up
	defer lagging.close()
	check(t, lagging.catchUp(t.Context()))
	f.workPastSnapshots(func() { create(t, f.leader, "one-task") })
	check(t, f.leader.WaitVisible(t.Context()))
	check(t, f.leader.member.session.Log.Trim(t.Context(), 1, math.MaxInt64))
	head := f.sql.Int("SELECT last FROM tutti.heads()")
	eventually(t, "the follower has caught up", func() bool { return lagging.waitFor(t.Context(), head) == nil })
	if got := lagging.position.Load(); got < head || f.leader.member.ended.Err() != nil {
		t.Errorf("the follower is at %d of %d: %v", got, head, f.leader.DatabaseErr())
	}
}

type sinkFunc func([]stream.Event) (int, error)

func (f sinkFunc) Export(_ context.Context, events []stream.Event) (int, error) { return f(events) }

func exportTo(sink sinkFunc) func(*Options) {
	return func(o *Options) {
		o.Database.SnapshotBytes = 1
		o.Exporters = []*stream.Exporter{{
			Name: "test", Sink: sink, Kinds: math.MaxUint64, Accepts: func(record.Event) bool { return true },
			MaxBacklogBytes: 1 << 30,
		}}
	}
}

func TestDatabaseNextLeaderExportsTheBacklogOfADeadSink(t *testing.T) {
	t.Parallel()
	f := newSinglePartition(t, exportTo(func([]stream.Event) (int, error) { return 0, errors.New("dead") }))
	var keys []int64
	f.workPastSnapshots(func() { keys = append(keys, create(t, f.leader, "one-task")) })
	var exported sync.Map
	f.configure = exportTo(func(events []stream.Event) (int, error) {
		for _, e := range events {
			if e.Gap != nil {
				t.Errorf("the events at %+v are lost", *e.Gap)
			} else {
				exported.Store(e.Entity.RecordKey(), true)
			}
		}
		return len(events), nil
	})
	successor := f.start()
	f.fail(f.leader)
	eventually(t, "the other node has taken over", successor.LeadsFirstPartition)
	keys = append(keys, create(t, successor, "one-task"))
	eventually(t, "all instances are exported", func() bool {
		return t.Failed() || !slices.ContainsFunc(keys, func(key int64) bool {
			_, found := exported.Load(key)
			return !found
		})
	})
}
