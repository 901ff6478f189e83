package engine_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

const migrationSource = `process w
start s -> sub u each="=for i in 1..7 return i" as=it collect=out value="=r" {
  start us -> service a type=a -> end ue
  boundary as on a signal=boom non-interrupting -> service y type=y -> end ye
  boundary at on a timer=PT1M -> service q type=q -> end qe
  boundary am on a message=m key="=string(it)" -> service p type=p -> end pe
} -> service z type=z -> end e
`

// migrationTarget is migrationSource with different ids and element order.
const migrationTarget = `process w
start s -> manual first -> exclusive x -> sub v each="=for i in 1..7 return i" as=it collect=out value="=r" {
  start vs -> manual before -> service b type=b -> end ve
  boundary bm on b message=m key="=string(it)" -> service bp type=p -> end pe
  boundary bt on b timer=PT1M -> service bq type=q -> end qe
  boundary bs on b signal=boom non-interrupting -> service by type=y -> end ye
} -> service zz type=z -> end e
`

// interference is an event that occurs during a migration.
type interference struct {
	name string
	cmd  func(n *fixture, root int64) engine.Command
	want string // the jobs afterwards
}

var interferences = []interference{
	{"nothing", nil, "map[b:7]"},
	{"a restart", func(n *fixture, _ int64) engine.Command {
		old := n.partitions[0].engine
		n.partitions[0].engine = commands.NewEngine(*old.Options())
		n.partitions[0].engine.Tuning().StepLimit, n.partitions[0].engine.Tuning().InlineLimit = old.Tuning().StepLimit,
			old.Tuning().InlineLimit
		return nil
	}, "map[b:7]"},
	{"a signal", func(*fixture, int64) engine.Command { return &engine.BroadcastSignal{Name: "boom"} }, "map[b:7 by:7]"},
	{"a minute", func(n *fixture, _ int64) engine.Command { n.now += 60_000; return &engine.Tick{} }, "map[bq:7]"},
	{"a message", func(*fixture, int64) engine.Command {
		return &engine.PublishMessage{Name: "m", CorrelationKey: "5"}
	}, "map[b:6 bp:1]"},
	{"a worker", func(n *fixture, _ int64) engine.Command {
		return &engine.CompleteJob{
			Key:       anyKey(rand.New(rand.NewPCG(9, 9)), takeSnapshot(n.partitions[0]).jobs),
			Variables: []byte(`{"r":1}`),
		}
	}, "map[b:6]"},
	{"a cancellation", func(_ *fixture, root int64) engine.Command { return &engine.CancelInstance{Key: root} }, "map[]"},
}

// prepareMigration starts an instance that waits at its jobs, and returns it with the command that migrates it.
func (n *fixture) prepareMigration() (int64, *migration.MigrateInstance) {
	n.t.Helper()
	if _, rejection, err := n.deployNow(fileOf(n.t, "w.bpmn", migrationSource)); err != nil || rejection != nil {
		n.t.Fatal(err, rejection)
	}
	key := n.start("w", `{"r":0}`)
	if err := n.runUntilIdle(); err != nil {
		n.t.Fatal(err)
	}
	d, rejection, err := n.deployNow(fileOf(n.t, "w.bpmn", migrationTarget))
	if err != nil || rejection != nil {
		n.t.Fatal(err, rejection)
	}
	c := &migration.MigrateInstance{Key: key, Target: d.Processes[0].Key}
	for _, m := range strings.Fields("u>v a>b as>bs at>bt am>bm z>zz") {
		from, to, _ := strings.Cut(m, ">")
		c.Mapping = append(c.Mapping, migration.Mapping{From: from, To: to})
	}
	return key, c
}

// TestEventsDuringIncrementalMigration checks that an event at any step acts as if it followed the migration.
func TestEventsDuringIncrementalMigration(t *testing.T) {
	for _, one := range interferences {
		rejection, before, moving := 0, 0, 0
		for at := 0; ; at++ {
			n := newFixture(t, rand.New(rand.NewPCG(1, 1)), one.name)
			part := n.partitions[0]
			key, migrate := n.prepareMigration()
			part.engine.Tuning().StepLimit, part.engine.Tuning().InlineLimit = 1, 2
			id := n.send(1, migrate)[0]
			for range at {
				n.tickOne()
			}
			_, over := n.replies[id]
			if s := part.engine.Begin(part.state(), n.now).Scheduler.ActiveMigration(key); s != nil &&
				engine.PayloadOf[migration.Progress](s).Moving {
				moving++
			} else if s != nil {
				before++
			}
			if !over {
				if r := n.replies[n.send(1, &engine.SetVariables{Scope: key, Variables: []byte(`{"r":2}`)})[0]]; r.rejection ==
					nil || r.rejection.Code != engine.InvalidState {
					t.Fatalf("%s after %d rounds: a variable can be set: %v", one.name, at, r.rejection)
				}
			}
			if one.cmd != nil {
				if cmd := one.cmd(n, key); cmd != nil {
					if r := n.replies[n.send(1, cmd)[0]]; r.rejection != nil {
						t.Fatalf("%s after %d rounds: %v", one.name, at, r.rejection)
					}
				}
			}
			n.checkInvariants(part)
			if err := n.runUntilIdle(); err != nil {
				t.Fatal(err)
			}
			r, responded := n.replies[id]
			if r.rejection != nil {
				rejection++
			}
			if entries := n.countAuditEntries("MIGRATE"); entries != 1 && r.rejection == nil ||
				entries != 0 && r.rejection != nil {
				t.Errorf("%s after %d rounds: the audit log has %d migrations", one.name, at, entries)
			}
			if got := jobCounts(part); got != one.want || !responded || r.rejection != nil && one.want != "map[]" {
				t.Fatalf("%s after %d rounds: responded: %t, %v; jobs %s, want %s",
					one.name, at, responded, r.rejection, got, one.want)
			}
			part.state().Inspect(func(e state.Entry) {
				if i, ok := e.Value.(*state.Instance); ok && i.Definition != migrate.Target {
					t.Errorf("%s after %d rounds: element instance %d still has the old definition", one.name, at, i.Key)
				}
			})
			n.checkIdleInvariants()
			if left, err := n.cancelAll(); err != nil || len(left) > 0 || len(n.violations) > 0 {
				t.Fatalf("%s after %d rounds: %v %v %v", one.name, at, err, left, n.violations)
			}
			if over {
				break
			}
		}
		if before < 5 || moving < 5 || (rejection > 0) != (one.want == "map[]") {
			t.Errorf("%s occurred %d times in the first pass and %d times in the second; %d migrations were rejected",
				one.name, before, moving, rejection)
		}
	}
}

func TestRejectedIncrementalMigrationChangesNothing(t *testing.T) {
	n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "rejection")
	part := n.partitions[0]
	part.engine.Tuning().InlineLimit = 2
	key, migrate := n.prepareMigration()
	before := fmt.Sprint(takeSnapshot(part).instances[key])
	migrate.Mapping = migrate.Mapping[:1]
	id := n.send(1, migrate)[0]
	if err := n.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	r := n.replies[id].rejection
	if r == nil || strings.Count(r.Message, "Element 'a' is active and has no mapping.") != 1 {
		t.Errorf("the rejection is %v", r)
	}
	if after := fmt.Sprint(takeSnapshot(part).instances[key]); after != before || jobCounts(part) != "map[a:7]" {
		t.Errorf("the process instance was %s and is %s, with jobs %s", before, after, jobCounts(part))
	}
	if n.countAuditEntries("MIGRATE") != 0 {
		t.Error("the audit log has a migration that was rejected")
	}
}

func (n *fixture) countAuditEntries(operation string) (count int) {
	for _, r := range n.readModel {
		if a, ok := r.(*record.Audit); ok && a.Operation == operation {
			count++
		}
	}
	return count
}

func TestPanicDuringMigrationStopsInstance(t *testing.T) {
	for at := range 12 {
		n := newFixture(t, rand.New(rand.NewPCG(1, 1)), "panic")
		part := n.partitions[0]
		key, migrate := n.prepareMigration()
		part.engine.Tuning().StepLimit, part.engine.Tuning().InlineLimit = 1, 2
		id := n.send(1, migrate)[0]
		for range at {
			n.tickOne()
		}
		if _, over := n.replies[id]; over {
			t.Fatalf("after %d rounds the migration has already finished", at)
		}
		part.engine.Tuning().BeforeStep = func(s engine.Step) {
			if s.Op == engine.OpMigrate {
				panic("injected panic")
			}
		}
		if err := n.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		if r := n.replies[id]; r.rejection == nil || !part.state().Queues.IsStopped(key) {
			t.Errorf("after %d rounds: the response is %+v", at, r)
		}
		n.send(1, &engine.CancelInstance{Key: key})
		if err := n.runUntilIdle(); err != nil || n.isActive(key) || len(n.violations) > 0 {
			t.Errorf("after %d rounds: it cannot be canceled: %v %v", at, err, n.violations)
		}
	}
}

func TestTargetDeletedDuringIncrementalMigration(t *testing.T) {
	tc := newTestCluster(1)
	tc.partition(1).engine.Tuning().InlineLimit = 1
	deployText(t, tc, `start s -> user a each="=[1,2,3]"`)
	key := mustAccept(t, tc, &engine.CreateInstance{ProcessID: "p"}).(*engine.Created).Key
	deployText(t, tc, `start s -> user a each="=[1,2,3]" -> end e`)
	target := tc.partition(1).state().Deployments.DefinitionVersion(engine.DefaultTenant, "p", 2).Key
	migrate := &migration.MigrateInstance{Key: key, Target: target, Mapping: []migration.Mapping{{From: "a", To: "a"}}}
	request := tc.send(1, migrate, &deployment.DeleteResource{Key: target})[0]
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	if r := tc.replies[request].rejection; r == nil || r.Code != engine.NotFound {
		t.Errorf("got %v, want NOT_FOUND", r)
	}
}
