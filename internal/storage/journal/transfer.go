package journal

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"

	"github.com/cockroachdb/pebble/v2"

	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// This file converts between the journal of a data directory and the snapshots and rows in a database. Its writes are
// not atomic, so it is only for temporary copies.

// transferBytes is the size of the writes and rows in which data is copied.
const transferBytes = 1 << 20

// Edit calls edit with the state of all partitions. Writes take effect at once, so their size is not limited by memory.
func (j *Journal) Edit(edit func(state.KV) error) (err error) {
	b := j.Begin()
	defer b.Discard()
	defer j.recoverStorageError(&err)
	if err := edit(directKV{b}); err != nil {
		return err
	}
	return j.db.Flush()
}

// directKV writes to the store, and reads through a batch that stays empty.
type directKV struct{ *Batch }

func (kv directKV) Set(key, value []byte) { checkWrite(kv.j.db.Set(key, value, pebble.NoSync)) }

func (kv directKV) Delete(key []byte) { checkWrite(kv.j.db.Delete(key, pebble.NoSync)) }

func checkWrite(err error) {
	if err != nil {
		panic(&state.StorageError{Op: "write", Err: err})
	}
}

// scan visits the keys from lower (included) to upper (excluded) until visit fails.
func (j *Journal) scan(lower, upper []byte, visit func(key, value []byte) error) error {
	it, err := j.db.NewIter(&pebble.IterOptions{LowerBound: lower, UpperBound: upper})
	if err != nil {
		return err
	}
	for it.First(); it.Valid() && err == nil; it.Next() {
		err = visit(it.Key(), it.Value())
	}
	return errors.Join(err, it.Close())
}

// CopyState copies the state of a partition to another journal.
func (j *Journal) CopyState(ctx context.Context, partition int32, to *Journal) error {
	b := to.db.NewBatch()
	defer b.Close()
	prefix := func(n int32) []byte { return binary.BigEndian.AppendUint16(nil, uint16(n)) }
	err := j.scan(prefix(partition), prefix(partition+1), func(key, value []byte) error {
		if err := b.Set(key, value, nil); err != nil || b.Len() < transferBytes {
			return err
		}
		defer b.Reset()
		return errors.Join(b.Commit(pebble.NoSync), ctx.Err())
	})
	return errors.Join(err, b.Commit(pebble.NoSync))
}

// Cursors returns the positions of all consumers of a partition's log.
func (j *Journal) Cursors(partition int32) (map[string]int64, error) {
	cursors := map[string]int64{}
	return cursors, j.scan(streamKey(partition, "\x00"), streamKey(partition+1, ""), func(key, _ []byte) (err error) {
		consumer := string(key[4:])
		cursors[consumer], _, err = j.Cursor(consumer, partition)
		return err
	})
}

// EachRow visits the remaining log of a partition as rows, or a seed row at head if the log is empty. The rows have no
// state changes, so they serve only the read model and exporters.
func (j *Journal) EachRow(partition int32, head int64, visit func(Row) error) error {
	var writers Writers
	stored, err := j.get(streamKey(partition, ""))
	if err := errors.Join(err, codec.Decode(stored, &writers)); err != nil {
		return err
	}
	var batches rowContent
	size, isEmpty := 0, true
	err = j.scan(logKey(partition, 0), logKey(partition, head+1), func(key, value []byte) error {
		position := int64(binary.BigEndian.Uint64(key[4:]))
		batches, size = append(batches, loggedBatch{entry: bytes.Clone(value)}), size+len(value)
		if position < head && size < transferBytes && writers.At(position+1) == writers.At(position) {
			return nil
		}
		row := newRow(partition, RowID{Last: position - int64(len(batches))}, writers.At(position), batches)
		batches, size, isEmpty = nil, 0, false
		return visit(row)
	})
	if err != nil || !isEmpty {
		return err
	}
	return visit(Row{RowID: RowID{First: head, Last: head}, Partition: partition, Data: []byte{}})
}

// CopyLog stores the records and writers of a partition's log in a database, after a position.
func (j *Journal) CopyLog(ctx context.Context, from Log, partition int32, after int64) error {
	var writers Writers
	for row, err := range from.Read(ctx, partition, after+1) {
		if err == nil && len(row.Data) > 0 {
			err = row.eachBatch(max(after, row.First-1), func(position int64, b loggedBatch) error {
				return j.db.Set(logKey(partition, position), b.entry, pebble.NoSync)
			})
		}
		if err != nil {
			return err
		}
		if writers.At(row.First) != row.Writer {
			writers = append(writers, writerRange{row.First, row.Writer})
		}
	}
	return j.db.Set(streamKey(partition, ""), codec.Encode(&writers), pebble.NoSync)
}
