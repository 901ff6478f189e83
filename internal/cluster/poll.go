package cluster

import (
	"slices"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// maxPolls limits the number of parked long polls. Further polls return without waiting.
const maxPolls = 20_000

// emptyQueueTTL is how long a job queue that was found empty is assumed to stay empty, unless a job is announced.
// Expiry is only a safeguard.
const calm = time.Second

// pollRegistry holds the long polls that wait for jobs. To avoid a thundering herd, an announcement wakes one poll,
// which wakes the next if jobs may remain.
type polls struct {
	mu      sync.Mutex
	waiting map[engine.JobQueue]*queue
	count   int
	tickets int64
}

// pollQueue holds the polls for one tenant and job type in ticket order. It is deleted when it has none.
type queue struct {
	polls []*poll
	news  int64     // incremented by each announcement
	empty time.Time // when no jobs were found; reset by an announcement
}

// poll is one registered long poll.
type poll struct {
	woken  chan struct{}
	cmd    *engine.ActivateJobs // nil until the poll is parked
	who    identity.Principal
	taken  bool       // a partition is executing cmd
	given  chan given // receives the result if the poll is claimed
	wants  []engine.JobQueue
	seen   []int64 // version of each queue at registration
	ticket int64
	news   int64 // last ticket that the wakeup applies to; later polls check for themselves
}

// pollResult is a partition's response to a claimed poll.
type given struct {
	jobs *engine.Activated
	err  error
}

// claim removes and returns the oldest parked poll of each queue.
func (p *polls) take(work []engine.JobQueue) (all []*poll) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, w := range work {
		q := p.waiting[w]
		if q == nil {
			continue
		}
		if i := slices.IndexFunc(q.polls, func(it *poll) bool { return it.cmd != nil }); i >= 0 {
			it := q.polls[i]
			p.drop(it)
			it.taken = true
			all = append(all, it)
		}
	}
	return all
}

// park allows partitions to claim a poll whose first attempt found no jobs.
func (p *polls) rest(it *poll, who identity.Principal, cmd *engine.ActivateJobs) {
	p.mu.Lock()
	defer p.mu.Unlock()
	it.who, it.cmd = who, cmd
}

// announce wakes one poll for each queue that has new jobs.
func (p *polls) announce(work []engine.JobQueue) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, w := range work {
		if q := p.waiting[w]; q != nil {
			q.news++
			q.empty = time.Time{}
			p.wake(w, p.tickets)
		}
	}
}

// wake wakes the oldest poll of a queue if its ticket is at most maxTicket. The caller holds mu.
func (p *polls) wake(w engine.JobQueue, news int64) {
	if q := p.waiting[w]; q != nil && q.polls[0].ticket <= news {
		first := q.polls[0]
		p.drop(first)
		first.news = news
		close(first.woken)
	}
}

// register adds a poll for the given queues. It returns nil if maxPolls is reached.
func (p *polls) enter(wants []engine.JobQueue) *poll {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.count >= maxPolls {
		return nil
	}
	if p.waiting == nil {
		p.waiting = map[engine.JobQueue]*queue{}
	}
	p.tickets++
	it := &poll{woken: make(chan struct{}), given: make(chan given, 1), wants: wants, ticket: p.tickets}
	p.count++
	for _, w := range wants {
		q := p.waiting[w]
		if q == nil {
			q = &queue{}
			p.waiting[w] = q
		}
		q.polls = append(q.polls, it)
		it.seen = append(it.seen, q.news)
	}
	return it
}

// markEmpty records that a poll with unrestricted access found no jobs. It skips queues with an announcement since the
// poll registered.
func (p *polls) nothing(it *poll) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for i, w := range it.wants {
		if q := p.waiting[w]; q != nil && q.news == it.seen[i] {
			q.empty = time.Now()
		}
	}
}

// isKnownEmpty reports whether all queues were recently found empty.
func (p *polls) idle(wants []engine.JobQueue) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, w := range wants {
		if q := p.waiting[w]; q == nil || time.Since(q.empty) > calm {
			return false
		}
	}
	return true
}

// unregister removes a poll and forwards any unused wakeup. If the poll was claimed, the caller must receive its
// result.
func (p *polls) leave(it *poll) (taken bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	select {
	case <-it.woken:
		p.pass(it)
	default:
		if !it.taken {
			p.drop(it)
		}
	}
	return it.taken
}

// forwardWakeup wakes the next poll on behalf of one that may have left jobs behind.
func (p *polls) passOn(it *poll) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.pass(it)
}

func (p *polls) pass(it *poll) {
	for _, w := range it.wants {
		p.wake(w, it.news)
	}
}

func (p *polls) drop(it *poll) {
	p.count--
	for _, w := range it.wants {
		q := p.waiting[w]
		if q == nil {
			continue
		}
		if i := slices.Index(q.polls, it); i >= 0 {
			q.polls = slices.Delete(q.polls, i, i+1)
		}
		if len(q.polls) == 0 {
			delete(p.waiting, w)
		}
	}
}

// wakeNext wakes another poll after cmd reached its job limit, since more jobs may be available.
func (p *polls) wakeNext(cmd *engine.ActivateJobs) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, tenant := range cmd.Tenants {
		p.wake(engine.JobQueue{Tenant: tenant, Type: cmd.Type}, p.tickets)
	}
}
