package cluster

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/fairshare"
)

// maxPolls limits the number of waiting long polls. The polls beyond a caller's share return without waiting.
const maxPolls = 20_000

// jobPoller activates jobs across all partitions and implements long polling.
type jobPoller struct {
	c        *Cluster
	stopping <-chan struct{} // closed at shutdown to end all long polls
	polls    pollRegistry
	slots    *fairshare.Slots[identity.Ref] // for waiting polls, by caller
	empty    emptyQueues
	hints    jobHints
	next     atomic.Uint32 // round-robin counter for the first source to try

	timeoutOverride time.Duration // replaces the default of activationTimeout in tests
}

// activationTimeout limits the wait for an activation to commit, for example while the database is read-only. It does
// not limit the wait for jobs.
func (jp *jobPoller) activationTimeout() time.Duration {
	return cmp.Or(jp.timeoutOverride, 10*time.Second)
}

// overloadRetryTime limits how long a long poll retries backpressure rejections.
const overloadRetryTime = 3 * time.Second

// claimPolls returns the oldest parked poll of each queue, so that a partition can activate jobs in the batch that
// creates them.
func (jp *jobPoller) claimPolls(work []engine.JobQueue) (all []partition.JobPoll) {
	for _, waiter := range jp.polls.claim(work) {
		all = append(all, partition.JobPoll{
			Caller: engine.Caller{Principal: waiter.principal, Access: jp.c.Access(waiter.principal)},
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
		cmd := &engine.ReturnJobs{Jobs: group}
		if p := jp.c.localPartition(n); p != nil && p.Send(cmd, func(any, error) {}) == nil {
			continue
		}
		jp.c.RunInBackground(func(ctx context.Context) {
			ctx, cancel := context.WithTimeout(ctx, deliveryTimeout)
			defer cancel()
			if h, err := jp.c.handleOf(ctx, n); err == nil {
				_, _ = h.Do(ctx, engine.Caller{}, cmd)
			}
		})
	}
}

// awaitJobs retries activation until it gets jobs, the wait expires, ctx ends or the node stops.
func (jp *jobPoller) awaitJobs(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs,
) (*engine.Activated, error) {
	if cmd.Wait <= 0 || !jp.slots.Acquire(caller.Principal.Ref) {
		return jp.activateNow(ctx, caller, cmd)
	}
	defer jp.slots.Release(caller.Principal.Ref)
	began := time.Now()
	queues := cmd.Queues()
	timeout := time.NewTimer(time.Duration(cmd.Wait) * time.Millisecond)
	defer timeout.Stop()
	for {
		waiter := jp.polls.register(queues)
		if out, err := jp.activateWithRetry(ctx, caller, cmd, began); err != nil || len(out.Jobs) > 0 {
			jp.polls.unregister(waiter)
			return out, err
		}
		jp.polls.park(waiter, caller.Principal, cmd)
		select {
		case a := <-waiter.result:
			if a.err == nil && len(a.jobs.Jobs) > 0 {
				return a.jobs, nil
			}
			// There were no permitted jobs, or the partition moved. Retry with the current permissions.
			caller.Access = jp.c.Access(caller.Principal)
		case <-waiter.woken:
			caller.Access = jp.c.Access(caller.Principal) // permissions may have changed
			out, err := jp.activateNow(ctx, caller, cmd)
			if err != nil || caller.Access != nil && !out.IsExhausted {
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

// endWait unregisters a poll and returns any jobs that a partition was already activating for it. If that
// activation does not commit in time, its jobs are released later.
func (jp *jobPoller) endWait(waiter *poll) *engine.Activated {
	if isClaimed := jp.polls.unregister(waiter); !isClaimed {
		return &engine.Activated{}
	}
	select {
	case a := <-waiter.result:
		if a.err == nil {
			return a.jobs
		}
	case <-time.After(jp.activationTimeout()):
		go func() { // ends at the latest when the partition stops
			if a := <-waiter.result; a.err == nil {
				jp.returnJobs(a.jobs.Jobs)
			}
		}()
	}
	return &engine.Activated{}
}

// activateWithRetry retries activateNow under backpressure, so that a burst of long polls is not rejected.
func (jp *jobPoller) activateWithRetry(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs, began time.Time,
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
		case <-ctx.Done():
			return &engine.Activated{}, nil
		case <-jp.stopping:
			return out, err
		}
	}
}

// sweepInterval is the time after which queues that were found empty are examined again.
const sweepInterval = time.Second

// sweep forgets which queues are empty. With a database it also repeats one poll per queue, which finds the jobs whose
// hint was lost or whose partition has moved.
func (jp *jobPoller) sweep() {
	jp.empty.clear()
	if jp.c.member != nil {
		jp.hints.expire()
		jp.polls.wakeAllQueues()
	}
}

// announce reports new jobs on a local partition.
func (jp *jobPoller) announce(number int32, queues []engine.JobQueue) {
	source := jobSource{partition: number}
	jp.empty.remove(source, queues)
	jp.polls.announce(queues)
	jp.hints.schedule(number, queues)
}

// handleHint receives the report of new jobs on another node.
func (jp *jobPoller) handleHint(_ context.Context, from int64, queue engine.JobQueue) (none, error) {
	queues := []engine.JobQueue{queue}
	jp.empty.remove(jobSource{node: jp.c.peer(from)}, queues)
	jp.polls.announce(queues)
	return none{}, nil
}

// execute activates jobs. If the node is retired or its session has ended, execute returns no jobs instead of an
// error, so that job streams stay open.
func (jp *jobPoller) execute(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs,
) (jobs *engine.Activated, err error) {
	c := jp.c
	switch cause := c.DatabaseErr(); {
	case cause != nil:
		err = unavailable(cause)
	case c.isRecovering.Load():
		return nil, partition.ErrPaused
	default:
		jobs, err = jp.activateJobs(ctx, caller, cmd)
	}
	if err != nil && (c.isRetired.Load() || c.HasSessionEnded()) {
		return &engine.Activated{}, nil
	}
	return jobs, err
}
