package projection

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// A SQLite statement handles 1, 16 or 192 rows, so that few statements are prepared. Large ones cost less per row.
const (
	smallStatementRows = 16
	largeStatementRows = 192
)

var positionTable = &TableSchema{Name: "position", KeyLength: 1,
	Columns: slices.Concat(integers(Keep, "partition"), integers(Replace, "position"))}

// sqliteConn implements Conn with prepared statements. Exec and Query also work outside of a transaction.
type sqliteConn struct {
	conn       *sql.Conn
	statements map[string]*sql.Stmt
	upserts    map[upsertShape]driver.Stmt
	parameters []driver.NamedValue // reused by upserts
}

type upsertShape struct {
	table *TableSchema
	rows  int
}

func newSQLiteConn(conn *sql.Conn) *sqliteConn {
	return &sqliteConn{conn: conn, statements: map[string]*sql.Stmt{}, upserts: map[upsertShape]driver.Stmt{}}
}

func (c *sqliteConn) Begin(ctx context.Context, move CursorMove) error {
	if err := c.Exec(ctx, sqlite.BeginWrite); err != nil {
		return err
	}
	var values []any
	for partition, position := range move.To {
		values = append(values, int64(partition), position)
	}
	return c.Upsert(ctx, positionTable, values)
}

// prepare returns the cached statement for a query, and prepares it on first use.
func (c *sqliteConn) prepare(ctx context.Context, query string) (s *sql.Stmt, err error) {
	if s = c.statements[query]; s == nil {
		if s, err = c.conn.PrepareContext(ctx, query); err != nil {
			return nil, fmt.Errorf("preparing %.60q: %w", query, err)
		}
		c.statements[query] = s
	}
	return s, nil
}

func (c *sqliteConn) Exec(ctx context.Context, query string, args ...any) error {
	s, err := c.prepare(ctx, query)
	if err != nil {
		return err
	}
	if _, err := s.ExecContext(ctx, args...); err != nil {
		return fmt.Errorf("running %.60q: %w", query, err)
	}
	return nil
}

func (c *sqliteConn) Upsert(ctx context.Context, t *TableSchema, values []any) error {
	for width := len(t.Columns); len(values) > 0; {
		shape := upsertShape{t, 1}
		switch rows := len(values) / width; {
		case rows >= largeStatementRows:
			shape.rows = largeStatementRows
		case rows >= smallStatementRows:
			shape.rows = smallStatementRows
		}
		err := c.conn.Raw(func(conn any) error { return c.upsertRows(ctx, conn.(driver.Conn), shape, values) })
		if err != nil {
			return fmt.Errorf("writing to the table %s: %w", t.Name, err)
		}
		values = values[shape.rows*width:]
	}
	return nil
}

// upsertRows writes the first shape.rows rows of values. It calls the driver directly, because database/sql would
// allocate a copy of the hundreds of parameters each time.
func (c *sqliteConn) upsertRows(ctx context.Context, conn driver.Conn, shape upsertShape, values []any) (err error) {
	t, statement := shape.table, c.upserts[shape]
	if statement == nil {
		query := sqlite.Upsert(t.Name, t.ColumnNames(), t.KeyLength, shape.rows, t.ConflictAction("max", "min"))
		if statement, err = conn.Prepare(query); err != nil {
			return err
		}
		c.upserts[shape] = statement
	}
	c.parameters = c.parameters[:0]
	for i, value := range values[:shape.rows*len(t.Columns)] {
		if value, err = driver.DefaultParameterConverter.ConvertValue(value); err != nil {
			return err
		}
		c.parameters = append(c.parameters, driver.NamedValue{Ordinal: i + 1, Value: value})
	}
	_, err = statement.(driver.StmtExecContext).ExecContext(ctx, c.parameters)
	clear(c.parameters)
	return err
}

func (c *sqliteConn) Query(ctx context.Context, query string, args []any, visit RowVisitor) error {
	s, err := c.prepare(ctx, query)
	if err != nil {
		return err
	}
	rows, err := s.QueryContext(ctx, args...)
	if err != nil {
		return fmt.Errorf("running %.60q: %w", query, err)
	}
	return VisitRows(rows, visit)
}

func (c *sqliteConn) Commit() error { return c.Exec(context.Background(), "COMMIT") }

func (c *sqliteConn) Rollback(ctx context.Context) {
	_, _ = c.conn.ExecContext(ctx, "ROLLBACK") // fails if SQLite has already rolled back
}

func (c *sqliteConn) Close() error {
	var errs []error
	for _, statement := range c.statements {
		errs = append(errs, statement.Close())
	}
	for _, statement := range c.upserts {
		errs = append(errs, c.conn.Raw(func(any) error { return statement.Close() }))
	}
	return errors.Join(append(errs, c.conn.Close())...)
}
