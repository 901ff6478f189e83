package reference

import "slices"

// resume ends a suspension, and evaluates the conditions whose variables changed meanwhile. Tutti: the instance then
// continues where it was paused. The overdue timers and buffered messages follow in the order of their time.
func (w *world) resume(process *instance) {
	process.suspended, process.resuming = false, true
	for _, i := range w.instances {
		for n := range i.subscriptions {
			if s := &i.subscriptions[n]; i.process() == process {
				if s.isResumed = true; s.isConditionStale {
					w.evaluateCondition(i, s)
				}
			}
		}
	}
}

func (w *world) hasSteps(process *instance) bool {
	return slices.ContainsFunc(w.steps, func(s step) bool { return s.at != nil && s.at.process() == process })
}

// follows reports whether d has to wait for another delivery to the same resumed process instance.
func (d delivery) follows(other delivery) bool {
	return other.isResumed && !other.canSkip && other.time < d.time && other.to.process() == d.to.process()
}
