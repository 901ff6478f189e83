package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// BusinessIDs indexes the business ids in use and the messages that wait for one to become free.
type BusinessIDs struct{ tx *Tx }

// BusinessID is a business id within the scope in which it can be unique.
type BusinessID struct{ Tenant, ProcessID, ID string }

// ScopedBusinessID returns the business id of p with its tenant and process id.
func (p *Process) ScopedBusinessID() BusinessID {
	return BusinessID{p.Tenant, p.ProcessID, p.BusinessID}
}

func (bs *BusinessIDs) prefix(t table, id BusinessID) []byte {
	return bs.tx.correlationPrefix(t, id.Tenant, id.ProcessID, id.ID)
}

// Add marks id as used by holder: the key of a root process instance, or of a message that has reserved it.
func (bs *BusinessIDs) Add(id BusinessID, holder int64) {
	bs.tx.putIndex(appendKey(bs.prefix(tableBusinessID, id), holder))
}

// Remove reverses Add.
func (bs *BusinessIDs) Remove(id BusinessID, holder int64) {
	bs.tx.delete(appendKey(bs.prefix(tableBusinessID, id), holder))
}

// Holder returns a holder of id, or 0 if it is free.
func (bs *BusinessIDs) Holder(id BusinessID) (holder int64) {
	bs.tx.scan(bs.prefix(tableBusinessID, id), func(k, _ []byte) bool {
		holder = lastKey(k)
		return false
	})
	return holder
}

func (bs *BusinessIDs) waiterKey(id BusinessID, since, message int64) []byte {
	return appendKey(appendKey(bs.prefix(tableBusinessIDWaiter, id), since), message)
}

// waiter is the value of a waiting message.
type waiter struct{ partition int32 }

func (w *waiter) Fields(c *codec.Codec) { c.Int32(&w.partition) }

// AddWaiter records that a message, which is buffered on a partition, has waited for id since the given time.
func (bs *BusinessIDs) AddWaiter(id BusinessID, since, message int64, partition int32) {
	bs.tx.put(bs.waiterKey(id, since, message), &waiter{partition})
}

// RemoveWaiter reverses AddWaiter.
func (bs *BusinessIDs) RemoveWaiter(id BusinessID, since, message int64) {
	bs.tx.delete(bs.waiterKey(id, since, message))
}

// OldestWaiter returns the message that has waited longest for id, or 0. partition is 0 if it was not recorded.
func (bs *BusinessIDs) OldestWaiter(id BusinessID) (since, message int64, partition int32) {
	var w waiter
	bs.tx.scan(bs.prefix(tableBusinessIDWaiter, id), func(k, v []byte) bool {
		since, message = keyAt(k, len(k)-16), lastKey(k)
		mustDecode(v, &w)
		return false
	})
	return since, message, w.partition
}
