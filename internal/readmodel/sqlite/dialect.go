package sqlite

import (
	"encoding/json"
	"fmt"
	"strings"
)

// Column types.
const (
	IntegerType = "INTEGER"
	StringType  = "TEXT"
	BytesType   = "BLOB"
)

// Clustered is the table option that stores rows in the order of a composite primary key.
const Clustered = " WITHOUT ROWID"

// OnConflictUpdate continues an INSERT with the assignments to apply if the primary key already exists.
const OnConflictUpdate = " ON CONFLICT DO UPDATE SET "

// InsertIfAbsent returns an INSERT that skips existing primary keys. source is a VALUES clause or a query.
func InsertIfAbsent(table, source string) string {
	return "INSERT OR IGNORE INTO " + table + " " + source
}

// Upsert returns a statement that inserts rowCount rows, with one parameter per value. The first column is the primary
// key. If a row already exists, only its mutable columns are updated.
//
// After an error the caller must roll back the transaction. OR FAIL saves the journal that would undo the statement.
func Upsert(table string, columns, mutable []string, rowCount int) string {
	action := "NOTHING"
	if len(mutable) > 0 {
		assignments := make([]string, len(mutable))
		for i, column := range mutable {
			assignments[i] = column + " = excluded." + column
		}
		action = "UPDATE SET " + strings.Join(assignments, ", ")
	}
	row := "(?" + strings.Repeat(",?", len(columns)-1) + ")"
	return fmt.Sprintf("INSERT OR FAIL INTO %s (%s) VALUES %s ON CONFLICT (%s) DO %s",
		table, strings.Join(columns, ","), row+strings.Repeat(","+row, rowCount-1), columns[0], action)
}

// UseIndex returns the hint, placed after a table alias, that forces the planner to use an index.
func UseIndex(index string) string { return " INDEXED BY " + index }

// UsePrimaryKey is the hint, placed after a table alias, that rules out all secondary indexes.
const UsePrimaryKey = " NOT INDEXED"

// NoIndex is the prefix that keeps the planner from using an index for a column or a parenthesized condition.
const NoIndex = "+"

const (
	// ListTable turns one parameter from EncodeList into a table with the columns key (the index) and value.
	ListTable = "json_each(?)"
	// InList continues an expression with a test for membership in one parameter from EncodeList.
	InList = " IN (SELECT value FROM " + ListTable + ")"
)

// ObjectTable turns a column with a JSON object, or an empty string, into a table with the columns key and value.
func ObjectTable(column string) string { return "json_each(nullif(" + column + ", ''))" }

// IsString returns the condition that a value of an ObjectTable is a string.
func IsString(value string) string { return "typeof(" + value + ") = 'text'" }

// EncodeList returns a list as a single parameter, so that the statement does not depend on the list's length.
func EncodeList[T int64 | string](values []T) any {
	if values == nil {
		return "[]"
	}
	data, _ := json.Marshal(values) // cannot fail for integers and strings
	return string(data)
}

// AggregateIntegers returns the aggregate expression that collects a column into one value for an IntegerList.
func AggregateIntegers(column string) string { return "json_group_array(" + column + ")" }

// IntegerList is the scan destination for the result of AggregateIntegers.
type IntegerList []int64

// Scan implements sql.Scanner.
func (l *IntegerList) Scan(src any) error {
	encoded, ok := src.(string)
	if !ok {
		return fmt.Errorf("expected a JSON array, found %T", src)
	}
	return json.Unmarshal([]byte(encoded), l)
}

// MatchExpression returns the condition that one SQL expression matches the $like pattern in another.
func MatchExpression(expr, pattern string) string {
	return likeFunction + "(" + expr + ", " + pattern + ")"
}

// MatchPattern returns the condition that an expression matches a $like pattern. GLOB checks the part up to the
// first *, for which it can use an index and needs no backtracking. Like checks the rest.
func MatchPattern(expr, pattern string) (condition string, args []any) {
	byGlob, byFunction := expr+" GLOB ?", likeFunction+"("+expr+",?)"
	switch prefix, isComplete := globPrefix(pattern); {
	case strings.HasPrefix(pattern, IgnoreCasePrefix):
		return expr + " LIKE ? AND " + byFunction, []any{likePrefilter(pattern), pattern}
	case isComplete:
		return byGlob, []any{prefix}
	case prefix == "*":
		return byFunction, []any{pattern}
	default:
		return byGlob + " AND " + byFunction, []any{prefix, pattern}
	}
}

// globPrefix translates a $like pattern, up to and including its first *, to GLOB syntax. isComplete reports whether
// the result is equivalent to the whole pattern.
func globPrefix(pattern string) (prefix string, isComplete bool) {
	var b strings.Builder
	escaped := false
	for i, r := range pattern {
		switch {
		case !escaped && r == '\\':
			escaped = true
			continue
		case !escaped && r == '*':
			return b.String() + "*", strings.Trim(pattern[i:], "*") == ""
		case escaped && (r == '*' || r == '?'):
			b.WriteString("[" + string(r) + "]")
		default:
			if escaped && r != '\\' {
				b.WriteByte('\\') // the backslash escapes nothing, so it is a literal
			}
			if r == '[' {
				b.WriteString("[[]")
			} else {
				b.WriteRune(r)
			}
		}
		escaped = false
	}
	if escaped {
		b.WriteByte('\\')
	}
	return b.String(), true
}
