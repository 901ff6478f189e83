package search

import (
	"fmt"
	"sort"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// entity describes how to filter, sort and authorize the rows of one table.
type entity[T any] struct {
	name          string
	rows          *projection.Rows[T]
	rule          accessRule
	baseCondition string            // an SQL condition that every query includes
	fields        map[string]*field // by API name
	// The flags describe the table's indexes. indexedOrders lists the sort fields that have an index, with "" for the key.
	hasOwnerIndex, hasInstanceIndex, hasElementIndex bool
	indexedOrders                                    []string
	// related holds the fields that filter by rows of other tables.
	related map[string]relatedField
	// indexedFilters, if set, returns the parts of a query for which the plan is chosen at run time.
	indexedFilters func(conditions []Condition) []indexedFilter
}

// relatedField filters by rows of another table. All conditions of one group must hold for the same related row, so
// where receives them together. It also receives all conditions of the query, to estimate their selectivity.
type relatedField struct {
	group     string
	where     func(b *builder, conditions, all []Condition) error
	variables *variablesOf // set for fields that filter by a variable
}

// newEntity derives a field from each searchable column. The fields in more add to or override the derived ones.
func newEntity[T any](name string, rows *projection.Rows[T], rule accessRule, more ...*field) *entity[T] {
	fields := fieldsByName(more...)
	for _, c := range rows.Columns {
		for _, f := range fieldsForColumn(c) {
			if fields[f.name] == nil {
				fields[f.name] = f
			}
		}
	}
	return &entity[T]{name: name, rows: rows, rule: rule, fields: fields, indexedOrders: []string{""}}
}

func fieldsByName(fields ...*field) map[string]*field {
	m := make(map[string]*field, len(fields))
	for _, f := range fields {
		m[f.name] = f
	}
	return m
}

// plan is a query compiled to SQL.
type plan struct {
	pager
	page     statement
	count    func() (statement, error)
	pc       planContext
	isNarrow bool // the conditions match few rows, so the static statements are always used
}

// plan validates and compiles a query. restrict is an optional additional condition.
func (e *entity[T]) plan(pc planContext, q Query, restrict *statement) (*plan, error) {
	if err := q.validate(); err != nil {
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
	pc.rows, pc.order = int64(p.limit+p.offset), ""
	if first := p.order.fields[0]; first != keyField {
		pc.order = first.name
	}
	p.pc, p.isNarrow = pc, restrict != nil || isNarrow(q.Conditions)
	src, err := e.source(pc, q, restrict)
	if err != nil {
		return nil, err
	}
	p.page = e.pageStatement(p, src)
	p.count = func() (statement, error) { return e.countStatement(pc, q, restrict) }
	return p, nil
}

// countStatement returns the statement that counts a query's matches up to MaxTotal+1.
func (e *entity[T]) countStatement(pc planContext, q Query, restrict *statement) (statement, error) {
	pc.rows, pc.order = MaxTotal+1, anyOrder
	where, count := builder{planContext: &pc}, builder{}
	if e.related["elementId"].where != nil && len(q.Or) == 0 && restrict == nil {
		owners, rest, err := e.splitOwnerFilter(&where, q.Conditions, true)
		if err != nil {
			return statement{}, err
		}
		if s := countAtElements(pc, &owners, rest); s != nil && pc.choose("count in the element index", true) {
			return *s, nil
		}
	}
	if err := e.writeWhere(&where, q, restrict); err != nil {
		return statement{}, err
	}
	fmt.Fprintf(&count, "SELECT count(*) FROM (SELECT 1 FROM %s t%s LIMIT %d) q", e.rows.Table, where.String(), MaxTotal+1)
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
func (e *entity[T]) writeWhere(b *builder, q Query, restrict *statement) error {
	var parts []string
	if e.baseCondition != "" {
		parts = append(parts, e.baseCondition)
	}
	if restrict != nil {
		parts = append(parts, restrict.sql)
		b.args = append(b.args, restrict.args...)
	}
	add := func(conditions []Condition, restricted bool) (string, error) {
		part := builder{planContext: b.planContext, args: b.args}
		err := e.writeConjunction(&part, conditions, restricted)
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
				groups[i] = "TRUE" // an empty group always matches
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
func (e *entity[T]) writeConjunction(b *builder, conditions []Condition, restricted bool) error {
	owners, rest, err := e.splitOwnerFilter(b, conditions, restricted)
	if err != nil {
		return err
	}
	b.owners = &owners
	written := false
	if e.hasElementIndex {
		rest, written = writeElementFilter(b, &owners, rest)
	}
	written = written || e.writeOwnerFilter(b, &owners, conditions)
	if restricted && e.rule.ownerColumn == "" && !b.access.allowsAll(e.rule.permission) {
		written = b.access.writeNameFilter(b, e.rule)
	}
	return e.writeFieldConditions(b, rest, conditions, !written)
}

// writeFieldConditions writes the conditions outside the owner filter. first means that no condition precedes them.
func (e *entity[T]) writeFieldConditions(b *builder, conditions, all []Condition, first bool) error {
	groups := map[string][]Condition{}
	and := func() {
		if !first {
			b.WriteString(" AND ")
		}
		first = false
	}
	var related []relatedField
	for _, c := range conditions {
		if int(c.Op) >= len(opNames) {
			return &FieldError{c.Field, "has an unknown operator"}
		}
		if j, ok := e.related[c.Field]; ok {
			id := j.group + "\x00" + c.Name
			if groups[id] == nil {
				related = append(related, relatedField{group: id, where: j.where})
			}
			groups[id] = append(groups[id], c)
			continue
		}
		f := e.fields[c.Field]
		if f == nil {
			return &FieldError{c.Field, "is not a filter field of " + e.name + "; expected one of " + e.fieldNames(false)}
		}
		and()
		if err := f.writeCondition(b, c); err != nil {
			return err
		}
	}
	for _, j := range related {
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
func (e *entity[T]) fieldNames(sortable bool) string {
	var names []string
	for name, f := range e.fields {
		if f.value != "" || !sortable {
			names = append(names, name)
		}
	}
	if !sortable {
		for name := range e.related {
			names = append(names, name)
		}
	}
	sort.Strings(names)
	return strings.Join(names, ", ")
}
