//go:build integration

package rest

import (
	"fmt"
	"net"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/cluster/transport"
	"github.com/tutti-io/tutti/internal/postgres"
	"github.com/tutti-io/tutti/internal/postgres/pgtest"
)

// openThreeNodes starts a three-node cluster with a server per node.
func openThreeNodes(t *testing.T) (servers [3]*testServer) {
	t.Helper()
	db, err := postgres.Open(postgres.Options{URL: pgtest.URL(t)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	database := &cluster.DatabaseOptions{Database: db, Lease: time.Minute, Listen: func() (cluster.Transport, error) {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		return transport.New(l, l.Addr().String()), nil
	}}
	for i := range servers {
		servers[i] = open(t, cluster.Options{Dir: t.TempDir(), Partitions: 4, Database: database}, APIOptions{})
	}
	return servers
}

func TestInMemoryReadsSeeWritesOfOtherNodes(t *testing.T) {
	servers := openThreeNodes(t)
	for i := range 60 {
		at, queried := servers[i%3], servers[(i+1+i/3%2)%3]
		at.runScript(fmt.Sprintf(`POST /users {"username":"u%d","password":"x"} -> 201`, i))
		queried.runScript(fmt.Sprintf(`GET /users/u%d -> 200`, i))
		at.runScript(fmt.Sprintf(`POST /global-task-listeners {"id":"l%d","type":"t","eventTypes":["creating"]} -> 201`, i))
		queried.runScript(fmt.Sprintf(`GET /global-task-listeners/l%d -> 200`, i))
	}
}
