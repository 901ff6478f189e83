package tuttitest

import (
	"slices"
	"time"

	"github.com/tutti-io/tutti/client"
)

// Task provides assertions and actions on a user task.
type Task struct {
	i         *Instance
	key       client.UserTaskKey
	elementID string
	element   client.ElementInstanceKey
}

// Task returns an element's oldest open user task, or its newest if none is open. It stops the test if there is none.
func (i *Instance) Task(elementID string) *Task {
	i.c.t.Helper()
	i.c.waitIfDirty()
	q := client.UserTaskSearchQuery{
		Page:   client.Limit(pageSize),
		Filter: client.UserTaskFilter{ProcessInstanceKey: client.Eq(i.key), ElementID: elementID},
	}
	found := collect(i.c, "user tasks", i.c.internalClient.AllUserTasks(i.c.ctx, q))
	if len(found) == 0 {
		i.c.t.Fatalf("%s: expected a user task %s, but there is none%s", i, elementID, i.summary())
	}
	slices.SortFunc(found, func(a, b client.UserTaskResult) int { return compareKeys(a.UserTaskKey, b.UserTaskKey) })
	for _, task := range found {
		if task.State == client.UserTaskCreated {
			return &Task{i, task.UserTaskKey, elementID, task.ElementInstanceKey}
		}
	}
	newest := found[len(found)-1]
	return &Task{i, newest.UserTaskKey, elementID, newest.ElementInstanceKey}
}

// Key returns the user task key.
func (k *Task) Key() client.UserTaskKey { return k.key }

// Result returns the task's current data.
func (k *Task) Result() *client.UserTaskResult {
	k.i.c.t.Helper()
	k.i.c.waitIfDirty()
	r, err := k.i.c.internalClient.GetUserTask(k.i.c.ctx, k.key)
	if err != nil {
		k.i.c.t.Fatalf("reading user task %s: %v", k.elementID, err)
	}
	return r
}

// Complete completes the task. variables may be nil. An unhandled listener job leaves the task COMPLETING.
func (k *Task) Complete(variables any) {
	k.i.c.t.Helper()
	k.mustChange("completing", k.completeCommand(variables))
}

// Assign replaces the task's assignee. An unhandled listener job leaves the task ASSIGNING.
func (k *Task) Assign(user string) *Task {
	k.i.c.t.Helper()
	k.mustChange("assigning", k.assignCommand(user))
	return k
}

func (k *Task) fail(format string, args ...any) *Task {
	k.i.c.t.Helper()
	k.i.fail("user task "+k.elementID+": "+format, args...)
	return k
}

// IsOpen asserts that the task is waiting to be completed.
func (k *Task) IsOpen() *Task {
	k.i.c.t.Helper()
	return k.assertState(client.UserTaskCreated)
}

// IsCompleted asserts that the task was completed.
func (k *Task) IsCompleted() *Task {
	k.i.c.t.Helper()
	return k.assertState(client.UserTaskCompleted)
}

// IsCanceled asserts that the task was canceled.
func (k *Task) IsCanceled() *Task {
	k.i.c.t.Helper()
	return k.assertState(client.UserTaskCanceled)
}

func (k *Task) assertState(state client.UserTaskState) *Task {
	k.i.c.t.Helper()
	if got := k.Result().State; got != state {
		return k.fail("expected it to be %s, but it is %s", state, got)
	}
	return k
}

// HasName asserts the task's name.
func (k *Task) HasName(name string) *Task {
	k.i.c.t.Helper()
	if got := k.Result().Name.Or(""); got != name {
		return k.fail("expected the name %q, but it is %q", name, got)
	}
	return k
}

// IsAssignedTo asserts the assignee. An empty user means unassigned.
func (k *Task) IsAssignedTo(user string) *Task {
	k.i.c.t.Helper()
	if got := k.Result().Assignee.Or(""); got != user {
		return k.fail("expected it to be assigned to %q, but it is assigned to %q", user, got)
	}
	return k
}

// HasForm asserts which form the task shows, by the form's id.
func (k *Task) HasForm(formID string) *Task {
	k.i.c.t.Helper()
	k.i.c.waitIfDirty()
	found, err := k.i.c.internalClient.GetUserTaskForm(k.i.c.ctx, k.key)
	if err != nil {
		k.i.c.t.Fatalf("reading the form of user task %s: %v", k.elementID, err)
	}
	form, ok := found.Get()
	switch {
	case !ok:
		return k.fail("expected the form %q, but it has none", formID)
	case form.FormID != formID:
		return k.fail("expected the form %q, but it is %q", formID, form.FormID)
	}
	return k
}

// HasPriority asserts the task's priority.
func (k *Task) HasPriority(priority int) *Task {
	k.i.c.t.Helper()
	if got := k.Result().Priority; got != priority {
		return k.fail("expected priority %d, but it is %d", priority, got)
	}
	return k
}

// HasCandidateGroups asserts the candidate groups, in any order.
func (k *Task) HasCandidateGroups(groups ...string) *Task {
	k.i.c.t.Helper()
	return k.assertSameItems("candidate groups", groups, k.Result().CandidateGroups)
}

// HasCandidateUsers asserts the candidate users, in any order.
func (k *Task) HasCandidateUsers(users ...string) *Task {
	k.i.c.t.Helper()
	return k.assertSameItems("candidate users", users, k.Result().CandidateUsers)
}

func (k *Task) assertSameItems(what string, want, got []string) *Task {
	k.i.c.t.Helper()
	if !slices.Equal(slices.Sorted(slices.Values(want)), slices.Sorted(slices.Values(got))) {
		return k.fail("expected the %s %s, but there are %s", what, joinIDs(want), joinIDs(got))
	}
	return k
}

// IsDueAt asserts the due date.
func (k *Task) IsDueAt(at time.Time) *Task {
	k.i.c.t.Helper()
	return k.assertDate("due", at, k.Result().DueDate)
}

// HasFollowUpDate asserts the follow-up date.
func (k *Task) HasFollowUpDate(at time.Time) *Task {
	k.i.c.t.Helper()
	return k.assertDate("followed up", at, k.Result().FollowUpDate)
}

func (k *Task) assertDate(what string, want time.Time, date client.Nullable[time.Time]) *Task {
	k.i.c.t.Helper()
	got, ok := date.Get()
	switch {
	case !ok:
		return k.fail("expected it to be %s at %s, but it has no such date", what, want.Format(time.RFC3339Nano))
	case !got.Equal(want):
		return k.fail("expected it to be %s at %s, but it is at %s",
			what, want.Format(time.RFC3339Nano), got.Format(time.RFC3339Nano))
	}
	return k
}
