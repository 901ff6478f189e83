package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Partitions speak to each other, and to themselves, in letters. A letter to another is kept in the sender's outbox until the receiver has
// confirmed it and is numbered there; the receiver remembers the last number it took from each sender and skips what it has seen.
// So a letter has its effect once, whatever is sent again after a crash. Taking it and handling it are two things: it counts as taken at once,
// and is then a step like any other, so that one that cannot be handled holds up none behind it.

// letter is one thing a partition tells another.
type letter interface {
	codec.Fields
	kind() byte
	handle(b *Batch, from int32)
}

// addressed is a letter to an element instance: it waits its turn with all that is on its way to it.
type addressed interface {
	receiver() int64
	// refuse answers in the place of an instance that cannot take anything any more.
	refuse(b *Batch, from int32)
}

// The kinds of letters. The numbers are on disk.
const (
	kindOpenSubscription  = 1
	kindCloseSubscription = 2
	kindDeliver           = 3
	kindDelivered         = 4
	kindUndeliverable     = 5
	kindInstall           = 6
	kindDone              = 7
	kindSignal            = 8
	kindUninstall         = 9
	kindPublication       = 10
	kindReplica           = 12 // 11 was used before
	kindMoveSubscription  = 20
	kindWorkItem          = 21
	kindItemWorked        = 22
)

func newLetter(kind byte) letter {
	switch kind {
	case kindOpenSubscription:
		return new(openSubscription)
	case kindCloseSubscription:
		return new(closeSubscription)
	case kindDeliver:
		return new(deliver)
	case kindDelivered:
		return new(delivered)
	case kindUndeliverable:
		return new(undeliverable)
	case kindInstall:
		return new(install)
	case kindDone:
		return new(done)
	case kindSignal:
		return new(signalLetter)
	case kindUninstall:
		return new(uninstall)
	case kindPublication:
		return new(publication)
	case kindReplica:
		return new(replica)
	case kindWorkItem:
		return new(workItem)
	case kindItemWorked:
		return new(itemWorked)
	case kindMoveSubscription:
		return new(moveSubscription)
	}
	return nil
}

func encodeLetter(l letter) []byte { return codec.Append([]byte{l.kind()}, l) }

// readLetter reads what encodeLetter wrote.
func readLetter(data []byte) (letter, error) {
	if len(data) == 0 {
		return nil, fmt.Errorf("%w: empty letter", codec.ErrCorrupt)
	}
	l := newLetter(data[0])
	if l == nil {
		return nil, fmt.Errorf("%w: letter of unknown kind %d", codec.ErrCorrupt, data[0])
	}
	return l, codec.Decode(data[1:], l)
}

// send gives a letter to a partition. One to this partition is a step of whom it is addressed to, else of the sender's post: a queue of its own,
// as letters are handled whatever becomes of the sender.
func (b *Batch) send(to int32, l letter) { b.sendFor(b.doing, to, l) }

// sendFor sends a letter of a root process instance, or of its post: letters of one sender keep their order.
func (b *Batch) sendFor(root int64, to int32, l letter) {
	if to != b.e.opts.Partition {
		b.out.Outgoing = append(b.out.Outgoing, b.tx.Send(to, encodeLetter(l)))
		return
	}
	b.post(l, to, min(root, -root))
}

// post makes a step of a letter that has come.
func (b *Batch) post(l letter, from int32, owner int64) {
	if a, ok := l.(addressed); ok {
		if i := b.instance(a.receiver()); i != nil {
			owner = i.Root
		}
	}
	b.push(owner, step{Op: opLetter, Key: int64(from), load: l})
}

// takeLetter handles a letter whose turn has come.
func (b *Batch) takeLetter(s *step) {
	b.letterOf(s).handle(b, int32(s.Key))
}

func (b *Batch) letterOf(s *step) letter {
	if l, ok := s.load.(letter); ok {
		return l
	}
	l, err := readLetter(s.Data)
	if err != nil {
		panic(err)
	}
	return l
}

// Receive takes a letter from another partition. Its reply is the confirmation.
type Receive struct {
	From    int32
	Seq     int64
	Payload []byte
}

func (c *Receive) execute(b *Batch, _ Call) (any, *Rejection) {
	last := b.tx.Taken(c.From)
	if c.Seq > last+1 {
		return nil, reject(InvalidState, "Letter %d from partition %d came before letter %d.", c.Seq, c.From, last+1)
	}
	if c.Seq <= last {
		return c.Seq, nil
	}
	b.tx.SetTaken(c.From, c.Seq)
	l, err := readLetter(c.Payload)
	if checked, ok := l.(interface{ check(*Batch) error }); ok && err == nil {
		err = checked.check(b)
	}
	if err != nil {
		b.setAside(fmt.Sprintf("letter %d from partition %d: %v", c.Seq, c.From, err), c.Payload)
		return c.Seq, nil
	}
	b.post(l, c.From, 0)
	return c.Seq, nil
}

// Confirm tells the sender that its letter was taken, or gives it back.
type Confirm struct {
	To       int32
	Seq      int64
	Returned []byte // the letter, where there is no partition To
}

func (c *Confirm) execute(b *Batch, _ Call) (any, *Rejection) {
	b.tx.Confirm(c.To, c.Seq)
	if c.Returned == nil {
		return nil, nil
	}
	b.setAside(fmt.Sprintf("letter %d to partition %d, which does not exist", c.Seq, c.To), c.Returned)
	if l, err := readLetter(c.Returned); err == nil {
		b.answerFor(l, b.e.opts.Partition)
	}
	return nil, nil
}

// done tells that a partition has done its part of a distribution.
type done struct{ Key int64 }

func (*done) kind() byte              { return kindDone }
func (m *done) Fields(c *codec.Codec) { c.Int64(&m.Key) }

func (m *done) handle(b *Batch, _ int32) {
	d := b.tx.Distribution(m.Key)
	if d == nil {
		return
	}
	if d.Left--; d.Left > 0 {
		b.tx.PutDistribution(d)
		return
	}
	b.tx.DeleteDistribution(d.Key)
	b.reply(d.Request, Held{}, nil)
}

// Held as a reply's value means: give the value that was held back when the request was made.
type Held struct{}

// HoldUntilDone as a reply's value means: keep Value, and give it to the caller when a Held follows.
type HoldUntilDone struct{ Value any }

// distribute sends a letter to all other partitions; the caller gets value when all have done it.
func (b *Batch) distribute(key int64, m letter, call Call, value any) (any, *Rejection) {
	others := b.e.opts.Partitions - 1
	if others == 0 {
		return value, nil
	}
	b.tx.PutDistribution(newDistribution(key, others, call.Request))
	for p := int32(1); p <= b.e.opts.Partitions; p++ {
		if p != b.e.opts.Partition {
			b.send(p, m)
		}
	}
	return HoldUntilDone{value}, nil
}

func newDistribution(key int64, left int32, request uint64) *state.Distribution {
	return &state.Distribution{Key: key, Left: left, Request: request}
}

// aside is what nobody could handle.
type aside struct {
	At   int64
	What string
	Data []byte
}

// Fields visits the fields.
func (a *aside) Fields(c *codec.Codec) {
	c.Int64(&a.At)
	c.String(&a.What)
	c.Bytes(&a.Data)
}

func (b *Batch) setAside(what string, data []byte) {
	b.meta.Aside++
	b.tx.PutAside(b.meta.Aside, codec.Encode(&aside{b.now, what, data}))
	b.alarm(what)
}

// answerFor tells the sender of a letter that the engine fails on it, where it would wait for ever.
func (b *Batch) answerFor(l letter, from int32) {
	if f, ok := l.(interface{ failed(*Batch, int32) }); ok {
		f.failed(b, from)
	}
}
