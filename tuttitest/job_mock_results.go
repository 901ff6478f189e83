package tuttitest

import (
	"context"
	"fmt"

	"github.com/tutti-io/tutti/client"
)

// Denies adds a task listener outcome that denies the assignment, update or completion. See [Task.CannotComplete].
func (s *JobMock) Denies(reason string) *JobMock {
	return s.completesWithResult(client.JobKindTaskListener,
		&client.JobResultUserTask{Denied: client.NotNull(true), DeniedReason: reason})
}

// Corrects adds a task listener outcome that corrects the task's attributes.
func (s *JobMock) Corrects(corrections client.JobResultCorrections) *JobMock {
	return s.completesWithResult(client.JobKindTaskListener, &client.JobResultUserTask{Corrections: &corrections})
}

// Activates adds an outcome that activates an element of an ad-hoc sub-process. variables may be nil. The sub-process
// creates its next job when the element ends.
func (s *JobMock) Activates(elementID string, variables any) *JobMock {
	s.c.t.Helper()
	decision := &client.JobResultAdHocSubProcess{}
	s.completesWithResult(client.JobKindAdHocSubProcess, decision)
	s.activation = decision
	return s.AlsoActivates(elementID, variables)
}

// AlsoActivates adds an element to the preceding [JobMock.Activates] outcome.
func (s *JobMock) AlsoActivates(elementID string, variables any) *JobMock {
	s.c.t.Helper()
	if s.activation == nil {
		s.c.t.Fatalf("jobs of type %q: AlsoActivates(%q) adds to the outcome before it, which must be of Activates",
			s.jobType, elementID)
	}
	s.activation.ActivateElements = append(s.activation.ActivateElements,
		client.JobResultActivateElement{ElementID: elementID, Variables: s.c.vars(variables)})
	return s
}

// Finishes adds an outcome that completes an ad-hoc sub-process after its active elements end.
func (s *JobMock) Finishes() *JobMock {
	return s.completesWithResult(client.JobKindAdHocSubProcess,
		&client.JobResultAdHocSubProcess{IsCompletionConditionFulfilled: true})
}

// FinishesImmediately adds an outcome that completes an ad-hoc sub-process and cancels its active elements.
func (s *JobMock) FinishesImmediately() *JobMock {
	return s.completesWithResult(client.JobKindAdHocSubProcess, &client.JobResultAdHocSubProcess{
		IsCompletionConditionFulfilled: true,
		IsCancelRemainingInstances:     true,
	})
}

// completesWithResult adds an outcome that completes the job with result. A rejection or a job of another kind stops
// the test.
func (s *JobMock) completesWithResult(kind client.JobKind, result client.JobResult) *JobMock {
	return s.Runs(func(ctx context.Context, job *client.Job) (client.Object, error) {
		if job.Kind != kind {
			s.reportErr = fmt.Errorf("the outcome is for jobs of the kind %s, but the one at %s is of the kind %s",
				kind, job.ElementID, job.Kind)
		} else {
			s.reportErr = job.CompleteWith(ctx, client.JobCompletionRequest{Result: result})
		}
		if s.reportErr != nil {
			return client.Object{}, client.ErrLeaveJob
		}
		return client.Object{}, nil
	})
}
