package readmodel

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

const (
	fileName = "read.db"
	// progressInterval is the number of rows between two progress reports.
	progressInterval = 10_000
)

// Import copies the read model of a data directory that is not in use into an empty read model, and analyzes the
// tables. The file is first upgraded to the current format. progress may be nil; it receives the number of rows of a
// table that have been copied so far.
func Import(ctx context.Context, tx pgx.Tx, dir string, progress func(table string, rows int64)) (err error) {
	if _, err := os.Stat(filepath.Join(dir, fileName)); err != nil {
		return fmt.Errorf("import the read model: %w", err)
	}
	var isUsed, isOwner bool
	err = tx.QueryRow(ctx, `SELECT EXISTS (SELECT FROM tutti.process UNION ALL SELECT FROM tutti.position
		WHERE position > 0), pg_has_role(relowner, 'USAGE') FROM pg_class WHERE oid = 'tutti.process'::regclass`,
	).Scan(&isUsed, &isOwner)
	if err != nil {
		return fmt.Errorf("import the read model: %w", err)
	}
	if isUsed {
		return errors.New("the database already contains a read model: import into an empty database")
	}
	store, err := projection.Open(projection.Options{Dir: dir})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	statements := []string{"DELETE FROM tutti.text", "DELETE FROM tutti.position", invalidateDictionary}
	for partition, position := range store.Positions() {
		statements = append(statements, fmt.Sprintf(
			"INSERT INTO tutti.cursor (consumer, partition, position) VALUES ('readmodel', %d, %d)", partition, position))
	}
	if err := execAll(ctx, tx, statements...); err != nil {
		return fmt.Errorf("import the read model's positions: %w", err)
	}
	for _, t := range projection.Tables() {
		rows := convertRows(t, store.DumpTable(ctx, t), escapeText, progress)
		if err := importTable(ctx, tx, t, rows, isOwner); err != nil {
			return fmt.Errorf("import the table %s: %w", t.Name, err)
		}
	}
	return nil
}

// importTable copies rows into a table. Building the indexes afterwards is faster, but only the table's owner may.
func importTable(
	ctx context.Context, tx pgx.Tx, t *projection.TableSchema, rows projection.TableRows, isOwner bool,
) error {
	var before, after []string
	if isOwner {
		for _, i := range indexes(t) {
			before, after = append(before, "DROP INDEX IF EXISTS tutti."+i.Name), append(after, i.create("INDEX"))
		}
	}
	if err := execAll(ctx, tx, before...); err != nil {
		return err
	}
	next, stop := iter.Pull2(rows)
	defer stop()
	copied, err := tx.CopyFrom(ctx, pgx.Identifier{"tutti", t.Name}, t.ColumnNames(),
		pgx.CopyFromFunc(func() ([]any, error) {
			row, err, _ := next()
			return row, err
		}))
	if err != nil {
		return err
	}
	if isOwner && copied > 0 {
		after = append(after, "ANALYZE tutti."+t.Name)
	}
	return execAll(ctx, tx, after...)
}

// Export writes the read model to a new file in an existing directory. The transaction must be REPEATABLE READ.
// progress is called as in Import.
func Export(
	ctx context.Context, tx pgx.Tx, dir, clusterID string, progress func(table string, rows int64),
) (err error) {
	file := filepath.Join(dir, fileName)
	if _, err := os.Stat(file); err == nil {
		return fmt.Errorf("%s already exists: export into an empty directory", file)
	}
	store, err := projection.Open(projection.Options{Dir: dir, Cluster: clusterID})
	if err != nil {
		return err
	}
	defer func() {
		if err = errors.Join(err, store.Close()); err != nil {
			err = errors.Join(err, os.Remove(file))
		}
	}()
	for _, t := range projection.Tables() {
		// LoadTable merges the shards of a row.
		rows := selectRows(ctx, tx, "SELECT "+strings.Join(t.ColumnNames(), ", ")+" FROM tutti."+t.Name)
		if err := store.LoadTable(ctx, t, convertRows(t, rows, unescapeText, progress)); err != nil {
			return fmt.Errorf("export the table %s: %w", t.Name, err)
		}
	}
	positions := projection.Positions{}
	for row, err := range selectRows(ctx, tx, "SELECT partition, position FROM tutti.position") {
		if err != nil {
			return fmt.Errorf("export the read model's positions: %w", err)
		}
		positions[row[0].(int32)] = row[1].(int64)
	}
	return store.LoadPositions(ctx, positions)
}

func selectRows(ctx context.Context, tx pgx.Tx, query string) projection.TableRows {
	return func(yield func([]any, error) bool) {
		rows, _ := tx.Query(ctx, query) // rows.Err returns the error too
		defer rows.Close()
		for rows.Next() {
			if !yield(rows.Values()) {
				return
			}
		}
		if err := rows.Err(); err != nil {
			yield(nil, err)
		}
	}
}

// convertRows applies convert to all strings and reports the progress.
func convertRows(
	t *projection.TableSchema, rows projection.TableRows, convert func(string) string, progress func(string, int64),
) projection.TableRows {
	if progress == nil {
		progress = func(string, int64) {}
	}
	return func(yield func([]any, error) bool) {
		var count int64
		for row, err := range rows {
			for i, value := range row {
				if text, ok := value.(string); ok {
					row[i] = convert(text)
				}
			}
			if !yield(row, err) {
				return
			}
			if count++; count%progressInterval == 0 {
				progress(t.Name, count)
			}
		}
		progress(t.Name, count)
	}
}
