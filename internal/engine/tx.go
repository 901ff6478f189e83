package engine

import (
	"cmp"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Tx is one transaction of the engine: any number of commands, or one scheduling round, followed by End. After a panic
// it must be discarded together with its state transaction; see PanicTracker.
type Tx struct {
	State *state.Tx // read element instances through Instances, which caches them

	// The components of BPMN execution. They are embedded by value and point back to the Tx.
	Scheduler     Scheduler
	Outbox        Outbox
	Definitions   Definitions
	Instances     Instances
	Lifecycle     Lifecycle
	Variables     Variables
	Expressions   Expressions
	Subscriptions Subscriptions
	Suspensions   Suspensions
	Jobs          Jobs
	UserTasks     UserTasks
	Incidents     Incidents
	Agents        Agents
	Globals       Globals
	Records       Records
	backlogs      backlogs
	conditions    conditions
	metrics       metrics

	engine      *Engine
	now         int64 // Unix milliseconds
	meta        state.Meta
	systemTime  int64      // Unix milliseconds
	initialMeta state.Meta // meta at Begin, to detect changes
	recovery    recovery
	out         Outcome
}

// maxExpectedRecords limits the number of records for which a transaction allocates space in advance.
const maxExpectedRecords = 256

// Begin starts a transaction on st. now is the system time in Unix milliseconds.
func (e *Engine) Begin(st *state.Tx, now int64) *Tx {
	tx := &Tx{engine: e, State: st, systemTime: now, meta: st.Meta()}
	tx.Scheduler = Scheduler{tx: tx, stepLimit: e.tuning.StepLimit, queues: map[int64]*stepQueue{}}
	tx.Instances = Instances{tx: tx, cache: map[int64]*cachedInstance{}, processes: map[int64]*state.Process{}}
	tx.Jobs = Jobs{tx: tx, announced: map[JobQueue]bool{}}
	tx.Records = Records{tx: tx, index: make(map[recordID]int, e.expectedRecords)}
	tx.out.Records = slices.Grow(tx.out.Records, e.expectedRecords)
	tx.Outbox.tx = tx
	tx.Definitions.tx = tx
	tx.Lifecycle.tx = tx
	tx.Variables.tx = tx
	tx.Expressions.tx = tx
	tx.Subscriptions.tx = tx
	tx.Suspensions.tx = tx
	tx.UserTasks.tx = tx
	tx.Incidents.tx = tx
	tx.Agents.tx = tx
	tx.Globals.tx = tx
	tx.backlogs.tx = tx
	tx.conditions.tx = tx
	tx.metrics.tx = tx
	tx.meta.LastKey = max(tx.meta.LastKey, e.opts.KeyFloor)
	tx.initialMeta = tx.meta
	tx.now = tx.meta.Now(now)
	return tx
}

// Now returns the time of the transaction in Unix milliseconds, by the partition's clock.
func (tx *Tx) Now() int64 { return tx.now }

// Clock returns the pinned time or, if the clock is not pinned, its offset from the system clock.
func (tx *Tx) Clock() (millis int64, pinned bool) { return tx.meta.Clock, tx.meta.ClockPinned }

// End writes cached changes to the state and returns the side effects. A transaction without changes does not advance
// the position.
func (tx *Tx) End() *Outcome {
	tx.Instances.Flush()
	tx.Scheduler.flush()
	tx.metrics.emit()
	tx.Records.flushEvents()
	tx.engine.expectedRecords = min((3*tx.engine.expectedRecords+len(tx.out.Records))/4, maxExpectedRecords)
	tx.out.HasQueuedSteps, tx.out.ServedBefore = tx.meta.WaitingQueues > 0, tx.engine.foregroundCursor
	if !tx.out.HasQueuedSteps {
		tx.out.ServedBefore = tx.meta.LastTicket + 1
	}
	if tx.meta.LastTicket > tx.initialMeta.LastTicket {
		tx.out.LastTicket = tx.meta.LastTicket
	}
	if tx.State.Writes() > 0 || tx.meta != tx.initialMeta || len(tx.out.Records) > 0 {
		tx.meta.Position++
		tx.State.SetMeta(&tx.meta)
		tx.out.Position = tx.meta.Position
	}
	return &tx.out
}

// Reply adds the response to a request to the outcome. It does nothing for request 0.
func (tx *Tx) Reply(request uint64, value any, rejection *Rejection) {
	if request != 0 {
		tx.out.Replies = append(tx.out.Replies, Reply{request, value, rejection})
	}
}

// Options returns the configuration of the engine. The caller must not change it.
func (tx *Tx) Options() *Options { return &tx.engine.opts }

// Routing returns this partition's copy of the cluster's routing.
func (tx *Tx) Routing() state.Routing {
	return cmp.Or(tx.meta.Routing, state.NewRouting(1, tx.engine.opts.Partitions))
}

// LastKey returns the most recently generated key.
func (tx *Tx) LastKey() int64 { return Key(tx.engine.opts.Partition, tx.meta.LastKey) }

// NewKey generates the partition's next key.
func (tx *Tx) NewKey() int64 {
	tx.meta.LastKey++
	return tx.LastKey()
}

// Emit sends an entity's new value to the read model. Only its last value in the transaction is kept.
// A record that AddEvent refers to must not be changed afterwards.
func (tx *Tx) Emit(r record.Record) {
	tx.Records.last = r
	if tx.engine.tuning.OnEmit != nil {
		tx.engine.tuning.OnEmit(r)
	}
	if tx.Records.rewriting {
		tx.out.Records = append(tx.out.Records, &record.Deletion{Of: r.Kind(), Key: r.RecordKey(), Rewrite: true})
	}
	id := recordID{r.Kind(), r.RecordKey()}
	if i, ok := tx.Records.index[id]; ok {
		tx.out.Records[i] = r
		return
	}
	tx.Records.index[id] = len(tx.out.Records)
	tx.out.Records = append(tx.out.Records, r)
}

// AvailableJobs returns the queues that received jobs in this transaction and have not been emptied since.
func (tx *Tx) AvailableJobs() []JobQueue { return tx.out.AvailableJobs }

// Process executes a command and runs the steps that follow from it until its time slice ends.
func (tx *Tx) Process(cmd Command, call Call) {
	tx.Scheduler.steps, tx.Expressions.budget = 0, nil
	if tx.recovery.commands++; beginWorkUnit(tx, workUnit{command: tx.recovery.commands}) {
		failCommand(tx, cmd, call)
		return
	}
	value, rejection := tx.engine.extensions.Execute(tx, cmd, call)
	tx.Scheduler.drain(0)
	if _, isDeferred := value.(DeferredReply); !isDeferred || rejection != nil {
		tx.Reply(call.Request, value, rejection)
	}
}

// isFirstPartition reports whether this is partition 1, which emits the records of data that all partitions share.
func (tx *Tx) isFirstPartition() bool { return tx.Options().Partition == 1 }

// Schedule appends a step of the owner root to the pending steps.
func (tx *Tx) Schedule(root int64, s Step) {
	s.Root, s.Hops = root, tx.Scheduler.hops+1
	tx.Scheduler.pending = append(tx.Scheduler.pending, s)
}

// Send sends a message to a partition on behalf of the owner of the current step.
func (tx *Tx) Send(to int32, msg PartitionMessage) {
	tx.Outbox.SendAs(tx.Scheduler.currentOwner, to, msg)
}
