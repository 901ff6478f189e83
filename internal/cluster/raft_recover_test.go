//go:build integration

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

// The only surviving node has downloaded a snapshot but not installed it.
func TestRecoveryInstallsDownloadedSnapshot(t *testing.T) {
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
		t.Errorf("got %+v, %v; want an index of at least %d", s, err, has)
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

func TestMissingReadModelIsRepairedFromPeer(t *testing.T) {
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

// After a crash the journal may be behind the read model until Raft replays the missing batches.
func TestCrashedNodeReplaysMissingBatches(t *testing.T) {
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
