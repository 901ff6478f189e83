package reference

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
)

// world is the complete state of the interpreter.
type world struct {
	processes   []*bpmn.Process
	now, until  int64       // the clock, and the time to which it is being advanced
	instances   []*instance // the active ones, parents before children
	ended       []*instance // during the current command
	steps       []step      // the pending steps, which may run in any order
	messages    []message   // in the order of publication
	startTimers []subscription
	changes     []change // by the current command or step

	trace    []Event // the engine's events that are not yet matched
	mismatch string  // why this attempt has failed
	choices  []choice
	chosen   int
}

type phase int

const (
	activating phase = iota
	active
	completing
	terminating
	completed
	terminated
)

// instance is a process instance or an element instance.
type instance struct {
	key           int64
	el            *bpmn.Element
	parent        *instance // the scope, or the call activity of a called process
	phase         phase
	variables     Variables
	result        Variables // of the job, event or called process
	start         *bpmn.Element
	subscriptions []subscription
	job           Job
	listeners     []string // the job types of the remaining listeners, starting with the running one
	incident      string
	retry         action // what the resolution of the incident repeats

	unmapped Variables    // the local variables before the input mappings
	mapped   Variables    // what the input mappings wrote
	written  Variables    // of a process: what it has written
	copies   Variables    // of an iteration: its local copies of the results that it has propagated
	returned Variables    // of a call activity: all variables of the called process
	flows    []*bpmn.Flow // of a gateway: the flows that it has selected

	joining      []*bpmn.Flow // of a scope: the tokens that wait at joins
	interruption *step        // activates the interrupting event once the termination has ended; at is nil
	isFulfilled  bool         // of an ad-hoc sub-process: its condition is fulfilled, or an event has interrupted it
	waitsForMore bool         // of an ad-hoc sub-process or call activity: it does not complete when it is empty
	loop         loop
	task         userTask
	compensable  []completion // of a scope: its completed activities
	thrower      *instance    // of a compensation handler: the event that waits for it

	suspended, resuming bool   // of a process
	startKey            string // of a process: the correlation key of the message that started it
}

// action is what a step does.
type action int

const (
	enter               action = iota // create an instance of el in the scope at
	activate                          // apply the input mappings and start the listeners
	continueListeners                 // start the next listener, or continue after the last
	continueTermination               // continue with a terminating instance that has become empty
	finish                            // end the work and close the subscriptions
	complete                          // apply the output mappings and start the listeners
	leave                             // take the outgoing flows
	iterate                           // create the next instance of a multi-instance activity
	trigger                           // trigger the event el, to which at has subscribed
	triggerEscalation                 // the same, but at cannot complete before
	triggerCondition                  // the same, but before any other step of the process instance
	stopCalled                        // terminate the called process thrower, whose parent is suspended
	send                              // send the signal or message that el throws
)

// step is a pending action.
type step struct {
	action   action
	at       *instance
	el       *bpmn.Element
	start    *bpmn.Element // the first element inside el, or the event that won an event-based gateway
	locals   Variables
	result   Variables
	thrower  *instance
	startKey string
	message  int // of a trigger: the number of the message that it delivers, from 1
}

func newWorld(processes []*bpmn.Process, now int64) *world {
	w := &world{processes: processes, now: now, until: now}
	for _, p := range processes {
		for _, start := range p.TimerStarts {
			w.startTimers = append(w.startTimers, w.newTimer(start))
		}
	}
	return w
}

// moves returns everything that can happen next.
func (w *world) moves() (moves []func()) {
	for _, i := range w.instances {
		if w.canRun(i) {
			moves = append(moves, w.joinMoves(i)...)
			if w.isDone(i) {
				moves = append(moves, func() { w.finish(i) })
			}
		}
	}
	for n, s := range w.steps {
		if s.action == triggerCondition && !w.followsOuterCondition(n) || w.canRun(s.at) {
			moves = append(moves, func() {
				w.steps = slices.Delete(w.steps, n, n+1)
				w.perform(s)
			})
		}
	}
	moves = append(moves, w.deliveryMoves()...)
	if len(moves) == 0 && w.now < w.until {
		moves = append(moves, w.advanceClock)
	}
	return moves
}

// canRun reports whether the process instance of i can take ordinary steps.
func (w *world) canRun(i *instance) bool {
	return i == nil || !i.process().suspended && !slices.ContainsFunc(w.steps, func(s step) bool {
		return s.action == triggerCondition && s.at.process() == i.process()
	})
}

func (w *world) perform(s step) {
	switch s.action {
	case enter:
		w.enter(s)
	case activate:
		w.activate(s.at)
	case continueListeners:
		w.runListeners(s.at)
	case continueTermination:
		w.continueEmptyScope(s.at)
	case finish:
		w.finish(s.at)
	case complete:
		w.complete(s.at)
	case leave:
		w.leave(s.at)
	case iterate:
		w.iterate(s.at)
	case trigger, triggerEscalation, triggerCondition:
		if s.at.isSubscribed(s.el) && s.message > 0 {
			w.messages[s.message-1].addReceiver(s.el.Process)
		}
		w.trigger(s.at, s.el, s.result)
	case stopCalled:
		if s.thrower != nil {
			s.thrower.parent.waitsForMore = true
			w.terminate(s.thrower)
		}
	case send:
		if s.el.Signal != nil {
			w.broadcast(s.el.Signal.Name.Source, s.result)
		} else {
			w.buffer(s.el.Message, s.result)
		}
	}
}

func (w *world) schedule(s step) { w.steps = append(w.steps, s) }

func (w *world) children(scope *instance) (children []*instance) {
	for _, i := range w.instances {
		if i.parent == scope {
			children = append(children, i)
		}
	}
	return children
}

func (i *instance) isProcess() bool { return i.el.Type == bpmn.ProcessType }

func (i *instance) process() *instance {
	for !i.isProcess() {
		i = i.parent
	}
	return i
}

// scope returns the enclosing variable scope, or nil for a process.
func (i *instance) scope() *instance {
	if i.isProcess() {
		return nil
	}
	return i.parent
}

// contains reports whether other is i or is inside it, also through call activities.
func (i *instance) contains(other *instance) bool {
	return other != nil && (other == i || i.contains(other.parent))
}

func keyOf(i *instance) int64 {
	if i == nil {
		return 0
	}
	return i.key
}

func (i *instance) visibleState() Instance {
	v := Instance{State: "ACTIVE", Variables: i.variables, Job: i.job, Task: i.task.Task, Incident: i.incident}
	switch {
	case i.phase == completed:
		v.State = "COMPLETED"
	case i.phase == terminated:
		v.State = "TERMINATED"
	case i.suspended:
		v.State = "SUSPENDED"
	}
	if v.Task.State != "CREATED" && v.Task.State != "COMPLETED" {
		v.Task = Task{State: v.Task.State}
	}
	return v
}

func (w *world) clone() *world {
	c := *w
	c.choices, c.chosen, c.ended = nil, 0, slices.Clip(w.ended)
	c.instances, c.steps = slices.Clone(w.instances), slices.Clone(w.steps)
	c.messages, c.startTimers = slices.Clone(w.messages), slices.Clone(w.startTimers)
	copyOf := func(i *instance) *instance {
		if n := slices.Index(w.instances, i); n >= 0 {
			return c.instances[n]
		}
		return nil
	}
	for n, original := range w.instances {
		i := *original
		i.parent, i.thrower, i.subscriptions = copyOf(i.parent), copyOf(i.thrower), slices.Clone(i.subscriptions)
		c.instances[n] = &i
	}
	for n, s := range c.steps {
		c.steps[n].at, c.steps[n].thrower = copyOf(s.at), copyOf(s.thrower)
	}
	return &c
}

// fingerprint returns a text that is equal for two worlds only if they behave alike.
func (w *world) fingerprint() string {
	lines := []string{fmt.Sprint(w.now, w.messages, w.startTimers)}
	for _, original := range w.instances {
		i := *original
		i.parent, i.thrower, i.interruption = nil, nil, nil
		lines = append(lines, fmt.Sprint(i, keyOf(original.thrower), original.interruption))
	}
	for _, i := range w.ended {
		lines = append(lines, fmt.Sprint(i.key, i.visibleState()))
	}
	for _, s := range w.steps {
		at, thrower := keyOf(s.at), keyOf(s.thrower)
		s.at, s.thrower = nil, nil
		lines = append(lines, fmt.Sprint(s, at, thrower))
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}
