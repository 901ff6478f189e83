package cluster

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/storage/disk"
)

// TestOthersDecideWhileADiskIsFull fills the disk of each node in turn, the leader's among them: its partitions go to others, which take new work, and
// come back when there is room. Where all disks are full the partitions stay with somebody, as work under way makes room when it is finished.
func TestOthersDecideWhileADiskIsFull(t *testing.T) {
	f := &testCluster{t: t, partitions: 3}
	t.TempDir() // what it removes at the end, it removes after the nodes have stopped
	t.Cleanup(func() {
		for i := range f.nodes {
			f.stop(i)
		}
	})
	f.add(3)
	taken := make([]atomic.Uint64, 3)
	for i := range taken {
		f.space = append(f.space, func() (disk.Space, error) { return disk.Space{Free: diskSize - taken[i].Load(), Total: diskSize}, nil })
	}
	f.startAll()
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	for i := range f.nodes {
		taken[i].Store(diskSize - 50<<20) // little is left, but not nothing
		f.awaitLoad(func(load []int) bool { return load[i] == 0 }, "a node whose disk is nearly full decides for partitions")
		f.create(i, 9) // a client may ask any node, that one too
		taken[i].Store(0)
		f.awaitLoad(func(load []int) bool { return load[i] == 1 }, "no partition has come back")
	}
	for i := range f.nodes {
		taken[i].Store(diskSize - 50<<20)
	}
	f.awaitLoad(func(load []int) bool { return load[0]+load[1]+load[2] == 3 }, "nobody decides where all disks are full")
	f.expectInstances(27)
}

// TestALeaderThatWasStartedAgainSparesAFullDisk: it has forgotten who asked to be spared, and is told again, although it is the leader that was told.
func TestALeaderThatWasStartedAgainSparesAFullDisk(t *testing.T) {
	f := newTestCluster(t, 0, 2)
	f.add(2) // the first votes alone, so it leads again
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

// awaitLoad waits until the nodes decide for so many partitions as is wanted, and all agree on it.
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
	f.t.Fatalf("%s: they decide for %v", otherwise, load)
}
