package bench

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/service"
)

const (
	minActivators = 2                // connections that poll for jobs; at least one per server
	drainTimeout  = 15 * time.Second // without a completed instance, after which the remaining ones are given up
)

// taskProcess describes a process whose service tasks all have its ID as their job type.
type taskProcess struct {
	files           []file
	tasks           int64
	messageTask     string              // the element after which the instance waits for a message, if any
	lastTask        string              // empty if there is only one
	appendVariables func([]byte) []byte // for a new instance
	result          func(job) string    // the variables that complete a job
}

// transport opens the connections of a load.
type transport struct {
	servers int
	connect func(n int) (apiClient, error) // connects to server n modulo servers
}

// taskLoad is the state of a scenario with service tasks.
type taskLoad struct {
	*run
	taskProcess
	w          *window
	id         string
	definition []byte        // the key, as JSON
	slots      chan struct{} // semaphore that limits active instances
	jobs       chan job      // activated jobs
	created    atomic.Int64  // including warm-up
	done       atomic.Int64  // including warm-up and draining
}

// tally holds one goroutine's count and latencies.
type tally struct {
	count   int64
	latency histogram
}

// runTasks runs the scenario name if it is selected.
func (r *run) runTasks(
	ctx context.Context, name string, process func(id string) taskProcess, via transport,
) (_ *Tasks, err error) {
	if !slices.Contains(r.Scenarios, name) {
		return nil, nil
	}
	id := "bench-" + name + "-" + r.id
	l := &taskLoad{
		run: r, taskProcess: process(id), id: id,
		slots: make(chan struct{}, r.Backlog), jobs: make(chan job, 2*jobsPerActivation),
	}
	clients := make([]apiClient, 2*r.Connections+max(minActivators, via.servers))
	for i := range clients {
		if clients[i], err = via.connect(i); err != nil {
			return nil, fmt.Errorf("%s: cannot connect: %w", name, err)
		}
		defer clients[i].close()
	}
	if l.definition, err = r.deploy(ctx, l.files...); err != nil {
		return nil, err
	}
	r.Progress(fmt.Sprintf("%s: %d connections, %v after %v of warm-up", name, r.Connections, r.Duration, r.Warmup))

	working, stop := context.WithCancel(ctx)
	defer stop()
	l.w = r.newWindow(stop, r.Rate)
	usagePerInstance := r.measureUsage(working, l.w)
	created, completed := make([]tally, r.Connections), make([]tally, r.Connections)
	var creating, activating, completing sync.WaitGroup
	for _, c := range clients[2*r.Connections:] {
		activating.Go(func() { l.activateJobs(working, c) })
	}
	for i := range r.Connections {
		creating.Go(func() { l.createInstances(working, clients[i], &created[i]) })
		completing.Go(func() { l.completeJobs(working, clients[r.Connections+i], &completed[i]) })
	}
	creating.Wait()
	r.Progress(name + ": draining remaining jobs")
	l.drain(working)
	stop()
	activating.Wait()
	close(l.jobs)
	completing.Wait()
	if err := l.w.abortError(ctx); err != nil {
		return nil, err
	}
	return l.report(created, completed, usagePerInstance), nil
}

func (l *taskLoad) report(
	created, completed []tally, usagePerInstance func(int64) (cpu, generator *float64, written *int64),
) *Tasks {
	in, out := mergeTallies(created), mergeTallies(completed)
	out.count /= l.tasks // instances finish in waves, so counting only last jobs would depend on where the window ends
	seconds := l.Duration.Seconds()
	return &Tasks{
		Load:             l.summarize(l.w, l.Connections, l.Rate, usagePerInstance, out.count),
		Backlog:          l.Backlog,
		Created:          in.count,
		Completed:        out.count,
		CreatedPerSecond: round(float64(in.count)/seconds, 1), CompletedPerSecond: round(float64(out.count)/seconds, 1),
		Create: in.latency.latency(), Complete: out.latency.latency(),
		Incomplete: l.created.Load() - l.done.Load(),
	}
}

func mergeTallies(tallies []tally) *tally {
	all := &tally{}
	for i := range tallies {
		all.count += tallies[i].count
		all.latency.merge(&tallies[i].latency)
	}
	return all
}

// createInstances creates instances until the window ends. Each acquires a slot, which completeJobs releases.
func (l *taskLoad) createInstances(ctx context.Context, c apiClient, t *tally) {
	var variables []byte
	timeUp, cancel := context.WithDeadline(ctx, l.w.to)
	defer cancel()
	for {
		due, more := l.w.waitForNext(ctx, l.Warmup)
		if !more {
			return
		}
		select {
		case l.slots <- struct{}{}:
		case <-timeUp.Done():
			return
		}
		variables = l.appendVariables(variables[:0])
		if l.w.interval == 0 {
			due = time.Now() // waiting for a slot is not server latency
		}
		if !l.w.send(ctx, func() error { return c.createInstance(ctx, l.definition, variables) }) {
			l.releaseSlot()
			continue
		}
		l.created.Add(1)
		if now := time.Now(); l.w.contains(now) {
			t.count++
			t.latency.add(now.Sub(due))
		}
	}
}

// releaseSlot allows another instance to be created.
func (l *taskLoad) releaseSlot() {
	select {
	case <-l.slots:
	default: // a creation that only appeared to fail releases its slot twice
	}
}

func (l *taskLoad) activateJobs(ctx context.Context, c apiClient) {
	for ctx.Err() == nil {
		l.w.send(ctx, func() error {
			jobs, err := c.activateJobs(ctx, l.id)
			for _, j := range jobs {
				select {
				case l.jobs <- j:
				case <-ctx.Done():
				}
			}
			return err
		})
	}
}

func (l *taskLoad) completeJobs(ctx context.Context, c apiClient, t *tally) {
	for j := range l.jobs {
		startedAt := time.Now()
		if !l.w.send(ctx, func() error { return c.completeJob(ctx, j.key, l.result(j)) }) {
			continue
		}
		if now := time.Now(); l.w.contains(now) {
			t.count++
			t.latency.add(now.Sub(startedAt))
		}
		switch {
		case l.tasks == 1 || j.element == l.lastTask:
			l.done.Add(1)
			l.releaseSlot()
		case j.element == l.messageTask:
			l.w.send(ctx, func() error { return c.publishMessage(ctx, l.id, j.orderID) })
		}
	}
}

// drain waits until all created instances have completed, or none has for drainTimeout.
func (l *taskLoad) drain(ctx context.Context) {
	done, progressAt := l.done.Load(), time.Now()
	for done < l.created.Load() && time.Since(progressAt) < drainTimeout && service.Sleep(ctx, 5*time.Millisecond) {
		if n := l.done.Load(); n > done {
			done, progressAt = n, time.Now()
		}
	}
}
