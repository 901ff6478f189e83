package engine

import (
	"slices"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// keyBits is how many bits of a key count; the bits above are the partition.
const keyBits = 51

// Key is the key that a partition made as its nth.
func Key(partition int32, n int64) int64 { return int64(partition)<<keyBits + n }

// PartitionOf is the partition that made a key.
func PartitionOf(key int64) int32 { return int32(key >> keyBits) }

// Batch is the engine at work on one transaction: any number of commands, or a round of turns, then End. When it panics, the
// transaction must be thrown away with it.
type Batch struct {
	e      *Engine
	tx     *state.Tx
	now    int64 // the machine's clock
	meta   state.Meta
	before state.Meta // as it was at the beginning

	queue     []step
	begun     int           // how many of these were begun
	steps     int           // of this command or turn
	written   int           // bytes of variables
	stepLimit int           // after which its slice is over
	changes   []rootChanges // variables that conditional events may wait for
	left      func() bool   // whether there is time for another step; nil: always
	doing     int64         // the owner of the step that is being done
	budget    *feel.Budget  // of the expressions of that step, or of the command
	hops      int32         // of that step
	turning   int64         // whose turn it is
	inRound   bool          // it is a round of turns
	sparing   bool          // in which nobody may grow
	crowded   bool          // others wait for this batch to end
	owners    map[int64]*owner
	asked     []*owner // the same, in the order in which they were asked for

	careful             bool // after a panic (panics.go)
	broken              []culprit
	culprit             culprit
	commands, dues, own int // how many there were: commands, due things, steps of the partition itself

	instances map[int64]*cached
	touched   []int64 // keys of instances in the order of first touch
	processes map[int64]*state.Process

	emitted map[recordID]int
	anew    bool // what is told takes the place of whole rows, as an instance gets another definition
	metrics record.Metrics
	out     Outcome
	work    map[Work]bool
}

// cached is an element instance as this batch sees it; it is written once, in End or before a scan of children.
type cached struct {
	inst    *state.Instance // nil: there is none
	stored  bool            // the state has it
	dirty   bool
	deleted bool
}

type recordID struct {
	kind record.Kind
	key  int64
}

// Begin opens a batch on a transaction at a time in Unix milliseconds.
func (e *Engine) Begin(tx *state.Tx, now int64) *Batch {
	b := &Batch{e: e, tx: tx, now: now, meta: tx.Meta(), stepLimit: e.stepLimit, owners: map[int64]*owner{},
		instances: map[int64]*cached{}, processes: map[int64]*state.Process{}, emitted: map[recordID]int{}, work: map[Work]bool{}}
	b.before = b.meta
	if b.meta.ClockPinned {
		b.now = b.meta.ClockPin
	}
	return b
}

// Now is the cluster's time in this batch: pinned, or the machine's.
func (b *Batch) Now() int64 { return b.now }

// Pinned tells whether the cluster's clock stands still, and at what time.
func (b *Batch) Pinned() (at int64, pinned bool) { return b.meta.ClockPin, b.meta.ClockPinned }

// Within bounds the time of the next command or of a round: left tells whether there is some for another step. What finds none is stored and
// takes turns. The engine itself knows no clock.
func (b *Batch) Within(left func() bool) { b.left = left }

// End writes what the batch still holds and returns what must happen outside. A batch that changed nothing takes no position.
func (b *Batch) End() *Outcome {
	b.flushInstances()
	b.writeOwners()
	b.tellMetrics()
	b.out.Waiting, b.out.Served = b.meta.Waiting > 0, b.e.firstPlace
	if !b.out.Waiting {
		b.out.Served = b.meta.Place + 1
	}
	if b.meta.Place > b.before.Place {
		b.out.Owed = b.meta.Place
	}
	if b.tx.Writes() > 0 || b.meta != b.before || len(b.out.Records) > 0 {
		b.meta.Position++
		b.tx.SetMeta(&b.meta)
		b.out.Position = b.meta.Position
	}
	return &b.out
}

// inHand tells whether steps of an owner are still to be done that are not stored.
func (b *Batch) inHand(root int64) bool {
	return slices.ContainsFunc(b.queue[b.begun:], func(s step) bool { return s.Root == root })
}

// reply answers a request; request 0 is nobody.
func (b *Batch) reply(request uint64, value any, refused *Rejection) {
	if request != 0 {
		b.out.Replies = append(b.out.Replies, Reply{request, value, refused})
	}
}

// newKey hands out the partition's next key.
func (b *Batch) newKey() int64 {
	b.meta.LastKey++
	return Key(b.e.opts.Partition, b.meta.LastKey)
}

// emit tells the read model an entity's new value. Only the last value in a batch is kept.
func (b *Batch) emit(r record.Record) {
	if b.e.observe != nil {
		b.e.observe(r)
	}
	if b.anew {
		b.out.Records = append(b.out.Records, &record.Deletion{Of: r.Kind(), Key: r.RecordKey(), Rewrite: true})
	}
	id := recordID{r.Kind(), r.RecordKey()}
	if i, ok := b.emitted[id]; ok {
		b.out.Records[i] = r
		return
	}
	b.emitted[id] = len(b.out.Records)
	b.out.Records = append(b.out.Records, r)
}

// available notes that workers of a job type have something to do.
func (b *Batch) available(j *record.Job) {
	b.e.newJobs = true
	w := Work{j.TenantID, j.Type}
	if !b.work[w] {
		b.work[w] = true
		b.out.Work = append(b.out.Work, w)
	}
}

// Offered is the work that has come up in this batch and is still to be had.
func (b *Batch) Offered() []Work { return b.out.Work }

// gone notes that workers of a job type have nothing to do any more: what had come up was handed out in the same batch.
func (b *Batch) gone(w Work) {
	if b.work[w] {
		delete(b.work, w)
		b.out.Work = slices.DeleteFunc(b.out.Work, func(other Work) bool { return other == w })
	}
}

// due notes that something happens later.
func (b *Batch) due(d state.Due) {
	b.tx.AddDue(d)
	b.dueAt(d.At)
}

func (b *Batch) dueAt(at int64) {
	b.e.dueFrom = min(b.e.dueFrom, at)
	if b.out.NextDue == 0 || at < b.out.NextDue {
		b.out.NextDue = at
	}
}

// instance reads an element instance; changes to it must be followed by put.
func (b *Batch) instance(key int64) *state.Instance {
	if key == 0 {
		return nil
	}
	c, ok := b.instances[key]
	if !ok {
		c = &cached{inst: b.tx.Instance(key)}
		c.stored = c.inst != nil
		b.instances[key] = c
	}
	if c.deleted {
		return nil
	}
	return c.inst
}

// add brings a new element instance into the batch.
func (b *Batch) add(i *state.Instance) {
	i.Resting = 1
	b.instances[i.Key] = &cached{inst: i, dirty: true}
	b.touched = append(b.touched, i.Key)
	b.rest(b.instance(i.Scope), +1)
}

// put notes that an element instance has changed.
func (b *Batch) put(i *state.Instance) {
	if c := b.instances[i.Key]; !c.dirty {
		c.dirty = true
		b.touched = append(b.touched, i.Key)
	}
}

// remove deletes an element instance.
func (b *Batch) remove(i *state.Instance) {
	b.put(i)
	b.instances[i.Key].deleted = true
	b.rest(b.instance(i.Scope), -1)
}

// rest notes that tokens of a scope have come to rest, in an element instance or at a join, or have left such a place.
func (b *Batch) rest(scope *state.Instance, by int32) {
	if scope != nil && scope.Resting > 0 {
		scope.Resting += by
		b.put(scope)
	}
}

// flushInstances writes the changed instances. One that came and went inside the batch is never written.
func (b *Batch) flushInstances() {
	for _, key := range b.touched {
		c := b.instances[key]
		if !c.dirty {
			continue
		}
		c.dirty = false
		switch {
		case c.deleted && c.stored:
			b.tx.DeleteInstance(c.inst)
			c.stored = false
		case c.deleted:
		default:
			b.tx.PutInstance(c.inst)
			if !c.stored && c.inst.Scope != 0 {
				b.tx.AddChild(c.inst.Scope, key)
			}
			c.stored = true
		}
	}
	b.touched = b.touched[:0]
}

// process reads what a process instance has beyond its root element; changes to it must be followed by putProcess.
func (b *Batch) process(key int64) *state.Process {
	p, ok := b.processes[key]
	if !ok {
		p = b.tx.Process(key)
		b.processes[key] = p
	}
	return p
}

func (b *Batch) putProcess(p *state.Process) {
	b.processes[p.Key] = p
	b.tx.PutProcess(p)
}

// children lists the element instances inside a scope, oldest first.
func (b *Batch) children(scope int64) []int64 {
	b.flushInstances()
	return b.tx.Children(scope)
}

// newest is the newest version of a process, nil when none is deployed.
func (b *Batch) newest(tenant, id string) *model { return b.model(b.newestKey(tenant, id)) }

func (b *Batch) newestKey(tenant, id string) int64 {
	name := tenant + "\x00" + id
	if key, ok := b.e.newest[name]; ok {
		return key
	}
	def := b.tx.DefinitionVersion(tenant, id, -1)
	if def == nil {
		return 0
	}
	makeRoom(b.e.newest)
	b.e.newest[name] = def.Key
	return def.Key
}

// model returns a deployed process with its parsed model, nil when the definition does not exist (any more).
func (b *Batch) model(key int64) *model {
	m := b.findModel(key)
	if m != nil && m.problem != nil {
		panic(m.problem)
	}
	return m
}

// findModel is model for who can do with the names of the elements, where the model cannot be read.
func (b *Batch) findModel(key int64) *model {
	if m := b.e.models.of(key); m != nil {
		return m
	}
	def := b.tx.Definition(key)
	if def == nil {
		return nil
	}
	m, bytes := b.parse(def)
	b.e.models.keep(key, m, bytes)
	return m
}

// readable is model for who goes on without the processes that cannot be read; nil for these.
func (b *Batch) readable(key int64) *model {
	if m := b.findModel(key); m != nil && m.problem == nil {
		return m
	}
	return nil
}

// alarm tells those who run the cluster that something could not be done.
func (b *Batch) alarm(what string) { b.out.Aside = append(b.out.Aside, what) }

// makeRoom lets a full cache take one more by dropping any other. With a few more in turn than it holds, most are still found; dropping
// the oldest would find none, and dropping all costs as much.
func makeRoom[K comparable, V any](cache map[K]V) {
	if len(cache) < maxCachedModels {
		return
	}
	for any := range cache {
		delete(cache, any)
		return
	}
}

// cut keeps a text within the limit for messages.
func cut(s string) string {
	if len(s) <= maxMessageBytes {
		return s
	}
	end := maxMessageBytes
	for end > 0 && s[end]&0xc0 == 0x80 { // not in the middle of a rune
		end--
	}
	return s[:end] + "..."
}

var _ codec.Fields = (*step)(nil)
