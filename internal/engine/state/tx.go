package state

import (
	"bytes"
	"encoding/binary"
	"fmt"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// KV is one transaction on an ordered key-value store.
type KV interface {
	// Get calls read with the value of key and reports whether the key exists. The value is valid only during the call,
	// and read must not write to the KV.
	Get(key []byte, read func(value []byte)) bool
	Set(key, value []byte)
	Delete(key []byte)
	// Scan calls visit for each key from lower (included) to upper (excluded), in order, until visit returns false. Key
	// and value are valid only during the call.
	Scan(lower, upper []byte, visit func(key, value []byte) bool)
}

// StorageError is the value with which a KV panics when the store fails.
type StorageError struct {
	Op  string
	Err error
}

func (e *StorageError) Error() string { return fmt.Sprintf("storage: %s failed: %v", e.Op, e.Err) }

// Unwrap returns the store's own error.
func (e *StorageError) Unwrap() error { return e.Err }

// table is the third byte of every key. The numbers are on disk: never reuse one.
type table byte

const (
	tableMeta                 table = 1
	tableInstance             table = 2
	tableChild                table = 3
	tableProcess              table = 4
	tableVariable             table = 5
	tableJob                  table = 6
	tableActivatable          table = 7
	tableDue                  table = 8
	tableTimer                table = 9
	tableTimerByElement       table = 10
	tableIncident             table = 11
	tableUserTask             table = 13
	tableJoin                 table = 14
	tableDefinition           table = 15
	tableDefinitionByVersion  table = 16
	tableDefinitionByTag      table = 17
	tableResource             table = 18
	tableResourceByVersion    table = 19
	tableResourceByTag        table = 20
	tableMessage              table = 21
	tableMessageByName        table = 22
	tableMessageByID          table = 23
	tableMessageCorrelated    table = 24
	tableMessageSub           table = 25
	tableMessageSubByName     table = 26
	tableProcessSub           table = 27
	tableMessageStart         table = 28
	tableMessageStartLock     table = 29
	tableSignalSub            table = 30
	tableSignalSubByElement   table = 31
	tableOutbox               table = 32
	tableInbox                table = 33
	tableDistribution         table = 34
	tableQueue                table = 35
	tableStopped              table = 36
	tableInstanceByDefinition table = 37
	tableDecision             table = 38
	tableDecisionByVersion    table = 39
	tableDecisionByTag        table = 40
	tableVersionCounter       table = 41
	tableClusterVariable      table = 42
	tableIdentity             table = 43
	tableSuspension           table = 44
	tableDeferredStep         table = 45
	tableBacklog              table = 46
	tableTicket               table = 50
	tableDeadLetter           table = 51
	tableLoopItem             table = 52
	tableLoopResult           table = 53
	tableTransition           table = 54
	tableCompensable          table = 55
	tableCondition            table = 56
	tableBatchOperation       table = 57
	tableBatchItem            table = 58
	tableGlobalListener       table = 59
	tableBatchSearch          table = 60
	tableBusinessID           table = 61
	tableActivatableLeased    table = 70
	tableBusinessIDWaiter     table = 71
	tableSubByBusinessID      table = 72
	tableWebhookPath          table = 73
	tableQuotaUsage           table = 80
	tableDocumentCharge       table = 81
	tableDocumentChargeByName table = 82
	tableExpiredCharge        table = 83
	tableAgent                table = 90
	tableAgentByElement       table = 91
	tableAgentItemByID        table = 92
	tableAgentPendingItem     table = 93
)

// Tx is a transaction on one partition's state. It must not be copied or used concurrently.
type Tx struct {
	// Groups of related tables. The remaining tables are methods of Tx.
	Agents          Agents
	BatchOperations BatchOperations
	BusinessIDs     BusinessIDs
	Deployments     Deployments
	Joins           Joins
	Loops           Loops
	Messages        Messages
	Outbox          Outbox
	Queues          Queues
	Quotas          Quotas
	Subscriptions   Subscriptions
	Suspensions     Suspensions

	kv        KV
	partition uint16
	key       []byte // scratch for keys
	value     []byte // scratch for values
	codec     codec.Reusable
	writes    int

	target       codec.Fields       // the entity that get is reading
	decodeTarget func(value []byte) // decodes into target; created once to avoid an allocation per read
}

// NewTx returns a transaction on the state of a partition in kv.
func NewTx(kv KV, partition int32) *Tx {
	tx := &Tx{kv: kv, partition: uint16(partition), key: make([]byte, 0, 128), value: make([]byte, 0, 1024)}
	tx.decodeTarget = func(value []byte) {
		if err := tx.codec.Decode(value, tx.target); err != nil {
			panic(err)
		}
	}
	tx.Agents.tx = tx
	tx.BatchOperations.tx = tx
	tx.BusinessIDs.tx = tx
	tx.Deployments.tx = tx
	tx.Joins.tx = tx
	tx.Loops.tx = tx
	tx.Messages.tx = tx
	tx.Outbox.tx = tx
	tx.Queues.tx = tx
	tx.Quotas.tx = tx
	tx.Subscriptions.tx = tx
	tx.Suspensions.tx = tx
	return tx
}

// Partition returns the partition number, starting at 1.
func (tx *Tx) Partition() int32 { return int32(tx.partition) }

// Writes returns the number of writes so far.
func (tx *Tx) Writes() int { return tx.writes }

// prefix starts a key of table t in the scratch buffer. The next call overwrites it.
func (tx *Tx) prefix(t table) []byte {
	k := binary.BigEndian.AppendUint16(tx.key[:0], tx.partition)
	return append(k, byte(t))
}

func appendKey(k []byte, v int64) []byte { return binary.BigEndian.AppendUint64(k, uint64(v)) }

// appendString appends s to a key with zero bytes escaped and a terminator, which preserves the sort order.
func appendString(k []byte, s string) []byte {
	for i := 0; i < len(s); i++ {
		k = append(k, s[i])
		if s[i] == 0 {
			k = append(k, 0xff)
		}
	}
	return append(k, 0, 1)
}

func keyAt(k []byte, off int) int64 { return int64(binary.BigEndian.Uint64(k[off:])) }

// lastKey returns the number at the end of a key.
func lastKey(k []byte) int64 { return keyAt(k, len(k)-8) }

// get reads the entity at key into v.
func (tx *Tx) get(key []byte, v codec.Fields) bool {
	tx.key = key[:0]
	tx.target = v
	return tx.kv.Get(key, tx.decodeTarget)
}

func (tx *Tx) has(key []byte) bool {
	tx.key = key[:0]
	return tx.kv.Get(key, func([]byte) {})
}

func (tx *Tx) put(key []byte, v codec.Fields) {
	tx.writes++
	tx.key = key[:0]
	tx.value = tx.codec.Append(tx.value[:0], v)
	tx.kv.Set(key, tx.value)
}

// putIndex writes a key with an empty value.
func (tx *Tx) putIndex(key []byte) {
	tx.writes++
	tx.key = key[:0]
	tx.kv.Set(key, nil)
}

func (tx *Tx) delete(key []byte) {
	tx.writes++
	tx.key = key[:0]
	tx.kv.Delete(key)
}

// scan visits all keys that begin with prefix. The visitor may use the Tx.
func (tx *Tx) scan(prefix []byte, visit func(key, value []byte) bool) {
	lower := append([]byte(nil), prefix...)
	tx.key = prefix[:0]
	tx.kv.Scan(lower, successor(lower), visit)
}

// scanFrom visits the keys that consist of prefix followed by a number of at least from. visit may use the Tx.
func (tx *Tx) scanFrom(prefix []byte, from int64, visit func(key, value []byte) bool) {
	lower := appendKey(append([]byte(nil), prefix...), from)
	upper := successor(prefix)
	tx.key = prefix[:0]
	tx.kv.Scan(lower, upper, visit)
}

// successor returns the smallest key greater than all keys that start with prefix.
func successor(prefix []byte) []byte {
	up := append([]byte(nil), prefix...)
	for i := len(up) - 1; i >= 0; i-- {
		if up[i]++; up[i] != 0 {
			return up[:i+1]
		}
	}
	return nil
}

func mustDecode(value []byte, v codec.Fields) {
	if err := codec.Decode(value, v); err != nil {
		panic(err)
	}
}

// Purge deletes all data of the partition except Meta.
func (tx *Tx) Purge() {
	partition := binary.BigEndian.AppendUint16(nil, tx.partition)
	meta := append(append([]byte(nil), partition...), byte(tableMeta))
	tx.scan(append(tx.key[:0], partition...), func(k, _ []byte) bool {
		if !bytes.HasPrefix(k, meta) {
			tx.delete(append([]byte(nil), k...))
		}
		return true
	})
}
