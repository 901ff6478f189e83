package tutti

import (
	"context"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// GlobalListener is a task listener for the user tasks of all processes: workers of its job type are asked before anything happens to a task.
type GlobalListener struct {
	ID   string
	Type string // of its jobs
	// Events are creating, assigning, updating, completing and canceling, or all.
	Events []string
	// Retries of each job; 0 stands for 3.
	Retries int
	// Priority is from 0 to 100; of several listeners the one with the higher is asked first.
	Priority int
	// After lets the listeners of the model come first.
	After bool
}

// configureListeners makes the global listeners what the options say. What cannot be is left out and told: a cluster that does not start for it would help
// nobody.
func (c *Cluster) configureListeners() {
	cmd := &globaltables.ConfigureListeners{}
	for _, l := range c.options.GlobalListeners {
		one := globaltables.NewGlobalListener(l.ID, l.Type, l.Events)
		if l.Retries != 0 {
			one.Retries = int32(l.Retries)
		}
		one.Priority, one.After = int32(l.Priority), l.After
		cmd.Listeners = append(cmd.Listeners, one)
	}
	if there, err := c.inner.GlobalListeners(); err == nil && len(cmd.Listeners) == 0 && !anyConfigured(there) {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	answer, err := c.inner.Execute(ctx, identity.Principal{}, cmd)
	if err != nil {
		c.options.Logger.Error("The global task listeners stay as they were, not as they are configured.", "error", err)
		return
	}
	problems, _ := answer.([]string)
	for _, p := range problems {
		c.options.Logger.Warn("A global task listener is left out.", "why", p)
	}
}

func anyConfigured(list []*state.GlobalListener) bool {
	for _, l := range list {
		if l.Configured {
			return true
		}
	}
	return false
}
