package search

import (
	"fmt"
	"sort"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// entity is one kind of thing that can be searched for.
type entity[T any] struct {
	name   string
	rows   *projection.Rows[T]
	rights rights
	always string            // a condition on all rows
	fields map[string]*field // those of the table's columns, and others
	// How the rows of some processes can be found: by an index that begins with where they belong, by process instance, or by
	// element; and by which fields all rows are in order in some index, the key being the empty one.
	indexed, instance, byElement bool
	sorted                       []string
	// joint fields are about other rows that belong to the entity: all conditions on them together are one question.
	joint map[string]jointly
	// indexedFilters, if set, returns the parts of a query for which the plan is chosen at run time.
	indexedFilters func(conditions []Condition) []indexedFilter
}

// jointly writes the conditions of one group of fields. All conditions beside them tell how selective the rest is.
type jointly struct {
	group     string
	where     func(b *builder, conditions, all []Condition) error
	variables *variablesOf // set for fields that filter by a variable
}

// entityOf has a field for each column that the API knows, and more: those that are no column, or another one than it seems.
func entityOf[T any](name string, rows *projection.Rows[T], rights rights, more ...*field) *entity[T] {
	fields := fieldsOf(more...)
	for _, c := range rows.Columns {
		for _, f := range ofColumn(c) {
			if fields[f.name] == nil {
				fields[f.name] = f
			}
		}
	}
	return &entity[T]{name: name, rows: rows, rights: rights, fields: fields, sorted: []string{""}}
}

func fieldsOf(lists ...*field) map[string]*field {
	m := make(map[string]*field, len(lists))
	for _, f := range lists {
		m[f.name] = f
	}
	return m
}

// order is what a query sorts by, the key at its end.
type order struct {
	fields []*field
	desc   []bool
}

// plan is a query made into statements.
type plan struct {
	pager
	page     statement
	count    func() (statement, error)
	ask      question
	isNarrow bool // the conditions match few rows, so the static statements are always used
}

var keyField = plain("key", isKey, "t.key")

// plan makes the statements of a query. Restrict, if set, is a condition of the operation itself.
func (e *entity[T]) plan(ask question, q Query, restrict *statement) (*plan, error) {
	if err := q.check(); err != nil {
		return nil, err
	}
	sortOrder, err := e.order(q.Sort)
	if err != nil {
		return nil, err
	}
	p := &plan{}
	if p.pager, err = newPager(sortOrder, q.Page); err != nil {
		return nil, err
	}
	ask.rows, ask.order = int64(p.limit+p.offset), ""
	if first := p.order.fields[0]; first != keyField {
		ask.order = first.name
	}
	p.ask, p.isNarrow = ask, restrict != nil || narrow(q.Conditions)
	src, err := e.source(ask, q, restrict)
	if err != nil {
		return nil, err
	}
	p.page = e.pageStatement(p, src)
	p.count = func() (statement, error) { return e.countStatement(ask, q, restrict) }
	return p, nil
}

// countStatement counts the matches of a query, as far as totals go.
func (e *entity[T]) countStatement(ask question, q Query, restrict *statement) (statement, error) {
	ask.rows, ask.order = MaxTotal+1, anyOrder
	where, count := builder{question: &ask}, builder{}
	if e.joint["elementId"].where != nil && len(q.Or) == 0 && restrict == nil {
		in, rest, err := e.belongs(&where, q.Conditions, true)
		if err != nil {
			return statement{}, err
		}
		if s := countAtElements(ask, &in, rest); s != nil {
			return *s, nil
		}
	}
	if err := e.where(&where, q, restrict); err != nil {
		return statement{}, err
	}
	fmt.Fprintf(&count, "SELECT count(*) FROM (SELECT 1 FROM %s t%s LIMIT %d)", e.rows.Table, where.String(), MaxTotal+1)
	return statement{count.String(), where.args}, nil
}

// joins that the values of fields need, each once.
func joins(fields []*field) (sql string) {
	for _, f := range fields {
		if f.join == "" || strings.Contains(sql, f.join) {
			continue
		}
		if rest, ok := strings.CutPrefix(f.join, joinElement); ok && strings.Contains(sql, joinElement) {
			sql += rest
			continue
		}
		sql += f.join
	}
	return sql
}

// where writes the whole condition of a query, or nothing.
func (e *entity[T]) where(b *builder, q Query, restrict *statement) error {
	var parts []string
	if e.always != "" {
		parts = append(parts, e.always)
	}
	if restrict != nil {
		parts = append(parts, restrict.sql)
		b.args = append(b.args, restrict.args...)
	}
	add := func(conditions []Condition, restricted bool) (string, error) {
		part := builder{question: b.question, args: b.args}
		err := e.all(&part, conditions, restricted)
		b.args = part.args
		return part.String(), err
	}
	part, err := add(q.Conditions, true)
	if err != nil {
		return err
	}
	if part != "" {
		parts = append(parts, part)
	}
	if len(q.Or) > 0 {
		groups := make([]string, len(q.Or))
		for i, group := range q.Or {
			var err error
			if groups[i], err = add(group, false); err != nil {
				return err
			}
			if groups[i] == "" {
				groups[i] = "1" // a group without conditions holds always
			}
		}
		parts = append(parts, "(("+strings.Join(groups, ") OR (")+"))")
	}
	if len(parts) > 0 {
		b.WriteString(" WHERE " + strings.Join(parts, " AND "))
	}
	return nil
}

// all writes conditions that must all hold; restricted: with what the caller may see.
func (e *entity[T]) all(b *builder, conditions []Condition, restricted bool) error {
	in, rest, err := e.belongs(b, conditions, restricted)
	if err != nil {
		return err
	}
	b.in = &in
	written := false
	if e.byElement {
		rest, written = atElements(b, &in, rest)
	}
	written = written || e.writeBelonging(b, &in, conditions)
	if restricted && e.rights.by == "" && !b.access.all(e.rights.needs) {
		written = b.access.writeNamed(b, e.rights)
	}
	return e.others(b, rest, conditions, !written)
}

// others writes the conditions that are not on where a row belongs.
func (e *entity[T]) others(b *builder, conditions, all []Condition, first bool) error {
	groups := map[string][]Condition{}
	and := func() {
		if !first {
			b.WriteString(" AND ")
		}
		first = false
	}
	var joints []jointly
	for _, c := range conditions {
		if int(c.Op) >= len(opNames) {
			return &FieldError{c.Field, "has an unknown operator"}
		}
		if j, ok := e.joint[c.Field]; ok {
			id := j.group + "\x00" + c.Name
			if groups[id] == nil {
				joints = append(joints, jointly{group: id, where: j.where})
			}
			groups[id] = append(groups[id], c)
			continue
		}
		f := e.fields[c.Field]
		if f == nil {
			return &FieldError{c.Field, "is no field that " + e.name + " can be filtered by; there are " + e.names(false)}
		}
		and()
		if err := f.condition(b, c); err != nil {
			return err
		}
	}
	for _, j := range joints {
		and()
		b.WriteByte('(')
		if err := j.where(b, groups[j.group], all); err != nil {
			return err
		}
		b.WriteByte(')')
	}
	return nil
}

func (e *entity[T]) names(sortable bool) string {
	var names []string
	for name, f := range e.fields {
		if f.value != "" || !sortable {
			names = append(names, name)
		}
	}
	if !sortable {
		for name := range e.joint {
			names = append(names, name)
		}
	}
	sort.Strings(names)
	return strings.Join(names, ", ")
}

// order checks the sort fields and puts the key behind them. What stands behind the key itself decides nothing.
func (e *entity[T]) order(fields []SortField) (o order, err error) {
	desc := false
	seen := map[string]bool{}
	for _, s := range fields {
		f := e.fields[s.Field]
		if f == nil || f.value == "" {
			return o, &FieldError{"sort." + s.Field, "is no field that " + e.name + " can be sorted by; there are " + e.names(true)}
		}
		if seen[s.Field] {
			continue
		}
		seen[s.Field], desc = true, s.Desc
		if f.value == keyField.value {
			break
		}
		o.fields, o.desc = append(o.fields, f), append(o.desc, s.Desc)
	}
	o.fields, o.desc = append(o.fields, keyField), append(o.desc, desc)
	return o, nil
}

// write writes the order's terms. Those without a value come last, and so first when read backwards.
func (o *order) write(b *builder, backwards bool, term func(int, *field) string) {
	for i, f := range o.fields {
		if i > 0 {
			b.WriteString(", ")
		}
		b.WriteString(term(i, f))
		desc := o.desc[i] != backwards
		if desc {
			b.WriteString(" DESC")
		}
		switch {
		case f.null && !desc && !backwards:
			b.WriteString(" NULLS LAST")
		case f.null && desc && backwards:
			b.WriteString(" NULLS FIRST")
		}
	}
}

// behind writes what holds for all rows behind a cursor, or before it.
func (o *order) behind(b *builder, c cursor, backwards bool) {
	values := append(append([]any{}, c.values...), c.key)
	if first := o.fields[0]; len(o.fields) > 1 && !first.null {
		// Implied by the rest, but this is what an index can start from.
		b.WriteString(first.value)
		if o.desc[0] != backwards {
			b.WriteString(" <= ")
		} else {
			b.WriteString(" >= ")
		}
		b.param(values[0])
		b.WriteString(" AND ")
	}
	for i, f := range o.fields {
		last := i == len(o.fields)-1
		if !last {
			b.WriteByte('(')
		}
		f.beyond(b, values[i], o.desc[i] != backwards, backwards)
		if !last {
			b.WriteString(" OR (")
			if values[i] == nil {
				b.WriteString(f.value + " IS NULL")
			} else {
				b.WriteString(f.value + " = ")
				b.param(values[i])
			}
			b.WriteString(" AND ")
		}
	}
	b.WriteString(strings.Repeat("))", len(o.fields)-1))
}

// beyond writes what holds for the values that come strictly after v in the direction of reading.
func (f *field) beyond(b *builder, v any, desc, backwards bool) {
	switch {
	case v == nil && backwards:
		b.WriteString(f.value + " IS NOT NULL")
		return
	case v == nil:
		b.WriteByte('0')
		return
	}
	sign := " > "
	if desc {
		sign = " < "
	}
	if f.null && !backwards {
		b.WriteString("(" + f.value + sign)
		b.param(v)
		b.WriteString(" OR " + f.value + " IS NULL)")
		return
	}
	b.WriteString(f.value + sign)
	b.param(v)
}
