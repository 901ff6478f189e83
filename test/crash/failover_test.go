//go:build integration

package crash

import (
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
)

func failoverURL(primary, standby *pgtest.Server) string {
	return databaseURL(primary.Address(), standby.Address()) + "&target_session_attrs=read-write"
}

// failOver replaces the primary with a standby that was stopped.
func failOver(primary, standby *pgtest.Server) {
	primary.Kill()
	standby.Restart()
	standby.Promote()
}

// hasCountedLostBatches reports whether the metrics of any node show a loss.
func (f *testCluster) hasCountedLostBatches(t *testing.T) bool {
	const metric = "\ntutti_database_lost_batches_total "
	return slices.ContainsFunc(f.nodes, func(n *node) bool {
		return !strings.Contains(n.awaitProbe(t, "prometheus", http.StatusOK, metric), metric+"0\n")
	})
}

func TestSynchronousPromotionLosesNothing(t *testing.T) {
	setUp(t)
	primary := pgtest.Start(t)
	standby := primary.StartSynchronousStandby()
	c := startCampaign(t, newTestCluster(t, failoverURL(primary, standby), 3))
	c.runRound(fault{"promotion after canceled waits", func(_ *testing.T, f *testCluster, _ *rand.Rand) {
		standby.Stop()
		for range 20 {
			f.sql.Await("(SELECT count(pg_cancel_backend(pid)) FROM pg_stat_activity WHERE wait_event = 'SyncRep') > 0")
		}
		failOver(primary, standby)
	}})
	c.finish()
	if c.cluster.hasCountedLostBatches(t) {
		t.Error("a node reports lost batches")
	}
}

func TestAsynchronousPromotionKeepsAConsistentPrefix(t *testing.T) {
	setUp(t)
	primary := pgtest.Start(t)
	standby := primary.StartStandby()
	f := newTestCluster(t, failoverURL(primary, standby), 3)
	testRewind(t, f, standby, func() {
		written := f.sql.Int("SELECT pg_current_wal_flush_lsn() - '0/0'")
		f.sql.Await("(SELECT flush_lsn - '0/0' FROM pg_stat_replication) >= $1", written)
		standby.Stop()
	}, func() { failOver(primary, standby) })
}

func TestPointInTimeRecoveryKeepsAConsistentPrefix(t *testing.T) {
	setUp(t)
	database := pgtest.Start(t, "wal_keep_size=1GB")
	database.BackUp()
	f := newTestCluster(t, databaseURL(database.Address()), 3)
	testRewind(t, f, database,
		func() { f.sql.Exec("SELECT pg_create_restore_point('target')") }, func() { database.RecoverTo("target") })
}

func (l *ledger) copyCreations() map[string]response {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maps.Clone(l.creations)
}

// testRewind calls mark under load, and later rewind, after which successor serves the data as of the mark.
func testRewind(t *testing.T, f *testCluster, successor *pgtest.Server, mark, rewind func()) {
	c, earlier := startCampaign(t, f), newLedger()
	w := c.startLoad(earlier)
	w.awaitProgress(t)
	w.awaitProgress(t)
	beforeMark := earlier.copyCreations()
	mark()
	lost := c.startLoad(newLedger())
	lost.awaitProgress(t)
	lost.awaitProgress(t)
	afterMark := lost.l.copyCreations()
	rewind()
	f.sql = pgtest.Connect(t, successor.URL())
	f.sql.Await("(SELECT count(*) FROM tutti.node WHERE incarnation = tutti.incarnation()) = 3")
	f.repair(t)
	_, _ = w.finish(), lost.finish() // these clients may have completed a task once in each history

	keys := keysByOrder(t, c.front)
	for order, r := range beforeMark {
		if r == acknowledged && keys[order] == "" {
			t.Errorf("%s was acknowledged before the recovery point and is gone", order)
		}
	}
	for order, r := range afterMark {
		if r == acknowledged && keys[order] != "" {
			t.Errorf("%s was created after the recovery point and still exists", order)
		}
	}
	if !f.hasCountedLostBatches(t) {
		t.Error("no node reports lost batches")
	}

	// All instances must finish, so no message between partitions may be missing or dropped as a duplicate.
	c.runRound(fault{"no further fault", func(*testing.T, *testCluster, *rand.Rand) {}})
	c.finish()
	for order, key := range keysByOrder(t, c.front) {
		for _, l := range []*ledger{earlier, lost.l} {
			if e := l.instances[key]; e != nil && e.order != "" && e.order != order {
				t.Errorf("the key %s was issued for both %s and %s", key, e.order, order)
			}
		}
	}
}
