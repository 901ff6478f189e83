package engine_test

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// TestMetamorphicSuspension runs one step per transaction. It suspends the process instances after the first step that
// follows each command, in the next run after the second, and so on. While they are suspended the engine restarts.
func TestMetamorphicSuspension(t *testing.T) {
	forSampledCases(t, func(t *testing.T, c matrixCase) {
		stride := min(*metamorphicStride, 5)
		for steps, wasBusy := len(c.String())%stride, true; wasBusy; steps += stride {
			wasBusy = false
			r := newMatrixRun(t, c)
			r.partition(1).engine.Tuning().StepLimit = 1
			r.afterEachCommand = func() {
				for range steps {
					r.tickOne()
				}
				wasBusy = wasBusy || r.partition(1).state().Meta().WaitingQueues > 0
				r.suspendAndResume(steps%2 == 0)
			}
			r.start(matrixStartVariables())
			r.finishAndExpect(c.expected())
		}
	})
}

// suspendAndResume suspends the root or all process instances, and resumes them one by one after a restart.
func (r *matrixRun) suspendAndResume(onlyRoot bool) {
	p := r.partition(1)
	keys := sortedKeys(takeSnapshot(p).processes)
	if onlyRoot {
		keys = keys[:min(1, len(keys))]
	}
	for _, key := range keys {
		mustAccept(r.t, r.testCluster, &engine.SuspendInstance{Key: key})
	}
	for _, key := range keys {
		if err := r.runUntilIdle(); err != nil {
			r.t.Fatal(err)
		}
		p.engine = commands.NewEngine(*p.engine.Options())
		p.engine.Tuning().StepLimit = 1
		mustAccept(r.t, r.testCluster, &engine.ResumeInstance{Key: key})
	}
}

// mustAccept executes a command on partition 1 without running queued steps, and returns its response.
func mustAccept(t *testing.T, tc *testCluster, cmd engine.Command) any {
	t.Helper()
	reply := tc.replies[tc.send(1, cmd)[0]]
	if reply.rejection != nil {
		t.Fatalf("%T: %v", cmd, reply.rejection)
	}
	return reply.value
}

func TestSuspendingThousandsOfJobs(t *testing.T) {
	const jobs = 4500
	tc := newTestCluster(1)
	tc.skipChecks = true
	deployText(t, tc, `start s -> service a type=work each="=for i in 1..n return i"`)
	create := func(n int) int64 {
		cmd := &engine.CreateInstance{ProcessID: "p", Variables: fmt.Appendf(nil, `{"n":%d}`, n)}
		return mustAccept(t, tc, cmd).(*engine.Created).Key
	}
	expectActivatable := func(want int) {
		t.Helper()
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		if got := len(takeSnapshot(tc.partition(1)).activatable); got != want {
			t.Fatalf("the index has %d activatable jobs, want %d", got, want)
		}
	}
	large := create(jobs)
	expectActivatable(jobs)
	create(1)
	tc.partition(1).engine.Tuning().StepLimit = 1
	mustAccept(t, tc, &engine.SuspendInstance{Key: large})
	early := mustAccept(t, tc, &engine.ActivateJobs{Type: "work", Max: 1, Timeout: 1000}).(*engine.Activated)
	if len(early.Jobs) != 0 || early.Next == nil {
		t.Fatalf("before the jobs are withdrawn: got %+v, want no job and a cursor", early)
	}
	tc.partition(1).engine.Tuning().StepLimit = engine.MaxCommandSteps
	expectActivatable(1) // so activations do not read the suspended jobs
	mustAccept(t, tc, &engine.ResumeInstance{Key: large})
	expectActivatable(jobs + 1)
}

func TestSuspendingAnEndlessLoop(t *testing.T) {
	tc := newTestCluster(1)
	tc.skipChecks = true
	tc.partition(1).engine.Tuning().StepLimit = 100
	deployText(t, tc, `start s -> sub u {
		start us -> script a expr="=1" result=x -> exclusive g -> [=true] a
		g -> [default] end ue
	}
	boundary late on u timer=PT1M -> end e`)
	key := mustAccept(t, tc, &engine.CreateInstance{ProcessID: "p"}).(*engine.Created).Key
	for _, step := range []struct {
		cmd  engine.Command
		want string
	}{{&engine.SuspendInstance{Key: key}, "SUSPENDED"}, {&engine.ResumeInstance{Key: key}, "COMPLETED"}} {
		mustAccept(t, tc, step.cmd)
		if err := tc.advance(120_000); err != nil {
			t.Fatal(err)
		}
		if got := tc.readModel[entityID{record.KindProcessInstance, key}].(*record.ProcessInstance).State; got != step.want {
			t.Fatalf("after %T the instance is %s, want %s", step.cmd, got, step.want)
		}
	}
}

func TestEndlessMessagesDoNotWithholdTheJobsOfAResumption(t *testing.T) {
	tc := newTestCluster(1)
	tc.skipChecks = true
	deployText(t, tc, `start s -> service a type=work
	boundary m on a message=m key="=1" non-interrupting -> end e message=m publish=1 ttl=PT1H`)
	key := mustAccept(t, tc, &engine.CreateInstance{ProcessID: "p"}).(*engine.Created).Key
	mustAccept(t, tc, &engine.SuspendInstance{Key: key})
	for range 3 { // the subscription always finds another buffered message
		mustAccept(t, tc, &engine.PublishMessage{Name: "m", CorrelationKey: "1", TimeToLive: 3_600_000})
	}
	tc.send(1, &engine.ResumeInstance{Key: key})
	for range 200 {
		tc.transact(tc.partition(1), (*engine.Tx).RunRound)
		if tc.partition(1).state().Suspensions.Get(key) == nil {
			return
		}
	}
	t.Error("the resumption has not finished")
}

func TestResumptionAnnouncesJobs(t *testing.T) {
	tc := newTestCluster(1)
	deployText(t, tc, `start s -> service a type=work`)
	key := mustAccept(t, tc, &engine.CreateInstance{ProcessID: "p"}).(*engine.Created).Key
	mustAccept(t, tc, &engine.SuspendInstance{Key: key})
	tc.transact(tc.partition(1), func(tx *engine.Tx) {
		tx.Process(&engine.ResumeInstance{Key: key}, engine.Call{})
		if got := tx.AvailableJobs(); len(got) != 1 || got[0].Type != "work" {
			t.Errorf("waiting pollers are notified of %v, want the type work", got)
		}
	})
}

func TestBatchItemOfSuspendedInstanceFailsAlone(t *testing.T) {
	tc := newTestCluster(1)
	deployText(t, tc, `start s -> user a -> user b`)
	create := &batchop.Create{Type: record.BatchModify, Mappings: []migration.Mapping{{From: "a", To: "b"}}}
	add := &batchop.AddItems{Batch: mustAccept(t, tc, create).(int64)}
	for range 3 {
		key := mustAccept(t, tc, &engine.CreateInstance{ProcessID: "p"}).(*engine.Created).Key
		add.Items = append(add.Items, batchop.Item{Key: key})
	}
	mustAccept(t, tc, &engine.SuspendInstance{Key: add.Items[1].Key})
	mustAccept(t, tc, add)
	o := tc.readModel[entityID{record.KindBatchOperation, add.Batch}].(*record.BatchOperation)
	if o.State != "COMPLETED" || o.Completed != 2 || o.Failed != 1 {
		t.Errorf("got %+v, want 2 completed items and 1 failed", o)
	}
}

// suspensionChecker returns an observer of records that reports elements that start or end in a suspended instance.
func (tc *testCluster) suspensionChecker() func(record.Record) {
	isSuspended, newest := map[int64]bool{}, int64(0)
	return func(r record.Record) {
		switch r := r.(type) {
		case *record.ProcessInstance:
			isSuspended[r.Key] = r.State == engine.StateSuspended
		case *record.ElementInstance:
			if isSuspended[r.ProcessInstance] && (r.Key > newest || r.State != engine.StateActive) {
				tc.violations = append(tc.violations, fmt.Sprintf("%s became %s during a suspension", r.ElementID, r.State))
			}
			newest = max(newest, r.Key)
		}
	}
}
