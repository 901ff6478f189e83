package search

import (
	"container/list"
	"context"
	"database/sql"
	"sync"
)

// maxPrepared is how many statements stay prepared, on each connection that has run them. A cluster is asked in few shapes again and
// again, and reading the text of a small question costs as much as answering it.
const maxPrepared = 64

// prepared keeps the statements that were used last. A text is kept when it comes again, and only once the transaction that it came in
// has ended: to prepare takes a connection, and who waits for one must hold none.
type prepared struct {
	db     *sql.DB
	mu     sync.Mutex
	byText map[string]*list.Element // of a *statementInUse
	order  *list.List               // the one used last in front
	once   map[string]bool          // texts that came once; emptied when there are many
}

// statementInUse is closed when it is dropped and nobody is about to run it. Rows that it gave are the driver's own matter.
type statementInUse struct {
	text    string
	stmt    *sql.Stmt
	users   int
	dropped bool
}

func newPrepared(db *sql.DB) *prepared {
	return &prepared{db: db, byText: map[string]*list.Element{}, order: list.New(), once: map[string]bool{}}
}

// query runs a statement, in a transaction if there is one, and tells whether to keep it afterwards.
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

// keep prepares a statement for those who come next. When that fails it is prepared each time, as before.
func (p *prepared) keep(ctx context.Context, text string) {
	stmt, err := p.db.PrepareContext(ctx, text)
	if err != nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.byText[text] != nil { // somebody was as quick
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
