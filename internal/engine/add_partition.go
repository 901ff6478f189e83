package engine

import (
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Limits of the shared tables that a new partition receives.
const (
	seedChunkBytes = 1 << 20   // per inter-partition message, unless a row is larger
	maxSeedBytes   = 256 << 20 // in a running cluster, where they are sent in one transaction
)

// AddPartition copies the shared tables to the next partition and includes it in later distributions. Partition 1
// executes it and responds once all partitions have applied the change. Repeating it only waits for that.
type AddPartition struct{ Number int32 }

// Execute implements Command.
func (c *AddPartition) Execute(tx *Tx, call Call) (any, *Rejection) {
	routing := tx.Routing()
	if c.Number > routing.Partitions+1 {
		return nil, Reject(InvalidState, "Partition %d must be added before partition %d.", routing.Partitions+1, c.Number)
	}
	if c.Number > routing.Partitions {
		bytes := 0
		tx.State.EachSharedRow(func(r state.Row) { bytes += len(r.ID) + len(r.Value) })
		if bytes > maxSeedBytes {
			return nil, Reject(InvalidState, "Deployments and identity data have %d MiB, but a running cluster copies at most "+
				"%d MiB to a new partition. Delete unused resources and retry.", bytes>>20, maxSeedBytes>>20)
		}
		eachSeed(tx, func(m *partitionSeed) { tx.Send(c.Number, m) })
		routing.Partitions = c.Number
		tx.meta.Routing = routing
	}
	m := &routingChange{Key: tx.NewKey(), Routing: routing}
	return tx.Outbox.Distribute(m.Key, m, call, nil)
}

// EnablePartition routes new instances to a partition. Partition 1 executes it after AddPartition has responded.
type EnablePartition struct{ Number int32 }

// Execute implements Command.
func (c *EnablePartition) Execute(tx *Tx, _ Call) (any, *Rejection) {
	routing := tx.Routing()
	if c.Number > routing.Partitions {
		return nil, Reject(InvalidState, "Partition %d has not been added.", c.Number)
	}
	routing.LastCreating = max(routing.LastCreating, c.Number)
	tx.meta.Routing = routing
	return nil, nil
}

// partitionSeed carries a part of the shared state from partition 1 to a new partition.
type partitionSeed struct {
	Rows        []state.Row
	IsLast      bool // only the last part has the clock
	Clock       int64
	ClockPinned bool
}

// eachSeed splits the shared state into messages.
func eachSeed(tx *Tx, visit func(*partitionSeed)) {
	var rows []state.Row
	bytes := 0
	tx.State.EachSharedRow(func(r state.Row) {
		rows = append(rows, r)
		if bytes += len(r.ID) + len(r.Value); bytes >= seedChunkBytes {
			visit(&partitionSeed{Rows: rows})
			rows, bytes = nil, 0
		}
	})
	visit(&partitionSeed{Rows: rows, IsLast: true, Clock: tx.meta.Clock, ClockPinned: tx.meta.ClockPinned})
}

func (*partitionSeed) Kind() byte { return kindPartitionSeed }

func (m *partitionSeed) Fields(c *codec.Codec) {
	codec.Slice(c, &m.Rows, func(c *codec.Codec, r *state.Row) { r.Fields(c) })
	c.Bool(&m.IsLast)
	c.Int64(&m.Clock)
	c.Bool(&m.ClockPinned)
}

func (m *partitionSeed) Handle(tx *Tx, _ int32) {
	for i := range m.Rows {
		tx.Globals.ApplyRow(&m.Rows[i])
	}
	if !m.IsLast {
		return
	}
	tx.meta.Clock, tx.meta.ClockPinned = m.Clock, m.ClockPinned
	tx.State.Deployments.EachDefinition(func(d *state.Definition) {
		if d.State != StateActive { // partition 1 does not wait for this partition to drain it
			tx.State.Deployments.DeleteDefinition(d)
			tx.Definitions.releaseFileIfUnused(d)
		}
	})
}

// routingChange distributes the routing of partition 1.
type routingChange struct {
	Key     int64
	Routing state.Routing
}

func (*routingChange) Kind() byte { return kindRoutingChange }

func (m *routingChange) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	c.Nested(m.Routing.Fields)
}

func (m *routingChange) Handle(tx *Tx, from int32) {
	tx.meta.Routing = m.Routing
	tx.Send(from, &DistributionAck{m.Key})
}
