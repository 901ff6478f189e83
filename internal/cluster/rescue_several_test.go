package cluster

import (
	"bytes"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/datadir"
)

// TestASurvivorHasWhatItHadFetched: a node was away for long, and has just fetched a copy of the others' data when all are lost but it.
func TestASurvivorHasWhatItHadFetched(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(2, 1)
	f.stop(2)
	f.create(0, 5)
	var data bytes.Buffer
	if err := f.nodes[0].writeSnapshot(t.Context(), &data); err != nil {
		t.Fatal(err)
	}
	has := f.nodes[0].raft.applied.Load()
	f.stop(0)
	f.stop(1)
	dir := filepath.Join(f.dirs[2], snapshotDir)
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	if _, err := backup.Unpack(&data, dir); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(filepath.Join(dir, backup.ManifestFile)); err != nil {
		t.Fatal(err)
	}
	if err := writeFileSync(f.dirs[2], initMarkerFile, markerJoin); err != nil {
		t.Fatal(err)
	}
	if s, err := InspectNode(f.dirs[2]); err != nil || s.Index < has {
		t.Errorf("the survivor says %+v, %v; it has fetched what there was up to entry %d", s, err, has)
	}
	if err := RecoverAsSingleNode(f.dirs[2], slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
	one := openIn(t, f.dirs[2], 1)
	defer mustClose(t, one)
	if n := completeJobs(t, one, 10, 0); n != 6 {
		t.Errorf("%d jobs are left, expected 6", n)
	}
}

// TestALostReadModelComesFromTheOthers: they still know what had finished, which this node's journal does not.
func TestALostReadModelComesFromTheOthers(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(0, 3)
	if n := completeJobs(t, f.nodes[0], 3, 0); n != 3 {
		t.Fatalf("%d jobs were done, expected 3", n)
	}
	f.countInstances(1)
	c := f.nodes[1]
	f.nodes[1] = nil
	trimAndClose(t, c)
	for _, end := range []string{"", "-wal", "-shm"} {
		_ = os.Remove(filepath.Join(f.dirs[1], "read.db"+end))
	}
	f.start(1)
	f.expectInstances(3)
}

// TestANodeThatWasKilledIsWhole: its journal is some batches older than its read model, until the log that the nodes share gives them again.
func TestANodeThatWasKilledIsWhole(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(2, 1)
	f.stop(2)
	dir, old := filepath.Join(f.dirs[2], "journal"), filepath.Join(t.TempDir(), "journal")
	replace(t, old, dir)
	f.start(2)
	f.create(2, 5)
	f.expectInstances(6)
	f.stop(2)
	replace(t, dir, old)
	if found, err := datadir.Check(t.Context(), f.dirs[2]); err != nil {
		t.Errorf("a check finds %+v, %v", found, err)
	}
	f.start(2)
	f.expectInstances(6)
}
