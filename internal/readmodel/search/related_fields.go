package search

import (
	"fmt"
	"strconv"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// labelField returns the field for one kind of label.
func labelField(name string, kind int) *field {
	return multiValuedField(name, fmt.Sprintf("SELECT owner FROM label WHERE kind = %d", kind),
		func(b *builder, op Op, values []operand) { writeComparison(b, "value", kindString, op, values) })
}

// batchOperationField returns the field for the keys of the batch operations that include a process instance.
func batchOperationField(name string) *field {
	return multiValuedField(name, "SELECT process_instance FROM batch_item WHERE process_instance IS NOT NULL",
		writeBatchComparison)
}

// writeBatchComparison compares the key of a batch operation with strings.
func writeBatchComparison(b *builder, op Op, values []operand) {
	if op != Eq && op != In {
		writeComparison(b, "CAST(batch AS TEXT)", kindString, op, values)
		return
	}
	var keys []int64
	for _, v := range values {
		if key, err := strconv.ParseInt(v.v.(string), 10, 64); err == nil {
			keys = append(keys, key)
		}
	}
	b.write(inNumbers("batch", keys))
}

// multiValuedField returns a field whose values are rows of another table. owners is the query that selects the entity
// keys from that table, and compare writes a condition on its rows.
func multiValuedField(name, owners string, compare func(*builder, Op, []operand)) *field {
	in := func(b *builder, op Op, values []operand, negated bool) {
		b.WriteString("t.key ")
		if negated {
			b.WriteString("NOT ")
		}
		b.WriteString("IN (" + owners)
		if op != Exists {
			b.WriteString(" AND ")
			compare(b, op, values)
		}
		b.WriteByte(')')
	}
	return &field{name: name, kind: kindString, where: func(b *builder, c Condition) error {
		if name == "tags" && c.Op == Eq {
			return writeHasAllLabels(b, c, in)
		}
		values, err := bindAll(c, kindString)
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
func writeHasAllLabels(b *builder, c Condition, in func(*builder, Op, []operand, bool)) error {
	values, err := bindAll(Condition{Field: c.Field, Op: In, Values: c.Values}, kindString)
	if err != nil {
		return err
	}
	b.WriteString("TRUE")
	for _, v := range values {
		b.WriteString(" AND ")
		in(b, Eq, []operand{v}, false)
	}
	return nil
}

// hasRetriesLeft is the condition that a process instance has a failed job that will be retried.
const hasRetriesLeft = "CAST(t.key IN (SELECT process_instance FROM job WHERE failed_retries_left = 1 AND " +
	"process_instance IS NOT NULL) AS INTEGER)"

// writeHasIncident writes the condition that the process instance has an active incident that meets all conditions.
func writeHasIncident(b *builder, conditions, all []Condition) error {
	fields := fieldsByName(
		errorMessageField("x.message"),
		requiredField("incidentErrorHashCode", kindNumber, "x.hash"),
	)
	for i, c := range conditions {
		values, err := bindAll(c, fields[c.Field].kind)
		if err != nil {
			return err
		}
		if c.Op == Exists && values[0].v == int64(0) { // no active incident may have a message
			b.WriteString("t.key NOT IN (SELECT process_instance FROM incident WHERE state = " + activeLiteral +
				" AND message IS NOT NULL AND process_instance IS NOT NULL) AND ")
			rest := append(append([]Condition{}, conditions[:i]...), conditions[i+1:]...)
			if len(rest) == 0 {
				b.WriteString("TRUE")
				return nil
			}
			return writeHasIncident(b, rest, all)
		}
	}
	if b.choose("check incidents per instance", b.matchesFewInstances(all)) {
		b.WriteString("EXISTS (SELECT 1 FROM incident x WHERE x.process_instance = t.key AND x.state = " + activeLiteral)
	} else {
		b.WriteString("t.key IN (SELECT x.process_instance FROM incident x WHERE x.state = " + activeLiteral)
	}
	return finishSubquery(b, fields, conditions)
}

// errorMessageField returns the field for the message of an incident. Equality means that the message contains the
// text, ignoring case. As everywhere, an empty text matches only a missing value.
func errorMessageField(column string) *field {
	return &field{name: "errorMessage", kind: kindString, where: func(b *builder, c Condition) error {
		values, err := bindAll(c, kindString)
		if err != nil {
			return err
		}
		if c.Op == Neq || c.Op == NotIn {
			b.WriteString("NOT ")
		} else if !isEquality(c) {
			b.write(compareText(column, c))
			return nil
		}
		phrases := make([]string, len(values))
		for i, v := range values {
			phrases[i] = v.v.(string)
		}
		condition, args := sqlite.ContainsPhrase(column, phrases)
		b.write(statement{condition, args})
		return nil
	}}
}

// activeLiteral is the interned state ACTIVE as an SQL literal.
var activeLiteral = fmt.Sprint(projection.TextActive)

// finishSubquery appends conditions to the WHERE clause of an open subquery and closes it.
func finishSubquery(b *builder, fields map[string]*field, conditions []Condition) error {
	for _, c := range conditions {
		b.WriteString(" AND ")
		if err := fields[c.Field].writeCondition(b, c); err != nil {
			return err
		}
	}
	b.WriteByte(')')
	return nil
}
