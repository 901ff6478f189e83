//go:build integration

package readmodel_test

import (
	"crypto/rand"
	"fmt"
	"reflect"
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

// awkwardText has bytes that PostgreSQL refuses, and is too long for a B-tree even if it is compressed.
var awkwardText = func() string {
	text := "a\x00\x01\\'?\xffä"
	for len(text) < 10_000 {
		text += rand.Text()
	}
	return text
}()

// awkwardRecords returns one record for each entity table, with awkwardText in every text field and 7 in every number.
func awkwardRecords() []record.Record {
	records := []record.Record{
		new(record.ProcessDefinition), new(record.Resource), new(record.Form), new(record.DecisionRequirements),
		new(record.DecisionDefinition), new(record.ProcessInstance), new(record.ElementInstance), new(record.Variable),
		new(record.Job), new(record.UserTask), new(record.Incident), new(record.MessageSubscription),
		new(record.Correlation), new(record.DecisionInstance), new(record.Audit), new(record.ClusterVariable),
		new(record.BatchOperation), new(record.BatchItem), new(record.AgentDefinition), new(record.AgentInstance),
		new(record.AgentHistoryItem), new(record.WaitState), new(record.Metrics),
	}
	for _, r := range records {
		fill(reflect.ValueOf(r).Elem())
		if task, ok := r.(*record.UserTask); ok {
			task.Key = 9 // labels need unique owners
		}
	}
	return append(records, // for the partial indexes
		&record.Job{Key: 8, State: "CREATED", Type: awkwardText},
		&record.UserTask{Key: 8, State: "CREATED", Assignee: awkwardText},
		&record.MessageSubscription{Key: 8, State: "CREATED", MessageName: awkwardText},
		&record.Deletion{Of: record.KindProcessDefinition, Key: 7})
}

func fill(v reflect.Value) {
	switch {
	case !v.CanSet():
	case v.CanInt():
		v.SetInt(7)
	case v.Kind() == reflect.String:
		v.SetString(awkwardText)
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i))
		}
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		v.SetBytes([]byte(awkwardText))
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0))
	}
}

func TestAwkwardTextCanBeSearched(t *testing.T) {
	n := connect(t, readmodeltest.URL(t), 1)
	n.write(1, 1, awkwardRecords()...)
	byVariable := where("variables", search.Exists, true)
	byVariable.Conditions[0].Name = awkwardText
	for i, q := range []search.Query{
		where("businessId", search.Eq, awkwardText), where("businessId", search.Like, "a\x00?\\\\'*"),
		where("businessId", search.Like, "(?i)A?\x01*Ä*"), where("tags", search.Eq, awkwardText),
		where("processDefinitionName", search.Eq, awkwardText), where("tenantId", search.Eq, awkwardText), byVariable,
	} {
		found, err := n.view.ProcessInstances(t.Context(), q)
		if err != nil || found.Total != 1 || found.Items[0].BusinessID != awkwardText {
			t.Errorf("query %d finds %d, %v", i, found.Total, err)
		}
	}
	found, err := n.view.ProcessInstances(t.Context(), where("businessId", search.Eq, awkwardText+"x"))
	if err != nil || found.Total != 0 {
		t.Errorf("a longer text finds %d, %v", found.Total, err)
	}
}

// dump returns the sorted rows of each table in a closed data directory.
func dump(t *testing.T, dir string) map[string][]string {
	n := openNode(t, projection.Options{Dir: dir})
	defer n.Close()
	tables := map[string][]string{"position": {fmt.Sprint(n.Positions())}}
	for _, table := range projection.Tables() {
		var rows []string
		for row, err := range n.DumpTable(t.Context(), table) {
			check(t, err)
			rows = append(rows, fmt.Sprintf("%#v", row))
		}
		slices.Sort(rows)
		tables[table.Name] = rows
	}
	return tables
}

// The same batches must produce the same file if they are written to SQLite, to PostgreSQL, or first to one and then to
// the other.
func TestImportAndExport(t *testing.T) {
	writeFirst := func(n node) {
		n.write(2, 1, slices.Concat(instance(instanceKey(2, 1), definition(1), "ACTIVE"),
			instance(instanceKey(2, 3), definition(1), "COMPLETED"))...)
		_, err := n.UpdateRollups(t.Context())
		check(t, err)
		n.write(1, 1, awkwardRecords()...)
		check(t, n.Close())
	}
	writeSecond := func(n node) {
		n.write(2, 2, instance(instanceKey(2, 1), definition(1), "COMPLETED")...)
		n.write(2, 3, instance(instanceKey(2, 2), definition(2), "ACTIVE")...)
		check(t, n.Close())
	}
	dir, imported, written := t.TempDir(), readmodeltest.URL(t), readmodeltest.URL(t)
	writeFirst(openNode(t, projection.Options{Dir: dir}))
	writeFirst(connect(t, written, 1, 2))
	copied := map[string]int64{}
	importDir := func(tx pgx.Tx) error {
		return readmodel.Import(t.Context(), tx, dir, func(table string, rows int64) { copied[table] = rows })
	}
	check(t, inTransaction(t, imported, importDir))
	if copied["user_task"] != 4 {
		t.Errorf("progress: %v", copied)
	}
	if err := inTransaction(t, imported, importDir); err == nil || !strings.Contains(err.Error(), "already contains") {
		t.Errorf("second import: %v", err)
	}
	writeSecond(openNode(t, projection.Options{Dir: dir}))
	want := dump(t, dir)
	for name, url := range map[string]string{"imported": imported, "written": written} {
		writeSecond(connect(t, url, 2))
		exported := t.TempDir()
		export := func(tx pgx.Tx) error { return readmodel.Export(t.Context(), tx, exported, "cluster-7", nil) }
		check(t, inTransaction(t, url, export))
		if inTransaction(t, url, export) == nil {
			t.Error("an export overwrote a file")
		}
		if summary, err := projection.Inspect(t.Context(), exported); err != nil || summary.Cluster != "cluster-7" {
			t.Errorf("%s: %+v, %v", name, summary, err)
		}
		for table, got := range dump(t, exported) {
			if len(got) == 0 || !slices.Equal(got, want[table]) {
				t.Errorf("%s, table %s:\n got %.200q\nwant %.200q", name, table, got, want[table])
			}
		}
	}
}
