package state

import (
	"fmt"
	"hash/maphash"
	"slices"
	"testing"
)

// writeLog is a KV that lists the writes that it receives.
type writeLog struct {
	KV
	writes []string
}

func (l *writeLog) Set(key, value []byte) {
	l.writes = append(l.writes, fmt.Sprintf("%s=%.8s", key, value))
	l.KV.Set(key, value)
}

func (l *writeLog) Delete(key []byte) {
	l.writes = append(l.writes, "-"+string(key))
	l.KV.Delete(key)
}

func TestWriteBuffer(t *testing.T) {
	a, b, c, one, two := []byte("a"), []byte("b"), []byte("c"), []byte("1"), []byte("2")
	visitAll := func(_, _ []byte) bool { return true }
	for name, test := range map[string]struct {
		run  func(*writeBuffer)
		want []string
	}{
		"delays writes": {func(w *writeBuffer) { w.Set(a, one); w.Delete(b) }, nil},
		"sorts the last write of each key": {
			func(w *writeBuffer) {
				w.Set(c, one)
				w.Set(b, one)
				w.Delete(a)
				w.Set(c, two)
				w.Delete(b)
				w.flush()
			},
			[]string{"-a", "-b", "c=2"},
		},
		"drops a deleted insertion": {
			func(w *writeBuffer) { w.insert(a, one); w.Set(a, two); w.Delete(a); w.flush() }, nil,
		},
		"deletes a flushed insertion": {
			func(w *writeBuffer) { w.insert(a, one); w.flush(); w.Delete(a); w.flush() }, []string{"a=1", "-a"},
		},
		"keeps a deletion that precedes an insertion": {
			func(w *writeBuffer) { w.Delete(a); w.insert(a, one); w.Delete(a); w.flush() }, []string{"-a"},
		},
		"does not flush for a scan of other keys": {
			func(w *writeBuffer) { w.Set(a, one); w.Set(c, one); w.Scan(b, c, visitAll) }, nil,
		},
		"flushes for a scan without an upper bound": {
			func(w *writeBuffer) { w.Set(b, one); w.Scan(b, nil, visitAll) }, []string{"b=1"},
		},
		"writes a large value after earlier ones": {
			func(w *writeBuffer) { w.Set(a, one); w.Set(a, slices.Repeat(two, maxBufferedBytes)) },
			[]string{"a=1", "a=22222222"},
		},
		"keeps keys with the same hash apart": {
			func(w *writeBuffer) {
				w.Set(a, one)
				w.byHash[maphash.Bytes(keyHashSeed, b)] = 0
				w.Set(b, two)
				var read []byte
				w.Get(b, func(value []byte) { read = slices.Clone(value) })
				w.Set(c, read)
				w.flush()
			},
			[]string{"b=2", "a=1", "c=2"},
		},
	} {
		store := &writeLog{KV: NewMemory()}
		if test.run(&writeBuffer{limit: maxBufferedBytes, store: store, byHash: map[uint64]int{}}); !slices.Equal(store.writes, test.want) {
			t.Errorf("%s: the store received %q, want %q", name, store.writes, test.want)
		}
	}
}

func TestWriteBufferIsBounded(t *testing.T) {
	store := NewMemory()
	w := &writeBuffer{limit: maxBufferedBytes, store: store, byHash: map[uint64]int{}}
	for i := range 1000 {
		w.Set(fmt.Append(nil, i), nil)
	}
	if buffered := 1000 - store.Len(); buffered > maxBufferedWrites {
		t.Errorf("%d keys are buffered, want at most %d", buffered, maxBufferedWrites)
	}
	for range 1000 {
		w.Set([]byte("a"), make([]byte, 1000))
	}
	if len(w.data) > maxBufferedBytes {
		t.Errorf("%d bytes are buffered, want at most %d", len(w.data), maxBufferedBytes)
	}
}
