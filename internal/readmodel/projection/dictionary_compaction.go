package projection

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// stringCompactionThreshold is the number of interned strings at which Open looks for unused ones. Tests lower it.
var stringCompactionThreshold = 10_000

// compactStrings deletes the unused interned strings if they are the majority, and renumbers the rest without gaps.
// Otherwise a model that computes a job type per instance would make the dictionary grow forever.
func compactStrings(ctx context.Context, conn *sql.Conn) error {
	var all, used int
	if err := conn.QueryRowContext(ctx, "SELECT count(*) FROM text").Scan(&all); err != nil ||
		all < stringCompactionThreshold {
		return err
	}
	collect := []string{"CREATE TEMP TABLE kept (old INTEGER PRIMARY KEY, new INTEGER)"}
	renumber := []string{fmt.Sprintf("UPDATE kept SET new = n.new FROM (SELECT old, row_number() OVER (ORDER BY old) + "+
		"%d AS new FROM kept) n WHERE n.old = kept.old",
		FirstUnseededText-1)}
	for _, t := range tables {
		for _, c := range t.stored {
			if c.Kind == KindInterned {
				collect = append(collect, sqlite.InsertIfAbsent("kept",
					fmt.Sprintf("SELECT DISTINCT %s, 0 FROM %s WHERE %[1]s >= %[3]d", c.Name, t.Table, FirstUnseededText)))
				renumber = append(renumber, fmt.Sprintf(
					"UPDATE %s SET %s = (SELECT new FROM kept WHERE old = %[2]s) WHERE %[2]s >= %d",
					t.Table, c.Name, FirstUnseededText))
			}
		}
	}
	renumber = append(renumber, fmt.Sprintf("DELETE FROM text WHERE id >= %d AND id NOT IN (SELECT old FROM kept)",
		FirstUnseededText),
		fmt.Sprintf("UPDATE text SET id = (SELECT new FROM kept WHERE old = id) WHERE id >= %d", FirstUnseededText))
	err := sqlite.ExecAtomically(ctx, conn, collect)
	if err == nil {
		err = conn.QueryRowContext(ctx, "SELECT count(*) FROM kept").Scan(&used)
	}
	if err == nil && used < all/2 {
		err = sqlite.ExecAtomically(ctx, conn, renumber)
	}
	if _, dropped := conn.ExecContext(ctx, "DROP TABLE IF EXISTS kept"); err == nil {
		err = dropped
	}
	if err != nil {
		return fmt.Errorf("delete unused interned strings: %w", err)
	}
	return nil
}
