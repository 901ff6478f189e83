package state

import (
	"bytes"
	"hash/maphash"
	"slices"
)

// writeBuffer is a KV that delays writes to another KV until flush. It writes only the last value of each key, in key
// order, because the store inserts sorted keys faster.
type writeBuffer struct {
	store  KV
	limit  int             // in bytes
	writes []bufferedWrite // one per key
	byHash map[uint64]int  // hash of a key → index in writes
	data   []byte          // backs the keys and values of writes
}

type bufferedWrite struct {
	key, value        []byte
	isDeletion        bool
	isAbsentFromStore bool // if true, a deletion need not reach the store
}

// A writeBuffer flushes itself before it exceeds these limits.
const (
	maxBufferedWrites = 256
	maxBufferedBytes  = 128 << 10
)

var keyHashSeed = maphash.MakeSeed()

// Get implements KV.
func (b *writeBuffer) Get(key []byte, read func([]byte)) bool {
	i, ok := b.byHash[maphash.Bytes(keyHashSeed, key)]
	switch {
	case !ok || !bytes.Equal(b.writes[i].key, key):
		return b.store.Get(key, read)
	case b.writes[i].isDeletion:
		return false
	}
	read(b.writes[i].value)
	return true
}

// Set implements KV.
func (b *writeBuffer) Set(key, value []byte) { b.add(bufferedWrite{key: key, value: value}) }

// insert is Set for a key that is known not to exist. If the key is deleted before the next flush, the store sees
// neither write.
func (b *writeBuffer) insert(key, value []byte) {
	b.add(bufferedWrite{key: key, value: value, isAbsentFromStore: true})
}

// Delete implements KV.
func (b *writeBuffer) Delete(key []byte) { b.add(bufferedWrite{key: key, isDeletion: true}) }

// Scan implements KV. It flushes first if a buffered key is in the range.
func (b *writeBuffer) Scan(lower, upper []byte, visit func(key, value []byte) bool) {
	for i := range b.writes {
		if key := b.writes[i].key; bytes.Compare(lower, key) <= 0 && (upper == nil || bytes.Compare(key, upper) < 0) {
			b.flush()
			break
		}
	}
	b.store.Scan(lower, upper, visit)
}

func (b *writeBuffer) add(w bufferedWrite) {
	size := len(w.key) + len(w.value)
	if len(b.writes) == maxBufferedWrites || len(b.data)+size > b.limit {
		b.flush()
	}
	hash := maphash.Bytes(keyHashSeed, w.key)
	switch i, ok := b.byHash[hash]; {
	case size > b.limit || ok && !bytes.Equal(b.writes[i].key, w.key): // too large, or a hash collision
		w.applyTo(b.store)
	case ok:
		b.writes[i].value, b.writes[i].isDeletion = b.clone(w.value), w.isDeletion
	default:
		w.key, w.value = b.clone(w.key), b.clone(w.value)
		b.byHash[hash] = len(b.writes)
		b.writes = append(b.writes, w)
	}
}

// clone returns a copy of data that is valid until the next flush.
func (b *writeBuffer) clone(data []byte) []byte {
	b.data = append(b.data, data...)
	return b.data[len(b.data)-len(data):]
}

// flush writes the buffered keys to the store and empties the buffer.
func (b *writeBuffer) flush() {
	slices.SortFunc(b.writes, func(x, y bufferedWrite) int { return bytes.Compare(x.key, y.key) })
	for i := range b.writes {
		b.writes[i].applyTo(b.store)
	}
	clear(b.byHash)
	b.writes, b.data = b.writes[:0], b.data[:0]
}

func (w *bufferedWrite) applyTo(store KV) {
	switch {
	case !w.isDeletion:
		store.Set(w.key, w.value)
	case !w.isAbsentFromStore:
		store.Delete(w.key)
	}
}
