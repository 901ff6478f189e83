//go:build integration

package cluster

import "testing"

// This includes a replaced node and a reindexed node.
func TestAllNodesReportSameClusterID(t *testing.T) {
	dir := t.TempDir()
	one := openIn(t, dir, 1)
	id := one.ID()
	if err := one.Close(); err != nil {
		t.Fatal(err)
	}
	f := newTestCluster(t, 0, 1)
	f.add(3)
	f.dirs[0] = dir
	f.startAll()
	f.stop(1)
	f.dirs[1] = t.TempDir()
	f.start(1)
	f.stop(2)
	f.rebuild = true
	f.start(2)
	for i, c := range f.nodes {
		if len(id) != 32 || c.ID() != id {
			t.Errorf("node %d has the id %q, expected %q from the standalone node", i, c.ID(), id)
		}
	}
}
