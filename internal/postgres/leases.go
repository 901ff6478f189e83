package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/cluster/database"
)

// Statements that run whenever a node joins or leaves.
const (
	unpinAll   = "UPDATE tutti.lease SET pinned_node = 0 WHERE pinned_node <> 0"
	raiseLevel = `UPDATE tutti.cluster SET level = nodes.level
		FROM (SELECT min(level) AS level FROM tutti.node) nodes WHERE nodes.level > cluster.level`
)

// leases implements database.Leases.
type leases struct {
	renew, run executor
	self       int64
	duration   time.Duration
}

func (l *leases) Renew(ctx context.Context, isDraining, removeExpired bool) (*database.Membership, error) {
	return queryValue[*database.Membership](ctx, l.renew, "SELECT tutti.renew($1, $2, $3, $4)",
		l.self, l.duration, isDraining, removeExpired)
}

func (l *leases) Claim(ctx context.Context, lease database.Lease) (time.Time, error) {
	now, err := queryValue[time.Time](ctx, l.run, `UPDATE tutti.lease SET node = $3, epoch = epoch + 1
		WHERE partition = $1 AND epoch = $2 RETURNING clock_timestamp()`, lease.Partition, lease.Epoch, l.self)
	if err == nil && now.IsZero() {
		err = database.ErrLeaseChanged
	}
	return now, err
}

func (l *leases) Pin(ctx context.Context, partition int32, node int64) error {
	return l.run.exec(ctx, "UPDATE tutti.lease SET pinned_node = $2 WHERE partition = $1", partition, node)
}

func (l *leases) Unpin(ctx context.Context) error { return l.run.exec(ctx, unpinAll) }

func (l *leases) Leave(ctx context.Context) error {
	return l.renew(ctx, func(b *pgx.Batch) {
		b.Queue("DELETE FROM tutti.node WHERE id = $1", l.self)
		b.Queue(unpinAll)
		b.Queue(raiseLevel)
	})
}
