//go:build integration

package servercmd

import (
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/postgres/pgtest"
)

func TestClusterCommandTransfersLeadership(t *testing.T) {
	database, servers := pgtest.URL(t), make([]*server, 2)
	for i := range servers {
		servers[i], _ = startTestServer(t, func(c *config.Config) {
			c.Database, c.Data, c.Partitions, c.Lease = database, t.TempDir(), 1, time.Minute
		})
	}
	url := "--management-url=http://" + servers[1].managementListener.Addr().String()
	for _, node := range []string{"0", "1"} {
		out, err := run(t, t.Context(), "cluster", "transfer-leader", "1", node, url)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(out) {
			fields := strings.Fields(line)
			if isLeader := len(fields) == 6; fields[0] != "NODE" && isLeader != (fields[0] == node) {
				t.Errorf("after partition 1 was given to node %s:\n%s", node, out)
			}
		}
	}
	if _, err := run(t, t.Context(), "cluster", "transfer-leader", "1", "7", url); err == nil ||
		!strings.Contains(err.Error(), "no node 7") {
		t.Errorf("transfer to an unknown node: %v", err)
	}
	alone, _ := startTestServer(t, nil)
	if out, err := run(t, t.Context(), "cluster", "--management-url=http://"+
		alone.managementListener.Addr().String()); err != nil || !strings.Contains(out, "single-node") {
		t.Errorf("%q, %v", out, err)
	}
}
