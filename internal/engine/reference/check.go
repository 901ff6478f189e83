package reference

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

// Variables maps names to JSON values. The interpreter never modifies such a map after it has been stored.
type Variables map[string]string

// Exchange is a command and everything that the engine did until it was idle again.
type Exchange struct {
	Command   Command
	Rejected  bool
	Trace     []Event
	Instances map[int64]Instance // by key: the active instances, and those that ended during the command
	IsEndless bool               // the engine did not become idle: Trace is only a prefix, and Instances is empty
}

// Event is the activation or completion of a process or element instance.
type Event struct {
	Completed  bool
	Key, Scope int64 // the scope of a called process is its call activity, and that of a root process is 0
	Element    string
}

// Instance is the visible state of a process or element instance. Fields that do not apply are empty.
type Instance struct {
	State     string // ACTIVE, SUSPENDED, COMPLETED or TERMINATED
	Variables Variables
	Job       Job
	Task      Task
	Incident  string // the error type
}

// Job is an open job.
type Job struct {
	Type    string
	Retries int
}

// Task is a user task. Its attributes are visible only in the states CREATED and COMPLETED.
type Task struct {
	State, Assignee string
	Priority        int
}

// ErrUndecided is wrapped by the error of a search that reached its bound.
var ErrUndecided = errors.New("the search reached its bound")

// Check returns nil if the processes, deployed at the time now, permit the exchanges. Otherwise its error describes
// the attempt that got furthest. It tries at most bound steps. Times are in milliseconds.
func Check(processes []*bpmn.Process, now int64, exchanges []Exchange, bound int) error {
	s := &search{exchanges: exchanges, remaining: bound, failed: map[position]map[string]bool{}}
	if s.nextCommand(newWorld(processes, now), 0) {
		return nil
	}
	if s.remaining <= 0 {
		return fmt.Errorf("%w; %s", ErrUndecided, s.reason)
	}
	return errors.New(s.reason)
}

// search is a depth-first search over the choices of the interpreter.
type search struct {
	exchanges []Exchange
	remaining int
	failed    map[position]map[string]bool // the states from which no continuation matches
	furthest  int
	reason    string
}

// position counts the exchanges that are finished and the events of the current one that are still expected.
type position struct{ exchange, eventsLeft int }

func (s *search) nextCommand(w *world, n int) bool {
	if n == len(s.exchanges) {
		return true
	}
	x := s.exchanges[n]
	return s.tryChoices(w, n, func(w *world) {
		w.trace, w.ended = x.Trace, nil
		if accepted := w.execute(x.Command); accepted == x.Rejected {
			w.mismatch = fmt.Sprintf("the interpreter accepts the command: %t; the engine: %t", accepted, !x.Rejected)
		}
	})
}

// tryChoices applies action to copies of w, once for each combination of its choices, until a continuation matches.
func (s *search) tryChoices(w *world, n int, action func(*world)) bool {
	var choices []choice
	for ; s.remaining > 0; s.remaining-- {
		next := w.clone()
		next.choices = choices
		action(next)
		next.evaluateConditions()
		recordHolders(next)
		if s.exchanges[n].IsEndless && len(next.trace) == 0 {
			return true
		}
		if choices = next.choices; next.mismatch != "" {
			s.note(next, n, 0, next.mismatch)
		} else if s.run(next, n) {
			return true
		}
		for len(choices) > 0 && choices[len(choices)-1].taken == choices[len(choices)-1].options-1 {
			choices = choices[:len(choices)-1]
		}
		if len(choices) == 0 {
			break
		}
		choices[len(choices)-1].taken++
	}
	return false
}

// run continues exchange n from w.
func (s *search) run(w *world, n int) bool {
	at := position{n, len(w.trace)}
	if len(s.failed[at]) > 0 && s.failed[at][w.fingerprint()] {
		return false
	}
	if moves := len(w.moves()); moves > 0 {
		if s.tryChoices(w, n, func(w *world) { w.moves()[w.choose(moves)]() }) {
			return true
		}
	} else if differences := w.differences(s.exchanges[n].Instances); len(differences) > 0 {
		s.note(w, n, 1000-len(differences), fmt.Sprint(differences))
	} else if s.nextCommand(w, n+1) {
		return true
	}
	if s.failed[at] == nil {
		s.failed[at] = map[string]bool{}
	}
	s.failed[at][w.fingerprint()] = true
	return false
}

// note keeps the reason of a failed attempt if no other attempt got further.
func (s *search) note(w *world, n, closeness int, reason string) {
	if progress := n<<40 + (len(s.exchanges[n].Trace)-len(w.trace))<<20 + closeness; progress >= s.furthest {
		s.furthest, s.reason = progress+1, fmt.Sprintf("command %d: %s", n+1, reason)
	}
}

// differences compares an idle world with the engine.
func (w *world) differences(engine map[int64]Instance) (found []string) {
	if len(w.trace) > 0 {
		return []string{fmt.Sprintf("the interpreter is idle; the engine continues with %+v", w.trace[0])}
	}
	for _, i := range slices.Concat(w.instances, w.ended) {
		a, b := i.visibleState(), engine[i.key]
		if a.State != b.State || a.Job != b.Job || a.Task != b.Task || a.Incident != b.Incident ||
			!maps.Equal(a.Variables, b.Variables) {
			found = append(found, fmt.Sprintf("%d is %v in the interpreter and %v in the engine;", i.key, a, b))
		}
	}
	if count := len(w.instances) + len(w.ended); count != len(engine) {
		found = append(found, fmt.Sprintf("the interpreter has %d instances and the engine %d", count, len(engine)))
	}
	return found
}

// choice is a point at which BPMN permits several continuations.
type choice struct{ taken, options int }

// choose returns the option that the search currently tries, from 0 to options-1.
func (w *world) choose(options int) int {
	if w.chosen == len(w.choices) {
		w.choices = append(w.choices, choice{0, options})
	}
	w.chosen++
	return w.choices[w.chosen-1].taken
}

// emit matches an event with the engine's next one. A new instance adopts the engine's key.
func (w *world) emit(i *instance, completed bool) {
	if w.mismatch != "" {
		return
	}
	if len(w.trace) == 0 {
		w.mismatch = "the engine is idle; the interpreter continues with " + i.el.ID
		return
	}
	next := w.trace[0]
	if !completed {
		i.key = next.Key
	}
	if next != (Event{completed, i.key, keyOf(i.parent), i.el.ID}) {
		w.mismatch = fmt.Sprintf("the engine continues with %+v; the interpreter with %s", next, i.el.ID)
		return
	}
	w.trace = w.trace[1:]
}
