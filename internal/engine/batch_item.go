package engine

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// BatchItemResult is the inter-partition message that reports the result of one item of a batch operation. Packages
// batchop and migration both send it.
type BatchItemResult struct {
	Batch, Key   int64
	State, Error string
}

// SetRejection marks the item as failed or skipped. It does nothing for nil.
func (m *BatchItemResult) SetRejection(rejection *Rejection) {
	if rejection != nil {
		m.State, m.Error = record.BatchItemFailed, rejection.Error()
		if rejection.Code == NotFound { // the entity has ended since the search found it
			m.State, m.Error = record.BatchItemSkipped, ""
		}
	}
}

// Kind implements PartitionMessage.
func (*BatchItemResult) Kind() byte { return kindBatchItemResult }

// Fields implements codec.Fields.
func (m *BatchItemResult) Fields(c *codec.Codec) {
	c.Int64(&m.Batch)
	c.Int64(&m.Key)
	c.String(&m.State)
	c.String(&m.Error)
}

// Handle implements PartitionMessage.
func (m *BatchItemResult) Handle(tx *Tx, _ int32) { tx.engine.extensions.FinishBatchItem(tx, m) }
