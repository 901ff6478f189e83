package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Outbox sends and handles inter-partition messages.
type Outbox struct{ tx *Tx }

// An inter-partition message gets a sequence number and stays in the sender's outbox until the receiver acknowledges
// it. The receiver stores the last number from each sender and skips duplicates, so a message takes effect exactly once
// even if it is resent after a crash. Receiving only schedules a step that handles the message, so a message that
// cannot be handled does not block later ones.

// PartitionMessage is a message from one partition to another or to itself. It is unrelated to BPMN messages.
type PartitionMessage interface {
	codec.Fields
	Kind() byte
	Handle(tx *Tx, from int32)
}

// instanceMessage is a PartitionMessage for an element instance. It is ordered with that instance's other steps.
type instanceMessage interface {
	receiver() int64
	// reject responds on behalf of an instance that cannot accept the message.
	reject(tx *Tx, from int32)
}

// validator is a PartitionMessage that is validated on receipt. An invalid message becomes a dead letter.
type validator interface{ Validate(tx *Tx) error }

// failureReporter is a PartitionMessage whose sender waits for a result even if the message cannot be handled.
type failureReporter interface{ ReportFailure(tx *Tx, from int32) }

// Kinds of inter-partition messages. The numbers are stored; never reuse one.
const (
	kindOpenSubscription  = 1
	kindCloseSubscription = 2
	kindDelivery          = 3
	kindDeliveryAccepted  = 4
	kindDeliveryRejected  = 5
	KindInstall           = 6
	kindDistributionAck   = 7
	kindSignal            = 8
	KindUninstall         = 9
	kindPublication       = 10
	KindReplication       = 12
	kindDefinitionDrained = 17
	kindMoveSubscription  = 20
	KindBatchItemRequest  = 21
	kindBatchItemResult   = 22
	kindReservation       = 30
	KindTargetReservation = 31
	kindStartLockRelease  = 40
	kindPartitionSeed     = 41
	kindRoutingChange     = 42
	kindBacklogReply      = 43
)

// newPartitionMessage returns an empty message of a kind that this package handles, or nil.
func newPartitionMessage(kind byte) PartitionMessage {
	switch kind {
	case kindOpenSubscription:
		return new(openSubscription)
	case kindCloseSubscription:
		return new(closeSubscription)
	case kindDelivery:
		return new(delivery)
	case kindDeliveryAccepted:
		return new(deliveryAccepted)
	case kindDeliveryRejected:
		return new(deliveryRejected)
	case kindBacklogReply:
		return new(backlogReply)
	case kindDistributionAck:
		return new(DistributionAck)
	case kindDefinitionDrained:
		return new(definitionDrained)
	case kindSignal:
		return new(signalMessage)
	case kindReservation:
		return new(reservation)
	case kindStartLockRelease:
		return new(startLockRelease)
	case kindPartitionSeed:
		return new(partitionSeed)
	case kindRoutingChange:
		return new(routingChange)
	case kindPublication:
		return new(publication)
	case kindBatchItemResult:
		return new(BatchItemResult)
	case kindMoveSubscription:
		return new(MoveSubscription)
	}
	return nil
}

func encodeMessage(msg PartitionMessage) []byte { return codec.Append([]byte{msg.Kind()}, msg) }

// decode reverses encodeMessage.
func (ob *Outbox) decode(data []byte) (PartitionMessage, error) {
	if len(data) == 0 {
		return nil, fmt.Errorf("%w: empty inter-partition message", codec.ErrCorrupt)
	}
	msg := newPartitionMessage(data[0])
	if msg == nil {
		msg = ob.tx.engine.extensions.NewMessage(data[0])
	}
	if msg == nil {
		return nil, fmt.Errorf("%w: inter-partition message of unknown kind %d", codec.ErrCorrupt, data[0])
	}
	return msg, codec.Decode(data[1:], msg)
}

// SendAs sends a message on behalf of root; messages of one sender keep their order. Local messages use a queue
// separate from the sender's, because they must be handled even if the sender is stopped.
func (ob *Outbox) SendAs(root int64, to int32, msg PartitionMessage) {
	if to != ob.tx.engine.opts.Partition {
		ob.tx.out.Outgoing = append(ob.tx.out.Outgoing, ob.tx.State.Outbox.Append(to, encodeMessage(msg)))
		return
	}
	ob.scheduleHandling(msg, to, min(root, -root))
}

// scheduleHandling schedules the step that handles a message: under its receiver if it has one, else under owner.
func (ob *Outbox) scheduleHandling(msg PartitionMessage, from int32, owner int64) {
	if a, ok := msg.(instanceMessage); ok {
		if i := ob.tx.Instances.Get(a.receiver()); i != nil {
			owner = i.Root
		}
	}
	ob.tx.Schedule(owner, Step{Op: opMessage, Key: int64(from), Payload: msg})
}

// Postpone handles the current message again after all pending steps.
func (ob *Outbox) Postpone(msg PartitionMessage, from int32) {
	ob.tx.Schedule(ob.tx.Scheduler.currentOwner, Step{Op: opMessage, Key: int64(from), Payload: msg})
}

// handleStep handles the message that s carries.
func (ob *Outbox) handleStep(s *Step) {
	ob.messageOf(s).Handle(ob.tx, int32(s.Key))
}

// messageOf returns the message that s carries.
func (ob *Outbox) messageOf(s *Step) PartitionMessage {
	if msg, ok := s.Payload.(PartitionMessage); ok {
		return msg
	}
	msg, err := ob.decode(s.Data)
	if err != nil {
		panic(err)
	}
	return msg
}

// Receive delivers an inter-partition message. Its response, the sequence number, is the acknowledgment.
type Receive struct {
	From    int32
	Seq     int64
	Payload []byte
}

// Execute implements Command.
func (c *Receive) Execute(tx *Tx, _ Call) (any, *Rejection) {
	last := tx.State.Outbox.LastReceived(c.From)
	if c.Seq > last+1 {
		return nil, Reject(InvalidState, "Message %d from partition %d arrived before message %d.", c.Seq, c.From, last+1)
	}
	if c.Seq <= last {
		return c.Seq, nil
	}
	tx.State.Outbox.SetLastReceived(c.From, c.Seq)
	msg, err := tx.Outbox.decode(c.Payload)
	if checked, ok := msg.(validator); ok && err == nil {
		err = checked.Validate(tx)
	}
	if err != nil {
		addDeadLetter(tx, fmt.Sprintf("message %d from partition %d: %v", c.Seq, c.From, err), c.Payload)
		return c.Seq, nil
	}
	tx.Outbox.scheduleHandling(msg, c.From, 0)
	return c.Seq, nil
}

// Acknowledge removes a message from the sender's outbox.
type Acknowledge struct {
	To       int32
	Seq      int64
	Returned []byte // the payload, if partition To does not exist
}

// Execute implements Command.
func (c *Acknowledge) Execute(tx *Tx, _ Call) (any, *Rejection) {
	tx.State.Outbox.Acknowledge(c.To, c.Seq)
	if c.Returned == nil {
		return nil, nil
	}
	addDeadLetter(tx, fmt.Sprintf("message %d to partition %d, which does not exist", c.Seq, c.To), c.Returned)
	if msg, err := tx.Outbox.decode(c.Returned); err == nil {
		tx.Outbox.reportFailure(msg, tx.engine.opts.Partition)
	}
	return nil, nil
}
