package search

import (
	"fmt"
	"sort"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// entity describes how to filter, sort and authorize the rows of one table.
type entity[T any] struct {
	name   string
	rows   *projection.Rows[T]
	rights rights
	always string            // an SQL condition that every query includes
	fields map[string]*field // by API name
	// The flags describe the table's indexes. indexedOrders lists the sort fields that have an index, with "" for the key.
	indexed, instance, byElement bool
	sorted                       []string
	// related holds the fields that filter by rows of other tables.
	joint map[string]jointly
	// indexedFilters, if set, returns the parts of a query for which the plan is chosen at run time.
	indexedFilters func(conditions []Condition) []indexedFilter
}

// relatedField filters by rows of another table. All conditions of one group must hold for the same related row, so
// where receives them together. It also receives all conditions of the query, to estimate their selectivity.
type jointly struct {
	group     string
	where     func(b *builder, conditions, all []Condition) error
	variables *variablesOf // set for fields that filter by a variable
}

// newEntity derives a field from each searchable column. The fields in more add to or override the derived ones.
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

// order is a validated sort order. Its last field is the unique key.
type order struct {
	fields []*field
	desc   []bool
}

// plan is a query compiled to SQL.
type plan struct {
	pager
	page     statement
	count    func() (statement, error)
	ask      question
	isNarrow bool // the conditions match few rows, so the static statements are always used
}

var keyField = plain("key", isKey, "t.key")

// plan validates and compiles a query. restrict is an optional additional condition.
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

// countStatement returns the statement that counts a query's matches up to MaxTotal+1.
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

// joins returns the JOIN clauses that the fields need, without duplicates.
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

// writeWhere writes a query's WHERE clause, including the caller's permissions, if one is needed.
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
				groups[i] = "1" // an empty group always matches
			}
		}
		parts = append(parts, "(("+strings.Join(groups, ") OR (")+"))")
	}
	if len(parts) > 0 {
		b.WriteString(" WHERE " + strings.Join(parts, " AND "))
	}
	return nil
}

// writeConjunction writes conditions joined by AND. If restricted is true, it includes the caller's permissions.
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

// writeFieldConditions writes the conditions outside the owner filter. first means that no condition precedes them.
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
			return &FieldError{c.Field, "is not a filter field of " + e.name + "; expected one of " + e.names(false)}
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

// fieldNames lists the filter fields or sort fields for an error message.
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

// order validates the sort fields and appends the key. It drops duplicates and any fields after the key.
func (e *entity[T]) order(fields []SortField) (o order, err error) {
	desc := false
	seen := map[string]bool{}
	for _, s := range fields {
		f := e.fields[s.Field]
		if f == nil || f.value == "" {
			return o, &FieldError{"sort." + s.Field, "is not a sort field of " + e.name + "; expected one of " + e.names(true)}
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

// write writes the ORDER BY terms. NULL sorts last, and therefore first when reading backwards.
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

// writeAfterCursor writes the keyset condition for the rows that follow a cursor in reading direction.
func (o *order) behind(b *builder, c cursor, backwards bool) {
	values := append(append([]any{}, c.values...), c.key)
	if first := o.fields[0]; len(o.fields) > 1 && !first.null {
		// This bound is redundant, but lets SQLite seek in an index.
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

// writeAfter writes the condition that the field's value strictly follows v in reading direction.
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
