package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Loops stores the unstarted items and buffered outputs of multi-instance bodies in separate rows, so that they are not
// rewritten for every inner instance.
type Loops struct{ tx *Tx }

// loopItems is one row of input items, each as JSON.
type loopItems struct{ Items [][]byte }

func (l *loopItems) Fields(c *codec.Codec) {
	codec.Slice(c, &l.Items, func(c *codec.Codec, item *[]byte) { c.Bytes(item) })
}

// PutItems writes a chunk of items. from is the loop counter of the first: a multiple of the chunk size, plus 1.
func (ls *Loops) PutItems(body int64, from int32, items [][]byte) {
	ls.tx.put(appendKey(appendKey(ls.tx.prefix(tableLoopItem), body), int64(from)), &loopItems{items})
}

// TakeItems removes and returns a chunk of items.
func (ls *Loops) TakeItems(body int64, from int32) [][]byte {
	var l loopItems
	key := appendKey(appendKey(ls.tx.prefix(tableLoopItem), body), int64(from))
	ls.tx.get(key, &l)
	ls.tx.delete(key)
	return l.Items
}

// TakeItem returns the item with a loop counter, and removes its chunk if it is the last item in it.
func (ls *Loops) TakeItem(body int64, number int32, chunkSize int) []byte {
	at := (number - 1) % int32(chunkSize)
	key := appendKey(appendKey(ls.tx.prefix(tableLoopItem), body), int64(number-at))
	var l loopItems
	ls.tx.get(key, &l)
	if int(at) == len(l.Items)-1 {
		ls.tx.delete(key)
	}
	return l.Items[at]
}

// DropItems removes up to limit chunks and reports whether more may remain.
func (ls *Loops) DropItems(body int64, limit int) (more bool) {
	return ls.tx.dropRows(appendKey(ls.tx.prefix(tableLoopItem), body), limit)
}

// PutResult buffers the JSON output of an inner instance.
func (ls *Loops) PutResult(body int64, number int32, result []byte) {
	ls.tx.put(appendKey(appendKey(ls.tx.prefix(tableLoopResult), body), int64(number)), &Blob{result})
}

// EachResult visits the buffered outputs in order of their loop counters.
func (ls *Loops) EachResult(body int64, visit func(number int32, result []byte)) {
	ls.tx.scan(appendKey(ls.tx.prefix(tableLoopResult), body), func(k, v []byte) bool {
		var b Blob
		mustDecode(v, &b)
		visit(int32(lastKey(k)), b.Data)
		return true
	})
}

// DropResults removes all buffered outputs.
func (ls *Loops) DropResults(body int64) {
	for ls.tx.dropRows(appendKey(ls.tx.prefix(tableLoopResult), body), 1000) {
	}
}

func (tx *Tx) dropRows(prefix []byte, limit int) (more bool) {
	var keys [][]byte
	tx.scan(prefix, func(k, _ []byte) bool {
		keys = append(keys, append([]byte(nil), k...))
		return len(keys) < limit
	})
	for _, k := range keys {
		tx.writes++
		tx.kv.Delete(k)
	}
	return len(keys) == limit
}
