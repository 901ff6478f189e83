package search

import (
	"strconv"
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
	null bool
	// filterExpr, if set, replaces value in conditions.
	compared string
	// For an interned field, column holds the number, lookupQuery starts the subquery on the dictionary table, and
	// lookupColumn is compared in that subquery.
	column, path, inner string
	// ownerPart, if set, extracts the field from the row's owner. Conditions on such fields and on the definition key are
	// merged into an ownerFilter.
	part    func(projection.Process) string
	version bool
	// hint, if set, writes a redundant condition that lets an equality use an index.
	hint func(b *builder, values []bound)
	// where, if set, replaces the default translation of conditions.
	where func(b *builder, c Condition) error
}

// builder collects SQL and its parameters.
type builder struct {
	strings.Builder
	*question
	in   *belonging // the filter of the conjunction being written
	args []any
}

// literal is a number that is written into the SQL instead of being bound, so that partial indexes apply.
type constant int64

// param writes a placeholder and binds v to it.
func (b *builder) param(v any) {
	if c, ok := v.(constant); ok {
		b.WriteString(strconv.FormatInt(int64(c), 10))
		return
	}
	b.WriteByte('?')
	b.args = append(b.args, v)
}

// params writes a parenthesized list of parameters.
func (b *builder) params(values []any) {
	b.WriteByte('(')
	for i, v := range values {
		if i > 0 {
			b.WriteByte(',')
		}
		b.param(v)
	}
	b.WriteByte(')')
}

// fieldsForColumn returns the API fields that a column provides.
func ofColumn(c projection.Column) []*field {
	value := "t." + c.Name
	if c.Kind == projection.IsElement {
		fields := []*field{ofElement("elementId", "element_id"), ofElementsDefinition("processDefinitionKey", isKey, "key")}
		if c.Field != "" {
			fields = append(fields, ofElement(c.Field, "name"))
		}
		return fields
	}
	if c.Field == "" {
		return nil
	}
	var f *field
	switch c.Kind {
	case projection.IsFlag:
		f = plain(c.Field, isFlag, value).constant()
	case projection.IsWord:
		f = interned(c.Field, value)
	case projection.IsProcess:
		return ofProcess(value, c.Field)
	case projection.IsElementInstance:
		f = elementKey(c.Field)
	case projection.IsLabels:
		f = labelled(c.Field, c.Label)
	default:
		f = &field{name: c.Field, kind: map[projection.Kind]kind{projection.IsKey: isKey, projection.IsNumber: isNumber, projection.IsTime: isTime, projection.IsText: isText}[c.Kind], value: value, null: c.Null}
		if c.Else != "" {
			f = keyElse(c.Field, value, "t."+c.Else)
		}
	}
	return []*field{f}
}

func plain(name string, k kind, value string) *field {
	return &field{name: name, kind: k, value: value}
}

func nullable(name string, k kind, value string) *field {
	return &field{name: name, kind: k, value: value, null: true}
}

// internedField returns the field for a column of interned strings.
func interned(name, column string) *field {
	alias := "text_" + strings.TrimPrefix(column, "t.")
	return &field{name: name, kind: isText, null: true, value: alias + ".value", join: " LEFT JOIN text " + alias + " ON " + alias + ".id = " + column,
		column: column, path: "SELECT id FROM text WHERE ", inner: "value"}
}

// ownerFields returns the ID field and the tenant field of an owner column.
func ofProcess(column, id string) []*field {
	f := field{kind: isText, null: true, join: " LEFT JOIN process ON process.id = " + column, column: column, path: "SELECT id FROM process WHERE "}
	of, tenant := f, f
	of.name, of.value, of.inner, of.part = id, processID, "process_id", func(p projection.Process) string { return p.ID }
	tenant.name, tenant.value, tenant.inner, tenant.part = "tenantId", "process.tenant", "tenant", func(p projection.Process) string { return p.Tenant }
	return []*field{&of, &tenant}
}

// definitionField returns the field for a property of the row's process definition.
func ofDefinition(name string, k kind, inner string) *field {
	return &field{name: name, kind: k, null: true, value: "d." + inner, join: " LEFT JOIN definition d ON d.id = t.definition",
		column: "t.definition", path: "SELECT id FROM definition WHERE ", inner: inner, version: inner == "key"}
}

// elementField returns the field for a property of the row's element.
func ofElement(name, inner string) *field {
	return &field{name: name, kind: isText, null: true, value: "e." + inner, join: joinElement,
		column: "t.element", path: "SELECT id FROM element WHERE ", inner: inner}
}

const joinElement = " LEFT JOIN element e ON e.id = t.element"

// elementDefinitionField returns the field for a property of the process definition that contains the row's element.
func ofElementsDefinition(name string, k kind, inner string) *field {
	return &field{name: name, kind: k, null: true, value: "d." + inner, join: joinElement + " LEFT JOIN definition d ON d.id = e.definition",
		column: "t.element", path: "SELECT id FROM element WHERE definition IN (SELECT id FROM definition WHERE ", inner: inner, version: inner == "key"}
}

// elementInstanceKeyField returns the field for an element instance key in a table that is indexed only by process
// instance. For a job or incident at process level, the value is the process instance key.
func elementKey(name string) *field {
	f := nullable(name, isKey, "t.element_instance")
	f.hint = func(b *builder, values []bound) {
		b.WriteString(" AND t.process_instance IN (SELECT process_instance FROM element_instance WHERE key IN ")
		b.params(unbind(values))
		for _, v := range values {
			b.WriteString(" UNION ALL SELECT ")
			b.param(v.v)
		}
		b.WriteByte(')')
	}
	return f
}

func unbind(values []bound) []any {
	out := make([]any, len(values))
	for i, v := range values {
		out[i] = v.v
	}
	return out
}

// writeCondition validates and writes one condition on the field.
func (f *field) condition(b *builder, c Condition) error {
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
		f.lookUp(b, c.Op, values)
	case f.compared != "":
		compare(b, f.compared, f.kind, c.Op, values)
	default:
		compare(b, f.value, f.kind, c.Op, values)
	}
	if f.hint != nil && (c.Op == Eq || c.Op == In && len(values) > 0) {
		f.hint(b, values)
	}
	b.WriteByte(')')
	return nil
}

// writeInterned writes a condition on an interned field. Where possible it resolves the operands to numbers in advance;
// otherwise it uses a subquery on the dictionary table.
func (f *field) lookUp(b *builder, op Op, values []bound) {
	switch {
	case f.inner == "value" && op == Exists:
		compare(b, f.column, isNumber, op, values)
	case f.inner == "value" && (op == Eq || op == Neq || op == In || op == NotIn):
		oneOf(b, f.column, isText, op == Neq || op == NotIn, numbered(b.names, values))
	case f.version && f.column == "t.definition" && (op == Eq || op == In):
		versions := make([]bound, len(values))
		for i, v := range values {
			versions[i] = bound{v: b.names.DefinitionNumber(v.v.(int64))}
		}
		oneOf(b, f.column, isNumber, false, versions)
	case op == Neq:
		f.among(b, Eq, values, true)
	case op == NotIn:
		f.among(b, In, values, true)
	case op == Exists:
		f.among(b, Exists, []bound{{v: int64(1)}}, values[0].v == int64(0))
	default:
		f.among(b, op, values, false)
	}
}

// toInternedNumbers replaces strings with their numbers. It drops unknown strings and keeps empty ones.
func numbered(names *projection.Names, values []bound) (numbers []bound) {
	for _, v := range values {
		text := v.v.(string)
		if seeded, ok := projection.SeededText(text); ok {
			numbers = append(numbers, bound{v: constant(seeded)})
		} else if number := names.Number(text); number != 0 {
			numbers = append(numbers, bound{v: number})
		} else if text == "" {
			numbers = append(numbers, v)
		}
	}
	return numbers
}

// writeDictionarySubquery writes the condition that the row refers to a matching dictionary entry, or its negation. A
// NULL reference counts as a missing value.
func (f *field) among(b *builder, op Op, values []bound, not bool) {
	null, in := f.column+" IS NULL OR ", f.column+" IN ("
	asksForNone := f.kind == isText && (op == Eq || op == In) && hasEmpty(values)
	if not {
		in = f.column + " NOT IN ("
	}
	switch {
	case not && asksForNone:
		b.WriteString(f.column + " IS NOT NULL AND ")
	case not || asksForNone:
		b.WriteString(null)
	}
	b.WriteString(in + f.path)
	compare(b, f.inner, f.kind, op, values)
	b.WriteString(strings.Repeat(")", 1+strings.Count(f.path, "(")))
}

func hasEmpty(values []bound) bool {
	for _, v := range values {
		if v.v == "" {
			return true
		}
	}
	return false
}

// writeComparison writes a comparison. The SQL can evaluate to NULL instead of false, so it must not be negated.
func compare(b *builder, expr string, k kind, op Op, values []bound) {
	switch op {
	case Exists:
		if values[0].v == int64(1) {
			b.WriteString(expr + " IS NOT NULL")
		} else {
			b.WriteString(expr + " IS NULL")
		}
	case Eq, Neq, In, NotIn:
		oneOf(b, expr, k, op == Neq || op == NotIn, values)
	case Like:
		alike(b, expr, values[0].v.(string))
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
func alike(b *builder, expr, pattern string) {
	condition, args := sqlite.MatchPattern(expr, pattern)
	b.write(statement{condition, args})
}

// writeMembership writes the condition that an expression is one of the values, or its negation. An empty string
// matches NULL.
func oneOf(b *builder, expr string, k kind, not bool, values []bound) {
	var list []any
	empty := false
	for _, v := range values {
		switch {
		case k == isText && v.v == "":
			empty = true
		case !v.inexact: // stored times are whole milliseconds
			list = append(list, v.v)
		}
	}
	switch {
	case !not && !empty && len(list) == 1:
		b.WriteString(expr + " = ")
		b.param(list[0])
	case !not && !empty && len(list) == 0:
		b.WriteByte('0')
	case !not && !empty:
		b.WriteString(expr + " IN ")
		b.params(list)
	case !not:
		b.WriteString("(" + expr + " IS NULL OR " + expr + " IN ")
		b.params(list)
		b.WriteByte(')')
	case empty:
		b.WriteString("(" + expr + " IS NOT NULL AND " + expr + " NOT IN ")
		b.params(list)
		b.WriteByte(')')
	case len(list) == 1:
		b.WriteString(expr + " IS NOT ")
		b.param(list[0])
	default:
		b.WriteString("(" + expr + " IS NULL OR " + expr + " NOT IN ")
		b.params(list)
		b.WriteByte(')')
	}
}
