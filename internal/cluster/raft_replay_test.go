//go:build integration

package cluster

import (
	"bytes"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster/consensus"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// Replaying the Raft log into an empty store must reproduce each node's store byte for byte, regardless of snapshots,
// leadership and restarts.
func TestLogReplayReproducesStore(t *testing.T) {
	f := newTestCluster(t, 3, 3)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	deploy(t, f.nodes[1], "testdata/paid.bpmn")
	live := func() {
		for i, c := range f.nodes {
			f.create(i, 4)
			create(t, c, "paid")
			completeJobs(t, c, 2, 0)
			mustExecute(t, c, &globaltables.ChangeUser{
				Change: globaltables.Create,
				User:   identity.User{Username: fmt.Sprintf("ada%d-%d", i, f.countInstances(i)), Password: []byte("x")},
			})
		}
	}
	live()
	f.restart(0, 1)
	live()
	f.restart(0, 0)
	live()
	for _, i := range []int{2, 1, 0} { // node 0 has the complete log and stops last
		f.stop(i)
	}
	for i, dir := range f.dirs {
		lived, replayed := dumpStore(t, filepath.Join(dir, "journal")),
			dumpStore(t, replay(t, f.dirs[0], appliedIndex(t, dir)))
		if len(lived) < 100 {
			t.Errorf("node %d: the store has %d entries only", i, len(lived))
		}
		for key, value := range lived {
			if again, there := replayed[key]; !there || !bytes.Equal(value, again) {
				t.Fatalf("node %d: %x is %x, and by the log %x", i, key, value, again)
			}
		}
		for key := range replayed {
			if _, there := lived[key]; !there && key[:2] != "\xff\xff" { // projected batches may be trimmed
				t.Fatalf("node %d: %x is there only by the log", i, key)
			}
		}
	}
}

// appliedIndex returns the last Raft index applied to a stopped node's store.
func appliedIndex(t *testing.T, dir string) uint64 {
	t.Helper()
	j, err := journal.OpenReadOnly(filepath.Join(dir, "journal"))
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	mark, err := j.Applied()
	if err != nil {
		t.Fatal(err)
	}
	return mark.Index
}

// replay applies a node's Raft log up to an index to a new store and returns its path.
func replay(t *testing.T, dir string, upTo uint64) string {
	t.Helper()
	log, err := consensus.Read(filepath.Join(dir, raftLogDir))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	store := filepath.Join(t.TempDir(), "journal")
	j, err := journal.Open(journal.Options{Dir: store, Replicated: true})
	if err != nil {
		t.Fatal(err)
	}
	if err := j.EnableReplication(nil, 3); err != nil {
		t.Fatal(err)
	}
	err = log.Each(2, func(entries []consensus.Entry) error { // entry 1 is the empty bootstrap
		for len(entries) > 0 && entries[len(entries)-1].Index > upTo {
			entries = entries[:len(entries)-1]
		}
		return applyEntries(j, entries, func(*journal.Proposal, []record.Record) error { return nil })
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := j.Close(); err != nil {
		t.Fatal(err)
	}
	return store
}

// discardLogger silences Pebble.
type discardLogger struct{}

func (discardLogger) Infof(string, ...any)  {}
func (discardLogger) Errorf(string, ...any) {}
func (discardLogger) Fatalf(format string, args ...any) {
	panic(fmt.Sprintf(format, args...))
}

// dumpStore returns all entries of a store except its random identity.
func dumpStore(t *testing.T, dir string) map[string][]byte {
	t.Helper()
	db, err := pebble.Open(dir, &pebble.Options{ReadOnly: true, ErrorIfNotExists: true, Logger: discardLogger{}})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	it, err := db.NewIter(nil)
	if err != nil {
		t.Fatal(err)
	}
	defer it.Close()
	all := map[string][]byte{}
	for it.First(); it.Valid(); it.Next() {
		if key := string(it.Key()); key != "\xff\xfe" && key != "\xff\xfd" {
			all[key] = bytes.Clone(it.Value())
		}
	}
	if err := it.Error(); err != nil {
		t.Fatal(err)
	}
	return all
}
