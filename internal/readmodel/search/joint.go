package search

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// withLiteralTrue makes a boolean field write true as a literal, so that partial indexes apply.
func (f *field) constant() *field {
	expr := f.value
	f.where = func(b *builder, c Condition) error {
		values, err := bindAll(c, isFlag)
		if err != nil {
			return err
		}
		if c.Op == Eq && values[0].v == int64(1) {
			b.WriteString(expr + " = 1")
			return nil
		}
		compare(b, expr, isFlag, c.Op, values)
		return nil
	}
	return f
}

// fallbackKeyField returns the field for a key column that is NULL when it equals the fallback column.
func keyElse(name, column, usual string) *field {
	value := "ifnull(" + column + "," + usual + ")"
	f := nullable(name, isKey, value)
	f.where = func(b *builder, c Condition) error {
		values, err := bindAll(c, isKey)
		if err != nil {
			return err
		}
		if c.Op != Eq && (c.Op != In || len(values) == 0) {
			b.WriteByte('(')
			compare(b, value, isKey, c.Op, values)
			b.WriteByte(')')
			return nil
		}
		b.WriteString("(" + column + " IN ")
		b.params(unbind(values))
		b.WriteString(" OR " + column + " IS NULL AND " + usual + " IN ")
		b.params(unbind(values))
		b.WriteByte(')')
		return nil
	}
	return f
}

// labelField returns the field for one kind of label.
func labelled(name string, kind int) *field {
	return several(name, fmt.Sprintf("SELECT owner FROM label WHERE kind = %d", kind), "value")
}

// batchOperationField returns the field for the keys of the batch operations that include a process instance.
func touchedBy(name string) *field {
	return several(name, "SELECT process_instance FROM batch_item WHERE process_instance IS NOT NULL", "batch")
}

// multiValuedField returns a field whose values are rows of another table. owners is the query that selects the entity
// keys from that table, and value is the column to compare.
func several(name, owners, value string) *field {
	in := func(b *builder, op Op, values []bound, not bool) {
		b.WriteString("t.key ")
		if not {
			b.WriteString("NOT ")
		}
		b.WriteString("IN (" + owners)
		if op != Exists {
			b.WriteString(" AND ")
			compare(b, value, isText, op, values)
		}
		b.WriteByte(')')
	}
	return &field{name: name, kind: isText, where: func(b *builder, c Condition) error {
		if name == "tags" && c.Op == Eq {
			return allLabels(b, c, in)
		}
		values, err := bindAll(c, isText)
		if err != nil {
			return err
		}
		switch c.Op {
		case Neq:
			in(b, Eq, values, true)
		case NotIn:
			in(b, In, values, true)
		case Exists:
			in(b, Exists, nil, values[0].v == int64(0))
		default:
			in(b, c.Op, values, false)
		}
		return nil
	}}
}

// writeHasAllLabels writes the condition that a row has every one of the condition's values.
func allLabels(b *builder, c Condition, in func(*builder, Op, []bound, bool)) error {
	values, err := bindAll(Condition{Field: c.Field, Op: In, Values: c.Values}, isText)
	if err != nil {
		return err
	}
	b.WriteByte('1')
	for _, v := range values {
		b.WriteString(" AND ")
		in(b, Eq, []bound{v}, false)
	}
	return nil
}

// hasRetriesLeft is the condition that a process instance has a failed job that will be retried.
const hasRetriesLeft = "(t.key IN (SELECT process_instance FROM job WHERE failed_retries_left = 1 AND process_instance IS NOT NULL))"

// writeHasIncident writes the condition that the process instance has an active incident that meets all conditions.
func onIncidents(b *builder, conditions, all []Condition) error {
	fields := fieldsOf(
		&field{name: "errorMessage", kind: isText, where: containsPhrase},
		plain("incidentErrorHashCode", isNumber, "x.hash"),
	)
	for i, c := range conditions {
		values, err := bindAll(c, fields[c.Field].kind)
		if err != nil {
			return err
		}
		if c.Op == Exists && values[0].v == int64(0) { // no active incident may have a message
			b.WriteString("t.key NOT IN (SELECT process_instance FROM incident WHERE state = " + activeText + " AND message IS NOT NULL AND process_instance IS NOT NULL) AND ")
			rest := append(append([]Condition{}, conditions[:i]...), conditions[i+1:]...)
			if len(rest) == 0 {
				b.WriteByte('1')
				return nil
			}
			return onIncidents(b, rest, all)
		}
	}
	if b.fewInstances(all) {
		b.WriteString("EXISTS (SELECT 1 FROM incident x WHERE x.process_instance = t.key AND x.state = " + activeText)
	} else {
		b.WriteString("t.key IN (SELECT x.process_instance FROM incident x WHERE x.state = " + activeText)
	}
	return onRows(b, fields, conditions)
}

// containsPhrase writes a condition on the message of the incident x. Equality means that the message contains the
// text. As everywhere, an empty text matches only a missing value.
func containsPhrase(b *builder, c Condition) error {
	isNegated := c.Op == Neq || c.Op == NotIn
	if !isEquality(c) && !isNegated {
		b.write(compareText("x.message", c))
		return nil
	}
	patterns := make([]string, len(c.Values))
	for i, phrase := range c.Values {
		if phrase != "" {
			patterns[i] = "*" + escapePattern(phrase.(string)) + "*"
		}
	}
	if isNegated {
		b.WriteString("NOT ")
	}
	b.write(statement{"EXISTS (SELECT 1 FROM " + sqlite.ListTable + " p WHERE " +
		sqlite.MatchExpression("ifnull(x.message,'')", "p.value") + ")", []any{sqlite.EncodeList(patterns)}})
	return nil
}

// activeLiteral is the interned state ACTIVE as an SQL literal.
var activeText = fmt.Sprint(projection.TextActive)

// finishSubquery appends conditions to the WHERE clause of an open subquery and closes it.
func onRows(b *builder, fields map[string]*field, conditions []Condition) error {
	for _, c := range conditions {
		b.WriteString(" AND ")
		if err := fields[c.Field].condition(b, c); err != nil {
			return err
		}
	}
	b.WriteByte(')')
	return nil
}

// isNarrow reports whether the conditions include an equality on a key or ID that matches only a few rows.
func narrow(conditions []Condition) bool {
	for _, c := range conditions {
		if c.Op != Eq && c.Op != In {
			continue
		}
		switch c.Field {
		case "processInstanceKey", "parentProcessInstanceKey", "parentElementInstanceKey", "userTaskKey", "elementInstanceKey", "businessId":
			return true
		}
	}
	return false
}
