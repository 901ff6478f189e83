package postgres

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/storage/replica"
)

// snapshotStore implements replica.SnapshotStore.
type snapshotStore struct{ blobStore }

func (s snapshotStore) List(ctx context.Context, partition int32) ([]replica.Snapshot, error) {
	return query(ctx, s.run, pgx.RowToStructByPos[replica.Snapshot],
		"SELECT partition, position, manifest FROM tutti.snapshot WHERE partition = $1 ORDER BY position DESC", partition)
}

func (s snapshotStore) Publish(ctx context.Context, snapshot replica.Snapshot) error {
	return s.run.exec(ctx, "SELECT tutti.publish_snapshot($1, $2, $3)",
		snapshot.Partition, snapshot.Position, snapshot.Files)
}
