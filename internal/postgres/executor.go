package postgres

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/tutti-io/tutti/internal/storage/journal"
)

// executor runs the statements that queue adds, atomically and in one round trip.
type executor func(ctx context.Context, queue func(*pgx.Batch)) error

func (run executor) exec(ctx context.Context, sql string, args ...any) error {
	return run(ctx, func(b *pgx.Batch) { b.Queue(sql, args...) })
}

// count runs a statement and returns the number of rows that it affected.
func (run executor) count(ctx context.Context, sql string, args ...any) (rows int64, err error) {
	err = run(ctx, func(b *pgx.Batch) {
		b.Queue(sql, args...).Exec(func(tag pgconn.CommandTag) error {
			rows = tag.RowsAffected()
			return nil
		})
	})
	return rows, err
}

// query runs a statement and returns its rows as converted by scan.
func query[T any](
	ctx context.Context, run executor, scan pgx.RowToFunc[T], sql string, args ...any,
) (all []T, err error) {
	err = run(ctx, func(b *pgx.Batch) {
		b.Queue(sql, args...).Query(func(rows pgx.Rows) (err error) {
			all, err = pgx.CollectRows(rows, scan)
			return err
		})
	})
	return all, err
}

// queryValue runs a statement that returns one column and at most one row. Without a row it returns the zero value.
func queryValue[T any](ctx context.Context, run executor, sql string, args ...any) (value T, err error) {
	all, err := query(ctx, run, pgx.RowTo[T], sql, args...)
	if err == nil && len(all) > 0 {
		value = all[0]
	}
	return value, err
}

// statementTimeout limits a statement of a session, so that a lost packet cannot block a node.
const statementTimeout = 30 * time.Second

// executor returns an executor whose calls are separate transactions that check the session first.
func (s *session) executor(pool *pgxpool.Pool) executor {
	return func(ctx context.Context, queue func(*pgx.Batch)) error {
		if s.ctx.Err() != nil {
			return context.Cause(s.ctx)
		}
		ctx, cancel := context.WithTimeout(ctx, statementTimeout)
		defer cancel()
		batch := &pgx.Batch{}
		batch.Queue(s.guard)
		queue(batch)
		return s.explain(pool.AcquireFunc(ctx, func(conn *pgxpool.Conn) error {
			notices := conn.Conn().PgConn().CustomData()
			delete(notices, warningKey)
			err := conn.SendBatch(ctx, batch).Close()
			if err == nil && notices[warningKey] != nil {
				return fmt.Errorf("the commit may not be durable: %s", notices[warningKey])
			}
			return err
		}))
	}
}

const warningKey = "warning"

// recordWarning remembers that a wait for the synchronous standby was interrupted. The server then reports success,
// although a promotion would lose the transaction.
func recordWarning(conn *pgconn.PgConn, notice *pgconn.Notice) {
	if notice.Routine == "SyncRepWaitForLSN" {
		conn.CustomData()[warningKey] = notice.Message
	}
}

// explain is like DB.explain, and ends the session if the database has said so.
func (s *session) explain(err error) error {
	failure, ok := errors.AsType[*pgconn.PgError](err)
	if !ok || failure.Code != codeSessionEnded && failure.Code != codeUnknownSchema {
		return s.db.explain(err)
	}
	err = fmt.Errorf("%w: %s", journal.ErrSessionEnded, failure.Message)
	if s.ctx.Err() == nil {
		s.db.resetPools()
	}
	s.end(err)
	return err
}
