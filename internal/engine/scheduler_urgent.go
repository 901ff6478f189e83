package engine

import "slices"

// An urgent step runs directly after the step or command that causes it, ahead of its owner's pending and queued steps.
// Conditional events need this: in first-in, first-out order, a later step could change the variable again or complete
// the activity before the condition is evaluated. Terminating the children of a scope is also urgent.

// scheduleUrgent appends an urgent step of root. It is an ordinary step if root is stopped or being migrated, because
// no step may run then.
func (sc *Scheduler) scheduleUrgent(root int64, s Step) {
	isChecked := len(sc.urgent) > 0 && sc.urgent[len(sc.urgent)-1].Root == root // ActiveMigration decodes a row
	if !isChecked && (sc.isStopped(root) || sc.ActiveMigration(root) != nil) {
		sc.tx.Schedule(root, s)
		return
	}
	s.Root, s.Hops = root, sc.hops+1
	sc.urgent = append(sc.urgent, s)
}

// continueUrgently schedules s as the continuation of the running step, ahead of all other steps.
func (sc *Scheduler) continueUrgently(s Step) {
	s.Root, s.Hops = sc.currentOwner, sc.hops
	sc.urgent = slices.Insert(sc.urgent, 0, s)
}

// runUrgentSteps runs the urgent steps that follow from the last step or command, and reports whether it ran all. The
// first one runs even if the time slice has ended, so that no other command changes the variables before it.
func (sc *Scheduler) runUrgentSteps() bool {
	for isFirst := true; ; isFirst = false {
		sc.tx.conditions.scheduleEvaluation()
		if len(sc.urgent) == 0 {
			return true
		}
		s := sc.urgent[0]
		// while a panic is being isolated, a step runs only in its owner's time slice
		if !isFirst && sc.isSliceOver() || sc.tx.recovery.isolating && s.Root != sc.sliceOwner {
			return false
		}
		sc.urgent = sc.urgent[1:]
		sc.steps++
		sc.runStep(s)
		sc.recordStepCost(s.Root)
	}
}

// queueUrgentSteps moves the urgent steps that did not fit into the time slice to the front of their queues.
func (sc *Scheduler) queueUrgentSteps() {
	end := len(sc.urgent) // of the row that is being collected
	for i, s := range slices.Backward(sc.urgent) {
		if s.Payload != nil {
			sc.urgent[i].Data = encodePayload(s.Payload)
		}
		if i == 0 || sc.urgent[i-1].Root != s.Root || end-i == sc.tx.engine.tuning.StepsPerRow {
			sc.EnqueueFront(s.Root, sc.urgent[i:end])
			end = i
		}
	}
	sc.urgent = nil
}
