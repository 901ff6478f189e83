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
type prepared struct {
	db     *sql.DB
	mu     sync.Mutex
	byText map[string]*list.Element // the values are *cachedStatement
	order  *list.List               // most recently used first
	once   map[string]bool          // cleared when it grows too large
}

// cachedStatement is a reference-counted statement. It is closed once it is evicted and unused. Its open rows remain
// valid.
type statementInUse struct {
	text    string
	stmt    *sql.Stmt
	users   int
	dropped bool
}

func newPrepared(db *sql.DB) *prepared {
	return &prepared{db: db, byText: map[string]*list.Element{}, order: list.New(), once: map[string]bool{}}
}

// query runs a statement, in tx unless that is nil. shouldCache reports whether the caller should call add later.
func (p *prepared) query(ctx context.Context, tx *sql.Tx, text string, args ...any) (rows *sql.Rows, again bool, err error) {
	s, again := p.take(text)
	switch {
	case s == nil && tx == nil:
		rows, err = p.db.QueryContext(ctx, text, args...)
		return rows, again, err
	case s == nil:
		rows, err = tx.QueryContext(ctx, text, args...)
		return rows, again, err
	}
	defer p.giveBack(s)
	stmt := s.stmt
	if tx != nil {
		stmt = tx.StmtContext(ctx, stmt)
	}
	rows, err = stmt.QueryContext(ctx, args...)
	return rows, false, err
}

// acquire returns a cached statement, which the caller must release. On a miss it reports whether the SQL was seen
// before.
func (p *prepared) take(text string) (s *statementInUse, again bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if e := p.byText[text]; e != nil {
		p.order.MoveToFront(e)
		s = e.Value.(*statementInUse)
		s.users++
		return s, false
	}
	again = p.once[text]
	if len(p.once) > 4*maxPrepared {
		clear(p.once)
	}
	p.once[text] = true
	return nil, again
}

// add prepares and caches a statement. It ignores errors, because the statement also works uncached.
func (p *prepared) keep(ctx context.Context, text string) {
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
	delete(p.once, text)
	p.byText[text] = p.order.PushFront(&statementInUse{text: text, stmt: stmt})
	if p.order.Len() > maxPrepared {
		p.drop(p.order.Back())
	}
}

func (p *prepared) drop(e *list.Element) {
	s := p.order.Remove(e).(*statementInUse)
	delete(p.byText, s.text)
	s.dropped = true
	if s.users == 0 {
		_ = s.stmt.Close()
	}
}

func (p *prepared) giveBack(s *statementInUse) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if s.users--; s.users == 0 && s.dropped {
		_ = s.stmt.Close()
	}
}
