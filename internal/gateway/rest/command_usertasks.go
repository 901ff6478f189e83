package rest

import (
	"context"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// registerUserTaskCommands sets the handlers that assign, update and complete user tasks.
func (a *API) registerUserTaskCommands(h *contract.Handlers) {
	h.AssignUserTask = func(ctx context.Context, in *contract.AssignUserTaskInput) error {
		if in.Body.Assignee.Value() == "" {
			return invalidField("assignee", "is required and must not be empty")
		}
		_, err := execute[any](ctx, a, &engine.AssignTask{Key: int64(in.UserTaskKey), Assignee: in.Body.Assignee.Value(),
			AllowOverride: in.Body.AllowOverride.Or(true), Action: in.Body.Action.Value()})
		return err
	}
	h.UnassignUserTask = func(ctx context.Context, in *contract.UnassignUserTaskInput) error {
		_, err := execute[any](ctx, a, &engine.UnassignTask{Key: int64(in.UserTaskKey)})
		return err
	}
	h.CompleteUserTask = func(ctx context.Context, in *contract.CompleteUserTaskInput) error {
		doc := cloneVariables(in.Body.Variables)
		_, err := execute[any](ctx, a, &engine.CompleteTask{Key: int64(in.UserTaskKey), Variables: doc,
			Action: in.Body.Action.Value()})
		return err
	}
	h.UpdateUserTask = a.updateUserTask
}

func (a *API) updateUserTask(ctx context.Context, in *contract.UpdateUserTaskInput) error {
	cmd := &engine.UpdateTask{Key: int64(in.UserTaskKey), Action: in.Body.Action.Value()}
	c := in.Body.Changeset
	if c == nil {
		c = &contract.Changeset{}
	}
	cmd.DueDate, cmd.FollowUpDate = changedDate(c.DueDate), changedDate(c.FollowUpDate)
	if c.CandidateGroups != nil {
		cmd.CandidateGroups = &c.CandidateGroups
	}
	if c.CandidateUsers != nil {
		cmd.CandidateUsers = &c.CandidateUsers
	}
	if p, ok := c.Priority.Get(); ok {
		cmd.Priority = &p
	}
	_, err := execute[any](ctx, a, cmd)
	return err
}

// changedDate returns the date to set, "" to clear the date, or nil to keep it. Null keeps it.
func changedDate(o contract.Opt[time.Time]) *string {
	t, ok := o.Get()
	switch {
	case !ok:
		return nil
	case t.IsZero(): // an empty string decodes to the zero time
		return new("")
	}
	return new(t.Format(time.RFC3339Nano))
}
