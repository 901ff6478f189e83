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

// checkJoins checks that no inclusive join waits to which nothing can come any more. It asks in the simplest way: each of those who are there goes ahead
// until it has been everywhere.
func (s *picture) checkJoins(tx *engine.Tx, complain func(string, ...any)) {
	for at, taken := range s.joins {
		scope := tx.Instances.Node(at.scope)
		gateway := scope.Model.Process.Elements[at.gateway]
		if gateway.Type != bpmn.InclusiveGateway || s.stopped[scope.Instance.Root] {
			continue
		}
		comes := false
		for _, i := range s.instances {
			comes = comes || i.Scope == at.scope && leadsTo(scope.Model.Process.Elements[i.Element], gateway, taken, map[*bpmn.Element]bool{gateway: true})
		}
		if !comes {
			complain("%s waits in %d, but nothing can come any more", gateway.ID, at.scope)
		}
	}
}

// leadsTo tells whether a way leads from an element to a gateway over a flow without a token.
func leadsTo(from, gateway *bpmn.Element, taken []int32, been map[*bpmn.Element]bool) bool {
	if been[from] {
		return false
	}
	been[from] = true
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
	return slices.ContainsFunc(next, func(el *bpmn.Element) bool { return leadsTo(el, gateway, taken, been) })
}

// joinIn is a gateway in a scope.
type joinIn struct {
	scope   int64
	gateway int32
}

// counted is a store that counts the rows that are read. As on a disk, those that were deleted lie in the way.
type counted struct {
	*state.Memory
	rows int
	gone []string
}

func (c *counted) Delete(key []byte) {
	if at, had := slices.BinarySearch(c.gone, string(key)); !had {
		c.gone = slices.Insert(c.gone, at, string(key))
	}
	c.Memory.Delete(key)
}

func (c *counted) Get(key []byte, read func([]byte)) bool {
	c.rows++
	return c.Memory.Get(key, read)
}

func (c *counted) Scan(lower, upper []byte, visit func(key, value []byte) bool) {
	last := string(upper)
	c.Memory.Scan(lower, upper, func(k, v []byte) bool {
		c.rows++
		if visit(k, v) {
			return true
		}
		last = string(k)
		return false
	})
	from, _ := slices.BinarySearch(c.gone, string(lower))
	to, _ := slices.BinarySearch(c.gone, last)
	c.rows += max(0, to-from)
}

// longestStep lets work happen on a partition, and everything that follows from it, and tells how many rows were read by the step that read most,
// and by all together.
func (n *neighbourhood) longestStep(work func(*engine.Tx)) (longest, all int) {
	part := n.parts[0]
	last := 0
	kv := &counted{Memory: part.kv}
	part.e.Tuning().BeforeStep = func(engine.Step) {
		longest = max(longest, kv.rows-last)
		last = kv.rows
	}
	defer func() { part.e.Tuning().BeforeStep = nil }()
	for first := true; first || part.tx().Meta().WaitingQueues > 0; first = false {
		tx := part.e.Begin(state.NewTx(kv, 1), n.now)
		if first {
			work(tx)
		} else {
			tx.RunRound()
		}
		n.take(part, tx.End())
		longest, last = max(longest, kv.rows-last), kv.rows
	}
	return longest, kv.rows
}

func (n *neighbourhood) deployed(model string) {
	n.t.Helper()
	if _, rejection, err := n.deploy(fileOf(n.t, "more.bpmn", model)); err != nil || rejection != nil {
		n.t.Fatal(err, rejection)
	}
}

// Hundreds of joins wait for the end of a long way, on which a single token goes. Each of its moves may be what they wait for.
func TestManyInclusiveJoinsWait(t *testing.T) {
	const joins, way, chunk = 200, 200, 20
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "joins")
	n.parts[0].e.Tuning().StepLimit, n.parts[0].e.Tuning().MaxHops = engine.MaxCommandSteps, engine.MaxHops
	n.parts[0].e.Tuning().ScanChunk = chunk
	var m strings.Builder
	m.WriteString("process gates\nstart gs -> parallel gp -> service gu type=work")
	for i := range way {
		fmt.Fprintf(&m, " -> manual m%d", i)
	}
	m.WriteString(" -> parallel gq\n")
	for i := range joins {
		fmt.Fprintf(&m, "gp -> inclusive g%d -> end e%d\ngq -> g%d\n", i, i, i)
	}
	n.deployed(strings.TrimSpace(m.String()))
	longest, _ := n.longestStep(func(tx *engine.Tx) {
		tx.Process(&engine.CreateInstance{ProcessID: "gates", Version: -1}, engine.Call{Request: 1 << 40})
	})
	key := n.replies[1<<40].value.(*engine.Created).Key
	more, all := n.longestStep(func(tx *engine.Tx) { tx.Process(&engine.CompleteJob{Key: n.jobOf(key)}, engine.Call{}) })
	if n.lives(key) {
		t.Error("it does not end")
	}
	if longest = max(longest, more); longest > joins+10*chunk { // the flows of the last gateway, and a piece
		t.Errorf("a single step has read %d rows", longest)
	}
	if all > 10*chunk*(joins+way) {
		t.Errorf("%d joins and a way of %d tasks have read %d rows", joins, way, all)
	}
}

// The last of those whom a join waits for leaves while a look is at other joins: the look is done again.
func TestWhoLeavesDuringALookIsNoticed(t *testing.T) {
	for way := range 12 {
		for _, chunk := range []int{1, 3, 8} {
			n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "leaving")
			n.parts[0].e.Tuning().StepLimit, n.parts[0].e.Tuning().ScanChunk = engine.MaxCommandSteps, chunk
			model := "process leaving\nstart ls -> parallel lp -> inclusive free -> end lf\nlp -> service la type=go"
			for i := range way {
				model += fmt.Sprintf(" -> manual m%d", i)
			}
			model += " -> exclusive lx\nlx -> [=false] free\nlx -> [default] end le"
			for i := range 9 {
				model += fmt.Sprintf("\nlp -> inclusive j%d -> end e%d\nlp -> service s%d type=held -> j%d", i, i, i, i)
			}
			n.deployed(model)
			n.start("leaving", `{}`)
			for key, j := range takePicture(n.parts[0]).jobs {
				if j.Type == "go" {
					n.send(1, &engine.CompleteJob{Key: key})
				}
			}
			takePicture(n.parts[0]).checkJoins(n.parts[0].e.Begin(n.parts[0].tx(), n.now), func(format string, args ...any) {
				t.Errorf("a way of %d, pieces of %d: "+format, append([]any{way, chunk}, args...)...)
			})
		}
	}
}

// Thousands of tasks are in the scope of a join, and none of them holds it up. Who completes one pays for that one, whether the join waits or goes on.
func TestAnInclusiveJoinAmongThousands(t *testing.T) {
	const tasks = 2000
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "wide")
	n.parts[0].e.Tuning().StepLimit, n.parts[0].e.Tuning().MaxHops = engine.MaxCommandSteps, engine.MaxHops
	n.deployed(`process crowd
start cs -> exclusive cx -> script cc expr="=i + 1" result=i -> parallel cp -> service ca type=apart -> end ca2
cp -> service cb type=joining -> inclusive cj -> end ce
cp -> exclusive cg
cg -> [=i < n] cx
cg -> [default] service c1 type=last -> cj`)
	key := n.start("crowd", fmt.Sprintf(`{"i":0,"n":%d}`, tasks))
	n.longestStep(func(*engine.Tx) {})
	jobs := map[string][]int64{}
	for k, j := range takePicture(n.parts[0]).jobs {
		jobs[j.Type] = append(jobs[j.Type], k)
	}
	complete := func(kind string, joining int32) (all int) {
		t.Helper()
		job := jobs[kind][0]
		jobs[kind] = jobs[kind][1:]
		longest, all := n.longestStep(func(tx *engine.Tx) { tx.Process(&engine.CompleteJob{Key: job}, engine.Call{}) })
		if longest > 3*engine.MaxChunk {
			t.Errorf("a single step has read %d rows", longest)
		}
		if i := n.parts[0].tx().Instance(key); i.Joining != joining || i.JoinScan != state.ScanIdle {
			t.Fatalf("%d tokens wait at the join, want %d; the look for it is %d", i.Joining, joining, i.JoinScan)
		}
		return all
	}
	cheap := func(kind string, joining int32) {
		t.Helper()
		if all := complete(kind, joining); all > 500 {
			t.Errorf("to complete one of %d tasks has read %d rows", 2*tasks, all)
		}
	}
	complete("joining", 1) // who looks for the first time may have to look at all
	for i := range int32(10) {
		cheap("apart", i+1)
		cheap("joining", i+2)
	}
	complete("last", 0)
	for range 10 { // nothing else can come any more
		cheap("joining", 0)
	}
	n.check(n.parts[0])
}
