package cluster

import (
	"slices"
	"sync"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// pollRegistry holds the long polls that wait for jobs. To avoid a thundering herd, an announcement wakes one poll,
// which wakes the next if jobs may remain.
type pollRegistry struct {
	mu         sync.Mutex
	waiting    map[engine.JobQueue]*pollQueue
	lastTicket int64
}

// pollQueue holds the polls for one tenant and job type in ticket order. It is deleted when it has none.
type pollQueue struct {
	polls []*poll
}

// poll is one registered long poll.
type poll struct {
	woken     chan struct{}
	cmd       *engine.ActivateJobs // nil until the poll is parked
	principal identity.Principal
	claimed   bool            // a partition is executing cmd
	result    chan pollResult // receives the result if the poll is claimed
	queues    []engine.JobQueue
	ticket    int64
	maxTicket int64 // last ticket that the wakeup applies to; later polls check for themselves
}

// pollResult is a partition's response to a claimed poll.
type pollResult struct {
	jobs *engine.Activated
	err  error
}

// claim removes and returns the oldest parked poll of each queue.
func (p *pollRegistry) claim(queues []engine.JobQueue) (all []*poll) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, w := range queues {
		q := p.waiting[w]
		if q == nil {
			continue
		}
		if i := slices.IndexFunc(q.polls, func(waiter *poll) bool { return waiter.cmd != nil }); i >= 0 {
			waiter := q.polls[i]
			p.removeLocked(waiter)
			waiter.claimed = true
			all = append(all, waiter)
		}
	}
	return all
}

// park allows partitions to claim a poll whose first attempt found no jobs.
func (p *pollRegistry) park(waiter *poll, principal identity.Principal, cmd *engine.ActivateJobs) {
	p.mu.Lock()
	defer p.mu.Unlock()
	waiter.principal, waiter.cmd = principal, cmd
}

// announce wakes one poll for each queue that has new jobs.
func (p *pollRegistry) announce(queues []engine.JobQueue) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, w := range queues {
		p.wake(w, p.lastTicket)
	}
}

// wakeAllQueues wakes one poll for each queue.
func (p *pollRegistry) wakeAllQueues() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for w := range p.waiting {
		p.wake(w, p.lastTicket)
	}
}

// wake wakes the oldest poll of a queue if its ticket is at most maxTicket. The caller holds mu.
func (p *pollRegistry) wake(w engine.JobQueue, maxTicket int64) {
	if q := p.waiting[w]; q != nil && q.polls[0].ticket <= maxTicket {
		first := q.polls[0]
		p.removeLocked(first)
		first.maxTicket = maxTicket
		close(first.woken)
	}
}

// register adds a poll for the given queues.
func (p *pollRegistry) register(queues []engine.JobQueue) *poll {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.waiting == nil {
		p.waiting = map[engine.JobQueue]*pollQueue{}
	}
	p.lastTicket++
	waiter := &poll{woken: make(chan struct{}), result: make(chan pollResult, 1), queues: queues, ticket: p.lastTicket}
	for _, w := range queues {
		q := p.waiting[w]
		if q == nil {
			q = &pollQueue{}
			p.waiting[w] = q
		}
		q.polls = append(q.polls, waiter)
	}
	return waiter
}

// unregister removes a poll and forwards any unused wakeup. If the poll was claimed, the caller must receive its
// result.
func (p *pollRegistry) unregister(waiter *poll) (claimed bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	select {
	case <-waiter.woken:
		p.forwardWakeupLocked(waiter)
	default:
		if !waiter.claimed {
			p.removeLocked(waiter)
		}
	}
	return waiter.claimed
}

// forwardWakeup wakes the next poll on behalf of one that may have left jobs behind.
func (p *pollRegistry) forwardWakeup(waiter *poll) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.forwardWakeupLocked(waiter)
}

func (p *pollRegistry) forwardWakeupLocked(waiter *poll) {
	for _, w := range waiter.queues {
		p.wake(w, waiter.maxTicket)
	}
}

func (p *pollRegistry) removeLocked(waiter *poll) {
	for _, w := range waiter.queues {
		q := p.waiting[w]
		if q == nil {
			continue
		}
		if i := slices.Index(q.polls, waiter); i >= 0 {
			q.polls = slices.Delete(q.polls, i, i+1)
		}
		if len(q.polls) == 0 {
			delete(p.waiting, w)
		}
	}
}
