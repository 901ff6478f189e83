package state

import (
	"bytes"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// sharedTables are the tables of which every partition has a copy.
var sharedTables = []table{
	tableDefinition, tableDefinitionByVersion, tableDefinitionByTag, tableMessageStart,
	tableResource, tableResourceByVersion, tableResourceByTag,
	tableDecision, tableDecisionByVersion, tableDecisionByTag,
	tableClusterVariable, tableIdentity, tableGlobalListener,
}

// EachSharedRow visits the rows that a new partition needs: deployments, message start events and replicated tables.
func (tx *Tx) EachSharedRow(visit func(Row)) {
	for _, t := range sharedTables {
		tx.EachReplicated(ReplicatedTable(t), func(id, value []byte) {
			visit(Row{Table: ReplicatedTable(t), ID: bytes.Clone(id), Value: bytes.Clone(value)})
		})
	}
}

// eachEntity visits all values of a table. visit may use the Tx.
func eachEntity[T any, P interface {
	*T
	codec.Fields
}](tx *Tx, t table, visit func(P)) {
	tx.scan(tx.prefix(t), func(_, value []byte) bool {
		entity := P(new(T))
		mustDecode(value, entity)
		visit(entity)
		return true
	})
}

// EachDefinition visits all process definitions.
func (ds *Deployments) EachDefinition(visit func(*Definition)) {
	eachEntity(ds.tx, tableDefinition, visit)
}

// EachProcess visits all process instances.
func (tx *Tx) EachProcess(visit func(*Process)) { eachEntity(tx, tableProcess, visit) }

// Owners returns the owners of all queues.
func (qs *Queues) Owners() (owners []int64) {
	qs.tx.scan(qs.tx.prefix(tableQueue), func(k, _ []byte) bool {
		if lastKey(k) == 0 {
			owners = append(owners, keyAt(k, 3))
		}
		return true
	})
	return owners
}

// MoveCorrelation moves buffered messages, subscriptions, start locks and business ids to the partition that target
// returns for their correlation key or business id. It also updates the instances' side of the subscriptions.
func (tx *Tx) MoveCorrelation(target func(key string) *Tx) {
	eachEntity(tx, tableMessage, func(m *Message) {
		if to := target(m.CorrelationKey); to != tx {
			tx.moveRows(appendKey(tx.prefix(tableMessageCorrelated), m.Key), func([]byte) *Tx { return to })
			tx.Messages.Delete(m)
			to.Messages.Put(m)
		}
	})
	eachEntity(tx, tableMessageSub, func(s *MessageSub) {
		if to := target(s.CorrelationKey); to != tx {
			tx.Subscriptions.DeleteMessage(s)
			to.Subscriptions.PutMessage(s)
		}
	})
	eachEntity(tx, tableProcessSub, func(s *ProcessSub) {
		s.Partition = target(s.CorrelationKey).Partition()
		tx.Subscriptions.PutProcessSub(s)
	})
	for _, t := range []table{tableMessageStartLock, tableBusinessID, tableBusinessIDWaiter} {
		tx.moveRows(tx.prefix(t), func(k []byte) *Tx { return target(correlationKeyOf(k)) })
	}
}

// moveRows moves each row with a prefix to the same table of the partition that target returns.
func (tx *Tx) moveRows(prefix []byte, target func(key []byte) *Tx) {
	tx.scan(prefix, func(k, value []byte) bool {
		if to := target(k); to != tx {
			to.kv.Set(append(to.prefix(table(k[2])), k[3:]...), value)
			tx.kv.Delete(k)
		}
		return true
	})
}

// correlationKeyOf returns the last argument of the correlationPrefix with which k starts.
func correlationKeyOf(k []byte) string {
	escaped := bytes.SplitN(k[3:], []byte{0, 1}, 4)[2]
	return string(bytes.ReplaceAll(escaped, []byte{0, 0xff}, []byte{0}))
}

// RelocateWaiters stores the current partition of each waiting message.
func (bs *BusinessIDs) RelocateWaiters(partitionOf func(message int64) int32) {
	bs.tx.scan(bs.tx.prefix(tableBusinessIDWaiter), func(k, _ []byte) bool {
		bs.tx.put(bytes.Clone(k), &waiter{partitionOf(lastKey(k))})
		return true
	})
}
