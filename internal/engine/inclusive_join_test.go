package engine_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// checkJoins checks with a naive forward search that every waiting inclusive join can still be reached.
func (s *stateSnapshot) checkJoins(tx *engine.Tx, report func(string, ...any)) {
	for at, taken := range s.joins {
		scope := tx.Instances.Node(at.scope)
		gateway := scope.Model.Process.Elements[at.gateway]
		if gateway.Type != bpmn.InclusiveGateway || s.stopped[scope.Instance.Root] || s.suspended[scope.Instance.Process] {
			continue
		}
		comes := false
		for _, i := range s.instances {
			comes = comes || i.Scope == at.scope && leadsTo(scope.Model.Process.Elements[i.Element], gateway, taken,
				map[*bpmn.Element]bool{gateway: true})
		}
		for other := range s.joins {
			comes = comes || other.scope == at.scope && leadsTo(scope.Model.Process.Elements[other.gateway], gateway, taken,
				map[*bpmn.Element]bool{gateway: true})
		}
		if !comes {
			report("%s waits in %d, but no token can reach it", gateway.ID, at.scope)
		}
	}
}

// leadsTo reports whether a path leads from an element to an incoming flow of gateway that has no token.
func leadsTo(from, gateway *bpmn.Element, taken []int32, visited map[*bpmn.Element]bool) bool {
	if visited[from] {
		return false
	}
	visited[from] = true
	next := slices.Clone(from.Boundaries)
	if from.Link != nil && from.Link.Target != nil {
		next = append(next, from.Link.Target)
	}
	for _, f := range from.Outgoing {
		if f.Target == gateway && !slices.Contains(taken, int32(f.Index)) {
			return true
		}
		next = append(next, f.Target)
	}
	return slices.ContainsFunc(next, func(el *bpmn.Element) bool { return leadsTo(el, gateway, taken, visited) })
}

// joinID identifies a gateway in a scope instance.
type joinID struct {
	scope   int64
	gateway int32
}

// countingKV counts the rows read, including the tombstones that a scan on disk would pass.
type countingKV struct {
	*state.Memory
	rows       int
	tombstones []string
}

func (c *countingKV) Delete(key []byte) {
	if at, had := slices.BinarySearch(c.tombstones, string(key)); !had {
		c.tombstones = slices.Insert(c.tombstones, at, string(key))
	}
	c.Memory.Delete(key)
}

func (c *countingKV) Get(key []byte, read func([]byte)) bool {
	c.rows++
	return c.Memory.Get(key, read)
}

func (c *countingKV) Scan(lower, upper []byte, visit func(key, value []byte) bool) {
	last := string(upper)
	c.Memory.Scan(lower, upper, func(k, v []byte) bool {
		c.rows++
		if visit(k, v) {
			return true
		}
		last = string(k)
		return false
	})
	from, _ := slices.BinarySearch(c.tombstones, string(lower))
	to, _ := slices.BinarySearch(c.tombstones, last)
	c.rows += max(0, to-from)
}

// measureReads runs work and all resulting steps. It returns the most rows read by one step, and the total.
func (n *fixture) measureReads(work func(*engine.Tx)) (longest, all int) {
	part := n.partitions[0]
	last := 0
	kv := &countingKV{Memory: part.kv}
	part.engine.Tuning().BeforeStep = func(engine.Step) {
		longest = max(longest, kv.rows-last)
		last = kv.rows
	}
	defer func() { part.engine.Tuning().BeforeStep = nil }()
	for first := true; first || part.state().Meta().WaitingQueues > 0; first = false {
		tx := part.engine.Begin(state.NewTx(kv, 1), n.now)
		if first {
			work(tx)
		} else {
			tx.RunRound()
		}
		n.applyOutcome(part, tx.End())
		longest, last = max(longest, kv.rows-last), kv.rows
	}
	return longest, kv.rows
}

func (n *fixture) mustDeploy(model string) {
	n.t.Helper()
	if _, rejection, err := n.deploy(fileOf(n.t, "more.bpmn", model)); err != nil || rejection != nil {
		n.t.Fatal(err, rejection)
	}
}

// TestManyWaitingInclusiveJoinsBoundReads moves one token along a long path while 200 joins wait for it.
func TestManyWaitingInclusiveJoinsBoundReads(t *testing.T) {
	const joins, pathLength, chunk = 200, 200, 20
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "joins")
	n.partitions[0].engine.Tuning().StepLimit, n.partitions[0].engine.Tuning().MaxHops = engine.MaxCommandSteps,
		engine.MaxHops
	n.partitions[0].engine.Tuning().ScanChunk = chunk
	var m strings.Builder
	m.WriteString("process gates\nstart gs -> parallel gp -> service gu type=work")
	for i := range pathLength {
		fmt.Fprintf(&m, " -> manual m%d", i)
	}
	m.WriteString(" -> parallel gq\n")
	for i := range joins {
		fmt.Fprintf(&m, "gp -> inclusive g%d -> end e%d\ngq -> g%d\n", i, i, i)
	}
	n.mustDeploy(strings.TrimSpace(m.String()))
	longest, _ := n.measureReads(func(tx *engine.Tx) {
		tx.Process(&engine.CreateInstance{ProcessID: "gates", Version: -1}, engine.Call{Request: 1 << 40})
	})
	key := n.replies[1<<40].value.(*engine.Created).Key
	more, all := n.measureReads(func(tx *engine.Tx) { tx.Process(&engine.CompleteJob{Key: n.jobOf(key)}, engine.Call{}) })
	if n.isActive(key) {
		t.Error("the instance has not completed")
	}
	if longest = max(longest, more); longest > joins+10*chunk { // the last gateway's flows plus one chunk
		t.Errorf("a single step has read %d rows", longest)
	}
	if all > 10*chunk*(joins+pathLength) {
		t.Errorf("%d joins and a path of %d tasks have read %d rows", joins, pathLength, all)
	}
}

func TestJoinScanRepeatsAfterConcurrentMove(t *testing.T) {
	for pathLength := range 12 {
		for _, chunk := range []int{1, 3, 8} {
			n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "leaving")
			n.partitions[0].engine.Tuning().StepLimit, n.partitions[0].engine.Tuning().ScanChunk = engine.MaxCommandSteps, chunk
			model := "process leaving\nstart ls -> parallel lp -> inclusive free -> end lf\nlp -> service la type=go"
			for i := range pathLength {
				model += fmt.Sprintf(" -> manual m%d", i)
			}
			model += " -> exclusive lx\nlx -> [=false] free\nlx -> [default] end le"
			for i := range 9 {
				model += fmt.Sprintf("\nlp -> inclusive j%d -> end e%d\nlp -> service s%d type=held -> j%d", i, i, i, i)
			}
			n.mustDeploy(model)
			n.start("leaving", `{}`)
			for key, j := range takeSnapshot(n.partitions[0]).jobs {
				if j.Type == "go" {
					n.send(1, &engine.CompleteJob{Key: key})
				}
			}
			takeSnapshot(n.partitions[0]).checkJoins(n.partitions[0].engine.Begin(n.partitions[0].state(), n.now),
				func(format string, args ...any) {
					t.Errorf("a path of %d, chunks of %d: "+format, append([]any{pathLength, chunk}, args...)...)
				})
		}
	}
}

func TestInclusiveJoinCostIsIndependentOfScopeSize(t *testing.T) {
	const tasks = 2000
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "wide")
	n.partitions[0].engine.Tuning().StepLimit, n.partitions[0].engine.Tuning().MaxHops = engine.MaxCommandSteps,
		engine.MaxHops
	n.mustDeploy(`process crowd
start cs -> exclusive cx -> script cc expr="=i + 1" result=i -> parallel cp -> service ca type=apart -> end ca2
cp -> service cb type=joining -> inclusive cj -> end ce
cp -> exclusive cg
cg -> [=i < n] cx
cg -> [default] service c1 type=last -> cj`)
	key := n.start("crowd", fmt.Sprintf(`{"i":0,"n":%d}`, tasks))
	n.measureReads(func(*engine.Tx) {})
	jobs := map[string][]int64{}
	for k, j := range takeSnapshot(n.partitions[0]).jobs {
		jobs[j.Type] = append(jobs[j.Type], k)
	}
	complete := func(kind string, joining int32) (all int) {
		t.Helper()
		job := jobs[kind][0]
		jobs[kind] = jobs[kind][1:]
		longest, all := n.measureReads(func(tx *engine.Tx) { tx.Process(&engine.CompleteJob{Key: job}, engine.Call{}) })
		if longest > 3*engine.MaxChunk {
			t.Errorf("a single step has read %d rows", longest)
		}
		if i := n.partitions[0].state().Instance(key); i.Joining != joining || i.JoinScan != state.ScanIdle {
			t.Fatalf("%d tokens wait at the join, want %d; the scan state is %d", i.Joining, joining, i.JoinScan)
		}
		return all
	}
	cheap := func(kind string, joining int32) {
		t.Helper()
		if all := complete(kind, joining); all > 500 {
			t.Errorf("completing one of %d tasks read %d rows", 2*tasks, all)
		}
	}
	complete("joining", 1) // the first scan may read all children
	for i := range int32(10) {
		cheap("apart", i+1)
		cheap("joining", i+2)
	}
	complete("last", 0)
	for range 10 { // no token can reach the other flow now
		cheap("joining", 0)
	}
	n.checkInvariants(n.partitions[0])
}
