package projection

import (
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"slices"
	"strings"
)

// Format is the version of the schema that this program writes, in the file's user_version. Version 0 is an empty file. It grows only where the lists of columns and indexes
// cannot say what is different, and so that an older program refuses the file.
const Format = 5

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
CREATE TABLE label (kind INTEGER NOT NULL, value TEXT NOT NULL, owner INTEGER NOT NULL, PRIMARY KEY (kind, value, owner)) WITHOUT ROWID;
CREATE INDEX label_owner ON label (owner, kind);
`

// planned are the sizes of the dictionaries, as index.go has them for the other tables: table, index, sizes.
const planned = `label label 100000 50000 100 1
label label_owner 100000 3 2
definition definition_process 200 3
element element_id 4000 10
text sqlite_autoindex_text_1 500 1
definition sqlite_autoindex_definition_1 200 1
element sqlite_autoindex_element_1 4000 20 1`

// migrate brings the file to this version's schema, or refuses it.
func migrate(ctx context.Context, conn *sql.Conn, file string, log *slog.Logger) error {
	var version int
	if err := conn.QueryRowContext(ctx, "PRAGMA user_version").Scan(&version); err != nil {
		return fmt.Errorf("read model %s: cannot read its version: %w", file, err)
	}
	if version > Format {
		return fmt.Errorf("read model %s has schema version %d, but this program knows versions up to %d: "+
			"open the data folder with the newer program that wrote it", file, version, Format)
	}
	found, err := look(ctx, conn)
	if err == nil && version > 0 && version < typedSince {
		err = run(ctx, conn, "PRAGMA writable_schema = ON", found.retype(), "PRAGMA writable_schema = RESET")
	}
	if err == nil && version > 0 && version < belongingSince {
		err = run(ctx, conn, "", append(found.belong(), fmt.Sprintf("PRAGMA user_version = %d", belongingSince)), "")
	}
	if err == nil {
		changes := found.grow(version)
		if version > 0 && len(changes) > 0 {
			log.Info("The read model gets the columns and indexes of this version. With millions of instances that can take minutes.", "file", file)
		}
		err = run(ctx, conn, "", changes, "")
	}
	if err != nil {
		return fmt.Errorf("cannot bring the read model %s to schema version %d: %w", file, Format, err)
	}
	return nil
}

// run runs statements in one transaction, if there are any, and something before and after it.
func run(ctx context.Context, conn *sql.Conn, before string, statements []string, after string) error {
	if len(statements) == 0 {
		return nil
	}
	_, err := conn.ExecContext(ctx, before+";BEGIN IMMEDIATE;\n"+strings.Join(statements, ";\n")+";\nCOMMIT;"+after)
	if err != nil {
		_, _ = conn.ExecContext(ctx, "ROLLBACK;"+after)
	}
	return err
}

// schema is what a file has: the columns of each table, the statement of each index, and for each index what the planner is
// told of it.
type schema struct {
	columns map[string][]string
	indexes map[string]string
	sizes   map[string]string
}

func look(ctx context.Context, conn *sql.Conn) (found schema, err error) {
	found = schema{map[string][]string{}, map[string]string{}, map[string]string{}}
	read := func(query string, use func(a, b string)) {
		if err != nil {
			return
		}
		err = each(ctx, conn, query, func(rows *sql.Rows) error {
			var a, b string
			err := rows.Scan(&a, &b)
			use(a, b)
			return err
		})
	}
	read("SELECT t.name, c.name FROM sqlite_schema t CROSS JOIN pragma_table_info(t.name) c WHERE t.type = 'table' ORDER BY t.name, c.cid",
		func(table, column string) { found.columns[table] = append(found.columns[table], column) })
	read("SELECT name, sql FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL", func(name, ddl string) { found.indexes[name] = ddl })
	if found.columns["sqlite_stat1"] != nil {
		read("SELECT idx, tbl || ' ' || idx || ' ' || stat FROM sqlite_stat1 WHERE idx IS NOT NULL", func(index, sizes string) { found.sizes[index] = sizes })
	}
	return found, err
}

// grow makes what the lists of columns and indexes have and the file has not, and drops indexes that are in no list. A column
// that no list has any more stays, empty in new rows.
func (s *schema) grow(version int) (statements []string) {
	do := func(format string, args ...any) { statements = append(statements, fmt.Sprintf(format, args...)) }
	if version == 0 {
		do("%s", strings.TrimSuffix(strings.TrimSpace(dictionaries), ";"))
		for id := 1; id < len(seeds); id++ {
			do("INSERT INTO text VALUES (%d, '%s')", id, seeds[id])
		}
	}
	statements = append(statements, s.growMetrics()...)
	sizes := strings.Split(planned, "\n")
	for _, t := range tables {
		present := s.columns[t.Table]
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
			if s.indexes[name] != "" && s.indexes[name] != i.ddl(t.Table) {
				do("DROP INDEX %s", name)
			}
			if s.indexes[name] != i.ddl(t.Table) {
				do("%s", i.ddl(t.Table))
			}
			delete(s.indexes, name)
			sizes = append(sizes, t.Table+" "+name+" "+i.statistics())
		}
	}
	if s.columns["pending_deletion"] == nil {
		statements = append(statements, createPendingDeletions)
	}
	if s.columns["block"] == nil {
		statements = append(statements, createBlocks, rebuildBlocks)
	}
	for name, ddl := range s.indexes { // those that are left
		if !strings.Contains(dictionaries, ddl+";") {
			do("DROP INDEX %s", name)
		}
	}
	if len(s.sizes) != len(sizes) || slices.ContainsFunc(sizes, func(size string) bool { return s.sizes[strings.Fields(size)[1]] != size }) {
		do("ANALYZE sqlite_schema") // makes the table of sizes
		do("DELETE FROM sqlite_stat1")
		for _, size := range sizes {
			words := strings.SplitN(size, " ", 3)
			do("INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES ('%s', '%s', '%s')", words[0], words[1], words[2])
		}
	}
	if version != Format {
		do("PRAGMA user_version = %d", Format)
	}
	return statements
}
