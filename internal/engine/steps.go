package engine

import (
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Process executes one command with what follows from it, as far as its slice of time goes.
func (b *Batch) Process(cmd Command, call Call) {
	b.steps, b.budget = 0, nil
	if b.commands++; b.at(culprit{command: b.commands}) {
		b.giveUp(cmd, call)
		return
	}
	value, refused := b.carryOut(cmd, call)
	b.drain(0)
	if _, later := value.(deferredReply); !later || refused != nil {
		b.reply(call.Request, value, refused)
	}
}

// drain works off what was pushed. The first taken steps were stored and belong to the owner whose turn it is. Once the slice is over,
// and where steps of an owner are stored already, what follows is stored behind them: so order holds within an owner.
func (b *Batch) drain(taken int) {
	b.pushChanges()
	over := b.careful
	for i := 0; i < len(b.queue); i++ {
		s := &b.queue[i]
		if (i > 0 || taken == 0) && !over && b.spent() { // a turn does one step whatever the time, a command need not
			over = true
		}
		switch {
		case i < taken && over && i > 0 && !b.careful:
			b.putBack(s.Root, b.queue[i:taken])
			i = taken - 1
		case i >= taken && b.stopped(s.Root):
			b.refuseEntry(*s)
		case i >= taken && (over || b.queued(s.Root) || b.costly(s.Root)):
			b.store(*s)
		default:
			b.steps++
			b.begun = i + 1
			b.perform(*s)
			b.weighStep(s.Root)
			b.pushChanges()
		}
	}
	clear(b.queue)
	b.queue, b.begun, b.hops, b.doing = b.queue[:0], 0, 0, b.turning
}

// spent tells whether the slice of a command or turn is over.
func (b *Batch) spent() bool {
	return b.steps >= b.stepLimit || b.written > maxWritten || b.left != nil && !b.left()
}

// maxWritten is after how many bytes of variables a batch ends, as it is held in memory.
const maxWritten = 32 << 20

// perform is the door: the only way to move an instance. It asks who may pass before it reads the model, which may be what is broken.
func (b *Batch) perform(s step) {
	b.doing, b.hops, b.budget = s.Root, s.Hops, nil
	if s.Root > 0 && b.stopped(s.Root) {
		b.refuseEntry(s)
		return
	}
	ending := false
	if s.Root > 0 {
		root := b.instance(s.Root)
		ending = root == nil && s.Op != opBatch || root != nil && root.Stage == state.Terminate
	}
	switch {
	case !ending:
		if b.e.disturb != nil {
			b.e.disturb(s)
		}
		b.move(s)
	case s.Op.passesAnEnding():
		b.move(s)
	default:
		b.melt(s)
	}
}

// passesAnEnding tells whether a step is done though its root is being ended.
func (o op) passesAnEnding() bool {
	return o == opTerminate || o == opEmpty || o == opLetter || o == opForget || o == opTask || o == opMigrate
}

// melt takes a step out of a root that is being ended: a token on its way leaves its scope, everything else has lost its sense.
func (b *Batch) melt(s step) {
	if s.Op == opActivate || s.Op == opTake {
		if scope := b.node(s.Key); scope != nil {
			b.tokenGone(scope)
		}
	}
	if s.Op == opItems {
		b.tx.DropLoopItems(s.Key, maxPiece)
		b.push(s.Root, step{Op: opForget, Key: s.Key})
	}
}

func (b *Batch) move(s step) {
	switch s.Op {
	case opLetter:
		b.takeLetter(&s)
		return
	case opTimer:
		b.goOff(&s)
		return
	case opSignal:
		b.reach(loadOf[signalReach](&s))
		return
	case opBatch:
		b.goOnWithBatch(s.Key)
		return
	case opCondition:
		b.look(&s)
		return
	case opMigrate:
		b.goOnMigrating(&s)
		return
	case opForget:
		if b.tx.DropLoopItems(s.Key, maxPiece) {
			b.push(s.Root, s)
		}
		return
	}
	n := b.node(s.Key)
	if n == nil {
		return
	}
	switch s.Op {
	case opActivate:
		b.activate(n, s)
	case opTake:
		b.arrive(n, s)
	case opRun:
		b.run(n)
	case opComplete:
		if b.completable(n) {
			b.complete(n)
		}
	case opTerminate:
		if s.Loop == unasked {
			n.inst.Unasked = true
		}
		b.terminate(n)
	case opEvent:
		b.trigger(n, s.Element, s.Data)
	case opTask:
		b.continueTask(n)
	case opSettle:
		b.settle(n, s)
	case opEmpty:
		b.empty(n, s.At, 0)
	case opSweep:
		b.sweepOn(n, &s)
	case opReplace:
		b.replace(n, &s)
	case opItems:
		if n.inst.Left > 0 { // else the loop has enough
			b.beginPiece(n, int32(s.At), b.tx.TakeLoopItems(n.inst.Key, int32(s.At)))
		}
	}
}
