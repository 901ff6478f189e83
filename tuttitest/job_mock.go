package tuttitest

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/tutti-io/tutti/client"
)

// JobMock is a mock worker for one job type. It applies its outcomes in order and repeats the last one:
// OnJob("charge").Fails("timeout").Completes(nil) fails once. Without outcomes it completes every job.
type JobMock struct {
	c *Cluster
	*jobMockState
}

// In returns a copy that reports failures to the subtest t.
func (s *JobMock) In(t testing.TB) *JobMock { return &JobMock{s.c.In(t), s.jobMockState} }

type jobMockState struct {
	jobType       string
	worker        *client.Worker
	outcomes      []client.Handler
	activation    *client.JobResultAdHocSubProcess // the last outcome's result, if Activates added it
	calls         []*client.Job
	handlerFailed bool  // the last outcome was an error
	reportErr     error // error from reporting an outcome
}

// OnJob creates a mock for a job type, replacing any previous one.
func (c *Cluster) OnJob(jobType string) *JobMock {
	s := &jobMockState{jobType: jobType}
	s.worker = c.internalClient.NewWorker(jobType, s.handle, client.WorkerName("mock"), client.Concurrency(1),
		client.JobTimeout(time.Hour),
		client.WithoutLockExtension(), client.OnJobError(s.onJobError))
	c.mocks = slices.DeleteFunc(c.mocks, func(other *jobMockState) bool { return other.jobType == jobType })
	c.mocks = append(c.mocks, s)
	c.pollMocks = true
	c.dirty.Store(true) // there may be jobs for it already
	return &JobMock{c, s}
}

func (s *jobMockState) handle(ctx context.Context, job *client.Job) (client.Object, error) {
	s.calls = append(s.calls, job)
	if len(s.outcomes) == 0 {
		return client.Object{}, nil
	}
	result, err := s.outcomes[min(len(s.calls), len(s.outcomes))-1](ctx, job)
	s.handlerFailed = err != nil
	return result, err
}

// onJobError records an outcome that the cluster rejected. It ignores the handler's own error, which is an intended
// outcome, and a 404, which means that the handler already ended the job.
func (s *jobMockState) onJobError(_ *client.Job, err error) {
	if s.handlerFailed {
		s.handlerFailed = false
		return
	}
	var failure *client.APIError
	if errors.As(err, &failure) && !errors.Is(err, client.ErrNotFound) {
		s.reportErr = err
	}
}

// Runs adds an outcome that runs handler on the test's goroutine.
func (s *JobMock) Runs(handler client.Handler) *JobMock {
	s.outcomes, s.activation = append(s.outcomes, handler), nil
	return s
}

// Completes adds an outcome that completes the job. variables may be nil.
func (s *JobMock) Completes(variables any) *JobMock {
	s.c.t.Helper()
	result := s.c.vars(variables)
	return s.Runs(func(context.Context, *client.Job) (client.Object, error) { return result, nil })
}

// Fails adds an outcome that fails the job and decrements its retries.
func (s *JobMock) Fails(message string) *JobMock {
	return s.Runs(func(context.Context, *client.Job) (client.Object, error) {
		return client.Object{}, errors.New(message)
	})
}

// RaisesIncident adds an outcome that fails the job with no retries left.
func (s *JobMock) RaisesIncident(message string) *JobMock {
	return s.Runs(func(context.Context, *client.Job) (client.Object, error) {
		return client.Object{}, &client.JobFailure{Err: errors.New(message), Retries: client.Some(0)}
	})
}

// Throws adds an outcome that throws a BPMN error. The variables are set at the catching event.
func (s *JobMock) Throws(code string, variables any) *JobMock {
	s.c.t.Helper()
	thrown := &client.BPMNError{Code: code, Variables: s.c.vars(variables)}
	return s.Runs(func(context.Context, *client.Job) (client.Object, error) { return client.Object{}, thrown })
}

// Calls returns the jobs that the mock has handled.
func (s *JobMock) Calls() []*client.Job {
	s.c.t.Helper()
	s.c.waitIfDirty()
	return slices.Clone(s.calls)
}

// WasCalled asserts how many jobs the mock has handled.
func (s *JobMock) WasCalled(times int) *JobMock {
	s.c.t.Helper()
	if got := len(s.Calls()); got != times {
		s.c.t.Errorf("jobs of type %q: expected %s to be done, but there were %d",
			s.jobType, plural(times, "job", "jobs"), got)
	}
	return s
}

// WasCalledWith asserts a variable of the last handled job.
func (s *JobMock) WasCalledWith(name string, value any) *JobMock {
	s.c.t.Helper()
	calls := s.Calls()
	if len(calls) == 0 {
		s.c.t.Errorf("jobs of type %q: expected one with the variable %s, but none was done", s.jobType, name)
		return s
	}
	variables, err := rawVariables(calls[len(calls)-1].Variables)
	if err != nil {
		s.c.t.Fatalf("reading the variables of a job: %v", err)
	}
	if problem := diffVariable(name, variables, value); problem != "" {
		s.c.t.Errorf("job of type %q at %s: %s", s.jobType, calls[len(calls)-1].ElementID, problem)
	}
	return s
}
