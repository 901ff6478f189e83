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
	f := newFleet(t, 3, 1)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(2, 1)
	f.stop(2)
	f.create(0, 5)
	var data bytes.Buffer
	if err := f.nodes[0].copyTo(t.Context(), &data); err != nil {
		t.Fatal(err)
	}
	has := f.nodes[0].nodes.come.Load()
	f.stop(0)
	f.stop(1)
	dir := filepath.Join(f.dirs[2], arrivedFolder)
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	if _, err := backup.Unpack(&data, dir); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(filepath.Join(dir, backup.ManifestFile)); err != nil {
		t.Fatal(err)
	}
	if err := writeDown(f.dirs[2], beginFile, joining); err != nil {
		t.Fatal(err)
	}
	if s, err := Survey(f.dirs[2]); err != nil || s.Index < has {
		t.Errorf("the survivor says %+v, %v; it has fetched what there was up to entry %d", s, err, has)
	}
	if err := Alone(f.dirs[2], slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
	one := openIn(t, f.dirs[2], 1)
	defer closed(t, one)
	if n := work(t, one, 10, 0); n != 6 {
		t.Errorf("%d jobs are left, expected 6", n)
	}
}

// TestALostReadModelComesFromTheOthers: they still know what had finished, which this node's journal does not.
func TestALostReadModelComesFromTheOthers(t *testing.T) {
	f := newFleet(t, 3, 1)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(0, 3)
	if n := work(t, f.nodes[0], 3, 0); n != 3 {
		t.Fatalf("%d jobs were done, expected 3", n)
	}
	f.total(1)
	c := f.nodes[1]
	f.nodes[1] = nil
	forget(t, c)
	for _, end := range []string{"", "-wal", "-shm"} {
		_ = os.Remove(filepath.Join(f.dirs[1], "read.db"+end))
	}
	f.start(1)
	f.all(3)
}

// TestANodeThatWasKilledIsWhole: its journal is some batches older than its read model, until the log that the nodes share gives them again.
func TestANodeThatWasKilledIsWhole(t *testing.T) {
	f := newFleet(t, 3, 1)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.create(2, 1)
	f.stop(2)
	dir, old := filepath.Join(f.dirs[2], "journal"), filepath.Join(t.TempDir(), "journal")
	replace(t, old, dir)
	f.start(2)
	f.create(2, 5)
	f.all(6)
	f.stop(2)
	replace(t, dir, old)
	if found, err := datadir.Check(t.Context(), f.dirs[2]); err != nil {
		t.Errorf("a check finds %+v, %v", found, err)
	}
	f.start(2)
	f.all(6)
}
