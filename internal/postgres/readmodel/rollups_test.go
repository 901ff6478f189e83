//go:build integration

package readmodel_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"
	"github.com/tutti-io/tutti/internal/readmodel/analytics"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

func TestEachNodeUpdatesTheRollupsOfItsPartitions(t *testing.T) {
	url := readmodeltest.URL(t)
	nodes := []node{connect(t, url, 1), connect(t, url, 2)}
	nodes[0].write(1, 1, instance(instanceKey(1, 1), definition(1), "COMPLETED")...)
	nodes[1].write(2, 1, instance(instanceKey(2, 1), definition(1), "COMPLETED")...)
	// This is how a database from before the rollups is upgraded.
	queryText(t, url, "DROP TABLE tutti.analytics_rollup, tutti.stale_rollup;"+strings.Join(readmodel.Schema(), ";"))
	for i, wantStale := range []string{"1", "0"} {
		_, err := nodes[i].UpdateRollups(t.Context())
		check(t, err)
		report, err := nodes[i].view.Statistics().Analyze(t.Context(), "p1", search.Query{},
			analytics.Options{Bounds: []int64{0, 1 << 50}})
		check(t, err)
		stale := queryText(t, url, "SELECT count(*) FROM tutti.stale_rollup")
		if stale != wantStale || report.Completed.Count != 2 {
			t.Errorf("node %d: %s stale rollups, %d completed instances", i, stale, report.Completed.Count)
		}
	}
}

func TestUpgradeLabelsTheFormerProcessesOfInstances(t *testing.T) {
	url := readmodeltest.URL(t)
	connect(t, url, 1).write(1, 1, append(instance(instanceKey(1, 1), definition(1), "ACTIVE"),
		&record.Job{Key: instanceKey(1, 2), ProcessInstance: instanceKey(1, 1), DefinitionID: "former"})...)
	queryText(t, url, "ALTER TABLE tutti.block ADD COLUMN migrated bigint DEFAULT 1;"+strings.Join(readmodel.Schema(), ";"))
	if n := queryText(t, url, fmt.Sprint("SELECT count(*) FROM tutti.label WHERE kind = ", projection.LabelFormerProcess)); n != "1" {
		t.Errorf("%s labels, want 1", n)
	}
}
