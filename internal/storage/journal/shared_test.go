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

// wire is a log of no machines: what is proposed lies there until the test lets nodes have it.
type wire struct {
	proposed [][]byte
	deaf     bool
}

func (w *wire) Propose(p []byte) error {
	if w.deaf {
		return errors.New("nobody leads")
	}
	w.proposed = append(w.proposed, p)
	return nil
}

// entries are the proposals as the log would give them, from an index on.
func (w *wire) entries(from int) (out []Committed) {
	for i, p := range w.proposed[from:] {
		out = append(out, Committed{Index: uint64(from + i + 1), Term: 1, Data: p})
	}
	return out
}

func node(t *testing.T, fs vfs.FS, w *wire) *Journal {
	t.Helper()
	j, err := Open(Options{Dir: "journal", FS: fs, Shared: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = j.Close() })
	if err := j.Share(w, 2); err != nil {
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

func own(t *testing.T, w *wire, nodes []*Journal, partition int32, node uint64, epoch int64) {
	t.Helper()
	p := Proposal{Kind: OfOwner, Partition: partition, Node: node, Epoch: epoch}
	at := len(w.proposed)
	w.proposed = append(w.proposed, p.Encode())
	for _, j := range nodes {
		commitFrom(t, j, w, at)
	}
}

func commitFrom(t *testing.T, j *Journal, w *wire, from int) (told []*Proposal) {
	t.Helper()
	err := j.Commit(w.entries(from), func(p *Proposal, records []record.Record) error {
		if p.Kind == OfBatch && len(records) != 1 {
			t.Errorf("a batch tells the read model %d records", len(records))
		}
		told = append(told, p)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return told
}

func decide(t *testing.T, w *Writer, position int64, change func(*state.Tx)) *Batch {
	t.Helper()
	b, err := w.Begin()
	if err != nil {
		t.Fatal(err)
	}
	tx := state.NewTx(b, w.partition)
	change(tx)
	tx.SetMeta(&state.Meta{Position: position})
	if err := b.Apply(w.partition, position, 1000, []record.Record{&record.Variable{Key: position, Name: "v"}}); err != nil {
		t.Fatal(err)
	}
	return b
}

func variable(v string) func(*state.Tx) {
	return func(tx *state.Tx) { tx.PutVariable(7, v, &state.Variable{Key: 1, Value: []byte(v)}) }
}

func TestTheNextBatchSeesWhatIsUnderWayAndTheStoreWhatCounts(t *testing.T) {
	w := &wire{}
	a, b := node(t, vfs.NewMem(), w), node(t, vfs.NewMem(), w)
	own(t, w, []*Journal{a, b}, 1, 1, 0)
	hand := a.Writer(1, 1)
	defer hand.Close()
	first := decide(t, hand, 1, variable("first"))
	second := decide(t, hand, 2, func(tx *state.Tx) {
		if tx.Variable(7, "first") == nil {
			t.Error("a batch does not see the one before")
		}
		variable("second")(tx)
	})
	thrown, err := hand.Begin()
	if err != nil {
		t.Fatal(err)
	}
	variable("thrown away")(state.NewTx(thrown, 1))
	thrown.Discard()
	third := decide(t, hand, 3, func(tx *state.Tx) {
		if tx.Variable(7, "first") == nil || tx.Variable(7, "second") == nil || tx.Variable(7, "thrown away") != nil {
			t.Error("a batch sees something else than the closed ones before it")
		}
		tx.DeleteVariables(7)
		variable("second")(tx)
	})
	a.View(1, func(tx *state.Tx) {
		if tx.Variable(7, "first") != nil {
			t.Error("the store has what nobody has agreed to")
		}
	})
	for _, j := range []*Journal{a, b} {
		if told := commitFrom(t, j, w, 1); len(told) != 3 {
			t.Errorf("%d batches counted, expected 3", len(told))
		}
		j.View(1, func(tx *state.Tx) {
			if tx.Variable(7, "first") != nil || tx.Variable(7, "second") == nil || tx.Variable(7, "thrown away") != nil {
				t.Error("the store has something else than what was decided")
			}
		})
	}
	if err := errors.Join(first.Wait(), second.Wait(), third.Wait()); err != nil {
		t.Error(err)
	}
	if !maps.Equal(content(t, a), content(t, b)) {
		t.Error("the stores are not alike")
	}
}

func TestABatchOfWhoWasDeposedCountsNowhere(t *testing.T) {
	w := &wire{}
	a, b := node(t, vfs.NewMem(), w), node(t, vfs.NewMem(), w)
	both := []*Journal{a, b}
	own(t, w, both, 1, 1, 0)
	old := a.Writer(1, 1)
	defer old.Close()
	lost := decide(t, old, 1, variable("old"))
	late := w.proposed[1]
	w.proposed = w.proposed[:1] // its proposal comes after the change of owner
	own(t, w, both, 1, 2, 1)
	w.proposed = append(w.proposed, late)
	next := b.Writer(1, 2)
	defer next.Close()
	won := decide(t, next, 1, variable("new"))
	w.proposed = append(w.proposed, w.proposed[3]) // and one comes twice
	for _, j := range both {
		if told := commitFrom(t, j, w, 2); len(told) != 1 || told[0].Epoch != 2 {
			t.Errorf("counted: %+v", told)
		}
	}
	if err := lost.Wait(); !errors.Is(err, ErrDeposed) {
		t.Errorf("the old owner is told %v", err)
	}
	if err := won.Wait(); err != nil {
		t.Error(err)
	}
	if _, err := old.Begin(); !errors.Is(err, ErrDeposed) || !old.Deposed() {
		t.Errorf("the old owner goes on: %v", err)
	}
	if !maps.Equal(content(t, a), content(t, b)) {
		t.Error("the stores are not alike")
	}
}

// TestABatchThatCountedBeforeTheOwnerChanged comes together with the change, as for a node that stood still for a while.
func TestABatchThatCountedBeforeTheOwnerChanged(t *testing.T) {
	w := &wire{}
	a := node(t, vfs.NewMem(), w)
	own(t, w, []*Journal{a}, 1, 1, 0)
	hand := a.Writer(1, 1)
	defer hand.Close()
	counted := decide(t, hand, 1, variable("counted"))
	next := Proposal{Kind: OfOwner, Partition: 1, Node: 2, Epoch: 1}
	w.proposed = append(w.proposed, next.Encode())
	late := decide(t, hand, 2, variable("late"))
	commitFrom(t, a, w, 1)
	if err := counted.Wait(); err != nil {
		t.Errorf("a batch that counts ends with %v", err)
	}
	if err := late.Wait(); !errors.Is(err, ErrDeposed) {
		t.Errorf("a batch that does not count ends with %v", err)
	}
}

func TestWhatIsNotHeardOfIsProposedAgain(t *testing.T) {
	w := &wire{}
	a := node(t, vfs.NewMem(), w)
	own(t, w, []*Journal{a}, 1, 1, 0)
	hand := a.Writer(1, 1)
	defer hand.Close()
	w.deaf = true
	first, second := decide(t, hand, 1, variable("a")), decide(t, hand, 2, variable("b"))
	w.deaf = false
	a.Repeat(0)
	if told := commitFrom(t, a, w, 1); len(told) != 2 {
		t.Errorf("%d batches counted, expected 2", len(told))
	}
	if err := errors.Join(first.Wait(), second.Wait()); err != nil {
		t.Error(err)
	}
}

// TestAfterACrashTheLogGivesTheRest loses what the store had not written out.
func TestAfterACrashTheLogGivesTheRest(t *testing.T) {
	w, disk := &wire{}, vfs.NewCrashableMem()
	a := node(t, disk, w)
	own(t, w, []*Journal{a}, 1, 1, 0)
	hand := a.Writer(1, 1)
	defer hand.Close()
	decide(t, hand, 1, variable("kept"))
	commitFrom(t, a, w, 1)
	if err := a.Flush(); err != nil {
		t.Fatal(err)
	}
	decide(t, hand, 2, variable("given again"))
	commitFrom(t, a, w, 2)
	if durable, err := a.Durable(); err != nil || durable.Index != 2 {
		t.Errorf("durable is %+v, %v; expected index 2", durable, err)
	}
	b := node(t, disk.CrashClone(vfs.CrashCloneCfg{}), w)
	mark, err := b.Mark()
	if err != nil || mark.Index != 2 {
		t.Fatalf("after the crash the store is at %+v, %v", mark, err)
	}
	if b.Owner(1) != (Owner{Node: 1, Epoch: 1}) {
		t.Errorf("the owner is %+v", b.Owner(1))
	}
	commitFrom(t, b, w, 0)
	if !maps.Equal(content(t, a), content(t, b)) {
		t.Error("the stores are not alike")
	}
}

func TestRowsAreTheSameOnAllNodes(t *testing.T) {
	w := &wire{}
	a := node(t, vfs.NewMem(), w)
	for _, p := range []Proposal{{Kind: OfRow, Name: "node/1", Note: []byte("here")}, {Kind: OfRow, Name: "node/2", Note: []byte("there")}, {Kind: OfRow, Name: "node/1"}, {Kind: OfWord, Name: "said"}} {
		w.proposed = append(w.proposed, p.Encode())
	}
	if told := commitFrom(t, a, w, 0); len(told) != 4 || told[3].Name != "said" {
		t.Errorf("told: %v", told)
	}
	rows := map[string]string{}
	if err := a.Rows("node/", func(name string, value []byte) { rows[name] = string(value) }); err != nil {
		t.Fatal(err)
	}
	if !maps.Equal(rows, map[string]string{"node/2": "there"}) {
		t.Errorf("rows: %v", rows)
	}
}

// TestOneOfSeveralWhoChangeARowWins, on all nodes the same, however the entries arrive.
func TestOneOfSeveralWhoChangeARowWins(t *testing.T) {
	w := &wire{}
	atOnce, oneByOne := node(t, vfs.NewMem(), w), node(t, vfs.NewMem(), w)
	for _, p := range []Proposal{
		{Kind: OfSwap, Name: "document/1", Note: []byte("first")},
		{Kind: OfSwap, Name: "document/1", Note: []byte("second")},
		{Kind: OfSwap, Name: "document/1", Before: []byte("first"), Note: []byte("third")},
		{Kind: OfSwap, Name: "document/1", Before: []byte("first")},
		{Kind: OfSwap, Name: "document/2", Note: []byte("other")},
		{Kind: OfSwap, Name: "document/2", Before: []byte("other")},
	} {
		w.proposed = append(w.proposed, p.Encode())
		for _, p := range commitFrom(t, oneByOne, w, len(w.proposed)-1) {
			if string(p.Note) == "second" {
				t.Error("a change counts that was made for another value")
			}
		}
	}
	if told := commitFrom(t, atOnce, w, 0); len(told) != 4 {
		t.Errorf("%d changes count, expected 4", len(told))
	}
	for _, j := range []*Journal{atOnce, oneByOne} {
		one, err := j.Row("document/1")
		two, err2 := j.Row("document/2")
		if string(one) != "third" || two != nil || err != nil || err2 != nil {
			t.Errorf("the rows are %q and %q; %v, %v", one, two, err, err2)
		}
	}
}
