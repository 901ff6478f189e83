package consensus

import (
	"encoding/binary"

	"github.com/cockroachdb/pebble/v2"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// outline is what the store knows of its entries without reading them. Slices are never written in place, as readers
// may have them.
type outline struct {
	start   *raftpb.SnapshotMetadata // what came before the first entry
	last    uint64
	terms   []termRun // in order; the entries from one's index to the next one's have its term
	changes []uint64  // in order: the entries that change the members
}

type termRun struct{ from, term uint64 }

// restart forgets all entries: the log goes on behind a state that came by another way.
func (o *outline) restart(w *writer, at *raftpb.SnapshotMetadata) {
	for _, kind := range []byte{keyEntry, keyTerm, keyMembers} {
		w.deleteRange([]byte{kind}, []byte{kind + 1})
	}
	w.setMessage(keyStart, at)
	*o = outline{start: at, last: at.GetIndex()}
}

// append adds entries. What was there from the first one's index on goes, all of it: a log that kept some would have
// entries of a deposed leader behind those of its successor.
func (o *outline) append(w *writer, entries []*raftpb.Entry) {
	if len(entries) == 0 {
		return
	}
	if first := entries[0].GetIndex(); first <= o.last {
		o.cut(w, first)
	}
	for _, e := range entries {
		i := e.GetIndex()
		if n := len(o.terms); n == 0 || o.terms[n-1].term != e.GetTerm() {
			o.terms = append(o.terms, termRun{i, e.GetTerm()})
			w.set(key(keyTerm, i), binary.BigEndian.AppendUint64(nil, e.GetTerm()))
		}
		if e.GetType() != raftpb.EntryNormal {
			o.changes = append(o.changes, i)
			w.set(key(keyMembers, i), nil)
		}
		w.entry(e)
		o.last = i
	}
}

func (o *outline) cut(w *writer, from uint64) {
	for _, kind := range []byte{keyEntry, keyTerm, keyMembers} {
		w.deleteRange(key(kind, from), []byte{kind + 1})
	}
	for n := len(o.terms); n > 0 && o.terms[n-1].from >= from; n-- {
		o.terms = o.terms[: n-1 : n-1]
	}
	for n := len(o.changes); n > 0 && o.changes[n-1] >= from; n-- {
		o.changes = o.changes[: n-1 : n-1]
	}
	o.last = from - 1
}

// writer fills a batch and keeps the first error.
type writer struct {
	b   *pebble.Batch
	err error
}

func (w *writer) set(k, v []byte) {
	if w.err == nil {
		w.err = w.b.Set(k, v, nil)
	}
}

func (w *writer) setMessage(kind byte, m proto.Message) {
	v, err := proto.Marshal(m)
	if w.err == nil {
		w.err = err
	}
	w.set([]byte{kind}, v)
}

func (w *writer) entry(e *raftpb.Entry) {
	d := w.b.SetDeferred(9, 1+len(e.GetData()))
	d.Key[0] = keyEntry
	binary.BigEndian.PutUint64(d.Key[1:], e.GetIndex())
	d.Value[0] = byte(e.GetType())
	copy(d.Value[1:], e.GetData())
	if err := d.Finish(); w.err == nil {
		w.err = err
	}
}

func (w *writer) deleteRange(from, to []byte) {
	if w.err == nil {
		w.err = w.b.DeleteRange(from, to, nil)
	}
}

func (w *writer) commit(mode *pebble.WriteOptions) error {
	if w.err != nil || w.b.Empty() {
		return w.err
	}
	return w.b.Commit(mode)
}
