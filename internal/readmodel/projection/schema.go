package projection

import (
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Format is the current schema version. Version 0 is an empty database. New columns and indexes are added
// automatically, so raise it only for other changes, or to make older programs refuse the file.
const Format = 10

// rollupFormat is the schema version that last changed the encoding of analytics rollups.
const rollupFormat = 9

// formerProcessFormat is the schema version that added LabelFormerProcess and dropped the table block_element.
const formerProcessFormat = 10

// oldestFormat is the oldest schema version that can be upgraded. Earlier versions were only written together with
// journal formats that are no longer supported.
const oldestFormat = 4

// The numbers of the seeded strings. Partial indexes contain these numbers, so they must never change.
const (
	TextActive = iota + 1
	TextCompleted
	TextTerminated
	TextCreated
	TextFailed
	TextErrorThrown
	TextResolved
	TextDefaultTenant
	FirstUnseededText
)

// seeds lists the strings that every database interns at fixed numbers.
var seeds = [FirstUnseededText]string{
	TextActive: "ACTIVE", TextCompleted: "COMPLETED", TextTerminated: "TERMINATED", TextCreated: "CREATED",
	TextFailed: "FAILED", TextErrorThrown: "ERROR_THROWN", TextResolved: "RESOLVED", TextDefaultTenant: "<default>",
}

// SeedRows returns the VALUES clause for the initial rows of the table text.
func SeedRows() string {
	var rows []string
	for id := 1; id < len(seeds); id++ {
		rows = append(rows, fmt.Sprintf("(%d, '%s')", id, seeds[id]))
	}
	return "VALUES " + strings.Join(rows, ", ")
}

// SeededText returns the fixed number of a seeded string.
func SeededText(text string) (int64, bool) {
	for id := 1; id < len(seeds); id++ {
		if seeds[id] == text {
			return int64(id), true
		}
	}
	return 0, false
}

// The label kinds, one for each multi-valued field.
const (
	LabelInstanceTag    = 1
	LabelTaskTag        = 2
	LabelCandidateGroup = 3
	LabelCandidateUser  = 4
	LabelAgentElement   = 5
	LabelFormerProcess  = 6
)

// labelTable holds the elements of multi-valued fields.
var labelTable = &TableSchema{Name: "label", KeyLength: 3,
	Columns: slices.Concat(integers(Keep, "kind"), texts("value"), integers(Keep, "owner")),
	Indexes: []IndexSchema{{Name: "label_owner", Columns: "owner"}, {Name: "label_value", Columns: "value"}}}

// createBaseTables is SQLite's DDL for the positions, dictionary, counters and labels.
const createBaseTables = `
CREATE TABLE position (partition INTEGER PRIMARY KEY, position INTEGER NOT NULL);
CREATE TABLE text (id INTEGER PRIMARY KEY, value TEXT NOT NULL UNIQUE);
CREATE TABLE definition (id INTEGER PRIMARY KEY, key INTEGER NOT NULL UNIQUE, process INTEGER, process_id TEXT, name
	TEXT,
  version INTEGER NOT NULL, version_tag TEXT);
CREATE TABLE process (id INTEGER PRIMARY KEY, tenant TEXT, process_id TEXT);
CREATE TABLE tally (id INTEGER PRIMARY KEY, changes BLOB NOT NULL);
CREATE INDEX definition_process ON definition (process_id);
CREATE TABLE element (id INTEGER PRIMARY KEY, definition INTEGER NOT NULL, element_id TEXT, name TEXT, UNIQUE
	(definition, element_id));
CREATE INDEX element_id ON element (element_id);
CREATE TABLE label (kind INTEGER NOT NULL, value TEXT NOT NULL, owner INTEGER NOT NULL,
	PRIMARY KEY (kind, value, owner))` + sqlite.Clustered + `;
CREATE INDEX label_owner ON label (owner, kind);
`

// baseTableStatistics holds the planner statistics for the indexes in createBaseTables.
var baseTableStatistics = []sqlite.IndexStatistics{
	{Table: "label", Index: "label", Rows: []int{100_000, 50_000, 100, 1}},
	{Table: "label", Index: "label_owner", Rows: []int{100_000, 3, 2}},
	{Table: "definition", Index: "definition_process", Rows: []int{200, 3}},
	{Table: "element", Index: "element_id", Rows: []int{4000, 10}},
	{Table: "text", Index: sqlite.UniqueIndexName("text"), Rows: []int{500, 1}},
	{Table: "definition", Index: sqlite.UniqueIndexName("definition"), Rows: []int{200, 1}},
	{Table: "element", Index: sqlite.UniqueIndexName("element"), Rows: []int{4000, 20, 1}},
}

// migrate creates or upgrades the schema. It refuses unsupported versions.
func migrate(ctx context.Context, conn *sql.Conn, file string, log *slog.Logger) error {
	version, err := sqlite.ReadVersion(ctx, conn)
	if err != nil {
		return fmt.Errorf("read model %s: cannot read its version: %w", file, err)
	}
	if version > Format {
		return fmt.Errorf("read model %s has schema version %d, but this program supports versions up to %d: "+
			"open the data directory with the newer program that wrote it", file, version, Format)
	}
	if version != 0 && version < oldestFormat {
		return fmt.Errorf("read model %s has schema version %d, but the oldest supported version is %d: "+
			"use the version of Tutti that wrote it, or a new data directory", file, version, oldestFormat)
	}
	existing, err := sqlite.ReadSchema(ctx, conn)
	if err == nil {
		changes := migrationStatements(existing, version)
		if version > 0 && len(changes) > 0 {
			log.Info("Upgrading the read model's columns and indexes. This can take minutes for millions of instances.", "file",
				file)
		}
		err = sqlite.ExecAtomically(ctx, conn, changes)
	}
	if err != nil {
		return fmt.Errorf("upgrade the read model %s to schema version %d: %w", file, Format, err)
	}
	return nil
}

// migrationStatements returns the DDL that adds missing tables, columns and indexes and drops obsolete indexes.
// Obsolete columns remain, and are NULL in new rows.
func migrationStatements(s *sqlite.Schema, version int) (statements []string) {
	do := func(format string, args ...any) { statements = append(statements, fmt.Sprintf(format, args...)) }
	if version == 0 {
		do("%s", strings.TrimSuffix(strings.TrimSpace(createBaseTables), ";"))
		do("INSERT INTO text %s", SeedRows())
	}
	for _, t := range auxiliaryTables {
		if t != labelTable { // one of the base tables
			statements = append(statements, t.migrateSQLite(s.Columns[t.Name])...)
		}
	}
	statistics := slices.Clone(baseTableStatistics)
	for _, t := range tables {
		statements = append(statements, t.schema.migrateSQLite(s.Columns[t.Table])...)
		for _, i := range t.indexes {
			name := t.Table + "_" + i.name
			if s.Indexes[name] != "" && s.Indexes[name] != i.ddl(t.Table) {
				statements = append(statements, sqlite.DropIndex(name))
			}
			if s.Indexes[name] != i.ddl(t.Table) {
				do("%s", i.ddl(t.Table))
			}
			delete(s.Indexes, name)
			statistics = append(statistics, sqlite.IndexStatistics{Table: t.Table, Index: name, Rows: i.sizes})
		}
	}
	if stored := s.Columns[Jobs.Table]; stored != nil && !slices.Contains(stored, "job_type") {
		statements = append(statements, fillJobTypes)
	}
	if s.Columns["variable_name"] == nil {
		statements = append(statements, fillVariableNames)
	}
	if s.Columns["block"] == nil {
		statements = append(statements, rebuildBlocks)
	}
	if version > 0 && version < formerProcessFormat {
		statements = append(statements, LabelFormerProcesses("", "TRUE"), "DROP TABLE IF EXISTS block_element")
	}
	if version < rollupFormat || s.Columns[rollupTable.Name] == nil {
		statements = append(statements, resetRollups)
	}
	for name, ddl := range s.Indexes { // indexes that no entity declares
		if !strings.Contains(createBaseTables, ddl+";") {
			statements = append(statements, sqlite.DropIndex(name))
		}
	}
	statements = append(statements, s.ReplaceStatistics(statistics)...)
	if version != Format {
		statements = append(statements, sqlite.SetVersion(Format))
	}
	return statements
}
