package engine

import (
	"math"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/dmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/quota"
)

// Limits that bound the time and memory of a command, a transaction and an engine.
const (
	maxCommandSteps    = 10_000  // steps that a command runs before the rest is queued
	maxSliceSteps      = 1_000   // steps in one time slice
	MaxChunk           = 256     // element instances or subscriptions that one step processes
	maxChunkBytes      = 8 << 20 // total payload of the steps that one step schedules
	maxCacheEntries    = 1_000   // entries in each in-memory cache
	maxCallDepth       = 1_000   // nesting depth of call activities
	maxInstructions    = 1_000   // start or modification instructions in one command
	MaxInlineInstances = 1_000   // element instances that a modification or migration handles within its command
	maxMessageBytes    = 10_000  // length of a job's or incident's error message
	maxDuePerTick      = 100     // due entries that one Tick processes
)

// Options configures an Engine.
type Options struct {
	Partition  int32       // number of this partition, starting at 1
	Partitions int32       // number of partitions, unless the state has its own routing; see Tx.Routing
	Limits     feel.Limits // evaluation limits, shared by all expressions of a step
	// UniqueBusinessIDs rejects a new process instance while an active instance of the process has its business id.
	UniqueBusinessIDs bool
	// IDPattern restricts the ids of new users, groups, roles, tenants and mapping rules.
	IDPattern identity.IDPattern
	// GatewayDocumentOrder makes an exclusive gateway take the first sequence flow in the file whose condition is true,
	// as the BPMN specification says. By default it takes the last, as Camunda 8 does.
	GatewayDocumentOrder bool
	// KeyFloor is the highest key counter of data that was purged or replaced. New keys are above it.
	KeyFloor int64
	// EventKinds selects the entities whose lifecycle transitions are recorded for exporters. See record.Events.
	EventKinds record.KindSet
	// Quotas limits the active instances and document bytes of tenants and callers.
	Quotas quota.Config
}

// Engine executes the commands of one partition. It holds only configuration and caches; all durable data is in the
// partition's state. It must not be used concurrently.
type Engine struct {
	opts       Options
	extensions Extensions
	tuning     tuning

	countsInstances bool // some owner has a quota of active instances

	models           modelCache[*Model]                // by process definition key
	decisions        modelCache[*dmn.Requirements]     // by resource key
	latestVersions   map[string]int64                  // definition key by tenant and process id
	clusterVariables map[string]ClusterVariableContext // value of camunda.vars by tenant
	directory        *identity.Directory               // nil until loaded
	listeners        []*state.GlobalListener           // nil until loaded
	jobRanges        map[JobQueue]jobRanges            // where activatable jobs may be
	correlatedUpTo   map[state.CorrelationTarget]int64 // buffered messages up to this key are correlated
	earliestDue      int64                             // lower bound of all due times
	upstreams        upstreamCache                     // reachability sets of inclusive joins
	joinCursors      map[joinCursorKey]int64           // children up to this key cannot reach the join
	firstWaitingJoin map[int64]int32                   // by scope: lowest gateway that may hold tokens
	expensive        map[any]int                       // remaining penalty by definition or decision
	payloadBuffer    []byte                            // scratch space of Variables.visible
	expectedRecords  int                               // moving average of the records per transaction
	newJobs          bool                              // jobs became activatable since the last CheckIdle

	foregroundCursor int64 // lowest ticket that may be waiting in the foreground lane
	expensiveCursor  int64 // the same for the expensive lane
	backgroundCursor int64 // the same for the background lane, ignoring skipped queues
	hasSkipped       bool
}

// tuning holds the limits and hooks that tests override.
type tuning struct {
	StepLimit     int                 // defaults to maxCommandSteps
	MaxHops       int32               // defaults to maxHops
	InlineLimit   int                 // for migrations; defaults to MaxInlineInstances
	ScanChunk     int                 // instances or subscriptions that one step processes; defaults to MaxChunk
	LoopChunk     int                 // defaults to loopChunk; must not change while a loop is active
	OutputMerges  int                 // defaults to maxOutputMerges
	StepsPerRow   int                 // defaults to maxStepsPerRow
	ReleasedSteps int                 // defaults to maxReleasedSteps
	DuePerTick    int                 // defaults to maxDuePerTick
	CacheEntries  int                 // defaults to maxCacheEntries; does not apply to parsed models
	MaxCalled     int32               // defaults to maxCalledInstances
	MaxRootBytes  int64               // defaults to maxRootBytes
	BeforeStep    func(Step)          // optional; may panic to simulate a bug
	OnEmit        func(record.Record) // optional; sees every record, including those that are later replaced
}

// New returns the engine of a partition. Callers normally use commands.NewEngine, which supplies the extensions.
func New(o Options, extensions Extensions) *Engine {
	if o.Partitions < 1 {
		o.Partitions = 1
	}
	e := &Engine{
		opts:       o,
		extensions: extensions,
		tuning: tuning{
			StepLimit:     maxCommandSteps,
			MaxHops:       maxHops,
			InlineLimit:   MaxInlineInstances,
			ScanChunk:     MaxChunk,
			LoopChunk:     loopChunk,
			OutputMerges:  maxOutputMerges,
			StepsPerRow:   maxStepsPerRow,
			ReleasedSteps: maxReleasedSteps,
			DuePerTick:    maxDuePerTick,
			CacheEntries:  maxCacheEntries,
			MaxCalled:     maxCalledInstances,
			MaxRootBytes:  maxRootBytes,
		},
		countsInstances:  o.Quotas.Has(quota.ActiveInstances),
		latestVersions:   map[string]int64{},
		clusterVariables: map[string]ClusterVariableContext{},
		jobRanges:        map[JobQueue]jobRanges{},
		correlatedUpTo:   map[state.CorrelationTarget]int64{},
		expensive:        map[any]int{},
		joinCursors:      map[joinCursorKey]int64{},
		firstWaitingJoin: map[int64]int32{},
		upstreams:        upstreamCache{sets: map[upstreamKey]*upstreamSet{}},
	}
	e.ResetCaches()
	return e
}

// Model is a process definition with its parsed BPMN process.
type Model struct {
	Definition *state.Definition
	Process    *bpmn.Process
	parseErr   error // if set, Process contains only the ids of the elements
	// onCreate and onUpdate hold the variable names whose creation or update conditional events watch; "" matches all
	// names. They are nil until first used.
	onCreate, onUpdate map[string]bool
}

// ResetCaches empties all caches. Call it after discarding a transaction, because they may hold uncommitted data.
func (e *Engine) ResetCaches() {
	e.models.reset()
	e.decisions.reset()
	clear(e.correlatedUpTo)
	clear(e.latestVersions)
	clear(e.clusterVariables)
	e.directory, e.listeners = nil, nil
	clear(e.jobRanges)
	clear(e.joinCursors)
	clear(e.firstWaitingJoin)
	clear(e.upstreams.sets)
	e.upstreams.size = 0
	e.earliestDue, e.foregroundCursor, e.expensiveCursor, e.backgroundCursor = math.MinInt64, 0, expensiveLane,
		backgroundLane
}

// Reply is the response to one command.
type Reply struct {
	Request   uint64
	Value     any
	Rejection *Rejection // nil if the command was accepted
}

// JobQueue identifies the activatable jobs of one tenant and job type.
type JobQueue = state.JobQueue

// Outcome lists the side effects of a transaction. The partition performs them once the transaction is durable.
type Outcome struct {
	Records        []record.Record
	Replies        []Reply
	Outgoing       []state.Outgoing
	AvailableJobs  []JobQueue
	BatchSearches  []int64             // batch operations that the engine created, whose item search must start
	Identity       *identity.Directory // the new directory, or nil if it is unchanged
	NextDue        int64               // earliest due time added, in Unix milliseconds; 0 if none
	Position       int64               // position of the transaction; 0 if it changed nothing
	HasQueuedSteps bool                // another scheduling round is needed
	LastTicket     int64               // last scheduler ticket that the transaction issued; 0 if none
	ServedBefore   int64               // all foreground tickets below this one have had a time slice
	Stopped        []int64             // root process instances stopped after a panic
	Alarms         []string            // descriptions of dead letters and other unprocessable work
	Counts         Counts              // for monitoring
}
