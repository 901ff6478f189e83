//go:build integration

package cluster

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/storage/disk"
)

// Each node's disk fills in turn. Its partitions move away and return when space is freed. If all disks are full, the
// partitions keep a leader so that running work can finish.
func TestPartitionsMoveOffFullDisk(t *testing.T) {
	f := &testCluster{t: t, partitions: 3}
	t.TempDir() // registers directory cleanup first, so it runs after the nodes stop
	t.Cleanup(func() {
		for i := range f.nodes {
			f.stop(i)
		}
	})
	f.add(3)
	taken := make([]atomic.Uint64, 3)
	for i := range taken {
		f.space = append(f.space, func() (disk.Space, error) {
			return disk.Space{Free: diskSize - taken[i].Load(), Total: diskSize}, nil
		})
	}
	f.startAll()
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	for i := range f.nodes {
		taken[i].Store(diskSize - 50<<20) // low but not full
		f.awaitLoad(func(load []int) bool { return load[i] == 0 }, "a node whose disk is nearly full still leads partitions")
		f.create(i, 9) // the node still forwards commands
		taken[i].Store(0)
		f.awaitLoad(func(load []int) bool { return load[i] == 1 }, "no partition has come back")
	}
	for i := range f.nodes {
		taken[i].Store(diskSize - 50<<20)
	}
	f.awaitLoad(func(load []int) bool { return load[0]+load[1]+load[2] == 3 },
		"partitions have no leader when all disks are full")
	f.expectInstances(27)
}

// The draining state is not persistent, so the request must be repeated even to the same leader.
func TestDrainRequestIsRepeatedAfterLeaderRestart(t *testing.T) {
	f := newTestCluster(t, 0, 2)
	f.add(2) // node 0 is the only voter and is reelected
	for i := range f.nodes {
		f.space = append(f.space, func() (disk.Space, error) {
			return disk.Space{Free: []uint64{diskSize, 50 << 20}[i], Total: diskSize}, nil
		})
	}
	f.startAll()
	for range 2 {
		for begin, asked := time.Now(), false; !asked; <-time.After(20 * time.Millisecond) {
			leader := f.nodes[0].raft
			leader.mu.Lock()
			_, asked = leader.draining[f.nodes[1].raft.id]
			leader.mu.Unlock()
			if time.Since(begin) > 20*time.Second {
				t.Fatal("the leader does not know that the disk of the other node is nearly full")
			}
		}
		f.stop(0)
		f.start(0)
	}
}

// awaitLoad waits until want accepts the number of partitions that each node leads.
func (f *testCluster) awaitLoad(want func(load []int) bool, otherwise string) {
	f.t.Helper()
	var load []int
	for begin := time.Now(); time.Since(begin) < time.Minute; <-time.After(20 * time.Millisecond) {
		load = make([]int, len(f.nodes))
		for i, c := range f.nodes {
			for _, handle := range c.partitions {
				if handle.local.Load() != nil {
					load[i]++
				}
			}
		}
		if want(load) {
			return
		}
	}
	f.t.Fatalf("%s: partitions per node: %v", otherwise, load)
}
