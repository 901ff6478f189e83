package sqlite

import (
	"database/sql/driver"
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

// Upsert returns a statement that inserts rowCount rows, with one parameter per value. The first keyLength columns are
// the primary key. action ends the ON CONFLICT clause.
//
// After an error the caller must roll back the transaction. OR FAIL avoids the statement journal, unless the statement
// calls a function, for example to update an index on an expression.
func Upsert(table string, columns []string, keyLength, rowCount int, action string) string {
	row := "(?" + strings.Repeat(",?", len(columns)-1) + ")"
	return fmt.Sprintf("INSERT OR FAIL INTO %s (%s) VALUES %s ON CONFLICT (%s) %s", table, strings.Join(columns, ","),
		row+strings.Repeat(","+row, rowCount-1), strings.Join(columns[:keyLength], ","), action)
}

// UseIndex returns the hint, placed after a table alias, that forces the planner to use an index.
func UseIndex(index string) string { return " INDEXED BY " + index }

// IndexedText returns the part of a text column that an ordered index holds. That is all of it in SQLite, and the first
// IndexedTextLength characters in a database that limits the size of index entries.
func IndexedText(column string) string { return "/* indexed */ " + column }

// IndexedTextLength is the length of the indexed prefix in characters, after escaping. Escaping turns a byte into at
// most two characters.
const IndexedTextLength = 600

// UsePrimaryKey is the hint, placed after a table alias, that rules out all secondary indexes.
const UsePrimaryKey = " NOT INDEXED"

// NoIndex is the prefix that keeps the planner from using an index for a column or a parenthesized condition.
const NoIndex = "+"

const (
	// ListTable turns one parameter from EncodeList into a table with the columns key (the index) and value.
	ListTable = "json_each(?)"
	// ListValues is the right side of IN for one parameter from EncodeList.
	ListValues = "(SELECT value FROM " + ListTable + ")"
	// InList continues an expression with a test for membership in one parameter from EncodeList.
	InList = " IN " + ListValues
)

// ObjectTable turns a column with a flat JSON object, or an empty string, into a table with the columns key, string and
// number. One of the last two is NULL.
func ObjectTable(column string) string {
	return "(SELECT key, iif(type = 'text', value, NULL) AS string, iif(type = 'text', NULL, value) AS number " +
		"FROM json_each(nullif(" + column + ", '')))"
}

// List is a parameter that holds any number of values.
type List[T int64 | string] []T

// Value implements driver.Valuer.
func (l List[T]) Value() (driver.Value, error) {
	if l == nil {
		return "[]", nil
	}
	data, err := json.Marshal([]T(l))
	return string(data), err
}

// EncodeList returns a list as a single parameter, so that the statement does not depend on the list's length.
func EncodeList[T int64 | string](values []T) any { return List[T](values) }

// ArgMin returns the aggregate expression for an integer column of the row in which another one is smallest. The
// statement must select min(smallest) and no other minimum or maximum; SQLite then takes plain columns from that row.
func ArgMin(column, smallest string) string { return "/* at min " + smallest + " */ " + column }

// AggregateIntegers returns the aggregate expression that collects a column into one value for an IntegerList.
func AggregateIntegers(column string) string { return "json_group_array(" + column + ")" }

// IntegerList is the scan destination for the result of AggregateIntegers.
type IntegerList []int64

// Scan implements sql.Scanner.
func (l *IntegerList) Scan(src any) error {
	if src == nil { // no rows
		return nil
	}
	encoded, ok := src.(string)
	if !ok {
		return fmt.Errorf("expected a JSON array, found %T", src)
	}
	return json.Unmarshal([]byte(encoded), l)
}

// Contains returns the condition that the string in one column contains the string in another.
func Contains(column, part string) string { return containsFunction + "(" + column + ", " + part + ")" }

// ContainsPhrase returns the condition that the string in a column contains one of the phrases, ignoring case. An empty
// phrase matches only NULL. The condition is never NULL itself.
func ContainsPhrase(column string, phrases []string) (condition string, args []any) {
	var from, to strings.Builder // only the letters of the phrases need folding
	folded, isListed := make([]string, len(phrases)), map[rune]bool{}
	for i, phrase := range phrases {
		folded[i] = strings.Map(FoldCase, phrase)
		for _, r := range folded[i] {
			if isListed[r] {
				continue
			}
			isListed[r] = true
			for _, variant := range CaseVariants(r) {
				if variant != r {
					from.WriteRune(variant)
					to.WriteRune(r)
				}
			}
		}
	}
	return "EXISTS (SELECT 1 FROM (SELECT " + translateFunction + "(" + column + ", ?, ?) AS text LIMIT 1) folded, " +
		ListTable + " p WHERE CASE p.value WHEN '' THEN " + column + " IS NULL ELSE " +
		Contains("folded.text", "p.value") + " END)", []any{from.String(), to.String(), EncodeList(folded)}
}

// Pattern is a parameter that holds a $like pattern.
type Pattern string

// PatternPrefix is a parameter that holds a $like pattern of which only the part up to the first * is checked.
type PatternPrefix string

// Value implements driver.Valuer.
func (p PatternPrefix) Value() (driver.Value, error) {
	prefix, _ := globPrefix(string(p))
	return prefix, nil
}

// Prefilter is a redundant check that precedes LikeFunction; see likePrefilter.
const Prefilter = " LIKE ? AND "

// MatchPattern returns the condition that an expression matches a $like pattern. GLOB checks the part up to the
// first *, for which it can use an index and needs no backtracking. Like checks the rest.
func MatchPattern(expr, pattern string) (condition string, args []any) {
	byGlob, byFunction := expr+" GLOB ?", LikeFunction+"("+expr+",?)"
	switch prefix, isComplete := globPrefix(pattern); {
	case strings.HasPrefix(pattern, IgnoreCasePrefix):
		return expr + Prefilter + byFunction, []any{likePrefilter(pattern), Pattern(pattern)}
	case isComplete:
		return byGlob, []any{PatternPrefix(pattern)}
	case prefix == "*":
		return byFunction, []any{Pattern(pattern)}
	default:
		return byGlob + " AND " + byFunction, []any{PatternPrefix(pattern), Pattern(pattern)}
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
