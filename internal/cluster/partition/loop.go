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
func (p *Partition) processLoop() {
	defer close(p.commits)
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	batch := make([]*request, 0, maxBatchCommands)
	for {
		batch = batch[:0]
		var stopped bool
		if batch, stopped = p.waitForWork(batch, timer); stopped {
			p.failPending()
			return
		}
		batch = p.deferExpensive(p.registerRequests(p.fillBatch(batch)))
		p.isPaused = p.pauseRequested.Load()
		var err error
		if len(batch) > 0 || !p.rounds.hasQueuedSteps || p.isDue() {
			err = p.runBatch(&batchRun{batch: batch})
		}
		if err == nil && !p.isPaused && p.rounds.shouldRunRound(len(batch) > 0) {
			if err = p.runBatch(&batchRun{isRound: true}); err != nil {
				batch = nil // already applied, so its commands must not be reported as not executed
			}
			p.rounds.throttleRounds(p.opts.Lag())
		}
		if err != nil {
			p.fail(err)
			p.failRequests(batch, p.batchError(err))
			p.failPending()
			return
		}
	}
}

// batchRun is the input of one engine transaction: commands and due timers, or a scheduling round. It persists across
// retries after a panic.
type batchRun struct {
	batch        []*request
	isRound      bool
	ticked       bool // whether due timers were processed
	claimedPolls int  // number of claimed long polls at the end of batch
	attempts     engine.PanicTracker
}

// runBatch executes a batch, retrying after engine panics, and passes it to the commit loop.
func (p *Partition) runBatch(e *batchRun) error {
	p.stats.Commands.Add(int64(len(e.batch)))
	for {
		done, err := p.tryBatch(e)
		if err != nil || done {
			return err
		}
	}
}

// tryBatch executes a batch once. After an engine panic it returns false, and the next attempt skips the cause.
func (p *Partition) tryBatch(e *batchRun) (done bool, err error) {
	kv := p.opts.Journal.Begin()
	var tx *engine.Tx
	defer func() {
		cause := recover()
		if cause == nil {
			return
		}
		kv.Discard()
		p.engine.ResetCaches()
		p.cache.Reset()
		if err = storeFailure(cause); err != nil {
			return
		}
		p.opts.Logger.Error("the engine panicked; this is a bug in Tutti", "partition", p.opts.Number, "error", cause,
			"stack", string(debug.Stack()))
		if tx == nil || !e.attempts.RecordPanic(tx) {
			err = fmt.Errorf("the engine panicked repeatedly: %v", cause)
		}
	}()
	tx = p.engine.Begin(state.NewTx(p.cache.Wrap(kv), p.opts.Number), p.now())
	e.attempts.Prepare(tx)
	if e.isRound {
		p.runRound(tx)
	} else {
		p.executeCommands(e, tx)
	}
	return true, p.applyBatch(kv, tx, e)
}

// maxClockSkewMillis is the largest clock skew for which time stays monotonic across a leader change.
const maxClockSkewMillis = 1000

// now returns the system time, or the previous leader's last time if that is slightly ahead. A larger difference is
// ignored, because a wrong clock would delay timers.
func (p *Partition) now() int64 {
	now := p.opts.Now()
	if ahead := p.prevLeaderTime - now; ahead > 0 && ahead <= maxClockSkewMillis {
		return p.prevLeaderTime
	}
	return now
}

// executeCommands executes the batch's commands, due timers and claimed long polls.
func (p *Partition) executeCommands(e *batchRun, tx *engine.Tx) {
	isContended := len(e.batch) > 1 || p.rounds.hasQueuedSteps || p.hasQueuedCommands()
	if isContended {
		tx.Scheduler.SetContended()
	}
	budget := newTimeSlice(batchTime)
	own := len(e.batch) - e.claimedPolls
	for _, r := range e.batch[:own] {
		if p.isPaused && !r.runsWhilePaused() {
			tx.Reply(r.id, nil, ErrPaused)
			continue
		}
		limitTime(tx, min(commandTime, max(minCommandTime, budget.remaining())), !isContended)
		executeRequest(tx, r)
	}
	if e.ticked = !p.isPaused && p.nextDue != 0 && p.nextDue <= tx.Now(); e.ticked {
		limitTime(tx, commandTime, false)
		tx.Process(&engine.Tick{}, engine.Call{Request: tickRequest})
	}
	for _, r := range e.batch[own:] { // polls claimed by an earlier attempt
		limitTime(tx, minCommandTime, false)
		executeRequest(tx, r)
	}
	if !p.isPaused {
		p.servePolls(e, tx)
	}
}

// limitTime starts a time slice.
func limitTime(tx *engine.Tx, length time.Duration, mayExtend bool) {
	if slice := newTimeSlice(length); mayExtend {
		tx.Scheduler.LimitTime(slice.extended(tx.State.Writes))
	} else {
		tx.Scheduler.LimitTime(slice.hasTime)
	}
}

func executeRequest(tx *engine.Tx, r *request) {
	call := r.call
	call.Request = r.id
	tx.Process(r.cmd, call)
}

// maxPollsPerBatch limits the long polls served within a batch. The rest are woken after the commit.
const maxPollsPerBatch = 64

// servePolls activates the batch's new jobs for waiting long polls.
func (p *Partition) servePolls(e *batchRun, tx *engine.Tx) {
	for budget := newTimeSlice(commandTime); p.opts.ClaimPolls != nil && e.claimedPolls < maxPollsPerBatch &&
		budget.hasTime(); {
		offered := tx.AvailableJobs()
		polls := p.opts.ClaimPolls(offered[:min(len(offered), maxPollsPerBatch-e.claimedPolls)])
		if len(polls) == 0 {
			return
		}
		more := make([]*request, len(polls))
		for i, t := range polls {
			more[i] = &request{
				cmd:      t.Jobs,
				call:     engine.Call{Caller: t.Caller, Operation: commands.TraitsOf(t.Jobs).Operation},
				priority: Internal,
				arrived:  time.Now(),
				reply:    t.Reply,
			}
		}
		more = p.registerRequests(more) // register all first, so that each gets a response after a panic
		e.batch, e.claimedPolls = append(e.batch, more...), e.claimedPolls+len(more)
		for _, r := range more {
			limitTime(tx, minCommandTime, false)
			executeRequest(tx, r)
		}
	}
}

// runRound runs queued steps for one time slice.
func (p *Partition) runRound(tx *engine.Tx) {
	length := roundTime
	switch {
	case p.hasQueuedCommands():
		length = busyRoundTime
	case p.rounds.contendedRounds > 0:
		length = contendedRoundTime
	}
	limitTime(tx, length, p.rounds.awaitedTicket != 0)
	if p.opts.CheckSpace != nil && p.opts.CheckSpace(Starting) != nil {
		tx.Scheduler.SetLowOnSpace()
	}
	tx.RunRound()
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
func (p *Partition) applyBatch(kv *journal.Batch, tx *engine.Tx, e *batchRun) error {
	out := tx.End()
	p.cache.Flush()
	p.rounds.hasQueuedSteps, p.rounds.roundStalled = out.HasQueuedSteps, e.isRound && out.Position == 0
	if !e.isRound && out.LastTicket != 0 {
		p.rounds.awaitedTicket = out.LastTicket
	} else if out.ServedBefore > p.rounds.awaitedTicket {
		p.rounds.awaitedTicket = 0
	}
	p.clock, p.pinned = tx.Clock()
	c := &pendingCommit{out: out, time: tx.Now(), isRound: e.isRound, permits: make([]permit, len(e.batch))}
	for i, r := range e.batch {
		c.permits[i] = permit{r.priority, r.size, r}
	}
	if out.Position != 0 {
		if err := kv.Apply(p.opts.Number, out.Position, tx.Now(), out.Records); err != nil {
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
		p.matchReply(c, r)
	}
	p.stats.Batches.Add(1)
	p.stats.add(&out.Counts)
	p.logFailures(out)
	p.rounds.unsynced.Add(1)
	p.commits <- c
	return nil
}

// logFailures logs and counts a batch's stopped instances and dead letters.
func (p *Partition) logFailures(out *engine.Outcome) {
	for _, root := range out.Stopped {
		p.stats.Stopped.Add(1)
		p.opts.Logger.Error("stopped a process instance after an engine failure; it can be canceled", "partition",
			p.opts.Number, "processInstance", root)
	}
	for _, detail := range out.Alarms {
		p.stats.DeadLetters.Add(1)
		p.opts.Logger.Error("stored a dead letter that the engine cannot process", "partition", p.opts.Number, "detail",
			detail)
	}
}

// matchReply adds an engine reply to c if its request is still waiting.
func (p *Partition) matchReply(c *pendingCommit, r engine.Reply) {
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
		w.heldResponse = hold.Value
		return
	}
	delete(p.waiting, r.Request)
	a := response{request: w, value: r.Value}
	if r.Rejection != nil {
		a.err = r.Rejection
		p.stats.Rejected.Add(1)
	} else if _, ok := r.Value.(engine.ReleaseReply); ok {
		a.value = w.heldResponse
	}
	c.responses = append(c.responses, a)
}

// failRequests responds with err to the requests of a failed batch.
func (p *Partition) failRequests(batch []*request, err error) {
	for _, r := range batch {
		p.mu.Lock()
		_, open := p.waiting[r.id]
		delete(p.waiting, r.id)
		p.mu.Unlock()
		p.limiter.release(r.priority, r.size)
		if open {
			r.reply(nil, err)
		}
	}
}

// failPending responds to all remaining requests at shutdown: with ErrStopped if they were not executed, and otherwise
// with an unknown outcome.
func (p *Partition) failPending() {
	p.rejectQueued()
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, r := range p.deferred {
		if p.waiting[r.id] == r {
			delete(p.waiting, r.id)
			r.reply(nil, ErrStopped)
		}
	}
	if p.isHandingOver.Load() { // HandOver responds after the last commit
		return
	}
	for id, r := range p.waiting {
		delete(p.waiting, id)
		r.reply(nil, UnknownOutcome(ErrStopped))
	}
}

// batchError returns the error for the callers of a batch that failed with err.
func (p *Partition) batchError(err error) error {
	if errors.Is(err, journal.ErrFenced) {
		return ErrStopped
	}
	return UnknownOutcome(p.Err())
}

// UnknownOutcome returns the error for a command that may have been executed. It uses DeadlineExceeded because clients
// automatically retry backpressure errors.
func UnknownOutcome(cause error) error {
	return &engine.Rejection{Code: engine.DeadlineExceeded, Message: fmt.Sprintf(
		"The command was interrupted (%v). "+
			"It may have been executed: check the result before sending it again.", cause)}
}

// rejectQueued responds with ErrStopped to all queued commands. submit also calls it when racing with shutdown.
func (p *Partition) rejectQueued() {
	for _, queue := range p.queues {
		for empty := false; !empty; {
			select {
			case r := <-queue:
				p.limiter.release(r.priority, r.size)
				r.reply(nil, ErrStopped)
			default:
				empty = true
			}
		}
	}
}
