package journal

import (
	"errors"
	"maps"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// fakeLog collects proposals until the test commits them.
type fakeLog struct {
	proposed    [][]byte
	unavailable bool
}

func (w *fakeLog) Propose(p []byte) error {
	if w.unavailable {
		return errors.New("no leader")
	}
	w.proposed = append(w.proposed, p)
	return nil
}

// entries returns the proposals from an offset on as committed entries.
func (w *fakeLog) entries(from int) (out []Committed) {
	for i, p := range w.proposed[from:] {
		out = append(out, Committed{Index: uint64(from + i + 1), Term: 1, Data: p})
	}
	return out
}

func openReplica(t *testing.T, fs vfs.FS, w *fakeLog) *Journal {
	t.Helper()
	j, err := Open(Options{Dir: "journal", FS: fs, Replicated: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = j.Close() })
	if err := j.EnableReplication(w, 2); err != nil {
		t.Fatal(err)
	}
	return j
}

func content(t *testing.T, j *Journal) map[string]string {
	t.Helper()
	all := map[string]string{}
	it, err := j.db.NewIter(&pebble.IterOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer it.Close()
	for it.First(); it.Valid(); it.Next() {
		all[string(it.Key())] = string(it.Value())
	}
	return all
}

func setLeader(t *testing.T, w *fakeLog, nodes []*Journal, partition int32, node uint64, epoch int64) {
	t.Helper()
	p := Proposal{Kind: KindOwner, Partition: partition, Node: node, Epoch: epoch}
	at := len(w.proposed)
	w.proposed = append(w.proposed, p.Encode())
	for _, j := range nodes {
		commitFrom(t, j, w, at)
	}
}

func commitFrom(t *testing.T, j *Journal, w *fakeLog, from int) (applied []*Proposal) {
	t.Helper()
	err := j.Commit(w.entries(from), func(p *Proposal, records []record.Record) error {
		if p.Kind == KindBatch && len(records) != 1 {
			t.Errorf("batch has %d records, want 1", len(records))
		}
		applied = append(applied, p)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return applied
}

func proposeBatch(t *testing.T, w *Writer, position int64, change func(*state.Tx)) *Batch {
	t.Helper()
	b, err := w.Begin()
	if err != nil {
		t.Fatal(err)
	}
	tx := state.NewTx(b, w.partition)
	change(tx)
	tx.SetMeta(&state.Meta{Position: position})
	if err := b.Apply(w.partition, position, 1000,
		[]record.Record{&record.Variable{Key: position, Name: "v"}}); err != nil {
		t.Fatal(err)
	}
	return b
}

func variable(v string) func(*state.Tx) {
	return func(tx *state.Tx) { tx.PutVariable(7, v, &state.Variable{Key: 1, Value: []byte(v)}) }
}

func TestOnlyWriterSeesUncommittedBatches(t *testing.T) {
	w := &fakeLog{}
	a, b := openReplica(t, vfs.NewMem(), w), openReplica(t, vfs.NewMem(), w)
	setLeader(t, w, []*Journal{a, b}, 1, 1, 0)
	writer := a.Writer(1, 1)
	defer writer.Close()
	first := proposeBatch(t, writer, 1, variable("first"))
	second := proposeBatch(t, writer, 2, func(tx *state.Tx) {
		if tx.Variable(7, "first") == nil {
			t.Error("a batch does not see the one before")
		}
		variable("second")(tx)
	})
	thrown, err := writer.Begin()
	if err != nil {
		t.Fatal(err)
	}
	variable("thrown away")(state.NewTx(thrown, 1))
	thrown.Discard()
	third := proposeBatch(t, writer, 3, func(tx *state.Tx) {
		if tx.Variable(7, "first") == nil || tx.Variable(7, "second") == nil || tx.Variable(7, "thrown away") != nil {
			t.Error("a batch sees changes other than those of the applied batches")
		}
		tx.DeleteVariables(7)
		variable("second")(tx)
	})
	a.View(1, func(tx *state.Tx) {
		if tx.Variable(7, "first") != nil {
			t.Error("the store contains an uncommitted write")
		}
	})
	for _, j := range []*Journal{a, b} {
		if applied := commitFrom(t, j, w, 1); len(applied) != 3 {
			t.Errorf("%d batches applied, expected 3", len(applied))
		}
		j.View(1, func(tx *state.Tx) {
			if tx.Variable(7, "first") != nil || tx.Variable(7, "second") == nil || tx.Variable(7, "thrown away") != nil {
				t.Error("the store does not match the committed batches")
			}
		})
	}
	if err := errors.Join(first.Wait(), second.Wait(), third.Wait()); err != nil {
		t.Error(err)
	}
	if !maps.Equal(content(t, a), content(t, b)) {
		t.Error("the stores differ")
	}
}

func TestFencedBatchIsDiscarded(t *testing.T) {
	w := &fakeLog{}
	a, b := openReplica(t, vfs.NewMem(), w), openReplica(t, vfs.NewMem(), w)
	both := []*Journal{a, b}
	setLeader(t, w, both, 1, 1, 0)
	old := a.Writer(1, 1)
	defer old.Close()
	lost := proposeBatch(t, old, 1, variable("old"))
	late := w.proposed[1]
	w.proposed = w.proposed[:1] // delay the proposal until after the leader change
	setLeader(t, w, both, 1, 2, 1)
	w.proposed = append(w.proposed, late)
	next := b.Writer(1, 2)
	defer next.Close()
	won := proposeBatch(t, next, 1, variable("new"))
	w.proposed = append(w.proposed, w.proposed[3]) // a duplicate
	for _, j := range both {
		if applied := commitFrom(t, j, w, 2); len(applied) != 1 || applied[0].Epoch != 2 {
			t.Errorf("counted: %+v", applied)
		}
	}
	if err := lost.Wait(); !errors.Is(err, ErrFenced) {
		t.Errorf("the old leader got %v, want ErrFenced", err)
	}
	if err := won.Wait(); err != nil {
		t.Error(err)
	}
	if _, err := old.Begin(); !errors.Is(err, ErrFenced) || !old.IsFenced() {
		t.Errorf("the old leader is not fenced: %v", err)
	}
	if !maps.Equal(content(t, a), content(t, b)) {
		t.Error("the stores differ")
	}
}

// The batch and the leader change arrive in one Commit, as on a node that was paused.
func TestBatchCommittedBeforeLeaderChange(t *testing.T) {
	w := &fakeLog{}
	a := openReplica(t, vfs.NewMem(), w)
	setLeader(t, w, []*Journal{a}, 1, 1, 0)
	writer := a.Writer(1, 1)
	defer writer.Close()
	counted := proposeBatch(t, writer, 1, variable("counted"))
	next := Proposal{Kind: KindOwner, Partition: 1, Node: 2, Epoch: 1}
	w.proposed = append(w.proposed, next.Encode())
	late := proposeBatch(t, writer, 2, variable("late"))
	commitFrom(t, a, w, 1)
	if err := counted.Wait(); err != nil {
		t.Errorf("the committed batch failed with %v", err)
	}
	if err := late.Wait(); !errors.Is(err, ErrFenced) {
		t.Errorf("want ErrFenced for the late batch, got %v", err)
	}
}

func TestRetryPending(t *testing.T) {
	w := &fakeLog{}
	a := openReplica(t, vfs.NewMem(), w)
	setLeader(t, w, []*Journal{a}, 1, 1, 0)
	writer := a.Writer(1, 1)
	defer writer.Close()
	w.unavailable = true
	first, second := proposeBatch(t, writer, 1, variable("a")), proposeBatch(t, writer, 2, variable("b"))
	w.unavailable = false
	a.RetryPending(0)
	if applied := commitFrom(t, a, w, 1); len(applied) != 2 {
		t.Errorf("%d batches applied, expected 2", len(applied))
	}
	if err := errors.Join(first.Wait(), second.Wait()); err != nil {
		t.Error(err)
	}
}

func TestReplayAfterCrash(t *testing.T) {
	w, disk := &fakeLog{}, vfs.NewCrashableMem()
	a := openReplica(t, disk, w)
	setLeader(t, w, []*Journal{a}, 1, 1, 0)
	writer := a.Writer(1, 1)
	defer writer.Close()
	proposeBatch(t, writer, 1, variable("kept"))
	commitFrom(t, a, w, 1)
	if err := a.Flush(); err != nil {
		t.Fatal(err)
	}
	proposeBatch(t, writer, 2, variable("given again"))
	commitFrom(t, a, w, 2)
	if durable, err := a.Durable(); err != nil || durable.Index != 2 {
		t.Errorf("durable is %+v, %v; expected index 2", durable, err)
	}
	b := openReplica(t, disk.CrashClone(vfs.CrashCloneCfg{}), w)
	mark, err := b.Applied()
	if err != nil || mark.Index != 2 {
		t.Fatalf("after the crash the store is at %+v, %v", mark, err)
	}
	if b.Owner(1) != (Owner{Node: 1, Epoch: 1}) {
		t.Errorf("the owner is %+v", b.Owner(1))
	}
	commitFrom(t, b, w, 0)
	if !maps.Equal(content(t, a), content(t, b)) {
		t.Error("the stores differ")
	}
}

func TestRowsAreTheSameOnAllNodes(t *testing.T) {
	w := &fakeLog{}
	a := openReplica(t, vfs.NewMem(), w)
	for _, p := range []Proposal{
		{Kind: KindRow, Name: "node/1", Payload: []byte("here")},
		{Kind: KindRow, Name: "node/2", Payload: []byte("there")},
		{Kind: KindRow, Name: "node/1"},
		{Kind: KindBroadcast, Name: "said"},
	} {
		w.proposed = append(w.proposed, p.Encode())
	}
	if applied := commitFrom(t, a, w, 0); len(applied) != 4 || applied[3].Name != "said" {
		t.Errorf("applied: %v", applied)
	}
	rows := map[string]string{}
	if err := a.Rows("node/", func(name string, value []byte) { rows[name] = string(value) }); err != nil {
		t.Fatal(err)
	}
	if !maps.Equal(rows, map[string]string{"node/2": "there"}) {
		t.Errorf("rows: %v", rows)
	}
}

func TestCompareAndSwap(t *testing.T) {
	w := &fakeLog{}
	atOnce, oneByOne := openReplica(t, vfs.NewMem(), w), openReplica(t, vfs.NewMem(), w)
	for _, p := range []Proposal{
		{Kind: KindCompareAndSwap, Name: "document/1", Payload: []byte("first")},
		{Kind: KindCompareAndSwap, Name: "document/1", Payload: []byte("second")},
		{Kind: KindCompareAndSwap, Name: "document/1", Before: []byte("first"), Payload: []byte("third")},
		{Kind: KindCompareAndSwap, Name: "document/1", Before: []byte("first")},
		{Kind: KindCompareAndSwap, Name: "document/2", Payload: []byte("other")},
		{Kind: KindCompareAndSwap, Name: "document/2", Before: []byte("other")},
	} {
		w.proposed = append(w.proposed, p.Encode())
		for _, p := range commitFrom(t, oneByOne, w, len(w.proposed)-1) {
			if string(p.Payload) == "second" {
				t.Error("a swap was applied despite a wrong expected value")
			}
		}
	}
	if applied := commitFrom(t, atOnce, w, 0); len(applied) != 4 {
		t.Errorf("%d changes count, expected 4", len(applied))
	}
	for _, j := range []*Journal{atOnce, oneByOne} {
		one, err := j.Row("document/1")
		two, err2 := j.Row("document/2")
		if string(one) != "third" || two != nil || err != nil || err2 != nil {
			t.Errorf("the rows are %q and %q; %v, %v", one, two, err, err2)
		}
	}
}
