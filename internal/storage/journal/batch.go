package journal

import (
	"encoding/binary"

	"github.com/cockroachdb/pebble/v2"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Batch is one transaction of one partition. One goroutine uses it until Apply; another may call Wait.
type Batch struct {
	j       *Journal
	b       *pebble.Batch
	w       *Writer // nil without replication
	payload []byte
	pending *pending
}

var _ state.KV = (*Batch)(nil)

// Begin starts a local batch, which is not replicated.
func (j *Journal) Begin() *Batch { return &Batch{j: j, b: j.db.NewIndexedBatch()} }

// Get implements state.KV.
func (b *Batch) Get(key []byte, read func([]byte)) bool {
	v, closer, err := b.b.Get(key)
	if err == pebble.ErrNotFound {
		return false
	}
	if err != nil {
		panic(&state.StorageError{Op: "read", Err: b.j.readError("the state", err)})
	}
	read(v)
	if err := closer.Close(); err != nil {
		panic(&state.StorageError{Op: "read", Err: b.j.readError("the state", err)})
	}
	return true
}

// Set implements state.KV.
func (b *Batch) Set(key, value []byte) {
	if err := b.b.Set(key, value, nil); err != nil {
		panic(&state.StorageError{Op: "write", Err: err})
	}
}

// Delete implements state.KV.
func (b *Batch) Delete(key []byte) {
	if err := b.b.Delete(key, nil); err != nil {
		panic(&state.StorageError{Op: "delete", Err: err})
	}
}

// Scan implements state.KV. The iterator sees the batch as it is now, so visit may write.
func (b *Batch) Scan(lower, upper []byte, visit func(key, value []byte) bool) {
	it, err := b.b.NewIter(&pebble.IterOptions{LowerBound: lower, UpperBound: upper})
	if err != nil {
		panic(&state.StorageError{Op: "scan", Err: b.j.readError("the state", err)})
	}
	defer func() {
		if err := it.Close(); err != nil {
			panic(&state.StorageError{Op: "scan", Err: b.j.readError("the state", err)})
		}
	}()
	for it.First(); it.Valid(); it.Next() {
		if !visit(it.Key(), it.Value()) {
			return
		}
	}
}

// Size returns the current size of the batch in bytes.
func (b *Batch) Size() int {
	if b.w != nil {
		return b.b.Len() - b.w.proposedBytes
	}
	return b.b.Len()
}

// SetPayload attaches data that is delivered to all nodes with the batch. It is ignored without replication.
func (b *Batch) SetPayload(payload []byte) { b.payload = payload }

// Apply appends the batch's log entry and makes its writes visible without waiting for the disk. The caller must then
// call Wait.
func (b *Batch) Apply(partition int32, position, timeMillis int64, records []record.Record) error {
	size := 8
	value := make([]byte, 8, size+len(records)*256)
	binary.BigEndian.PutUint64(value, uint64(timeMillis))
	for _, r := range records {
		value = record.Append(value, r)
	}
	if b.w != nil {
		return b.w.apply(b, position, value, records)
	}
	if err := b.b.Set(logKey(partition, position), value, nil); err != nil {
		return &state.StorageError{Op: "write", Err: err}
	}
	if err := b.j.db.ApplyNoSyncWait(b.b, pebble.Sync); err != nil {
		return &state.StorageError{Op: "apply", Err: oneLine(err)}
	}
	return nil
}

// Wait blocks until the batch is durable. ErrFenced means that the batch was discarded, and ErrLeft that its outcome is
// unknown. After any other error the store is unusable.
func (b *Batch) Wait() error {
	if b.w != nil {
		return <-b.pending.done
	}
	if err := b.b.SyncWait(); err != nil {
		return &state.StorageError{Op: "sync", Err: oneLine(err)}
	}
	return b.b.Close()
}

// Discard drops a batch that was not applied.
func (b *Batch) Discard() {
	if b.w != nil {
		b.w.stale = b.w.stale || b.b.Len() > b.w.proposedBytes
		return
	}
	_ = b.b.Close()
}
