package search

import (
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// field maps a filter or sort field of the API to SQL.
type field struct {
	name string
	kind kind
	// value is the SQL expression in terms of the row t. It is empty if the field is not sortable.
	value string
	// join is the JOIN clause that value needs, if any.
	join string
	// nullable means that the value can be missing.
	nullable bool
	// filterExpr, if set, replaces value in conditions.
	filterExpr string
	// For an interned field, column holds the number, lookupQuery starts the subquery on the dictionary table, and
	// lookupColumn is compared in that subquery.
	column, lookupQuery, lookupColumn string
	// ownerPart, if set, extracts the field from the row's owner. Conditions on such fields and on the definition key are
	// merged into an ownerFilter.
	ownerPart       func(projection.Process) string
	isDefinitionKey bool
	// hint, if set, writes a redundant condition that lets an equality use an index.
	hint func(b *builder, values []operand)
	// where, if set, replaces the default translation of conditions.
	where func(b *builder, c Condition) error
}

// fieldsForColumn returns the API fields that a column provides.
func fieldsForColumn(c projection.Column) []*field {
	value := "t." + c.Name
	if c.Kind == projection.KindElement {
		fields := []*field{elementField("elementId", "element_id"), elementDefinitionField("processDefinitionKey", kindKey,
			"key")}
		if c.Field != "" {
			fields = append(fields, elementField(c.Field, "name"))
		}
		return fields
	}
	if c.Field == "" {
		return nil
	}
	var f *field
	switch c.Kind {
	case projection.KindBool:
		f = requiredField(c.Field, kindBool, value).withLiteralTrue()
	case projection.KindExpression:
		f = &field{name: c.Field, kind: kindString, filterExpr: c.Name}
	case projection.KindInterned:
		f = internedField(c.Field, value)
	case projection.KindOwner:
		return ownerFields(value, c.Field)
	case projection.KindElementInstance:
		f = elementInstanceKeyField(c.Field)
	case projection.KindLabels:
		f = labelField(c.Field, c.Label)
	default:
		f = &field{
			name: c.Field,
			kind: map[projection.Kind]kind{
				projection.KindKey:    kindKey,
				projection.KindNumber: kindNumber,
				projection.KindTime:   kindTime,
				projection.KindString: kindString,
			}[c.Kind],
			value:    value,
			nullable: c.Nullable,
		}
		if c.Fallback != "" {
			f = fallbackKeyField(c.Field, value, "t."+c.Fallback)
		}
	}
	return []*field{f}
}

// requiredField returns the field for an SQL expression that is never NULL.
func requiredField(name string, k kind, value string) *field {
	return &field{name: name, kind: k, value: value}
}

func nullableField(name string, k kind, value string) *field {
	return &field{name: name, kind: k, value: value, nullable: true}
}

// indexedTextField returns the field for a column that is indexed with sqlite.IndexedText. Equality with short
// strings compares only the indexed prefix, so that it can use the index.
func indexedTextField(name, column string) *field {
	f := nullableField(name, kindString, column)
	f.where = func(b *builder, c Condition) error {
		values, err := bindAll(c, kindString)
		if err != nil {
			return err
		}
		isLong := func(v operand) bool { return 2*len(v.v.(string)) >= sqlite.IndexedTextLength }
		expr := column
		if (c.Op == Eq || c.Op == In) && !slices.ContainsFunc(values, isLong) {
			expr = sqlite.IndexedText(column)
		}
		b.WriteByte('(')
		writeComparison(b, expr, kindString, c.Op, values)
		b.WriteByte(')')
		return nil
	}
	return f
}

// internedField returns the field for a column of interned strings.
func internedField(name, column string) *field {
	alias := "text_" + strings.TrimPrefix(column, "t.")
	return &field{
		name:         name,
		kind:         kindString,
		nullable:     true,
		value:        alias + ".value",
		join:         " LEFT JOIN text " + alias + " ON " + alias + ".id = " + column,
		column:       column,
		lookupQuery:  "SELECT id FROM text WHERE ",
		lookupColumn: "value",
	}
}

// ownerFields returns the ID field and the tenant field of an owner column.
func ownerFields(column, id string) []*field {
	f := field{
		kind:        kindString,
		nullable:    true,
		join:        " LEFT JOIN process ON process.id = " + column,
		column:      column,
		lookupQuery: "SELECT id FROM process WHERE ",
	}
	idField, tenant := f, f
	idField.name, idField.value, idField.lookupColumn, idField.ownerPart = id, processIDColumn, "process_id",
		func(p projection.Process) string { return p.ID }
	tenant.name, tenant.value, tenant.lookupColumn, tenant.ownerPart = "tenantId", "process.tenant", "tenant",
		func(p projection.Process) string { return p.Tenant }
	return []*field{&idField, &tenant}
}

// definitionField returns the field for a property of the row's process definition.
func definitionField(name string, k kind, inner string) *field {
	return &field{
		name:            name,
		kind:            k,
		nullable:        true,
		value:           "d." + inner,
		join:            " LEFT JOIN definition d ON d.id = t.definition",
		column:          "t.definition",
		lookupQuery:     "SELECT id FROM definition WHERE ",
		lookupColumn:    inner,
		isDefinitionKey: inner == "key",
	}
}

// elementField returns the field for a property of the row's element.
func elementField(name, inner string) *field {
	return &field{name: name, kind: kindString, nullable: true, value: "e." + inner, join: joinElement,
		column: "t.element", lookupQuery: "SELECT id FROM element WHERE ", lookupColumn: inner}
}

// joinElement is the SQL clause that joins the row t to its BPMN element e.
const joinElement = " LEFT JOIN element e ON e.id = t.element"

// elementDefinitionField returns the field for a property of the process definition that contains the row's element.
func elementDefinitionField(name string, k kind, inner string) *field {
	return &field{
		name:            name,
		kind:            k,
		nullable:        true,
		value:           "d." + inner,
		join:            joinElement + " LEFT JOIN definition d ON d.id = e.definition",
		column:          "t.element",
		lookupQuery:     "SELECT id FROM element WHERE definition IN (SELECT id FROM definition WHERE ",
		lookupColumn:    inner,
		isDefinitionKey: inner == "key",
	}
}

// elementInstanceKeyField returns the field for an element instance key in a table that is indexed only by process
// instance. For a job or incident at process level, the value is the process instance key.
func elementInstanceKeyField(name string) *field {
	f := nullableField(name, kindKey, "t.element_instance")
	f.hint = func(b *builder, values []operand) {
		b.WriteString(" AND t.process_instance IN (SELECT process_instance FROM element_instance WHERE key IN ")
		b.params(operandValues(values))
		for _, v := range values {
			b.WriteString(" UNION ALL SELECT ")
			b.param(v.v)
		}
		b.WriteByte(')')
	}
	return f
}

func operandValues(values []operand) []any {
	out := make([]any, len(values))
	for i, v := range values {
		out[i] = v.v
	}
	return out
}

// writeCondition validates and writes one condition on the field.
func (f *field) writeCondition(b *builder, c Condition) error {
	if f.where != nil {
		return f.where(b, c)
	}
	values, err := bindAll(c, f.kind)
	if err != nil {
		return err
	}
	b.WriteByte('(')
	switch {
	case f.column != "":
		f.writeInterned(b, c.Op, values)
	case f.filterExpr != "":
		writeComparison(b, f.filterExpr, f.kind, c.Op, values)
	default:
		writeComparison(b, f.value, f.kind, c.Op, values)
	}
	if f.hint != nil && (c.Op == Eq || c.Op == In && len(values) > 0) {
		f.hint(b, values)
	}
	b.WriteByte(')')
	return nil
}

// writeInterned writes a condition on an interned field. Where possible it resolves the operands to numbers in advance;
// otherwise it uses a subquery on the dictionary table.
func (f *field) writeInterned(b *builder, op Op, values []operand) {
	switch {
	case f.lookupColumn == "value" && op == Exists:
		writeComparison(b, f.column, kindNumber, op, values)
	case f.lookupColumn == "value" && (op == Eq || op == Neq || op == In || op == NotIn):
		writeMembership(b, f.column, kindString, op == Neq || op == NotIn, toInternedNumbers(b.dict, values))
	case f.isDefinitionKey && f.column == "t.definition" && (op == Eq || op == In):
		versions := make([]operand, len(values))
		for i, v := range values {
			versions[i] = operand{v: b.dict.DefinitionNumber(v.v.(int64))}
		}
		writeMembership(b, f.column, kindNumber, false, versions)
	case op == Neq:
		f.writeDictionarySubquery(b, Eq, values, true)
	case op == NotIn:
		f.writeDictionarySubquery(b, In, values, true)
	case op == Exists:
		f.writeDictionarySubquery(b, Exists, []operand{{v: int64(1)}}, values[0].v == int64(0))
	default:
		f.writeDictionarySubquery(b, op, values, false)
	}
}

// toInternedNumbers replaces strings with their numbers. It drops unknown strings and keeps empty ones.
func toInternedNumbers(dict *projection.Dictionary, values []operand) (numbers []operand) {
	for _, v := range values {
		text := v.v.(string)
		if seeded, ok := projection.SeededText(text); ok {
			numbers = append(numbers, operand{v: literal(seeded)})
		} else if number := dict.Number(text); number != 0 {
			numbers = append(numbers, operand{v: number})
		} else if text == "" {
			numbers = append(numbers, v)
		}
	}
	return numbers
}

// writeDictionarySubquery writes the condition that the row refers to a matching dictionary entry, or its negation. A
// NULL reference counts as a missing value.
func (f *field) writeDictionarySubquery(b *builder, op Op, values []operand, negated bool) {
	null, in := f.column+" IS NULL OR ", f.column+" IN ("
	matchesMissing := f.kind == kindString && (op == Eq || op == In) && hasEmptyString(values)
	if negated {
		in = f.column + " NOT IN ("
	}
	switch {
	case negated && matchesMissing:
		b.WriteString(f.column + " IS NOT NULL AND ")
	case negated || matchesMissing:
		b.WriteString(null)
	}
	b.WriteString(in + f.lookupQuery)
	writeComparison(b, f.lookupColumn, f.kind, op, values)
	b.WriteString(strings.Repeat(")", 1+strings.Count(f.lookupQuery, "(")))
}

func hasEmptyString(values []operand) bool {
	for _, v := range values {
		if v.v == "" {
			return true
		}
	}
	return false
}

// writeComparison writes a comparison. The SQL can evaluate to NULL instead of false, so it must not be negated.
func writeComparison(b *builder, expr string, k kind, op Op, values []operand) {
	switch op {
	case Exists:
		if values[0].v == int64(1) {
			b.WriteString(expr + " IS NOT NULL")
		} else {
			b.WriteString(expr + " IS NULL")
		}
	case Eq, Neq, In, NotIn:
		writeMembership(b, expr, k, op == Neq || op == NotIn, values)
	case Like:
		writeLike(b, expr, values[0].v.(string))
	default:
		v := values[0]
		n, isInt := v.v.(int64)
		if v.inexact && isInt && (op == Gte || op == Lt) {
			v.v = n + 1 // round up to a whole millisecond
		}
		b.WriteString(expr + map[Op]string{Gt: " > ", Gte: " >= ", Lt: " < ", Lte: " <= "}[op])
		b.param(v.v)
	}
}

// writeLike writes the condition that an expression matches a $like pattern.
func writeLike(b *builder, expr, pattern string) {
	condition, args := sqlite.MatchPattern(expr, pattern)
	b.write(statement{condition, args})
}

// writeMembership writes the condition that an expression is one of the values, or its negation. An empty string
// matches NULL.
func writeMembership(b *builder, expr string, k kind, negated bool, values []operand) {
	var list []any
	empty := false
	for _, v := range values {
		switch {
		case k == kindString && v.v == "":
			empty = true
		case !v.inexact: // stored times are whole milliseconds
			list = append(list, v.v)
		}
	}
	switch {
	case !negated && !empty && len(list) == 1:
		b.WriteString(expr + " = ")
		b.param(list[0])
	case !negated && !empty && len(list) == 0:
		b.WriteString("FALSE")
	case !negated && !empty:
		b.WriteString(expr + " IN ")
		b.params(list)
	case !negated:
		b.WriteString("(" + expr + " IS NULL OR " + expr + " IN ")
		b.params(list)
		b.WriteByte(')')
	case empty:
		b.WriteString("(" + expr + " IS NOT NULL AND " + expr + " NOT IN ")
		b.params(list)
		b.WriteByte(')')
	case len(list) == 1:
		b.WriteString(expr + " IS DISTINCT FROM ")
		b.param(list[0])
	default:
		b.WriteString("(" + expr + " IS NULL OR " + expr + " NOT IN ")
		b.params(list)
		b.WriteByte(')')
	}
}

// withLiteralTrue makes a boolean field write true as a literal, so that partial indexes apply.
func (f *field) withLiteralTrue() *field {
	expr := f.value
	f.where = func(b *builder, c Condition) error {
		values, err := bindAll(c, kindBool)
		if err != nil {
			return err
		}
		if c.Op == Eq && values[0].v == int64(1) {
			b.WriteString(expr + " = 1")
			return nil
		}
		writeComparison(b, expr, kindBool, c.Op, values)
		return nil
	}
	return f
}

// fallbackKeyField returns the field for a key column that is NULL when it equals the fallback column.
func fallbackKeyField(name, column, fallback string) *field {
	value := "ifnull(" + column + "," + fallback + ")"
	f := nullableField(name, kindKey, value)
	f.where = func(b *builder, c Condition) error {
		values, err := bindAll(c, kindKey)
		if err != nil {
			return err
		}
		if c.Op != Eq && (c.Op != In || len(values) == 0) {
			b.WriteByte('(')
			writeComparison(b, value, kindKey, c.Op, values)
			b.WriteByte(')')
			return nil
		}
		b.WriteString("(" + column + " IN ")
		b.params(operandValues(values))
		b.WriteString(" OR " + column + " IS NULL AND " + fallback + " IN ")
		b.params(operandValues(values))
		b.WriteByte(')')
		return nil
	}
	return f
}
