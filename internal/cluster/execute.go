package cluster

import (
	"context"
	"errors"
	"fmt"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// ErrStopped is returned for commands submitted after Close.
var ErrStopped = partition.ErrStopped

// GlobalListeners returns the global task listeners ordered by id.
func (c *Cluster) GlobalListeners() (all []*state.GlobalListener, err error) {
	err = c.viewGlobals(func(tx *state.Tx) { all = tx.AllGlobalListeners() })
	return all, err
}

// LeadsFirstPartition reports whether this node is the leader of partition 1.
func (c *Cluster) LeadsFirstPartition() bool { return c.localPartition(1) != nil }

// BatchSearches returns the batch operations that are still collecting their items.
func (c *Cluster) BatchSearches() (all []batchop.PendingSearch, err error) {
	err = c.viewGlobals(func(tx *state.Tx) { all = batchop.PendingSearches(tx) })
	return all, err
}

// OnBatchSearches sets the function that starts the item searches of batch operations that the engine itself creates.
// It is called in the background on the leader of partition 1.
func (c *Cluster) OnBatchSearches(run func(keys []int64)) { c.onSearches.Store(&run) }

func (c *Cluster) startBatchSearches(keys []int64) {
	if run := c.onSearches.Load(); run != nil {
		c.RunInBackground(func(ctx context.Context) {
			if c.WaitApplied(ctx) == nil { // otherwise the searches are adopted later
				(*run)(keys)
			}
		})
	}
}

// Execute routes a command to its partition, which authorizes and executes it, and returns the response. Each command
// documents its response type. Rejections are returned as *engine.Rejection. If ctx ends first, the command may still
// be executed.
func (c *Cluster) Execute(
	ctx context.Context, principal identity.Principal, cmd engine.Command,
) (response any, err error) {
	defer func() {
		if err != nil {
			err = addDatabaseCause(err, c.DatabaseErr())
		}
		if refusal := engine.QuotaRefusalOf(err); refusal != nil {
			c.opts.QuotaMetrics.Count(refusal)
		}
	}()
	caller := engine.Caller{Principal: principal, Access: c.Access(principal)}
	if poll, ok := cmd.(*engine.ActivateJobs); ok {
		return c.jobs.execute(ctx, caller, poll)
	}
	if err := c.DatabaseErr(); err != nil {
		return nil, unavailable(err)
	}
	switch route := commands.RouteOf(cmd); route.To {
	case commands.AnyPartition:
		return executeOnAny(ctx, c, caller, cmd)
	case commands.ByKey:
		p, err := c.partitionForKey(ctx, route.Key)
		if err != nil {
			return nil, err
		}
		return p.Do(ctx, caller, cmd)
	case commands.ByCorrelation:
		return c.partitions()[c.routing.Load().CorrelationPartition(route.CorrelationKey)-1].Do(ctx, caller, cmd)
	case commands.FirstPartition:
		return c.changeGlobals(ctx, func() (any, error) { return c.partitions()[0].Do(ctx, caller, cmd) })
	case commands.AllPartitions:
		return c.changeGlobals(ctx, func() (any, error) { return c.executeOnAll(ctx, caller, cmd) })
	}
	return nil, fmt.Errorf("%T is an internal command and cannot be routed", cmd)
}

// addDatabaseCause appends the database's error, if there is one, to a DeadlineExceeded rejection. The command's batch
// may still be waiting to commit, so the caller cannot check its result yet.
func addDatabaseCause(err, cause error) error {
	if r, ok := errors.AsType[*engine.Rejection](err); ok && r.Code == engine.DeadlineExceeded && cause != nil {
		return engine.Reject(r.Code, "%s The result is not visible until the node is ready again: %v.", r.Message, cause)
	}
	return err
}

// changeGlobals calls execute, which may change the state that viewGlobals reads.
func (c *Cluster) changeGlobals(ctx context.Context, execute func() (any, error)) (any, error) {
	if c.member == nil {
		return execute()
	}
	return c.member.follower.propagate(ctx, execute)
}

// executeOnAll executes a command on every partition. If the command moved the clock, executeOnAll then waits until
// all timers that became due have fired.
func (c *Cluster) executeOnAll(ctx context.Context, caller engine.Caller, cmd engine.Command) (any, error) {
	var err error
	all := c.partitions()
	responses := make([]any, len(all))
	for i, p := range all {
		if responses[i], err = p.Do(ctx, caller, cmd); err != nil && i == 0 {
			return nil, err
		} else if err != nil { // some partitions have executed it
			return nil, partition.UnknownOutcome(fmt.Errorf("partition %d is unavailable", p.number))
		}
	}
	for i, p := range all {
		for hasTimerBacklog(responses[i]) {
			if responses[i], err = p.Do(ctx, caller, &engine.Tick{}); err != nil {
				return nil, partition.UnknownOutcome(fmt.Errorf("partition %d is still firing timers", p.number))
			}
		}
	}
	return responses[len(responses)-1], nil
}

func hasTimerBacklog(response any) bool {
	ticked, ok := response.(*engine.Ticked)
	return ok && ticked.HasBacklog
}

// partitionForKey returns the partition that generated key, or a NotFound rejection.
func (c *Cluster) partitionForKey(ctx context.Context, key int64) (*partitionHandle, error) {
	h, err := c.handleOf(ctx, engine.PartitionOf(key))
	if errors.Is(err, errNoSuchPartition) {
		return nil, engine.Reject(engine.NotFound, "Nothing has the key %d: it names partition %d, and this cluster has %d.",
			key, engine.PartitionOf(key), c.PartitionCount())
	}
	return h, err
}

// ReturnJobs releases activated jobs that did not reach their worker, so that other workers can activate them.
func (c *Cluster) ReturnJobs(jobs []engine.ActivatedJob) { c.jobs.returnJobs(jobs) }
