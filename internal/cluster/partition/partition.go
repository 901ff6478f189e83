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
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// Options describes a partition. All functions are called from the commit goroutine and must not wait for this partition. Feed, Deliver, Work and
// People may be nil where all nodes learn these things from the log that they share.
type Options struct {
	// IDPattern restricts the ids of new users, groups, roles, tenants and mapping rules.
	IDPattern            identity.IDPattern
	Number, Partitions   int32
	Journal              *journal.Journal
	Now                  func() int64 // the machine's clock in Unix milliseconds
	Logger               *slog.Logger
	Expressions          feel.Limits // of one expression
	UniqueBusinessIDs    bool        // of the active instances of a process
	GatewayDocumentOrder bool        // see engine.Options

	Feed    func(position int64, records []record.Record) error // durable records, in order
	Traces  func([]record.Record)                               // durable records of this owner; must not wait
	Lag     func() time.Duration                                // how far the read model is behind
	Full    func(Lane) error                                    // why commands of a lane cannot be written now; nil: they can
	Deliver func([]state.Outgoing)                              // durable messages to other partitions
	Work    func([]engine.JobQueue)                             // jobs that workers may activate
	Takers  func([]engine.JobQueue) []Taker                     // who waits for such jobs; the loop asks, and each is told of once. nil: nobody does
	People  func(*identity.Directory)                           // what is known of people and programs from now on

	Epoch   int64                                        // of this owner, where nodes share the journal's log; 0: there is one node
	Note    func(out *engine.Outcome, round bool) []byte // what a batch tells the other nodes; nil: there are none
	Confirm func() error                                 // waits until it is sure that this node still decides; nil: it always does
}

// Lane says how a command is treated under load.
type Lane int

// The lanes, in the order in which the loop empties them.
const (
	Internal  Lane = iota // from inside the cluster: never refused
	Finishing             // finishes work or is cheap: refused last
	Starting              // starts work: refused first
	lanes
)

// The bounds of a partition.
const (
	maxBatchCommands = 256
	maxBatchBytes    = 8 << 20
	pipelineDepth    = 3
	laneCapacity     = 8192 // more than the limiter ever lets in
)

// Taker is somebody who waits for jobs. What comes up for him is given to him in the same batch, so one sync is enough for both. Reply is called once.
type Taker struct {
	Caller engine.Caller
	Jobs   *engine.ActivateJobs
	Reply  func(any, error)
}

// ErrStopped is what every command gets after Close: it was not executed.
var ErrStopped = errors.New("the partition has stopped")

// Partition is a running partition.
type Partition struct {
	o       Options
	engine  *engine.Engine
	writer  *journal.Writer // the loop's
	limiter *limiter
	lanes   [lanes]chan *request
	commits chan *commit
	stop    chan struct{}
	done    sync.WaitGroup
	stopped sync.Once

	mu      sync.Mutex
	waiting map[uint64]*request // whose reply is still to come

	lastID   uint64        // of requests; the loop's
	nextDue  int64         // the loop's; 0: nothing is due ever
	since    int64         // the time of the last batch of the node before; 0: there was none
	pinnedAt int64         // the loop's: where the clock stands
	pinned   bool          // the loop's: whether it does
	turns    bool          // the loop's: whether somebody waits for a turn
	idle     bool          // the loop's: whether the last round led to nothing
	apart    []*request    // the loop's: commands that are likely to take long; they are done one by one
	putOff   int           // the loop's: how often turns have waited for commands in a row
	company  int           // the loop's: for how many more rounds another command is likely
	under    atomic.Int32  // batches on their way to the disk
	landed   chan struct{} // has something when there is one less
	turned   Turns
	rested   time.Time // there is no round before; the loop's
	position atomic.Int64
	failed   atomic.Pointer[error]
	stats    Stats
}

// request is a command on its way, with who waits for it.
type request struct {
	cmd     engine.Command
	call    engine.Call // its number comes when the loop has it
	lane    Lane
	size    int
	arrived time.Time
	held    any
	reply   func(any, error)
	counts  bool // its batch is durable; the commit goroutine's

	id        uint64 // once the loop has it; guarded by mu where it is not the loop that reads it
	forgotten bool   // nobody waits any longer; guarded by mu
}

// Open starts a partition on what the journal holds of it.
func Open(o Options) (*Partition, error) {
	p := &Partition{o: o, writer: o.Journal.Writer(o.Number, o.Epoch), engine: commands.NewEngine(engine.Options{Partition: o.Number, Partitions: o.Partitions, Limits: o.Expressions, UniqueBusinessIDs: o.UniqueBusinessIDs,
		IDPattern:            o.IDPattern,
		GatewayDocumentOrder: o.GatewayDocumentOrder}),
		limiter: newLimiter(o.Lag), commits: make(chan *commit, pipelineDepth), stop: make(chan struct{}), landed: make(chan struct{}, 1), waiting: map[uint64]*request{}}
	for i := range p.lanes {
		p.lanes[i] = make(chan *request, laneCapacity)
	}
	p.lastID = uint64(o.Now()) << 20 // not an id that an earlier run of this partition gave out
	if o.Epoch > 0 {                 // nor another node, whose clock may differ
		p.since = o.Journal.Time(o.Number)
		p.lastID = uint64(o.Epoch) << 40
	}
	var left []state.Outgoing
	err := o.Journal.View(o.Number, func(tx *state.Tx) {
		meta := tx.Meta()
		p.position.Store(meta.Position)
		p.pinnedAt, p.pinned, p.turns = meta.ClockPin, meta.ClockPinned, meta.WaitingQueues > 0
		tx.EachDue(math.MinInt64, func(d state.Due) bool { p.nextDue = d.At; return false })
		left = tx.Outbox.Pending()
	})
	if err != nil {
		return nil, err
	}
	if len(left) > 0 && o.Deliver != nil { // before anything new: the receiver takes them in the order of their numbers
		o.Deliver(left)
	}
	p.done.Add(2)
	go p.loop()
	go p.commit()
	return p, nil
}

// Number is the partition's number, from 1.
func (p *Partition) Number() int32 { return p.o.Number }

// Position is the position of the last batch that anybody outside can know of.
func (p *Partition) Position() int64 { return p.position.Load() }

// Stats are the partition's counters.
func (p *Partition) Stats() *Stats { return &p.stats }

// Limit tells how many commands the limiter lets in at present, and how many are in.
func (p *Partition) Limit() (limit, inside int) { return p.limiter.state() }

// Err tells why the partition has stopped; nil while it runs.
func (p *Partition) Err() error {
	if e := p.failed.Load(); e != nil {
		return *e
	}
	return nil
}

// Do executes a command and waits for its reply. When ctx ends first the command may still be executed; a refusal by the limiter
// (engine.Exhausted) was never executed.
func (p *Partition) Do(ctx context.Context, caller engine.Caller, cmd engine.Command) (any, error) {
	type answer struct {
		value any
		err   error
	}
	ch := make(chan answer, 1)
	traits := commands.TraitsOf(cmd)
	r := &request{cmd: cmd, call: engine.Call{Caller: caller, Operation: traits.Operation}, lane: Finishing, size: traits.Size,
		reply: func(v any, err error) { ch <- answer{v, err} }}
	if traits.StartsWork {
		r.lane = Starting
	}
	if err := p.submit(r); err != nil {
		return nil, err
	}
	select {
	case a := <-ch:
		return a.value, a.err
	case <-ctx.Done():
		select {
		case a := <-ch: // just in time
			return a.value, a.err
		default:
		}
		if taken := p.forget(r); taken {
			go func() { // however long the disk takes
				a := <-ch
				if out, ok := a.value.(*engine.Activated); ok && len(out.Jobs) > 0 {
					_ = p.Send(&engine.ReturnJobs{Jobs: out.Jobs}, func(any, error) {}) // else they come free when their time is over
				}
			}()
		}
		return nil, &engine.Rejection{Code: engine.DeadlineExceeded, Message: "The command was not finished in the time the request allows. " +
			"It may still be executed: look at the result before sending it again."}
	}
}

// Send executes a command from inside the cluster; reply is called from the commit goroutine.
func (p *Partition) Send(cmd engine.Command, reply func(any, error)) error {
	return p.submit(&request{cmd: cmd, lane: Internal, reply: reply})
}

func (p *Partition) submit(r *request) error {
	if err := p.Err(); err != nil {
		return err
	}
	if r.lane != Internal {
		p.stats.Received.Add(1)
	}
	if p.o.Full != nil {
		if err := p.o.Full(r.lane); err != nil {
			p.stats.Refused.Add(1)
			return err
		}
	}
	if !p.limiter.enter(r.lane, r.size) {
		p.stats.Refused.Add(1)
		return &engine.Rejection{Code: engine.ResourceExhausted, Message: fmt.Sprintf(
			"Partition %d has more work than it can finish in time; the command was not executed. Send it again after a pause.", p.o.Number)}
	}
	r.arrived = time.Now()
	select {
	case p.lanes[r.lane] <- r:
	case <-p.stop:
		p.limiter.leave(r.lane, r.size)
		return ErrStopped
	}
	select {
	case <-p.stop: // the loop may have looked into the lanes for the last time
		p.refuseLanes()
	default:
	}
	return nil
}

// forget drops a caller that waits no longer; unless the loop has the command already and it hands out jobs: somebody has to know which.
func (p *Partition) forget(r *request) (taken bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, lends := r.cmd.(*engine.ActivateJobs); lends && r.id != 0 {
		return true
	}
	r.forgotten = true
	delete(p.waiting, r.id)
	return false
}

// fail stops the partition after a failure of the store, or when another node has taken it over.
func (p *Partition) fail(err error) {
	if errors.Is(err, journal.ErrFenced) || errors.Is(err, journal.ErrLeft) {
		stopped := ErrStopped
		p.failed.CompareAndSwap(nil, &stopped)
		p.stopped.Do(func() { close(p.stop) })
		return
	}
	err = fmt.Errorf("partition %d has stopped: %w", p.o.Number, err)
	if p.failed.CompareAndSwap(nil, &err) {
		p.o.Logger.Error("partition stopped; restart the server when the cause is mended", "partition", p.o.Number, "error", err)
	}
	p.stopped.Do(func() { close(p.stop) })
}

// Close ends the partition. What was not answered by then was not promised to anybody.
func (p *Partition) Close() error {
	err := p.Err()
	stopped := ErrStopped
	p.failed.CompareAndSwap(nil, &stopped)
	p.stopped.Do(func() { close(p.stop) })
	p.done.Wait()
	return err
}
