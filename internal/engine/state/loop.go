package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// The items that a multi-instance body still has to begin, and the results that are not in its output collection yet, are rows of their
// own: neither is written again when another inner instance comes or goes.

// LoopPiece is how many items lie in one row: a row for each would hold up everybody where there are tens of thousands.
const LoopPiece = 256

// loopItems are items, as JSON.
type loopItems struct{ Items [][]byte }

// Fields visits the fields.
func (l *loopItems) Fields(c *codec.Codec) {
	codec.Slice(c, &l.Items, func(c *codec.Codec, item *[]byte) { c.Bytes(item) })
}

// PutLoopItems keeps a piece of the items, as JSON. The first has the number from, one more than a multiple of LoopPiece.
func (tx *Tx) PutLoopItems(body int64, from int32, items [][]byte) {
	tx.put(appendKey(appendKey(tx.at(tableLoopItem), body), int64(from)), &loopItems{items})
}

// TakeLoopItems reads a piece of the items and removes it.
func (tx *Tx) TakeLoopItems(body int64, from int32) [][]byte {
	var l loopItems
	key := appendKey(appendKey(tx.at(tableLoopItem), body), int64(from))
	tx.get(key, &l)
	tx.delete(key)
	return l.Items
}

// LoopItem reads an item by its number, and removes its piece with the last one.
func (tx *Tx) LoopItem(body int64, number int32) []byte {
	at := (number - 1) % LoopPiece
	key := appendKey(appendKey(tx.at(tableLoopItem), body), int64(number-at))
	var l loopItems
	tx.get(key, &l)
	if int(at) == len(l.Items)-1 {
		tx.delete(key)
	}
	return l.Items[at]
}

// DropLoopItems removes at most limit pieces of items and tells whether there may be more.
func (tx *Tx) DropLoopItems(body int64, limit int) (more bool) {
	return tx.dropRows(appendKey(tx.at(tableLoopItem), body), limit)
}

// PutLoopResult keeps the result of an inner instance, as JSON.
func (tx *Tx) PutLoopResult(body int64, number int32, result []byte) {
	tx.put(appendKey(appendKey(tx.at(tableLoopResult), body), int64(number)), &Blob{result})
}

// EachLoopResult visits the results, by number.
func (tx *Tx) EachLoopResult(body int64, visit func(number int32, result []byte)) {
	tx.scan(appendKey(tx.at(tableLoopResult), body), func(k, v []byte) bool {
		var b Blob
		mustDecode(v, &b)
		visit(int32(lastKey(k)), b.Data)
		return true
	})
}

// DropLoopResults removes the results.
func (tx *Tx) DropLoopResults(body int64) {
	for tx.dropRows(appendKey(tx.at(tableLoopResult), body), 1000) {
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
