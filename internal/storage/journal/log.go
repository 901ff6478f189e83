package journal

import (
	"context"
	"errors"
	"iter"
)

// ErrSessionEnded is wrapped by the errors of a database that was restarted, promoted or purged after the node joined.
// The statement had no effect. Its history may differ from what the node remembers, so the node must join again.
var ErrSessionEnded = errors.New("the database session has ended")

// RowID identifies a row of a partition's log in a database.
type RowID struct {
	First, Last int64  // positions of the row's first and last batch
	Writer      uint64 // random id that the partition leader chose when it took over
}

// Row holds consecutive batches of a partition. A log starts with a seed row, which has no data.
type Row struct {
	RowID
	Partition int32
	Previous  RowID // the row on which the writer has built; only Log.Append uses it
	Data      []byte
}

// Log holds the logs of all partitions in a database. It is safe for concurrent use.
type Log interface {
	// Append stores at most one row per partition, each only if it directly follows its previous row. It returns the
	// partitions for which that is not the case. After an error other than ErrSessionEnded the outcome is unknown, and
	// only sending the same rows again can settle it: a row that can be read is not necessarily durable.
	Append(ctx context.Context, rows []Row) (fenced []int32, err error)
	// Heads returns the last row of each partition.
	Heads(ctx context.Context) (map[int32]RowID, error)
	// Read returns a partition's rows in order, starting with the one that contains the position from. Rows that were
	// trimmed are missing, so the caller must check the positions.
	Read(ctx context.Context, partition int32, from int64) iter.Seq2[Row, error]
}
