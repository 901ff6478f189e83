//go:build integration

package readmodel_test

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"
	"github.com/tutti-io/tutti/internal/readmodel/analytics"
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
