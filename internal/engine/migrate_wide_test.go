package engine_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

const wideToMigrate = `process w
start s -> sub u each="=for i in 1..7 return i" as=it collect=out value="=r" {
  start us -> service a type=a -> end ue
  boundary as on a signal=boom non-interrupting -> service y type=y -> end ye
  boundary at on a timer=PT1M -> service q type=q -> end qe
  boundary am on a message=m key="=string(it)" -> service p type=p -> end pe
} -> service z type=z -> end e
`

// widelyMigrated is the same under other names and in another order.
const widelyMigrated = `process w
start s -> manual first -> exclusive x -> sub v each="=for i in 1..7 return i" as=it collect=out value="=r" {
  start vs -> manual before -> service b type=b -> end ve
  boundary bm on b message=m key="=string(it)" -> service bp type=p -> end pe
  boundary bt on b timer=PT1M -> service bq type=q -> end qe
  boundary bs on b signal=boom non-interrupting -> service by type=y -> end ye
} -> service zz type=z -> end e
`

// interlude happens in the midst of a migration.
type interlude struct {
	name string
	cmd  func(n *neighbourhood, root int64) engine.Command
	want string // the jobs afterwards
}

var interludes = []interlude{
	{"nothing", nil, "map[b:7]"},
	{"a restart", func(n *neighbourhood, _ int64) engine.Command {
		old := n.parts[0].e
		n.parts[0].e = commands.NewEngine(*old.Options())
		n.parts[0].e.Tuning().StepLimit, n.parts[0].e.Tuning().InlineLimit = old.Tuning().StepLimit, old.Tuning().InlineLimit
		return nil
	}, "map[b:7]"},
	{"a signal", func(*neighbourhood, int64) engine.Command { return &engine.BroadcastSignal{Name: "boom"} }, "map[b:7 by:7]"},
	{"a minute", func(n *neighbourhood, _ int64) engine.Command { n.now += 60_000; return &engine.Tick{} }, "map[bq:7]"},
	{"a message", func(*neighbourhood, int64) engine.Command {
		return &engine.PublishMessage{Name: "m", CorrelationKey: "5"}
	}, "map[b:6 bp:1]"},
	{"a worker", func(n *neighbourhood, _ int64) engine.Command {
		return &engine.CompleteJob{Key: anyKey(rand.New(rand.NewPCG(9, 9)), takePicture(n.parts[0]).jobs), Variables: []byte(`{"r":1}`)}
	}, "map[b:6]"},
	{"an end", func(_ *neighbourhood, root int64) engine.Command { return &engine.CancelInstance{Key: root} }, "map[]"},
}

// toMigrate starts a process instance whose jobs wait, and says how it is to be migrated.
func (n *neighbourhood) toMigrate() (int64, *migration.MigrateInstance) {
	n.t.Helper()
	if _, rejection, err := n.deployNow(fileOf(n.t, "w.bpmn", wideToMigrate)); err != nil || rejection != nil {
		n.t.Fatal(err, rejection)
	}
	key := n.start("w", `{"r":0}`)
	if err := n.settle(); err != nil {
		n.t.Fatal(err)
	}
	d, rejection, err := n.deployNow(fileOf(n.t, "w.bpmn", widelyMigrated))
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

// At whatever point of a migration something else happens, it is as if that had come behind it.
func TestWhatComesDuringAWideMigration(t *testing.T) {
	for _, one := range interludes {
		rejection, before, amid := 0, 0, 0
		for at := 0; ; at++ {
			n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), one.name)
			part := n.parts[0]
			key, migrate := n.toMigrate()
			part.e.Tuning().StepLimit, part.e.Tuning().InlineLimit = 1, 2
			id := n.send(1, migrate)[0]
			for range at {
				n.tickOne()
			}
			_, over := n.replies[id]
			if s := part.e.Begin(part.tx(), n.now).Scheduler.ActiveMigration(key); s != nil && engine.PayloadOf[migration.Progress](s).Moving {
				amid++
			} else if s != nil {
				before++
			}
			if !over {
				if r := n.replies[n.send(1, &engine.SetVariables{Scope: key, Variables: []byte(`{"r":2}`)})[0]]; r.refused == nil || r.refused.Code != engine.InvalidState {
					t.Fatalf("%s after %d turns: a variable can be set: %v", one.name, at, r.refused)
				}
			}
			if one.cmd != nil {
				if cmd := one.cmd(n, key); cmd != nil {
					if r := n.replies[n.send(1, cmd)[0]]; r.refused != nil {
						t.Fatalf("%s after %d turns: %v", one.name, at, r.refused)
					}
				}
			}
			n.check(part)
			if err := n.settle(); err != nil {
				t.Fatal(err)
			}
			r, responded := n.replies[id]
			if r.refused != nil {
				rejection++
			}
			if snapshot := n.audits("MIGRATE"); snapshot != 1 && r.refused == nil || snapshot != 0 && r.refused != nil {
				t.Errorf("%s after %d turns: the audit log tells of %d migrations", one.name, at, snapshot)
			}
			if got := jobsOf(part); got != one.want || !responded || r.refused != nil && one.want != "map[]" {
				t.Fatalf("%s after %d turns: answered: %t, %v; jobs %s, want %s", one.name, at, responded, r.refused, got, one.want)
			}
			part.tx().Inspect(func(e state.Entry) {
				if i, ok := e.Value.(*state.Instance); ok && i.Definition != migrate.Target {
					t.Errorf("%s after %d turns: element instance %d still has the old definition", one.name, at, i.Key)
				}
			})
			n.checkSettled()
			if left, err := n.clear(); err != nil || len(left) > 0 || len(n.broken) > 0 {
				t.Fatalf("%s after %d turns: %v %v %v", one.name, at, err, left, n.broken)
			}
			if over {
				break
			}
		}
		if before < 5 || amid < 5 || (rejection > 0) != (one.want == "map[]") {
			t.Errorf("%s came %d times before everything was checked and %d times behind that; %d migrations were refused", one.name, before, amid, rejection)
		}
	}
}

// A migration that is refused has changed nothing, and says every reason once.
func TestAWideMigrationIsRefusedWhole(t *testing.T) {
	n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "refusal")
	part := n.parts[0]
	part.e.Tuning().InlineLimit = 2
	key, migrate := n.toMigrate()
	before := fmt.Sprint(takePicture(part).instances[key])
	migrate.Mapping = migrate.Mapping[:1]
	id := n.send(1, migrate)[0]
	if err := n.settle(); err != nil {
		t.Fatal(err)
	}
	r := n.replies[id].refused
	if r == nil || strings.Count(r.Message, "Element 'a' is active and has no mapping.") != 1 {
		t.Errorf("the refusal is %v", r)
	}
	if after := fmt.Sprint(takePicture(part).instances[key]); after != before || jobsOf(part) != "map[a:7]" {
		t.Errorf("the process instance was %s and is %s, with jobs %s", before, after, jobsOf(part))
	}
	if n.audits("MIGRATE") != 0 {
		t.Error("the audit log tells of a migration that was refused")
	}
}

func (n *neighbourhood) audits(operation string) (count int) {
	for _, r := range n.readModel {
		if a, ok := r.(*record.Audit); ok && a.Operation == operation {
			count++
		}
	}
	return count
}

// An engine that fails in the midst of a migration stops the process instance, says so, and lets it be cancelled.
func TestAWideMigrationOutlivesAPanic(t *testing.T) {
	for at := range 12 {
		n := newNeighbourhood(t, rand.New(rand.NewPCG(1, 1)), "panic")
		part := n.parts[0]
		key, migrate := n.toMigrate()
		part.e.Tuning().StepLimit, part.e.Tuning().InlineLimit = 1, 2
		id := n.send(1, migrate)[0]
		for range at {
			n.tickOne()
		}
		if _, over := n.replies[id]; over {
			t.Fatalf("after %d turns it is over", at)
		}
		part.e.Tuning().BeforeStep = func(s engine.Step) {
			if s.Op == engine.OpMigrate {
				panic("a defect")
			}
		}
		if err := n.settle(); err != nil {
			t.Fatal(err)
		}
		if r := n.replies[id]; r.refused == nil || !part.tx().Queues.IsStopped(key) {
			t.Errorf("after %d turns: the answer is %+v", at, r)
		}
		n.send(1, &engine.CancelInstance{Key: key})
		if err := n.settle(); err != nil || n.lives(key) || len(n.broken) > 0 {
			t.Errorf("after %d turns: it cannot be cancelled: %v %v", at, err, n.broken)
		}
	}
}
