package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Queues stores the steps that wait for a time slice, grouped by owner, and the order in which the owners are served.
type Queues struct{ tx *Tx }

// Queue is the header of an owner's queue of steps, which are stored in the rows First to Last.
type Queue struct {
	Ticket int64 // position in the scheduling order; 0 if the owner is stopped
	First  int64 // 0 if the queue is empty
	Last   int64
}

// Fields implements codec.Fields.
func (q *Queue) Fields(c *codec.Codec) {
	c.Int64(&q.Ticket)
	c.Int64(&q.First)
	c.Int64(&q.Last)
}

func (qs *Queues) key(owner, row int64) []byte {
	return appendKey(appendKey(qs.tx.prefix(tableQueue), owner), row)
}

// Header returns the header of an owner's queue, which is zero if the queue is empty.
func (qs *Queues) Header(owner int64) (q Queue) {
	qs.tx.get(qs.key(owner, 0), &q)
	return q
}

// SetHeader writes the header of an owner's queue, or deletes it if the queue is empty.
func (qs *Queues) SetHeader(owner int64, q *Queue) {
	if q.First == 0 {
		qs.tx.delete(qs.key(owner, 0))
		return
	}
	qs.tx.put(qs.key(owner, 0), q)
}

// PutSteps writes a row of steps.
func (qs *Queues) PutSteps(owner, row int64, steps []byte) {
	qs.tx.put(qs.key(owner, row), &Blob{steps})
}

// Steps returns a row of steps.
func (qs *Queues) Steps(owner, row int64) []byte {
	var b Blob
	qs.tx.get(qs.key(owner, row), &b)
	return b.Data
}

// TakeSteps removes and returns a row of steps.
func (qs *Queues) TakeSteps(owner, row int64) []byte {
	steps := qs.Steps(owner, row)
	qs.tx.delete(qs.key(owner, row))
	return steps
}

// AddTicket adds an owner to the scheduling order.
func (qs *Queues) AddTicket(ticket, owner int64) {
	qs.tx.putIndex(appendKey(appendKey(qs.tx.prefix(tableTicket), ticket), owner))
}

// RemoveTicket removes an owner from the scheduling order.
func (qs *Queues) RemoveTicket(ticket, owner int64) {
	qs.tx.delete(appendKey(appendKey(qs.tx.prefix(tableTicket), ticket), owner))
}

// NextTicket returns the lowest ticket in [from, to] and its owner. Tight bounds avoid scanning tombstones.
func (qs *Queues) NextTicket(from, to int64) (ticket, owner int64, found bool) {
	prefix := qs.tx.prefix(tableTicket)
	lower := appendKey(append([]byte(nil), prefix...), from)
	upper := successor(appendKey(append([]byte(nil), prefix...), to))
	qs.tx.key = prefix[:0]
	qs.tx.kv.Scan(lower, upper, func(k, _ []byte) bool {
		ticket, owner, found = keyAt(k, 3), lastKey(k), true
		return false
	})
	return ticket, owner, found
}

// MarkStopped marks a root process instance as stopped after a panic.
func (qs *Queues) MarkStopped(root int64) {
	qs.tx.putIndex(appendKey(qs.tx.prefix(tableStopped), root))
}

// IsStopped reports whether a root process instance is stopped.
func (qs *Queues) IsStopped(root int64) bool {
	return qs.tx.has(appendKey(qs.tx.prefix(tableStopped), root))
}

// UnmarkStopped reverses MarkStopped.
func (qs *Queues) UnmarkStopped(root int64) {
	qs.tx.delete(appendKey(qs.tx.prefix(tableStopped), root))
}

// PutDeadLetter stores work that could not be processed.
func (qs *Queues) PutDeadLetter(number int64, data []byte) {
	qs.tx.put(appendKey(qs.tx.prefix(tableDeadLetter), number), &Blob{data})
}
