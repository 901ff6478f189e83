//go:build integration

package cluster

import (
	"testing"
	"time"
)

// A partition moves between nodes whose clocks differ by hours. No work is lost and the skew is detected.
func TestClusterToleratesClockSkew(t *testing.T) {
	f := newTestCluster(t, 0, 1)
	f.clocks = []time.Duration{0, 2 * time.Hour, -time.Hour}
	f.add(3)
	f.startAll()
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	for len(f.nodes[0].Nodes(t.Context())) < 3 {
		<-time.After(10 * time.Millisecond)
	}
	done := 0
	for round := range 2 {
		for i := range int32(3) {
			if err := f.nodes[0].MovePartition(t.Context(), 1, i); err != nil {
				t.Fatal(err)
			}
			f.create((int(i)+1)%3, 2)
			done += completeJobs(t, f.nodes[i], 1, 10*time.Second)
			if want := 2 * (3*round + int(i) + 1); f.countInstances(int(i)) != want {
				t.Errorf("node %d finds %d instances, expected %d", i, f.countInstances(int(i)), want)
			}
			if by, _ := f.nodes[2].raft.clockSkew(); i == 1 && by < 2*time.Hour {
				t.Errorf("node 2 measures a skew of %v, want about 3 hours", by)
			}
		}
	}
	for done < 12 {
		done += completeJobs(t, f.nodes[0], 12, 10*time.Second)
	}
}
