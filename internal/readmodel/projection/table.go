package projection

import (
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// table is where the records of one kind are kept, as its list of columns describes it. The first column is the key, which is
// the rowid.
type table struct {
	Table   string   // its name
	Columns []Column // with labels, which stand in a table of their own
	kind    record.Kind
	stored  []Column // those that are columns
	fixed   int      // how many of these never change once a row is made
	labels  bool     // there are some
	relabel bool     // they can change, so old ones are removed first
	indexes []index
	write   func(*columns, record.Record)
	at      places
	many    string // the statement that writes rowsPerStatement rows
	one     string // the statement that writes one
}

// places are those of some columns in a row; -1 where the table has none.
type places struct {
	belongs, instance, state, incident int   // belongs: the process or decision that tells who may see a row
	counted                            []int // in the order of countedBy
}

// Rows is how records of one kind become rows, and rows become records again.
type Rows[T any] struct {
	*table
	Select string // what a Scanner reads, of a table with the alias t
	visit  func(*T, *columns)
}

// entity makes the table of one kind of records out of the list of its columns.
func entity[T any](kind record.Kind, name string, visit func(*T, *columns), indexes ...index) *Rows[T] {
	c := columns{doing: describing, of: map[any]int{}}
	visit(new(T), &c)
	t := &table{Table: name, Columns: c.list, kind: kind, relabel: c.relabel, indexes: indexes,
		write: func(c *columns, r record.Record) { visit(any(r).(*T), c) }}
	var selected []string
	for i, column := range c.list {
		if i == c.fixed && c.fixed > 0 {
			t.fixed = len(t.stored)
		}
		if column.Kind == IsLabels {
			t.labels = true
			continue
		}
		t.stored = append(t.stored, column)
		if column.read != "" {
			selected = append(selected, column.read)
		}
	}
	if t.fixed == 0 {
		t.fixed = len(t.stored)
	}
	place := func(name string) int {
		return slices.IndexFunc(t.stored, func(c Column) bool { return c.Name == name })
	}
	belongs := place("decision")
	if belongs < 0 {
		belongs = place("process")
	}
	t.at = places{belongs: belongs, instance: place("process_instance"), state: place("state"), incident: place("has_incident")}
	for _, c := range countedBy[kind] {
		t.at.counted = append(t.at.counted, place(c.column))
	}
	t.many, t.one = t.upsert(rowsPerStatement), t.upsert(1)
	return &Rows[T]{table: t, Select: strings.Join(selected, ", "), visit: visit}
}

// tables in the order in which a transaction writes them. Definitions come first, so that what leans on them finds them.
var tables = []*table{
	ProcessDefinitions.table, Resources.table, Forms.table, DecisionRequirements.table, DecisionDefinitions.table,
	ProcessInstances.table, ElementInstances.table, Variables.table, Jobs.table, UserTasks.table, Incidents.table,
	MessageSubscriptions.table, Correlations.table, DecisionInstances.table, Audits.table, ClusterVariables.table,
	BatchOperations.table, BatchItems.table,
}

// tableOf finds the table of a kind of records.
var tableOf = func() (of [256]*table) {
	for _, t := range tables {
		of[t.kind] = t
	}
	return of
}()

// declaration of the column. Without a type SQLite passes over an index wherever a column meets one of another table.
func (c *Column) declaration() string {
	switch c.Kind {
	case IsText:
		return c.Name + " " + sqlite.StringType
	case isBytes:
		return c.Name + " " + sqlite.BytesType
	}
	return c.Name + " " + sqlite.IntegerType
}

// ddl is the statement that makes a table with some columns.
func ddl(name string, columns []Column) string {
	declared := make([]string, len(columns))
	for i, c := range columns {
		declared[i] = c.declaration()
	}
	declared[0] += " PRIMARY KEY"
	return "CREATE TABLE " + name + " (" + strings.Join(declared, ", ") + ")"
}

// upsert is the statement that writes n rows.
func (t *table) upsert(n int) string {
	names := make([]string, len(t.stored))
	for i, c := range t.stored {
		names[i] = c.Name
	}
	return sqlite.Upsert(t.Table, names, names[t.fixed:], n)
}

// Belongs tells where a record belongs; nowhere, where it has no column for that.
func (r *Rows[T]) Belongs(item *T) Process {
	c := columns{doing: asking}
	r.visit(item, &c)
	return c.belongs
}

// Scanner reads rows into records, one after the other. One goroutine uses it at a time.
type Scanner[T any] struct {
	rows    *Rows[T]
	names   func() *Names
	c       columns
	numbers []int64
}

// Scanner of rows that were selected by Select. Names is asked for each row after it was read, and so knows all numbers in it.
func (r *Rows[T]) Scanner(names func() *Names) *Scanner[T] {
	return &Scanner[T]{rows: r, names: names, numbers: make([]int64, len(r.stored)), c: columns{args: make([]any, 0, len(r.stored)+8)}}
}

// Scan reads one row into an empty record; scan is what sql.Rows and sql.Row have.
func (s *Scanner[T]) Scan(into *T, scan func(dest ...any) error) error {
	s.c.doing, s.c.args, s.c.numbers, s.c.more, s.c.err = reading, s.c.args[:0], s.numbers[:0], nil, nil
	s.rows.visit(into, &s.c)
	if err := scan(s.c.args...); err != nil {
		return err
	}
	s.c.doing, s.c.names, s.c.numbers = naming, s.names(), s.numbers
	s.rows.visit(into, &s.c)
	return s.c.err
}
