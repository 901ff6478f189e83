//go:build integration

package crash

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti"
)

var (
	rounds = flag.Int("crash.rounds", 10, "how often the server is killed")
	seed   = flag.Uint64("crash.seed", 1, "seed of the campaign; 0 takes a new one")
	kills  = flag.Int("crash.kills", 5, "kills per round of TestClusterRapidKills")
	pause  = flag.Duration("crash.pause", 0,
		"pause between a client's requests, so that several campaigns fit on a machine")
	serverBinary = flag.String("crash.binary", "", "server binary; built if empty")
)

// TestSingleNodeCrashes runs half of its rounds with one partition and half with three.
func TestSingleNodeCrashes(t *testing.T) {
	if testing.Short() {
		t.Skip("starts and kills real servers")
	}
	if *seed == 0 {
		*seed = uint64(time.Now().UnixNano())
	}
	t.Logf("seed %d", *seed)
	binary := buildServer(t)
	for _, partitions := range []int{1, 3} {
		t.Run(fmt.Sprint(partitions, " partitions"), func(t *testing.T) {
			campaign(t, binary, partitions, max(1, *rounds/2))
		})
	}
}

func campaign(t *testing.T, binary string, partitions, rounds int) {
	data := t.TempDir()
	random := rand.New(rand.NewPCG(*seed, uint64(partitions)))
	l := newLedger()
	var orders atomic.Int64
	s := start(t, binary, data, partitions)
	deployAll(t, s)
	for round := range rounds {
		w := &workload{s: s, l: l, errs: make(chan error, 10), orders: &orders, round: round, stop: make(chan struct{})}
		var clients sync.WaitGroup
		w.startClients(&clients, random)
		<-time.After(time.Duration(50+random.IntN(900)) * time.Millisecond)
		s.kill(t)
		close(w.stop)
		clients.Wait()
		select {
		case err := <-w.errs:
			t.Fatalf("round %d: %v\n%s", round, err, s.log.String())
		default:
		}
		if found, err := tutti.CheckDataDir(t.Context(), data); err != nil { // before recovery can repair anything
			t.Errorf("round %d: %+v, %v", round, found, err)
		}
		s = start(t, binary, data, partitions)
		verifyLedger(t, s, l, round)
	}
	drain(t, s, l)
	s.kill(t)
}

// verifyLedger checks that the server shows every acknowledged effect. A negative round rechecks all instances.
func verifyLedger(t *testing.T, s *server, l *ledger, round int) {
	t.Helper()
	l.mu.Lock()
	defer l.mu.Unlock()
	for key, e := range l.instances {
		if e.verified && round >= 0 {
			continue
		}
		status, result, err := s.call(http.MethodGet, "/v2/process-instances/"+key, nil)
		if err != nil || status != http.StatusOK {
			t.Fatalf("round %d: instance %s of %s was acknowledged and is gone: %v, status %d, %v\n%s",
				round, key, e.process, err, status, result, s.log.String())
		}
		state := result["state"].(string)
		if wrong := e.contradiction(state); wrong != "" {
			t.Errorf("round %d: instance %s of %s is %s, but %s", round, key, e.process, state, wrong)
		}
		e.verified = e.outcome != ""
	}
	for id := range l.messages {
		status, result, err := s.call(http.MethodPost, "/v2/messages/publication",
			map[string]any{"name": "paid", "correlationKey": id, "messageId": id, "timeToLive": 3_600_000})
		if err != nil || status != http.StatusConflict {
			t.Fatalf("round %d: message %s was acknowledged, but another with its id is taken: %v, status %d, %v",
				round, id, err, status, result)
		}
		delete(l.messages, id)
	}
	for id := range l.deployed {
		if s.total(t, "/v2/process-definitions/search", map[string]any{"processDefinitionId": id}) != 1 {
			t.Errorf("round %d: process %s was deployed and is not found", round, id)
		}
		status, result, err := s.call(http.MethodPost, "/v2/process-instances", map[string]any{"processDefinitionId": id})
		if err != nil || status != http.StatusOK {
			t.Errorf("round %d: process %s was deployed and cannot be started: %v, status %d, %v",
				round, id, err, status, result)
		}
		delete(l.deployed, id)
	}
}

// contradiction returns why state conflicts with the acknowledged commands, or "".
func (e *ledgerEntry) contradiction(state string) string {
	switch {
	// an unacknowledged cancellation won the race
	case e.outcome == "completed" && e.mayHaveEnded && state == "TERMINATED":
	case e.outcome == "completed" && state != "COMPLETED":
		return "its completion was acknowledged"
	case e.outcome == "terminated" && state != "TERMINATED":
		return "its cancellation was acknowledged"
	case e.outcome == "" && !e.mayHaveEnded && e.process != "timer" && e.process != "message" && state != "ACTIVE":
		return "no command ended it"
	}
	return ""
}

// drain completes the remaining instances and checks that no work is left.
func drain(t *testing.T, s *server, l *ledger) {
	t.Helper()
	w := &workload{s: s, l: l, errs: make(chan error, 10), orders: new(atomic.Int64), stop: make(chan struct{})}
	random := rand.New(rand.NewPCG(*seed, 99))
	deadline := time.Now().Add(time.Minute)
	for {
		for _, e := range l.instances { // repeat unacknowledged publications
			if e.process == "message" && e.order != "" && e.outcome == "" {
				w.republish(e.order)
			}
		}
		completeJobs(w, random)
		completeUserTasks(w, random)
		active := s.total(t, "/v2/process-instances/search", map[string]any{
			"state":               "ACTIVE",
			"processDefinitionId": map[string]any{"$neq": "message"},
		})
		if active == 0 {
			break
		}
		if time.Now().After(deadline) {
			t.Fatalf("%d instances do not finish\n%s", active, s.log.String())
		}
	}
	select {
	case err := <-w.errs:
		t.Fatal(err)
	default:
	}
	verifyLedger(t, s, l, -1)
	for _, what := range []string{"/v2/incidents/search", "/v2/user-tasks/search"} {
		filter := map[string]any{"state": "ACTIVE"}
		if what == "/v2/user-tasks/search" {
			filter = map[string]any{"state": "CREATED"}
		}
		if n := s.total(t, what, filter); n != 0 {
			t.Errorf("%d left over in %s", n, what)
		}
	}
	total := s.total(t, "/v2/process-instances/search", nil)
	t.Logf("%d instances, %d requests without an answer", total, sum(l.uncertain))
}

func (w *workload) republish(order string) {
	_, _, _ = w.s.call(http.MethodPost, "/v2/messages/publication",
		map[string]any{"name": "paid", "correlationKey": order, "messageId": order, "timeToLive": 3_600_000})
}

func sum(m map[string]int) (n int) {
	for _, v := range m {
		n += v
	}
	return n
}
