package rest

import (
	"fmt"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/cluster"
)

// openThreeNodes starts a three-node cluster with a server per node.
func openThreeNodes(t *testing.T) (servers [3]*testServer) {
	t.Helper()
	var addresses []string
	for range servers {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		addresses = append(addresses, l.Addr().String())
		_ = l.Close()
	}
	var opening sync.WaitGroup
	for i := range servers {
		o := cluster.Options{
			Dir:        t.TempDir(),
			Partitions: 3,
			Replication: &cluster.ReplicationOptions{
				Nodes:          addresses,
				Self:           addresses[i],
				Listen:         func() (net.Listener, error) { return net.Listen("tcp", addresses[i]) },
				FailureTimeout: 300 * time.Millisecond,
			},
		}
		opening.Go(func() {
			c, err := cluster.Open(o)
			if err != nil {
				t.Error(err)
				return
			}
			servers[i] = &testServer{t: t, cluster: c}
		})
	}
	opening.Wait()
	t.Cleanup(func() {
		for _, s := range servers {
			if s != nil {
				_ = s.cluster.Close()
			}
		}
	})
	if t.Failed() {
		t.FailNow()
	}
	for i, s := range servers {
		servers[i] = s.withOptions(APIOptions{})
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
