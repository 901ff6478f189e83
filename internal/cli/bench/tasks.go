package bench

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

const (
	activators        = 2 // connections that poll for jobs
	jobsPerActivation = 64
	longPoll          = 5 * time.Second
	drainTimeout      = 15 * time.Second // for completing the remaining jobs
)

// taskLoad is the state of the one-task scenario.
type taskLoad struct {
	*run
	w       *window
	id      string
	create  []byte         // request body that creates an instance
	slots   chan struct{}  // semaphore that limits active instances
	jobs    chan []byte    // keys of activated jobs
	created atomic.Int64   // including warm-up
	done    atomic.Int64   // including warm-up and draining
	working sync.WaitGroup // job completion goroutines
}

// tally holds one goroutine's count and latencies.
type tally struct {
	count   int64
	latency histogram
}

func (r *run) oneTask(ctx context.Context) (*OneTask, error) {
	l := &taskLoad{
		run:   r,
		id:    "bench-one-task-" + r.id,
		slots: make(chan struct{}, r.Backlog),
		jobs:  make(chan []byte, 2*jobsPerActivation),
	}
	definition, err := r.deploy(ctx, l.id, oneTaskModel(l.id))
	if err != nil {
		return nil, err
	}
	l.create = fmt.Appendf(nil, `{"processDefinitionKey":%s,"variables":{"order":"A-1042","amount":129.95}}`, definition)
	r.Progress(fmt.Sprintf("one-task: %d connections, %v after %v of warm-up", r.Connections, r.Duration, r.Warmup))

	working, stop := context.WithCancel(ctx)
	defer stop()
	l.w = r.newWindow(stop, r.Rate)
	usagePerInstance := r.measureUsage(working, l.w)
	completed := make([]tally, r.Connections)
	activating := l.startWorkers(working, completed)
	created := make([]tally, r.Connections)
	var creating sync.WaitGroup
	for i := range created {
		creating.Go(func() { l.createInstances(working, &created[i]) })
	}
	creating.Wait()
	l.drain(working)
	stop()
	activating.Wait()
	close(l.jobs)
	l.working.Wait()
	if err := l.w.abortError(ctx); err != nil {
		return nil, err
	}
	return l.report(created, completed, usagePerInstance), nil
}

func (l *taskLoad) startWorkers(ctx context.Context, completed []tally) *sync.WaitGroup {
	var activating sync.WaitGroup
	for range activators {
		activating.Go(func() { l.activateJobs(ctx) })
	}
	for i := range completed {
		l.working.Go(func() { l.completeJobs(ctx, &completed[i]) })
	}
	return &activating
}

func (l *taskLoad) report(
	created, completed []tally, usagePerInstance func(int64) (cpu, generator *float64, written *int64),
) *OneTask {
	in, out := mergeTallies(created), mergeTallies(completed)
	seconds := l.Duration.Seconds()
	return &OneTask{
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
func (l *taskLoad) createInstances(ctx context.Context, t *tally) {
	c := l.target.connection()
	defer c.close()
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
		if l.w.interval == 0 {
			due = time.Now() // waiting for a slot is not server latency
		}
		if _, ok := l.w.send(ctx, c, "/v2/process-instances", l.create, http.StatusOK); !ok {
			<-l.slots
			continue
		}
		l.created.Add(1)
		if now := time.Now(); l.w.contains(now) {
			t.count++
			t.latency.add(now.Sub(due))
		}
	}
}

func (l *taskLoad) activateJobs(ctx context.Context) {
	c := l.target.connection()
	defer c.close()
	body := fmt.Appendf(nil, `{"type":%q,"worker":"bench","timeout":60000,"maxJobsToActivate":%d,"requestTimeout":%d}`,
		l.id, jobsPerActivation, longPoll.Milliseconds())
	var found [][]byte
	for ctx.Err() == nil {
		response, ok := l.w.send(ctx, c, "/v2/jobs/activation", body, http.StatusOK)
		if !ok {
			continue
		}
		if found = appendValues(found[:0], response, "jobKey"); len(found) == 0 {
			found = appendValues(found, response, "key")
		}
		for _, key := range found {
			select {
			case l.jobs <- key:
			case <-ctx.Done():
				return
			}
		}
	}
}

func (l *taskLoad) completeJobs(ctx context.Context, t *tally) {
	c := l.target.connection()
	defer c.close()
	body := []byte(`{"variables":{"approved":true,"rate":4}}`)
	for key := range l.jobs {
		startedAt := time.Now()
		if _, ok := l.w.send(ctx, c, "/v2/jobs/"+string(key)+"/completion", body, http.StatusNoContent); !ok {
			continue
		}
		l.done.Add(1)
		select {
		case <-l.slots:
		default: // the creation appeared to fail and already released its slot
		}
		if now := time.Now(); l.w.contains(now) {
			t.count++
			t.latency.add(now.Sub(startedAt))
		}
	}
}

// drain waits up to drainTimeout for all created instances to complete.
func (l *taskLoad) drain(ctx context.Context) {
	l.Progress("one-task: draining remaining jobs")
	until := time.Now().Add(drainTimeout)
	for l.done.Load() < l.created.Load() && time.Now().Before(until) && sleep(ctx, 5*time.Millisecond) {
	}
}
