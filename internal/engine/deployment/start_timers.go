package deployment

import (
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// checkStartTimers rejects a timer start event that would never fire because its expression fails. The parser cannot
// decide this, because the expression may read the clock and cluster variables.
func (c *Deploy) checkStartTimers(tx *engine.Tx) *engine.Rejection {
	for _, f := range c.Files {
		if f.kind != record.ResourceBPMN {
			continue
		}
		for _, p := range f.Processes.Processes {
			for _, el := range p.TimerStarts {
				if failure := tx.Subscriptions.CheckStartTimer(c.Tenant, el); failure != nil {
					return engine.Reject(engine.InvalidArgument,
						"Nothing was deployed: the timer start event '%s' of '%s' cannot be scheduled. %s",
						el.ID, f.Name, failure.Message)
				}
			}
		}
	}
	return nil
}
