package engine_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
)

// TestStoppedInstanceStaysStopped checks that only canceling the root ends a stopped instance.
func TestStoppedInstanceStaysStopped(t *testing.T) {
	tc := newTestCluster(1)
	xml, err := modelXML(
		"process p\nstart s -> call k process=q -> end e\nprocess q\nstart qs -> service a type=a -> end qe")
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := tc.deploy(&deployment.File{Name: "m.bpmn", Content: []byte(xml)}); err != nil ||
		rejection != nil {
		t.Fatal(err, rejection)
	}
	root := tc.replies[tc.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1})[0]].value.(*engine.Created).Key
	tx := tc.partitions[0].state()
	call := tx.Instance(tx.Children(root)[0])
	task := tx.Instance(tx.Children(call.Called)[0])
	broken := true
	tc.partitions[0].engine.Tuning().BeforeStep = func(s engine.Step) {
		if broken && s.Op == engine.OpComplete {
			panic("injected panic")
		}
	}
	tc.send(1, &engine.CompleteJob{Key: task.Job})
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	broken = false
	for _, part := range []int64{call.Key, call.Called, task.Key} {
		if r := tc.replies[tc.send(1, &engine.CancelInstance{Key: part})[0]]; r.rejection == nil ||
			!tc.partitions[0].state().Queues.IsStopped(root) {
			t.Errorf("canceling the part %d: rejection %v, still stopped: %v",
				part, r.rejection, tc.partitions[0].state().Queues.IsStopped(root))
		}
	}
	tc.send(1, &engine.CancelInstance{Key: root})
	if err := tc.runUntilIdle(); err != nil || tc.partitions[0].state().Instance(root) != nil {
		t.Errorf("the instance cannot be canceled: %v", err)
	}
}

// The overdue timer comes first and stops the instance, while the message waits for its turn.
func TestStoppedResumptionFreesItsMessages(t *testing.T) {
	tc := newTestCluster(1)
	deployText(t, tc, `process p
start s -> receive r message=m key="=1" -> end e
boundary t on r timer=PT1M -> end te`)
	create := func() int64 {
		return tc.replies[tc.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1})[0]].value.(*engine.Created).Key
	}
	stopped := create()
	tc.send(1, &engine.SuspendInstance{Key: stopped})
	if err := tc.advance(120_000); err != nil {
		t.Fatal(err)
	}
	tc.send(1, &engine.PublishMessage{Name: "m", CorrelationKey: "1", TimeToLive: 60_000})
	tc.partition(1).engine.Tuning().BeforeStep = func(s engine.Step) {
		if s.Op == engine.OpTimer {
			panic("injected panic")
		}
	}
	for _, run := range []func(){func() { tc.send(1, &engine.ResumeInstance{Key: stopped}) }, func() { create() }} {
		run()
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
	}
	if roots := tc.activeRoots(); tc.stopped != 1 || len(roots) != 1 || roots[0] != stopped {
		t.Errorf("%d instances were stopped and %v are active, want only %d", tc.stopped, roots, stopped)
	}
}

// A subscription of a backlog whose inter-partition message becomes a dead letter must not block the others.
func TestDeadLetterDoesNotBlockBacklog(t *testing.T) {
	for name, fails := range map[string]func(engine.PartitionMessage) bool{
		"request": func(m engine.PartitionMessage) bool {
			s, ok := m.(*engine.OpenSubscription)
			return ok && s.Name == "lost"
		},
		"reply": func(m engine.PartitionMessage) bool {
			r, ok := m.(*engine.BacklogReply)
			return ok && r.Next.Key == 0
		},
	} {
		t.Run(name, func(t *testing.T) {
			tc := newTestCluster(2)
			other := tc.routing().CorrelationPartition("1")%2 + 1
			deployText(t, tc, `process p
start s -> eventgate g -> catch a message=lost key="=1" -> end ae
g -> catch b message=buffered key="=1" -> end be`)
			tc.send(other%2+1, &engine.PublishMessage{Name: "buffered", CorrelationKey: "1", TimeToLive: 60_000})
			for _, p := range tc.partitions {
				p.engine.Tuning().BeforeStep = func(s engine.Step) {
					if s.Op == engine.OpMessage && fails(engine.MessageOfStep(s)) {
						panic("injected panic")
					}
				}
			}
			tc.send(other, &engine.CreateInstance{ProcessID: "p", Version: -1})
			if err := tc.runUntilIdle(); err != nil {
				t.Fatal(err)
			}
			if roots := tc.activeRoots(); len(roots) != 0 || len(tc.alarms) == 0 {
				t.Errorf("active instances %v and alarms %q, want only alarms", roots, tc.alarms)
			}
		})
	}
}

// TestSimulationWithPanics makes every fifth root process instance panic at one kind of step. The invariants must hold,
// every command must get a response, and canceling must leave no state.
func TestSimulationWithPanics(t *testing.T) {
	runs, panics, stopped := 0, 0, 0
	for seed := range simulationSeeds(30, 150) {
		s := newSimulation(seed)
		s.injectPanics()
		if *simulationSeed != 0 {
			t.Logf("seed %d\n%s", s.seed, s.model)
			s.log = t.Logf
		}
		s.run()
		runs, panics, stopped = runs+1, panics+s.cluster.panics, stopped+s.cluster.stopped
		if len(s.cluster.violations) > 0 {
			t.Errorf("seed %d: %s", seed, strings.Join(s.cluster.violations[:min(5, len(s.cluster.violations))], "\n  "))
		}
	}
	t.Logf("%d simulations, %d panics, %d process instances stopped", runs, panics, stopped)
}

// injectPanics chooses the kind of step that panics.
func (s *simulation) injectPanics() {
	r := rand.New(rand.NewPCG(s.seed, 9))
	at := []engine.Op{engine.OpActivate, engine.OpTakeFlow, engine.OpResume, engine.OpComplete, engine.OpEvent,
		engine.OpTimer, engine.OpStartItems, engine.OpCheckJoins}[r.IntN(8)]
	for _, p := range s.cluster.partitions {
		p.engine.Tuning().BeforeStep = func(st engine.Step) {
			if st.Op == at && st.Root != 0 && st.Root%5 == 0 {
				panic("injected panic")
			}
		}
	}
}
