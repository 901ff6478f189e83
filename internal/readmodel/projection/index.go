package projection

import (
	"fmt"
	"strings"
)

// index of a table, beside its rowid. Sizes is what SQLite's planner is told: how many rows the index has, then how many have
// an equal first column, equal first two, and so on. They are what a long-lived system looks like and never change, so that the
// same question takes the same way from the first day on; above all they say that partial indexes are small.
type index struct {
	name    string // behind the table's
	columns string
	where   string // a condition on the rows that it holds, words in capitals being interned texts; empty: it holds all
	sizes   []int
}

// on makes an index of all rows: each of them pays for it.
func on(name, columns string, sizes ...int) index { return index{name, columns, "", sizes} }

// only makes an index of some rows: only these pay for it, and only questions with that very condition use it.
func only(where, name, columns string, sizes ...int) index { return index{name, columns, where, sizes} }

// ddl is the statement that makes the index, as SQLite keeps it.
func (i index) ddl(table string) string {
	s := fmt.Sprintf("CREATE INDEX %s_%s ON %s (%s)", table, i.name, table, i.columns)
	if i.where == "" {
		return s
	}
	where := strings.Fields(i.where)
	for w, word := range where {
		if id, ok := SeededText(word); ok {
			where[w] = fmt.Sprint(id)
		}
	}
	return s + " WHERE " + strings.Join(where, " ")
}
