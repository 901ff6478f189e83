package search

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// valueIndex is the SQL hint that selects the index on variable values.
var valueIndex = sqlite.UseIndex("variable_value")

// variablesOf filters an entity by one of its variables. In the SQL, t is the entity's row and v is the variable.
type variablesOf struct {
	outer, inner string // the columns of t and v that must be equal
	joined       string // the complete join condition
	scope        string // a condition on the variable's scope; may be empty
}

// asField exposes the variable filter as the named filter field.
func (v variablesOf) asField(field string) relatedField {
	return relatedField{group: field, where: v.where, variables: &v}
}

// where writes the conditions on one named variable.
func (v variablesOf) where(b *builder, conditions, all []Condition) error {
	name := conditions[0].Name
	if name == "" {
		return &FieldError{conditions[0].Field, "requires a variable name"}
	}
	for _, c := range conditions {
		if _, err := bindAll(c, kindString); err != nil {
			return err
		}
	}
	if slices.ContainsFunc(conditions, requiresAbsence) {
		// a missing variable meets no other condition
		if _, others := splitConditions(conditions, requiresAbsence); len(others) > 0 {
			b.WriteString("FALSE")
			return nil
		}
		b.WriteString("NOT ")
		conditions = nil
	}
	if slices.ContainsFunc(conditions, isEquality) && !isNarrow(all) && !b.checksEachRow {
		seek, verify := v.lookup(conditions)
		b.write(concat(v.outer+" IN (SELECT "+v.inner+" FROM variable v"+valueIndex+" WHERE ", and(seek, verify), ")"))
		return nil
	}
	b.write(v.exists(name, conditions))
	return nil
}

// requiresAbsence reports whether c is $exists: false.
func requiresAbsence(c Condition) bool { return c.Op == Exists && c.Values[0] == false }

func isEquality(c Condition) bool { return c.Op == Eq || c.Op == In }

// exists returns the condition that the row t has a matching variable.
func (v variablesOf) exists(name string, conditions []Condition) statement {
	return concat("EXISTS (SELECT 1 FROM variable v WHERE ",
		and(statement{v.joined + " AND " + sqlite.NoIndex + "v.name = ?", []any{name}},
			statement{sql: v.scope}, compareText("v.value", conditions...)), " LIMIT 1)")
}

// lookup returns the conditions that find matching variables in the value index.
func (v variablesOf) lookup(conditions []Condition) (seek, verify statement) {
	name := conditions[0].Name
	seek, verify = seekValue("v", name, conditions)
	return and(statement{"v.name = ?", []any{name}}, seek), and(statement{sql: v.scope}, verify)
}

// variableFilters returns one filter for each variable that the rows of an entity must have.
func (e *entity[T]) variableFilters(conditions []Condition) (filters []indexedFilter) {
	for i, first := range conditions {
		v := e.related[first.Field].variables
		same := func(c Condition) bool { return c.Field == first.Field && c.Name == first.Name }
		if v == nil || slices.IndexFunc(conditions, same) != i {
			continue
		}
		own, rest := splitConditions(conditions, same)
		if slices.ContainsFunc(own, requiresAbsence) {
			continue
		}
		f := indexedFilter{index: "variable v" + valueIndex, join: " CROSS JOIN " + e.rows.Table + " t ON " + v.joined,
			check: v.exists(first.Name, own), rest: rest}
		f.seek, f.verify = v.lookup(own)
		filters = append(filters, f)
	}
	return filters
}

// nameAndValueFilter returns the filter for a search of the variables themselves, if the value index can serve it.
func nameAndValueFilter(conditions []Condition) []indexedFilter {
	names, rest := splitConditions(conditions, func(c Condition) bool { return c.Field == "name" })
	values, rest := splitConditions(rest, func(c Condition) bool { return c.Field == "value" })
	name := ""
	if i := slices.IndexFunc(names, func(c Condition) bool { return c.Op == Eq }); i >= 0 {
		name = names[i].Values[0].(string)
	}
	f := indexedFilter{index: "variable t" + valueIndex, rest: rest,
		check: and(compareText(sqlite.NoIndex+"t.name", names...), compareText("t.value", values...))}
	f.seek, f.verify = seekValue("t", name, values)
	byValue := f.seek.sql != ""
	for _, c := range names {
		seek, isExact := seekText("t.name", c)
		if byValue && c.Op == Like { // a range of names would keep SQLite from seeking to the value
			seek, isExact = statement{}, false
		}
		if f.seek = and(f.seek, seek); !isExact {
			f.verify = and(compareText(sqlite.NoIndex+"t.name", c), f.verify)
		}
	}
	if f.seek.sql == "" {
		return nil
	}
	return []indexedFilter{f}
}

// seekValue splits conditions on a variable's value into those that the value index answers and those that need the
// whole value. The variable's name may be empty if it is unknown.
func seekValue(row, name string, conditions []Condition) (seek, verify statement) {
	for _, c := range conditions {
		if c.Op == Exists && c.Values[0] == true {
			continue // every variable has a value
		}
		indexed, isCut := cutToIndexedPrefix(c)
		s, isExact := seekText(projection.IndexedPrefix(row+".value"), indexed)
		if seek = and(seek, s); !isExact || isCut {
			verify = and(verify, compareText(row+".value", c))
		}
		if isCut && isEquality(c) && name != "" {
			var hashes []int64
			for _, value := range c.Values {
				hashes = append(hashes, projection.VariableHash(name, value.(string)))
			}
			seek = and(seek, inNumbers(row+".hash", hashes))
		}
	}
	return seek, verify
}

// escapePattern escapes a string so that it matches literally in a $like pattern.
var escapePattern = strings.NewReplacer(`\`, `\\`, `*`, `\*`, `?`, `\?`).Replace

// cutToIndexedPrefix returns the condition that c implies for the indexed prefix of a value, and whether it is weaker.
func cutToIndexedPrefix(c Condition) (_ Condition, isCut bool) {
	c.Values = slices.Clone(c.Values)
	for i, value := range c.Values {
		text, _ := value.(string)
		if c.Op == Like {
			text, _ = literalPrefix(text)
		}
		if utf8.RuneCountInString(text) < projection.IndexedPrefixLength {
			continue
		}
		text, isCut = string([]rune(text)[:projection.IndexedPrefixLength]), true
		if c.Op == Like {
			text = escapePattern(text)
		}
		c.Values[i] = text
	}
	return c, isCut
}
