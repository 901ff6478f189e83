package cluster

import (
	"context"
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
	err = c.journal.View(1, func(tx *state.Tx) { all = tx.AllGlobalListeners() })
	return all, err
}

// Role reports whether the cluster is replicated and whether this node leads partition 1.
func (c *Cluster) Role() (replicated, leadsFirstPartition bool) {
	return c.raft != nil, c.partitions[0].local.Load() != nil
}

// BatchSearches returns the batch operations that are still collecting their items.
func (c *Cluster) BatchSearches() (all []batchop.PendingSearch, err error) {
	err = c.journal.View(1, func(tx *state.Tx) { all = batchop.PendingSearches(tx) })
	return all, err
}

// OnBatchSearches sets the function that starts the item searches of batch operations that the engine itself creates.
// It is called in the background on the leader of partition 1.
func (c *Cluster) OnBatchSearches(run func(keys []int64)) { c.onSearches.Store(&run) }

func (c *Cluster) startBatchSearches(keys []int64) {
	if run := c.onSearches.Load(); run != nil {
		c.RunInBackground(func(context.Context) { (*run)(keys) })
	}
}

// Execute routes a command to its partition, which authorizes and executes it, and returns the response. Each command
// documents its response type. Rejections are returned as *engine.Rejection. If ctx ends first, the command may still
// be executed.
func (c *Cluster) Execute(
	ctx context.Context, principal identity.Principal, cmd engine.Command,
) (response any, err error) {
	caller := engine.Caller{Principal: principal, Access: c.Access(principal)}
	switch route := commands.TraitsOf(cmd).Route; route.To {
	case commands.AnyPartition:
		return c.nextPartition().Do(ctx, caller, cmd)
	case commands.ByKey:
		p, err := c.partitionForKey(route.Key)
		if err != nil {
			return nil, err
		}
		return p.Do(ctx, caller, cmd)
	case commands.ByCorrelation:
		return c.partitions[engine.CorrelationPartition(route.CorrelationKey, c.opts.Partitions)-1].Do(ctx, caller, cmd)
	case commands.FirstPartition:
		return c.partitions[0].Do(ctx, caller, cmd)
	case commands.AllPartitions:
		return c.executeOnAll(ctx, caller, cmd)
	case commands.Gather:
		if jobs, ok := cmd.(*engine.ActivateJobs); ok {
			return c.activateJobs(ctx, caller, jobs)
		}
	}
	return nil, fmt.Errorf("%T is an internal command and cannot be routed", cmd)
}

// executeOnAll executes a command on every partition. If the command moved the clock, executeOnAll then waits until
// all timers that became due have fired.
func (c *Cluster) executeOnAll(ctx context.Context, caller engine.Caller, cmd engine.Command) (any, error) {
	var err error
	responses := make([]any, len(c.partitions))
	for i, p := range c.partitions {
		if responses[i], err = p.Do(ctx, caller, cmd); err != nil {
			return nil, err
		}
	}
	for i, p := range c.partitions {
		for hasTimerBacklog(responses[i]) {
			if responses[i], err = p.Do(ctx, caller, &engine.Tick{}); err != nil {
				return nil, err
			}
		}
	}
	return responses[len(responses)-1], nil
}

func hasTimerBacklog(response any) bool {
	ticked, ok := response.(*engine.Ticked)
	return ok && ticked.HasBacklog
}

// nextPartition selects a partition round-robin.
func (c *Cluster) nextPartition() *partitionHandle {
	return c.partitions[int(c.roundRobin.Add(1)-1)%len(c.partitions)]
}

// partitionForKey returns the partition that generated key, or a NotFound rejection.
func (c *Cluster) partitionForKey(key int64) (*partitionHandle, error) {
	n := engine.PartitionOf(key)
	if n < 1 || int(n) > len(c.partitions) {
		return nil, &engine.Rejection{Code: engine.NotFound, Message: fmt.Sprintf(
			"Nothing has the key %d: it names partition %d, and this cluster has %d.", key, n, len(c.partitions))}
	}
	return c.partitions[n-1], nil
}

// ReturnJobs releases activated jobs that did not reach their worker, so that other workers can activate them.
func (c *Cluster) ReturnJobs(jobs []engine.ActivatedJob) { c.jobs.returnJobs(jobs) }
