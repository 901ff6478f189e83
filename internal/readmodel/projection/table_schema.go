package projection

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// TableSchema describes a table independently of the database. DDL, upserts, imports and exports are derived from it.
type TableSchema struct {
	Name      string
	Columns   []ColumnSchema
	KeyLength int // the number of leading columns that identify a row
	Indexes   []IndexSchema
	// IsSharded marks a table in which all partitions contribute to the same keys. A shared database keeps one row per
	// key and shard (see CursorMove), so that nodes do not wait for each other. Queries must aggregate these rows.
	IsSharded bool
}

// ColumnSchema describes a stored column.
type ColumnSchema struct {
	Name           string
	Type           ColumnType
	Merge          Merge
	DefaultsToZero bool // rows that are older than the column read as 0, so filters must see the same
	IsOptionalTime bool
}

// IndexSchema describes a secondary index. Columns and Where are SQL; Where is empty for an index of all rows.
type IndexSchema struct{ Name, Columns, Where string }

// ColumnType is the storage type of a column.
type ColumnType uint8

// The column types, whose Go values are int64, string and []byte.
const (
	Integer ColumnType = iota
	Text
	Binary
)

// Merge defines what an upsert does with a column of an existing row.
type Merge uint8

// The ways to merge a stored and a new value.
const (
	Keep Merge = iota
	Replace
	Sum
	Max
	Min
)

func integers(merge Merge, names ...string) (columns []ColumnSchema) {
	for _, name := range names {
		columns = append(columns, ColumnSchema{Name: name, Merge: merge})
	}
	return columns
}

func texts(names ...string) (columns []ColumnSchema) {
	for _, name := range names {
		columns = append(columns, ColumnSchema{Name: name, Type: Text})
	}
	return columns
}

// auxiliaryTables lists the tables that hold neither entities nor the dictionary. A table that is added here is
// created, purged, imported and exported in both databases.
var auxiliaryTables = []*TableSchema{
	labelTable, blockTable, variableNameTable, pendingDeletionTable, jobMetricTable, usageMetricTable, rollupTable,
	staleRollupTable,
}

// Tables returns the tables that a Backend stores.
func Tables() []*TableSchema {
	all := slices.Concat(dictionaryTables, auxiliaryTables, []*TableSchema{counterTable})
	for _, t := range tables {
		all = append(all, t.schema)
	}
	return all
}

// ColumnNames returns the names of the columns in order.
func (t *TableSchema) ColumnNames() []string {
	names := make([]string, len(t.Columns))
	for i, c := range t.Columns {
		names[i] = c.Name
	}
	return names
}

// ConflictAction returns the end of an upsert's ON CONFLICT clause. greatest and least name the database's functions
// for the larger and the smaller of two values.
func (t *TableSchema) ConflictAction(greatest, least string) string {
	formats := [...]string{Replace: "%[2]s", Sum: "%s + %s", Max: greatest + "(%s, %s)", Min: least + "(%s, %s)"}
	var assignments []string
	for _, c := range t.Columns {
		if c.Merge != Keep {
			value := fmt.Sprintf(formats[c.Merge], t.Name+"."+c.Name, "excluded."+c.Name)
			assignments = append(assignments, c.Name+" = "+value)
		}
	}
	if assignments == nil {
		return "DO NOTHING"
	}
	return "DO UPDATE SET " + strings.Join(assignments, ", ")
}

// declaration returns the column's name and SQLite type. SQLite ignores the indexes of untyped columns in joins.
func (c ColumnSchema) declaration() string {
	return c.Name + " " + [...]string{sqlite.IntegerType, sqlite.StringType, sqlite.BytesType}[c.Type]
}

// migrateSQLite returns the statements that create the table or add the columns that are not present.
func (t *TableSchema) migrateSQLite(present []string) (statements []string) {
	var declared []string
	for _, c := range t.Columns {
		declaration := c.declaration()
		if declared = append(declared, declaration); c.DefaultsToZero {
			declaration += " DEFAULT 0"
		}
		if !slices.Contains(present, c.Name) {
			statements = append(statements, "ALTER TABLE "+t.Name+" ADD COLUMN "+declaration)
		}
	}
	if present != nil {
		return statements
	}
	create := fmt.Sprintf("CREATE TABLE %s (%s, PRIMARY KEY (%s))",
		t.Name, strings.Join(declared, ", "), strings.Join(t.ColumnNames()[:t.KeyLength], ", "))
	if t.KeyLength > 1 {
		create += sqlite.Clustered
	}
	return []string{create}
}
