package engine_test

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/modification"
)

// noisyModels are processes that would monopolize an unfair scheduler, followed by the short process "good".
const noisyModels = `
process round
start rs -> exclusive rm -> call rc process=nothing -> exclusive rg
rg -> [=false] end re
rg -> [default] rm
process nothing
start ns -> end ne
process wide
start ws -> service wa type=wide each="=for i in 1..n return i" as=it collect=out value="=it" -> end we
process long
start ls -> script la expr="=it" result=r each="=for i in 1..n return i" as=it collect=out value="=r" sequential -> end le
process heavy
start hs -> exclusive hm -> call hc process=nothing -> exclusive hg
hg -> [=false] end he
hg -> [default] hm
process conditions
start cs -> parallel cp -> sub cu each="=for i in 1..300 return i" as=it {
  start cus -> catch cuc when="=n < it - 1000" -> end cue
} -> end ce
cp -> exclusive cm -> script cc expr="=n + 1" result=n -> call cn process=nothing -> exclusive cg
cg -> [=false] end ce2
cg -> [default] cm
process good
start gs -> service ga type=good -> catch gc timer=PT5S -> end ge`

// joiningModel returns a process with an endless loop and inclusive joins that wait for it.
func joiningModel(joins int) string {
	var m strings.Builder
	m.WriteString(`process joins
start js -> parallel jp -> exclusive jm -> call jc process=nothing -> exclusive jg
jg -> [=false] parallel jq
jg -> [default] jm`)
	for i := range joins {
		fmt.Fprintf(&m, "\njp -> inclusive j%d -> end je%d\njq -> j%d", i, i, i)
	}
	return m.String()
}

// noisyProcesses lists the noisy processes with their start variables.
var noisyProcesses = []struct{ process, vars string }{
	{"round", `{}`},
	{"wide", `{"n":700}`},
	{"long", `{"n":400}`},
	{"heavy", `{"v":"` + strings.Repeat("x", 1<<18) + `"}`},
	{"conditions", `{"n":0}`},
	{"joins", `{}`},
}

// fixture is a single-partition testCluster with noisyModels deployed.
type fixture struct {
	*testCluster
	t    *testing.T
	name string
}

func newFixture(t *testing.T, r *rand.Rand, name string) *fixture {
	tc := newTestCluster(1)
	tc.skipChecks = true
	e := tc.partitions[0].engine
	e.Tuning().StepLimit, e.Tuning().MaxHops = []int{3, 10, 50, 1000}[r.IntN(4)], 3000
	if _, rejection, err := tc.deploy(fileOf(t, "m.bpmn", noisyModels[1:])); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	return &fixture{tc, t, name}
}

func fileOf(t *testing.T, name, model string) *deployment.File {
	t.Helper()
	xml, err := modelXML(model)
	if err != nil {
		t.Fatal(err)
	}
	return &deployment.File{Name: name, Content: []byte(xml)}
}

// deployNow deploys a file without running queued steps.
func (n *fixture) deployNow(file *deployment.File) (*deployment.Deployed, *engine.Rejection, error) {
	cmd, rejection := deployment.Prepare("", []*deployment.File{file})
	if rejection != nil {
		return nil, rejection, nil
	}
	r := n.replies[n.send(1, cmd)[0]]
	if r.rejection != nil {
		return nil, r.rejection, nil
	}
	d, ok := r.value.(*deployment.Deployed)
	if !ok {
		return nil, nil, errors.New("the deployment got no response")
	}
	return d, nil, nil
}

func (n *fixture) start(process, vars string) int64 {
	id := n.send(1, &engine.CreateInstance{ProcessID: process, Version: -1, Variables: []byte(vars)})[0]
	if r := n.replies[id]; r.rejection != nil {
		n.t.Fatalf("%s: %s cannot be started: %v", n.name, process, r.rejection)
	}
	return n.replies[id].value.(*engine.Created).Key
}

// maxRounds is the number of scheduling rounds in which a short instance must reach its next wait state.
const maxRounds = 12

// expectSoon runs rounds until the condition holds, and fails after maxRounds.
func (n *fixture) expectSoon(what string, happened func() bool) {
	n.t.Helper()
	for i := 0; !happened(); i++ {
		if i == maxRounds {
			n.t.Fatalf("%s: after %d rounds %s", n.name, maxRounds, what)
		}
		n.tickOne()
	}
}

// jobOf returns the key of a top-level job of a process instance, or 0.
func (n *fixture) jobOf(instance int64) (key int64) {
	tx := n.partitions[0].state()
	for _, child := range tx.ChildrenAfter(instance, 0, math.MaxInt) {
		if i := tx.Instance(child); i.Job != 0 {
			key = i.Job
		}
	}
	return key
}

func (n *fixture) isActive(instance int64) bool {
	return n.partitions[0].state().Instance(instance) != nil
}

// runShortInstance runs the process "good" to its end and checks that it is never starved.
func (n *fixture) runShortInstance() {
	n.t.Helper()
	key := n.start("good", `{}`)
	n.expectSoon("a good instance has no job", func() bool { return n.jobOf(key) != 0 })
	n.send(1, &engine.CompleteJob{Key: n.jobOf(key)})
	n.expectSoon("it has not completed its job", func() bool { return n.jobOf(key) == 0 && n.hasTimer(key) })
	n.now += 5000
	n.expectSoon("it has not completed after its timer", func() bool { return !n.isActive(key) })
}

func (n *fixture) hasTimer(instance int64) bool {
	tx := n.partitions[0].state()
	return slices.ContainsFunc(tx.ChildrenAfter(instance, 0, math.MaxInt), func(child int64) bool {
		return len(tx.TimersOf(child)) > 0
	})
}

// TestNoisyInstancesDoNotStarveOthers also checks that they can be canceled without leaving state.
func TestNoisyInstancesDoNotStarveOthers(t *testing.T) {
	for seed := range uint64(40) {
		r := rand.New(rand.NewPCG(seed, 1))
		n := newFixture(t, r, fmt.Sprintf("seed %d", seed))
		n.mustDeploy(joiningModel(60))
		noisy := map[int64]bool{}
		if seed%2 == 1 { // noisy instances also panic at one kind of step
			at := []engine.Op{engine.OpActivate, engine.OpTakeFlow, engine.OpComplete, engine.OpStartItems,
				engine.OpEvent}[r.IntN(5)]
			n.partitions[0].engine.Tuning().BeforeStep = func(s engine.Step) {
				if s.Op == at && noisy[s.Root] {
					panic("injected panic")
				}
			}
		}
		for range 3 {
			for _, i := range r.Perm(len(noisyProcesses))[:1+r.IntN(3)] {
				noisy[n.start(noisyProcesses[i].process, noisyProcesses[i].vars)] = true
			}
			n.runShortInstance()
		}
		n.checkInvariants(n.partitions[0])
		for _, key := range sortedKeys(noisy) {
			n.send(1, &engine.CancelInstance{Key: key})
		}
		n.runShortInstance()
		left, err := n.cancelAll()
		if err != nil {
			t.Errorf("%s: %v", n.name, err)
		}
		for _, l := range append(left, n.violations...) {
			t.Errorf("%s: %s", n.name, l)
		}
		if t.Failed() {
			return
		}
	}
}

func TestLargeMultiInstanceDoesNotStarveOthers(t *testing.T) {
	const items, done = 10_000, 3_000
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "items")
	part := n.partitions[0]
	part.engine.Tuning().StepLimit = 1000
	key := n.start("wide", fmt.Sprintf(`{"n":%d}`, items))
	n.runShortInstance()
	if err := n.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	jobs := sortedKeys(takeSnapshot(part).jobs)
	if len(jobs) != items {
		t.Fatalf("there are %d jobs, want %d", len(jobs), items)
	}
	for i, job := range jobs[:done] {
		n.send(1, &engine.CompleteJob{Key: job})
		if i%500 == 0 {
			n.runShortInstance()
		}
	}
	n.send(1, &engine.CancelInstance{Key: key})
	n.runShortInstance()
	left, err := n.cancelAll()
	if err != nil || len(left) > 0 {
		t.Errorf("%v; leftover state: %v", err, left)
	}
	n.checkInvariants(part)
	for _, b := range n.violations {
		t.Error(b)
	}
}

// multiplyingModels are three processes that throw the signal that starts them, so each instance creates three more.
const multiplyingModels = `
process one
start s1 signal=boom -> end e1 signal=boom
process two
start s2 signal=boom -> end e2 signal=boom
process three
start s3 signal=boom -> end e3 signal=boom`

func TestMultiplyingInstancesDoNotStarveOthers(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "multiplying")
	xml, err := modelXML(multiplyingModels[1:])
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := n.deploy(&deployment.File{Name: "boom.bpmn", Content: []byte(xml)}); err != nil ||
		rejection != nil {
		t.Fatal(err, rejection)
	}
	part := n.partitions[0]
	shortRound := func() {
		steps := 0
		n.transact(part, func(tx *engine.Tx) {
			tx.Scheduler.LimitTime(func() bool { steps++; return steps < 20 })
			tx.RunRound()
		})
	}
	n.transact(part, func(tx *engine.Tx) {
		tx.Scheduler.LimitTime(func() bool { return false })
		tx.Process(&engine.BroadcastSignal{Name: "boom"}, engine.Call{})
	})
	for range 100 {
		shortRound()
	}
	if waiting := part.state().Meta().WaitingQueues; waiting < 100 {
		t.Fatalf("only %d queues are waiting, want at least 100", waiting)
	}

	steps := 0
	part.engine.Tuning().BeforeStep = func(engine.Step) { steps++ }
	n.transact(part, func(tx *engine.Tx) {
		tx.Scheduler.LimitTime(func() bool { return false })
		tx.Process(&engine.CreateInstance{ProcessID: "good", Version: -1}, engine.Call{})
	})
	if steps != 0 {
		t.Errorf("a command without any time has taken %d steps", steps)
	}
	for range maxRounds {
		shortRound()
	}
	if jobs := len(takeSnapshot(part).jobs); jobs != 1 {
		t.Errorf("after %d rounds there are %d jobs, not that of the good instance", maxRounds, jobs)
	}
}

func TestLowSpacePausesGrowthButNotTermination(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "low space")
	part := n.partitions[0]
	round := func(lowOnSpace bool) (steps int) {
		part.engine.Tuning().BeforeStep = func(engine.Step) { steps++ }
		n.transact(part, func(tx *engine.Tx) {
			if lowOnSpace {
				tx.Scheduler.SetLowOnSpace()
			}
			tx.RunRound()
		})
		return steps
	}
	ended, active := n.start("round", `{}`), n.start("round", `{}`)
	for range 3 {
		round(false)
	}
	if steps := round(true); steps != 0 {
		t.Errorf("looping instances ran %d steps while space was low", steps)
	}
	n.send(1, &engine.CancelInstance{Key: ended})
	for range 5 {
		round(true)
	}
	if n.isActive(ended) || !n.isActive(active) {
		t.Errorf("low on space: canceled instance active: %v, other instance active: %v",
			n.isActive(ended), n.isActive(active))
	}
	if steps := round(false); steps == 0 {
		t.Error("no step ran after space became available")
	}
}

func TestTooManyInstructionsAreRejected(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "instructions")
	key, many := n.start("good", `{}`), engine.MaxInstructions+1
	for _, c := range []engine.Command{
		&modification.ModifyInstance{Key: key, Activate: slices.Repeat([]modification.Activation{{ElementID: "ga"}}, many)},
		&engine.CreateInstance{ProcessID: "good", Version: -1, Start: slices.Repeat([]string{"ga"}, many)},
	} {
		if r := n.replies[n.send(1, c)[0]].rejection; r == nil || r.Code != engine.InvalidArgument {
			t.Errorf("%T with %d instructions: %v", c, many, r)
		}
	}
}
