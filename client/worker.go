package client

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"
)

// Worker processes jobs of one type. Create it with [Client.NewWorker] and call [Worker.Run] or [Worker.Start].
//
// It long-polls for jobs while it has capacity and runs each in its own goroutine, up to [Concurrency]. It extends a
// job's lock while the handler runs.
type Worker struct {
	client  *Client
	jobType string
	handler Handler
	options workerOptions

	started  atomic.Bool
	stopping chan struct{} // closed to stop polling
	stopOnce sync.Once
	done     chan struct{} // closed when the worker has stopped
	abort    context.CancelCauseFunc
	err      error // the drain error; valid after done is closed

	mu      sync.Mutex
	running map[*Job]struct{}
	freed   chan struct{} // signaled when a job ends
	slots   chan struct{} // semaphore for running handlers
	jobs    sync.WaitGroup

	activated, completed, failed, thrown, lost atomic.Uint64
}

// WorkerStats holds the job counters of a worker.
type WorkerStats struct {
	Running   int // jobs whose handler runs
	Activated uint64
	Completed uint64
	Failed    uint64 // reported as failed
	Thrown    uint64 // ended with a BPMN error
	Lost      uint64 // outcome not delivered, or lock expired
}

// NewWorker makes a worker for the jobs of a type. It does nothing before [Worker.Run] or [Worker.Start].
func (c *Client) NewWorker(jobType string, handler Handler, opts ...WorkerOption) *Worker {
	w := &Worker{
		client: c, jobType: jobType, handler: handler, options: defaultWorkerOptions(),
		stopping: make(chan struct{}), done: make(chan struct{}), running: map[*Job]struct{}{}, freed: make(chan struct{}, 1),
	}
	for _, o := range append(append([]WorkerOption{}, c.workerDefaults...), opts...) {
		o(&w.options)
	}
	w.slots = make(chan struct{}, w.options.concurrency)
	return w
}

// Run processes jobs until ctx is done or the worker is closed, then waits for running jobs. It returns an error if it
// cannot start or [DrainTimeout] expires.
func (w *Worker) Run(ctx context.Context) error {
	if err := w.Start(ctx); err != nil {
		return err
	}
	<-w.done
	return w.err
}

// Start runs the worker in the background until ctx is done or the worker or client is closed.
func (w *Worker) Start(ctx context.Context) error {
	switch {
	case w.jobType == "":
		return errors.New("starting a worker: expected a type of job, found an empty one")
	case w.handler == nil:
		return fmt.Errorf("starting a worker for %q: expected a handler, found nil", w.jobType)
	case w.options.timeout <= 0:
		return fmt.Errorf("starting a worker for %q: expected a JobTimeout above zero, found %v",
			w.jobType, w.options.timeout)
	case w.started.Swap(true):
		return fmt.Errorf("starting a worker for %q: it was started already", w.jobType)
	}
	if !w.client.registerWorker(w) {
		w.started.Store(false)
		return fmt.Errorf("starting a worker for %q: %w", w.jobType, ErrClosed)
	}
	for _, callback := range w.options.onStart {
		callback(w)
	}
	go w.run(ctx)
	return nil
}

// registerWorker adds w to the client. It returns false if the client is closing.
func (c *Client) registerWorker(w *Worker) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closing {
		c.workers[w] = true
	}
	return !c.closing
}

// Close stops polling and waits up to [DrainTimeout] for running jobs.
func (w *Worker) Close() error { return w.Shutdown(context.Background()) }

// Shutdown is like [Worker.Close] but cancels running handlers when ctx is done.
func (w *Worker) Shutdown(ctx context.Context) error {
	w.stop()
	if !w.started.Load() {
		return nil
	}
	select {
	case <-w.done:
	case <-ctx.Done():
		w.mu.Lock()
		abort := w.abort
		w.mu.Unlock()
		if abort != nil {
			abort(ErrDrainTimeout)
		}
		select {
		case <-w.done:
		case <-time.After(cancelGracePeriod):
			return fmt.Errorf("closing the worker for %q: handlers are still running after cancellation: %w",
				w.jobType, ErrDrainTimeout)
		}
	}
	return w.err
}

// Done returns a channel that is closed when the worker has stopped.
func (w *Worker) Done() <-chan struct{} { return w.done }

func (w *Worker) stop() { w.stopOnce.Do(func() { close(w.stopping) }) }

// Stats returns the worker's job counters.
func (w *Worker) Stats() WorkerStats {
	w.mu.Lock()
	running := len(w.running)
	w.mu.Unlock()
	return WorkerStats{
		Running: running, Activated: w.activated.Load(), Completed: w.completed.Load(), Failed: w.failed.Load(),
		Thrown: w.thrown.Load(), Lost: w.lost.Load(),
	}
}

// run polls until stopped, drains the jobs and waits for its goroutines.
func (w *Worker) run(ctx context.Context) {
	defer close(w.done)
	defer func() {
		w.client.mu.Lock()
		delete(w.client.workers, w)
		w.client.mu.Unlock()
	}()
	handlerCtx, abort := context.WithCancelCause(context.WithoutCancel(ctx))
	defer abort(nil)
	w.mu.Lock()
	w.abort = abort
	w.mu.Unlock()
	polling, stopPolling := context.WithCancel(ctx)
	defer stopPolling()
	var wg sync.WaitGroup
	wg.Go(func() {
		select {
		case <-w.stopping:
		case <-polling.Done():
		}
		stopPolling()
	})
	extending, stopExtending := context.WithCancel(handlerCtx)
	if w.options.extend {
		wg.Go(func() { w.extendLocks(extending) })
	}
	w.poll(polling, handlerCtx)
	w.drain(abort)
	stopPolling()
	stopExtending()
	wg.Wait()
}

// drain waits for running handlers and cancels them after the drain timeout.
func (w *Worker) drain(abort context.CancelCauseFunc) {
	ended := make(chan struct{})
	go func() {
		w.jobs.Wait()
		close(ended)
	}()
	timer := time.NewTimer(w.options.drain)
	defer timer.Stop()
	select {
	case <-ended:
		return
	case <-timer.C:
	}
	if left := w.Stats().Running; left > 0 {
		w.err = fmt.Errorf("closing the worker for %q: %d jobs were not done within %v and are given up: %w",
			w.jobType, left, w.options.drain, ErrDrainTimeout)
	}
	abort(ErrDrainTimeout)
	select {
	case <-ended:
	case <-time.After(cancelGracePeriod): // the handler ignores its context
	}
}

// cancelGracePeriod is how long the worker waits for a canceled handler to return.
const cancelGracePeriod = 2 * time.Second

// startJob runs a job in a new goroutine once a slot is free. A cluster may return more jobs than requested; their
// locks are extended while they wait.
func (w *Worker) startJob(handlerCtx context.Context, result *ActivatedJobResult) {
	job := w.trackJob(handlerCtx, result)
	w.jobs.Go(func() {
		defer w.untrackJob(job)
		select {
		case w.slots <- struct{}{}:
			defer func() { <-w.slots }()
			w.processJob(handlerCtx, job)
		case <-job.ctx.Done():
			w.lost.Add(1)
		}
	})
}

// trackJob adds an activated job to the running set.
func (w *Worker) trackJob(handlerCtx context.Context, result *ActivatedJobResult) *Job {
	w.activated.Add(1)
	job := &Job{ActivatedJobResult: *result, worker: w}
	job.ctx, job.cancel = context.WithCancelCause(handlerCtx)
	// Use the local clock, which may differ from the cluster's.
	job.lockedUntil.Store(w.client.now().Add(w.options.timeout).UnixNano())
	w.mu.Lock()
	w.running[job] = struct{}{}
	w.mu.Unlock()
	return job
}

// processJob runs the handler and reports the outcome. It also recovers from panics in callbacks such as OnJobError.
func (w *Worker) processJob(handlerCtx context.Context, job *Job) {
	defer func() {
		if cause := recover(); cause != nil {
			w.lost.Add(1)
			w.logPanic(handlerCtx, job, cause)
		}
	}()
	ctx := job.ctx
	if !w.options.extend {
		timeoutCtx, stop := context.WithDeadlineCause(ctx, job.LockedUntil(), ErrJobLost)
		defer stop()
		ctx = timeoutCtx
	}
	variables, err := w.callHandler(ctx, job)
	w.reportOutcome(handlerCtx, job, variables, err)
}

func (w *Worker) untrackJob(job *Job) {
	job.cancel(nil)
	w.mu.Lock()
	delete(w.running, job)
	w.mu.Unlock()
	for _, callback := range w.options.onEnd {
		callback(job)
	}
	select {
	case w.freed <- struct{}{}:
	default:
	}
}

// callHandler runs the handler, converting a panic to an error and logging its stack.
func (w *Worker) callHandler(ctx context.Context, job *Job) (variables Object, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("the handler panicked: %v", cause)
			w.logPanic(ctx, job, cause)
		}
	}()
	return w.handler(ctx, job)
}

func (w *Worker) logPanic(ctx context.Context, job *Job, cause any) {
	w.client.log.LogAttrs(ctx, slog.LevelError, "a handler panicked", slog.String("type", w.jobType),
		slog.String("job", string(job.JobKey)),
		slog.Any("cause", cause), slog.String("stack", string(debug.Stack())))
}

// reportOutcome sends the handler's result unless the handler already reported one.
func (w *Worker) reportOutcome(ctx context.Context, job *Job, variables Object, err error) {
	w.notifyHandlerError(ctx, job, err)
	if job.state.Load() != jobOpen || errors.Is(err, ErrLeaveJob) {
		return
	}
	sendErr := w.sendOutcome(ctx, job, variables, err)
	if sendErr == nil {
		return
	}
	if errors.Is(sendErr, ErrInvalid) && err == nil {
		// Fail the job so that operators see the invalid result.
		sendErr = w.sendOutcome(ctx, job, Object{}, fmt.Errorf("completing the job: %w", sendErr))
		if sendErr == nil {
			return
		}
	}
	w.lost.Add(1)
	if errors.Is(sendErr, ErrSuspended) {
		w.client.log.LogAttrs(ctx, slog.LevelInfo, "the job's process instance is suspended; the job will be activated "+
			"again after its timeout and the resumption",
			slog.String("type", w.jobType), slog.String("job", string(job.JobKey)))
		return
	}
	w.client.log.LogAttrs(ctx, slog.LevelWarn,
		"reporting the job outcome failed; the job will time out and be activated again", slog.String("type", w.jobType),
		slog.String("job", string(job.JobKey)), slog.Any("error", sendErr))
	if w.options.onError != nil {
		w.options.onError(job, sendErr)
	}
}

// notifyHandlerError passes err to OnJobError or, unless it is a BPMN error or ErrLeaveJob, logs it.
func (w *Worker) notifyHandlerError(ctx context.Context, job *Job, err error) {
	var thrown *BPMNError
	switch {
	case err == nil:
	case errors.Is(err, ErrSuspended) && job.state.Load() == jobReported: // from the handler's own report
	case w.options.onError != nil:
		w.options.onError(job, err)
	case !errors.Is(err, ErrLeaveJob) && !errors.As(err, &thrown):
		w.client.log.LogAttrs(ctx, slog.LevelWarn, "a job failed", slog.String("type", w.jobType),
			slog.String("job", string(job.JobKey)), slog.Any("error", err))
	}
}

func (w *Worker) sendOutcome(ctx context.Context, job *Job, variables Object, err error) error {
	var thrown *BPMNError
	var failure *JobFailure
	if errors.As(err, &thrown) && thrown == nil || errors.As(err, &failure) && failure == nil {
		err = fmt.Errorf("the handler returned a nil %T for an error: expected nil itself, or an error", err)
	}
	switch {
	case err == nil:
		return job.Complete(ctx, variables)
	case errors.As(err, &thrown):
		return job.ThrowError(ctx, thrown)
	case errors.As(err, &failure):
		body := JobFailRequest{
			Retries:      failure.Retries.Or(max(job.Retries-1, 0)),
			ErrorMessage: err.Error(),
			RetryBackOff: Duration(max(failure.BackOff, 0)),
			Variables:    failure.Variables,
		}
		return job.Fail(ctx, body)
	}
	return job.Fail(ctx, JobFailRequest{
		Retries: max(job.Retries-1, 0), ErrorMessage: err.Error(), RetryBackOff: Duration(max(w.options.backOff(job), 0)),
	})
}

// extendLocks extends expiring job locks four times per job timeout. Requests run concurrently, so one that hangs does
// not delay the others. A handler whose lock is lost is canceled.
func (w *Worker) extendLocks(ctx context.Context) {
	pause := max(w.options.timeout/4, time.Millisecond)
	every := time.NewTicker(pause)
	defer every.Stop()
	var wg sync.WaitGroup
	defer wg.Wait()
	for {
		select {
		case <-ctx.Done():
			return
		case <-every.C:
		}
		for _, job := range w.claimExpiringJobs() {
			wg.Go(func() {
				defer job.extending.Store(false)
				w.extendLock(ctx, job, pause)
			})
		}
	}
}

func (w *Worker) extendLock(ctx context.Context, job *Job, timeout time.Duration) {
	timeoutCtx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	err := job.Extend(timeoutCtx, w.options.timeout)
	lost := errors.Is(err, ErrNotFound) || errors.Is(err, ErrConflict) && !errors.Is(err, ErrSuspended) ||
		err != nil && w.client.now().After(job.LockedUntil())
	if lost && job.state.Load() == jobOpen {
		job.cancel(ErrJobLost)
	}
}

// claimExpiringJobs returns unreported jobs with less than half their timeout left and marks them as being extended.
func (w *Worker) claimExpiringJobs() []*Job {
	limit := w.client.now().Add(w.options.timeout / 2)
	w.mu.Lock()
	defer w.mu.Unlock()
	var list []*Job
	for job := range w.running {
		if job.state.Load() != jobReported && job.LockedUntil().Before(limit) && !job.extending.Swap(true) {
			list = append(list, job)
		}
	}
	return list
}
