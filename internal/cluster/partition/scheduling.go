package partition

import (
	"slices"
	"time"
)

// waitForWork blocks until a command arrives, a deadline is due, a scheduling round can run or the partition stops. A
// received command is appended to batch.
func (p *Partition) waitForWork(batch []*request, timer *time.Timer) (_ []*request, stopped bool) {
	rounds := p.hasQueuedSteps && !p.roundStalled && !p.isThrottled()
	if len(p.deferred) > 0 || rounds && !p.roundWouldDelayCommands() {
		select {
		case <-p.background.Stopping():
			return batch, true
		default:
			return batch, false
		}
	}
	var synced chan struct{}
	if rounds {
		synced = p.synced
	}
	p.resetTimer(timer)
	select {
	case <-synced:
	case r := <-p.queues[Internal]:
		batch = append(batch, r)
	case r := <-p.queues[Finishing]:
		batch = append(batch, r)
	case r := <-p.queues[Starting]:
		batch = append(batch, r)
	case <-timer.C:
	case <-p.background.Stopping():
		return batch, true
	}
	return batch, false
}

// roundWouldDelayCommands reports whether clients are active and several batches already await a sync. The next command
// would have to wait for all of them and the round.
func (p *Partition) roundWouldDelayCommands() bool {
	return p.contendedRounds > 0 && p.unsynced.Load() > 1
}

// shouldRunRound reports whether a scheduling round runs next, and updates the fairness counters. Commands can postpone
// a round at most maxPostponements times.
func (p *Partition) shouldRunRound(busy bool) bool {
	if !p.hasQueuedSteps {
		return false
	}
	if busy {
		p.contendedRounds = contentionWindow
	}
	if p.isThrottled() {
		return false
	}
	if p.roundWouldDelayCommands() && p.postponements < maxPostponements {
		if busy {
			p.postponements++
		}
		return false
	}
	p.postponements = 0
	p.contendedRounds = max(0, p.contendedRounds-1)
	return true
}

// throttleLag is the read model lag above which rounds are throttled. It is below the lag at which commands are
// rejected.
const throttleLag = lagTarget / 4

// throttleInterval is the pause between throttled rounds.
const throttleInterval = 50 * time.Millisecond

// throttleRounds pauses rounds while the read model lags, so that a looping process cannot delay searches or cause
// backpressure.
func (p *Partition) throttleRounds() {
	if p.opts.Lag() > throttleLag {
		p.throttledUntil = time.Now().Add(throttleInterval)
	}
}

func (p *Partition) isThrottled() bool {
	return !p.throttledUntil.IsZero() && time.Now().Before(p.throttledUntil)
}

// isDue reports whether the next deadline has been reached.
func (p *Partition) isDue() bool {
	now := p.pinnedAt
	if !p.pinned {
		now = p.opts.Now()
	}
	return p.nextDue != 0 && p.nextDue <= now
}

// resetTimer sets timer to the next deadline or round. With a pinned clock, only a command can make a future deadline
// due.
func (p *Partition) resetTimer(timer *time.Timer) {
	wait := time.Hour
	switch {
	case p.roundStalled && p.hasQueuedSteps:
		wait = stallBackoff
	case p.hasQueuedSteps && p.isThrottled():
		wait = throttleInterval
		if p.nextDue != 0 && !p.pinned {
			wait = min(wait, max(0, time.Duration(p.nextDue-p.opts.Now())*time.Millisecond))
		}
	case p.nextDue == 0:
	case p.pinned:
		if p.nextDue <= p.pinnedAt {
			wait = 0
		}
	default:
		wait = min(wait, max(0, time.Duration(p.nextDue-p.opts.Now())*time.Millisecond))
	}
	timer.Reset(wait)
}

// fillBatch appends queued commands in priority order, up to the batch limits.
func (p *Partition) fillBatch(batch []*request) []*request {
	bytes := 0
	for _, r := range batch {
		bytes += r.size
	}
	for _, queue := range p.queues {
		for empty := false; !empty && len(batch) < maxBatchCommands && bytes < maxBatchBytes; {
			select {
			case r := <-queue:
				batch = append(batch, r)
				bytes += r.size
			default:
				empty = true
			}
		}
	}
	return batch
}

// registerRequests assigns ids to requests and records them as awaiting a response. It drops abandoned requests, so
// that a disconnected worker gets no jobs.
func (p *Partition) registerRequests(batch []*request) []*request {
	now := time.Now()
	p.stats.observeLatency(batch, now)
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.DeleteFunc(batch, func(r *request) bool {
		p.limiter.observe(now.Sub(r.arrived))
		if r.abandoned {
			p.limiter.release(r.priority, r.size)
			return true
		}
		p.lastID++
		r.id = p.lastID
		p.waiting[r.id] = r
		return false
	})
}

// deferExpensive keeps at most one expensive command, at the end of the batch, and defers the rest to later batches.
func (p *Partition) deferExpensive(batch []*request) []*request {
	batch = slices.DeleteFunc(batch, func(r *request) bool {
		costly := p.engine.IsExpensive(r.cmd)
		if costly {
			p.deferred = append(p.deferred, r)
		}
		return costly
	})
	for len(p.deferred) > 0 {
		r := p.deferred[0]
		p.deferred = slices.Delete(p.deferred, 0, 1)
		if !p.dropIfAbandoned(r) {
			return append(batch, r)
		}
	}
	return batch
}

// dropIfAbandoned reports whether r was abandoned, and if so releases its limiter capacity.
func (p *Partition) dropIfAbandoned(r *request) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if r.abandoned {
		p.limiter.release(r.priority, r.size)
	}
	return r.abandoned
}
