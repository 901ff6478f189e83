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

// Reader answers queries over one store. It is safe for concurrent use.
type Reader struct {
	store    *projection.Store
	prepared *prepared
	budget   time.Duration
}

// NewReader answers queries over a store; each may take as long as budget (0: 10 s).
func NewReader(store *projection.Store, budget time.Duration) *Reader {
	if budget <= 0 {
		budget = 10 * time.Second
	}
	return &Reader{store: store, prepared: newPrepared(store.Readers()), budget: budget}
}

// For is what a caller with some access sees. There is no other way to read.
func (r *Reader) For(a Access) *View { return &View{reader: r, access: a} }

// View is the read model as one caller sees it: every read is a method of it. It is safe for concurrent use.
type View struct {
	reader *Reader
	access Access
}

// following sees everything: for what belongs to something that the caller was found to be allowed to see.
func (v *View) following() *View { return &View{reader: v.reader, access: everything} }

var everything = Everything()

func (v *View) names() *projection.Names { return v.reader.store.Names() }

// ask is what conditions are written for.
func (v *View) ask() question {
	return question{names: v.names(), counts: v.reader.store.Count, access: &v.access}
}

// snapshot is one state of the read model, which all statements in it see. Whatever this package asks the database goes through one.
type snapshot struct {
	ctx    context.Context
	tx     *sql.Tx // nil: there is only one statement
	reader *Reader
	again  []string // statements to keep, as they were not asked for the first time
}

// read runs statements on one state of the read model, within the time that a query has.
func (v *View) read(ctx context.Context, errand projection.Errand, what string, do func(*snapshot) error) error {
	return v.within(ctx, errand, what, func(ctx context.Context) error {
		tx, err := v.reader.store.Readers().BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
		if err != nil {
			return err
		}
		s := &snapshot{ctx: ctx, tx: tx, reader: v.reader}
		err = do(s)
		_ = tx.Rollback() // nothing was written; after its time is over it has ended already
		s.keep()
		return err
	})
}

// once is read for a single statement, which sees one state by itself: a transaction would take as long as a look-up by key.
func (v *View) once(ctx context.Context, errand projection.Errand, what string, do func(*snapshot) error) error {
	return v.within(ctx, errand, what, func(ctx context.Context) error {
		s := &snapshot{ctx: ctx, reader: v.reader}
		err := do(s)
		s.keep()
		return err
	})
}

// within waits for a seat and gives the read the rest of its time.
func (v *View) within(ctx context.Context, errand projection.Errand, what string, do func(context.Context) error) error {
	ctx, cancel := context.WithTimeoutCause(ctx, v.reader.budget, ErrTooSlow)
	defer cancel()
	leave, err := v.reader.store.Sit(ctx, errand)
	if err == nil {
		defer leave()
		err = do(ctx)
	}
	return v.reader.failure(ctx, what, err)
}

func (s *snapshot) keep() {
	for _, text := range s.again {
		s.reader.prepared.keep(s.ctx, text)
	}
}

// rows runs one statement, and gives each row to use.
func (v *View) rows(ctx context.Context, errand projection.Errand, what string, b *builder, use func(scan func(...any) error) error) error {
	return v.once(ctx, errand, what, func(s *snapshot) error { return s.rows(b.String(), b.args, use) })
}

// failure says what a database error means.
func (r *Reader) failure(ctx context.Context, what string, err error) error {
	var field *FieldError
	switch {
	case err == nil || errors.Is(err, ErrNotFound) || errors.As(err, &field):
		return err
	case errors.Is(context.Cause(ctx), ErrTooSlow):
		return fmt.Errorf("%w: %s took more than %v; a narrower filter, or a sort by key, takes less", ErrTooSlow, what, r.budget)
	case ctx.Err() != nil:
		return fmt.Errorf("%s: %w", what, ctx.Err())
	}
	return fmt.Errorf("%s: the read model cannot be read: %w", what, r.store.Explain(err))
}

// rows runs a statement and gives each row to use.
func (s *snapshot) rows(text string, args []any, use func(scan func(...any) error) error) error {
	rows, again, err := s.reader.prepared.query(s.ctx, s.tx, text, args...)
	if err != nil {
		return err
	}
	if again {
		s.again = append(s.again, text)
	}
	defer rows.Close()
	for rows.Next() {
		if err := use(rows.Scan); err != nil {
			return err
		}
	}
	return rows.Err()
}

// first runs a statement of which one row counts. ErrNotFound: there is none.
func (s *snapshot) first(text string, args []any, use func(scan func(...any) error) error) error {
	found := false
	err := s.rows(text, args, func(scan func(...any) error) error {
		if found {
			return nil
		}
		found = true
		return use(scan)
	})
	if err == nil && !found {
		return ErrNotFound
	}
	return err
}

// number runs a statement that returns one integer.
func (s *snapshot) number(query statement) (n int64, err error) {
	err = s.first(query.sql, query.args, func(scan func(...any) error) error { return scan(&n) })
	return n, err
}

// keys returns the column k of a query, in any order. It fetches a single row, so it can be cancelled at any time.
func (s *snapshot) keys(query statement) (keys []int64, err error) {
	err = s.first("SELECT "+sqlite.AggregateIntegers("k")+" FROM ("+query.sql+")", query.args, func(scan func(...any) error) error {
		return scan((*sqlite.IntegerList)(&keys))
	})
	return keys, err
}

// count asks the store's counts, if they are those of this state.
func (s *snapshot) count(read func(projection.Counts) int64) (n int64, ok bool) {
	var sequence int64
	err := s.first("SELECT ifnull(max(id), 0) FROM tally", nil, func(scan func(...any) error) error { return scan(&sequence) })
	if err == nil {
		s.reader.store.Count(func(c projection.Counts) {
			if ok = c.Sequence() == sequence; ok {
				n = read(c)
			}
		})
	}
	return n, ok
}
