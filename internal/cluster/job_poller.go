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
	partitions []*partitionHandle
	access     func(identity.Principal) *identity.Access // returns a caller's current permissions
	stopping   <-chan struct{}                           // closed at shutdown to end all long polls
	logger     *slog.Logger
	polls      pollRegistry
	next       atomic.Uint32 // round-robin counter for the first partition to try
}

// overloadRetryTime limits how long a long poll retries backpressure rejections.
const overloadRetryTime = 3 * time.Second

// claimPolls returns the oldest parked poll of each queue, so that a partition can activate jobs in the batch that
// creates them.
func (jp *jobPoller) claimPolls(work []engine.JobQueue) (all []partition.JobPoll) {
	for _, waiter := range jp.polls.claim(work) {
		all = append(all, partition.JobPoll{
			Caller: engine.Caller{Principal: waiter.principal, Access: jp.access(waiter.principal)},
			Jobs:   waiter.cmd,
			Reply: func(v any, err error) {
				jobs, _ := v.(*engine.Activated)
				waiter.result <- pollResult{jobs, err}
			},
		})
	}
	return all
}

// activateJobs activates jobs on all partitions, waiting up to cmd.Wait if there are none. If ctx is canceled, the jobs
// are released again.
func (jp *jobPoller) activateJobs(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs,
) (*engine.Activated, error) {
	out, err := jp.awaitJobs(ctx, caller, cmd)
	if err == nil && ctx.Err() != nil {
		jp.returnJobs(out.Jobs)
		out = &engine.Activated{}
	}
	return out, err
}

// returnJobs releases activated jobs. If that fails, they become available when they time out.
func (jp *jobPoller) returnJobs(jobs []engine.ActivatedJob) {
	byPartition := map[int32][]engine.ActivatedJob{}
	for _, j := range jobs {
		j.Variables = nil // they may contain the values of secrets
		n := engine.PartitionOf(j.Key)
		byPartition[n] = append(byPartition[n], j)
	}
	for n, group := range byPartition {
		if err := jp.partitions[n-1].Send(&engine.ReturnJobs{Jobs: group}, func(any, error) {}); err != nil {
			jp.logger.Debug("cannot release the jobs of a disconnected worker; they stay locked until they time out",
				"partition", n, "jobs", len(group), "error", err)
		}
	}
}

// awaitJobs retries activation until it gets jobs, the wait expires, ctx ends or the node stops.
func (jp *jobPoller) awaitJobs(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs,
) (*engine.Activated, error) {
	if cmd.Wait <= 0 {
		return jp.activateNow(ctx, caller, cmd)
	}
	began := time.Now()
	queues := cmd.Queues()
	timeout := time.NewTimer(time.Duration(cmd.Wait) * time.Millisecond)
	defer timeout.Stop()
	for {
		waiter := jp.polls.register(queues)
		if waiter == nil {
			return jp.activateNow(ctx, caller, cmd)
		}
		if !jp.polls.isKnownEmpty(queues) {
			out, err := jp.activateWithRetry(ctx, caller, cmd, queues, began)
			if err != nil || len(out.Jobs) > 0 {
				jp.polls.unregister(waiter)
				return out, err
			}
			if caller.Access == nil { // a restricted caller may not see all jobs
				jp.polls.markEmpty(waiter)
			}
		}
		jp.polls.park(waiter, caller.Principal, cmd)
		select {
		case a := <-waiter.result:
			if a.err == nil && len(a.jobs.Jobs) > 0 {
				return a.jobs, nil
			} // no permitted jobs, or the partition moved: retry
		case <-waiter.woken:
			caller.Access = jp.access(caller.Principal) // permissions may have changed
			out, err := jp.activateNow(ctx, caller, cmd)
			if err != nil || caller.Access != nil {
				jp.polls.forwardWakeup(waiter) // other callers may be able to activate the jobs
			}
			if err != nil || len(out.Jobs) > 0 {
				return out, err
			}
		case <-timeout.C:
			return jp.endWait(waiter), nil
		case <-ctx.Done():
			return jp.endWait(waiter), nil
		case <-jp.stopping:
			return jp.endWait(waiter), nil
		}
	}
}

// endWait unregisters a poll and returns any jobs that a partition was already activating for it.
func (jp *jobPoller) endWait(waiter *poll) *engine.Activated {
	if jp.polls.unregister(waiter) {
		if a := <-waiter.result; a.err == nil {
			return a.jobs
		}
	}
	return &engine.Activated{}
}

// activateWithRetry retries activateNow under backpressure, so that a burst of long polls is not rejected.
func (jp *jobPoller) activateWithRetry(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs, queues []engine.JobQueue, began time.Time,
) (*engine.Activated, error) {
	for {
		out, err := jp.activateNow(ctx, caller, cmd)
		var rejection *engine.Rejection
		if !errors.As(err, &rejection) || rejection.Code != engine.ResourceExhausted &&
			rejection.Code != engine.DeadlineExceeded ||
			time.Since(began) > min(time.Duration(cmd.Wait)*time.Millisecond, overloadRetryTime) {
			return out, err
		}
		select {
		case <-time.After(time.Duration(50+rand.IntN(200)) * time.Millisecond):
			if jp.polls.isKnownEmpty(queues) { // another poll found no jobs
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
func (jp *jobPoller) activateNow(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs,
) (*engine.Activated, error) {
	out := &engine.Activated{}
	if len(cmd.Tenants) == 0 { // a partition would treat an empty list as the default tenant
		return out, nil
	}
	first := int(jp.next.Add(1))
	for i := range jp.partitions {
		p := jp.partitions[(first+i)%len(jp.partitions)]
		v, err := activateOnPartition(ctx, caller, p, cmd, cmd.Max-len(out.Jobs))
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
func activateOnPartition(
	ctx context.Context, caller engine.Caller, p *partitionHandle, cmd *engine.ActivateJobs, limit int,
) (any, error) {
	part := *cmd
	part.Max = limit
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
