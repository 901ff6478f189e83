package search

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// statement is SQL, or a fragment of it, with its parameters.
type statement struct {
	sql  string
	args []any
}

func (b *builder) write(s statement) {
	b.WriteString(s.sql)
	b.args = append(b.args, s.args...)
}

func (b *builder) statement() statement { return statement{b.String(), b.args} }

// concat joins SQL strings and statements. Any other part becomes a bound parameter.
func concat(parts ...any) statement {
	var b builder
	for _, part := range parts {
		switch part := part.(type) {
		case string:
			b.WriteString(part)
		case statement:
			b.write(part)
		default:
			b.param(part)
		}
	}
	return b.statement()
}

// and joins the conditions that are not empty.
func and(conditions ...statement) statement {
	var b builder
	for _, c := range conditions {
		if b.Len() > 0 && c.sql != "" {
			b.WriteString(" AND ")
		}
		b.write(c)
	}
	return b.statement()
}

// countUpTo returns a statement that counts the rows of a query and stops at limit.
func countUpTo(query statement, limit int64) statement {
	return concat("SELECT count(*) FROM (", query, " LIMIT ", limit, ") counted")
}

// inNumbers returns the condition that a column has one of the numbers.
func inNumbers(column string, numbers []int64) statement {
	var b builder
	b.WriteString(column)
	b.writeIn(numbers)
	return b.statement()
}

// compareText returns the SQL for conditions on a text column. The caller has already validated them.
func compareText(column string, conditions ...Condition) (all statement) {
	for _, c := range conditions {
		var b builder
		values, _ := bindAll(c, kindString)
		writeComparison(&b, column, kindString, c.Op, values)
		all = and(all, concat("(", b.statement(), ")"))
	}
	return all
}

// seekText returns the part of a validated condition that an index on the column can answer, which may be empty.
// isExact reports whether that part is the whole condition.
func seekText(column string, c Condition) (seek statement, isExact bool) {
	if isEquality(c) && len(c.Values) > 0 && !slices.Contains(c.Values, any("")) {
		return compareText(column, c), true
	}
	if c.Op != Like {
		return statement{}, false
	}
	prefix, rest := literalPrefix(c.Values[0].(string))
	switch {
	case prefix == "":
		return statement{}, false
	case rest == "":
		return statement{column + " = ?", []any{prefix}}, true
	}
	last, size := utf8.DecodeLastRuneInString(prefix)
	if last == utf8.RuneError || !utf8.ValidRune(last+1) {
		return statement{}, false
	}
	end := prefix[:len(prefix)-size] + string(last+1)
	return statement{column + " >= ? AND " + column + " < ?", []any{prefix, end}}, strings.Trim(rest, "*") == ""
}

// literalPrefix splits a $like pattern at its first wildcard and unescapes the part before it.
func literalPrefix(pattern string) (prefix, rest string) {
	if strings.HasPrefix(pattern, sqlite.IgnoreCasePrefix) {
		return "", pattern
	}
	var b strings.Builder
	for pattern != "" && pattern[0] != '*' && pattern[0] != '?' {
		if pattern[0] == '\\' && len(pattern) > 1 && strings.IndexByte(`*?\`, pattern[1]) >= 0 {
			pattern = pattern[1:]
		}
		b.WriteByte(pattern[0])
		pattern = pattern[1:]
	}
	return b.String(), pattern
}

// builder collects SQL and its parameters.
type builder struct {
	strings.Builder
	*planContext
	owners *ownerFilter // the filter of the conjunction being written
	args   []any
}

// literal is a number that is written into the SQL instead of being bound, so that partial indexes apply.
type literal int64

// param writes a placeholder and binds v to it.
func (b *builder) param(v any) {
	if c, ok := v.(literal); ok {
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

// maxInlineParams is the longest list that gets one parameter per number. A longer list is a single parameter.
const maxInlineParams = 20

// writeIn continues a column name with the condition that its value is one of the numbers.
func (b *builder) writeIn(numbers []int64) {
	switch {
	case len(numbers) == 1:
		b.WriteString(" = ")
		b.param(numbers[0])
	case len(numbers) <= maxInlineParams:
		values := make([]any, len(numbers))
		for i, n := range numbers {
			values[i] = n
		}
		b.WriteString(" IN ")
		b.params(values)
	default:
		b.write(statement{sqlite.InList, []any{sqlite.EncodeList(numbers)}})
	}
}
