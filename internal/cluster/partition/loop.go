package partition

import (
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// loop takes commands in batches until the partition stops. Between them, steps that are stored take turns.
func (p *Partition) loop() {
	defer p.done.Done()
	defer close(p.commits)
	defer p.writer.Close()
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	batch := make([]*request, 0, maxBatchCommands)
	for {
		batch = batch[:0]
		var stopped bool
		if batch, stopped = p.first(batch, timer); stopped {
			p.refuseRest()
			return
		}
		batch = p.setApart(p.admit(p.take(batch)))
		var err error
		if len(batch) > 0 || !p.turns || p.isDue() {
			err = p.work(&effort{batch: batch})
		}
		if err == nil && p.turnsNow(len(batch) > 0) {
			if err = p.work(&effort{round: true}); err != nil {
				batch = nil // it is on its way: who still waits for more of it is not told that nothing happened
			}
			p.rest()
		}
		if err != nil {
			p.fail(err)
			p.answerAll(batch, p.fate(err))
			p.refuseRest()
			return
		}
	}
}

// effort is what one batch of the engine does: commands and what is due, or a round of turns. After a panic it is done again.
type effort struct {
	batch    []*request
	round    bool
	ticked   bool // what was due has happened
	takers   int  // who got a place in the batch as he waited for what it offers
	attempts engine.PanicTracker
}

// work lets the engine decide and hands the outcome to the commit goroutine.
func (p *Partition) work(e *effort) error {
	p.stats.Commands.Add(int64(len(e.batch)))
	for {
		done, err := p.try(e)
		if err != nil || done {
			return err
		}
	}
}

// try makes an effort once. It returns false when the engine panicked, and what it panicked at is left out the next time.
func (p *Partition) try(e *effort) (done bool, err error) {
	kv, err := p.writer.Begin()
	if err != nil {
		return false, err
	}
	var b *engine.Tx
	defer func() {
		cause := recover()
		if cause == nil {
			return
		}
		kv.Discard()
		p.engine.ResetCaches()
		if err = storeFailure(cause); err != nil {
			return
		}
		if p.writer.IsFenced() { // it saw what another node does
			err = journal.ErrFenced
			return
		}
		p.o.Logger.Error("the engine failed, which is a defect of the server", "partition", p.o.Number, "error", cause, "stack", string(debug.Stack()))
		if b == nil || !e.attempts.RecordPanic(b) {
			err = fmt.Errorf("the engine fails again and again: %v", cause)
		}
	}()
	b = p.engine.Begin(state.NewTx(kv, p.o.Number), p.now())
	e.attempts.Prepare(b)
	if e.round {
		p.round(b)
	} else {
		p.decide(e, b)
	}
	return true, p.finish(kv, b, e)
}

// skew is how much the clocks of nodes may differ without time going backwards for a partition that moves.
const skew = 1000

// now is the machine's time. Where the node before was a little ahead, time stands still until this one is as far; a greater difference is a clock that was
// wrong, and would hold up timers.
func (p *Partition) now() int64 {
	now := p.o.Now()
	if ahead := p.since - now; ahead > 0 && ahead <= skew {
		return p.since
	}
	return now
}

// decide executes the commands of a batch, and what is due.
func (p *Partition) decide(e *effort, b *engine.Tx) {
	if len(e.batch) > 1 || p.turns || p.inside() {
		b.Scheduler.SetContended()
	}
	all := newSlice(batchTime)
	own := len(e.batch) - e.takers
	for _, r := range e.batch[:own] {
		process(b, r, min(commandTime, max(leastTime, all.rest())))
	}
	if e.ticked = p.nextDue != 0 && p.nextDue <= b.Now(); e.ticked {
		b.Scheduler.LimitTime(newSlice(commandTime).left)
		b.Process(&engine.Tick{}, engine.Call{Request: tickRequest})
	}
	for _, r := range e.batch[own:] { // it is done again
		process(b, r, leastTime)
	}
	p.handOut(e, b)
}

func process(b *engine.Tx, r *request, within time.Duration) {
	b.Scheduler.LimitTime(newSlice(within).left)
	call := r.call
	call.Request = r.id
	b.Process(r.cmd, call)
}

// maxTakers bounds who gets a place in one batch because he waits. Others are woken once it is durable.
const maxTakers = 64

// handOut gives what the batch has put on offer to those who wait for it.
func (p *Partition) handOut(e *effort, b *engine.Tx) {
	for all := newSlice(commandTime); p.o.Takers != nil && e.takers < maxTakers && all.left(); {
		offered := b.AvailableJobs()
		takers := p.o.Takers(offered[:min(len(offered), maxTakers-e.takers)])
		if len(takers) == 0 {
			return
		}
		more := make([]*request, len(takers))
		for i, t := range takers {
			more[i] = &request{cmd: t.Jobs, call: engine.Call{Caller: t.Caller, Operation: commands.TraitsOf(t.Jobs).Operation}, lane: Internal, arrived: time.Now(), reply: t.Reply}
		}
		more = p.admit(more) // all of them first: whatever happens to one, the others are answered
		e.batch, e.takers = append(e.batch, more...), e.takers+len(more)
		for _, r := range more {
			process(b, r, leastTime)
		}
	}
}

// round gives turns to those who wait.
func (p *Partition) round(b *engine.Tx) {
	length := roundTime
	switch {
	case p.inside():
		length = busyRoundTime
	case p.company > 0:
		length = companyRoundTime
	}
	b.Scheduler.LimitTime(newSlice(length).left)
	if p.o.Full != nil && p.o.Full(Starting) != nil {
		b.Scheduler.SetLowOnSpace()
	}
	b.RunRound()
}

// tickRequest is the id of the partition's own question, which no caller has.
const tickRequest = 1

// storeFailure tells whether a panic means that the store cannot be trusted any more.
func storeFailure(cause any) error {
	err, ok := cause.(error)
	if !ok {
		return nil
	}
	var storage *state.StorageError
	if errors.As(err, &storage) || errors.Is(err, codec.ErrCorrupt) {
		return err
	}
	return nil
}

// finish applies a decided batch and passes it on.
func (p *Partition) finish(kv *journal.Batch, b *engine.Tx, e *effort) error {
	out := b.End()
	p.turns, p.idle = out.HasQueuedSteps, e.round && out.Position == 0
	p.pinnedAt, p.pinned = b.PinnedTime()
	c := &commit{out: out, round: e.round, room: make([]room, len(e.batch))}
	for i, r := range e.batch {
		c.room[i] = room{r.lane, r.size, r}
	}
	if out.Position != 0 {
		if p.o.Note != nil {
			kv.SetPayload(p.o.Note(out, e.round))
		}
		if err := kv.Apply(p.o.Number, out.Position, b.Now(), out.Records); err != nil {
			return err
		}
		c.journal = kv
	} else {
		kv.Discard()
	}
	if e.ticked {
		p.nextDue = 0 // the tick's answer tells what is next
	}
	if out.NextDue != 0 && (p.nextDue == 0 || out.NextDue < p.nextDue) {
		p.nextDue = out.NextDue
	}
	for _, r := range out.Replies {
		p.settle(c, r)
	}
	p.stats.Batches.Add(1)
	p.stats.add(&out.Counts)
	p.report(out)
	p.under.Add(1)
	p.commits <- c
	return nil
}

// report says aloud what the engine could not go on with.
func (p *Partition) report(out *engine.Outcome) {
	for _, root := range out.Stopped {
		p.stats.Stopped.Add(1)
		p.o.Logger.Error("a process instance is stopped, as the engine fails on it; it can be cancelled", "partition", p.o.Number, "processInstance", root)
	}
	for _, what := range out.Alarms {
		p.stats.Aside.Add(1)
		p.o.Logger.Error("something was laid aside, as the engine cannot handle it; all else goes on", "partition", p.o.Number, "what", what)
	}
}

// settle finds who waits for a reply.
func (p *Partition) settle(c *commit, r engine.Reply) {
	if t, ok := r.Value.(*engine.Ticked); ok && t.Next != 0 && (p.nextDue == 0 || t.Next < p.nextDue) {
		p.nextDue = t.Next
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	w := p.waiting[r.Request]
	if w == nil {
		return
	}
	if hold, ok := r.Value.(engine.HoldReply); ok {
		w.held = hold.Value
		return
	}
	delete(p.waiting, r.Request)
	a := answer{to: w, value: r.Value}
	if r.Rejection != nil {
		a.err = r.Rejection
		p.stats.Rejected.Add(1)
	} else if _, ok := r.Value.(engine.ReleaseReply); ok {
		a.value = w.held
	}
	c.answers = append(c.answers, a)
}

// answerAll answers the requests of a batch that failed.
func (p *Partition) answerAll(batch []*request, err error) {
	for _, r := range batch {
		p.mu.Lock()
		_, open := p.waiting[r.id]
		delete(p.waiting, r.id)
		p.mu.Unlock()
		p.limiter.leave(r.lane, r.size)
		if open {
			r.reply(nil, err)
		}
	}
}

// refuseRest answers everybody who still waits when the partition stops: first those whose commands nobody has looked at, then those
// whose commands have begun to have effects.
func (p *Partition) refuseRest() {
	p.refuseLanes()
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, r := range p.apart {
		if p.waiting[r.id] == r {
			delete(p.waiting, r.id)
			r.reply(nil, ErrStopped)
		}
	}
	for id, r := range p.waiting {
		delete(p.waiting, id)
		r.reply(nil, unknown(ErrStopped))
	}
}

// fate tells the callers of a batch that failed what became of it.
func (p *Partition) fate(err error) error {
	if errors.Is(err, journal.ErrFenced) {
		return ErrStopped
	}
	return unknown(p.Err())
}

// unknown tells a caller that his command may have been executed. It must not look like a refusal: many clients repeat what was refused.
func unknown(why error) error {
	return &engine.Rejection{Code: engine.DeadlineExceeded, Message: fmt.Sprintf(
		"The server stopped while the command was under way (%v). It may be executed or not: look at the result before sending it again.", why)}
}

// refuseLanes refuses the commands that nobody has looked at. Who sends one while the partition stops calls it too, so that none is left
// behind.
func (p *Partition) refuseLanes() {
	for _, lane := range p.lanes {
		for empty := false; !empty; {
			select {
			case r := <-lane:
				p.limiter.leave(r.lane, r.size)
				r.reply(nil, ErrStopped)
			default:
				empty = true
			}
		}
	}
}
