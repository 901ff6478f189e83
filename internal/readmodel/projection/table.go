package projection

import (
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// table describes the SQL table for one record kind. Its first column is the primary key.
type table struct {
	Table            string   // the SQL name
	Columns          []Column // including labels
	kind             record.Kind
	stored           []Column // excluding labels
	immutable        int      // the number of leading stored columns that an update skips
	hasLabels        bool
	hasMutableLabels bool // an update deletes the old labels first
	indexes          []index
	write            func(*columns, record.Record)
	indexOf          columnIndexes
	schema           *TableSchema
}

// columnIndexes holds the indexes of well-known columns in a row, or -1 for those that the table lacks.
type columnIndexes struct {
	owner, instance, state, incident int   // owner is the process or decision column
	counted                          []int // in the order of countedBy
}

// Rows maps records of type T to table rows and back.
type Rows[T any] struct {
	*table
	Select string // the SELECT list for a Scanner, for the table alias t
	visit  func(*T, *columns)
}

// defineTable derives the table for a record kind from its column list.
func defineTable[T any](kind record.Kind, name string, visit func(*T, *columns), indexes ...index) *Rows[T] {
	c := columns{mode: describing, indexOf: map[any]int{}}
	visit(new(T), &c)
	t := &table{Table: name, Columns: c.list, kind: kind, hasMutableLabels: c.hasMutableLabels, indexes: indexes,
		write: func(c *columns, r record.Record) { visit(any(r).(*T), c) }}
	var selected []string
	for i, column := range c.list {
		if i == c.immutable && c.immutable > 0 {
			t.immutable = len(t.stored)
		}
		if column.Kind == KindLabels {
			t.hasLabels = true
			continue
		}
		t.stored = append(t.stored, column)
		if column.selectExpr != "" {
			selected = append(selected, column.selectExpr)
		}
	}
	if t.immutable == 0 {
		t.immutable = len(t.stored)
	}
	indexOf := func(name string) int {
		return slices.IndexFunc(t.stored, func(c Column) bool { return c.Name == name })
	}
	owner := indexOf("decision")
	if owner < 0 {
		owner = indexOf("process")
	}
	t.indexOf = columnIndexes{
		owner:    owner,
		instance: indexOf("process_instance"),
		state:    indexOf("state"),
		incident: indexOf("has_incident"),
	}
	for _, c := range countedBy[kind] {
		t.indexOf.counted = append(t.indexOf.counted, indexOf(c.column))
	}
	t.schema = t.describeSchema()
	return &Rows[T]{table: t, Select: strings.Join(selected, ", "), visit: visit}
}

// tables lists all entity tables in write order. Definitions come first, because other rows refer to them.
var tables = []*table{
	ProcessDefinitions.table, Resources.table, Forms.table, DecisionRequirements.table, DecisionDefinitions.table,
	ProcessInstances.table, ElementInstances.table, Variables.table, Jobs.table, UserTasks.table, Incidents.table,
	MessageSubscriptions.table, Correlations.table, DecisionInstances.table, Audits.table, ClusterVariables.table,
	BatchOperations.table, BatchItems.table, AgentDefinitions.table, AgentInstances.table, AgentHistory.table,
	EventWaits.table,
}

// tableOf maps record kinds to their tables.
var tableOf = func() (of [256]*table) {
	for _, t := range tables {
		of[t.kind] = t
	}
	return of
}()

func (t *table) describeSchema() *TableSchema {
	schema := &TableSchema{Name: t.Table, KeyLength: 1}
	for i, c := range t.stored {
		column := ColumnSchema{
			Name:           c.Name,
			Type:           map[Kind]ColumnType{KindString: Text, kindBytes: Binary}[c.Kind],
			DefaultsToZero: c.Kind == KindNumber && !c.Nullable,
			IsOptionalTime: c.Kind == KindTime && c.Nullable,
		}
		if i >= t.immutable {
			column.Merge = Replace
		}
		schema.Columns = append(schema.Columns, column)
	}
	for _, i := range t.indexes {
		schema.Indexes = append(schema.Indexes, IndexSchema{t.Table + "_" + i.name, i.columns, i.condition()})
	}
	return schema
}

// Owner returns the process or decision that owns a record, or the zero value if the table has no owner column.
func (r *Rows[T]) Owner(item *T) Process {
	c := columns{mode: findingOwner}
	r.visit(item, &c)
	return c.owner
}

// Scanner decodes rows into records. It is not safe for concurrent use.
type Scanner[T any] struct {
	rows    *Rows[T]
	dict    func() *Dictionary
	c       columns
	numbers []int64
}

// Scanner returns a scanner for rows selected with r.Select. It fetches the dictionary after reading each row, so that
// the dictionary contains all of the row's numbers.
func (r *Rows[T]) Scanner(dict func() *Dictionary) *Scanner[T] {
	return &Scanner[T]{
		rows:    r,
		dict:    dict,
		numbers: make([]int64, len(r.stored)),
		c:       columns{args: make([]any, 0, len(r.stored)+8)},
	}
}

// Scan reads one row into a zero record. scan is the Scan method of sql.Rows or sql.Row.
func (s *Scanner[T]) Scan(into *T, scan func(dest ...any) error) error {
	s.c.mode, s.c.args, s.c.numbers, s.c.encoded, s.c.err = reading, s.c.args[:0], s.numbers[:0], nil, nil
	s.rows.visit(into, &s.c)
	if err := scan(s.c.args...); err != nil {
		return err
	}
	s.c.mode, s.c.dict, s.c.numbers = resolving, s.dict(), s.numbers
	s.rows.visit(into, &s.c)
	return s.c.err
}
