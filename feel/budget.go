package feel

import "time"

// Budget applies one set of [Limits] to several evaluations, such as the cells of a decision table or evaluations
// nested in a host function. They share steps, bytes, call depth and the deadline. A Budget is not safe for concurrent
// use.
type Budget struct {
	limits        Limits
	steps, bytes  int64 // remaining
	checkAt       int64 // remaining steps at which the limits are next checked
	calls, height int   // current depth in function calls and in syntax nodes
	deadline      time.Time
}

// NewBudget returns a budget whose time limit starts now. Zero limits take their defaults.
func NewBudget(l Limits) *Budget {
	l = l.orDefaults()
	b := &Budget{limits: l, steps: l.Steps, bytes: l.Bytes}
	b.checkAt = -1
	if l.Time > 0 {
		b.deadline = time.Now().Add(l.Time)
		b.checkAt = max(b.steps-stepsPerClockCheck, -1)
	}
	return b
}

// Step charges n steps for the caller's own work. A step is some tens of nanoseconds. It returns a *LimitError once the
// budget is exhausted.
func (b *Budget) Step(n int64) error {
	b.steps -= n
	switch {
	case b.steps > b.checkAt:
		return nil
	case b.steps < 0:
		return &LimitError{Limit: "steps", Max: b.limits.Steps}
	case time.Now().After(b.deadline):
		return &LimitError{Limit: "time", Max: b.limits.Time.Milliseconds()}
	}
	b.checkAt = max(b.steps-stepsPerClockCheck, -1)
	return nil
}

// Spent returns the number of steps used.
func (b *Budget) Spent() int64 { return b.limits.Steps - b.steps }

// Enter increments the call depth for the caller's own recursion. At the limit it returns a *LimitError and leaves the
// depth unchanged.
func (b *Budget) Enter() error {
	if b.calls >= b.limits.Depth {
		return &LimitError{Limit: "depth", Max: int64(b.limits.Depth)}
	}
	b.calls++
	return nil
}

// Leave undoes a successful Enter.
func (b *Budget) Leave() { b.calls-- }

// attachBudget makes the evaluation charge b.
func (ev *evaluation) attachBudget(b *Budget) {
	ev.budget, ev.limits, ev.deadline = b, b.limits, b.deadline
	ev.loadBudget()
}

// detachBudget stores the remaining limits in the shared budget and restores its call depth.
func (ev *evaluation) detachBudget(calls, height int) {
	if b := ev.budget; b != nil {
		b.steps, b.bytes, b.checkAt, b.calls, b.height = ev.steps, ev.bytes, ev.checkAt, calls, height
	}
}

// saveBudget stores the counters in the shared budget before a call into host code.
func (ev *evaluation) saveBudget() {
	if b := ev.budget; b != nil {
		b.steps, b.bytes, b.checkAt, b.calls, b.height = ev.steps, ev.bytes, ev.checkAt, ev.calls, ev.height
	}
}

// loadBudget reads the counters from the shared budget.
func (ev *evaluation) loadBudget() {
	if b := ev.budget; b != nil {
		ev.steps, ev.bytes, ev.checkAt, ev.calls, ev.height = b.steps, b.bytes, b.checkAt, b.calls, b.height
	}
}
