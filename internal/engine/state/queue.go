package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Steps of the engine that could not be taken at once are stored under their owner: a root process instance, or 0 for the partition
// itself. Owners with stored steps take turns.

// Queue is where an owner's stored steps are. Rows are numbered; steps are taken from the first and added behind the last.
type Queue struct {
	Place int64 // in the round; 0: none, as the owner is stopped
	First int64 // row; 0 when there is none
	Last  int64
}

// Fields visits the fields.
func (q *Queue) Fields(c *codec.Codec) {
	c.Int64(&q.Place)
	c.Int64(&q.First)
	c.Int64(&q.Last)
}

func (tx *Tx) queueKey(owner, row int64) []byte {
	return appendKey(appendKey(tx.at(tableQueue), owner), row)
}

// Queue reads where an owner's steps are; without any it is zero.
func (tx *Tx) Queue(owner int64) (q Queue) {
	tx.get(tx.queueKey(owner, 0), &q)
	return q
}

// SetQueue writes it; one without steps is forgotten.
func (tx *Tx) SetQueue(owner int64, q *Queue) {
	if q.First == 0 {
		tx.delete(tx.queueKey(owner, 0))
		return
	}
	tx.put(tx.queueKey(owner, 0), q)
}

// PutSteps writes a row of steps.
func (tx *Tx) PutSteps(owner, row int64, steps []byte) { tx.put(tx.queueKey(owner, row), &Blob{steps}) }

// Steps reads a row of steps.
func (tx *Tx) Steps(owner, row int64) []byte {
	var b Blob
	tx.get(tx.queueKey(owner, row), &b)
	return b.Data
}

// TakeSteps reads a row of steps and removes it.
func (tx *Tx) TakeSteps(owner, row int64) []byte {
	steps := tx.Steps(owner, row)
	tx.delete(tx.queueKey(owner, row))
	return steps
}

// AddTurn gives an owner a place in the round.
func (tx *Tx) AddTurn(place, owner int64) {
	tx.mark(appendKey(appendKey(tx.at(tableTurn), place), owner))
}

// RemoveTurn takes it away.
func (tx *Tx) RemoveTurn(place, owner int64) {
	tx.delete(appendKey(appendKey(tx.at(tableTurn), place), owner))
}

// NextTurn finds the first place between two, both included, and whose it is. A caller that knows where the places are saves walking over
// those that were there before: a store takes long to pass what was deleted from it.
func (tx *Tx) NextTurn(from, to int64) (place, owner int64, found bool) {
	prefix := tx.at(tableTurn)
	lower := appendKey(append([]byte(nil), prefix...), from)
	upper := successor(appendKey(append([]byte(nil), prefix...), to))
	tx.key = prefix[:0]
	tx.kv.Scan(lower, upper, func(k, _ []byte) bool {
		place, owner, found = keyAt(k, 3), lastKey(k), true
		return false
	})
	return place, owner, found
}

// Stop marks a root process instance on which the engine failed: nothing but cancelling is possible.
func (tx *Tx) Stop(root int64) { tx.mark(appendKey(tx.at(tableStopped), root)) }

// Stopped tells whether a root process instance is stopped.
func (tx *Tx) Stopped(root int64) bool { return tx.has(appendKey(tx.at(tableStopped), root)) }

// Unstop lifts the mark.
func (tx *Tx) Unstop(root int64) { tx.delete(appendKey(tx.at(tableStopped), root)) }

// PutAside keeps what nobody could handle.
func (tx *Tx) PutAside(number int64, what []byte) {
	tx.put(appendKey(tx.at(tableAside), number), &Blob{what})
}
