package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Outbox stores unacknowledged inter-partition messages and the sequence numbers received from other partitions.
type Outbox struct{ tx *Tx }

// counter stores the last number of a sequence.
type counter struct{ N int64 }

func (n *counter) Fields(c *codec.Codec) { c.Int64(&n.N) }

// Outgoing is an inter-partition message that has not been acknowledged.
type Outgoing struct {
	To      int32
	Seq     int64
	Payload []byte
}

func (ob *Outbox) key(to int32, seq int64) []byte {
	return appendKey(appendKey(ob.tx.prefix(tableOutbox), int64(to)), seq)
}

// Append stores a message under the next sequence number for its receiver, starting at 1.
func (ob *Outbox) Append(to int32, payload []byte) Outgoing {
	var n counter
	last := ob.key(to, 0) // row 0 holds the counter
	ob.tx.kv.Get(last, func(v []byte) { mustDecode(v, &n) })
	n.N++
	ob.tx.value = codec.Append(ob.tx.value[:0], &n)
	ob.tx.kv.Set(last, ob.tx.value)
	ob.tx.put(ob.key(to, n.N), &Blob{payload})
	return Outgoing{To: to, Seq: n.N, Payload: payload}
}

// Pending returns the unacknowledged messages, ordered by receiver and sequence number.
func (ob *Outbox) Pending() []Outgoing {
	var out []Outgoing
	ob.tx.scan(ob.tx.prefix(tableOutbox), func(k, v []byte) bool {
		seq := lastKey(k)
		if seq == 0 {
			return true
		}
		var b Blob
		mustDecode(v, &b)
		out = append(out, Outgoing{To: int32(keyAt(k, 3)), Seq: seq, Payload: b.Data})
		return true
	})
	return out
}

// IsEmpty reports whether all messages have been acknowledged.
func (ob *Outbox) IsEmpty() bool {
	isEmpty := true
	ob.tx.scan(ob.tx.prefix(tableOutbox), func(k, _ []byte) bool {
		isEmpty = lastKey(k) == 0 // row 0 holds the counter
		return isEmpty
	})
	return isEmpty
}

// Acknowledge removes a message that its receiver has stored.
func (ob *Outbox) Acknowledge(to int32, seq int64) { ob.tx.delete(ob.key(to, seq)) }

// LastReceived returns the sequence number of the last message received from a partition.
func (ob *Outbox) LastReceived(from int32) int64 {
	var n counter
	ob.tx.get(appendKey(ob.tx.prefix(tableInbox), int64(from)), &n)
	return n.N
}

// SetLastReceived writes the sequence number of the last message received from a partition.
func (ob *Outbox) SetLastReceived(from int32, seq int64) {
	ob.tx.put(appendKey(ob.tx.prefix(tableInbox), int64(from)), &counter{seq})
}

// Distribution tracks a message that all other partitions must apply before Request gets its response.
type Distribution struct {
	Key       int64
	Remaining int32
	Request   uint64
}

// Fields implements codec.Fields.
func (d *Distribution) Fields(c *codec.Codec) {
	c.Int64(&d.Key)
	c.Int32(&d.Remaining)
	c.Uint64(&d.Request)
}

// Distribution returns an unfinished distribution, or nil.
func (ob *Outbox) Distribution(key int64) *Distribution {
	d := new(Distribution)
	if !ob.tx.get(appendKey(ob.tx.prefix(tableDistribution), key), d) {
		return nil
	}
	return d
}

// PutDistribution writes a distribution.
func (ob *Outbox) PutDistribution(d *Distribution) {
	ob.tx.put(appendKey(ob.tx.prefix(tableDistribution), d.Key), d)
}

// DeleteDistribution removes a distribution.
func (ob *Outbox) DeleteDistribution(key int64) {
	ob.tx.delete(appendKey(ob.tx.prefix(tableDistribution), key))
}
