package projection

import (
	"context"
	"database/sql"
	"errors"
)

// Backend is a database that the stores of several nodes share. It accepts the SQL described in package sqlite. In
// addition to Tables, it provides:
//
//   - position(partition, position), a view of the cursors;
//   - dictionary(version, amendments), one row that counts the transactions that changed the dictionary, and the
//     changes of existing entries.
type Backend interface {
	// Connect returns the connections of one store, which closes them.
	Connect() Connections
}

// Connections is a store's access to a Backend.
type Connections struct {
	Writer  Conn
	Readers *sql.DB
	// Metadata reads cursors, counters and the dictionary. It must work while all connections of Readers are in use.
	Metadata *sql.DB
}

// Conn runs one write transaction at a time. It may buffer statements until the next Query or Commit, which then
// returns their errors.
type Conn interface {
	Begin(ctx context.Context, move CursorMove) error
	Exec(ctx context.Context, query string, args ...any) error
	// Upsert inserts rows, or merges them into stored rows. values holds the columns of one row after the other. The
	// rows must have distinct keys unless all columns use Keep.
	Upsert(ctx context.Context, table *TableSchema, values []any) error
	Query(ctx context.Context, query string, args []any, visit RowVisitor) error
	// Commit can return an error even though the transaction was committed.
	Commit() error
	// Rollback ends a transaction that has failed.
	Rollback(ctx context.Context)
	Close() error
}

// RowVisitor is called for each row of a query.
type RowVisitor = func(scan func(dest ...any) error) error

// CursorMove is a transaction's change to the stored positions. In a shared database the transaction fails unless the
// cursors equal From, and it excludes other writers of these partitions until it ends.
type CursorMove struct {
	From, To Positions
	// Shard selects the rows that the transaction writes in sharded tables. It is a partition of the writing node.
	Shard int32
}

// VisitRows calls visit for each row and closes the rows.
func VisitRows(rows *sql.Rows, visit RowVisitor) error {
	defer rows.Close()
	for scan := rows.Scan; rows.Next(); {
		if err := visit(scan); err != nil {
			return err
		}
	}
	return rows.Err()
}

// queryFunc has the signature of Conn.Query.
type queryFunc func(ctx context.Context, query string, args []any, visit RowVisitor) error

// querier is implemented by sql.DB, sql.Conn and sql.Tx.
type querier interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
}

func queryOn(db querier) queryFunc {
	return func(ctx context.Context, query string, args []any, visit RowVisitor) error {
		rows, err := db.QueryContext(ctx, query, args...)
		if err != nil {
			return err
		}
		return VisitRows(rows, visit)
	}
}

// scanInto returns the visitor for a query with a single row.
func scanInto(dest ...any) RowVisitor {
	return func(scan func(...any) error) error { return scan(dest...) }
}

// readPositions returns the stored position of each partition.
func readPositions(ctx context.Context, db querier) (Positions, error) {
	positions := Positions{}
	err := queryOn(db)(ctx, "SELECT partition, position FROM position", nil, func(scan func(...any) error) error {
		var partition int32
		var position int64
		err := scan(&partition, &position)
		positions[partition] = position
		return err
	})
	return positions, err
}

// ErrUnavailable is wrapped by the errors of a Backend that has lost its database or cannot connect to it.
var ErrUnavailable = errors.New("the database is unavailable")
