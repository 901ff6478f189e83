package cluster

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
)

// jobPoller activates jobs across all partitions and implements long polling.
type jobPoller struct {
	partitions []*seat
	access     func(identity.Principal) *identity.Access // returns a caller's current permissions
	stopping   <-chan struct{}                           // closed at shutdown to end all long polls
	logger     *slog.Logger
	polls      polls
	next       atomic.Uint32 // round-robin counter for the first partition to try
}

// overloadRetryTime limits how long a long poll retries backpressure rejections.
const crowded = 3 * time.Second

// claimPolls returns the oldest parked poll of each queue, so that a partition can activate jobs in the batch that
// creates them.
func (jp *jobPoller) takers(work []engine.JobQueue) (all []partition.Taker) {
	for _, it := range jp.polls.take(work) {
		all = append(all, partition.Taker{Caller: engine.Caller{Principal: it.who, Access: jp.access(it.who)}, Jobs: it.cmd, Reply: func(v any, err error) {
			jobs, _ := v.(*engine.Activated)
			it.given <- given{jobs, err}
		}})
	}
	return all
}

// activateJobs activates jobs on all partitions, waiting up to cmd.Wait if there are none. If ctx is canceled, the jobs
// are released again.
func (jp *jobPoller) activateJobs(ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs) (*engine.Activated, error) {
	out, err := jp.awaitJobs(ctx, caller, cmd)
	if err == nil && ctx.Err() != nil {
		jp.returnJobs(out.Jobs)
		out = &engine.Activated{}
	}
	return out, err
}

// returnJobs releases activated jobs. If that fails, they become available when they time out.
func (jp *jobPoller) returnJobs(jobs []engine.ActivatedJob) {
	of := map[int32][]engine.ActivatedJob{}
	for _, j := range jobs {
		n := engine.PartitionOf(j.Key)
		of[n] = append(of[n], j)
	}
	for n, some := range of {
		if err := jp.partitions[n-1].Send(&engine.ReturnJobs{Jobs: some}, func(any, error) {}); err != nil {
			jp.logger.Debug("cannot release the jobs of a disconnected worker; they stay locked until they time out", "partition", n, "jobs", len(some), "error", err)
		}
	}
}

// awaitJobs retries activation until it gets jobs, the wait expires, ctx ends or the node stops.
func (jp *jobPoller) awaitJobs(ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs) (*engine.Activated, error) {
	if cmd.Wait <= 0 {
		return jp.activateNow(ctx, caller, cmd)
	}
	began := time.Now()
	var wants []engine.JobQueue
	for _, t := range cmd.Tenants {
		wants = append(wants, engine.JobQueue{Tenant: t, Type: cmd.Type})
	}
	over := time.NewTimer(time.Duration(cmd.Wait) * time.Millisecond)
	defer over.Stop()
	for {
		it := jp.polls.enter(wants)
		if it == nil {
			return jp.activateNow(ctx, caller, cmd)
		}
		if !jp.polls.idle(wants) {
			out, err := jp.activateSoon(ctx, caller, cmd, wants, began)
			if err != nil || len(out.Jobs) > 0 {
				jp.polls.leave(it)
				return out, err
			}
			if caller.Access == nil { // a restricted caller may not see all jobs
				jp.polls.nothing(it)
			}
		}
		jp.polls.rest(it, caller.Principal, cmd)
		select {
		case a := <-it.given:
			if a.err == nil && len(a.jobs.Jobs) > 0 {
				return a.jobs, nil
			} // no permitted jobs, or the partition moved: retry
		case <-it.woken:
			caller.Access = jp.access(caller.Principal) // permissions may have changed
			out, err := jp.activateNow(ctx, caller, cmd)
			if err != nil || caller.Access != nil {
				jp.polls.passOn(it) // other callers may be able to activate the jobs
			}
			if err != nil || len(out.Jobs) > 0 {
				return out, err
			}
		case <-over.C:
			return jp.endWait(it), nil
		case <-ctx.Done():
			return jp.endWait(it), nil
		case <-jp.stopping:
			return jp.endWait(it), nil
		}
	}
}

// endWait unregisters a poll and returns any jobs that a partition was already activating for it.
func (jp *jobPoller) endWait(it *poll) *engine.Activated {
	if jp.polls.leave(it) {
		if a := <-it.given; a.err == nil {
			return a.jobs
		}
	}
	return &engine.Activated{}
}

// activateWithRetry retries activateNow under backpressure, so that a burst of long polls is not rejected.
func (jp *jobPoller) activateSoon(ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs, wants []engine.JobQueue, began time.Time) (*engine.Activated, error) {
	for {
		out, err := jp.activateNow(ctx, caller, cmd)
		var refused *engine.Rejection
		if !errors.As(err, &refused) || refused.Code != engine.ResourceExhausted && refused.Code != engine.DeadlineExceeded || time.Since(began) > min(time.Duration(cmd.Wait)*time.Millisecond, crowded) {
			return out, err
		}
		select {
		case <-time.After(time.Duration(50+rand.IntN(200)) * time.Millisecond):
			if jp.polls.idle(wants) { // another poll found no jobs
				return &engine.Activated{}, nil
			}
		case <-ctx.Done():
			return &engine.Activated{}, nil
		case <-jp.stopping:
			return out, err
		}
	}
}

// activateNow collects jobs from the partitions without waiting, starting round-robin.
func (jp *jobPoller) activateNow(ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs) (*engine.Activated, error) {
	out := &engine.Activated{}
	if len(cmd.Tenants) == 0 { // a partition would treat an empty list as the default tenant
		return out, nil
	}
	first := int(jp.next.Add(1))
	for i := range jp.partitions {
		p := jp.partitions[(first+i)%len(jp.partitions)]
		v, err := look(ctx, caller, p, cmd, cmd.Max-len(out.Jobs))
		if err != nil {
			if len(out.Jobs) > 0 {
				break // activated jobs must reach the worker
			}
			return out, err
		}
		found := v.(*engine.Activated)
		if out.Jobs = append(out.Jobs, found.Jobs...); len(out.Jobs) >= cmd.Max || found.Next != nil {
			jp.polls.wakeNext(cmd)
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
