package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// ReadVersion returns the schema version, which is 0 in a new database.
func ReadVersion(ctx context.Context, db Querier) (version int, err error) {
	err = db.QueryRowContext(ctx, "PRAGMA user_version").Scan(&version)
	return version, err
}

// SetVersion returns the statement that stores the schema version.
func SetVersion(version int) string { return fmt.Sprintf("PRAGMA user_version = %d", version) }

// CheckSchema rejects a database with a view or trigger, whose statements would run as part of Tutti's own. IsCorrupt
// is true for the error.
func CheckSchema(ctx context.Context, db Querier) error {
	var kind, name string
	err := db.QueryRowContext(ctx, "SELECT type, name FROM sqlite_schema WHERE type NOT IN ('table', 'index')").
		Scan(&kind, &name)
	switch {
	case errors.Is(err, sql.ErrNoRows):
		return nil
	case err != nil:
		return err
	}
	return fmt.Errorf("%w: expected only tables and indexes, found the %s %q", errCheckFailed, kind, name)
}

// DropIndex returns the statement that drops an index. The name may come from an untrusted file.
func DropIndex(name string) string { return `DROP INDEX "` + strings.ReplaceAll(name, `"`, `""`) + `"` }

// Schema describes the tables and indexes that exist in a database.
type Schema struct {
	Columns    map[string][]string // column names by table
	Indexes    map[string]string   // CREATE INDEX statements by index name
	statistics map[string]string   // rows of sqlite_stat1 by index name
}

// ReadSchema checks and reads the database's catalog.
func ReadSchema(ctx context.Context, conn *sql.Conn) (*Schema, error) {
	if err := CheckSchema(ctx, conn); err != nil {
		return nil, err
	}
	s := &Schema{map[string][]string{}, map[string]string{}, map[string]string{}}
	err := forEachPair(ctx, conn, `SELECT t.name, c.name FROM sqlite_schema t CROSS JOIN pragma_table_info(t.name) c
		WHERE t.type = 'table' ORDER BY t.name, c.cid`,
		func(table, column string) { s.Columns[table] = append(s.Columns[table], column) })
	if err == nil {
		err = forEachPair(ctx, conn, "SELECT name, sql FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL",
			func(index, ddl string) { s.Indexes[index] = ddl })
	}
	if err == nil && s.Columns["sqlite_stat1"] != nil {
		err = forEachPair(ctx, conn, "SELECT idx, stat FROM sqlite_stat1 WHERE idx IS NOT NULL",
			func(index, stat string) { s.statistics[index] = stat })
	}
	return s, err
}

func forEachPair(ctx context.Context, conn *sql.Conn, query string, visit func(key, value string)) error {
	rows, err := conn.QueryContext(ctx, query)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		var key, value string
		if err := rows.Scan(&key, &value); err != nil {
			return err
		}
		visit(key, value)
	}
	return rows.Err()
}

// IndexStatistics is the query planner's estimate of the size and selectivity of an index.
type IndexStatistics struct {
	Table, Index string
	// Rows is the number of rows in the index, then the number that share the first column, the first two, and so on.
	Rows []int
}

func (s IndexStatistics) stat() string { return strings.Trim(fmt.Sprint(s.Rows), "[]") }

// UniqueIndexName returns the name of the index that implements the first UNIQUE constraint of a table.
func UniqueIndexName(table string) string { return "sqlite_autoindex_" + table + "_1" }

// ReplaceStatistics returns the statements that replace the planner statistics, or nil if they are up to date.
func (s *Schema) ReplaceStatistics(want []IndexStatistics) []string {
	differs := func(w IndexStatistics) bool { return s.statistics[w.Index] != w.stat() }
	if len(s.statistics) == len(want) && !slices.ContainsFunc(want, differs) {
		return nil
	}
	statements := []string{"ANALYZE sqlite_schema", "DELETE FROM sqlite_stat1"} // ANALYZE creates sqlite_stat1
	for _, w := range want {
		statements = append(statements,
			fmt.Sprintf("INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES ('%s', '%s', '%s')", w.Table, w.Index, w.stat()))
	}
	return statements
}

// ExecAtomically runs statements without parameters in one transaction.
func ExecAtomically(ctx context.Context, conn *sql.Conn, statements []string) error {
	if len(statements) == 0 {
		return nil
	}
	_, err := conn.ExecContext(ctx, BeginWrite+";\n"+strings.Join(statements, ";\n")+";\nCOMMIT")
	if err != nil {
		_, _ = conn.ExecContext(ctx, "ROLLBACK") // fails if SQLite has already rolled back
	}
	return err
}
