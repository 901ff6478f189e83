package cluster

import (
	"context"
	"log/slog"
	"net"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/storage/disk"
)

// testCluster is a multi-node cluster in one process, connected over loopback.
type testCluster struct {
	t              testing.TB
	addresses      []string
	dirs           []string
	nodes          []*Cluster
	partitions     int32
	retainLogBytes uint64
	clocks         []time.Duration              // optional clock offset per node
	ownFirst       bool                         // each node lists itself first
	rebuild        bool                         // nodes start with RebuildSearch
	log            slog.Handler                 // nil discards the log
	space          []func() (disk.Space, error) // optional disk space per node
}

func newTestCluster(t testing.TB, nodes int, partitions int32) *testCluster {
	f := &testCluster{t: t, partitions: partitions}
	t.TempDir() // registers directory cleanup first, so it runs after the nodes stop
	t.Cleanup(func() {
		for i := range f.nodes {
			f.stop(i)
		}
	})
	f.add(nodes)
	f.startAll()
	return f
}

// add allocates addresses and directories for more nodes.
func (f *testCluster) add(nodes int) {
	for range nodes {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			f.t.Fatal(err)
		}
		f.addresses, f.dirs, f.nodes = append(f.addresses, l.Addr().String()), append(f.dirs, f.t.TempDir()),
			append(f.nodes, nil)
		_ = l.Close()
	}
}

func (f *testCluster) startAll() {
	f.t.Helper()
	var starting sync.WaitGroup
	for i := range f.nodes {
		starting.Go(func() { f.start(i) })
	}
	starting.Wait()
	if f.t.Failed() {
		f.t.FailNow()
	}
}

// start opens a node, again or for the first time.
func (f *testCluster) start(i int) {
	f.t.Helper()
	c, err := f.open(i)
	if err != nil {
		f.t.Errorf("node %d: %v", i, err)
		return
	}
	f.nodes[i] = c
}

func (f *testCluster) open(i int) (*Cluster, error) {
	log := slog.New(slog.DiscardHandler)
	if os.Getenv("TUTTI_TEST_LOG") != "" {
		log = slog.New(slog.NewTextHandler(os.Stderr, nil)).With("node", i)
	}
	if f.log != nil {
		log = slog.New(f.log)
	}
	list := f.addresses
	if f.ownFirst {
		list = slices.Concat(f.addresses[i:], f.addresses[:i])
	}
	o := Options{Dir: f.dirs[i], Partitions: f.partitions, Logger: log, RebuildSearch: f.rebuild,
		Replication: &ReplicationOptions{
			Nodes:          list,
			Self:           f.addresses[i],
			Listen:         func() (net.Listener, error) { return net.Listen("tcp", f.addresses[i]) },
			FailureTimeout: 300 * time.Millisecond,
			RetainLogBytes: f.retainLogBytes,
		}}
	if f.clocks != nil {
		o.Now = func() int64 { return time.Now().Add(f.clocks[i]).UnixMilli() }
	}
	if f.space != nil {
		o.Space = f.space[i]
	}
	return Open(o)
}

func (f *testCluster) stop(i int) {
	if c := f.nodes[i]; c != nil {
		f.nodes[i] = nil
		if err := c.Close(); err != nil {
			f.t.Errorf("closing node %d: %v", i, err)
		}
	}
}

// countInstances returns the number of process instances in node i's up-to-date read model.
func (f *testCluster) countInstances(i int) (n int) {
	f.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if err := f.nodes[i].WaitVisible(ctx); err != nil {
		f.t.Fatalf("node %d cannot search: %v", i, err)
	}
	if err := f.nodes[i].Store().Readers().QueryRowContext(ctx, "SELECT count(*) FROM process_instance").Scan(
		&n); err != nil {
		f.t.Fatal(err)
	}
	return n
}

func (f *testCluster) create(i, times int) {
	f.t.Helper()
	for range times {
		create(f.t, f.nodes[i], "one-task")
	}
}

// expectInstances checks the instance count on every running node.
func (f *testCluster) expectInstances(want int) {
	f.t.Helper()
	for i, c := range f.nodes {
		if c == nil {
			continue
		}
		if n := f.countInstances(i); n != want {
			f.t.Errorf("node %d finds %d instances, expected %d", i, n, want)
		}
	}
}

func TestThreeNodesFormCluster(t *testing.T) {
	f := newTestCluster(t, 3, 3)
	deploy(t, f.nodes[2], "testdata/one-task.bpmn")
	for i := range 3 {
		f.create(i, 3)
	}
	done := 0
	for i := 0; done < 9; i = (i + 1) % 3 {
		done += completeJobs(t, f.nodes[i], 3, 10*time.Second)
	}
	f.expectInstances(9)
}
