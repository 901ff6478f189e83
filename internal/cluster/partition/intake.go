package partition

import (
	"slices"
	"time"
)

// waitForWork blocks until a command arrives, a deadline is due, a scheduling round can run or the partition stops. A
// received command is appended to batch.
func (p *Partition) first(batch []*request, timer *time.Timer) (_ []*request, stopped bool) {
	rounds := p.turns && !p.idle && !p.rests()
	if len(p.apart) > 0 || rounds && !p.behindOthers() {
		select {
		case <-p.background.Stopping():
			return batch, true
		default:
			return batch, false
		}
	}
	var landed chan struct{}
	if rounds {
		landed = p.landed
	}
	p.arm(timer)
	select {
	case <-landed:
	case r := <-p.lanes[Internal]:
		batch = append(batch, r)
	case r := <-p.lanes[Finishing]:
		batch = append(batch, r)
	case r := <-p.lanes[Starting]:
		batch = append(batch, r)
	case <-timer.C:
	case <-p.background.Stopping():
		return batch, true
	}
	return batch, false
}

// roundWouldDelayCommands reports whether clients are active and several batches already await a sync. The next command
// would have to wait for all of them and the round.
func (p *Partition) behindOthers() bool { return p.company > 0 && p.under.Load() > 1 }

// shouldRunRound reports whether a scheduling round runs next, and updates the fairness counters. Commands can postpone
// a round at most maxPostponements times.
func (p *Partition) turnsNow(busy bool) bool {
	if !p.turns {
		return false
	}
	if busy {
		p.company = companyStays
	}
	if p.rests() {
		return false
	}
	if p.behindOthers() && p.putOff < maxPutOff {
		if busy {
			p.putOff++
		}
		return false
	}
	p.putOff = 0
	p.company = max(0, p.company-1)
	return true
}

// throttleLag is the read model lag above which rounds are throttled. It is below the lag at which commands are
// rejected.
const restLag = lagTarget / 4

// throttleInterval is the pause between throttled rounds.
const restTime = 50 * time.Millisecond

// throttleRounds pauses rounds while the read model lags, so that a looping process cannot delay searches or cause
// backpressure.
func (p *Partition) rest() {
	if p.o.Lag() > restLag {
		p.rested = time.Now().Add(restTime)
	}
}

func (p *Partition) rests() bool { return !p.rested.IsZero() && time.Now().Before(p.rested) }

// isDue reports whether the next deadline has been reached.
func (p *Partition) isDue() bool {
	now := p.pinnedAt
	if !p.pinned {
		now = p.o.Now()
	}
	return p.nextDue != 0 && p.nextDue <= now
}

// resetTimer sets timer to the next deadline or round. With a pinned clock, only a command can make a future deadline
// due.
func (p *Partition) arm(timer *time.Timer) {
	wait := time.Hour
	switch {
	case p.idle && p.turns:
		wait = idleTime
	case p.turns && p.rests():
		wait = restTime
		if p.nextDue != 0 && !p.pinned {
			wait = min(wait, max(0, time.Duration(p.nextDue-p.o.Now())*time.Millisecond))
		}
	case p.nextDue == 0:
	case p.pinned:
		if p.nextDue <= p.pinnedAt {
			wait = 0
		}
	default:
		wait = min(wait, max(0, time.Duration(p.nextDue-p.o.Now())*time.Millisecond))
	}
	timer.Reset(wait)
}

// fillBatch appends queued commands in priority order, up to the batch limits.
func (p *Partition) take(batch []*request) []*request {
	bytes := 0
	for _, r := range batch {
		bytes += r.size
	}
	for _, lane := range p.lanes {
		for empty := false; !empty && len(batch) < maxBatchCommands && bytes < maxBatchBytes; {
			select {
			case r := <-lane:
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
func (p *Partition) admit(batch []*request) []*request {
	now := time.Now()
	p.stats.took(batch, now)
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.DeleteFunc(batch, func(r *request) bool {
		p.limiter.observe(now.Sub(r.arrived))
		if r.forgotten {
			p.limiter.leave(r.lane, r.size)
			return true
		}
		p.lastID++
		r.id = p.lastID
		p.waiting[r.id] = r
		return false
	})
}

// deferExpensive keeps at most one expensive command, at the end of the batch, and defers the rest to later batches.
func (p *Partition) setApart(batch []*request) []*request {
	batch = slices.DeleteFunc(batch, func(r *request) bool {
		costly := p.engine.IsExpensive(r.cmd)
		if costly {
			p.apart = append(p.apart, r)
		}
		return costly
	})
	for len(p.apart) > 0 {
		r := p.apart[0]
		p.apart = slices.Delete(p.apart, 0, 1)
		if !p.drop(r) {
			return append(batch, r)
		}
	}
	return batch
}

// dropIfAbandoned reports whether r was abandoned, and if so releases its limiter capacity.
func (p *Partition) drop(r *request) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if r.forgotten {
		p.limiter.leave(r.lane, r.size)
	}
	return r.forgotten
}
