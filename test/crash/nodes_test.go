//go:build integration

package crash

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/test/crash/faultnet"
)

// testCluster is a cluster of server processes.
type testCluster struct {
	binary     string
	database   string
	listen     []string // peer listen addresses
	addresses  []string // peer addresses behind the fault proxy
	network    *faultnet.Network
	partitions int

	mu    sync.Mutex
	nodes []*server // nil: it was killed
	next  int
}

func newTestCluster(t *testing.T, binary string, nodes, partitions int) *testCluster {
	f := &testCluster{binary: binary, partitions: partitions, nodes: make([]*server, nodes), network: faultnet.New()}
	f.database = pgtest.URL(t)
	t.Cleanup(f.network.Close)
	for i := range nodes {
		listen := freePort(t)
		address, err := f.network.Join(fmt.Sprint(i), listen)
		if err != nil {
			t.Fatal(err)
		}
		f.listen, f.addresses = append(f.listen, listen), append(f.addresses, address)
	}
	t.Cleanup(func() {
		for _, s := range f.nodes {
			if s != nil {
				_ = s.cmd.Process.Kill()
				_ = s.cmd.Wait()
			}
		}
	})
	f.startMissing(t)
	return f
}

// startMissing starts all stopped nodes and waits until they are ready.
func (f *testCluster) startMissing(t *testing.T) {
	t.Helper()
	var missing []*server
	for i := range f.nodes {
		if f.nodes[i] != nil {
			continue
		}
		s := newServer(freePort(t))
		s.cmd = exec.Command(f.binary, "serve", "--data", t.TempDir(), "--listen", strings.TrimPrefix(s.url, "http://"),
			"--management", "off", "--grpc", "off",
			"--partitions", fmt.Sprint(f.partitions), "--database", f.database,
			"--peer-listen", f.listen[i], "--peer-advertise", f.addresses[i])
		s.cmd.Env = append(s.cmd.Environ(), "TUTTI_CLUSTER_SNAPSHOT_BYTES=50000")
		s.startProcess(t)
		_ = f.network.RegisterProcess(fmt.Sprint(i), s.cmd.Process.Pid) // without it, only incoming connections are cut
		f.mu.Lock()
		f.nodes[i] = s
		f.mu.Unlock()
		missing = append(missing, s)
	}
	for _, s := range missing {
		s.waitUntilReady(t, time.Minute)
	}
}

// repair removes network faults, restarts stopped nodes and waits until all are ready.
func (f *testCluster) repair(t *testing.T) {
	t.Helper()
	f.network.Heal()
	f.startMissing(t)
	for _, s := range f.nodes {
		s.waitUntilReady(t, time.Minute)
	}
}

// loadBalancer returns a server that sends requests to the running nodes in turn.
func (f *testCluster) loadBalancer() *server {
	s := newServer("")
	s.choose = func() string {
		f.mu.Lock()
		defer f.mu.Unlock()
		for range f.nodes {
			f.next = (f.next + 1) % len(f.nodes)
			if n := f.nodes[f.next]; n != nil {
				return n.url
			}
		}
		return "http://127.0.0.1:1" // no node is running
	}
	return s
}

func (f *testCluster) kill(t *testing.T, i int) {
	t.Helper()
	f.mu.Lock()
	s := f.nodes[i]
	f.nodes[i] = nil
	f.mu.Unlock()
	if s != nil {
		s.kill(t)
	}
}

func (f *testCluster) signal(t *testing.T, i int, what syscall.Signal) {
	t.Helper()
	if err := f.nodes[i].cmd.Process.Signal(what); err != nil {
		t.Fatalf("%v: %v\n%s", what, err, f.nodes[i].log.String())
	}
}

// fault is a failure that is injected in one round.
type fault struct {
	name   string
	inject func(t *testing.T, f *testCluster, random *rand.Rand)
}

var nodeFaults = []fault{
	{"a node is killed", func(t *testing.T, f *testCluster, random *rand.Rand) { f.kill(t, random.IntN(len(f.nodes))) }},
	{"a node is paused", func(t *testing.T, f *testCluster, random *rand.Rand) {
		i := random.IntN(len(f.nodes))
		f.signal(t, i, syscall.SIGSTOP)
		<-time.After(time.Duration(500+random.IntN(3000)) * time.Millisecond)
		f.signal(t, i, syscall.SIGCONT)
	}},
	{"a node is cut off from the others", func(_ *testing.T, f *testCluster, random *rand.Rand) {
		f.network.Split(fmt.Sprint(random.IntN(len(f.nodes))))
		<-time.After(time.Duration(300+random.IntN(3000)) * time.Millisecond)
		f.network.Heal()
	}},
	{"the network is slow and loses much", func(_ *testing.T, f *testCluster, random *rand.Rand) {
		for a := range f.nodes {
			for b := range f.nodes {
				f.network.Set(fmt.Sprint(a), fmt.Sprint(b), faultnet.Link{
					Delay: time.Duration(random.IntN(50)) * time.Millisecond,
					Loss:  0.02,
				})
			}
		}
		<-time.After(time.Duration(1000+random.IntN(2000)) * time.Millisecond)
		f.network.Heal()
	}},
	{"two nodes are killed", func(t *testing.T, f *testCluster, random *rand.Rand) {
		i := random.IntN(len(f.nodes))
		f.kill(t, i)
		f.kill(t, (i+1)%len(f.nodes))
	}},
	{"one after the other is killed", func(t *testing.T, f *testCluster, random *rand.Rand) {
		for i := range f.nodes {
			f.kill(t, i)
			<-time.After(time.Duration(random.IntN(1500)) * time.Millisecond)
			f.startMissing(t)
		}
	}},
	{"all nodes are killed", func(t *testing.T, f *testCluster, _ *rand.Rand) {
		for i := range f.nodes {
			f.kill(t, i)
		}
	}},
}

func TestClusterNodeFaults(t *testing.T) { runFaultCampaign(t, nodeFaults) }

// TestClusterRapidKills kills and restarts one or two nodes in quick succession, often during recovery.
func TestClusterRapidKills(t *testing.T) {
	died := 0
	runFaultCampaign(t, []fault{{"rapid kills", func(t *testing.T, f *testCluster, random *rand.Rand) {
		for range *kills {
			i := random.IntN(len(f.nodes))
			f.kill(t, i)
			died++
			if random.IntN(5) == 0 {
				f.kill(t, (i+1)%len(f.nodes))
				died++
			}
			f.startMissing(t)
			holdFault(random, 0, 200)
		}
		t.Logf("%d kills", died)
	}}})
}

// runFaultCampaign injects each fault into a cluster under load and verifies the ledger afterwards.
func runFaultCampaign(t *testing.T, faults []fault) {
	if testing.Short() {
		t.Skip("starts and kills real servers")
	}
	if *seed == 0 {
		*seed = uint64(time.Now().UnixNano())
	}
	t.Logf("seed %d", *seed)
	random := rand.New(rand.NewPCG(*seed, 3))
	f := newTestCluster(t, buildServer(t), 3, 4)
	l, front := newLedger(), f.loadBalancer()
	var orders atomic.Int64
	deployAll(t, front)
	registers := &history{began: time.Now()}
	for round := range max(len(faults), *rounds/2) {
		what := faults[round%len(faults)]
		registers.createRegisters(t, front, round)
		w := &workload{
			s:                      front,
			l:                      l,
			errs:                   make(chan error, 10),
			orders:                 &orders,
			round:                  round,
			stop:                   make(chan struct{}),
			ignoreConnectionErrors: true,
		}
		var clients sync.WaitGroup
		w.startClients(&clients, random)
		for client := range 3 {
			clients.Go(func() { registers.runClient(w, client+1) })
		}
		<-time.After(time.Duration(300+random.IntN(700)) * time.Millisecond)
		what.inject(t, f, random)
		<-time.After(time.Duration(300+random.IntN(1500)) * time.Millisecond)
		f.repair(t)
		close(w.stop)
		clients.Wait()
		select {
		case err := <-w.errs:
			t.Fatalf("round %d (%s): %v\n%s", round, what.name, err, f.logs())
		default:
		}
		verifyLedger(t, f.nodes[random.IntN(len(f.nodes))], l, round)
		t.Logf("round %d: %s", round, what.name)
		if t.Failed() {
			t.Fatalf("after %s:\n%s", what.name, f.logs())
		}
	}
	drain(t, front, l)
	registers.checkLinearizable(t)
	for i, s := range f.nodes {
		if n, all := s.total(t, "/v2/process-instances/search", nil), front.total(t, "/v2/process-instances/search",
			nil); n != all {
			t.Errorf("node %d finds %d instances, the others %d", i, n, all)
		}
		if status, _, err := s.call(http.MethodGet, "/v2/topology", nil); err != nil || status != http.StatusOK {
			t.Errorf("node %d has no topology: %v, status %d", i, err, status)
		}
	}
}

func (f *testCluster) logs() string {
	var all strings.Builder
	for i, s := range f.nodes {
		if s != nil {
			fmt.Fprintf(&all, "--- node %d\n%s\n", i, s.log.String())
		}
	}
	return all.String()
}
