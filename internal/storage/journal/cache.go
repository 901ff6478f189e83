package journal

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// Memory limits of the caches of one node.
const (
	cacheWriteBufferBytes = 2 << 20
	sharedBlockCacheBytes = 80 << 20 // includes the write buffers
)

// BlockCache is the memory that the partition caches of a node share.
type BlockCache struct{ blocks *pebble.Cache }

// NewBlockCache returns an empty block cache. The caller must close it.
func NewBlockCache() *BlockCache { return &BlockCache{pebble.NewCache(sharedBlockCacheBytes)} }

// Close frees the memory once all journals that use it are closed.
func (c *BlockCache) Close() { c.blocks.Unref() }

// Replayed describes the batches that Replay has applied.
type Replayed struct {
	Time int64 // execution time of the last batch in Unix milliseconds; 0 if there was none
	// IdentityChanges lists the changes of users, sessions and permissions in order. A deleted row has its last value.
	IdentityChanges []state.Row
	IsIncomplete    bool // IdentityChanges lacks changes, so the table must be read again
}

// maxIdentityChanges bounds Replayed.IdentityChanges.
const maxIdentityChanges = 256

// Replay applies the state changes of a row's batches after a position, and updates result. It returns ErrLogGap if
// the next batch is missing.
func (j *Journal) Replay(row *Row, after int64, result *Replayed) error {
	identityPrefix := state.Identity.KeyPrefix(row.Partition)
	return row.eachBatch(after, func(position int64, logged loggedBatch) error {
		if len(logged.writes) == 0 { // see EachRow
			return fmt.Errorf("%w: position %d was imported without its state changes", ErrLogGap, position)
		}
		result.Time = int64(binary.BigEndian.Uint64(logged.entry))
		j.writtenBytes.Add(int64(len(logged.writes)))
		b := j.db.NewBatch()
		if err := b.SetRepr(logged.writes); err != nil {
			return err
		}
		result.IsIncomplete = result.IsIncomplete || !j.addIdentityChanges(b, identityPrefix, result)
		return errors.Join(j.db.Apply(b, pebble.NoSync), b.Close())
	})
}

// addIdentityChanges adds the changes of a batch that is not applied yet, and reports whether it has added all.
func (j *Journal) addIdentityChanges(b *pebble.Batch, prefix []byte, to *Replayed) bool {
	for writes := b.Reader(); len(to.IdentityChanges) < maxIdentityChanges; {
		kind, key, value, hasMore, err := writes.Next()
		if !hasMore {
			return err == nil
		}
		id, isIdentity := bytes.CutPrefix(key, prefix)
		if !isIdentity {
			continue
		}
		row := state.Row{ID: bytes.Clone(id), Value: bytes.Clone(value), Deleted: kind != pebble.InternalKeyKindSet}
		if row.Deleted {
			wasChanged := slices.ContainsFunc(to.IdentityChanges, func(r state.Row) bool { return bytes.Equal(r.ID, id) })
			if row.Value, _ = j.get(key); row.Value == nil || wasChanged {
				return false
			}
		}
		to.IdentityChanges = append(to.IdentityChanges, row)
	}
	return false
}

// WrittenBytes returns the size of the state changes that a cache has applied or replayed since Open.
func (j *Journal) WrittenBytes() int64 { return j.writtenBytes.Load() }

// OpeningRow returns the row with which a new leader takes over a partition after head. It has a new writer id and one
// batch, which stores meta. The cache is not changed.
func (j *Journal) OpeningRow(partition int32, head RowID, timeMillis int64, meta state.Meta) Row {
	b := j.Begin()
	defer b.Discard()
	meta.Position = head.Last + 1
	state.NewTx(b, partition).SetMeta(&meta)
	content := rowContent{{entry: appendEntry(nil, timeMillis, nil), writes: b.b.Repr()}}
	return newRow(partition, head, rand.Uint64(), content)
}

// AppendTo makes the cache send all further batches to the log, on top of the committed opening row. The cache is then
// ahead of the log, and must be deleted if a batch fails.
func (j *Journal) AppendTo(a *Appender, opening *Row) {
	j.writer = &logWriter{appender: a, partition: opening.Partition, head: opening.RowID}
}

// applyToCache applies the batch without a sync and queues it for the log.
func (b *Batch) applyToCache(entry []byte) error {
	logged := loggedBatch{entry: bytes.Clone(entry), writes: bytes.Clone(b.b.Repr())}
	if err := errors.Join(b.j.db.Apply(b.b, pebble.NoSync), b.b.Close()); err != nil {
		return &state.StorageError{Op: "apply", Err: oneLine(err)}
	}
	b.j.writtenBytes.Add(int64(len(logged.writes)))
	b.appended = b.j.writer.enqueue(logged)
	return nil
}
