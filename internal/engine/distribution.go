package engine

import (
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// DistributionAck reports that a partition has applied a distributed message.
type DistributionAck struct{ Key int64 }

// Kind implements PartitionMessage.
func (*DistributionAck) Kind() byte { return kindDistributionAck }

// Fields implements codec.Fields.
func (m *DistributionAck) Fields(c *codec.Codec) { c.Int64(&m.Key) }

// Handle implements PartitionMessage.
func (m *DistributionAck) Handle(tx *Tx, _ int32) {
	d := tx.State.Outbox.Distribution(m.Key)
	if d == nil {
		return
	}
	if d.Remaining--; d.Remaining > 0 {
		tx.State.Outbox.PutDistribution(d)
		return
	}
	tx.State.Outbox.DeleteDistribution(d.Key)
	tx.Reply(d.Request, ReleaseReply{}, nil)
}

// ReleaseReply is a reply value that tells the partition to send the value of the request's earlier HoldReply.
type ReleaseReply struct{}

// HoldReply is a reply value that tells the partition to keep Value until a ReleaseReply for the request follows.
type HoldReply struct{ Value any }

// Distribute sends m to all other partitions. The caller receives value once all have sent a DistributionAck for key.
func (ob *Outbox) Distribute(key int64, m PartitionMessage, call Call, value any) (any, *Rejection) {
	others := ob.tx.Routing().Partitions - 1
	if others == 0 {
		return value, nil
	}
	ob.tx.State.Outbox.PutDistribution(&state.Distribution{Key: key, Remaining: others, Request: call.Request})
	for p := int32(1); p <= ob.tx.Routing().Partitions; p++ {
		if p != ob.tx.engine.opts.Partition {
			ob.tx.Send(p, m)
		}
	}
	return HoldReply{value}, nil
}
