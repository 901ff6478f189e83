package cluster

import (
	"context"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/partition"
)

// A snapshot is due after state changes of half the partition's size, within these bounds. The upper bound limits the
// replay in a takeover to about a second. maxSnapshotAge applies to a partition that changes slowly.
const (
	minSnapshotBytes = 4 << 20
	maxSnapshotBytes = 16 << 20
	maxSnapshotAge   = time.Hour
	trimInterval     = 10 * time.Second
)

// compactor bounds the log of a partition in a database: it takes snapshots and trims the log behind them.
type compactor struct {
	ctx        context.Context
	leader     *leader
	partition  *partition.Partition
	snapshotAt time.Time
	trimmedAt  time.Time
	failure    errorState
}

func newCompactor(ctx context.Context, l *leader, p *partition.Partition) *compactor {
	return &compactor{ctx: ctx, leader: l, partition: p, snapshotAt: time.Now()}
}

// run does the work that is due.
func (k *compactor) run() {
	m, number := k.leader.m, k.partition.Number()
	// A failed upload takes up space until it is collected, so it is not repeated at once.
	needsSnapshot := k.isSnapshotDue() && (k.failure.Err() == nil || time.Since(k.snapshotAt) > 10*m.opts.Lease)
	if m.Err() != nil {
		return
	}
	if needsSnapshot {
		err := k.leader.replica.Snapshot(k.ctx, k.waitCommitted)
		k.snapshotAt = time.Now()
		k.failure.set(err)
		k.warn("Cannot take a snapshot. Retrying.", err)
	}
	if needsSnapshot || time.Since(k.trimmedAt) > trimInterval {
		k.trimmedAt = time.Now()
		k.warn("Cannot trim the log. Retrying.", m.session.Log.Trim(k.ctx, number, m.c.exporters.TrimLimit(number)))
	}
}

func (k *compactor) warn(message string, err error) {
	if err != nil && k.partition.Err() == nil && k.leader.m.ended.Err() == nil {
		k.leader.m.c.opts.Logger.Warn(message, "partition", k.partition.Number(), "error", err)
	}
}

func (k *compactor) isSnapshotDue() bool {
	r := k.leader.replica
	changed := r.BytesSinceSnapshot()
	if limit := k.leader.m.opts.SnapshotBytes; limit > 0 {
		return changed >= limit
	}
	return changed >= minSnapshotBytes && changed >= min(int64(r.DiskBytes()/2), maxSnapshotBytes) ||
		changed > 0 && time.Since(k.snapshotAt) > maxSnapshotAge
}

func (k *compactor) waitCommitted(position int64) error {
	if !k.leader.m.waitUntil(k.ctx, func() bool { return k.partition.Position() >= position }) {
		return partition.ErrStopped
	}
	return nil
}
