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

	"github.com/tutti-io/tutti/test/crash/cable"
)

// fleet is a cluster of real servers. Its front sends each request to one of those that live.
type fleet struct {
	binary     string
	dirs       []string
	listen     []string // where the nodes listen for each other
	addresses  []string // where they reach each other, through the network
	network    *cable.Network
	partitions int

	mu    sync.Mutex
	nodes []*server // nil: it was killed
	next  int
}

func newNodes(t *testing.T, binary string, nodes, partitions int) *fleet {
	f := &fleet{binary: binary, partitions: partitions, nodes: make([]*server, nodes), network: cable.New()}
	t.Cleanup(f.network.Close)
	for i := range nodes {
		listen := freePort(t)
		address, err := f.network.Join(fmt.Sprint(i), listen)
		if err != nil {
			t.Fatal(err)
		}
		f.dirs, f.listen, f.addresses = append(f.dirs, t.TempDir()), append(f.listen, listen), append(f.addresses, address)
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

// startMissing starts the nodes that are not there, all at once, and waits until they answer.
func (f *fleet) startMissing(t *testing.T) {
	t.Helper()
	var missing []*server
	for i := range f.nodes {
		if f.nodes[i] != nil {
			continue
		}
		s := newServer(freePort(t))
		s.cmd = exec.Command(f.binary, "serve", "--data", f.dirs[i], "--listen", strings.TrimPrefix(s.url, "http://"), "--management", "off", "--grpc", "off",
			"--partitions", fmt.Sprint(f.partitions), "--peers", strings.Join(f.addresses, ","), "--node", fmt.Sprint(i), "--node-listen", f.listen[i])
		s.begin(t)
		_ = f.network.Process(fmt.Sprint(i), s.cmd.Process.Pid) // where that does not work, a cut holds back only what others say first
		f.mu.Lock()
		f.nodes[i] = s
		f.mu.Unlock()
		missing = append(missing, s)
	}
	for _, s := range missing {
		s.await(t, time.Minute)
	}
}

// mend makes the cluster whole again and waits until each node says that it is.
func (f *fleet) mend(t *testing.T) {
	t.Helper()
	f.network.Heal()
	f.startMissing(t)
	for _, s := range f.nodes {
		s.await(t, time.Minute)
	}
}

// front is a server to the load: whichever node's turn it is.
func (f *fleet) front() *server {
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
		return "http://127.0.0.1:1" // nobody lives
	}
	return s
}

func (f *fleet) kill(t *testing.T, i int) {
	t.Helper()
	f.mu.Lock()
	s := f.nodes[i]
	f.nodes[i] = nil
	f.mu.Unlock()
	if s != nil {
		s.kill(t)
	}
}

func (f *fleet) signal(t *testing.T, i int, what syscall.Signal) {
	t.Helper()
	if err := f.nodes[i].cmd.Process.Signal(what); err != nil {
		t.Fatalf("%v: %v\n%s", what, err, f.nodes[i].log.String())
	}
}

// misfortune is what happens to a cluster in a round.
type misfortune struct {
	name   string
	happen func(t *testing.T, f *fleet, random *rand.Rand)
}

// common are the misfortunes that every machine has; network_test.go has more that happen between nodes.
var common = []misfortune{
	{"a node is killed", func(t *testing.T, f *fleet, random *rand.Rand) { f.kill(t, random.IntN(len(f.nodes))) }},
	{"a node stands still for a while", func(t *testing.T, f *fleet, random *rand.Rand) {
		i := random.IntN(len(f.nodes))
		f.signal(t, i, syscall.SIGSTOP)
		<-time.After(time.Duration(500+random.IntN(3000)) * time.Millisecond)
		f.signal(t, i, syscall.SIGCONT)
	}},
	{"a node is cut off from the others", func(_ *testing.T, f *fleet, random *rand.Rand) {
		f.network.Split(fmt.Sprint(random.IntN(len(f.nodes))))
		<-time.After(time.Duration(300+random.IntN(3000)) * time.Millisecond)
		f.network.Heal()
	}},
	{"the network is slow and loses much", func(_ *testing.T, f *fleet, random *rand.Rand) {
		for a := range f.nodes {
			for b := range f.nodes {
				f.network.Set(fmt.Sprint(a), fmt.Sprint(b), cable.Link{Delay: time.Duration(random.IntN(50)) * time.Millisecond, Loss: 0.02})
			}
		}
		<-time.After(time.Duration(1000+random.IntN(2000)) * time.Millisecond)
		f.network.Heal()
	}},
	{"two nodes are killed", func(t *testing.T, f *fleet, random *rand.Rand) {
		i := random.IntN(len(f.nodes))
		f.kill(t, i)
		f.kill(t, (i+1)%len(f.nodes))
	}},
	{"one after the other is killed", func(t *testing.T, f *fleet, random *rand.Rand) {
		for i := range f.nodes {
			f.kill(t, i)
			<-time.After(time.Duration(random.IntN(1500)) * time.Millisecond)
			f.startMissing(t)
		}
	}},
	{"all nodes are killed", func(t *testing.T, f *fleet, _ *rand.Rand) {
		for i := range f.nodes {
			f.kill(t, i)
		}
	}},
}

// TestNothingAcknowledgedIsLostOnSeveralNodes kills nodes of a cluster under load from clients on all of them.
func TestNothingAcknowledgedIsLostOnSeveralNodes(t *testing.T) { endure(t, common) }

// TestNothingAcknowledgedIsLostInAStorm kills nodes in quick succession, often while they still make up for the kill before: one, now and then two at
// once, and starts them as soon as they are gone. -crash.kills says how many there are in each round, before everything is compared.
func TestNothingAcknowledgedIsLostInAStorm(t *testing.T) {
	died := 0
	endure(t, []misfortune{{"a storm", func(t *testing.T, f *fleet, random *rand.Rand) {
		for range *kills {
			i := random.IntN(len(f.nodes))
			f.kill(t, i)
			died++
			if random.IntN(5) == 0 {
				f.kill(t, (i+1)%len(f.nodes))
				died++
			}
			f.startMissing(t)
			lasts(random, 0, 200)
		}
		t.Logf("%d kills", died)
	}}})
}

// endure has a cluster under load go through misfortunes, and compares after each what it shows with what it had promised.
func endure(t *testing.T, misfortunes []misfortune) {
	if testing.Short() {
		t.Skip("starts and kills real servers")
	}
	if *seed == 0 {
		*seed = uint64(time.Now().UnixNano())
	}
	t.Logf("seed %d", *seed)
	random := rand.New(rand.NewPCG(*seed, 3))
	f := newNodes(t, buildServer(t), 3, 3)
	l, front := newLedger(), f.front()
	var orders atomic.Int64
	deployAll(t, front)
	told := &history{began: time.Now()}
	for round := range max(len(misfortunes), *rounds/2) {
		what := misfortunes[round%len(misfortunes)]
		told.declare(t, front, round)
		w := &load{s: front, l: l, errs: make(chan error, 10), orders: &orders, round: round, stop: make(chan struct{}), persist: true}
		var clients sync.WaitGroup
		w.begin(&clients, random)
		for client := range 3 {
			clients.Go(func() { told.use(w, client+1) })
		}
		<-time.After(time.Duration(300+random.IntN(700)) * time.Millisecond)
		what.happen(t, f, random)
		<-time.After(time.Duration(300+random.IntN(1500)) * time.Millisecond)
		f.mend(t)
		close(w.stop)
		clients.Wait()
		select {
		case err := <-w.errs:
			t.Fatalf("round %d (%s): %v\n%s", round, what.name, err, f.logs())
		default:
		}
		check(t, f.nodes[random.IntN(len(f.nodes))], l, round)
		t.Logf("round %d: %s", round, what.name)
		if t.Failed() {
			t.Fatalf("after %s:\n%s", what.name, f.logs())
		}
	}
	finish(t, front, l)
	told.check(t)
	for i, s := range f.nodes {
		if n, all := s.total(t, "/v2/process-instances/search", nil), front.total(t, "/v2/process-instances/search", nil); n != all {
			t.Errorf("node %d finds %d instances, the others %d", i, n, all)
		}
		if status, _, err := s.call(http.MethodGet, "/v2/topology", nil); err != nil || status != http.StatusOK {
			t.Errorf("node %d has no topology: %v, status %d", i, err, status)
		}
	}
}

func (f *fleet) logs() string {
	var all strings.Builder
	for i, s := range f.nodes {
		if s != nil {
			fmt.Fprintf(&all, "--- node %d\n%s\n", i, s.log.String())
		}
	}
	return all.String()
}
