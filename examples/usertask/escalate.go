// Package usertask shows how to handle the typed errors of an operation.
package usertask

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/tutti-io/tutti/client"
)

// Connect returns a client that retries an overloaded server (503) with exponential backoff.
func Connect(address string) (*client.Client, error) {
	backoff := client.Retry{Attempts: 5, Base: 50 * time.Millisecond, Max: 2 * time.Second}
	return client.New(client.WithAddress(address), client.WithRetry(backoff))
}

// Escalate raises the priority of a user task.
func Escalate(ctx context.Context, c *client.Client, task client.UserTaskKey) error {
	err := c.UpdateUserTask(ctx, task, client.UserTaskUpdateRequest{
		Changeset: &client.Changeset{Priority: client.NotNull(90)},
	})
	var e *client.UpdateUserTaskError
	switch {
	case !errors.As(err, &e): // success, or a network error
		return err
	case e.IsInvalid(): // 400
		return fmt.Errorf("invalid update: %s", e.Problem.Detail)
	case e.IsNotFound(): // 404: the task has ended, so there is nothing to escalate
		return nil
	case e.IsConflict(): // 409
		return fmt.Errorf("task cannot be updated now: %w", err)
	case e.IsInternal(): // 500
		return fmt.Errorf("server error: %w", err)
	case e.IsUnavailable(): // 503 after the retries; nothing was executed
		return fmt.Errorf("try again later: %w", err)
	}
	return err
}
