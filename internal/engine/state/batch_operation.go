package state

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// BatchOperations stores unfinished batch operations and their items.
type BatchOperations struct{ tx *Tx }

// BatchOperation is an unfinished batch operation with its progress.
type BatchOperation struct {
	record.BatchOperation
	Plan        []byte // encoded instructions that apply to every item
	Next        int64  // lower bound of the keys of unstarted items
	Open        int32  // number of items in progress
	IsSearching bool   // more items may be added
	Pages       int32  // number of pages of items added
}

// Fields implements codec.Fields.
func (o *BatchOperation) Fields(c *codec.Codec) {
	c.Nested(o.BatchOperation.Fields)
	c.Bytes(&o.Plan)
	c.Int64(&o.Next)
	c.Int32(&o.Open)
	c.Bool(&o.IsSearching)
	c.Int32(&o.Pages)
}

// Get returns a batch operation, or nil.
func (bo *BatchOperations) Get(key int64) *BatchOperation {
	o := new(BatchOperation)
	if !bo.tx.get(appendKey(bo.tx.prefix(tableBatchOperation), key), o) {
		return nil
	}
	return o
}

// Put writes a batch operation.
func (bo *BatchOperations) Put(o *BatchOperation) {
	bo.tx.put(appendKey(bo.tx.prefix(tableBatchOperation), o.Key), o)
}

// Delete removes a batch operation and its search cursor.
func (bo *BatchOperations) Delete(key int64) {
	bo.tx.delete(appendKey(bo.tx.prefix(tableBatchOperation), key))
	bo.tx.delete(appendKey(bo.tx.prefix(tableBatchSearch), key))
}

// All returns all stored batch operations.
func (bo *BatchOperations) All() (out []*BatchOperation) {
	bo.tx.scanFrom(bo.tx.prefix(tableBatchOperation), 0, func(_, v []byte) bool {
		o := new(BatchOperation)
		mustDecode(v, o)
		out = append(out, o)
		return true
	})
	return out
}

// SearchCursor returns the opaque cursor of an operation's item search, or nil before the first page.
func (bo *BatchOperations) SearchCursor(key int64) []byte {
	var b Blob
	if !bo.tx.get(appendKey(bo.tx.prefix(tableBatchSearch), key), &b) {
		return nil
	}
	return b.Data
}

// PutSearchCursor writes the cursor of an operation's item search.
func (bo *BatchOperations) PutSearchCursor(key int64, cursor []byte) {
	bo.tx.put(appendKey(bo.tx.prefix(tableBatchSearch), key), &Blob{cursor})
}

func (bo *BatchOperations) itemKey(batch, item int64) []byte {
	return appendKey(appendKey(bo.tx.prefix(tableBatchItem), batch), item)
}

// Item returns an unfinished item by its own key, or nil.
func (bo *BatchOperations) Item(batch, item int64) *record.BatchItem {
	i := new(record.BatchItem)
	if !bo.tx.get(bo.itemKey(batch, item), i) {
		return nil
	}
	return i
}

// PutItem writes an item.
func (bo *BatchOperations) PutItem(i *record.BatchItem) { bo.tx.put(bo.itemKey(i.Batch, i.Key), i) }

// DeleteItem removes an item.
func (bo *BatchOperations) DeleteItem(i *record.BatchItem) { bo.tx.delete(bo.itemKey(i.Batch, i.Key)) }

// Items returns up to limit unfinished items with keys of at least from.
func (bo *BatchOperations) Items(batch, from int64, limit int) (out []*record.BatchItem) {
	bo.tx.scanFrom(appendKey(bo.tx.prefix(tableBatchItem), batch), from, func(_, v []byte) bool {
		i := new(record.BatchItem)
		mustDecode(v, i)
		out = append(out, i)
		return len(out) < limit
	})
	return out
}
