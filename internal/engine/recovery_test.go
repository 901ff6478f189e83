package engine_test

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
)

// A process instance on which the engine failed stays stopped when somebody tries to cancel a part of it; cancelling the whole ends it.
func TestStoppedInstanceStaysStopped(t *testing.T) {
	w := newWorld(1)
	xml, err := modelXML("process p\nstart s -> call k process=q -> end e\nprocess q\nstart qs -> service a type=a -> end qe")
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := w.deploy(&deployment.File{Name: "m.bpmn", Content: []byte(xml)}); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	root := w.replies[w.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1})[0]].value.(*engine.Created).Key
	tx := w.parts[0].tx()
	call := tx.Instance(tx.Children(root)[0])
	task := tx.Instance(tx.Children(call.Called)[0])
	broken := true
	w.parts[0].e.Tuning().BeforeStep = func(s engine.Step) {
		if broken && s.Op == engine.OpComplete {
			panic("a defect")
		}
	}
	w.send(1, &engine.CompleteJob{Key: task.Job})
	if err := w.settle(); err != nil {
		t.Fatal(err)
	}
	broken = false
	for _, part := range []int64{call.Key, call.Called, task.Key} {
		if r := w.replies[w.send(1, &engine.CancelInstance{Key: part})[0]]; r.refused == nil || !w.parts[0].tx().Queues.IsStopped(root) {
			t.Errorf("cancelling the part %d: refused %v, still stopped: %v", part, r.refused, w.parts[0].tx().Queues.IsStopped(root))
		}
	}
	w.send(1, &engine.CancelInstance{Key: root})
	if err := w.settle(); err != nil || w.parts[0].tx().Instance(root) != nil {
		t.Errorf("the instance cannot be cancelled: %v", err)
	}
}

// TestSimulationWithPanics runs the simulation with an engine that panics whenever one root process instance in five takes one kind of step,
// each time it is tried. That stops these instances and does no harm to any other: the invariants hold, every command is answered and none is
// given up, and after all are cancelled nothing is left.
func TestSimulationWithPanics(t *testing.T) {
	length := 15 * time.Second
	if testing.Short() {
		length = 3 * time.Second
	}
	if *simulationTime != 0 {
		length = *simulationTime
	}
	runs, panics, stopped, begin := 0, 0, 0, time.Now()
	for seed := uint64(1); time.Since(begin) < length && runs < 400; seed++ {
		if *simulationSeed != 0 {
			seed = *simulationSeed
		}
		s := newSimulation(seed)
		s.disturb()
		if *simulationSeed != 0 {
			t.Logf("seed %d\n%s", s.seed, s.model)
			s.log = t.Logf
		}
		s.run()
		runs, panics, stopped = runs+1, panics+s.w.panics, stopped+s.w.stopped
		if len(s.w.broken) > 0 {
			t.Errorf("seed %d: %s", seed, strings.Join(s.w.broken[:min(5, len(s.w.broken))], "\n  "))
		}
		if *simulationSeed != 0 {
			break
		}
	}
	t.Logf("%d simulations, %d panics, %d process instances stopped", runs, panics, stopped)
}

// disturb chooses the kind of step that panics.
func (s *simulation) disturb() {
	r := rand.New(rand.NewPCG(s.seed, 9))
	at := []engine.Op{engine.OpActivate, engine.OpTakeFlow, engine.OpResume, engine.OpComplete, engine.OpEvent, engine.OpTimer, engine.OpStartItems, engine.OpCheckJoins}[r.IntN(8)]
	for _, p := range s.w.parts {
		p.e.Tuning().BeforeStep = func(st engine.Step) {
			if st.Op == at && st.Root != 0 && st.Root%5 == 0 {
				panic("a defect")
			}
		}
	}
}
