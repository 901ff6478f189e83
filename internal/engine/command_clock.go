package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// PinClock stops the partition's clock at a time and lets happen what is due then; Ticked answers it.
type PinClock struct{ At int64 } // Unix milliseconds

func (c *PinClock) execute(b *Batch, _ Call) (any, *Rejection) {
	if c.At < 0 {
		return nil, reject(InvalidArgument, "The clock can be pinned to a time from 1970 on, but got %d milliseconds.", c.At)
	}
	b.meta.ClockPin, b.meta.ClockPinned, b.now = c.At, true, c.At
	return b.tick(), nil
}

// ResetClock lets the partition's clock follow the machine's again.
type ResetClock struct{}

func (c *ResetClock) execute(b *Batch, _ Call) (any, *Rejection) {
	b.meta.ClockPin, b.meta.ClockPinned = 0, false
	return nil, nil
}

// Tick lets happen what is due: timers, deadlines of jobs, backoffs, expiry of messages. The partition sends it; Ticked answers it.
type Tick struct{}

// Ticked is the response to Tick and PinClock, which process a bounded number of due entries.
type Ticked struct {
	Next       int64 // due time of the first entry that was not processed, or 0
	HasBacklog bool  // that entry is already due
}

func (c *Tick) execute(b *Batch, _ Call) (any, *Rejection) { return b.tick(), nil }

func (b *Batch) tick() *Ticked {
	var todo []state.Due
	next := int64(0)
	b.tx.EachDue(b.e.dueFrom, func(d state.Due) bool {
		if d.At > b.now || len(todo) == maxDuePerBatch {
			next = d.At
			return false
		}
		todo = append(todo, d)
		return true
	})
	if next > 0 {
		b.e.dueFrom = next
	}
	for _, d := range todo {
		b.tx.RemoveDue(d)
		if b.dues++; b.at(culprit{due: b.dues}) {
			b.setAside(fmt.Sprintf("what was due at %d: kind %d, key %d", d.At, d.Kind, d.Key), nil)
			continue
		}
		b.happen(d)
		b.drain(0)
		b.steps = 0
	}
	return &Ticked{Next: next, HasBacklog: next != 0 && next <= b.now}
}

// happen lets one due thing happen. It moves no instance by itself: that is a step.
func (b *Batch) happen(d state.Due) {
	switch d.Kind {
	case state.DueTimer:
		b.fire(d.Key)
	case state.DueJob:
		b.timeOut(d.Key, d.At)
	case state.DueBackoff:
		b.backedOff(d.Key, d.At)
	case state.DueMessage:
		b.expire(d.Key)
	}
}

// fire takes a timer whose time has come out of the state; what it causes is a step of its instance.
func (b *Batch) fire(key int64) {
	t := b.tx.Timer(key)
	if t == nil {
		return
	}
	b.tx.DeleteTimer(t)
	s := step{Op: opTimer, Key: t.Instance, load: t}
	if i := b.instance(t.Instance); i != nil {
		b.pushEvent(i, s)
	} else {
		b.push(0, s)
	}
}
