package partition

import (
	"slices"
	"time"
)

// waitForWork blocks until a command arrives, a deadline is due, a scheduling round can run or the partition stops. A
// received command is appended to batch.
func (p *Partition) waitForWork(batch []*request, timer *time.Timer) (_ []*request, stopped bool) {
	rounds := !p.isPaused && p.rounds.hasQueuedSteps && !p.rounds.roundStalled && !p.rounds.isThrottled()
	if len(p.deferred) > 0 || rounds && !p.rounds.roundWouldDelayCommands() {
		select {
		case <-p.background.Stopping():
			return batch, true
		default:
			return batch, false
		}
	}
	var synced chan struct{}
	if rounds {
		synced = p.rounds.synced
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

// isDue reports whether the next deadline has been reached.
func (p *Partition) isDue() bool {
	now := p.clock
	if !p.pinned {
		now += p.opts.Now()
	}
	return p.nextDue != 0 && p.nextDue <= now
}

// resetTimer sets timer to the next deadline or round. With a pinned clock, only a command can make a future deadline
// due.
func (p *Partition) resetTimer(timer *time.Timer) {
	wait := time.Hour
	switch {
	case p.isPaused:
	case p.rounds.roundStalled && p.rounds.hasQueuedSteps:
		wait = stallBackoff
	case p.rounds.hasQueuedSteps && p.rounds.isThrottled():
		wait = throttleInterval
		if p.nextDue != 0 && !p.pinned {
			wait = min(wait, p.untilDue())
		}
	case p.nextDue == 0:
	case p.pinned:
		if p.nextDue <= p.clock {
			wait = 0
		}
	default:
		wait = min(wait, p.untilDue())
	}
	timer.Reset(wait)
}

// untilDue returns the time until the next deadline of a running clock. It is at most an hour, so it cannot overflow.
func (p *Partition) untilDue() time.Duration {
	return time.Duration(min(max(0, p.nextDue-p.clock-p.opts.Now()), time.Hour.Milliseconds())) * time.Millisecond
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
