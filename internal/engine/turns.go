package engine

import (
	"math"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// Steps that find no time are stored by their owner, and owners take turns: each gets a slice in every round, whatever the others have. So
// an instance that goes round for ever, or that has 50,000 elements, costs the others a slice and no more.
//
// A round has three rows. Who is left behind by a command, or by something due, stands in the first: that is how short work waits that met a busy
// moment. Those of them who are likely to take long stand in a row of their own (costly.go). Who has had a turn and is not done, and whoever it called into
// being, stands in the last. So instances that multiply for ever make the last row longer, and nobody else's wait.

// Round gives a turn to everybody who waited when it began, or until the time is over: one of each row, then the next of each. It is a
// batch of its own, so that no answer to a command waits for it.
func (b *Batch) Round() {
	b.inRound = true
	last := b.meta.Place
	if b.e.passedOver {
		if _, _, more := b.tx.NextTurn(b.e.lastPlace, math.MaxInt64); !more || !b.sparing {
			b.e.lastPlace, b.e.passedOver = lastRow, false
		}
	}
	for first, costly, others := true, true, true; first || costly || others; {
		first = first && b.nextTurn(&b.e.firstPlace, last)
		costly = costly && b.nextTurn(&b.e.costlyPlace, costlyRow+last)
		others = others && b.nextTurn(&b.e.lastPlace, lastRow+last)
		if b.written > maxWritten || b.left != nil && !b.left() {
			break
		}
	}
}

// nextTurn gives a turn to the first from a place on; false when there is nobody up to the last.
func (b *Batch) nextTurn(at *int64, last int64) bool {
	for range maxPassedOver {
		place, root, found := b.tx.NextTurn(*at, last)
		if !found {
			*at = max(*at, last+1) // places up to there are not given out again
			return false
		}
		*at = place + 1
		if !b.sparing || place < lastRow || !b.grows(root) {
			b.turn(root)
			return true
		}
		b.e.passedOver = true
	}
	return false
}

// maxPassedOver is how many are looked at for one turn while space is spared.
const maxPassedOver = 1000

// Spare lets nobody take a turn in the last row of the next round who may need more and more space: what goes on and on would take the last of it, and
// then nobody could finish or delete anything. Who is being ended gives space back, and batch operations are how many are ended.
func (b *Batch) Spare() { b.sparing = true }

// grows tells whether the steps of an owner may lead to more.
func (b *Batch) grows(root int64) bool {
	key := max(root, -root)
	if i := b.instance(key); i != nil {
		return i.Stage != state.Terminate
	}
	return root < 0 && b.tx.BatchOperation(key) == nil // letters of one that has ended
}

// turn works off stored steps of an owner for the length of a slice.
func (b *Batch) turn(root int64) {
	o := b.owner(root)
	b.leavePlace(o)
	b.turning, b.doing, b.steps, b.stepLimit = root, root, 0, min(b.e.stepLimit, maxTurn)
	switch {
	case root <= 0 && b.careful:
		b.ownStep(o)
	case b.at(culprit{root: root}):
		b.stop(root)
	default:
		for !o.empty() && (b.steps == 0 || !b.spent() && !b.careful) {
			b.queue = append(b.queue, b.next(o)...)
			b.drain(len(b.queue))
		}
	}
	if o.empty() {
		b.leavePlace(o) // it may have got one for a step that is done by now
	} else {
		b.takePlace(o)
	}
	b.turning, b.doing = 0, 0
}

// ownStep takes a single step of the partition itself, so that it is known which one fails.
func (b *Batch) ownStep(o *owner) {
	steps := b.next(o)
	if len(steps) > 1 {
		b.putBack(o.root, steps[1:])
	}
	if b.own++; b.at(culprit{own: b.own}) {
		b.setAside("a step of the partition itself", encodeSteps(steps[:1]))
		if steps[0].Op == opLetter {
			b.answerFor(b.letterOf(&steps[0]), int32(steps[0].Key))
		}
		return
	}
	b.queue = append(b.queue, steps[0])
	b.drain(1)
}
