package search

import (
	"context"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// VariableNames searches the distinct variable names of a process definition's instances, in ascending order. It
// returns ErrNotFound if the definition does not exist.
func (v *View) VariableNames(ctx context.Context, definitionKey int64, q Query) (none Result[string], err error) {
	if err := q.validate(); err != nil {
		return none, err
	}
	if _, err := get(ctx, v, definitionsWithReadableInstances, definitionKey); err != nil {
		return none, err
	}
	name := requiredField("name", kindString, "t.name")
	p, err := newPager(order{[]*field{name}, []bool{false}}, q.Page)
	if err != nil {
		return none, err
	}
	var b builder
	b.write(concat("SELECT t.name FROM variable_name t WHERE t.definition = ", v.dict().DefinitionNumber(definitionKey)))
	filter := entity[string]{name: "variable names", fields: fieldsByName(name)}
	if err := filter.writeFieldConditions(&b, q.Conditions, q.Conditions, false); err != nil {
		return none, err
	}
	count := countUpTo(b.statement(), MaxTotal+1)
	if p.cursor != nil {
		b.WriteString(" AND ")
		p.order.writeAfterCursor(&b, *p.cursor, p.backwards)
	}
	b.WriteString(" ORDER BY ")
	p.order.write(&b, p.backwards, func(_ int, f *field) string { return f.value })
	var positions []cursor
	var total int64
	err = v.inTransaction(ctx, projection.Search, "searching variable names", func(s *snapshot) error {
		err := s.firstRow(count.sql, count.args, func(scan func(...any) error) error { return scan(&total) })
		if err == nil && !q.Page.CountOnly {
			positions, err = p.readPositions(s, concat(b.statement(), " LIMIT ", int64(p.limit), " OFFSET ", int64(p.offset)))
		}
		return err
	})
	if err != nil {
		return none, err
	}
	names := make([]string, len(positions))
	for i, position := range positions {
		names[i] = position.key.(string)
	}
	return resultAt(&p, names, positions, total), nil
}
