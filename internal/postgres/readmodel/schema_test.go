//go:build integration

package readmodel_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

func TestSchemaAddsWhatIsMissing(t *testing.T) {
	url := readmodeltest.URL(t)
	n := connect(t, url, 2)
	n.write(2, 1, instance(instanceKey(2, 1), definition(1), "ACTIVE")...)
	queryText(t, url, "DROP TABLE tutti.audit; ALTER TABLE tutti.user_task DROP priority CASCADE")
	queryText(t, url, strings.Join(readmodel.Schema(), ";"))
	n.write(2, 2, &record.Audit{Key: 1})
	if found, err := n.view.UserTasks(t.Context(), where("priority", search.Eq, 0)); err != nil || found.Total != 1 {
		t.Errorf("%d tasks, %v", found.Total, err)
	}
}

func TestPurgeRestoresTheInitialState(t *testing.T) {
	url := readmodeltest.URL(t)
	queryText(t, url, "INSERT INTO tutti.cursor VALUES ('exporter', 1, 5)")
	countAll := "SELECT sum(position) FROM tutti.cursor"
	for _, table := range projection.Tables() {
		countAll += " UNION ALL SELECT count(*) FROM tutti." + table.Name
	}
	want := queryText(t, url, countAll)
	connect(t, url, 1).write(1, 1, awkwardRecords()...)
	check(t, inTransaction(t, url, func(tx pgx.Tx) error { return readmodel.Purge(t.Context(), tx) }))
	if got := queryText(t, url, countAll); got != want {
		t.Errorf("row counts\n got %s\nwant %s", got, want)
	}
	n := connect(t, url, 1)
	n.write(1, 1, instance(instanceKey(1, 1), definition(1), "ACTIVE")...)
	n.expectInstances("ACTIVE", 1)
}

func TestReportingViewsMatchTheGuide(t *testing.T) {
	guide, err := os.ReadFile("../../../docs/guides/sql-reporting.md")
	check(t, err)
	url, d := readmodeltest.URL(t), definition(1)
	connect(t, url, 1).write(1, 1, slices.Concat(instance(10, d, "COMPLETED"), instance(20, d, "COMPLETED"),
		instance(30, d, "ACTIVE"))...)

	views := queryText(t, url, `SELECT table_name, string_agg(column_name, ', ' ORDER BY ordinal_position)
		FROM information_schema.columns WHERE table_schema = 'tutti_reporting' GROUP BY 1`)
	asTableRow := strings.NewReplacer("|", "` | ",
		"tenant_id, process_definition_id, process_definition_key, process_definition_version", "*definition*")
	for view := range strings.SplitSeq(views, "; ") {
		if row := "| `" + asTableRow.Replace(view) + " |"; !strings.Contains(string(guide), row) {
			t.Errorf("the guide lacks %s", row)
		}
	}

	blocks := regexp.MustCompile("(?s)```sql\n(.*?)```").FindAllStringSubmatch(string(guide), -1)
	asReporter := "BEGIN; " + blocks[3][1] + "SET LOCAL ROLE reporting; SET LOCAL timezone = 'UTC'; " // never committed
	for query, want := range map[string]string{
		blocks[0][1]: "p1|2026-01-01|2|00:00:01.5",
		blocks[1][1]: "sales|1",
		blocks[2][1]: "ACTIVE|21; COMPLETED|42",
		"SELECT * FROM tutti_reporting.process_instances WHERE ended_at IS NULL": "30|t1|p1|2251799813685249|1||30||{}|" +
			"ACTIVE|f|2026-01-01 00:00:00.123+00|",
		"SELECT has_schema_privilege('tutti', 'USAGE')": "f",
	} {
		if got := queryText(t, url, asReporter+query); got != want {
			t.Errorf("%s\n got %s\nwant %s", query, got, want)
		}
	}
}
