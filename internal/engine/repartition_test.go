package engine_test

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// grow appends empty partitions with the settings of the first.
func (tc *testCluster) grow(total int) {
	for o := *tc.partition(1).engine.Options(); len(tc.partitions) < total; {
		o.Partition = int32(len(tc.partitions) + 1)
		tc.addPartition(o)
		tc.partition(o.Partition).engine.Tuning().MaxHops = tc.partition(1).engine.Tuning().MaxHops
	}
}

// repartition stops the cluster in the middle of its work and restarts it with more partitions.
func (tc *testCluster) repartition(total int) {
	existing := int32(len(tc.partitions))
	tc.grow(total)
	var all []*engine.Tx
	for _, p := range tc.partitions {
		all = append(all, p.engine.Begin(p.state(), tc.now))
		defer p.engine.ResetCaches()
		p.cache = nil
	}
	if err := engine.Repartition(all, existing); err != nil {
		panic(err)
	}
	tc.inFlight = nil
}

func TestRedistributionNeverMovesKeysDown(t *testing.T) {
	if got, want := state.NewRouting(1, 1).Redistributed(13), state.NewRouting(2, 13); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	for i := range int32(2 * 14 * 14) {
		before := state.NewRouting(1+i%2, 1+i/2%14)
		after := before.Redistributed(before.Partitions + i/28)
		for n := range 100 {
			from, to := before.CorrelationPartition(fmt.Sprint(n)), after.CorrelationPartition(fmt.Sprint(n))
			if to < from || to > after.Partitions {
				t.Fatalf("from %+v to %+v, key %d moves from partition %d to %d", before, after, n, from, to)
			}
		}
	}
}

// Each process uses one mechanism, so that the result of a command does not depend on the order of its steps.
const correlationModels = `process locked
start ls message=locked -> user lu
process unique
start us message=unique -> user uu
start un -> uu
process waiting
start ws -> catch a message=waiting key="=k" -> catch b message=waiting key="=k" -> user wu`

// correlationHistory runs random commands and describes the result of each. If shouldMove is set, it repartitions the
// cluster twice while a command is in progress.
func correlationHistory(t *testing.T, seed uint64, shouldMove bool) (history []string) {
	d := newCommandDriver(t, 1+int32(seed%3), correlationModels)
	d.enableUniqueBusinessIDs()
	d.skipChecks = true
	random, active := rand.New(rand.NewPCG(seed, 1)), []int64{}
	moves := []int{10 + random.IntN(20), 30 + random.IntN(20)}
	for i := range 80 {
		for _, p := range d.partitions {
			p.engine.Tuning().StepLimit = 1
		}
		key, id := fmt.Sprint(random.IntN(3)), fmt.Sprint("\x00\x01", random.IntN(2))
		variables := fmt.Appendf(nil, `{"k":"%s","v%d":1}`, key, i)
		publish := &engine.PublishMessage{Name: "waiting", CorrelationKey: key, Variables: variables,
			ID: []string{"", "", "id"}[random.IntN(3)], TimeToLive: int64(random.IntN(60))}
		var cmd engine.Command = publish
		to := d.routing().CorrelationPartition(key)
		switch action := random.IntN(9); {
		case action == 0:
			publish.Name = "locked"
		case action == 1:
			publish.Name, publish.BusinessID, publish.CorrelationKey = "unique", id, fmt.Sprint(i)
			to = d.routing().CorrelationPartition(publish.CorrelationKey)
		case action == 2:
			cmd = &engine.CreateInstance{ProcessID: "unique", BusinessID: id, Variables: variables}
			to = d.routing().CorrelationPartition(id)
		case action == 3:
			cmd, to = &engine.CreateInstance{ProcessID: "waiting", Variables: variables}, 1+int32(seed%3)
		case action < 7 && len(active) > 0:
			instance := active[random.IntN(len(active))]
			cmd, to = &engine.CancelInstance{Key: instance}, engine.PartitionOf(instance)
		}
		request := d.send(to, cmd)[0]
		for range random.IntN(6) {
			_ = d.tickOne() || d.deliverOne()
		}
		if shouldMove && slices.Contains(moves, i) {
			d.repartition(2*len(d.partitions) + 1)
		}
		d.wait(1)
		var instances []string
		active, instances = d.describeActive()
		history = append(history, fmt.Sprintf("%T rejected=%t %q", cmd, d.replies[request].rejection != nil, instances))
	}
	left, err := d.cancelAll()
	if d.checkIdleInvariants(); err != nil || len(left)+len(d.violations) > 0 {
		t.Fatalf("seed %d: %v %q %q", seed, err, left, d.violations)
	}
	return history
}

// describeActive returns the active instances and their variable names, ordered by the latter.
func (tc *testCluster) describeActive() (keys []int64, descriptions []string) {
	keys, names := tc.activeRoots(), map[int64]string{}
	for _, key := range keys {
		tc.partition(engine.PartitionOf(key)).state().EachVariable(key, func(name string, _ *state.Variable) bool {
			names[key] += name
			return true
		})
	}
	slices.SortFunc(keys, func(a, b int64) int { return cmp.Compare(names[a], names[b]) })
	return keys, slices.Sorted(maps.Values(names))
}

func TestRepartitionChangesNoOutcome(t *testing.T) {
	for seed := range simulationSeeds(15, 60) {
		got := correlationHistory(t, seed, true)
		for i, want := range correlationHistory(t, seed, false) {
			if got[i] != want {
				t.Fatalf("seed %d, command %d:\n got %s\nwant %s", seed, i, got[i], want)
			}
		}
	}
}

// TestSimulationWithNewPartitions adds partitions to a stopped or running cluster in the middle of a simulation.
func TestSimulationWithNewPartitions(t *testing.T) {
	for seed := range simulationSeeds(15, 60) {
		s := newSimulation(seed)
		s.deploy()
		for range 50 {
			s.step()
		}
		if total := len(s.cluster.partitions) + 1; s.r.IntN(4) > 0 {
			s.cluster.repartition(total + s.r.IntN(3))
		} else {
			s.cluster.grow(total)
			s.send(1, &engine.AddPartition{Number: int32(total)}, &engine.AddPartition{Number: int32(total)})
			s.delete()
			s.deploy()
			s.checkWhenIdle()
		}
		if s.run(); len(s.cluster.violations) > 0 {
			t.Fatalf("seed %d: %s", seed, strings.Join(s.cluster.violations, "\n"))
		}
	}
}

func TestMigrationTransfersMovedStartLock(t *testing.T) {
	d := newCommandDriver(t, 1, messageStartModel)
	target, _, _ := d.deploy(fileOf(t, "q.bpmn", "process q\nstart s message=q -> user u"))
	d.accept(&engine.PublishMessage{Name: "m", CorrelationKey: "1", BusinessID: "A"})
	d.accept(&engine.PublishMessage{Name: "m", CorrelationKey: "1", BusinessID: "B", TimeToLive: 1000})
	key := d.expectActive("A")
	d.repartition(3)
	d.accept(&migration.MigrateInstance{Key: key, Target: target.Processes[0].Key,
		Mapping: []migration.Mapping{{From: "u", To: "u"}}})
	d.accept(&engine.PublishMessage{Name: "q", CorrelationKey: "1", BusinessID: "C", TimeToLive: 1000})
	d.expectActive("A B")
	d.accept(&engine.CancelInstance{Key: key})
	d.expectActive("B C")
}

func TestMigrationOfImportedInstanceMovesUniqueBusinessID(t *testing.T) {
	d := newCommandDriver(t, 1, messageStartModel)
	d.enableUniqueBusinessIDs()
	target, _, _ := d.deploy(fileOf(t, "q.bpmn", "process q\nstart s -> user u"))
	migrate := &migration.MigrateInstance{Key: d.create("A", `{}`), Target: target.Processes[0].Key,
		Mapping: []migration.Mapping{{From: "u", To: "u"}}}
	d.repartition(3)
	inTarget := &engine.CreateInstance{ProcessID: "q", BusinessID: "A"}
	rival := d.accept(inTarget).(*engine.Created).Key
	d.reject(migrate, "INVALID_STATE")
	d.reject(&engine.CreateInstance{ProcessID: "p", BusinessID: "A"}, "ALREADY_EXISTS")
	d.accept(&engine.CancelInstance{Key: rival})

	d.accept(migrate)
	d.reject(inTarget, "ALREADY_EXISTS")
	d.create("A", `{}`)
	d.accept(&engine.CancelInstance{Key: migrate.Key})
	d.accept(inTarget)
}

func TestMigrationIsRejectedAfterAPanicInItsReservation(t *testing.T) {
	for _, inResponse := range []bool{false, true} {
		d := commandDriver{newTestCluster(1), t}
		deployText(t, d.testCluster, messageStartModel)
		d.enableUniqueBusinessIDs()
		target, _, _ := d.deploy(fileOf(t, "q.bpmn", "process q\nstart s -> user u"))
		key := d.create("A", `{}`)
		d.repartition(3)
		for _, p := range d.partitions {
			p.engine.Tuning().BeforeStep = func(s engine.Step) {
				if s.Op != engine.OpMessage {
					return
				}
				r, ok := engine.MessageOf(p.engine.Begin(p.state(), d.now), &s).(*migration.Reservation)
				if ok && r.IsResponse == inResponse {
					panic("injected panic")
				}
			}
		}
		d.reject(&migration.MigrateInstance{Key: key, Target: target.Processes[0].Key,
			Mapping: []migration.Mapping{{From: "u", To: "u"}}}, "PROCESSING_ERROR")
		d.accept(&engine.CreateInstance{ProcessID: "q", BusinessID: "A"})
		d.reject(&engine.CreateInstance{ProcessID: "p", BusinessID: "A"}, "ALREADY_EXISTS")
		if left, err := d.cancelAll(); err != nil || len(left) != 1 || !strings.Contains(left[0], "dead-letter") {
			t.Errorf("error %v, leftovers %q, want only a dead letter", err, left)
		}
	}
}

// TestRacingMigrationsKeepBusinessIDsUnique also checks that each gets a response and leaves no reservation behind.
func TestRacingMigrationsKeepBusinessIDsUnique(t *testing.T) {
	accepted := 0
	for seed := range uint64(200) {
		d := newCommandDriver(t, 1+int32(seed%3), messageStartModel)
		d.enableUniqueBusinessIDs()
		targets, _, _ := d.deploy(fileOf(t, "q.bpmn", "process q\nstart qs -> user u"),
			fileOf(t, "r.bpmn", "process r\nstart rs -> user u"))
		random, id := rand.New(rand.NewPCG(seed, 1)), fmt.Sprint(seed/3)
		d.shuffle, d.skipChecks = random, true
		var migrations []uint64
		for i := range 100 {
			roots, inUse := d.activeRoots(), map[string]bool{}
			for _, key := range roots {
				p := d.partition(engine.PartitionOf(key)).state().Process(key)
				if inUse[p.ProcessID] {
					t.Fatalf("seed %d: the business id of %+v is in use twice", seed, p)
				}
				inUse[p.ProcessID] = true
			}
			switch action, target := random.IntN(16), targets.Processes[random.IntN(2)]; {
			case action == 0:
				d.submit(&engine.PublishMessage{Name: "m", CorrelationKey: fmt.Sprint(i), BusinessID: id})
			case action == 1:
				d.submit(&engine.CreateInstance{ProcessID: target.ID, BusinessID: id})
			case action == 2 && len(d.partitions) < 7 && random.IntN(2) == 0:
				d.repartition(len(d.partitions) + 1 + random.IntN(3))
			case action == 3 && len(roots) > 0:
				d.submit(&engine.CancelInstance{Key: roots[random.IntN(len(roots))]})
			case action < 7 && len(roots) > 0:
				key := roots[random.IntN(len(roots))]
				migrations = append(migrations, d.send(engine.PartitionOf(key), &migration.MigrateInstance{
					Key: key, Target: target.Key, Mapping: []migration.Mapping{{From: "u", To: "u"}}})...)
			case action%2 == 0:
				d.tickOne()
			default:
				d.deliverOne()
			}
		}
		d.wait(1)
		for _, request := range migrations {
			if reply, ok := d.replies[request]; !ok {
				t.Fatalf("seed %d: a migration got no response", seed)
			} else if reply.rejection == nil {
				accepted++
			}
		}
		if left, err := d.cancelAll(); err != nil || len(left) > 0 {
			t.Fatalf("seed %d: %v %q", seed, err, left)
		}
	}
	if accepted == 0 {
		t.Error("no migration was accepted")
	}
}
