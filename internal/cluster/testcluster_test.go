//go:build integration

package cluster

import (
	"context"
	"log/slog"
	"net"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/transport"
	"github.com/tutti-io/tutti/internal/postgres"
	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/internal/readmodel/search"
	"github.com/tutti-io/tutti/internal/service"
)

// testCluster is a cluster on PostgreSQL whose nodes run in the test's process.
type testCluster struct {
	t          testing.TB
	url        string
	partitions int32
	nodes      []*Cluster
	configure  func(*Options) // optional; applies to nodes that start later
}

// newTestCluster returns a balanced cluster. Its lease is so long that a slow machine causes no takeover.
func newTestCluster(t testing.TB, nodes int, partitions int32) *testCluster {
	f := &testCluster{t: t, url: pgtest.URL(t), partitions: partitions}
	for range nodes {
		f.start()
	}
	return f
}

func listenOnLoopback() (Transport, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	return transport.New(l, l.Addr().String()), nil
}

// start adds a node and waits until it leads its share.
func (f *testCluster) start() *Cluster {
	f.t.Helper()
	log := slog.New(slog.NewTextHandler(f.t.Output(), nil)).With("node", len(f.nodes))
	db, err := postgres.Open(postgres.Options{URL: f.url, Logger: log})
	check(f.t, err)
	f.t.Cleanup(db.Close)
	o := Options{
		Dir: f.t.TempDir(), Partitions: f.partitions, Logger: log,
		Database: &DatabaseOptions{Database: db, Listen: listenOnLoopback, Lease: 20 * time.Second},
	}
	if f.configure != nil {
		f.configure(&o)
	}
	c, err := Open(o)
	check(f.t, err)
	f.t.Cleanup(func() { check(f.t, c.Close()) })
	f.nodes = append(f.nodes, c)
	check(f.t, c.Rebalance(f.t.Context()))
	eventually(f.t, "all partitions have leaders", c.member.hasAllLeaders)
	return c
}

// fail stops a node without a handover and removes it, as its peers do when its lease has expired.
func (f *testCluster) fail(c *Cluster) {
	c.member.appender.Close()
	c.member.stopPartitions()
	check(f.t, c.Close())
	for _, other := range f.nodes {
		other.member.heartbeat.renewals.Trigger()
	}
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func eventually(t testing.TB, description string, condition func() bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for !condition() {
		if !service.Sleep(ctx, pollInterval) {
			t.Fatalf("timed out waiting until %s", description)
		}
	}
}

// expectInstances checks the number of process instances in a state that a search on c finds.
func expectInstances(t testing.TB, c *Cluster, state string, want int) {
	t.Helper()
	check(t, c.WaitVisible(t.Context()))
	found, err := search.NewReader(c.Store(), 0).For(search.FullAccess()).ProcessInstances(t.Context(), search.Query{
		Conditions: []search.Condition{{Field: "state", Op: search.Eq, Values: []any{state}}},
		Page:       search.Page{Limit: 1},
	})
	if err != nil || int(found.Total) != want {
		t.Fatalf("found %d %s instances, want %d: %v", found.Total, state, want, err)
	}
}
