package engine

import (
	"cmp"

	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// backlogs delivers buffered messages in the order of their publication when several subscriptions open at once. A
// backlog is the set of messages that were buffered for such subscriptions: those of one element instance, or those of
// a resumed process instance, whose overdue timers join the same order.
//
// The messages may be on different partitions, so the instance's partition merges them. Each inter-partition message
// that names a backlog is answered by exactly one backlogReply, with the subscription's next buffered message, if any.
// When no reply is outstanding, the oldest delivery is handled. Its response names the backlog again.
//
// The backlog of a resumption has the key of its process instance, and Suspensions releases its deliveries. A delivery
// whose subscription has closed meanwhile blocks nothing, because closeSubscription frees the message.
type backlogs struct{ tx *Tx }

// expectReply records that a reply to a backlog is outstanding. It creates the backlog if necessary.
func (bs *backlogs) expectReply(key int64) {
	b := cmp.Or(bs.tx.State.Subscriptions.Backlog(key), &state.Backlog{})
	b.Awaited++
	bs.tx.State.Subscriptions.PutBacklog(key, b)
}

// isAwaiting reports whether a reply to a backlog is outstanding.
func (bs *backlogs) isAwaiting(key int64) bool {
	b := bs.tx.State.Subscriptions.Backlog(key)
	return b != nil && b.Awaited > 0
}

// hold stores a delivery until all older ones are handled. It reports false if the backlog does not exist.
func (bs *backlogs) hold(key int64, m *delivery, from int32) bool {
	if key == 0 || bs.tx.State.Subscriptions.Backlog(key) == nil {
		return false
	}
	m.Backlog = key
	id := state.DeferredID{Process: key, Phase: state.ResumeEvents, Order: messageOrder(m.PublishedAt), Key: m.Message}
	for bs.tx.State.Suspensions.Step(id) != nil { // the same message is held for a subscription that has closed
		id.Key++
	}
	bs.tx.Suspensions.store(id, Step{Op: opMessage, Key: int64(from), Payload: m})
	return true
}

// timerOrder and messageOrder map times in Unix milliseconds to state.DeferredID.Order. A timer precedes a message of
// the same millisecond: a message that arrives at the deadline is too late.
func timerOrder(dueAt int64) int64         { return 2 * dueAt }
func messageOrder(publishedAt int64) int64 { return 2*publishedAt + 1 }

// release schedules a delivery that hold has stored. If the backlog has been deleted, it awaits no reply.
func (bs *backlogs) release(key int64, s Step) {
	m := bs.tx.Outbox.messageOf(&s).(*delivery)
	if bs.tx.State.Subscriptions.Backlog(key) == nil {
		m.Backlog = 0
	} else {
		bs.expectReply(key)
	}
	bs.tx.Outbox.scheduleHandling(m, int32(s.Key), 0)
}

// continueAfterReplies stores the step s of a resumption until the outstanding replies to its backlog have arrived.
func (bs *backlogs) continueAfterReplies(s Step) {
	b := bs.tx.State.Subscriptions.Backlog(s.Key)
	b.Resumption = EncodeSteps([]Step{s})
	bs.tx.State.Subscriptions.PutBacklog(s.Key, b)
}

// releaseOldest releases the oldest delivery of an element instance's backlog, or deletes the backlog if it is empty.
func (bs *backlogs) releaseOldest(key int64) {
	isEmpty := true
	bs.tx.State.Suspensions.EachStep(key, func(id state.DeferredID, step []byte) bool {
		bs.tx.State.Suspensions.DeleteStep(id)
		bs.release(key, DecodeSteps(step)[0])
		isEmpty = false
		return false
	})
	if isEmpty {
		bs.tx.State.Subscriptions.DeleteBacklog(key)
	}
}

// releaseAll releases the deliveries of a resumption that cannot continue because its root process instance is stopped.
// They are then rejected, so that other instances can receive the messages.
func (bs *backlogs) releaseAll(key int64) {
	bs.tx.State.Suspensions.EachStep(key, func(id state.DeferredID, step []byte) bool {
		if s := DecodeSteps(step)[0]; s.Op == opMessage {
			bs.tx.State.Suspensions.DeleteStep(id)
			bs.release(key, s)
		}
		return true
	})
}

// backlogReply answers an inter-partition message that names a backlog.
type backlogReply struct {
	Backlog int64
	Next    delivery // zero if the subscription is closed or has no buffered message
}

func (*backlogReply) Kind() byte { return kindBacklogReply }

func (m *backlogReply) Fields(c *codec.Codec) {
	c.Int64(&m.Backlog)
	c.Nested(m.Next.Fields)
}

func (m *backlogReply) Handle(tx *Tx, from int32) {
	switch i := tx.Instances.Get(m.Next.Instance); {
	case m.Next.Key == 0:
	case i != nil && tx.Scheduler.isStopped(i.Root):
		m.Next.reject(tx, from)
	case !tx.backlogs.hold(m.Backlog, &m.Next, from): // the resumption has exceeded maxOrderedReleases
		tx.Outbox.scheduleHandling(&m.Next, from, 0)
	}
	tx.backlogs.countReply(m.Backlog)
}

// A dead letter must not block the other subscriptions of its backlog, so it counts as a reply without a message.

func (m *backlogReply) ReportFailure(tx *Tx, _ int32)        { tx.backlogs.countReply(m.Backlog) }
func (m *openSubscription) ReportFailure(tx *Tx, from int32) { sendNext(tx, from, m.Backlog, nil) }
func (m *deliveryAccepted) ReportFailure(tx *Tx, from int32) { sendNext(tx, from, m.Backlog, nil) }
func (m *deliveryRejected) ReportFailure(tx *Tx, from int32) { sendNext(tx, from, m.Backlog, nil) }

// countReply records a reply to a backlog. After the last one it continues the resumption, or releases a delivery.
func (bs *backlogs) countReply(key int64) {
	tx := bs.tx
	b := tx.State.Subscriptions.Backlog(key)
	if b == nil || b.Awaited == 0 { // the reply is to a resumption that has exceeded maxOrderedReleases
		return
	}
	b.Awaited--
	if b.Awaited == 0 && len(b.Resumption) > 0 {
		s := DecodeSteps(b.Resumption)[0]
		tx.Schedule(s.Root, s)
		b.Resumption = nil
	}
	tx.State.Subscriptions.PutBacklog(key, b)
	if b.Awaited == 0 && tx.Suspensions.get(key) == nil {
		bs.releaseOldest(key)
	}
}
