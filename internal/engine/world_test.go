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

// world is a cluster without goroutines, disk or clock: partitions on stores in memory, and the messages between them in a
// list. Tests decide when each is delivered, and look at everything between any two steps.
type world struct {
	parts   []*worldPart
	now     int64
	wire    []envelope
	replies map[uint64]worldReply
	held    map[uint64]any
	lastID  uint64

	duplicate bool       // every letter comes twice
	shuffle   *rand.Rand // letters come in any order, when not nil

	readModel map[entityID]record.Record
	order     []entityID
	observed  func(record.Record)
	broken    []string // violated invariants
	lazy      bool     // check invariants only when asked

	panics, stopped int      // how often the engine panicked, and how many instances that stopped
	alarms          []string // what the engine could not handle
}

type worldPart struct {
	number int32
	kv     *state.Memory
	e      *engine.Engine
}

// envelope is a letter or a confirmation on its way.
type envelope struct {
	from, to int32
	out      state.Outgoing
	confirm  bool
}

type worldReply struct {
	value   any
	refused *engine.Rejection
}

// worldStart is when the pinned clock of tests begins: 2030-01-01T00:00:00Z.
const worldStart = 1_893_456_000_000

func newWorld(partitions int32) *world {
	w := &world{now: worldStart, replies: map[uint64]worldReply{}, held: map[uint64]any{}, readModel: map[entityID]record.Record{}}
	for n := int32(1); n <= partitions; n++ {
		p := &worldPart{number: n, kv: state.NewMemory(), e: commands.NewEngine(engine.Options{Partition: n, Partitions: partitions})}
		p.e.Tuning().OnEmit = func(r record.Record) {
			if w.observed != nil {
				w.observed(r)
			}
		}
		w.parts = append(w.parts, p)
	}
	return w
}

func (w *world) part(n int32) *worldPart { return w.parts[n-1] }

func (p *worldPart) tx() *state.Tx { return state.NewTx(p.kv, p.number) }

// send executes commands in one batch of a partition and returns their request ids.
func (w *world) send(partition int32, cmds ...engine.Command) []uint64 {
	ids := make([]uint64, len(cmds))
	for i := range cmds {
		w.lastID++
		ids[i] = w.lastID
	}
	w.batch(w.part(partition), func(tx *engine.Tx) {
		for i, c := range cmds {
			tx.Process(c, engine.Call{Request: ids[i], Operation: commands.TraitsOf(c).Operation})
		}
	})
	return ids
}

// batch lets the engine work on a partition, and do it again while it panics, as a partition does.
func (w *world) batch(p *worldPart, work func(*engine.Tx)) {
	if p.e.Tuning().BeforeStep == nil {
		tx := p.e.Begin(p.tx(), w.now)
		work(tx)
		w.take(p, tx.End())
		return
	}
	var attempts engine.PanicTracker
	for before := p.kv.Clone(); ; {
		var tx *engine.Tx
		out, cause := func() (out *engine.Outcome, cause any) {
			defer func() { cause = recover() }()
			tx = p.e.Begin(p.tx(), w.now)
			attempts.Prepare(tx)
			work(tx)
			return tx.End(), nil
		}()
		if cause == nil {
			w.stopped += len(out.Stopped)
			w.alarms = append(w.alarms, out.Alarms...)
			w.take(p, out)
			return
		}
		w.panics++
		p.kv = before.Clone()
		p.e.ResetCaches()
		if !attempts.RecordPanic(tx) {
			panic(cause)
		}
	}
}

// take does what the outcome of a batch asks for.
func (w *world) take(p *worldPart, out *engine.Outcome) {
	for _, r := range out.Records {
		w.project(r)
	}
	for _, r := range out.Replies {
		switch v := r.Value.(type) {
		case engine.HoldReply:
			w.held[r.Request] = v.Value
			continue
		case engine.ReleaseReply:
			r.Value = w.held[r.Request]
		}
		if _, twice := w.replies[r.Request]; twice {
			w.broken = append(w.broken, fmt.Sprintf("request %d was answered twice", r.Request))
		}
		w.replies[r.Request] = worldReply{r.Value, r.Rejection}
	}
	for _, o := range out.Outgoing {
		w.wire = append(w.wire, envelope{from: p.number, to: o.To, out: o})
	}
	if !w.lazy {
		w.check(p)
	}
}

func (w *world) project(r record.Record) {
	id := entityID{r.Kind(), r.RecordKey()}
	if _, ok := w.readModel[id]; !ok {
		w.order = append(w.order, id)
	}
	w.readModel[id] = r
}

// deliverOne takes one letter from the wire to its partition, and returns false when the wire is empty.
func (w *world) deliverOne() bool {
	if len(w.wire) == 0 {
		return false
	}
	i := 0
	if w.shuffle != nil {
		i = w.shuffle.IntN(len(w.wire))
	}
	l := w.wire[i]
	w.wire = append(w.wire[:i:i], w.wire[i+1:]...)
	if w.carry(l) && w.duplicate {
		w.carry(l)
	}
	return true
}

// carry gives a letter to its partition, and returns false when that cannot take it yet.
func (w *world) carry(l envelope) bool {
	if l.confirm {
		w.send(l.to, &engine.Acknowledge{To: l.from, Seq: l.out.Seq})
		return true
	}
	id := w.send(l.to, &engine.Receive{From: l.from, Seq: l.out.Seq, Payload: l.out.Payload})[0]
	if w.replies[id].refused != nil { // it came before one that was sent earlier: it comes again
		w.wire = append(w.wire, l)
		return false
	}
	w.wire = append(w.wire, envelope{from: l.to, to: l.from, out: l.out, confirm: true})
	return true
}

// settle lets everything happen that can happen now: letters, and what is due.
func (w *world) settle() error {
	for i := 0; ; i++ {
		if i > 10_000 {
			return errors.New("the world does not come to rest")
		}
		if !w.deliverOne() && !w.tickOne() {
			return nil
		}
	}
}

// tickOne lets happen what is due on one partition, and gives turns to those who wait there.
func (w *world) tickOne() bool {
	for _, p := range w.parts {
		due := false
		now := p.e.Begin(p.tx(), w.now).Now()
		p.tx().EachDue(-1<<63, func(d state.Due) bool {
			due = d.At <= now
			return false
		})
		if due {
			w.send(p.number, &engine.Tick{})
		}
		if p.tx().Meta().WaitingQueues > 0 {
			w.batch(p, (*engine.Tx).RunRound)
			due = true
		}
		if due {
			return true
		}
	}
	return false
}

// nextDue is when something is due next on any partition, 0 when nothing is.
func (w *world) nextDue() (at int64) {
	for _, p := range w.parts {
		p.tx().EachDue(-1<<63, func(d state.Due) bool {
			if at == 0 || d.At < at {
				at = d.At
			}
			return false
		})
	}
	return at
}

// advance lets time go by, stopping wherever something is due.
func (w *world) advance(millis int64) error {
	for end := w.now + millis; ; {
		if err := w.settle(); err != nil {
			return err
		}
		at := w.nextDue()
		if at == 0 || at > end {
			w.now = end
			return nil
		}
		w.now = max(w.now, at)
	}
}

// deployText deploys a process in the words of the scenarios.
func deployText(t *testing.T, w *world, text string) {
	t.Helper()
	xml, err := modelXML(text)
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := w.deploy(&deployment.File{Name: "p.bpmn", Content: []byte(xml)}); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
}

// deploy makes files known to all partitions.
func (w *world) deploy(files ...*deployment.File) (*deployment.Deployed, *engine.Rejection, error) {
	cmd, r := deployment.Prepare("", files)
	if r != nil {
		return nil, r, nil
	}
	id := w.send(1, cmd)[0]
	if err := w.settle(); err != nil {
		return nil, nil, err
	}
	reply, ok := w.replies[id]
	if !ok {
		return nil, nil, errors.New("the deployment was not answered")
	}
	d, _ := reply.value.(*deployment.Deployed)
	return d, reply.refused, nil
}

// live lists the process instances that have not ended and that no call activity started.
func (w *world) live() (roots []int64) {
	for _, p := range w.parts {
		p.tx().Inspect(func(e state.Entry) {
			if v, ok := e.Value.(*state.Process); ok && v.Parent == 0 {
				roots = append(roots, v.Key)
			}
		})
	}
	return roots
}

// clear cancels all that lives and returns what is left of it in the state.
func (w *world) clear() ([]string, error) {
	if err := w.settle(); err != nil {
		return nil, err
	}
	for round, live := 0, w.live(); len(live) > 0 && round < 1000; round, live = round+1, w.live() { // an end may start another by a message
		for _, key := range live {
			w.send(engine.PartitionOf(key), &engine.CancelInstance{Key: key})
		}
		for _, p := range w.parts { // canceling listeners hold up the end
			pic := takePicture(p)
			for _, key := range sortedKeys(pic.incidents) {
				retries := int32(1)
				w.send(p.number, &engine.UpdateJob{Key: pic.incidents[key].JobKey, Retries: &retries}, &engine.ResolveIncident{Key: key})
			}
			for _, key := range sortedKeys(pic.jobs) {
				w.send(p.number, &engine.CompleteJob{Key: key})
			}
		}
		if err := w.settle(); err != nil {
			return nil, err
		}
	}
	var left []string
	for _, p := range w.parts {
		left = append(left, w.leftovers(p)...)
	}
	return left, nil
}

// definitionTables hold what stays when all instances have ended.
var definitionTables = regexp.MustCompile(`^(meta|(definition|resource|decision)(-by-\w+)?|version-counter|cluster-variable|global-listener|message-start|inbox|outbox-counter)$`)

func (w *world) leftovers(p *worldPart) (left []string) {
	tx := p.tx()
	tx.Inspect(func(e state.Entry) {
		switch v := e.Value.(type) {
		case *state.Message:
			if v.ExpiresAt > w.now {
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
		case "message-reached":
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

// name replaces the keys in a text by their labels.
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
