package partition

import (
	"slices"
	"time"
)

// first waits for a command or for what is due. While there is other work it only looks, but lets a round wait for the disk where that is busy.
func (p *Partition) first(batch []*request, timer *time.Timer) (_ []*request, stopped bool) {
	rounds := p.turns && !p.idle && !p.rests()
	if len(p.apart) > 0 || rounds && !p.behindOthers() {
		select {
		case <-p.stop:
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
	case <-p.stop:
		return batch, true
	}
	return batch, false
}

// behindOthers tells whether a round would make a command wait that is likely to come: while there is company, no more than a batch is on its way to the
// disk before a round begins, as whoever comes next waits for all of them.
func (p *Partition) behindOthers() bool { return p.company > 0 && p.under.Load() > 1 }

// turnsNow tells whether those who wait get their turns before the next commands. While the disk is busy commands go first, but not for ever.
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

// restLag is how far behind the read model may be before rounds rest: less than makes the limiter refuse commands.
const restLag = lagTarget / 4

// restTime is between rounds while the read model is behind.
const restTime = 50 * time.Millisecond

// rest lets the read model keep up with those who go round for ever: searches wait for it, and commands are refused when it is far behind. Some work
// is always left for it, so that nothing is done later for the rest.
func (p *Partition) rest() {
	if p.o.Lag() > restLag {
		p.rested = time.Now().Add(restTime)
	}
}

func (p *Partition) rests() bool { return !p.rested.IsZero() && time.Now().Before(p.rested) }

// isDue tells whether the time has come for what is due next.
func (p *Partition) isDue() bool {
	now := p.pinnedAt
	if !p.pinned {
		now = p.o.Now()
	}
	return p.nextDue != 0 && p.nextDue <= now
}

// arm sets the timer to what is due next. Under a clock that stands still, what is not due yet is not due before a command
// comes that moves the clock.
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

// take fills a batch with what waits, lane by lane.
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

// admit numbers the commands of a batch and notes who waits for them. A command that nobody waits for any longer is dropped: its
// caller was told that it may be executed or not, and a worker that has gone should be given no jobs.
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

// setApart leaves one command in a batch that is likely to take long, behind the others. The rest of them wait for the next batches.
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

// drop takes a command out that nobody waits for any longer.
func (p *Partition) drop(r *request) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if r.forgotten {
		p.limiter.leave(r.lane, r.size)
	}
	return r.forgotten
}
