package tuttitest

import (
	"context"
	"errors"
	"strings"

	"github.com/tutti-io/tutti/client"
)

var errListenerUnhandled = errors.New("a task listener job has no worker or mock")

// change sends a task command and runs mocks and workers until its listeners finish. If a listener job has no worker,
// the change stays pending and the error is errListenerUnhandled.
func (k *Task) change(send func(context.Context) error) error {
	k.i.c.t.Helper()
	return k.i.c.sendAndPoll(send, func() error {
		job := k.openListenerJob()
		k.i.c.WaitIdle()
		if job != "" && job == k.openListenerJob() && job != k.i.c.unhandledListeners[k.key] {
			k.i.c.unhandledListeners[k.key] = job
			return errListenerUnhandled
		}
		return nil
	})
}

// openListenerJob returns the key of the task's open listener job, or "".
func (k *Task) openListenerJob() client.JobKey {
	k.i.c.t.Helper()
	q := client.JobSearchQuery{
		Filter: client.JobFilter{
			ElementInstanceKey: client.Eq(k.element),
			Kind:               client.Eq(client.JobKindTaskListener),
		}.OnlyOpen(),
	}
	for _, job := range collect(k.i.c, "jobs", k.i.c.internalClient.AllJobs(k.i.c.ctx, q)) {
		return job.JobKey
	}
	return ""
}

// mustChange sends a task command and stops the test if it is rejected.
func (k *Task) mustChange(what string, send func(context.Context) error) {
	k.i.c.t.Helper()
	if err := k.change(send); err != nil && !errors.Is(err, errListenerUnhandled) {
		k.i.c.t.Fatalf("%s user task %s: %v", what, k.elementID, err)
	}
	k.i.c.WaitIdle()
}

// assertDenied asserts that a listener denies a command with a message containing reason.
func (k *Task) assertDenied(what, reason string, send func(context.Context) error) *Task {
	k.i.c.t.Helper()
	err := k.change(send)
	k.i.c.WaitIdle()
	switch {
	case err == nil:
		return k.fail("expected %s it to be denied, but it succeeded", what)
	case !errors.Is(err, client.ErrConflict) || !strings.Contains(err.Error(), reason):
		return k.fail("expected %s it to be denied with %q, but: %v", what, reason, err)
	}
	return k
}

// CannotComplete asserts that a listener denies completion with a message containing reason.
func (k *Task) CannotComplete(variables any, reason string) *Task {
	k.i.c.t.Helper()
	return k.assertDenied("completing", reason, k.completeCommand(variables))
}

// CannotAssign asserts that a listener denies assignment with a message containing reason.
func (k *Task) CannotAssign(user, reason string) *Task {
	k.i.c.t.Helper()
	return k.assertDenied("assigning", reason, k.assignCommand(user))
}

func (k *Task) completeCommand(variables any) func(context.Context) error {
	k.i.c.t.Helper()
	body := client.UserTaskCompletionRequest{Variables: k.i.c.vars(variables)}
	return func(ctx context.Context) error { return k.i.c.client.CompleteUserTask(ctx, k.key, body) }
}

func (k *Task) assignCommand(user string) func(context.Context) error {
	return func(ctx context.Context) error {
		return k.i.c.client.AssignUserTask(ctx, k.key, client.UserTaskAssignmentRequest{Assignee: user})
	}
}
