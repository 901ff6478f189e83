package search

import (
	"container/list"
	"context"
	"database/sql"
	"sync"
)

// maxPrepared is the capacity of the statement cache. Clients repeat a few query shapes, and parsing a small query
// costs as much as running it.
const maxPrepared = 64

// statementCache is an LRU cache of prepared statements. A statement is added on its second use, after its transaction
// has ended: preparing needs a connection, and waiting for one while holding another could deadlock.
type statementCache struct {
	db       *sql.DB
	mu       sync.Mutex
	byText   map[string]*list.Element // the values are *cachedStatement
	order    *list.List               // most recently used first
	seenOnce map[string]bool          // cleared when it grows too large
}

// cachedStatement is a reference-counted statement. It is closed once it is evicted and unused. Its open rows remain
// valid.
type cachedStatement struct {
	text    string
	stmt    *sql.Stmt
	users   int
	evicted bool
}

func newStatementCache(db *sql.DB) *statementCache {
	return &statementCache{db: db, byText: map[string]*list.Element{}, order: list.New(), seenOnce: map[string]bool{}}
}

// query runs a statement, in tx unless that is nil. shouldCache reports whether the caller should call add later.
func (p *statementCache) query(
	ctx context.Context, tx *sql.Tx, text string, args ...any,
) (rows *sql.Rows, shouldCache bool, err error) {
	s, shouldCache := p.acquire(text)
	switch {
	case s == nil && tx == nil:
		rows, err = p.db.QueryContext(ctx, text, args...)
		return rows, shouldCache, err
	case s == nil:
		rows, err = tx.QueryContext(ctx, text, args...)
		return rows, shouldCache, err
	}
	defer p.release(s)
	stmt := s.stmt
	if tx != nil {
		stmt = tx.StmtContext(ctx, stmt)
	}
	rows, err = stmt.QueryContext(ctx, args...)
	return rows, false, err
}

// acquire returns a cached statement, which the caller must release. On a miss it reports whether the SQL was seen
// before.
func (p *statementCache) acquire(text string) (s *cachedStatement, shouldCache bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if e := p.byText[text]; e != nil {
		p.order.MoveToFront(e)
		s = e.Value.(*cachedStatement)
		s.users++
		return s, false
	}
	shouldCache = p.seenOnce[text]
	if len(p.seenOnce) > 4*maxPrepared {
		clear(p.seenOnce)
	}
	p.seenOnce[text] = true
	return nil, shouldCache
}

// add prepares and caches a statement. It ignores errors, because the statement also works uncached.
func (p *statementCache) add(ctx context.Context, text string) {
	stmt, err := p.db.PrepareContext(ctx, text)
	if err != nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.byText[text] != nil { // added concurrently
		_ = stmt.Close()
		return
	}
	delete(p.seenOnce, text)
	p.byText[text] = p.order.PushFront(&cachedStatement{text: text, stmt: stmt})
	if p.order.Len() > maxPrepared {
		p.evict(p.order.Back())
	}
}

func (p *statementCache) evict(e *list.Element) {
	s := p.order.Remove(e).(*cachedStatement)
	delete(p.byText, s.text)
	s.evicted = true
	if s.users == 0 {
		_ = s.stmt.Close()
	}
}

func (p *statementCache) release(s *cachedStatement) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if s.users--; s.users == 0 && s.evicted {
		_ = s.stmt.Close()
	}
}
