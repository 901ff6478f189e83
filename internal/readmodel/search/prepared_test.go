package search

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"sync"
	"testing"
)

// queryInt runs a statement in its own transaction and returns one integer.
func queryInt(ctx context.Context, p *statementCache, text string, args ...any) (n int, err error) {
	tx, err := p.db.BeginTx(ctx, nil)
	if err != nil {
		return 0, err
	}
	rows, shouldCache, err := p.query(ctx, tx, text, args...)
	if err == nil {
		rows.Next()
		err = errors.Join(rows.Scan(&n), rows.Close())
	}
	err = errors.Join(err, tx.Rollback())
	if shouldCache {
		p.add(ctx, text)
	}
	return n, err
}

// Several goroutines run more distinct statements than the cache holds. Failed queries must leave the cache usable.
func TestStatementsStayPrepared(t *testing.T) {
	db, err := sql.Open("sqlite", "file::memory:")
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	db.SetMaxOpenConns(4)
	p := newStatementCache(db)
	var all sync.WaitGroup
	for g := range 8 {
		all.Go(func() {
			for i := range 500 {
				n := (i*7 + g) % (maxPrepared + 20)
				if got, err := queryInt(t.Context(), p, fmt.Sprintf("SELECT ? + %d", n), i); err != nil || got != n+i {
					t.Errorf("%d + %d: %d, %v", i, n, got, err)
				}
			}
		})
	}
	all.Wait()
	if len(p.byText) != maxPrepared || p.order.Len() != maxPrepared {
		t.Errorf("the map has %d entries and the list %d, want %d", len(p.byText), p.order.Len(), maxPrepared)
	}
	for e := p.order.Front(); e != nil; e = e.Next() {
		if s := e.Value.(*cachedStatement); s.users != 0 || s.evicted || p.byText[s.text] != e {
			t.Errorf("%+v", s)
		}
	}
	if _, err := queryInt(t.Context(), p, "SELECT nonsense"); err == nil {
		t.Error("invalid SQL succeeded")
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := queryInt(ended, p, "SELECT 1"); !errors.Is(err, context.Canceled) {
		t.Errorf("after the context ended: %v", err)
	}
	if one, err := queryInt(t.Context(), p, "SELECT 1"); err != nil || one != 1 {
		t.Errorf("after the failures: %d, %v", one, err)
	}
}

func TestRowsOutliveTheirStatement(t *testing.T) {
	db, err := sql.Open("sqlite", "file::memory:")
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	p := newStatementCache(db)
	numbers := "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 100) SELECT i FROM n"
	for range 2 { // the second use caches the statement
		if _, err := queryInt(t.Context(), p, numbers); err != nil {
			t.Fatal(err)
		}
	}
	tx, err := db.Begin()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = tx.Rollback() }()
	rows, _, err := p.query(t.Context(), tx, numbers)
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	count := 0
	for rows.Next() {
		count++
		for range 2 {
			if got, err := queryInt(t.Context(), p, fmt.Sprintf("SELECT %d", count)); err != nil || got != count {
				t.Error(got, err)
			}
		}
	}
	if rows.Err() != nil || count != 100 {
		t.Errorf("%d rows, %v", count, rows.Err())
	}
}
