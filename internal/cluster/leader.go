package cluster

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/journal"
	"github.com/tutti-io/tutti/internal/storage/replica"
)

// exportHandoverTimeout limits how long a handover waits for the exporters. The next leader repeats what is left.
const exportHandoverTimeout = 100 * time.Millisecond

// leader is one period in which this node acquires and leads a partition in a database.
//
// The node loads the partition first and claims the lease afterwards, so a running leader is interrupted only for the
// last few batches. If the previous leader is alive, it is asked to stop. Either way the opening row fences it.
type leader struct {
	m         *member
	handle    *partitionHandle
	handovers chan chan []uint64 // receives the channel for the result of Partition.HandOver
	done      chan struct{}

	hasOpened atomic.Bool // once it is set, other goroutines may read the following fields
	replica   *replica.Replica
	epoch     int64
}

// run returns when the node no longer leads the partition.
func (l *leader) run(ctx context.Context) (err error) {
	c, number := l.m.c, l.handle.number
	if l.replica, err = l.m.loadReplica(ctx, number); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.replica.Close()) }()
	takeover, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer c.store.Release(number)
	if err := l.catchUpReadModel(ctx); err != nil {
		return err
	}
	defer l.stopExport()
	p, err := l.open(ctx, takeover)
	if err != nil {
		return err
	}
	c.opts.Logger.Info("Became the leader of a partition.", "partition", number, "epoch", l.epoch)
	compaction := service.NewGroup()
	compaction.Every(time.Second, newCompactor(compaction.Context(), l, p).run)
	defer compaction.Wait()
	defer compaction.Stop()
	l.serve(ctx, p)
	l.releaseStalledReadModel()
	return l.handle.close()
}

// acquire claims the lease and appends the opening row.
func (l *leader) acquire(ctx context.Context) (*partition.Takeover, error) {
	m := l.m
	lease, err := l.waitUntilClaimable(ctx)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, 4*m.opts.Lease)
	defer cancel()
	now, err := m.session.Leases.Claim(ctx, lease)
	if err != nil {
		return nil, err
	}
	l.epoch = lease.Epoch + 1
	takeover := &partition.Takeover{Time: now.UnixMilli(), Confirm: l.confirm}
	if previous := m.c.peer(lease.Node); previous != nil {
		// If the call fails, the previous leader's running commands end with an unknown outcome.
		takeover.Requests, _ = callHandOver.sendWithinLease(ctx, previous, lease)
	}
	m.background.Go(func() { _ = m.refreshAll(m.background.Context()) })
	err = l.replica.TakeOver(ctx, m.appender, func(meta *state.Meta) {
		meta.LastKey = max(meta.LastKey, keyFloorAt(now))
		if meta.Position == 0 {
			meta.Routing = m.initialRouting()
		}
	})
	takeover.PreviousTime = l.replica.LastTime()
	return takeover, err
}

// keyFloorAt returns a key counter above all that a partition can have used by then. If a database failover loses
// batches, their keys are thus not issued again. The counter lasts until the year 2095.
func keyFloorAt(now time.Time) int64 {
	return 1024 * now.Sub(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)).Milliseconds()
}

// waitUntilClaimable follows the log until the lease may be claimed: no other node holds it, or that node and this
// one can reach each other. It returns database.ErrLeaseChanged if the plan has changed.
func (l *leader) waitUntilClaimable(ctx context.Context) (database.Lease, error) {
	m, i := l.m, l.handle.number-1
	for {
		current := m.membership()
		lease := current.Leases[i]
		if planLeaders(current)[i] != m.id || m.isStopping.Load() {
			return lease, database.ErrLeaseChanged
		}
		holder := m.c.peer(lease.Node)
		if holder == nil {
			return lease, nil
		}
		_, unreachable := callProbe.sendWithinLease(ctx, holder, none{})
		if _, err := l.replica.CatchUp(ctx); err != nil || unreachable == nil {
			return lease, err
		}
		service.Sleep(ctx, m.opts.Lease/renewalsPerLease/2) // CatchUp fails once ctx is done
	}
}

// catchUpReadModel feeds the read model the batches that the previous leader has not written to it.
func (l *leader) catchUpReadModel(ctx context.Context) error {
	store, number, head := l.m.c.store, l.handle.number, l.replica.Head().Last
	position, err := store.Acquire(ctx, number)
	if err != nil {
		return fmt.Errorf("%w: %w", errReadModelStalled, err)
	}
	for e, err := range l.m.session.Stream.Read(ctx, number, position) {
		if err == nil {
			err = store.Feed(projection.Batch{Partition: number, Position: e.Position, Records: e.Records})
		}
		if err != nil {
			return fmt.Errorf("catch up the read model: %w", err)
		}
		if e.Position >= head {
			break
		}
	}
	return nil
}

// open starts the engine and routes commands to it.
func (l *leader) open(ctx context.Context, takeover *partition.Takeover) (*partition.Partition, error) {
	c, opening := l.m.c, l.replica.Head()
	o := c.partitionOptions(l.handle.number)
	o.Journal, o.Takeover = l.replica.Journal(), takeover
	err := c.startExport(ctx, &o, opening.Last, func(e journal.Entry) journal.Entry {
		e.Writer = opening.Writer
		return e
	})
	if err != nil {
		return nil, err
	}
	l.hasOpened.Store(true)
	p, err := l.handle.open(o)
	if err != nil {
		return nil, err
	}
	if recovering := c.isRecovering.Load(); recovering != o.Paused {
		p.SetPaused(recovering)
	}
	c.jobs.sweep()
	l.m.heartbeat.renewals.Trigger() // starts the next handover
	return p, nil
}

// confirm implements partition.Takeover.Confirm.
func (l *leader) confirm() error {
	heads, err := l.m.heads.Do(l.m.ended)
	if err == nil && heads[l.handle.number].Writer != l.replica.Head().Writer {
		return journal.ErrFenced
	}
	return err
}

// serve blocks until the partition has stopped, was handed over, or belongs to another node.
func (l *leader) serve(ctx context.Context, p *partition.Partition) {
	ticker := time.NewTicker(l.m.opts.Lease / 3)
	defer ticker.Stop()
	for wasClaimed := false; ; {
		select {
		case result := <-l.handovers:
			l.releaseStalledReadModel()
			requests := p.HandOver()
			l.stopExport()
			result <- requests
		case <-ticker.C:
			if !wasClaimed { // the claiming node gets one more tick to ask for the handover
				wasClaimed = l.isSuperseded()
				continue
			}
		case <-p.Stopped():
		case <-ctx.Done():
		}
		return
	}
}

// releaseStalledReadModel lets the partition stop even if the queue of a stalled read model is full. The next leader
// projects the dropped batches from the log.
func (l *leader) releaseStalledReadModel() {
	if l.m.c.ReadModelErr() != nil {
		l.m.c.store.Release(l.handle.number)
	}
}

// isSuperseded reports whether another node has claimed the lease or written to the log. A node that was delayed after
// an earlier claim does only the latter, and an idle leader would not notice.
func (l *leader) isSuperseded() bool {
	lease, opening := l.m.membership().Leases[l.handle.number-1], l.replica.Head()
	return lease.Epoch > l.epoch || lease.Head > opening.Last && uint64(lease.HeadWriter) != opening.Writer
}

func (l *leader) stopExport() {
	timeout := exportHandoverTimeout
	if l.m.leaders.background.IsStopping() && l.m.session.Context.Err() == nil { // no other node is waiting
		timeout = exportStopTimeout
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	l.m.c.exporters.Stop(ctx, l.handle.number)
}

// handleHandOver stops leading a partition whose lease the caller has claimed.
func (m *member) handleHandOver(ctx context.Context, _ int64, lease database.Lease) ([]uint64, error) {
	l, result := m.leaders.get(lease.Partition), make(chan []uint64, 1)
	if l == nil {
		return nil, nil
	}
	select {
	case l.handovers <- result:
		return <-result, nil
	case <-l.done:
		return nil, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// handleProbe checks that this node can reach the caller, which must not take over partitions otherwise.
func (m *member) handleProbe(ctx context.Context, from int64, _ none) (none, error) {
	if _, err := m.heartbeat.renewals.Do(ctx); err != nil {
		return none{}, err
	}
	caller := m.c.peer(from)
	if caller == nil {
		return none{}, errors.New("the calling node is not a member")
	}
	return callPing.send(ctx, caller, none{})
}
