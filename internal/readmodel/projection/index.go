package projection

import (
	"fmt"
	"strings"
)

// index describes a secondary index. sizes holds its planner statistics (see sqlite.IndexStatistics). They describe a
// typical long-running system and never change, so query plans do not depend on the database's age. Most importantly,
// they tell the planner that partial indexes are small.
type index struct {
	name    string // appended to the table name
	columns string
	where   string // the condition of a partial index; upper-case words are seeded strings
	sizes   []int
}

// fullIndex declares an index of all rows.
func fullIndex(name, columns string, sizes ...int) index { return index{name, columns, "", sizes} }

// partialIndex declares an index of the rows that meet a condition. Only queries that repeat the condition use it.
func partialIndex(where, name, columns string, sizes ...int) index {
	return index{name, columns, where, sizes}
}

// ddl returns the CREATE INDEX statement, exactly as SQLite's catalog stores it.
func (i index) ddl(table string) string {
	s := fmt.Sprintf("CREATE INDEX %s_%s ON %s (%s)", table, i.name, table, i.columns)
	if i.where == "" {
		return s
	}
	return s + " WHERE " + i.condition()
}

// condition returns the condition of a partial index with numbers instead of seeded strings.
func (i index) condition() string {
	where := strings.Fields(i.where)
	for w, word := range where {
		if id, ok := SeededText(word); ok {
			where[w] = fmt.Sprint(id)
		}
	}
	return strings.Join(where, " ")
}
