package search

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Reader runs queries against one store. It is safe for concurrent use.
type Reader struct {
	store      *projection.Store
	statements *statementCache
	timeout    time.Duration
	override   PlanOverride
}

// NewReader returns a reader with a timeout per query. A timeout of 0 means 10 seconds.
func NewReader(store *projection.Store, timeout time.Duration) *Reader {
	if timeout <= 0 {
		timeout = 10 * time.Second
	}
	return &Reader{store: store, statements: newStatementCache(store.Readers()), timeout: timeout}
}

// PlanOverride decides between two plans that return the same result. It receives the name of a choice and the answer
// that is estimated to be cheaper.
type PlanOverride func(choice string, estimate bool) bool

// OverridePlans lets a test run the plans that the size of its data would not select. Call it before the first query.
func (r *Reader) OverridePlans(override PlanOverride) { r.override = override }

// For returns the view of a caller with the given access.
func (r *Reader) For(a Access) *View { return &View{reader: r, access: a} }

// View is the read model restricted to one caller's permissions. It is safe for concurrent use.
type View struct {
	reader *Reader
	access Access
}

// unrestricted returns a view with full access. Use it only for data that the calling method authorizes itself.
func (v *View) unrestricted() *View { return &View{reader: v.reader, access: fullAccess} }

var fullAccess = FullAccess()

func (v *View) dict() *projection.Dictionary { return v.reader.store.Dictionary() }

// newPlanContext returns the planning inputs for the view's caller.
func (v *View) newPlanContext() planContext {
	store := v.reader.store
	return planContext{dict: v.dict(), counts: store.Count, access: &v.access, isShared: store.IsShared(),
		override: v.reader.override}
}

// snapshot runs statements against one consistent state of the read model. All queries of this package use one.
type snapshot struct {
	ctx     context.Context
	tx      *sql.Tx // nil if there is only one statement
	reader  *Reader
	toCache []string // repeated statements, to be cached after the transaction
}

// inTransaction runs do in a read-only transaction. operation describes the read in error messages.
func (v *View) inTransaction(
	ctx context.Context, class projection.QueryClass, operation string, do func(*snapshot) error,
) error {
	return v.withSlot(ctx, class, operation, func(ctx context.Context) error {
		tx, err := v.reader.store.Readers().BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
		if err != nil {
			return err
		}
		s := &snapshot{ctx: ctx, tx: tx, reader: v.reader}
		err = do(s)
		_ = tx.Rollback() // fails only if the context has already ended the transaction
		s.cacheStatements()
		return err
	})
}

// withoutTransaction is like inTransaction for a single statement, which is consistent by itself. A transaction would
// cost as much as a lookup by key.
func (v *View) withoutTransaction(
	ctx context.Context, class projection.QueryClass, operation string, do func(*snapshot) error,
) error {
	return v.withSlot(ctx, class, operation, func(ctx context.Context) error {
		s := &snapshot{ctx: ctx, reader: v.reader}
		err := do(s)
		s.cacheStatements()
		return err
	})
}

// withSlot acquires a connection slot and runs do. The timeout covers both.
func (v *View) withSlot(
	ctx context.Context, class projection.QueryClass, operation string, do func(context.Context) error,
) error {
	ctx, cancel := context.WithTimeoutCause(ctx, v.reader.timeout, ErrTooSlow)
	defer cancel()
	release, err := v.reader.store.AcquireSlot(ctx, class)
	if err == nil {
		defer release()
		unresolved := v.reader.store.Unresolved()
		if err = do(ctx); err == nil && v.reader.store.Unresolved() != unresolved {
			err = errors.New("its dictionary could not be loaded") // a row without its owner cannot be authorized
		}
	}
	return v.reader.wrapError(ctx, operation, err)
}

// cacheStatements prepares the statements that the snapshot marked for caching.
func (s *snapshot) cacheStatements() {
	for _, text := range s.toCache {
		s.reader.statements.add(s.ctx, text)
	}
}

// rows runs one statement and calls visit for each row.
func (v *View) rows(
	ctx context.Context, class projection.QueryClass, operation string, b *builder,
	visit func(scan func(...any) error) error,
) error {
	return v.withoutTransaction(ctx, class, operation, func(s *snapshot) error {
		return s.rows(b.String(), b.args, visit)
	})
}

// wrapError adds the operation to an error and distinguishes timeouts, cancellation and database failures.
func (r *Reader) wrapError(ctx context.Context, operation string, err error) error {
	var field *FieldError
	var backlog *projection.BacklogError
	switch {
	case err == nil || errors.Is(err, ErrNotFound) || errors.As(err, &field) || errors.As(err, &backlog):
		return err
	case errors.Is(context.Cause(ctx), ErrTooSlow):
		return fmt.Errorf("%w: %s took more than %v; use a narrower filter or sort by key", ErrTooSlow, operation, r.timeout)
	case ctx.Err() != nil:
		return fmt.Errorf("%s: %w", operation, ctx.Err())
	}
	return fmt.Errorf("%s: the read model cannot be read: %w", operation, r.store.Diagnose(err))
}

// rows runs a statement and calls visit for each row.
func (s *snapshot) rows(text string, args []any, visit func(scan func(...any) error) error) error {
	rows, shouldCache, err := s.reader.statements.query(s.ctx, s.tx, text, args...)
	if err != nil {
		return err
	}
	if shouldCache {
		s.toCache = append(s.toCache, text)
	}
	return projection.VisitRows(rows, visit)
}

// firstRow runs a statement and calls visit for its first row. It returns ErrNotFound if there is none.
func (s *snapshot) firstRow(text string, args []any, visit func(scan func(...any) error) error) error {
	found := false
	err := s.rows(text, args, func(scan func(...any) error) error {
		if found {
			return nil
		}
		found = true
		return visit(scan)
	})
	if err == nil && !found {
		return ErrNotFound
	}
	return err
}

// number runs a statement that returns one integer.
func (s *snapshot) number(query statement) (n int64, err error) {
	err = s.firstRow(query.sql, query.args, func(scan func(...any) error) error { return scan(&n) })
	return n, err
}

// keys returns the column k of a query, in any order. It fetches a single row, so it can be canceled at any time.
func (s *snapshot) keys(query statement) (keys []int64, err error) {
	err = s.firstRow("SELECT "+sqlite.AggregateIntegers("k")+" FROM ("+query.sql+") q", query.args,
		func(scan func(...any) error) error {
			return scan((*sqlite.IntegerList)(&keys))
		})
	return keys, err
}
