package partition

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/quota"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// stateCacheBytes is the total size of the state caches of all partitions.
const stateCacheBytes = 16 << 20

// Options configures a partition. Callbacks must not wait for this partition. Feed, Deliver, OnJobsAvailable and
// OnIdentityChange are optional and are called for durable batches only.
type Options struct {
	// IDPattern restricts the ids of new users, groups, roles, tenants and mapping rules.
	IDPattern            identity.IDPattern
	Number, Partitions   int32
	Journal              *journal.Journal
	Now                  func() int64 // system clock in Unix milliseconds
	Logger               *slog.Logger
	Expressions          feel.Limits  // limits of one FEEL evaluation
	Quotas               quota.Config // see engine.Options
	UniqueBusinessIDs    bool         // see engine.Options
	GatewayDocumentOrder bool         // see engine.Options
	KeyFloor             int64        // see engine.Options
	Paused               bool         // see Partition.SetPaused

	EventKinds   record.KindSet      // see engine.Options
	OnDurable    func(journal.Entry) // optional; receives durable batches in order and must not block
	CheckBacklog func() error        // optional; rejects commands that start work

	Feed             func(position int64, records []record.Record) error // receives durable records in order
	Traces           func([]record.Record)                               // receives durable records; must not block
	Lag              func() time.Duration                                // returns the read model's lag
	CheckSpace       func(Priority) error                                // rejects commands if disk space is low
	Deliver          func([]state.Outgoing)                              // receives inter-partition messages
	OnJobsAvailable  func([]engine.JobQueue)                             // receives the queues with new jobs
	ClaimPolls       func([]engine.JobQueue) []JobPoll                   // returns waiting polls, each only once
	OnBatchSearches  func(keys []int64)                                  // optional; see Outcome.BatchSearches
	OnIdentityChange func(*identity.Directory)                           // receives the new identity directory

	Takeover *Takeover // nil without a database
}

// Priority determines a command's queue and its treatment under load.
type Priority int

// The priorities, highest first.
const (
	Internal  Priority = iota // sent by the cluster itself; always admitted
	Finishing                 // finishes work or is cheap; rejected last
	Starting                  // starts work; rejected first
	numPriorities
)

// Limits of batches and queues.
const (
	maxBatchCommands = 256
	maxBatchBytes    = 8 << 20
	pipelineDepth    = 3
	queueCapacity    = 8192 // more than the limiter admits
)

// JobPoll is a waiting job activation that is executed in the batch that creates its jobs, which saves a sync. Reply is
// called exactly once.
type JobPoll struct {
	Caller engine.Caller
	Jobs   *engine.ActivateJobs
	Reply  func(any, error)
}

// ErrStopped means that a command was not executed because the partition is closed or fenced.
var ErrStopped = errors.New("the partition has stopped")

// Partition executes the commands of one partition. It is safe for concurrent use.
type Partition struct {
	opts       Options
	engine     *engine.Engine
	cache      *state.Cache
	limiter    *limiter
	queues     [numPriorities]chan *request
	commits    chan *pendingCommit
	background *service.Group

	mu      sync.Mutex
	waiting map[uint64]*request // requests that await a response; guarded by mu

	// Owned by the processing loop.
	lastID         uint64     // last assigned request id
	nextDue        int64      // next deadline in Unix milliseconds, or 0 if there is none
	prevLeaderTime int64      // time of the previous leader's last batch, or 0
	pinned         bool       // whether the clock is pinned
	clock          int64      // the pinned time, or the offset from the system clock
	isPaused       bool       // value of pauseRequested for the current batch
	deferred       []*request // expensive commands, executed one per batch

	rounds   roundScheduler
	progress stepProgress
	position atomic.Int64
	failed   atomic.Pointer[error]
	stats    Stats

	pauseRequested atomic.Bool

	adopted       map[uint64]chan result // responses to the requests in Takeover.Requests; not changed after Open
	isHandingOver atomic.Bool
	commitErr     error // first failed commit; owned by the commit loop
}

// request is a submitted command and its response callback.
type request struct {
	cmd          engine.Command
	call         engine.Call // the request id is filled in at execution
	priority     Priority
	size         int
	arrived      time.Time
	heldResponse any
	reply        func(any, error)
	committed    bool // whether its batch is durable; owned by the commit loop

	id        uint64 // 0 until dequeued; written by the processing loop under mu
	abandoned bool   // whether the caller stopped waiting; guarded by mu
}

type result struct {
	value any
	err   error
}

// Open starts a partition from its state in the journal.
func Open(o Options) (*Partition, error) {
	p := &Partition{
		opts: o,
		engine: commands.NewEngine(engine.Options{
			Partition:            o.Number,
			Partitions:           o.Partitions,
			Limits:               o.Expressions,
			UniqueBusinessIDs:    o.UniqueBusinessIDs,
			IDPattern:            o.IDPattern,
			GatewayDocumentOrder: o.GatewayDocumentOrder,
			KeyFloor:             o.KeyFloor,
			Quotas:               o.Quotas,
			EventKinds:           o.EventKinds,
		}),
		cache:      state.NewCache(stateCacheBytes / int(max(o.Partitions, 1))),
		limiter:    newLimiter(o.Lag),
		commits:    make(chan *pendingCommit, pipelineDepth),
		background: service.NewGroup(),
		rounds:     roundScheduler{synced: make(chan struct{}, 1)},
		waiting:    map[uint64]*request{},
	}
	p.pauseRequested.Store(o.Paused)
	for i := range p.queues {
		p.queues[i] = make(chan *request, queueCapacity)
	}
	p.lastID = firstRequestID(o.Now())
	if o.Takeover != nil {
		p.applyTakeover(o.Takeover)
	}
	var pending []state.Outgoing
	err := o.Journal.View(o.Number, func(tx *state.Tx) {
		meta := tx.Meta()
		p.position.Store(meta.Position)
		p.clock, p.pinned, p.rounds.hasQueuedSteps = meta.Clock, meta.ClockPinned, meta.WaitingQueues > 0
		tx.EachDue(math.MinInt64, func(d state.Due) bool { p.nextDue = d.At; return false })
		pending = tx.Outbox.Pending()
	})
	if err != nil {
		return nil, err
	}
	if len(pending) > 0 && o.Deliver != nil { // resend first, because receivers require sequence order
		o.Deliver(pending)
	}
	p.background.Go(p.commitLoop) // first, because a failing processing loop stops the group
	p.background.Go(p.processLoop)
	return p, nil
}

// firstRequestID returns an id above those of earlier runs, which the state may still refer to.
func firstRequestID(nowMillis int64) uint64 { return uint64(nowMillis) << 20 }

// Stopped returns a channel that is closed when the partition has failed, was fenced or is being closed.
func (p *Partition) Stopped() <-chan struct{} { return p.background.Stopping() }

// Number returns the partition number, starting at 1.
func (p *Partition) Number() int32 { return p.opts.Number }

// Position returns the position of the last durable, published batch.
func (p *Partition) Position() int64 { return p.position.Load() }

// Stats returns the partition's counters.
func (p *Partition) Stats() *Stats { return &p.stats }

// Limit returns the current admission limit and the number of commands in flight.
func (p *Partition) Limit() (limit, inFlight int) { return p.limiter.state() }

// Err returns the reason that the partition stopped, or nil while it runs.
func (p *Partition) Err() error {
	if e := p.failed.Load(); e != nil {
		return *e
	}
	return nil
}

// Do executes a command and waits for its response. If ctx ends first, the command may still be executed. A command
// rejected by the limiter (engine.ResourceExhausted) was not executed.
func (p *Partition) Do(ctx context.Context, caller engine.Caller, cmd engine.Command) (any, error) {
	ch := make(chan result, 1)
	traits := commands.TraitsOf(cmd)
	r := &request{
		cmd:      cmd,
		call:     engine.Call{Caller: caller, Operation: traits.Operation},
		priority: Finishing,
		size:     traits.Size,
		reply:    func(v any, err error) { ch <- result{v, err} },
	}
	if traits.StartsWork {
		r.priority = Starting
	}
	if err := p.submit(r); err != nil {
		return nil, err
	}
	select {
	case a := <-ch:
		return a.value, a.err
	case <-ctx.Done():
		select {
		case a := <-ch: // prefer a response that is already available
			return a.value, a.err
		default:
		}
		if mustReleaseJobs := p.abandon(r); mustReleaseJobs {
			go func() { // release the jobs once the activation commits
				a := <-ch
				if out, ok := a.value.(*engine.Activated); ok && len(out.Jobs) > 0 {
					_ = p.Send(&engine.ReturnJobs{Jobs: out.Jobs}, func(any, error) {}) // on failure they time out
				}
			}()
		}
		return nil, errTimeout
	}
}

var errTimeout = &engine.Rejection{
	Code: engine.DeadlineExceeded,
	Message: "The command was not finished in the time the request allows. " +
		"It may still be executed: check the result before sending it again.",
}

// Send submits an internal command without waiting for the result. reply must not block.
func (p *Partition) Send(cmd engine.Command, reply func(any, error)) error {
	return p.submit(&request{cmd: cmd, priority: Internal, reply: reply})
}

// submit applies admission control and queues the request.
func (p *Partition) submit(r *request) error {
	if err := p.Err(); err != nil {
		return err
	}
	if r.priority != Internal {
		p.stats.Received.Add(1)
	}
	if p.opts.CheckSpace != nil {
		if err := p.opts.CheckSpace(r.priority); err != nil {
			p.stats.Dropped.Add(1)
			return err
		}
	}
	if p.opts.CheckBacklog != nil && r.priority == Starting {
		if err := p.opts.CheckBacklog(); err != nil {
			p.stats.Dropped.Add(1)
			return err
		}
	}
	if !p.limiter.acquire(r.priority, r.size) {
		p.stats.Dropped.Add(1)
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: fmt.Sprintf(
			"Partition %d has more work than it can finish in time; the command was not executed. Send it again after a pause.",
			p.opts.Number)}
	}
	r.arrived = time.Now()
	select {
	case p.queues[r.priority] <- r:
	case <-p.background.Stopping():
		p.limiter.release(r.priority, r.size)
		return ErrStopped
	}
	select {
	case <-p.background.Stopping(): // the processing loop may already have exited
		p.rejectQueued()
	default:
	}
	return nil
}

// abandon records that the caller stopped waiting. For a job activation that was already dequeued it returns true
// instead: the caller must receive the response and release the jobs.
func (p *Partition) abandon(r *request) (mustReleaseJobs bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, isActivation := r.cmd.(*engine.ActivateJobs); isActivation && r.id != 0 {
		return true
	}
	r.abandoned = true
	delete(p.waiting, r.id)
	return false
}

// fail stops the partition after a storage failure or fencing.
func (p *Partition) fail(err error) {
	if errors.Is(err, journal.ErrFenced) || errors.Is(err, journal.ErrOutcomeUnknown) {
		stopped := ErrStopped
		p.failed.CompareAndSwap(nil, &stopped)
		p.background.Stop()
		return
	}
	err = fmt.Errorf("partition %d has stopped: %w", p.opts.Number, err)
	if p.failed.CompareAndSwap(nil, &err) {
		p.opts.Logger.Error("partition stopped; fix the cause and restart the server", "partition", p.opts.Number, "error",
			err)
	}
	p.background.Stop()
}

// Close stops the partition, fails pending requests and returns any earlier failure.
func (p *Partition) Close() error {
	err := p.Err()
	stopped := ErrStopped
	p.failed.CompareAndSwap(nil, &stopped)
	p.background.Stop()
	p.background.Wait()
	return err
}
