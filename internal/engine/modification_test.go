package engine_test

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/modification"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// jobCounts returns the number of jobs per element, as a formatted map.
func jobCounts(p *testPartition) string {
	count := map[string]int{}
	p.state().Inspect(func(e state.Entry) {
		if i, ok := e.Value.(*state.Instance); ok && i.Job != 0 {
			count[p.state().Job(i.Job).ElementID]++
		}
	})
	return fmt.Sprint(count)
}

func TestBulkModificationDoesNotBlockOtherInstances(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "modification")
	part := n.partitions[0]
	part.engine.Tuning().StepLimit = 200
	if _, rejection, err := n.deployNow(fileOf(t, "w.bpmn", `process w
start s -> sub u each="=for i in 1..2500 return i" {
  start us -> service a type=a -> service b type=b -> end ue
} -> service z type=z -> end e
boundary t on u timer=PT1H non-interrupting -> service y type=y -> end te`)); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	key := n.start("w", `{}`)
	for _, c := range []struct {
		cmd  modification.ModifyInstance
		want string
	}{
		{modification.ModifyInstance{}, "map[a:2500]"},
		{
			modification.ModifyInstance{
				Move: []modification.Movement{
					{
						From:           modification.Termination{ElementID: "a"},
						To:             modification.Activation{ElementID: "b"},
						UseSourceScope: true,
					},
				},
			},
			"map[b:2500]",
		},
		// rejected
		{
			modification.ModifyInstance{
				Move: []modification.Movement{
					{
						From:           modification.Termination{ElementID: "b"},
						To:             modification.Activation{ElementID: "us"},
						UseSourceScope: true,
					},
				},
			},
			"map[b:2500]",
		},
		{
			modification.ModifyInstance{
				Move: []modification.Movement{
					{
						From:           modification.Termination{ElementID: "b"},
						To:             modification.Activation{ElementID: "b"},
						UseSourceScope: true,
					},
				},
			},
			"map[b:2500]",
		},
		{
			modification.ModifyInstance{
				Activate:  []modification.Activation{{ElementID: "z"}},
				Terminate: []modification.Termination{{ElementID: "b"}},
			},
			"map[z:1]",
		},
	} {
		c.cmd.Key = key
		if err := n.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		n.send(1, &c.cmd)
		n.runShortInstance()
		if err := n.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		if got := jobCounts(part); got != c.want {
			t.Fatalf("after %+v there are the jobs %s, want %s", c.cmd, got, c.want)
		}
	}
	if left, err := n.cancelAll(); err != nil || len(left) > 0 || len(n.violations) > 0 {
		t.Error(err, left, n.violations)
	}
}

func TestModificationCannotEmptyCalledInstance(t *testing.T) {
	for _, many := range []int{5, engine.MaxInlineInstances + 100} {
		for sibling, rejection := range map[string]bool{"": true, "\nf -> service b type=b -> end be": false} {
			n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "emptied")
			part := n.partitions[0]
			part.engine.Tuning().StepLimit = engine.MaxCommandSteps
			if _, rejection, err := n.deployNow(fileOf(t, "w.bpmn", fmt.Sprintf(`process outer
start os -> call k process=inner -> service after type=after -> end oe
process inner
start s -> parallel f -> sub u each="=for i in 1..%d return i" {
  start us -> service a type=a -> end ue
} -> end e%s`, many, sibling))); err != nil || rejection != nil {
				t.Fatal(err, rejection)
			}
			outer := n.start("outer", `{}`)
			if err := n.runUntilIdle(); err != nil {
				t.Fatal(err)
			}
			var inner int64
			for key, p := range takeSnapshot(part).processes {
				if p.Parent == outer {
					inner = key
				}
			}
			r := n.replies[n.send(1, &modification.ModifyInstance{
				Key:       inner,
				Terminate: []modification.Termination{{ElementID: "a"}},
			})[0]]
			if err := n.runUntilIdle(); err != nil {
				t.Fatal(err)
			}
			want := fmt.Sprintf("map[a:%d]", many)
			if !rejection {
				want = "map[b:1]"
			}
			if got := jobCounts(part); (r.rejection != nil) != rejection || !n.isActive(outer) || got != want {
				t.Errorf("%d beside %q: %v; parent active: %t; jobs %s, want %s",
					many, sibling, r.rejection, n.isActive(outer), got, want)
			}
		}
	}
}

func TestConcurrentModificationsEmptyingChildTerminateParent(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "emptied")
	part := n.partitions[0]
	part.engine.Tuning().StepLimit = engine.MaxCommandSteps
	if _, rejection, err := n.deployNow(fileOf(t, "w.bpmn", `process outer
start os -> call k process=inner -> service after type=after -> end oe
process inner
start s -> parallel f -> service a type=a -> end e
f -> service b type=b -> end be`)); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	outer := n.start("outer", `{}`)
	if err := n.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	var inner int64
	for _, j := range takeSnapshot(part).jobs {
		inner = j.ProcessInstance
	}
	n.transact(part, func(tx *engine.Tx) {
		tx.Scheduler.LimitTime(func() bool { return false })
		tx.Process(&modification.ModifyInstance{
			Key:       inner,
			Terminate: []modification.Termination{{ElementID: "a"}},
		}, engine.Call{Request: 90001})
		tx.Process(&modification.ModifyInstance{
			Key:       inner,
			Terminate: []modification.Termination{{ElementID: "b"}},
		}, engine.Call{Request: 90002})
	})
	if err := n.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	snapshot := n.readModel[entityID{record.KindProcessInstance, outer}].(*record.ProcessInstance).State
	if one, other := n.replies[90001].rejection, n.replies[90002].rejection; one != nil || other != nil ||
		n.isActive(outer) || snapshot != engine.StateTerminated {
		t.Errorf("the modifications: %v, %v; parent active: %t, state %s", one, other, n.isActive(outer), snapshot)
	}
}

// startLargeInstance starts a process instance with 1,100 scopes that each wait for a job.
func (n *fixture) startLargeInstance() (key int64, model string) {
	n.t.Helper()
	n.partitions[0].engine.Tuning().StepLimit = engine.MaxCommandSteps
	model = "process w\nstart s -> sub u each=\"=for i in 1..1100 return i\" {\n  start us -> service a type=a -> " +
		"service b type=b -> end ue\n} -> end e"
	if _, rejection, err := n.deployNow(fileOf(n.t, "w.bpmn", model)); err != nil || rejection != nil {
		n.t.Fatal(err, rejection)
	}
	key = n.start("w", `{}`)
	if err := n.runUntilIdle(); err != nil {
		n.t.Fatal(err)
	}
	return key, model
}

func TestBulkModificationContinuesAfterMigration(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "modification")
	part := n.partitions[0]
	key, model := n.startLargeInstance()
	d, rejection, err := n.deployNow(fileOf(t, "w.bpmn",
		strings.NewReplacer("service a ", "service a2 ", "service b ", "service b2 ").Replace(model)))
	if err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	n.transact(part, func(tx *engine.Tx) {
		tx.Scheduler.LimitTime(func() bool { return false })
		tx.Process(&modification.ModifyInstance{
			Key: key,
			Move: []modification.Movement{{From: modification.Termination{ElementID: "a"}, UseSourceScope: true,
				To: modification.Activation{
					ElementID: "b",
					Variables: []modification.ScopedVariables{{ScopeID: "b", Variables: []byte(`{"x":1}`)}},
				}}},
		}, engine.Call{Request: 90001})
	})
	id := n.send(1, &migration.MigrateInstance{
		Key:     key,
		Target:  d.Processes[0].Key,
		Mapping: []migration.Mapping{{From: "u", To: "u"}, {From: "a", To: "a2"}, {From: "b", To: "b2"}},
	})[0]
	if err := n.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	if got := jobCounts(part); n.replies[90001].rejection != nil || n.replies[id].rejection != nil ||
		got != "map[b2:1100]" {
		t.Errorf("modification: %v, migration: %v; jobs %s, want all moved and migrated",
			n.replies[90001].rejection, n.replies[id].rejection, got)
	}
}

func TestBulkModificationBoundsQueuedVariables(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "modification")
	part := n.partitions[0]
	key, _ := n.startLargeInstance()
	part.engine.Tuning().StepLimit = 20
	vars := []byte(`{"x":"` + strings.Repeat("x", 50_000) + `"}`)
	n.send(1, &modification.ModifyInstance{
		Key: key,
		Move: []modification.Movement{{From: modification.Termination{ElementID: "a"}, UseSourceScope: true,
			To: modification.Activation{
				ElementID: "b",
				Variables: []modification.ScopedVariables{{ScopeID: "b", Variables: vars}},
			}}},
	})
	most := 0
	for part.state().Meta().WaitingQueues > 0 {
		size, q := 0, part.state().Queues.Header(key)
		for row := q.First; row != 0 && row <= q.Last; row++ {
			size += len(part.state().Queues.Steps(key, row))
		}
		most = max(most, size)
		n.tickOne()
	}
	if got := jobCounts(part); got != "map[b:1100]" || most < len(vars) || most > 2*modification.MaxStepVariableBytes {
		t.Errorf("jobs %s; at most %d bytes of steps were stored, want no more than %d",
			got, most, 2*modification.MaxStepVariableBytes)
	}
}

func TestBulkMoveIntoOneScopeIsLinear(t *testing.T) {
	cost := map[int]uint64{}
	for _, many := range []int{1500, 3000} {
		n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "modification")
		part := n.partitions[0]
		part.engine.Tuning().StepLimit = engine.MaxCommandSteps
		if _, rejection, err := n.deployNow(fileOf(t, "w.bpmn",
			"process w\nstart s -> service a type=a -> sub v {\n  start vs -> service b type=b -> end ve\n} -> end e")); err !=
			nil || rejection != nil {
			t.Fatal(err, rejection)
		}
		key := n.start("w", `{}`)
		for range many / 500 {
			c := &modification.ModifyInstance{Key: key}
			for range 500 {
				c.Activate = append(c.Activate, modification.Activation{ElementID: "a"})
			}
			n.send(1, c)
		}
		if err := n.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		n.send(1, &modification.ModifyInstance{
			Key: key,
			Move: []modification.Movement{
				{From: modification.Termination{ElementID: "a"}, To: modification.Activation{ElementID: "b"}},
			},
		})
		if err := n.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		runtime.ReadMemStats(&after)
		cost[many] = after.Mallocs - before.Mallocs
		if got, want := jobCounts(part), fmt.Sprintf("map[b:%d]", many+1); got != want ||
			len(part.state().Children(key)) != 1 {
			t.Errorf("jobs %s in %d scopes, want %s in one", got, len(part.state().Children(key)), want)
		}
	}
	if cost[3000] > 3*cost[1500] {
		t.Errorf("moving 1,500 takes %d allocations, moving 3,000 takes %d", cost[1500], cost[3000])
	}
}
