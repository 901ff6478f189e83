package search

import (
	"cmp"
	"strings"
)

// order is a validated sort order. Its last field is the unique key.
type order struct {
	fields []*field
	desc   []bool
}

// keyField is a row's primary key, which breaks ties in sort orders.
var keyField = requiredField("key", kindKey, "t.key")

// order validates the sort fields and appends the key. It drops duplicates and any fields after the key.
func (e *entity[T]) order(fields []SortField) (o order, err error) {
	desc := false
	seen := map[string]bool{}
	for _, s := range fields {
		f := e.fields[s.Field]
		if f == nil || f.value == "" {
			return o, &FieldError{"sort." + s.Field, "is not a sort field of " + e.name + "; expected one of " +
				e.fieldNames(true)}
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
		case f.nullable && !backwards:
			b.WriteString(" NULLS LAST")
		case f.nullable:
			b.WriteString(" NULLS FIRST")
		}
	}
}

// writeAfterCursor writes the keyset condition for the rows that follow a cursor in reading direction.
func (o *order) writeAfterCursor(b *builder, c cursor, backwards bool) {
	values := append(append([]any{}, c.values...), c.key)
	if first := o.fields[0]; len(o.fields) > 1 && !first.nullable {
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
		f.writeAfter(b, values[i], o.desc[i] != backwards, backwards)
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
func (f *field) writeAfter(b *builder, v any, desc, backwards bool) {
	switch {
	case v == nil && backwards:
		b.WriteString(f.value + " IS NOT NULL")
		return
	case v == nil:
		b.WriteString("FALSE")
		return
	}
	sign := " > "
	if desc {
		sign = " < "
	}
	if f.nullable && !backwards {
		b.WriteString("(" + f.value + sign)
		b.param(v)
		b.WriteString(" OR " + f.value + " IS NULL)")
		return
	}
	b.WriteString(f.value + sign)
	b.param(v)
}

// compare orders two positions in the same way as the ORDER BY clause.
func (o *order) compare(a, b cursor) int {
	for i := range a.values {
		if c := CompareSortValues(a.values[i], b.values[i], o.desc[i]); c != 0 {
			return c
		}
	}
	return CompareSortValues(a.key, b.key, o.desc[len(a.values)])
}

// CompareSortValues compares two strings or two int64 values. nil sorts last in both directions.
func CompareSortValues(a, b any, desc bool) int {
	switch {
	case a == b:
		return 0
	case a == nil:
		return 1
	case b == nil:
		return -1
	case desc:
		a, b = b, a
	}
	if s, ok := a.(string); ok {
		return cmp.Compare(s, b.(string))
	}
	return cmp.Compare(a.(int64), b.(int64))
}
