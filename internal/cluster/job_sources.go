package cluster

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
)

// jobSource is a local partition, or another node with all its partitions.
type jobSource struct {
	partition int32
	node      *peer
}

// remoteFirstInterval says which polls ask other nodes first. Local jobs are cheaper, but a local backlog must not
// starve the nodes to which no worker is connected.
const remoteFirstInterval = 16

// activateNow collects jobs from the whole cluster without waiting.
func (jp *jobPoller) activateNow(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs,
) (*engine.Activated, error) {
	if len(cmd.Tenants) == 0 { // a partition would treat an empty list as the default tenant
		return &engine.Activated{}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, jp.activationTimeout())
	defer cancel()
	turn := int(jp.next.Add(1) % (1 << 30))
	sources := jp.localSources(turn)
	if remote := jp.remoteSources(); len(remote) > 0 {
		jp.hints.recordLocalPoll(cmd.Queues())
		if turn%remoteFirstInterval == 0 {
			sources = append(rotate(remote, turn/remoteFirstInterval), sources...)
		} else {
			sources = append(sources, rotate(remote, turn)...)
		}
	}
	return jp.collect(ctx, caller, cmd, sources)
}

func (jp *jobPoller) localSources(turn int) (sources []jobSource) {
	for _, h := range jp.c.partitions() {
		if h.local.Load() != nil || jp.c.member == nil {
			sources = append(sources, jobSource{partition: h.number})
		}
	}
	return rotate(sources, turn)
}

// remoteSources returns the reachable nodes that lead a partition.
func (jp *jobPoller) remoteSources() (sources []jobSource) {
	for _, p := range jp.c.peers() {
		isLeader := slices.ContainsFunc(jp.c.partitions(), func(h *partitionHandle) bool { return h.remote.Load() == p })
		if isLeader && !p.isSuspect() {
			sources = append(sources, jobSource{node: p})
		}
	}
	return sources
}

// rotate returns the sources starting with the one whose turn it is.
func rotate(sources []jobSource, turn int) []jobSource {
	if len(sources) < 2 {
		return sources
	}
	first := turn % len(sources)
	return append(sources[first:], sources[:first]...)
}

// collect asks the sources in order until it has enough jobs.
func (jp *jobPoller) collect(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs, sources []jobSource,
) (*engine.Activated, error) {
	out, queues := &engine.Activated{IsExhausted: true}, cmd.Queues()
	for i, source := range sources {
		marks := jp.empty.marksOf(source, queues)
		// Only a poll that outlasts a sweep can rely on hints. One partition must check the caller's permissions.
		maySkip := cmd.Wait > 0 && (source.node == nil || cmd.Wait > sweepInterval.Milliseconds()) &&
			(i > 0 || caller.Access == nil)
		if maySkip && marks.areEmpty() {
			continue
		}
		if maySkip && source.node != nil && len(out.Jobs) > 0 && jp.hints.isPolledBy(source.node, queues) {
			out.IsExhausted = false // that node has workers of its own, and this one has work
			continue
		}
		part := *cmd
		part.Max -= len(out.Jobs)
		found, err := jp.activateOn(ctx, caller, &part, source)
		if err != nil {
			if out.IsExhausted = false; len(out.Jobs) > 0 {
				break // activated jobs must reach the worker
			}
			return out, err
		}
		if found.IsExhausted {
			marks.setEmpty()
			jp.hints.cancel(source.partition, queues)
		}
		out.Jobs, out.Next = append(out.Jobs, found.Jobs...), found.Next
		if len(out.Jobs) >= cmd.Max || found.Next != nil {
			out.IsExhausted = false
			jp.polls.announce(queues) // another poll may find more
			break
		}
		out.IsExhausted = out.IsExhausted && found.IsExhausted
	}
	return out, nil
}

// activateOn activates jobs on one source. A source that has moved or does not respond counts as empty until the next
// sweep.
func (jp *jobPoller) activateOn(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs, source jobSource,
) (found *engine.Activated, err error) {
	if source.node != nil {
		found, err = activateOnNode(ctx, caller, cmd, source.node)
	} else {
		found, err = activateOnPartition(ctx, caller, cmd, jp.c.localPartition(source.partition))
	}
	if errors.Is(err, partition.ErrStopped) && jp.c.member != nil {
		return &engine.Activated{IsExhausted: true}, nil
	}
	return found, err
}

// activateOnPartition scans a partition page by page until it finds jobs or reaches the end. It changes cmd.From.
func activateOnPartition(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs, p *partition.Partition,
) (*engine.Activated, error) {
	for {
		response, err := partitionRequest{caller: caller, command: cmd}.runOn(ctx, p)
		found, _ := response.(*engine.Activated)
		if err != nil || found.Next == nil || len(found.Jobs) > 0 {
			return found, err
		}
		cmd.From = found.Next
	}
}

// activationRequest asks a node for jobs of the partitions that it leads.
type activationRequest struct {
	Caller identity.Principal
	Checks identity.Checks
	Jobs   *engine.ActivateJobs
}

// activateOnNode awaits the response even if the worker has disconnected, so that the jobs can be released. The jobs of
// a lost response time out.
func activateOnNode(
	ctx context.Context, caller engine.Caller, cmd *engine.ActivateJobs, node *peer,
) (*engine.Activated, error) {
	request := activationRequest{wirePrincipal(caller.Principal), node.m.c.opts.Checks, cmd}
	response, err := callActivate.sendWithinLease(context.WithoutCancel(ctx), node, request)
	if err != nil {
		return nil, partition.ErrStopped
	}
	value, err := response.decode()
	found, _ := value.(*engine.Activated)
	return found, err
}

func (jp *jobPoller) handleActivate(ctx context.Context, from int64, r activationRequest) (commandResponse, error) {
	if jp.c.DatabaseErr() != nil {
		return encodeResponse(nil, partition.ErrStopped)
	}
	if node := jp.c.peer(from); node != nil && r.Jobs.Wait > 0 {
		jp.hints.subscribe(node, r.Jobs.Queues())
	}
	caller := jp.c.member.forwardedCaller(ctx, r.Caller, r.Checks)
	out, err := jp.collect(ctx, caller, r.Jobs, jp.localSources(rand.Int()))
	if ctx.Err() != nil {
		jp.returnJobs(out.Jobs)
		return commandResponse{}, ctx.Err()
	}
	return encodeResponse(out, err)
}
