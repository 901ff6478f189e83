package tutti

import (
	"context"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// GlobalListener is a task listener that applies to the user tasks of all processes. Each matching event creates a job,
// which a worker must complete before the event takes effect.
type GlobalListener struct {
	ID   string
	Type string // job type
	// Events selects the events: "creating", "assigning", "updating", "completing", "canceling" or "all".
	Events []string
	// Retries is the number of retries of each job. The default is 3.
	Retries int
	// Priority ranges from 0 to 100. Listeners with a higher priority run first.
	Priority int
	// After runs this listener after the listeners defined in the model instead of before them.
	After bool
}

// configureListeners applies Options.GlobalListeners. Invalid listeners are logged and skipped, so that they do not
// prevent startup.
func (g *generation) configureListeners(o Options) {
	cmd := &globaltables.ConfigureListeners{}
	for _, l := range o.GlobalListeners {
		listener := globaltables.NewGlobalListener(l.ID, l.Type, l.Events)
		if l.Retries != 0 {
			listener.Retries = int32(l.Retries)
		}
		listener.Priority, listener.After = int32(l.Priority), l.After
		cmd.Listeners = append(cmd.Listeners, listener)
	}
	if existing, err := g.inner.GlobalListeners(); err == nil && len(cmd.Listeners) == 0 && !anyConfigured(existing) {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	response, err := g.inner.Execute(ctx, identity.Principal{}, cmd)
	if err != nil {
		o.Logger.Error("cannot configure the global task listeners; keeping the previous ones", "error", err)
		return
	}
	problems, _ := response.([]string)
	for _, p := range problems {
		o.Logger.Warn("skipping an invalid global task listener", "reason", p)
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
