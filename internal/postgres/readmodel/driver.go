package readmodel

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// rollbackTimeout bounds a rollback, after which the connection is closed instead.
const rollbackTimeout = time.Second

// connector is a database/sql driver on top of a pool. Unlike pgx's own, it sends the start of a transaction, its
// settings and all statements without results together with the next query or the commit.
type connector struct {
	pool  *pgxpool.Pool
	setup []string // the first statements of every transaction
}

func openDB(pool *pgxpool.Pool, setup ...string) *sql.DB { return sql.OpenDB(&connector{pool, setup}) }

func (c *connector) Connect(context.Context) (driver.Conn, error) { return c.Open("") }
func (c *connector) Open(string) (driver.Conn, error)             { return &session{connector: c}, nil }
func (c *connector) Driver() driver.Driver                        { return c }

// session implements driver.Conn and driver.Tx. It holds a connection only during a transaction or a single query.
type session struct {
	*connector
	conn            *pgxpool.Conn
	txContext       context.Context // nil outside of an explicit transaction
	batch           pgconn.Batch    // the statements that have not been sent
	batchSize       int
	usesNestedLoops bool
	err             error // the failure that aborted the transaction
}

func (s *session) Close() error { return nil }

func (s *session) Begin() (driver.Tx, error) { return nil, errors.ErrUnsupported }

// BeginTx starts a transaction. A read-only one uses a single snapshot.
func (s *session) BeginTx(ctx context.Context, options driver.TxOptions) (driver.Tx, error) {
	s.txContext = ctx
	if options.ReadOnly {
		s.enqueue("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY", nil)
	} else {
		s.enqueue("BEGIN ISOLATION LEVEL READ COMMITTED", nil)
	}
	s.enqueueSetup(ctx)
	return s, nil
}

func (s *session) enqueueSetup(ctx context.Context) {
	for _, statement := range s.setup {
		s.enqueue(statement, nil)
	}
	if deadline, ok := ctx.Deadline(); ok { // stops the server's work even if the request to cancel is lost
		timeout := min(max(time.Until(deadline), 0)+time.Second, time.Hour)
		s.enqueue(fmt.Sprintf("SELECT set_config('statement_timeout', '%d', true)", timeout.Milliseconds()), nil)
	}
}

// CheckNamedValue encodes an argument.
func (s *session) CheckNamedValue(v *driver.NamedValue) (err error) {
	v.Value, err = encodeParameter(v.Value)
	return err
}

func (s *session) enqueue(statement string, args []driver.NamedValue) {
	values, oids, formats := make([][]byte, len(args)), make([]uint32, len(args)), make([]int16, len(args))
	for i, arg := range args {
		p := arg.Value.(parameter)
		values[i], oids[i], formats[i] = p.data, p.oid, p.format
	}
	s.batch.ExecParams(statement, values, oids, formats, nil)
	s.batchSize++
}

// ExecContext buffers a statement of a transaction.
func (s *session) ExecContext(_ context.Context, query string, args []driver.NamedValue) (driver.Result, error) {
	if s.txContext == nil {
		return nil, errors.New("a statement without results requires a transaction")
	}
	s.enqueue(translate(query), args)
	return driver.ResultNoRows, s.err
}

func (s *session) QueryContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Rows, error) {
	if s.txContext == nil {
		s.enqueueSetup(ctx) // the statements of a batch form an implicit transaction
	}
	if needsNestedLoops(query) != s.usesNestedLoops {
		s.usesNestedLoops = !s.usesNestedLoops
		s.enqueue(forceNestedLoops(s.usesNestedLoops), nil)
	}
	s.enqueue(translate(query), args)
	results, err := s.send(ctx)
	if err != nil {
		return nil, s.endStatement(err)
	}
	return &rows{s, results, results.ResultReader()}, nil
}

// send runs the buffered statements in one round trip, and returns the results positioned at the last statement.
func (s *session) send(ctx context.Context) (*pgconn.MultiResultReader, error) {
	batch, size := s.batch, s.batchSize
	s.batch, s.batchSize = pgconn.Batch{}, 0
	if s.conn == nil && s.err == nil {
		s.conn, s.err = s.pool.Acquire(ctx)
	}
	if s.err != nil {
		return nil, s.err
	}
	results := s.conn.Conn().PgConn().ExecBatch(ctx, &batch)
	for ; results.NextResult(); size-- {
		if size == 1 {
			return results, nil
		}
		_, _ = results.ResultReader().Close() // results.Close returns the error too
	}
	return nil, cmp.Or(results.Close(), io.ErrUnexpectedEOF)
}

// endStatement records and returns the outcome of a query.
func (s *session) endStatement(err error) error {
	err = s.markUnavailable(err)
	if s.err = err; s.txContext == nil {
		s.release()
	}
	return err
}

// markUnavailable adds projection.ErrUnavailable to an error that has left the session without a connection.
func (s *session) markUnavailable(err error) error {
	if err == nil || errors.Is(err, projection.ErrUnavailable) || s.conn != nil && !s.conn.Conn().IsClosed() {
		return err
	}
	return fmt.Errorf("%w: %w", projection.ErrUnavailable, err)
}

func (s *session) Commit() error {
	defer s.release()
	s.enqueue("COMMIT", nil)
	results, err := s.send(s.txContext)
	if err != nil {
		return err
	}
	return results.Close()
}

func (s *session) Rollback() error {
	s.release()
	return nil
}

// release rolls back an open transaction and returns the connection, which the pool closes unless it is idle.
func (s *session) release() {
	if s.conn != nil {
		if conn := s.conn.Conn().PgConn(); conn.TxStatus() != 'I' && !conn.IsClosed() {
			ctx, cancel := context.WithTimeout(context.Background(), rollbackTimeout)
			_ = conn.Exec(ctx, "ROLLBACK").Close()
			cancel()
		}
		s.conn.Release()
	}
	*s = session{connector: s.connector}
}

// Prepare only remembers the query.
func (s *session) Prepare(query string) (driver.Stmt, error) { return statement{s, query}, nil }

type statement struct {
	session *session
	query   string
}

func (statement) Close() error                               { return nil }
func (statement) NumInput() int                              { return -1 }
func (statement) Exec([]driver.Value) (driver.Result, error) { return nil, errors.ErrUnsupported }
func (statement) Query([]driver.Value) (driver.Rows, error)  { return nil, errors.ErrUnsupported }

func (s statement) QueryContext(ctx context.Context, args []driver.NamedValue) (driver.Rows, error) {
	return s.session.QueryContext(ctx, s.query, args)
}

// rows streams the result of a query.
type rows struct {
	session *session
	results *pgconn.MultiResultReader
	result  *pgconn.ResultReader
}

func (r *rows) Columns() []string {
	names := make([]string, len(r.result.FieldDescriptions()))
	for i, field := range r.result.FieldDescriptions() {
		names[i] = field.Name
	}
	return names
}

func (r *rows) Next(dest []driver.Value) (err error) {
	if !r.result.NextRow() {
		_, err := r.result.Close()
		return cmp.Or(r.session.markUnavailable(err), io.EOF)
	}
	for i, data := range r.result.Values() {
		if dest[i], err = decodeValue(r.result.FieldDescriptions()[i].DataTypeOID, data); err != nil {
			return err
		}
	}
	return nil
}

func (r *rows) Close() error { return r.session.endStatement(r.results.Close()) }
