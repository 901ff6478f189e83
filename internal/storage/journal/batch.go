package journal

import (
	"sync"

	"github.com/cockroachdb/pebble/v2"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Batch is one transaction of one partition. One goroutine uses it until Apply; another may call Wait.
type Batch struct {
	j        *Journal
	b        *pebble.Batch
	appended <-chan error // the result of the append to the database; nil unless the journal is a cache
}

var _ state.KV = (*Batch)(nil)

// Begin starts a batch.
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

// entryBuffer is scratch space for encoding a log entry. A larger entry allocates its own memory.
type entryBuffer [256 << 10]byte

var entryBuffers = sync.Pool{New: func() any { return new(entryBuffer) }}

// Apply appends the batch's log entry and makes its writes visible without waiting for the disk. The caller must then
// call Wait.
func (b *Batch) Apply(partition int32, position, timeMillis int64, records []record.Record) error {
	buffer := entryBuffers.Get().(*entryBuffer)
	defer entryBuffers.Put(buffer)
	value := appendEntry(buffer[:0], timeMillis, records)
	if b.j.writer != nil {
		return b.applyToCache(value)
	}
	if err := b.b.Set(logKey(partition, position), value, nil); err != nil {
		return &state.StorageError{Op: "write", Err: err}
	}
	if err := b.j.db.ApplyNoSyncWait(b.b, pebble.Sync); err != nil {
		return &state.StorageError{Op: "apply", Err: oneLine(err)}
	}
	return nil
}

// Wait blocks until the batch is durable. After an error the store is unusable. For a cache, the error is ErrFenced or
// ErrOutcomeUnknown.
func (b *Batch) Wait() error {
	if b.appended != nil {
		return <-b.appended
	}
	if err := b.b.SyncWait(); err != nil {
		return &state.StorageError{Op: "sync", Err: oneLine(err)}
	}
	return b.b.Close()
}

// Discard drops a batch that was not applied.
func (b *Batch) Discard() { _ = b.b.Close() }
