//go:build integration

package crash

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/test/crash/faultnet"
)

// password is in the URLs of the private database servers, which ignore it. No log may contain it.
const password = "hunter2"

func databaseURL(addresses ...string) string {
	return "postgres://postgres:" + password + "@" + strings.Join(addresses, ",") + "/postgres?sslmode=disable"
}

// testCluster is a cluster of server processes.
type testCluster struct {
	nodes   []*node
	sql     *pgtest.Conn      // bypasses all proxies
	network *faultnet.Network // between the nodes, after proxyPeers
	uplinks *faultnet.Network // between each node and the database, after proxyDatabase
	kills   int
}

// node holds the settings that successive processes share.
type node struct {
	database, cache                            string
	api, management, peerListen, peerAdvertise string

	process    *server     // nil while the node is stopped
	isBalanced atomic.Bool // whether the load balancer uses the node
}

// newTestCluster returns a cluster whose nodes are not started yet.
func newTestCluster(t *testing.T, database string, nodes int) *testCluster {
	f := &testCluster{sql: pgtest.Connect(t, database), network: faultnet.New(), uplinks: faultnet.New()}
	t.Cleanup(f.network.Close)
	t.Cleanup(f.uplinks.Close)
	for range nodes {
		peer := freeAddress(t)
		f.nodes = append(f.nodes, &node{
			database: database, cache: t.TempDir(),
			api: freeAddress(t), management: freeAddress(t), peerListen: peer, peerAdvertise: peer,
		})
	}
	return f
}

func (f *testCluster) proxyPeers(t *testing.T) {
	for i, n := range f.nodes {
		proxy, err := f.network.Join(fmt.Sprint(i), n.peerListen)
		check(t, err)
		n.peerAdvertise = proxy
	}
}

func (f *testCluster) proxyDatabase(t *testing.T, address string) {
	for i, n := range f.nodes {
		proxy, err := f.uplinks.Join(fmt.Sprint(i), address)
		check(t, err)
		n.database = databaseURL(proxy)
	}
}

// launch starts a node on an empty disk without waiting for it.
func (f *testCluster) launch(t *testing.T, i int) {
	t.Helper()
	n := f.nodes[i]
	check(t, os.RemoveAll(n.cache))
	n.process = startProcess(t, n.api, "--data", n.cache, "--management", n.management, "--partitions", "4",
		"--database", n.database, "--peer-listen", n.peerListen, "--peer-advertise", n.peerAdvertise)
	_ = f.network.RegisterProcess(fmt.Sprint(i), n.process.cmd.Process.Pid) // otherwise only incoming calls are cut
}

// startMissing starts all stopped nodes and waits until all nodes are ready.
func (f *testCluster) startMissing(t *testing.T) {
	t.Helper()
	for i, n := range f.nodes {
		if n.process == nil {
			f.launch(t, i)
		}
	}
	for _, n := range f.nodes {
		n.process.waitUntilReady(t)
		n.isBalanced.Store(true)
	}
}

// repair removes network faults, restarts stopped nodes and waits until all are ready.
func (f *testCluster) repair(t *testing.T) {
	t.Helper()
	f.network.Heal()
	f.uplinks.Heal()
	f.startMissing(t)
	for _, n := range f.nodes {
		n.awaitProbe(t, "health/readiness", http.StatusOK, "")
	}
}

// loadBalancer returns a server that sends requests to the running nodes in turn.
func (f *testCluster) loadBalancer() *server {
	var turn atomic.Int64
	s := newServer("")
	s.choose = func() string {
		first := int(turn.Add(1))
		for i := range f.nodes {
			if n := f.nodes[(first+i)%len(f.nodes)]; n.isBalanced.Load() {
				return "http://" + n.api
			}
		}
		return "http://127.0.0.1:1" // no node is running
	}
	return s
}

// kill kills the nodes with the given indexes, which wrap around.
func (f *testCluster) kill(t *testing.T, indexes ...int) {
	t.Helper()
	for _, i := range indexes {
		if n := f.nodes[i%len(f.nodes)]; n.process != nil {
			n.process.kill(t)
			n.isBalanced.Store(false)
			n.process = nil
			f.kills++
		}
	}
}

func (f *testCluster) signal(t *testing.T, i int, signal syscall.Signal) {
	t.Helper()
	check(t, f.nodes[i].process.cmd.Process.Signal(signal))
}

// awaitRemoval waits until the other nodes have removed a node whose lease has expired.
func (f *testCluster) awaitRemoval(i int) {
	f.sql.Await("NOT EXISTS (SELECT FROM tutti.node WHERE address = $1)", f.nodes[i].peerAdvertise)
}

// awaitProbe waits until a management endpoint responds with a status and a body that contains text.
func (n *node) awaitProbe(t *testing.T, path string, status int, text string) (body string) {
	t.Helper()
	retry(t, func() error {
		response, err := n.process.http.Get("http://" + n.management + "/actuator/" + path)
		if err != nil {
			return err
		}
		defer response.Body.Close()
		raw, err := io.ReadAll(response.Body)
		if body = string(raw); strings.Contains(body, password) {
			t.Fatalf("%s reveals the password: %s", path, body)
		}
		if response.StatusCode != status || !strings.Contains(body, text) {
			return fmt.Errorf("%s: got status %d and %s, want %d and %q", path, response.StatusCode, body, status, text)
		}
		return err
	})
	return body
}

// awaitUnready waits until the nodes are live but not ready, and name the cause.
func awaitUnready(t *testing.T, cause string, nodes ...*node) {
	t.Helper()
	for _, n := range nodes {
		n.awaitProbe(t, "health", http.StatusServiceUnavailable, cause)
		n.awaitProbe(t, "health/readiness", http.StatusServiceUnavailable, "")
		n.awaitProbe(t, "health/liveness", http.StatusOK, "")
	}
}
