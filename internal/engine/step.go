package engine

import (
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// op is what a step does. The numbers are on disk, in steps that are stored.
type op byte

const (
	opActivate  op = 1  // bring the element Element to life in the scope Key
	opTake      op = 2  // the token on the flow Flow arrives, in the scope Key
	opRun       op = 3  // the instance Key goes on from its stage
	opComplete  op = 4  // the instance Key has done its work
	opTerminate op = 5  // end the instance Key before its work is done
	opLetter    op = 6  // take a letter from the partition Key
	opEvent     op = 7  // the event Element, which the instance Key waits for, happens
	opSettle    op = 8  // see whether an inclusive join in the scope Key can go on
	opTimer     op = 9  // a timer has gone off
	opEmpty     op = 10 // end what is inside the scope Key, from the child after At on
	opItems     op = 11 // begin the next items of the multi-instance body Key, from number At on
	opForget    op = 12 // drop the items that the multi-instance body Key did not begin
	opSignal    op = 13 // a signal reaches the next who wait for it
	opTask      op = 14 // the transition of the instance Key's user task goes on
	opCondition op = 15 // conditional events look, at what changed or as the instance Key has begun to wait
	opBatch     op = 16 // the batch operation Key goes on
	opReplace   op = 17 // end what was inside the scope Key when this began, from the child after At on
	opSweep     op = 18 // an instruction reaches the next instances of its element in the process instance Key
	opMigrate   op = 19 // the migration of the process instance Key goes on
)

// step is one move of the state machine. Steps are the only way in which instances move, and each of them is short.
type step struct {
	Op      op
	Key     int64
	Element int32
	Flow    int32
	Data    []byte
	Loop    int32 // of an inner instance to activate: its number, from 1; or one of the marks below
	Root    int64 // whose step it is: a root process instance; 0: the partition itself; negative: the letters of that root
	Hops    int32 // how many steps led here in a row, without a wait
	At      int64 // how far work has come that takes several steps

	load codec.Fields // what Data holds, while the step is in memory
}

// loadOf is what a step brings along, read where the step was stored.
func loadOf[T any, P interface {
	*T
	codec.Fields
}](s *step) P {
	if load, ok := s.load.(P); ok {
		return load
	}
	load := P(new(T))
	if err := codec.Decode(s.Data, load); err != nil {
		panic(err)
	}
	return load
}

// What Loop says where there is no loop.
const (
	ownVariables = -1 // Data are variables that the new instance has of its own
	lookGoesOn   = -3 // for a join that can go on: Element is the next gateway, At is how far what could come to it was looked at
	unasked      = -2 // of what is ended: no listener is asked, nor waited for; a scope that is emptied by this ends too
)

// Fields visits the fields.
func (s *step) Fields(c *codec.Codec) {
	c.Byte((*byte)(&s.Op))
	c.Int64(&s.Key)
	c.Int32(&s.Element)
	c.Int32(&s.Flow)
	c.Bytes(&s.Data)
	c.Int32(&s.Loop)
	c.Int64(&s.Root)
	c.Int32(&s.Hops)
	c.Int64(&s.At)
}

// push adds a step of an owner behind what is on its way.
func (b *Batch) push(root int64, s step) {
	s.Root, s.Hops = root, b.hops+1
	b.queue = append(b.queue, s)
}
