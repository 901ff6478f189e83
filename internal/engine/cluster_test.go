package engine_test

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// testCluster is a cluster without goroutines, disk or clock. Tests control the delivery of inter-partition messages
// and can inspect the state between any two transactions.
type testCluster struct {
	partitions []*testPartition
	now        int64
	inFlight   []envelope
	replies    map[uint64]testReply
	held       map[uint64]any
	lastID     uint64

	duplicate bool       // deliver every message twice
	shuffle   *rand.Rand // if set, deliver messages in random order

	readModel  map[entityID]record.Record
	order      []entityID
	onRecord   func(record.Record)
	violations []string // violated invariants
	skipChecks bool     // do not check the invariants after every transaction

	panics, stopped int      // number of panics and of stopped instances
	alarms          []string // from Outcome.Alarms
}

type testPartition struct {
	number int32
	kv     *state.Memory
	cache  *state.Cache // optional
	engine *engine.Engine
}

// envelope is an inter-partition message or acknowledgment in flight.
type envelope struct {
	from, to int32
	out      state.Outgoing
	isAck    bool
}

type testReply struct {
	value     any
	rejection *engine.Rejection
}

// clockStart is the initial time of tests: 2030-01-01T00:00:00Z.
const clockStart = 1_893_456_000_000

func newTestCluster(partitions int32) *testCluster {
	tc := &testCluster{
		now:       clockStart,
		replies:   map[uint64]testReply{},
		held:      map[uint64]any{},
		readModel: map[entityID]record.Record{},
	}
	for n := range partitions {
		tc.addPartition(engine.Options{Partition: n + 1, Partitions: partitions, EventKinds: ^record.KindSet(0)})
	}
	return tc
}

func (tc *testCluster) addPartition(o engine.Options) {
	p := &testPartition{
		number: o.Partition,
		kv:     state.NewMemory(),
		engine: commands.NewEngine(o),
	}
	checkSuspended := tc.suspensionChecker()
	p.engine.Tuning().OnEmit = func(r record.Record) {
		if p.engine.Tuning().BeforeStep == nil { // otherwise the transaction may be discarded
			checkSuspended(r)
		}
		if tc.onRecord != nil {
			tc.onRecord(r)
		}
	}
	tc.partitions = append(tc.partitions, p)
}

func (tc *testCluster) routing() state.Routing {
	return tc.partition(1).engine.Begin(tc.partition(1).state(), tc.now).Routing()
}

func (tc *testCluster) partition(n int32) *testPartition { return tc.partitions[n-1] }

func (p *testPartition) state() *state.Tx { return state.NewTx(p.kv, p.number) }

// send executes commands in one transaction of a partition and returns their request ids.
func (tc *testCluster) send(partition int32, cmds ...engine.Command) []uint64 {
	ids := make([]uint64, len(cmds))
	for i := range cmds {
		tc.lastID++
		ids[i] = tc.lastID
	}
	tc.transact(tc.partition(partition), func(tx *engine.Tx) {
		for i, c := range cmds {
			tx.Process(c, engine.Call{Request: ids[i], Operation: commands.TraitsOf(c).Operation})
		}
	})
	return ids
}

// cachedState returns the state for a transaction that writes.
func (p *testPartition) cachedState() *state.Tx {
	if p.cache == nil {
		return p.state()
	}
	return state.NewTx(p.cache.Wrap(p.kv), p.number)
}

// endAndFlush ends a transaction on cachedState.
func (p *testPartition) endAndFlush(tx *engine.Tx) *engine.Outcome {
	out := tx.End()
	if p.cache != nil {
		p.cache.Flush()
	}
	return out
}

// transact runs work in a transaction and retries it after panics, as a real partition does.
func (tc *testCluster) transact(p *testPartition, work func(*engine.Tx)) {
	if p.engine.Tuning().BeforeStep == nil {
		tx := p.engine.Begin(p.cachedState(), tc.now)
		work(tx)
		tc.applyOutcome(p, p.endAndFlush(tx))
		return
	}
	var attempts engine.PanicTracker
	for before := p.kv.Clone(); ; {
		var tx *engine.Tx
		out, cause := func() (out *engine.Outcome, cause any) {
			defer func() { cause = recover() }()
			tx = p.engine.Begin(p.cachedState(), tc.now)
			attempts.Prepare(tx)
			work(tx)
			return p.endAndFlush(tx), nil
		}()
		if cause == nil {
			tc.stopped += len(out.Stopped)
			tc.alarms = append(tc.alarms, out.Alarms...)
			tc.applyOutcome(p, out)
			return
		}
		tc.panics++
		p.kv = before.Clone()
		p.engine.ResetCaches()
		if p.cache != nil {
			p.cache.Reset()
		}
		if !attempts.RecordPanic(tx) {
			panic(cause)
		}
	}
}

// applyOutcome performs the side effects of a transaction.
func (tc *testCluster) applyOutcome(p *testPartition, out *engine.Outcome) {
	records, events := record.SplitEvents(out.Records)
	if events != nil && !tc.skipChecks {
		tc.checkEvents(records, events.List)
	}
	for _, r := range records {
		tc.project(r)
		// Nodes project partitions in any order, and a read by key waits only for the partition of the key.
		if key := r.RecordKey(); key != 0 && engine.PartitionOf(key) != p.number {
			tc.violations = append(tc.violations, fmt.Sprintf("partition %d wrote %T with key %d", p.number, r, key))
		}
	}
	for _, r := range out.Replies {
		switch v := r.Value.(type) {
		case engine.HoldReply:
			tc.held[r.Request] = v.Value
			continue
		case engine.ReleaseReply:
			r.Value = tc.held[r.Request]
		}
		if _, twice := tc.replies[r.Request]; twice {
			tc.violations = append(tc.violations, fmt.Sprintf("request %d got two responses", r.Request))
		}
		tc.replies[r.Request] = testReply{r.Value, r.Rejection}
	}
	for _, o := range out.Outgoing {
		tc.inFlight = append(tc.inFlight, envelope{from: p.number, to: o.To, out: o})
	}
	if !tc.skipChecks {
		tc.checkInvariants(p)
	}
}

func (tc *testCluster) project(r record.Record) {
	id := entityID{r.Kind(), r.RecordKey()}
	if _, ok := tc.readModel[id]; !ok {
		tc.order = append(tc.order, id)
	}
	tc.readModel[id] = r
}

// deliverOne delivers one envelope and reports whether there was one.
func (tc *testCluster) deliverOne() bool {
	if len(tc.inFlight) == 0 {
		return false
	}
	i := 0
	if tc.shuffle != nil {
		i = tc.shuffle.IntN(len(tc.inFlight))
	}
	l := tc.inFlight[i]
	tc.inFlight = append(tc.inFlight[:i:i], tc.inFlight[i+1:]...)
	if tc.deliver(l) && tc.duplicate {
		tc.deliver(l)
	}
	return true
}

// deliver passes an envelope to its partition and reports whether it was accepted.
func (tc *testCluster) deliver(l envelope) bool {
	if l.isAck {
		tc.send(l.to, &engine.Acknowledge{To: l.from, Seq: l.out.Seq})
		return true
	}
	id := tc.send(l.to, &engine.Receive{From: l.from, Seq: l.out.Seq, Payload: l.out.Payload})[0]
	if tc.replies[id].rejection != nil { // out of order: retry later
		tc.inFlight = append(tc.inFlight, l)
		return false
	}
	tc.inFlight = append(tc.inFlight, envelope{from: l.to, to: l.from, out: l.out, isAck: true})
	return true
}

// runUntilIdle delivers messages and runs due entries and queued steps until none are left.
func (tc *testCluster) runUntilIdle() error {
	for i := 0; ; i++ {
		if i > 10_000 {
			return errors.New("the cluster does not become idle")
		}
		if !tc.deliverOne() && !tc.tickOne() {
			return nil
		}
	}
}

// tickOne runs due entries and one round on the first partition that has work, and reports whether there was one.
func (tc *testCluster) tickOne() bool {
	for _, p := range tc.partitions {
		due := false
		now := p.engine.Begin(p.state(), tc.now).Now()
		p.state().EachDue(-1<<63, func(d state.Due) bool {
			due = d.At <= now
			return false
		})
		if due {
			tc.send(p.number, &engine.Tick{})
		}
		if p.state().Meta().WaitingQueues > 0 {
			tc.transact(p, (*engine.Tx).RunRound)
			due = true
		}
		if due {
			return true
		}
	}
	return false
}

// nextDue returns the earliest due time of all partitions, or 0.
func (tc *testCluster) nextDue() (at int64) {
	for _, p := range tc.partitions {
		p.state().EachDue(-1<<63, func(d state.Due) bool {
			if at == 0 || d.At < at {
				at = d.At
			}
			return false
		})
	}
	return at
}

// advance moves the clock forward, stopping at every due time.
func (tc *testCluster) advance(millis int64) error {
	for end := tc.now + millis; ; {
		if err := tc.runUntilIdle(); err != nil {
			return err
		}
		at := tc.nextDue()
		if at == 0 || at > end {
			tc.now = end
			return nil
		}
		tc.now = max(tc.now, at)
	}
}

// deployText deploys a process written in the model language.
func deployText(t *testing.T, tc *testCluster, text string) {
	t.Helper()
	xml, err := modelXML(text)
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := tc.deploy(&deployment.File{Name: "p.bpmn", Content: []byte(xml)}); err != nil ||
		rejection != nil {
		t.Fatal(err, rejection)
	}
}

// deploy deploys files and runs until all partitions have them.
func (tc *testCluster) deploy(files ...*deployment.File) (*deployment.Deployed, *engine.Rejection, error) {
	cmd, r := deployment.Prepare("", files)
	if r != nil {
		return nil, r, nil
	}
	id := tc.send(1, cmd)[0]
	if err := tc.runUntilIdle(); err != nil {
		return nil, nil, err
	}
	reply, ok := tc.replies[id]
	if !ok {
		return nil, nil, errors.New("the deployment got no response")
	}
	d, _ := reply.value.(*deployment.Deployed)
	return d, reply.rejection, nil
}

// activeRoots returns the keys of the active root process instances.
func (tc *testCluster) activeRoots() (roots []int64) {
	for _, p := range tc.partitions {
		p.state().Inspect(func(e state.Entry) {
			if v, ok := e.Value.(*state.Process); ok && v.Parent == 0 {
				roots = append(roots, v.Key)
			}
		})
	}
	return roots
}

// cancelAll cancels all process instances and returns the state that they left behind.
func (tc *testCluster) cancelAll() ([]string, error) {
	if err := tc.runUntilIdle(); err != nil {
		return nil, err
	}
	// a buffered message may start a successor
	for round, live := 0, tc.activeRoots(); len(live) > 0 && round < 1000; round, live = round+1, tc.activeRoots() {
		for _, key := range live {
			tc.send(engine.PartitionOf(key), &engine.CancelInstance{Key: key})
		}
		for _, p := range tc.partitions { // complete the canceling listeners
			snap := takeSnapshot(p)
			for _, key := range sortedKeys(snap.incidents) {
				retries := int32(1)
				tc.send(p.number, &engine.UpdateJob{Key: snap.incidents[key].JobKey, Retries: &retries},
					&engine.ResolveIncident{Key: key})
			}
			for _, key := range sortedKeys(snap.jobs) {
				tc.send(p.number, &engine.CompleteJob{Key: key, LeaseToken: snap.jobs[key].LeaseToken})
			}
		}
		if err := tc.runUntilIdle(); err != nil {
			return nil, err
		}
	}
	var left []string
	for _, p := range tc.partitions {
		left = append(left, tc.leftovers(p)...)
	}
	return left, nil
}

// definitionTables matches the tables that may have rows after all instances have ended.
var definitionTables = regexp.MustCompile(
	`^(meta|(definition|resource|decision)(-by-\w+)?|version-counter|cluster-variable|global-listener|message-start|inbox|outbox-counter)$`)

func (tc *testCluster) leftovers(p *testPartition) (left []string) {
	tx := p.state()
	tx.Inspect(func(e state.Entry) {
		switch v := e.Value.(type) {
		case *state.Definition:
			if v.State != engine.StateActive {
				left = append(left, fmt.Sprintf("partition %d: definition %d is %s", p.number, v.Key, v.State))
			}
		case *state.Message:
			if v.ExpiresAt > tc.now {
				return
			}
		case *state.Timer:
			if v.Instance == 0 {
				return
			}
		case *state.SignalSub:
			if v.Instance == 0 {
				return
			}
		case *state.ConditionSub:
			if v.Instance == 0 {
				return
			}
		}
		switch e.Table {
		case "outbox":
			if e.Value == nil {
				return
			}
		case "signal-subscription-by-element":
			if e.Number(0) == 0 {
				return
			}
		case "message-by-name", "message-by-id":
			return // checked with their messages
		case "message-correlated":
			if tx.Messages.Get(e.Number(0)) != nil {
				return
			}
		case "timer-by-element":
			if t := tx.Timer(e.Number(1)); t != nil && t.Instance == 0 {
				return
			}
		case "due":
			key := int64(0)
			if len(e.Key) == 17 {
				key = state.Entry{Key: e.Key[9:]}.Number(0)
			}
			if t := tx.Timer(key); t != nil && t.Instance == 0 || tx.Messages.Get(key) != nil {
				return
			}
		}
		if !definitionTables.MatchString(e.Table) {
			left = append(left, fmt.Sprintf("partition %d: %s %x %+v", p.number, e.Table, e.Key, e.Value))
		}
	})
	return left
}

var longNumber = regexp.MustCompile(`\d{16,19}`)

// nameKeys replaces the keys in a string by their labels.
func nameKeys(text string, labels map[int64]string) string {
	return longNumber.ReplaceAllStringFunc(text, func(s string) string {
		key, err := strconv.ParseInt(s, 10, 64)
		if err != nil {
			return s
		}
		if l := labels[key]; l != "" {
			return "<" + l + ">"
		}
		return "<key>"
	})
}

func oneLine(s string) string { return strings.ReplaceAll(s, "\n", " | ") }

func sortedKeys[T any](m map[int64]T) []int64 { return slices.Sorted(maps.Keys(m)) }

// entityID identifies an entity of the read model.
type entityID struct {
	kind record.Kind
	key  int64
}
