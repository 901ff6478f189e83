package engine

// Steps and commands cannot be preempted, and evaluating their expressions can take 100 ms. Many of them in one
// transaction would delay all other commands for seconds. The engine therefore remembers which processes and decisions
// were expensive recently. Under contention their steps go to the expensive lane, and their commands run one at a time.

const (
	expensiveThreshold = 50_000 // FEEL evaluation steps in one step or command; a few milliseconds
	expensivePenalty   = 100    // cheap steps or commands after which the mark is removed
)

// SetContended records that other commands are waiting for this transaction to end.
func (sc *Scheduler) SetContended() { sc.contended = true }

// recordCost updates the penalty of a process definition or decision from the expressions just evaluated.
func (sc *Scheduler) recordCost(key any) {
	penalties := sc.tx.engine.expensive
	switch penalty := penalties[key]; {
	case sc.tx.Expressions.budget != nil && sc.tx.Expressions.budget.Spent() >= expensiveThreshold:
		evictIfFull(penalties, sc.tx.engine.tuning.CacheEntries)
		penalties[key] = expensivePenalty
	case penalty > 1:
		penalties[key] = penalty - 1
	case penalty == 1:
		delete(penalties, key)
	}
}

// recordStepCost calls recordCost for the definition of root, even if the step has ended that instance.
func (sc *Scheduler) recordStepCost(root int64) {
	if sc.tx.Expressions.budget == nil && len(sc.tx.engine.expensive) == 0 {
		return
	}
	if i := sc.tx.Instances.cache[root]; i != nil && i.inst != nil {
		sc.recordCost(i.inst.Definition)
	}
}

// isExpensive reports whether the steps of root must be queued in the expensive lane.
func (sc *Scheduler) isExpensive(root int64) bool {
	if !sc.contended || root <= 0 || len(sc.tx.engine.expensive) == 0 {
		return false
	}
	i := sc.tx.Instances.Get(root)
	return i != nil && sc.tx.engine.expensive[i.Definition] > 0
}

// IsExpensive reports whether a command is likely to take long.
func (e *Engine) IsExpensive(cmd Command) bool {
	c, ok := cmd.(interface{ costKey() any })
	return ok && len(e.expensive) > 0 && e.expensive[c.costKey()] > 0
}
