package state

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// BatchOperation is one that has not ended, with what only the engine needs.
type BatchOperation struct {
	record.BatchOperation
	Plan []byte // what is done to each item, where its key does not say it all
	Next int64  // the first item that was not begun
	Open int32  // how many are being worked on
	More bool   // not all of its items are known yet
	Read int32  // how often some were added
}

// Fields visits the fields.
func (o *BatchOperation) Fields(c *codec.Codec) {
	c.Nested(o.BatchOperation.Fields)
	c.Bytes(&o.Plan)
	c.Int64(&o.Next)
	c.Int32(&o.Open)
	c.Bool(&o.More)
	c.Int32(&o.Read)
}

// BatchOperation reads one, nil when there is none of that key, or it has ended.
func (tx *Tx) BatchOperation(key int64) *BatchOperation {
	o := new(BatchOperation)
	if !tx.get(appendKey(tx.at(tableBatch), key), o) {
		return nil
	}
	return o
}

// PutBatchOperation writes it.
func (tx *Tx) PutBatchOperation(o *BatchOperation) { tx.put(appendKey(tx.at(tableBatch), o.Key), o) }

// DeleteBatchOperation removes it.
func (tx *Tx) DeleteBatchOperation(key int64) {
	tx.delete(appendKey(tx.at(tableBatch), key))
	tx.delete(appendKey(tx.at(tableBatchSearch), key))
}

// BatchOperations lists those that have not ended.
func (tx *Tx) BatchOperations() (out []*BatchOperation) {
	tx.scanFrom(tx.at(tableBatch), 0, func(_, v []byte) bool {
		o := new(BatchOperation)
		mustDecode(v, o)
		out = append(out, o)
		return true
	})
	return out
}

// BatchSearch is how the search for the items of a batch operation goes on, in the words of who looks for them. It is empty until some were found.
func (tx *Tx) BatchSearch(key int64) []byte {
	var b Blob
	if !tx.get(appendKey(tx.at(tableBatchSearch), key), &b) {
		return nil
	}
	return b.Data
}

// PutBatchSearch writes it.
func (tx *Tx) PutBatchSearch(key int64, rest []byte) {
	tx.put(appendKey(tx.at(tableBatchSearch), key), &Blob{rest})
}

func (tx *Tx) batchItemKey(batch, item int64) []byte {
	return appendKey(appendKey(tx.at(tableBatchItem), batch), item)
}

// BatchItem reads an item that is not done, by its own key; nil when there is none.
func (tx *Tx) BatchItem(batch, item int64) *record.BatchItem {
	i := new(record.BatchItem)
	if !tx.get(tx.batchItemKey(batch, item), i) {
		return nil
	}
	return i
}

// PutBatchItem writes it.
func (tx *Tx) PutBatchItem(i *record.BatchItem) { tx.put(tx.batchItemKey(i.Batch, i.Key), i) }

// DeleteBatchItem removes it.
func (tx *Tx) DeleteBatchItem(i *record.BatchItem) { tx.delete(tx.batchItemKey(i.Batch, i.Key)) }

// BatchItems lists at most limit items that are not done, from a key on.
func (tx *Tx) BatchItems(batch, from int64, limit int) (out []*record.BatchItem) {
	tx.scanFrom(appendKey(tx.at(tableBatchItem), batch), from, func(_, v []byte) bool {
		i := new(record.BatchItem)
		mustDecode(v, i)
		out = append(out, i)
		return len(out) < limit
	})
	return out
}
