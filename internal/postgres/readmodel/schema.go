package readmodel

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Schema returns the statements that create the read model or add what it lacks. They can be run repeatedly,
// and lock only what they change. They add no secondary indexes to tables with rows, because that would block the
// writers.
func Schema() []string {
	statements := []string{createSchema("tutti")}
	for _, t := range projection.Tables() {
		statements = append(statements, createTable(t)...)
		for _, i := range indexes(t) {
			statements = append(statements, i.CreateIfTableIsEmpty())
		}
	}
	return slices.Concat(statements, cursorSchema, dictionarySchema, []string{createValueView(), createObjectEntries},
		reportingSchema(), []string{createJobTypeStatistics, projection.MarkMissingRollups("tutti."),
			labelEarlierMigrations})
}

// labelEarlierMigrations upgrades a database of schema version 3, which marked the blocks with migrated instances.
var labelEarlierMigrations = onlyIf("NOT ("+lacksColumns("block", []string{"migrated"})+")",
	projection.LabelFormerProcesses("tutti.",
		fmt.Sprintf("p.key >> %d IN (SELECT id FROM tutti.block WHERE migrated = 1)", projection.BlockBits)))

// createSchema is CREATE SCHEMA IF NOT EXISTS, but needs no privilege on the database if the schema exists.
func createSchema(name string) string {
	return onlyIf("to_regnamespace('"+name+"') IS NULL", "CREATE SCHEMA "+name)
}

// Purge deletes all rows, the dictionary and the cursors. It waits for the current transactions of all stores, which
// must be reopened afterwards.
func Purge(ctx context.Context, tx pgx.Tx) error {
	var names []string
	for _, t := range projection.Tables() {
		names = append(names, "tutti."+t.Name)
	}
	err := execAll(ctx, tx,
		"SELECT pg_advisory_xact_lock("+writerLock+"), pg_advisory_xact_lock("+readerLock+")",
		"TRUNCATE "+strings.Join(names, ", "),
		"DELETE FROM tutti.position", insertSeeds, invalidateDictionary)
	if err != nil {
		return fmt.Errorf("purge the read model: %w", err)
	}
	return nil
}

func execAll(ctx context.Context, tx pgx.Tx, statements ...string) error {
	return tx.Conn().PgConn().Exec(ctx, strings.Join(statements, ";\n")).Close()
}

// Storage parameters. Free space lets frequent updates stay on their page. PostgreSQL's default thresholds would let a
// large table collect millions of dead entries in its small partial indexes.
const (
	frequentlyUpdated = "fillfactor = 50, autovacuum_vacuum_scale_factor = 0.05"
	mostlyInserted    = "autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_insert_scale_factor = 0.05, " +
		"autovacuum_analyze_scale_factor = 0.05"
)

// createTable returns the statements that create a table with its key, and then add the missing columns.
func createTable(t *projection.TableSchema) []string {
	var key, added []string
	for i, c := range t.Columns {
		declaration := c.Name + " " + columnTypes[c.Type].ddl
		if c.DefaultsToZero {
			declaration += " DEFAULT 0"
		}
		if i < t.KeyLength {
			key = append(key, declaration+" NOT NULL")
		} else {
			added = append(added, "\n  ADD COLUMN IF NOT EXISTS "+declaration)
		}
	}
	name, storage := "tutti."+t.Name, mostlyInserted
	if t.IsSharded {
		key, storage = append(key, "shard bigint NOT NULL DEFAULT 0"), frequentlyUpdated
	}
	var rest []string
	if slices.ContainsFunc(t.Columns[:t.KeyLength], isText) {
		rest = append(rest, onlyIf(isMissing(t.Name+"_key"),
			fmt.Sprintf("CREATE UNIQUE INDEX %s_key ON %s (%s)", t.Name, name, uniqueKey(t)),
			"ALTER TABLE "+name+" REPLICA IDENTITY FULL")) // or a publication of all tables would make deletions fail
	} else {
		key = append(key, "PRIMARY KEY ("+uniqueKey(t)+")")
	}
	if added != nil {
		rest = append(rest, onlyIf(lacksColumns(t.Name, t.ColumnNames()), "ALTER TABLE "+name+strings.Join(added, ",")))
	}
	create := fmt.Sprintf("CREATE TABLE IF NOT EXISTS %s (%s)\n  WITH (%s)", name, strings.Join(key, ", "), storage)
	return append([]string{create}, rest...)
}

func isText(c projection.ColumnSchema) bool { return c.Type == projection.Text }

// uniqueKey returns the columns of a table's unique index. Text is hashed, because a B-tree entry is limited to 2,704
// bytes.
func uniqueKey(t *projection.TableSchema) string {
	var plain, hashed []string
	for _, c := range t.Columns[:t.KeyLength] {
		if isText(c) {
			hashed = append(hashed, `sha256(decode(replace(`+c.Name+`, E'\\', E'\\\\'), 'escape'))`)
		} else {
			plain = append(plain, c.Name)
		}
	}
	if t.IsSharded {
		plain = append(plain, "shard")
	}
	return strings.Join(append(plain, hashed...), ", ")
}

// indexes adapts a table's secondary indexes to PostgreSQL.
func indexes(t *projection.TableSchema) (all []Index) {
	for _, i := range t.Indexes {
		var only projection.ColumnSchema
		if at := slices.Index(t.ColumnNames(), i.Columns); at >= 0 {
			only = t.Columns[at]
		}
		definition := "(" + i.Columns + ")"
		switch {
		case i.Name == valueIndex:
			i.Where = hasShortName
			all = append(all, Index{"variable_long_name", t.Name, "(key) WHERE NOT " + hasShortName},
				Index{"variable_bucket", t.Name, "(bucket)"})
		case isText(only):
			definition = "USING spgist " + definition // a radix tree, which accepts values of any length
		case i.Where != "":
			definition = "(" + i.Columns + ", key)" // as in SQLite, equal entries are in the default sort order
		case only.IsOptionalTime:
			definition = "(" + i.Columns + " DESC NULLS LAST)"
		}
		if i.Where != "" {
			definition += " WHERE " + i.Where
		}
		all = append(all, Index{i.Name, t.Name, translate(definition)})
	}
	return all
}

// createJobTypeStatistics is needed because the planner ignores the statistics of expressions in partial indexes.
var createJobTypeStatistics = onlyIf(
	"NOT EXISTS (SELECT FROM pg_statistic_ext WHERE stxrelid = 'tutti.job'::regclass AND stxname = 'job_type')",
	translate("CREATE STATISTICS tutti.job_type ON ("+sqlite.IndexedText("job_type")+") FROM tutti.job"))

// The view variable_by_value reads variables through their value index; see projection.Variables. It lists the buckets,
// because PostgreSQL before version 18 has no skip scan, and adds the variables whose names do not fit into the index.
const (
	valueIndex   = "variable_value"
	hasShortName = "coalesce(octet_length(name), 0) <= 2000"
)

// createValueView lists the table's columns in a comment, so that a new column changes the view's checksum.
func createValueView() string {
	tables := projection.Tables()
	variables := tables[slices.IndexFunc(tables, func(t *projection.TableSchema) bool { return t.Name == "variable" })]
	return createView("tutti.variable_by_value", "-- "+strings.Join(variables.ColumnNames(), ", ")+`
  SELECT * FROM tutti.variable WHERE `+hasShortName+` AND bucket = ANY (ARRAY(
    SELECT generate_series(min(bucket), max(bucket)) FROM tutti.variable))
  UNION ALL SELECT * FROM tutti.variable WHERE NOT `+hasShortName)
}

// createObjectEntries implements sqlite.ObjectTable. The replacements apply escapeText to JSON escape sequences.
const createObjectEntries = `CREATE OR REPLACE FUNCTION tutti.object_entries(object text)
RETURNS TABLE (key text, string text, number numeric) LANGUAGE sql IMMUTABLE AS $$
  SELECT key, CASE json_typeof(value) WHEN 'string' THEN value #>> '{}' END,
    CASE json_typeof(value) WHEN 'number' THEN (value #>> '{}')::numeric END
  FROM json_each(replace(replace(replace(nullif(object, ''),
    E'\\\\', E'\\u005c'), E'\\u0001', E'\\u0001\\u0002'), E'\\u0000', E'\\u0001\\u0001')::json)
$$`

// cursorSchema stores the positions. A missing row means position 0.
var cursorSchema = []string{
	`CREATE TABLE IF NOT EXISTS tutti.cursor (consumer text, partition int, position bigint NOT NULL,
  PRIMARY KEY (consumer, partition)) WITH (` + frequentlyUpdated + ")",
	createView("tutti.position", "SELECT partition, position FROM tutti.cursor WHERE consumer = 'readmodel'"),
	`CREATE OR REPLACE FUNCTION tutti.move_read_model_cursors(partitions bigint[], expected bigint[], targets bigint[])
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  FOR i IN 1..cardinality(partitions) LOOP
    IF expected[i] = 0 THEN
      INSERT INTO tutti.cursor (consumer, partition, position) VALUES ('readmodel', partitions[i], 0)
      ON CONFLICT DO NOTHING;
    END IF;
    UPDATE tutti.position SET position = targets[i] WHERE partition = partitions[i] AND position = expected[i];
    IF NOT FOUND THEN
      RAISE serialization_failure USING MESSAGE =
        format('the read model of partition %s is no longer at position %s', partitions[i], expected[i]);
    END IF;
  END LOOP;
END $$`,
}

var insertSeeds = "INSERT INTO tutti.text (id, value) " + projection.SeedRows() + " ON CONFLICT DO NOTHING"

const invalidateDictionary = "UPDATE tutti.dictionary SET version = version + 1, amendments = amendments + 1"

// dictionarySchema tracks changes of the dictionary; see projection.Backend.
var dictionarySchema = []string{
	`CREATE TABLE IF NOT EXISTS tutti.dictionary (id int PRIMARY KEY CHECK (id = 1),
  version bigint NOT NULL, amendments bigint NOT NULL)`,
	"INSERT INTO tutti.dictionary VALUES (1, 1, 0) ON CONFLICT DO NOTHING",
	insertSeeds,
}
