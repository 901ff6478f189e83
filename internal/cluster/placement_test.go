package cluster

import (
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster/database"
)

func TestPlanLeaders(t *testing.T) {
	for name, c := range map[string]struct {
		nodes         []int64 // negative for a draining node
		leaders, want []int64
		lastPinnedTo  int64
	}{
		"a new cluster":           {nodes: []int64{1, 2}, leaders: []int64{0, 0, 0, 0}, want: []int64{2, 1, 2, 1}},
		"a node joins":            {nodes: []int64{1, 2}, leaders: []int64{1, 1, 1, 1, 1}, want: []int64{1, 2, 2, 1, 1}},
		"a difference of one":     {nodes: []int64{1, 2}, leaders: []int64{1, 1, 1, 2}, want: []int64{1, 1, 1, 2}},
		"a node has failed":       {nodes: []int64{1, 3}, leaders: []int64{1, 1, 0, 0, 3}, want: []int64{1, 1, 3, 1, 3}},
		"a node drains":           {nodes: []int64{-1, 2}, leaders: []int64{1, 1, 2}, want: []int64{2, 2, 2}},
		"all nodes drain":         {nodes: []int64{-1, -2}, leaders: []int64{0, 1, 1}, want: []int64{2, 1, 1}},
		"a pin stops balancing":   {[]int64{1, 2}, []int64{1, 1, 2}, []int64{1, 1, 1}, 1},
		"a pin on a leaving node": {[]int64{-1, 2}, []int64{2, 2, 2}, []int64{2, 2, 2}, 1},
	} {
		m := &database.Membership{}
		for _, id := range c.nodes {
			m.Nodes = append(m.Nodes, database.Node{ID: max(id, -id), IsDraining: id < 0})
		}
		for _, id := range c.leaders {
			m.Leases = append(m.Leases, database.Lease{Node: id})
		}
		m.Leases[len(m.Leases)-1].PinnedNode = c.lastPinnedTo
		if got := planLeaders(m); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
