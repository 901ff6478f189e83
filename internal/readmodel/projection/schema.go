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

// Format is the version of the schema that this program writes, in the file's user_version. Version 0 is an empty file. It grows only where the lists of columns and indexes
// cannot say what is different, and so that an older program refuses the file.
const Format = 5

// oldestFormat is the oldest schema version that can be upgraded. Earlier versions were only written together with
// journal formats that are no longer supported.
const oldestFormat = 4

// Interned texts with fixed numbers: partial indexes name them, so they can never change.
const (
	TextActive = iota + 1
	TextCompleted
	TextTerminated
	TextCreated
	TextFailed
	TextErrorThrown
	TextResolved
	TextDefaultTenant
	seededTexts
)

// seeds are the texts of the numbers above.
var seeds = [seededTexts]string{
	TextActive: "ACTIVE", TextCompleted: "COMPLETED", TextTerminated: "TERMINATED", TextCreated: "CREATED",
	TextFailed: "FAILED", TextErrorThrown: "ERROR_THROWN", TextResolved: "RESOLVED", TextDefaultTenant: "<default>",
}

// SeededText tells the fixed number of a text that has one.
func SeededText(text string) (int64, bool) {
	for id := 1; id < len(seeds); id++ {
		if seeds[id] == text {
			return int64(id), true
		}
	}
	return 0, false
}

// The kinds of labels: texts of which an entity has any number.
const (
	LabelInstanceTag    = 1
	LabelTaskTag        = 2
	LabelCandidateGroup = 3
	LabelCandidateUser  = 4
)

// dictionaries are the tables that all others lean on.
const dictionaries = `
CREATE TABLE position (partition INTEGER PRIMARY KEY, position INTEGER NOT NULL);
CREATE TABLE text (id INTEGER PRIMARY KEY, value TEXT NOT NULL UNIQUE);
CREATE TABLE definition (id INTEGER PRIMARY KEY, key INTEGER NOT NULL UNIQUE, process INTEGER, process_id TEXT, name TEXT,
  version INTEGER NOT NULL, version_tag TEXT);
CREATE TABLE process (id INTEGER PRIMARY KEY, tenant TEXT, process_id TEXT);
CREATE TABLE tally (id INTEGER PRIMARY KEY, changes BLOB NOT NULL);
CREATE INDEX definition_process ON definition (process_id);
CREATE TABLE element (id INTEGER PRIMARY KEY, definition INTEGER NOT NULL, element_id TEXT, name TEXT, UNIQUE (definition, element_id));
CREATE INDEX element_id ON element (element_id);
CREATE TABLE label (kind INTEGER NOT NULL, value TEXT NOT NULL, owner INTEGER NOT NULL, PRIMARY KEY (kind, value, owner))` + sqlite.Clustered + `;
CREATE INDEX label_owner ON label (owner, kind);
`

// planned are the sizes of the dictionaries, as index.go has them for the other tables: table, index, sizes.
var planned = []sqlite.IndexStatistics{
	{Table: "label", Index: "label", Rows: []int{100_000, 50_000, 100, 1}},
	{Table: "label", Index: "label_owner", Rows: []int{100_000, 3, 2}},
	{Table: "definition", Index: "definition_process", Rows: []int{200, 3}},
	{Table: "element", Index: "element_id", Rows: []int{4000, 10}},
	{Table: "text", Index: sqlite.UniqueIndexName("text"), Rows: []int{500, 1}},
	{Table: "definition", Index: sqlite.UniqueIndexName("definition"), Rows: []int{200, 1}},
	{Table: "element", Index: sqlite.UniqueIndexName("element"), Rows: []int{4000, 20, 1}},
}

// migrate brings the file to this version's schema, or refuses it.
func migrate(ctx context.Context, conn *sql.Conn, file string, log *slog.Logger) error {
	version, err := sqlite.ReadVersion(ctx, conn)
	if err != nil {
		return fmt.Errorf("read model %s: cannot read its version: %w", file, err)
	}
	if version > Format {
		return fmt.Errorf("read model %s has schema version %d, but this program knows versions up to %d: "+
			"open the data folder with the newer program that wrote it", file, version, Format)
	}
	if version != 0 && version < oldestFormat {
		return fmt.Errorf("read model %s has schema version %d, but the oldest supported version is %d: "+
			"use the version of Tutti that wrote it, or a new data directory", file, version, oldestFormat)
	}
	existing, err := sqlite.ReadSchema(ctx, conn)
	if err == nil {
		changes := migrationStatements(existing, version)
		if version > 0 && len(changes) > 0 {
			log.Info("The read model gets the columns and indexes of this version. With millions of instances that can take minutes.", "file", file)
		}
		err = sqlite.ExecAtomically(ctx, conn, changes)
	}
	if err != nil {
		return fmt.Errorf("cannot bring the read model %s to schema version %d: %w", file, Format, err)
	}
	return nil
}

// grow makes what the lists of columns and indexes have and the file has not, and drops indexes that are in no list. A column
// that no list has any more stays, empty in new rows.
func migrationStatements(s *sqlite.Schema, version int) (statements []string) {
	do := func(format string, args ...any) { statements = append(statements, fmt.Sprintf(format, args...)) }
	if version == 0 {
		do("%s", strings.TrimSuffix(strings.TrimSpace(dictionaries), ";"))
		for id := 1; id < len(seeds); id++ {
			do("INSERT INTO text VALUES (%d, '%s')", id, seeds[id])
		}
	}
	statements = append(statements, createMetricTables(s)...)
	statistics := slices.Clone(planned)
	for _, t := range tables {
		present := s.Columns[t.Table]
		if present == nil {
			do("%s", ddl(t.Table, t.stored))
		}
		for _, c := range t.stored {
			if present != nil && !slices.Contains(present, c.Name) {
				do("ALTER TABLE %s ADD COLUMN %s", t.Table, c.declaration())
			}
		}
		for _, i := range t.indexes {
			name := t.Table + "_" + i.name
			if s.Indexes[name] != "" && s.Indexes[name] != i.ddl(t.Table) {
				do("DROP INDEX %s", name)
			}
			if s.Indexes[name] != i.ddl(t.Table) {
				do("%s", i.ddl(t.Table))
			}
			delete(s.Indexes, name)
			statistics = append(statistics, sqlite.IndexStatistics{Table: t.Table, Index: name, Rows: i.sizes})
		}
	}
	if s.Columns["pending_deletion"] == nil {
		statements = append(statements, createPendingDeletions)
	}
	if s.Columns["block"] == nil {
		statements = append(statements, createBlocks, rebuildBlocks)
	}
	for name, ddl := range s.Indexes { // indexes that no entity declares
		if !strings.Contains(dictionaries, ddl+";") {
			do("DROP INDEX %s", name)
		}
	}
	statements = append(statements, s.ReplaceStatistics(statistics)...)
	if version != Format {
		statements = append(statements, sqlite.SetVersion(Format))
	}
	return statements
}
