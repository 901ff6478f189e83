package readmodel

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Options configures a backend. The caller owns the pools, which must be distinct.
type Options struct {
	// Writer provides one connection for write transactions, and others for short reads of cursors and the dictionary.
	Writer *pgxpool.Pool
	// Readers provides the connections for searches.
	Readers *pgxpool.Pool
	// Guard is a read-only statement without parameters that runs first in every transaction on Writer. It must raise an
	// error if the database was purged or rewound since the store was opened. It may be empty.
	Guard string
}

// New returns the backend for a database to which Schema has been applied.
func New(options Options) projection.Backend { return backend(options) }

// Every transaction holds one of these advisory locks in shared mode, and Purge takes both exclusively.
const (
	writerLock = "1953854580" // "tutt" in ASCII
	readerLock = "1953854581"
)

// lockTimeout is how long a writer waits for a lock before it retries. Package postgres ends stalled holders.
const lockTimeout = "2s"

// setupStatement returns the statement that takes a transaction's advisory lock and applies its settings.
func setupStatement(lock string, settings ...string) string {
	common := []string{"search_path=tutti", "jit=off", "max_parallel_workers_per_gather=0", "random_page_cost=1.1",
		"idle_in_transaction_session_timeout=60s"}
	statement := "SELECT "
	for _, setting := range append(common, settings...) {
		name, value, _ := strings.Cut(setting, "=")
		statement += fmt.Sprintf("set_config('%s', '%s', true), ", name, value)
	}
	return statement + "pg_advisory_xact_lock_shared(" + lock + ")"
}

var (
	// NOT IN takes quadratic time if its subquery exceeds work_mem.
	readerSetup = setupStatement(readerLock, "bytea_output=hex", "work_mem=32MB")
	// A commit need not wait for a standby: rows that a failover loses are projected again from the log. Every statement
	// of the writer has an index, which must be used even if the statistics are outdated.
	writerSetup = setupStatement(writerLock, "synchronous_commit=local", "lock_timeout="+lockTimeout,
		"enable_seqscan=off", "enable_sort=off")
)

type backend Options

func (b backend) Connect() projection.Connections {
	guard := cmp.Or(b.Guard, "SELECT")
	return projection.Connections{
		Writer:   &writer{db: openDB(b.Writer, guard, writerSetup), upserts: map[*projection.TableSchema]string{}},
		Readers:  openDB(b.Readers, readerSetup),
		Metadata: openDB(b.Writer, guard, readerSetup),
	}
}

// writer implements projection.Conn.
type writer struct {
	db      *sql.DB
	upserts map[*projection.TableSchema]string
	tx      *sql.Tx
	shard   int32
}

func (w *writer) Begin(ctx context.Context, move projection.CursorMove) (err error) {
	if w.tx, err = w.db.BeginTx(ctx, nil); err != nil {
		return err
	}
	w.shard = move.Shard
	var partitions, from, to sqlite.List[int64]
	for _, p := range slices.Sorted(maps.Keys(move.To)) { // all nodes lock in the same order
		partitions, from, to = append(partitions, int64(p)), append(from, move.From[p]), append(to, move.To[p])
	}
	return w.Exec(ctx, "SELECT move_read_model_cursors(?, ?, ?)", partitions, from, to)
}

func (w *writer) Exec(ctx context.Context, query string, args ...any) error {
	_, err := w.tx.ExecContext(ctx, query, args...)
	return err
}

func (w *writer) Upsert(ctx context.Context, t *projection.TableSchema, values []any) (err error) {
	if len(values) == 0 {
		return nil
	}
	args := make([]any, len(t.Columns))
	for i, c := range t.Columns {
		if args[i], err = encodeArray(c.Type, values[i:], len(t.Columns)); err != nil {
			return fmt.Errorf("column %s.%s: %w", t.Name, c.Name, err)
		}
	}
	if t.IsSharded {
		args = append(args, w.shard)
	}
	if w.upserts[t] == "" {
		w.upserts[t] = upsertStatement(t)
	}
	return w.Exec(ctx, w.upserts[t], args...)
}

// upsertStatement returns the upsert that has one array parameter per column, followed by the shard if there is one.
func upsertStatement(t *projection.TableSchema) string {
	columns, values := t.ColumnNames(), slices.Repeat([]string{"unnest(?)"}, len(t.Columns))
	if t.IsSharded {
		columns, values = append(columns, "shard"), append(values, "?")
	}
	return fmt.Sprintf("INSERT INTO %s (%s) SELECT %s ON CONFLICT (%s) %s", t.Name, strings.Join(columns, ", "),
		strings.Join(values, ", "), uniqueKey(t), t.ConflictAction("greatest", "least"))
}

func (w *writer) Query(ctx context.Context, query string, args []any, visit projection.RowVisitor) error {
	rows, err := w.tx.QueryContext(ctx, query, args...)
	if err != nil {
		return err
	}
	return projection.VisitRows(rows, visit)
}

func (w *writer) Commit() error { return w.tx.Commit() }

func (w *writer) Rollback(context.Context) {
	if w.tx != nil {
		_ = w.tx.Rollback() // fails if the transaction has already ended
	}
}

func (w *writer) Close() error { return w.db.Close() }
