package reference

import "slices"

// resume ends a suspension. Tutti: the instance first continues where it was paused. Conditional events follow, and
// then the overdue timers and buffered messages in the order of their time.
func (w *world) resume(process *instance) {
	process.suspended, process.resuming = false, true
	for _, i := range w.instances {
		for n := range i.subscriptions {
			if i.process() == process {
				i.subscriptions[n].isResumed = true
			}
		}
	}
}

func (w *world) hasSteps(process *instance) bool {
	return slices.ContainsFunc(w.steps, func(s step) bool { return s.at != nil && s.at.process() == process })
}

// catchUp evaluates the conditions whose variables changed during the suspension, and permits the deliveries.
func (w *world) catchUp(process *instance) {
	process.resuming = false
	for _, i := range w.instances {
		for n := range i.subscriptions {
			if s := &i.subscriptions[n]; s.isConditionStale && i.process() == process {
				w.evaluateCondition(i, s)
			}
		}
	}
}

// follows reports whether d has to wait for another delivery to the same resumed process instance.
func (d delivery) follows(other delivery) bool {
	return other.isResumed && other.time < d.time && other.to.process() == d.to.process()
}
