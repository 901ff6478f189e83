package search

import (
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// source is the FROM and WHERE clauses of a statement in which t is the entity's row.
type source struct {
	from          string
	where         statement // starts with " WHERE ", or is empty
	hasDuplicates bool      // a join can return a row more than once
}

// source returns the rows that match a query and an optional further condition.
func (e *entity[T]) source(pc planContext, q Query, restrict *statement) (source, error) {
	b := builder{planContext: &pc}
	err := e.writeWhere(&b, q, restrict)
	return source{from: e.rows.Table + " t", where: b.statement()}, err
}

// condition returns the WHERE clause without its keyword.
func (s source) condition() statement {
	return statement{strings.TrimPrefix(s.where.sql, " WHERE "), s.where.args}
}

// selectKey returns the SELECT clause that yields each row's key once, as k.
func (s source) selectKey() string {
	if s.hasDuplicates {
		return "SELECT DISTINCT t.key AS k"
	}
	return "SELECT t.key AS k"
}

// selectAll selects the keys of all rows, in any order.
func (s source) selectAll() statement { return concat(s.selectKey()+" FROM "+s.from, s.where) }

// selectKeys selects the key (k) and the sort values (s0, s1, ...) of the first rows after the plan's cursor.
func (p *plan) selectKeys(src source, limit int64) statement {
	sorts := p.order.fields[:len(p.order.fields)-1]
	var b builder
	b.WriteString(src.selectKey())
	for i, f := range sorts {
		b.WriteString(", " + f.value + " AS s" + strconv.Itoa(i))
	}
	b.WriteString(" FROM " + src.from + joins(sorts))
	b.write(src.where)
	conjunction := " AND "
	if src.where.sql == "" {
		conjunction = " WHERE "
	}
	switch first := p.order.fields[0]; {
	case p.cursor != nil:
		b.WriteString(conjunction)
		p.order.writeAfterCursor(&b, *p.cursor, p.backwards)
	case first.kind == kindTime && !first.nullable:
		b.WriteString(conjunction + first.value + " >= 0") // always true; makes SQLite prefer the index on the time
	}
	b.WriteString(" ORDER BY ")
	p.order.write(&b, p.backwards, func(_ int, f *field) string { return f.value })
	b.WriteString(" LIMIT ")
	b.param(limit)
	return b.statement()
}

// selectedOrder returns the plan's order in terms of q, a result of selectKeys.
func (p *plan) selectedOrder() string {
	var b builder
	p.order.write(&b, p.backwards, func(i int, f *field) string {
		if f == keyField {
			return "q.k"
		}
		return "q.s" + strconv.Itoa(i)
	})
	return b.String()
}

// joinByKey returns the SQL clause that joins the keys in q to the entity's rows t.
func (e *entity[T]) joinByKey() string { return " CROSS JOIN " + e.rows.Table + " t ON t.key = q.k" }

// pageStatement selects the keys of the page first and then reads their rows, so that sorting moves little data.
//
// The driver can interrupt a statement only until it returns its first row. Materializing the keys completes the
// whole search by then, so that cancellation and the time limit work even if the first match is found early.
func (e *entity[T]) pageStatement(p *plan, src source) statement {
	keys := p.selectKeys(src, int64(p.limit))
	if p.offset > 0 {
		keys = concat(keys, " OFFSET ", int64(p.offset))
	}
	columns := e.rows.Select
	for i := range len(p.order.fields) - 1 {
		columns += ", q.s" + strconv.Itoa(i)
	}
	return concat("WITH q AS MATERIALIZED (", keys, ") SELECT "+columns+" FROM q"+e.joinByKey(),
		" ORDER BY "+p.selectedOrder())
}

// maxLeadingKeys bounds the keys that choosePage holds in memory. Pages at larger offsets use the static plan.
const maxLeadingKeys = 2 * MaxLimit

// choosePage returns the statement for the page. Where the best plan depends on the data, it finds the keys first.
func (e *entity[T]) choosePage(s *snapshot, q Query, p *plan) (_ statement, err error) {
	var keys []int64
	switch adaptive := e.adaptive(s, q, p); {
	case p.isNarrow || p.offset > maxLeadingKeys-p.limit:
		return p.page, nil
	case adaptive != nil:
		keys, err = adaptive.leadingKeys()
	case e.sortsByDefinition(q, p) && p.pc.choose("sort definitions first", true):
		keys, err = e.leadingKeysByDefinition(s, q, p)
	default:
		return p.page, nil
	}
	found := source{from: e.rows.Table + " t" + sqlite.UsePrimaryKey, where: concat(" WHERE ", inNumbers("t.key", keys))}
	return e.pageStatement(p, found), err
}
