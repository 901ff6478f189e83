package engine_test

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"iter"
	"math/rand/v2"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

var (
	simulationSeed = flag.Uint64("seed", 0, "run one simulation with this seed and print its model")
	simulationTime = flag.Duration("simulate", 0, "how long to simulate; also TUTTI_SIMULATE")
)

// coverageRuns is the number of simulations that must cover every command and element type.
const coverageRuns = 300

// simulationSeeds yields the seeds from 1 to short or full, so that the result does not depend on the machine. With
// -simulate it yields new seeds for that long, and with -seed only that seed.
func simulationSeeds(short, full uint64) iter.Seq[uint64] {
	length := *simulationTime
	if d, err := time.ParseDuration(os.Getenv("TUTTI_SIMULATE")); err == nil && length == 0 {
		length = d
	}
	first, last := uint64(1), full
	switch {
	case *simulationSeed != 0:
		first, last = *simulationSeed, *simulationSeed
	case length != 0:
		first, last = uint64(time.Now().UnixNano()), 1<<63
	case testing.Short():
		last = short
	}
	return func(yield func(uint64) bool) {
		for seed, begin := first, time.Now(); seed <= last && (length == 0 || time.Since(begin) < length); seed++ {
			if !yield(seed) {
				return
			}
		}
	}
}

// TestSimulation runs random processes with a random workload and random faults, all derived from a seed. It varies the
// number of partitions, step limits and chunk sizes; delays and duplicates inter-partition messages; and injects panics
// and endless loops. The invariants must hold, every request must get exactly one response, the read model must match
// the state, and no state may remain at the end.
//
//	go test ./internal/engine -run Simulation -seed 42        replay one seed
//	go test ./internal/engine -run Simulation -simulate 1h    try new seeds
func TestSimulation(t *testing.T) {
	if *simulationSeed != 0 {
		s := newSimulation(*simulationSeed)
		t.Logf("seed %d\n%s", s.seed, s.model)
		s.cluster.onRecord = func(r record.Record) { t.Logf("%T %+v", r, r) }
		s.log = t.Logf
		s.run()
		for _, b := range s.cluster.violations {
			t.Error(b)
		}
		return
	}
	runs, commands, failures, covered := 0, 0, 0, coverage{}
	for seed := range simulationSeeds(30, coverageRuns) {
		s := newSimulation(seed)
		s.coverage = covered
		s.run()
		runs++
		commands += int(s.cluster.lastID)
		if len(s.cluster.violations) > 0 {
			t.Errorf("seed %d: %s", seed, strings.Join(s.cluster.violations[:min(5, len(s.cluster.violations))], "\n  "))
			if failures++; failures == 10 {
				break
			}
		}
	}
	t.Logf("%d simulations, %d commands; accepted and reached: %v", runs, commands, covered)
	if runs >= coverageRuns {
		covered.checkComplete(t)
	}
}

// TestSimulationIsDeterministic runs each seed twice and compares the records byte for byte. Only the first run has
// a state cache.
func TestSimulationIsDeterministic(t *testing.T) {
	for seed := uint64(1); seed <= 10; seed++ {
		var sums [2]string
		for i := range sums {
			s := newSimulation(seed)
			if i == 1 {
				for _, p := range s.cluster.partitions {
					p.cache = nil
				}
			}
			hash := sha256.New()
			s.cluster.onRecord = func(r record.Record) { hash.Write(codec.Encode(r)) }
			s.run()
			sums[i] = fmt.Sprintf("%x", hash.Sum(nil))
		}
		if sums[0] != sums[1] {
			t.Errorf("seed %d gives two different histories", seed)
		}
	}
}

type simulation struct {
	seed            uint64
	r               *rand.Rand
	cluster         *testCluster
	model           string
	processes       []string
	pending         map[uint64]string // requests that still need a response
	version         int
	batches         []int64 // batch operations
	isOperatorHeavy bool    // operator commands are more frequent
	coverage        coverage
	log             func(string, ...any)
}

func newSimulation(seed uint64) *simulation {
	r := rand.New(rand.NewPCG(seed, 7))
	s := &simulation{
		seed:     seed,
		r:        r,
		cluster:  newTestCluster(1 + int32(r.IntN(3))),
		pending:  map[uint64]string{},
		coverage: coverage{},
	}
	s.cluster.skipChecks = true
	if r.IntN(2) == 0 {
		s.cluster.shuffle = rand.New(rand.NewPCG(seed, 8))
	}
	s.cluster.duplicate = r.IntN(3) == 0
	limit := []int{1, 2, 5, 20, engine.MaxCommandSteps}[r.IntN(5)]
	for _, p := range s.cluster.partitions {
		p.cache = state.NewCache([]int{4 << 10, 1 << 20}[seed/2%2])
		p.engine.Tuning().StepLimit, p.engine.Tuning().InlineLimit, p.engine.Tuning().ScanChunk = limit,
			[]int{1, 3, engine.MaxInlineInstances}[seed%3], []int{1, 2, engine.MaxChunk}[seed/3%3]
	}
	s.model, s.processes = randomModels(r)
	s.maybeAddNoise()
	s.isOperatorHeavy = r.IntN(3) == 0
	return s
}

func (s *simulation) failf(format string, args ...any) {
	s.cluster.violations = append(s.cluster.violations, fmt.Sprintf(format, args...))
}

func (s *simulation) run() {
	defer func() {
		if cause := recover(); cause != nil {
			s.failf("the engine panicked: %v", cause)
			if *simulationSeed != 0 {
				panic(cause)
			}
		}
	}()
	s.deploy()
	for i := 0; i < 60 && len(s.cluster.violations) == 0; i++ {
		s.step()
		if s.r.IntN(10) == 0 {
			s.checkWhenIdle()
		}
	}
	s.finish()
}

// deploy deploys the next version of the model.
func (s *simulation) deploy() {
	text := s.renamed(s.model)
	if s.version > 0 { // change the file, to force a new version
		text += fmt.Sprintf("\nprocess extra%d\nstart extra%ds -> end extra%de", s.version, s.version, s.version)
	}
	s.version++
	xml, err := modelXML(text)
	if err != nil {
		s.failf("bad model: %v\n%s", err, text)
		return
	}
	cmd, rejection := deployment.Prepare("", []*deployment.File{{Name: "m.bpmn", Content: []byte(xml)}})
	if rejection != nil {
		s.failf("the model is rejected: %v\n%s", rejection, text)
		return
	}
	s.send(1, cmd)
}

func (s *simulation) send(partition int32, cmds ...engine.Command) []uint64 {
	if s.log != nil {
		for _, c := range cmds {
			if _, ok := c.(*deployment.Deploy); !ok {
				s.log("to partition %d: %T %+v", partition, c, c)
			}
		}
	}
	ids := s.cluster.send(partition, cmds...)
	for i, id := range ids {
		s.pending[id] = fmt.Sprintf("%T %+v", cmds[i], cmds[i])
	}
	return ids
}

// step performs one random action: commands, message deliveries or a clock advance.
func (s *simulation) step() {
	p := s.cluster.partitions[s.r.IntN(len(s.cluster.partitions))]
	switch s.r.IntN(12) {
	case 0:
		s.cluster.now += int64(s.r.IntN(20_000))
		s.cluster.tickOne()
	case 1, 2:
		for range s.r.IntN(6) {
			s.cluster.deliverOne()
		}
	case 3:
		s.cluster.tickOne()
	case 4:
		if s.r.IntN(6) == 0 {
			s.deploy()
			break
		}
		s.delete()
	default:
		snap := takeSnapshot(p)
		var batch []engine.Command
		for range 1 + s.r.IntN(4) {
			partition, cmd := s.command(p.number, snap)
			if partition == p.number {
				batch = append(batch, cmd)
			} else {
				s.send(partition, cmd)
			}
		}
		if len(batch) > 0 {
			s.send(p.number, batch...)
		}
	}
	s.cluster.checkInvariants(p)
}

func (s *simulation) delete() {
	var keys []int64
	s.cluster.partition(1).state().Inspect(func(e state.Entry) {
		if d, ok := e.Value.(*state.Definition); ok {
			keys = append(keys, d.Key)
		}
	})
	if len(keys) > 2 && s.r.IntN(4) == 0 {
		s.send(1, &deployment.DeleteResource{Key: keys[s.r.IntN(len(keys))]})
	}
}

func (s *simulation) vars() []byte {
	switch s.r.IntN(5) {
	case 0:
		return nil
	case 1:
		return []byte(`{"v":` + strconv.Itoa(s.r.IntN(4)) + `,"k":"k` + strconv.Itoa(s.r.IntN(3)) + `"}`)
	case 2:
		return []byte(`{"again":true, "l":[1,{"a":2}]}`)
	case 3:
		return []byte(`{"again":false,"v":null,"k":7}`)
	}
	return []byte(`{"v":3,"k":"k0","d":{"f":1}}`)
}

// command returns a random command and its partition. It usually targets an existing entity.
func (s *simulation) command(partition int32, snap *stateSnapshot) (int32, engine.Command) {
	if s.seed%2 == 0 && s.r.IntN(6) == 0 {
		return partition, s.suspendOrResume(snap)
	}
	if s.r.IntN(8) == 0 {
		if cmd := s.agentCommand(partition, snap); cmd != nil {
			return partition, cmd
		}
	}
	kind := s.r.IntN(9)
	if s.isOperatorHeavy && s.r.IntN(2) == 0 {
		kind = 8
	}
	switch kind {
	case 0, 1:
		return partition, s.create()
	case 2, 3, 4:
		return partition, s.jobCommand(anyKey(s.r, snap.jobs))
	case 5:
		key := anyKey(s.r, snap.tasks)
		return partition, s.taskCommand(key)
	case 6:
		key := fmt.Sprintf("k%d", s.r.IntN(3))
		to := s.cluster.routing().CorrelationPartition(key)
		name := []string{"m0", "m1", "m2", "begin", "em0", "em1", "em2"}[s.r.IntN(7)]
		if s.r.IntN(3) == 0 {
			return to, &engine.CorrelateMessage{Name: name, CorrelationKey: key, Variables: s.vars()}
		}
		return to, &engine.PublishMessage{
			Name:           name,
			CorrelationKey: key,
			ID:             []string{"", "i0"}[s.r.IntN(2)],
			TimeToLive:     int64(s.r.IntN(3) * 10_000),
			Variables:      s.vars(),
		}
	case 7:
		key := anyKey(s.r, snap.incidents)
		if i := snap.incidents[key]; i != nil && i.JobKey != 0 {
			n := int32(2)
			s.send(partition, &engine.UpdateJob{Key: i.JobKey, Retries: &n})
		} else if i != nil {
			s.send(partition, &engine.SetVariables{Scope: i.ProcessInstance, Variables: []byte(`{"v":1,"k":"k1"}`)})
		}
		return partition, &engine.ResolveIncident{Key: key}
	}
	switch s.r.IntN(12) {
	case 11:
		return partition, &engine.ReadScope{Key: anyKey(s.r, snap.instances), Names: []string{"v", "k"}[:s.r.IntN(3)]}
	case 10:
		return partition, &engine.AssignBusinessID{Key: anyKey(s.r, snap.processes), BusinessID: fmt.Sprint(s.r.IntN(3))}
	case 9:
		return 1, s.operatorCommand()
	case 8:
		return partition, &engine.DeleteInstanceHistory{Keys: s.endedInstances(partition)}
	case 6:
		return partition, s.modify(snap, anyKey(s.r, snap.processes))
	case 7:
		return partition, s.migrate(snap, anyKey(s.r, snap.processes))
	case 5:
		return 1, s.operatorCommand()
	case 0:
		return partition, &engine.CancelInstance{Key: anyKey(s.r, snap.processes)}
	case 1:
		return 1, &engine.BroadcastSignal{
			Name:      fmt.Sprintf("%s%d", []string{"sig", "go", "es"}[s.r.IntN(3)], s.r.IntN(2)),
			Variables: s.vars(),
		}
	case 3:
		return partition, s.activate(snap)
	case 2:
		return partition, &batchop.ResolveInstanceIncidents{ProcessInstance: anyKey(s.r, snap.processes)}
	}
	return partition, &engine.SetVariables{
		Scope:     anyKey(s.r, snap.instances),
		Variables: s.vars(),
		Local:     s.r.IntN(2) == 0,
	}
}

func (s *simulation) create() *engine.CreateInstance {
	c := &engine.CreateInstance{
		ProcessID: s.processes[s.r.IntN(len(s.processes))],
		Version:   -1,
		Variables: s.vars(),
		Await:     s.r.IntN(4) == 0,
	}
	for s.r.IntN(6) == 0 {
		c.Start = append(c.Start, fmt.Sprintf("%s%d", []string{"a", "u", "g", "e", "t", "j"}[s.r.IntN(6)], 1+s.r.IntN(25)))
	}
	if s.r.IntN(12) == 0 {
		c.TerminateAfter = []string{fmt.Sprintf("a%d", 1+s.r.IntN(12))}
	}
	return c
}

func (s *simulation) jobCommand(key int64) engine.Command {
	token := s.leaseToken(key)
	switch s.r.IntN(8) {
	case 0:
		return &engine.FailJob{
			Key:        key,
			Retries:    int32(s.r.IntN(3)),
			Backoff:    int64(s.r.IntN(2) * 5000),
			Message:    "no",
			LeaseToken: token,
			Variables:  s.vars(),
		}
	case 1:
		return &engine.ThrowError{Key: key, Code: fmt.Sprintf("E%d", s.r.IntN(3)), Variables: s.vars(), LeaseToken: token}
	case 2:
		n, timeout := int32(s.r.IntN(3)), int64(s.r.IntN(9000))
		return &engine.UpdateJob{Key: key, Retries: &n, Timeout: []*int64{nil, &timeout}[s.r.IntN(2)]}
	case 3:
		return &engine.ActivateJobs{
			Type:      fmt.Sprintf("work%d", s.r.IntN(2)),
			Timeout:   8000,
			Max:       1 + s.r.IntN(5),
			Worker:    "w",
			WithLease: s.r.IntN(3) == 0,
		}
	}
	c := &engine.CompleteJob{Key: key, Variables: s.vars(), LeaseToken: token}
	if s.r.IntN(4) == 0 {
		priority := int32(s.r.IntN(100))
		c.Task = []*engine.TaskResult{
			{Denied: true, Reason: "no"},
			{Corrections: &engine.TaskChange{Priority: &priority}},
		}[s.r.IntN(2)]
	}
	if s.r.IntN(3) == 0 {
		c.AdHoc = &engine.AdHocResult{Activate: s.activities(), CancelRemaining: s.r.IntN(3) == 0}
		c.AdHoc.Fulfilled = len(c.AdHoc.Activate) == 0
	}
	return c
}

// migrate returns a migration of an instance to the latest version of its process.
func (s *simulation) migrate(snap *stateSnapshot, key int64) *migration.MigrateInstance {
	c := &migration.MigrateInstance{Key: key}
	p := snap.processes[key]
	if p == nil {
		return c
	}
	e := s.cluster.partition(engine.PartitionOf(key))
	d := e.state().Deployments.DefinitionVersion(p.Tenant, p.ProcessID, -1)
	if d == nil {
		return c
	}
	c.Target = d.Key
	tx := e.engine.Begin(e.state(), s.cluster.now)
	target := tx.Definitions.Model(d.Key).Process
	for _, el := range tx.Definitions.Model(snap.instances[key].Definition).Process.Elements {
		if el.Scope != nil && el.Scope.Inner != el {
			c.Mapping = append(c.Mapping, migration.Mapping{From: el.ID, To: counterpart(target, el.ID)})
		}
	}
	return c
}

// activities returns random activities, which may not exist.
func (s *simulation) activities() (out []engine.Activity) {
	for range s.r.IntN(3) {
		out = append(out, engine.Activity{
			ElementID: fmt.Sprintf("%s%d", []string{"a", "u"}[s.r.IntN(2)], 1+s.r.IntN(30)),
			Variables: s.vars(),
		})
	}
	return out
}

// anyKey picks a key of the map deterministically from r, and occasionally one that is absent.
func anyKey[T any](r *rand.Rand, from map[int64]T) int64 {
	if len(from) == 0 || r.IntN(30) == 0 {
		return int64(1+r.IntN(3))<<engine.KeyBits + int64(r.IntN(400))
	}
	keys := sortedKeys(from)
	return keys[r.IntN(len(keys))]
}

// waitsForWorker matches commands whose response may wait for a process instance or for task listeners.
var waitsForWorker = regexp.MustCompile(
	`Await:true|engine\.(CompleteTask|AssignTask|UnassignTask|UpdateTask|SetVariables) `)

// checkWhenIdle runs until the cluster is idle and checks all invariants and responses.
func (s *simulation) checkWhenIdle() {
	if err := s.cluster.runUntilIdle(); err != nil {
		s.failf("%v", err)
		return
	}
	for _, p := range s.cluster.partitions {
		s.cluster.checkInvariants(p)
	}
	s.cluster.checkIdleInvariants()
	for id, what := range s.pending {
		if r, ok := s.cluster.replies[id]; ok {
			if r.rejection == nil {
				s.count(what[:strings.IndexByte(what, ' ')])
			}
			delete(s.pending, id)
		} else if !waitsForWorker.MatchString(what) {
			s.failf("no response to %s", what)
		}
	}
}

// finish completes open work for a few rounds, cancels the rest and checks that no state remains.
func (s *simulation) finish() {
	for _, key := range s.batches {
		s.send(1, &batchop.Resume{Key: key})
	}
	for round := 0; round < 8 && len(s.cluster.activeRoots()) > 0 && len(s.cluster.violations) == 0; round++ {
		for _, p := range s.cluster.partitions {
			snap := takeSnapshot(p)
			for _, key := range sortedKeys(snap.suspended) {
				if key%4 != 0 { // the others are canceled while suspended
					s.send(p.number, &engine.ResumeInstance{Key: key})
				}
			}
			for _, key := range sortedKeys(snap.jobs) {
				s.send(p.number, &engine.CompleteJob{Key: key, LeaseToken: snap.jobs[key].LeaseToken,
					Variables: []byte(`{"again":false,"v":2,"k":"k1"}`)})
			}
			for _, key := range sortedKeys(snap.tasks) {
				s.send(p.number, &engine.CompleteTask{Key: key})
			}
		}
		s.checkWhenIdle()
		if err := s.cluster.advance(30_000); err != nil {
			s.failf("%v", err)
		}
	}
	if len(s.cluster.violations) > 0 {
		return
	}
	for _, search := range batchop.PendingSearches(s.cluster.partitions[0].state()) { // unfinished item searches
		s.send(1, &batchop.Abandon{Key: search.Batch})
	}
	left, err := s.cluster.cancelAll()
	if err != nil {
		s.failf("%v", err)
	}
	s.checkWhenIdle()
	s.checkBatchOperations()
	for _, r := range s.cluster.readModel {
		if i, ok := r.(*record.ElementInstance); ok {
			s.coverage[i.Type]++
		}
	}
	for _, l := range left {
		s.failf("left behind: %s", l)
	}
	for id, what := range s.pending {
		if _, ok := s.cluster.replies[id]; !ok {
			s.failf("no response: %s", what)
		}
	}
}
