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

// Neighbours that harm others wherever work is shared: one goes round without a wait, one is wide, one loops over a long list, one carries much along, and in
// two of them many wait for what each move of another token may bring.
const hostileModels = `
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

// joiningModel has a token that goes round for ever, and joins that wait for it.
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

// hostile are the processes that harm others, with the variables that make them do so.
var hostile = []struct{ process, vars string }{
	{"round", `{}`}, {"wide", `{"n":700}`}, {"long", `{"n":400}`}, {"heavy", `{"v":"` + strings.Repeat("x", 1<<18) + `"}`}, {"conditions", `{"n":0}`}, {"joins", `{}`},
}

// neighbourhood is a world of good and hostile instances.
type neighbourhood struct {
	*world
	t    *testing.T
	name string
}

func newNeighbourhood(t *testing.T, r *rand.Rand, name string) *neighbourhood {
	w := newWorld(1)
	w.lazy = true
	e := w.parts[0].e
	e.Tuning().StepLimit, e.Tuning().MaxHops = []int{3, 10, 50, 1000}[r.IntN(4)], 3000
	if _, rejection, err := w.deploy(fileOf(t, "m.bpmn", hostileModels[1:])); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	return &neighbourhood{w, t, name}
}

func fileOf(t *testing.T, name, model string) *deployment.File {
	t.Helper()
	xml, err := modelXML(model)
	if err != nil {
		t.Fatal(err)
	}
	return &deployment.File{Name: name, Content: []byte(xml)}
}

// deployNow deploys on the one partition, and lets nothing else happen meanwhile.
func (n *neighbourhood) deployNow(file *deployment.File) (*deployment.Deployed, *engine.Rejection, error) {
	cmd, rejection := deployment.Prepare("", []*deployment.File{file})
	if rejection != nil {
		return nil, rejection, nil
	}
	r := n.replies[n.send(1, cmd)[0]]
	if r.refused != nil {
		return nil, r.refused, nil
	}
	d, ok := r.value.(*deployment.Deployed)
	if !ok {
		return nil, nil, errors.New("the deployment was not answered")
	}
	return d, nil, nil
}

func (n *neighbourhood) start(process, vars string) int64 {
	id := n.send(1, &engine.CreateInstance{ProcessID: process, Version: -1, Variables: []byte(vars)})[0]
	if r := n.replies[id]; r.refused != nil {
		n.t.Fatalf("%s: %s cannot be started: %v", n.name, process, r.refused)
	}
	return n.replies[id].value.(*engine.Created).Key
}

// soon is how many turns a short instance may take from one wait to the next, whatever its neighbours do.
const soon = 12

// within gives everybody a few turns, and fails when what was to happen has not happened then.
func (n *neighbourhood) within(what string, happened func() bool) {
	n.t.Helper()
	for i := 0; !happened(); i++ {
		if i == soon {
			n.t.Fatalf("%s: after %d turns %s", n.name, soon, what)
		}
		n.tickOne()
	}
}

// jobOf finds the open job of a process instance.
func (n *neighbourhood) jobOf(instance int64) (key int64) {
	tx := n.parts[0].tx()
	for _, child := range tx.ChildrenAfter(instance, 0, math.MaxInt) {
		if i := tx.Instance(child); i.Job != 0 {
			key = i.Job
		}
	}
	return key
}

func (n *neighbourhood) lives(instance int64) bool { return n.parts[0].tx().Instance(instance) != nil }

// aGoodOne runs from its start to its end beside all others, with a bounded number of turns at each wait.
func (n *neighbourhood) aGoodOne() {
	n.t.Helper()
	key := n.start("good", `{}`)
	n.within("a good instance has no job", func() bool { return n.jobOf(key) != 0 })
	n.send(1, &engine.CompleteJob{Key: n.jobOf(key)})
	n.within("it has not completed its job", func() bool { return n.jobOf(key) == 0 && n.hasTimer(key) })
	n.now += 5000
	n.within("its timer has not let it end", func() bool { return !n.lives(key) })
}

func (n *neighbourhood) hasTimer(instance int64) bool {
	tx := n.parts[0].tx()
	return slices.ContainsFunc(tx.ChildrenAfter(instance, 0, math.MaxInt), func(child int64) bool { return len(tx.TimersOf(child)) > 0 })
}

// Whatever some instances do, every other one ends in time. Cancelling works on each, and leaves nothing.
func TestOthersEndInTime(t *testing.T) {
	for seed := range uint64(40) {
		r := rand.New(rand.NewPCG(seed, 1))
		n := newNeighbourhood(t, r, fmt.Sprintf("seed %d", seed))
		n.deployed(joiningModel(60))
		bad := map[int64]bool{}
		if seed%2 == 1 { // those that are bad make the engine panic as well, at one kind of step
			at := []engine.Op{engine.OpActivate, engine.OpTakeFlow, engine.OpComplete, engine.OpStartItems, engine.OpEvent}[r.IntN(5)]
			n.parts[0].e.Tuning().BeforeStep = func(s engine.Step) {
				if s.Op == at && bad[s.Root] {
					panic("a defect")
				}
			}
		}
		for range 3 {
			for _, i := range r.Perm(len(hostile))[:1+r.IntN(3)] {
				bad[n.start(hostile[i].process, hostile[i].vars)] = true
			}
			n.aGoodOne()
		}
		n.check(n.parts[0])
		for _, key := range sortedKeys(bad) { // as fast as any other command
			n.send(1, &engine.CancelInstance{Key: key})
		}
		n.aGoodOne()
		left, err := n.clear()
		if err != nil {
			t.Errorf("%s: %v", n.name, err)
		}
		for _, l := range append(left, n.broken...) {
			t.Errorf("%s: %s", n.name, l)
		}
		if t.Failed() {
			return
		}
	}
}

// An instance of 10,000 items that opens, whose jobs are done and whose results are collected, and that is cancelled, leaves each good one its turns as well.
func TestOthersEndInTimeBesideThousandsOfItems(t *testing.T) {
	const items, done = 10_000, 3_000
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "items")
	part := n.parts[0]
	part.e.Tuning().StepLimit = 1000
	key := n.start("wide", fmt.Sprintf(`{"n":%d}`, items))
	n.aGoodOne()
	if err := n.settle(); err != nil {
		t.Fatal(err)
	}
	jobs := sortedKeys(takePicture(part).jobs)
	if len(jobs) != items {
		t.Fatalf("there are %d jobs, want %d", len(jobs), items)
	}
	for i, job := range jobs[:done] {
		n.send(1, &engine.CompleteJob{Key: job})
		if i%500 == 0 {
			n.aGoodOne()
		}
	}
	n.send(1, &engine.CancelInstance{Key: key})
	n.aGoodOne()
	left, err := n.clear()
	if err != nil || len(left) > 0 {
		t.Errorf("%v; what is left: %v", err, left)
	}
	n.check(part)
	for _, b := range n.broken {
		t.Error(b)
	}
}

// Three processes that the same signal starts, and that throw it again: each instance leaves three behind.
const multiplyingModels = `
process one
start s1 signal=boom -> end e1 signal=boom
process two
start s2 signal=boom -> end e2 signal=boom
process three
start s3 signal=boom -> end e3 signal=boom`

// Instances that multiply without end make nobody wait longer: not even one whose start met a moment without any time, and so needs a turn.
func TestMultiplyingInstancesLeaveOthersTheirTurn(t *testing.T) {
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "multiplying")
	xml, err := modelXML(multiplyingModels[1:])
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := n.deploy(&deployment.File{Name: "boom.bpmn", Content: []byte(xml)}); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	part := n.parts[0]
	shortRound := func() {
		steps := 0
		n.batch(part, func(tx *engine.Tx) {
			tx.Scheduler.LimitTime(func() bool { steps++; return steps < 20 })
			tx.RunRound()
		})
	}
	n.batch(part, func(tx *engine.Tx) {
		tx.Scheduler.LimitTime(func() bool { return false })
		tx.Process(&engine.BroadcastSignal{Name: "boom"}, engine.Call{})
	})
	for range 100 {
		shortRound()
	}
	if waiting := part.tx().Meta().WaitingQueues; waiting < 100 {
		t.Fatalf("only %d wait for a turn: nothing multiplies", waiting)
	}

	steps := 0
	part.e.Tuning().BeforeStep = func(engine.Step) { steps++ }
	n.batch(part, func(tx *engine.Tx) {
		tx.Scheduler.LimitTime(func() bool { return false })
		tx.Process(&engine.CreateInstance{ProcessID: "good", Version: -1}, engine.Call{})
	})
	if steps != 0 {
		t.Errorf("a command without any time has taken %d steps", steps)
	}
	for range soon {
		shortRound()
	}
	if jobs := len(takePicture(part).jobs); jobs != 1 {
		t.Errorf("after %d rounds there are %d jobs, not that of the good instance", soon, jobs)
	}
}

// While space is spared, who goes on and on stands still, so that something is left for those who finish; what is being ended gives space back. With
// room again everybody goes on.
func TestNobodyGrowsWhileSpaceIsSpared(t *testing.T) {
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "sparing")
	part := n.parts[0]
	round := func(spare bool) (steps int) {
		part.e.Tuning().BeforeStep = func(engine.Step) { steps++ }
		n.batch(part, func(tx *engine.Tx) {
			if spare {
				tx.Scheduler.SetLowOnSpace()
			}
			tx.RunRound()
		})
		return steps
	}
	ended, lives := n.start("round", `{}`), n.start("round", `{}`)
	for range 3 {
		round(false)
	}
	if steps := round(true); steps != 0 {
		t.Errorf("those who go round took %d steps while space was spared", steps)
	}
	n.send(1, &engine.CancelInstance{Key: ended})
	for range 5 {
		round(true)
	}
	if n.lives(ended) || !n.lives(lives) {
		t.Errorf("while space was spared: the cancelled instance lives: %v, the other: %v", n.lives(ended), n.lives(lives))
	}
	if steps := round(false); steps == 0 {
		t.Error("with room again nobody goes on")
	}
}

// A command with more instructions than can be followed at once is refused before anything has happened.
func TestInstructionsAreBounded(t *testing.T) {
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "instructions")
	key, many := n.start("good", `{}`), engine.MaxInstructions+1
	for _, c := range []engine.Command{
		&modification.ModifyInstance{Key: key, Activate: slices.Repeat([]modification.Activation{{ElementID: "ga"}}, many)},
		&engine.CreateInstance{ProcessID: "good", Version: -1, Start: slices.Repeat([]string{"ga"}, many)},
	} {
		if r := n.replies[n.send(1, c)[0]].refused; r == nil || r.Code != engine.InvalidArgument {
			t.Errorf("%T with %d instructions: %v", c, many, r)
		}
	}
}
