// Package servertest opens the cluster of a gateway's tests in the mode that package clustertest selects.
package servertest

import (
	"context"
	"testing"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/clustertest"
)

// Open replaces tutti.Open.
func Open(t testing.TB, o tutti.Options) (node *tutti.Cluster, err error) {
	t.Helper()
	if !clustertest.UsesDatabase() {
		return tutti.Open(o)
	}
	url, address := clustertest.URL(t, o.Data), o.Address
	for _, o.Address = range []string{"", address} {
		o.Data, o.Partitions = t.TempDir(), max(o.Partitions, 1)
		o.Database = &tutti.DatabaseOptions{DatabaseOptions: *clustertest.Database(t, url)}
		if node, err = tutti.Open(o); err != nil {
			return nil, err
		}
		closeNode := node.Close
		t.Cleanup(func() { _ = closeNode(context.Background()) })
	}
	return node, nil
}
