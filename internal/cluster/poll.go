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

// maxPolls bounds how many long polls may wait at a time; one more is answered at once, with what there is.
const maxPolls = 20_000

// crowded bounds how long somebody who can wait asks again where there is too much to do, before he is told.
const crowded = 3 * time.Second

// calm is how long nobody has to ask again for jobs of a type where there were none and no news came since. It ends as a safeguard only.
const calm = time.Second

// polls are the long polls that wait for jobs of a type. News of a job wakes one of them, and who has not taken all that there is wakes the next: one after
// the other, so that however many wait, they do not all ask at once.
type polls struct {
	mu      sync.Mutex
	waiting map[engine.JobQueue]*queue
	count   int
	tickets int64
}

// queue has who waits for one kind of work, in the order of their tickets. It is there as long as anybody does.
type queue struct {
	polls []*poll
	news  int64     // how often there was some
	empty time.Time // there was no work then, and no news since; zero: nobody knows
}

type poll struct {
	woken  chan struct{}
	cmd    *engine.ActivateJobs // nil: it is still looking, and does not only wait
	who    identity.Principal   // who gave the command
	taken  bool                 // a partition does it, together with what has put jobs on offer
	given  chan given           // what came of that
	wants  []engine.JobQueue
	seen   []int64 // of each queue's news when it entered
	ticket int64
	news   int64 // what woke it is for those who had a ticket up to this one; who comes later has looked already
}

// given is what a partition answers to a poll that waited.
type given struct {
	jobs *engine.Activated
	err  error
}

// takers are the first who wait for each kind of work, for a partition that has just put some on offer. They get it in the same batch, and nobody has to be
// woken and to ask.
func (c *Cluster) takers(work []engine.JobQueue) (all []partition.Taker) {
	for _, it := range c.polls.take(work) {
		all = append(all, partition.Taker{Caller: engine.Caller{Principal: it.who, Access: c.Access(it.who)}, Jobs: it.cmd, Reply: func(v any, err error) {
			jobs, _ := v.(*engine.Activated)
			it.given <- given{jobs, err}
		}})
	}
	return all
}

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

// rest notes that a poll has looked and only waits from now on, so that a partition may do its command.
func (p *polls) rest(it *poll, who identity.Principal, cmd *engine.ActivateJobs) {
	p.mu.Lock()
	defer p.mu.Unlock()
	it.who, it.cmd = who, cmd
}

// announce wakes a poll for each kind of work.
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

// wake wakes the first that waits for a kind of work, if the news is for it.
func (p *polls) wake(w engine.JobQueue, news int64) {
	if q := p.waiting[w]; q != nil && q.polls[0].ticket <= news {
		first := q.polls[0]
		p.drop(first)
		first.news = news
		close(first.woken)
	}
}

// enter lets a poll wait; nil when there are too many.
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

// nothing notes that there was no work for a poll that may have any, asked for after it had entered.
func (p *polls) nothing(it *poll) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for i, w := range it.wants {
		if q := p.waiting[w]; q != nil && q.news == it.seen[i] {
			q.empty = time.Now()
		}
	}
}

// idle tells whether it is known that there is no work, so that nobody has to ask.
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

// leave ends a poll's waiting. If it had been woken meanwhile, another one gets the news; if a partition has its command, it has to take what it is given.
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

// passOn gives the news to the next, from one that may have left some of the jobs.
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

// activateJobs hands out jobs from all partitions; when there are none it waits for some as long as the command says. Where nobody
// waits for them any longer they are taken back.
func (c *Cluster) activateJobs(ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs) (*engine.Activated, error) {
	out, err := c.awaitJobs(ctx, caller, cmd)
	if err == nil && ctx.Err() != nil {
		c.ReturnJobs(out.Jobs)
		out = &engine.Activated{}
	}
	return out, err
}

// ReturnJobs takes back jobs that did not reach their worker, so that others get them at once. Where that fails they come free when
// their time is over.
func (c *Cluster) ReturnJobs(jobs []engine.ActivatedJob) {
	of := map[int32][]engine.ActivatedJob{}
	for _, j := range jobs {
		n := engine.PartitionOf(j.Key)
		of[n] = append(of[n], j)
	}
	for n, some := range of {
		if err := c.partitions[n-1].Send(&engine.ReturnJobs{Jobs: some}, func(any, error) {}); err != nil {
			c.o.Logger.Debug("jobs of a worker that has gone stay locked until their time is over", "partition", n, "jobs", len(some), "error", err)
		}
	}
}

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
			if caller.Access == nil { // else there may be some for others
				c.polls.nothing(it)
			}
		}
		c.polls.rest(it, caller.Principal, cmd)
		select {
		case a := <-it.given:
			if a.err == nil && len(a.jobs.Jobs) > 0 {
				return a.jobs, nil
			} // else they were for others, or the partition has gone: it asks again
		case <-it.woken:
			caller.Access = c.Access(caller.Principal) // which may have changed since it began to wait
			out, err := c.activateNow(ctx, caller, cmd)
			if err != nil || caller.Access != nil {
				c.polls.passOn(it) // some may be for others only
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

// endWait ends the waiting of a poll. What it is just being given comes still.
func (c *Cluster) endWait(it *poll) *engine.Activated {
	if c.polls.leave(it) {
		if a := <-it.given; a.err == nil {
			return a.jobs
		}
	}
	return &engine.Activated{}
}

// activateSoon asks for jobs for somebody who can wait: a crowd that comes at once is not refused for being one.
func (c *Cluster) activateSoon(ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs, wants []engine.JobQueue, began time.Time) (*engine.Activated, error) {
	for {
		out, err := c.activateNow(ctx, caller, cmd)
		var refused *engine.Rejection
		if !errors.As(err, &refused) || refused.Code != engine.ResourceExhausted && refused.Code != engine.DeadlineExceeded || time.Since(began) > min(time.Duration(cmd.Wait)*time.Millisecond, crowded) {
			return out, err
		}
		select {
		case <-time.After(time.Duration(50+rand.IntN(200)) * time.Millisecond):
			if c.polls.idle(wants) { // somebody else has found out
				return &engine.Activated{}, nil
			}
		case <-ctx.Done():
			return &engine.Activated{}, nil
		case <-c.stop:
			return out, err
		}
	}
}

// activateNow asks the partitions in turn, beginning with another one each time.
func (c *Cluster) activateNow(ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs) (*engine.Activated, error) {
	out := &engine.Activated{}
	if len(cmd.Tenants) == 0 { // somebody is a member of none; to a partition that would be the default one
		return out, nil
	}
	first := int(c.next.Add(1))
	for i := range c.partitions {
		p := c.partitions[(first+i)%len(c.partitions)]
		v, err := look(ctx, caller, p, cmd, cmd.Max-len(out.Jobs))
		if err != nil {
			if len(out.Jobs) > 0 {
				break // what is activated must reach its worker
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

// look asks a partition for jobs until it has some or has looked at all.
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
