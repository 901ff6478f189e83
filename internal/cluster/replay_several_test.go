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

// TestTheLogLeadsToTheSameStore replays what the nodes have agreed on into an empty store, up to where each node was when it ended. That must be the
// node's own store, byte for byte: whether it founded the cluster, came by a copy, decided or followed, and was restarted meanwhile.
func TestTheLogLeadsToTheSameStore(t *testing.T) {
	f := newFleet(t, 3, 3)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	deploy(t, f.nodes[1], "testdata/paid.bpmn")
	live := func() {
		for i, c := range f.nodes {
			f.create(i, 4)
			create(t, c, "paid")
			work(t, c, 2, 0)
			do(t, c, &globaltables.ChangeUser{Change: globaltables.Create, User: identity.User{Username: fmt.Sprintf("ada%d-%d", i, f.total(i)), Password: []byte("x")}})
		}
	}
	live()
	f.restart(0, 1)
	live()
	f.restart(0, 0)
	live()
	for _, i := range []int{2, 1, 0} { // the founder, whose log has everything, is the last
		f.stop(i)
	}
	for i, dir := range f.dirs {
		lived, replayed := stored(t, filepath.Join(dir, "journal")), stored(t, replay(t, f.dirs[0], reached(t, dir)))
		if len(lived) < 100 {
			t.Errorf("node %d: the store has %d entries only", i, len(lived))
		}
		for key, value := range lived {
			if again, there := replayed[key]; !there || !bytes.Equal(value, again) {
				t.Fatalf("node %d: %x is %x, and by the log %x", i, key, value, again)
			}
		}
		for key := range replayed {
			if _, there := lived[key]; !there && key[:2] != "\xff\xff" { // what the read model has seen is forgotten there
				t.Fatalf("node %d: %x is there only by the log", i, key)
			}
		}
	}
}

// reached is how far the log had come into a node's store.
func reached(t *testing.T, dir string) uint64 {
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

// replay makes a store of a node's log, up to an entry.
func replay(t *testing.T, dir string, upTo uint64) string {
	t.Helper()
	log, err := consensus.Read(filepath.Join(dir, logFolder))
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
	err = log.Each(2, func(entries []consensus.Entry) error { // the first is the cluster's founding, which nothing came before
		for len(entries) > 0 && entries[len(entries)-1].Index > upTo {
			entries = entries[:len(entries)-1]
		}
		return commit(j, entries, func(*journal.Proposal, []record.Record) error { return nil })
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := j.Close(); err != nil {
		t.Fatal(err)
	}
	return store
}

// silent is what Pebble may say to.
type silent struct{}

func (silent) Infof(string, ...any)  {}
func (silent) Errorf(string, ...any) {}
func (silent) Fatalf(format string, args ...any) {
	panic(fmt.Sprintf(format, args...))
}

// stored is everything in a store but its name, which is made by chance.
func stored(t *testing.T, dir string) map[string][]byte {
	t.Helper()
	db, err := pebble.Open(dir, &pebble.Options{ReadOnly: true, ErrorIfNotExists: true, Logger: silent{}})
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
