package cluster

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
)

// maxPolls limits the number of parked long polls. Further polls return without waiting.
const maxPolls = 20_000

// overloadRetryTime limits how long a long poll retries backpressure rejections.
const crowded = 3 * time.Second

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

// claimPolls returns the oldest parked poll of each queue, so that a partition can activate jobs in the batch that
// creates them.
func (c *Cluster) takers(work []engine.JobQueue) (all []partition.Taker) {
	for _, it := range c.polls.take(work) {
		all = append(all, partition.Taker{Caller: engine.Caller{Principal: it.who, Access: c.Access(it.who)}, Jobs: it.cmd, Reply: func(v any, err error) {
			jobs, _ := v.(*engine.Activated)
			it.given <- given{jobs, err}
		}})
	}
	return all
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

// activateJobs activates jobs on all partitions, waiting up to cmd.Wait if there are none. If ctx is canceled, the jobs
// are released again.
func (c *Cluster) activateJobs(ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs) (*engine.Activated, error) {
	out, err := c.awaitJobs(ctx, caller, cmd)
	if err == nil && ctx.Err() != nil {
		c.ReturnJobs(out.Jobs)
		out = &engine.Activated{}
	}
	return out, err
}

// returnJobs releases activated jobs. If that fails, they become available when they time out.
func (c *Cluster) ReturnJobs(jobs []engine.ActivatedJob) {
	of := map[int32][]engine.ActivatedJob{}
	for _, j := range jobs {
		n := engine.PartitionOf(j.Key)
		of[n] = append(of[n], j)
	}
	for n, some := range of {
		if err := c.partitions[n-1].Send(&engine.ReturnJobs{Jobs: some}, func(any, error) {}); err != nil {
			c.o.Logger.Debug("cannot release the jobs of a disconnected worker; they stay locked until they time out", "partition", n, "jobs", len(some), "error", err)
		}
	}
}

// awaitJobs retries activation until it gets jobs, the wait expires, ctx ends or the node stops.
func (c *Cluster) awaitJobs(ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs) (*engine.Activated, error) {
	if cmd.Wait <= 0 {
		return c.activateNow(ctx, caller, cmd)
	}
	began := time.Now()
	var wants []engine.JobQueue
	for _, t := range cmd.Tenants {
		wants = append(wants, engine.JobQueue{Tenant: t, Type: cmd.Type})
	}
	over := time.NewTimer(time.Duration(cmd.Wait) * time.Millisecond)
	defer over.Stop()
	for {
		it := c.polls.enter(wants)
		if it == nil {
			return c.activateNow(ctx, caller, cmd)
		}
		if !c.polls.idle(wants) {
			out, err := c.activateSoon(ctx, caller, cmd, wants, began)
			if err != nil || len(out.Jobs) > 0 {
				c.polls.leave(it)
				return out, err
			}
			if caller.Access == nil { // a restricted caller may not see all jobs
				c.polls.nothing(it)
			}
		}
		c.polls.rest(it, caller.Principal, cmd)
		select {
		case a := <-it.given:
			if a.err == nil && len(a.jobs.Jobs) > 0 {
				return a.jobs, nil
			} // no permitted jobs, or the partition moved: retry
		case <-it.woken:
			caller.Access = c.Access(caller.Principal) // permissions may have changed
			out, err := c.activateNow(ctx, caller, cmd)
			if err != nil || caller.Access != nil {
				c.polls.passOn(it) // other callers may be able to activate the jobs
			}
			if err != nil || len(out.Jobs) > 0 {
				return out, err
			}
		case <-over.C:
			return c.endWait(it), nil
		case <-ctx.Done():
			return c.endWait(it), nil
		case <-c.stop:
			return c.endWait(it), nil
		}
	}
}

// endWait unregisters a poll and returns any jobs that a partition was already activating for it.
func (c *Cluster) endWait(it *poll) *engine.Activated {
	if c.polls.leave(it) {
		if a := <-it.given; a.err == nil {
			return a.jobs
		}
	}
	return &engine.Activated{}
}

// activateWithRetry retries activateNow under backpressure, so that a burst of long polls is not rejected.
func (c *Cluster) activateSoon(ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs, wants []engine.JobQueue, began time.Time) (*engine.Activated, error) {
	for {
		out, err := c.activateNow(ctx, caller, cmd)
		var refused *engine.Rejection
		if !errors.As(err, &refused) || refused.Code != engine.ResourceExhausted && refused.Code != engine.DeadlineExceeded || time.Since(began) > min(time.Duration(cmd.Wait)*time.Millisecond, crowded) {
			return out, err
		}
		select {
		case <-time.After(time.Duration(50+rand.IntN(200)) * time.Millisecond):
			if c.polls.idle(wants) { // another poll found no jobs
				return &engine.Activated{}, nil
			}
		case <-ctx.Done():
			return &engine.Activated{}, nil
		case <-c.stop:
			return out, err
		}
	}
}

// activateNow collects jobs from the partitions without waiting, starting round-robin.
func (c *Cluster) activateNow(ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs) (*engine.Activated, error) {
	out := &engine.Activated{}
	if len(cmd.Tenants) == 0 { // a partition would treat an empty list as the default tenant
		return out, nil
	}
	first := int(c.next.Add(1))
	for i := range c.partitions {
		p := c.partitions[(first+i)%len(c.partitions)]
		v, err := look(ctx, caller, p, cmd, cmd.Max-len(out.Jobs))
		if err != nil {
			if len(out.Jobs) > 0 {
				break // activated jobs must reach the worker
			}
			return out, err
		}
		found := v.(*engine.Activated)
		if out.Jobs = append(out.Jobs, found.Jobs...); len(out.Jobs) >= cmd.Max || found.Next != nil {
			c.moreFor(cmd)
			break
		}
	}
	return out, nil
}

// activateOnPartition scans a partition page by page until it finds jobs or reaches the end.
func look(ctx context.Context, caller engine.Caller, p *seat, cmd *engine.ActivateJobs, most int) (any, error) {
	part := *cmd
	part.Max = most
	for {
		v, err := p.Do(ctx, caller, &part)
		if err != nil {
			return v, err
		}
		if found := v.(*engine.Activated); found.Next == nil || len(found.Jobs) > 0 {
			return v, nil
		}
		part.From = v.(*engine.Activated).Next
	}
}

// moreFor wakes the next poll after one that took as many jobs as it wanted.
func (c *Cluster) moreFor(cmd *engine.ActivateJobs) {
	c.polls.mu.Lock()
	defer c.polls.mu.Unlock()
	for _, t := range cmd.Tenants {
		c.polls.wake(engine.JobQueue{Tenant: t, Type: cmd.Type}, c.polls.tickets)
	}
}
