package readmodel

import (
	"crypto/sha256"
	"fmt"
	"strings"
)

// PostgreSQL locks a table before it evaluates IF NOT EXISTS, and a view before it replaces the definition. A migration
// would then wait for backups and reports, and block the nodes meanwhile. These functions check the catalog first.

// onlyIf returns a statement that runs other statements if a condition is true.
func onlyIf(condition string, statements ...string) string {
	return fmt.Sprintf("DO $$ BEGIN IF %s THEN\n  %s;\nEND IF; END $$", condition, strings.Join(statements, ";\n  "))
}

// isMissing returns the condition that a table or index of the schema tutti does not exist.
func isMissing(name string) string { return "to_regclass('tutti." + name + "') IS NULL" }

// lacksColumns returns the condition that a table of the schema tutti lacks at least one of the columns.
func lacksColumns(table string, columns []string) string {
	return fmt.Sprintf("NOT '{%s}' <@ ARRAY(\n  SELECT attname FROM pg_attribute WHERE attrelid = 'tutti.%s'::regclass)",
		strings.Join(columns, ","), table)
}

// createView returns the statement that creates or replaces a view, unless the view's comment shows the same query.
func createView(name, query string) string {
	comment := fmt.Sprintf("'Maintained by Tutti. Checksum: %.8x'", sha256.Sum256([]byte(query)))
	return onlyIf(fmt.Sprintf("obj_description(to_regclass('%s'), 'pg_class') IS DISTINCT FROM %s", name, comment),
		"CREATE OR REPLACE VIEW "+name+" AS "+query, "COMMENT ON VIEW "+name+" IS "+comment)
}
