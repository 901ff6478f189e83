package state

import (
	"encoding/binary"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Meta holds a partition's counters and clock. It is read and written once per transaction.
type Meta struct {
	LastKey       int64 // counter of the last generated key
	Position      int64 // position of the last transaction
	Clock         int64 // milliseconds: the Unix time if ClockPinned, otherwise the offset from the system clock
	ClockPinned   bool
	LastTicket    int64   // last scheduler ticket issued
	WaitingQueues int64   // number of step queues that hold a ticket
	Stopped       int64   // number of stopped root process instances
	DeadLetters   int64   // number of dead letters, which is also the id of the last
	Suspensions   int64   // number of Suspension rows
	Routing       Routing // if zero, as in a new data directory, all partitions share all work
}

// Fields implements codec.Fields.
func (m *Meta) Fields(c *codec.Codec) {
	c.Int64(&m.LastKey)
	c.Int64(&m.Position)
	c.Int64(&m.Clock)
	c.Bool(&m.ClockPinned)
	c.Int64(&m.LastTicket)
	c.Int64(&m.WaitingQueues)
	c.Int64(&m.Stopped)
	c.Int64(&m.DeadLetters)
	c.Int64(&m.Suspensions)
	c.Nested(m.Routing.Fields)
}

// Now returns the partition's time at the given system time, both in Unix milliseconds.
func (m *Meta) Now(system int64) int64 {
	if m.ClockPinned {
		return m.Clock
	}
	return system + m.Clock
}

// Meta returns the partition's counters and clock.
func (tx *Tx) Meta() Meta {
	var m Meta
	tx.get(tx.prefix(tableMeta), &m)
	return m
}

// SetMeta writes the partition's counters and clock.
func (tx *Tx) SetMeta(m *Meta) { tx.put(tx.prefix(tableMeta), m) }

// Values of Due.Kind. The numbers are stored.
const (
	DueTimer   byte = 1 // a timer event; Key is the timer
	DueJob     byte = 2 // a job's deadline has passed
	DueBackoff byte = 3 // a failed job's backoff is over
	DueMessage byte = 4 // a buffered message expires

	DueDocumentCharge byte = 5 // a document or the reservation of an upload stops counting against quotas
)

// Due is an entry of the index of due times.
type Due struct {
	At   int64 // Unix milliseconds
	Kind byte
	Key  int64
}

func (tx *Tx) dueKey(d Due) []byte {
	k := binary.BigEndian.AppendUint64(tx.prefix(tableDue), uint64(d.At)^1<<63)
	return appendKey(append(k, d.Kind), d.Key)
}

// AddDue adds an entry to the index of due times.
func (tx *Tx) AddDue(d Due) { tx.putIndex(tx.dueKey(d)) }

// RemoveDue removes an entry from the index of due times.
func (tx *Tx) RemoveDue(d Due) { tx.delete(tx.dueKey(d)) }

// EachDue visits the entries due at or after from, earliest first, until visit returns false. A tight lower bound
// avoids scanning tombstones.
func (tx *Tx) EachDue(from int64, visit func(Due) bool) {
	prefix := tx.prefix(tableDue)
	lower := binary.BigEndian.AppendUint64(append([]byte(nil), prefix...), uint64(from)^1<<63)
	upper := successor(prefix)
	tx.key = prefix[:0]
	tx.kv.Scan(lower, upper, func(k, _ []byte) bool {
		at := int64(binary.BigEndian.Uint64(k[3:]) ^ 1<<63)
		return visit(Due{At: at, Kind: k[11], Key: keyAt(k, 12)})
	})
}

// Blob is an opaque value.
type Blob struct{ Data []byte }

// Fields implements codec.Fields.
func (b *Blob) Fields(c *codec.Codec) { c.Bytes(&b.Data) }
