package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync/atomic"
	"time"
)

// Job is a job that a worker has activated.
type Job struct {
	ActivatedJobResult
	worker      *Worker
	state       atomic.Int32
	lockedUntil atomic.Int64    // Unix nanoseconds
	ctx         context.Context // the handler's context; canceled when the job lock is lost
	cancel      context.CancelCauseFunc

	extending atomic.Bool // a lock extension request is in flight
}

const (
	jobOpen int32 = iota
	jobReporting
	jobReported
)

// Handler processes a job. Its return values determine the outcome:
//
//   - A nil error completes the job with the returned variables.
//   - A [*BPMNError] is thrown in the process.
//   - A [*JobFailure] fails the job with the given retries and backoff.
//   - [ErrLeaveJob] sends nothing; the job can be activated again after its timeout.
//   - Any other error or a panic fails the job and decrements its retries.
//
// If the handler calls [Job.Complete], [Job.Fail] or [Job.ThrowError] itself, its return values are not sent. ctx is
// canceled when the job lock is lost or the worker's drain timeout expires.
type Handler func(ctx context.Context, job *Job) (Object, error)

// Typed adapts a typed function to a Handler. It decodes the job's variables into In and encodes Out as the result. A
// decoding error fails the job.
func Typed[In, Out any](do func(ctx context.Context, job *Job, in In) (Out, error)) Handler {
	return func(ctx context.Context, job *Job) (Object, error) {
		var in In
		if err := job.Variables.Decode(&in); err != nil {
			var other *json.UnmarshalTypeError
			if errors.As(err, &other) && other.Field != "" {
				return Object{}, fmt.Errorf("the variable %s is a %s, where %T has %s: %w",
					other.Field, other.Value, in, other.Type, err)
			}
			return Object{}, fmt.Errorf("reading the variables into %T: %w", in, err)
		}
		out, err := do(ctx, job, in)
		if err != nil {
			return Object{}, err
		}
		return Vars(out), nil
	}
}

// BPMNError is a business error thrown at the job's element. It raises an incident unless a boundary event or event
// sub-process catches its code.
type BPMNError struct {
	Code      string
	Message   string
	Variables Object // set at the catching event
}

// Error implements error.
func (e *BPMNError) Error() string { return fmt.Sprintf("BPMN error %s: %s", e.Code, e.Message) }

// JobFailure is a handler error that sets the job's retries, backoff and variables.
type JobFailure struct {
	Err       error
	Retries   Opt[int] // remaining retries, decremented by default; 0 raises an incident
	BackOff   time.Duration
	Variables Object // to set at the job's element
}

// Error implements error.
func (f *JobFailure) Error() string {
	if f == nil || f.Err == nil {
		return "the job failed"
	}
	return f.Err.Error()
}

// Unwrap returns the cause.
func (f *JobFailure) Unwrap() error {
	if f == nil { // errors.As also unwraps nil pointers
		return nil
	}
	return f.Err
}

// Job errors. A handler may return ErrLeaveJob. ErrJobLost and ErrDrainTimeout are cancellation causes of its context.
// ErrJobAlreadyReported rejects a second outcome for a job.
var (
	ErrLeaveJob           = errors.New("the job is left to time out")
	ErrJobLost            = errors.New("job lock lost")
	ErrJobAlreadyReported = errors.New("job outcome already reported")
	ErrDrainTimeout       = errors.New("worker drain timeout expired")
)

// LockedUntil returns when the worker's lock on the job expires, including extensions.
func (j *Job) LockedUntil() time.Time { return time.Unix(0, j.lockedUntil.Load()) }

// Complete completes the job with variables.
func (j *Job) Complete(ctx context.Context, variables Object) error {
	return j.CompleteWith(ctx, JobCompletionRequest{Variables: variables})
}

// CompleteWith completes the job with a full request, which may include a listener result.
func (j *Job) CompleteWith(ctx context.Context, body JobCompletionRequest) error {
	body.JobLeaseToken = j.JobLeaseToken.Or("")
	return j.report(ctx, &j.worker.completed, func(ctx context.Context) error {
		return j.worker.client.CompleteJob(ctx, j.JobKey, body)
	})
}

// Fail fails the job.
func (j *Job) Fail(ctx context.Context, body JobFailRequest) error {
	body.JobLeaseToken = j.JobLeaseToken.Or("")
	return j.report(ctx, &j.worker.failed, func(ctx context.Context) error {
		return j.worker.client.FailJob(ctx, j.JobKey, body)
	})
}

// ThrowError throws a BPMN error.
func (j *Job) ThrowError(ctx context.Context, e *BPMNError) error {
	body := JobErrorRequest{ErrorCode: e.Code, ErrorMessage: e.Message, Variables: e.Variables}
	body.JobLeaseToken = j.JobLeaseToken.Or("")
	return j.report(ctx, &j.worker.thrown, func(ctx context.Context) error {
		return j.worker.client.ThrowJobError(ctx, j.JobKey, body)
	})
}

// Extend sets the job lock to expire d from now.
func (j *Job) Extend(ctx context.Context, d time.Duration) error {
	err := j.worker.client.UpdateJob(ctx, j.JobKey,
		JobUpdateRequest{Changeset: JobChangeset{Timeout: NotNull(Duration(d))}, JobLeaseToken: j.JobLeaseToken.Or("")})
	if err == nil {
		j.lockedUntil.Store(j.worker.client.now().Add(d).UnixNano())
	}
	return err
}

// report sends the job's outcome and retries transient errors until ctx is done or the lock expires. Retrying is safe
// because the cluster accepts only one outcome; a 404 after an attempt that may have been executed counts as success.
func (j *Job) report(ctx context.Context, counter *atomic.Uint64, send func(context.Context) error) error {
	if !j.state.CompareAndSwap(jobOpen, jobReporting) {
		return fmt.Errorf("reporting the outcome of job %s: %w", j.JobKey, ErrJobAlreadyReported)
	}
	c, maybeExecuted := j.worker.client, false
	for attempts := 1; ; attempts++ {
		err := send(ctx)
		if err != nil && maybeExecuted && errors.Is(err, ErrNotFound) {
			err = nil
		}
		maybeExecuted = maybeExecuted || mayHaveBeenExecuted(err)
		var credentials *credentialsError
		retryable := errors.Is(err, ErrBackpressure) || errors.Is(err, ErrNetwork) || errors.Is(err, ErrQueueFull) ||
			isTransientStatus(statusOf(err)) ||
			errors.As(err, &credentials)
		if err == nil {
			counter.Add(1)
		}
		if err == nil || !retryable || ctx.Err() != nil || c.now().After(j.LockedUntil()) {
			j.finishReport(err)
			return err
		}
		if sleep(ctx, c.closed, c.callDefaults.retry.delay(attempts+1, retryAfter(headerOf(err), c.now()))) != nil {
			j.finishReport(err)
			return err
		}
	}
}

// finishReport marks the job as reported, or reopens it if the request was invalid or never sent.
func (j *Job) finishReport(err error) {
	if errors.Is(err, ErrInvalid) || errors.Is(err, ErrNotSent) {
		j.state.Store(jobOpen)
		return
	}
	j.state.Store(jobReported)
}
