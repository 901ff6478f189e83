package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// Repartition spreads the work of a stopped cluster over more partitions. all has one transaction per partition, and
// those after the first existing ones are empty. They are written to their state, and must not be ended.
//
// Process instances stay where they are, and all keys remain valid. Everything that is located by a correlation key or
// business id moves, including the inter-partition messages about it. No step runs and no record is emitted, so the
// result does not depend on the engine's settings.
func Repartition(all []*Tx, existing int32) error {
	previous, total := all[0].Routing(), int32(len(all))
	if previous.LastCreating < existing {
		if total == existing {
			return nil
		}
		return fmt.Errorf("the backup was taken while partitions were being added: restore it with --partitions %d, "+
			"and then run tutti cluster add-partitions", existing)
	}
	r := &repartitioning{all: all, routing: previous.Redistributed(total), opening: map[int64]*state.MessageSub{}}
	eachSeed(all[0], func(m *partitionSeed) {
		for _, tx := range all[existing:] {
			m.Handle(tx, 1)
		}
	})
	if r.routing != previous {
		if err := r.deliverOutboxes(); err != nil {
			return err
		}
		r.moveState()
		r.moveQueuedMessages()
	}
	for _, tx := range all {
		tx.Scheduler.flush()
		tx.meta.Routing = r.routing
		tx.State.SetMeta(&tx.meta)
	}
	return nil
}

// repartitioning is the state of one call to Repartition.
type repartitioning struct {
	all     []*Tx
	routing state.Routing               // the new routing
	opening map[int64]*state.MessageSub // subscriptions whose openSubscription is queued, by key
}

func (r *repartitioning) stateOf(correlationKey string) *state.Tx {
	return r.all[r.routing.CorrelationPartition(correlationKey)-1].State
}

// deliverOutboxes turns all unacknowledged messages into queued steps of their receivers.
func (r *repartitioning) deliverOutboxes() error {
	for _, sender := range r.all {
		for _, m := range sender.State.Outbox.Pending() {
			if m.To < 1 || int(m.To) > len(r.all) {
				continue // it becomes a dead letter
			}
			receive := &Receive{From: sender.Options().Partition, Seq: m.Seq, Payload: m.Payload}
			if _, rejection := receive.Execute(r.all[m.To-1], Call{}); rejection != nil {
				return rejection
			}
			sender.State.Outbox.Acknowledge(m.To, m.Seq)
		}
	}
	for _, tx := range r.all {
		for _, s := range tx.Scheduler.pending {
			if tx.Scheduler.isStopped(s.Root) { // its queue is not served; runStep rejects the message from any other
				s.Data = encodePayload(s.Payload)
				tx.Scheduler.EnqueueFront(-s.Root, []Step{s})
			} else {
				tx.Scheduler.enqueue(s)
			}
		}
		tx.Scheduler.flush()
	}
	return nil
}

func (r *repartitioning) moveState() {
	for _, tx := range r.all {
		tx.State.MoveCorrelation(r.stateOf)
	}
	for _, tx := range r.all {
		tx.State.BusinessIDs.RelocateWaiters(r.partitionOfMessage)
		tx.State.EachProcess(func(p *state.Process) {
			if p.BusinessID == "" || p.Parent != 0 {
				return
			}
			index := r.stateOf(p.BusinessID)
			index.BusinessIDs.Remove(p.ScopedBusinessID(), BusinessIDHolder(p))
			if p.BusinessIDPartition = 0; index != tx.State {
				p.BusinessIDPartition = index.Partition()
			}
			index.BusinessIDs.Add(p.ScopedBusinessID(), BusinessIDHolder(p))
			tx.State.PutProcess(p)
		})
	}
}

// partitionOfMessage returns the partition that buffers a message or, if it has expired, the one that created it.
func (r *repartitioning) partitionOfMessage(key int64) int32 {
	for _, tx := range r.all {
		if tx.State.Messages.Get(key) != nil {
			return tx.Options().Partition
		}
	}
	return PartitionOf(key)
}

// subscription returns a subscription that exists or is about to be opened, or nil.
func (r *repartitioning) subscription(key int64) *state.MessageSub {
	for _, tx := range r.all {
		if s := tx.State.Subscriptions.Message(key); s != nil {
			return s
		}
	}
	return r.opening[key]
}

// moveQueuedMessages readdresses all queued messages. Those that move keep their order and follow the other steps of
// their new partition.
func (r *repartitioning) moveQueuedMessages() {
	incoming := make([][]Step, len(r.all))
	for _, tx := range r.all {
		for _, owner := range tx.State.Queues.Owners() {
			tx.Scheduler.rewriteQueue(owner, func(s *Step) bool {
				to := r.readdress(tx, s)
				if to == 0 || to == tx.Options().Partition {
					return true
				}
				s.Root = r.ownerOn(to, tx.Outbox.messageOf(s))
				incoming[to-1] = append(incoming[to-1], *s)
				return false
			})
		}
	}
	for i, steps := range incoming {
		for _, s := range steps {
			r.all[i].Scheduler.enqueue(s)
		}
	}
}

// routedMessage is a message of another package whose receiver depends on the routing.
type routedMessage interface{ Receiver(state.Routing) int32 }

// readdress updates the sender of the message in s and returns its receiver, or 0 if that does not depend on routing.
func (r *repartitioning) readdress(tx *Tx, s *Step) (to int32) {
	if s.Op != opMessage {
		return 0
	}
	partitionOf := r.routing.CorrelationPartition
	switch m := tx.Outbox.messageOf(s).(type) {
	case *publication:
		return partitionOf(m.CorrelationKey)
	case *startLockRelease:
		return partitionOf(m.CorrelationKey)
	case *openSubscription:
		r.opening[m.Key] = &m.MessageSub
		return partitionOf(m.CorrelationKey)
	case *delivery:
		if sub := r.subscription(m.Key); sub != nil {
			s.Key = int64(partitionOf(sub.CorrelationKey))
		}
	case *reservation:
		from, to := r.reservationRoute(m)
		s.Key = int64(from)
		return to
	case routedMessage:
		return m.Receiver(r.routing)
	case *routingChange:
		m.Routing = r.routing
		s.Data = encodeMessage(m)
	default:
		if sub := r.subscription(subscriptionKeyOf(m)); sub != nil {
			return partitionOf(sub.CorrelationKey)
		}
	}
	return 0
}

func (r *repartitioning) reservationRoute(m *reservation) (from, to int32) {
	ofID := r.routing.CorrelationPartition(m.Message.BusinessID)
	ofMessage := r.routing.CorrelationPartition(m.Message.CorrelationKey)
	switch m.Step {
	case reservationGranted, reservationRefused:
		return ofID, ofMessage
	case reservationGrantedLater:
		return ofID, r.partitionOfMessage(m.Message.Key)
	}
	return ofMessage, ofID // only a request has the correlation key, and only it is answered
}

// subscriptionKeyOf returns the subscription that a message from the instance's partition changes, or 0.
func subscriptionKeyOf(msg PartitionMessage) int64 {
	switch m := msg.(type) {
	case *openSubscription:
		return m.Key
	case *closeSubscription:
		return m.Key
	case *deliveryAccepted:
		return m.Key
	case *deliveryRejected:
		return m.Key
	case *MoveSubscription:
		return m.Key
	}
	return 0
}

// ownerOn returns the queue of a partition in which later messages about the same subscription will follow msg.
func (r *repartitioning) ownerOn(partition int32, msg PartitionMessage) int64 {
	if sub := r.subscription(subscriptionKeyOf(msg)); sub != nil {
		if i := r.all[partition-1].State.Instance(sub.Instance); i != nil {
			return -i.Root // see Outbox.SendAs
		}
	}
	return 0
}

// rewriteQueue calls keep for each stored step of an owner, which may modify the step. Rows keep their numbers, to
// which a migration may refer, even if they become empty.
func (sc *Scheduler) rewriteQueue(owner int64, keep func(*Step) bool) {
	queues := &sc.tx.State.Queues
	header := queues.Header(owner)
	for row := header.First; row <= header.Last; row++ {
		var kept []Step
		for _, s := range DecodeSteps(queues.Steps(owner, row)) {
			if keep(&s) {
				kept = append(kept, s)
			}
		}
		queues.PutSteps(owner, row, EncodeSteps(kept))
	}
}
