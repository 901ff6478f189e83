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

// processLoop alternates between command batches and scheduling rounds until the partition stops.
func (p *Partition) loop() {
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
				batch = nil // already applied, so its commands must not be reported as not executed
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

// batchRun is the input of one engine transaction: commands and due timers, or a scheduling round. It persists across
// retries after a panic.
type effort struct {
	batch    []*request
	round    bool
	ticked   bool // whether due timers were processed
	takers   int  // number of claimed long polls at the end of batch
	attempts engine.PanicTracker
}

// runBatch executes a batch, retrying after engine panics, and passes it to the commit loop.
func (p *Partition) work(e *effort) error {
	p.stats.Commands.Add(int64(len(e.batch)))
	for {
		done, err := p.try(e)
		if err != nil || done {
			return err
		}
	}
}

// tryBatch executes a batch once. After an engine panic it returns false, and the next attempt skips the cause.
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
		if p.writer.IsFenced() { // the engine read the new leader's writes
			err = journal.ErrFenced
			return
		}
		p.o.Logger.Error("the engine panicked; this is a bug in Tutti", "partition", p.o.Number, "error", cause, "stack", string(debug.Stack()))
		if b == nil || !e.attempts.RecordPanic(b) {
			err = fmt.Errorf("the engine panicked repeatedly: %v", cause)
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

// maxClockSkewMillis is the largest clock skew for which time stays monotonic across a leader change.
const skew = 1000

// now returns the system time, or the previous leader's last time if that is slightly ahead. A larger difference is
// ignored, because a wrong clock would delay timers.
func (p *Partition) now() int64 {
	now := p.o.Now()
	if ahead := p.since - now; ahead > 0 && ahead <= skew {
		return p.since
	}
	return now
}

// executeCommands executes the batch's commands, due timers and claimed long polls.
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
	for _, r := range e.batch[own:] { // polls claimed by an earlier attempt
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

// maxPollsPerBatch limits the long polls served within a batch. The rest are woken after the commit.
const maxTakers = 64

// servePolls activates the batch's new jobs for waiting long polls.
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
		more = p.admit(more) // register all first, so that each gets a response after a panic
		e.batch, e.takers = append(e.batch, more...), e.takers+len(more)
		for _, r := range more {
			process(b, r, leastTime)
		}
	}
}

// runRound runs queued steps for one time slice.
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

// tickRequest is the request id reserved for the partition's own Tick commands.
const tickRequest = 1

// storeFailure returns the storage or corruption error that caused a panic, or nil for other panics.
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

// applyBatch writes an executed batch to the journal and passes it to the commit loop.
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
		p.nextDue = 0 // set again from the Tick response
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

// logFailures logs and counts a batch's stopped instances and dead letters.
func (p *Partition) report(out *engine.Outcome) {
	for _, root := range out.Stopped {
		p.stats.Stopped.Add(1)
		p.o.Logger.Error("stopped a process instance after an engine failure; it can be canceled", "partition", p.o.Number, "processInstance", root)
	}
	for _, what := range out.Alarms {
		p.stats.Aside.Add(1)
		p.o.Logger.Error("stored a dead letter that the engine cannot process", "partition", p.o.Number, "detail", what)
	}
}

// matchReply adds an engine reply to c if its request is still waiting.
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

// failRequests responds with err to the requests of a failed batch.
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

// failPending responds to all remaining requests at shutdown: with ErrStopped if they were not executed, and otherwise
// with an unknown outcome.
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

// batchError returns the error for the callers of a batch that failed with err.
func (p *Partition) fate(err error) error {
	if errors.Is(err, journal.ErrFenced) {
		return ErrStopped
	}
	return unknown(p.Err())
}

// unknownOutcome returns the error for a command that may have been executed. It uses DeadlineExceeded because clients
// automatically retry backpressure errors.
func unknown(why error) error {
	return &engine.Rejection{Code: engine.DeadlineExceeded, Message: fmt.Sprintf(
		"The server stopped while the command was in progress (%v). It may have been executed: check the result before sending it again.", why)}
}

// rejectQueued responds with ErrStopped to all queued commands. submit also calls it when racing with shutdown.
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
