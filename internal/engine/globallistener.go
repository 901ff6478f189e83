package engine

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Global task listeners listen to the user tasks of all processes. A transition takes the list of them with it when it begins, so a change is
// effective for the next one.

// What a global listener has where nobody says it, and at most.
const (
	listenerRetries   = 3
	listenerPriority  = 50
	maxPriority       = 100
	maxListenerText   = 32_768 // bytes of an id or a type
	maxGlobalListener = 100
)

// AllEvents is the event type that stands for every one.
const AllEvents = "all"

// ChangeGlobalListener creates, replaces or deletes one. It answers with the listener, nil when it was deleted.
type ChangeGlobalListener struct {
	Change   Change
	Listener state.GlobalListener
}

// NewGlobalListener is one with what is usual.
func NewGlobalListener(id, jobType string, events []string) state.GlobalListener {
	return state.GlobalListener{ID: id, Type: jobType, Events: events, Retries: listenerRetries, Priority: listenerPriority}
}

func (c *ChangeGlobalListener) execute(b *Batch, call Call) (any, *Rejection) {
	l := c.Listener
	all := b.globalListeners()
	at := slices.IndexFunc(all, func(other *state.GlobalListener) bool { return other.ID == l.ID })
	switch {
	case at < 0 && c.Change != Create:
		return nil, reject(NotFound, "There is no global task listener with the id '%s'.", l.ID)
	case c.Change == Delete:
		return b.replicate(call, nil, state.GlobalListenerRow(&l, true))
	case at >= 0 && c.Change == Create:
		return nil, reject(AlreadyExists, "The global task listener '%s' exists already. Update it, or choose another id.", l.ID)
	case at < 0 && len(all) >= maxGlobalListener:
		return nil, reject(InvalidState, "There are %d global task listeners already, and no more are allowed: every user task runs them all. Delete one first.", len(all))
	}
	if r := checkListener(&l); r != nil {
		return nil, r
	}
	return b.replicate(call, &l, state.GlobalListenerRow(&l, false))
}

// ConfigureListeners brings the global listeners that come from the configuration up to what that says: they are there whatever the API did to them,
// and gone when nobody configures them any more. Its answer is a []string: what is wrong with those that were left out.
type ConfigureListeners struct{ Listeners []state.GlobalListener }

func (c *ConfigureListeners) execute(b *Batch, call Call) (any, *Rejection) {
	var problems []string
	var rows []state.Row
	wanted := map[string]bool{}
	there := map[string]*state.GlobalListener{}
	for _, l := range b.globalListeners() {
		there[l.ID] = l
	}
	for _, l := range c.Listeners {
		l.Configured = true
		r := checkListener(&l)
		if r == nil && wanted[l.ID] {
			r = reject(AlreadyExists, "The global task listener '%s' is configured twice; the first counts.", l.ID)
		}
		if r == nil && there[l.ID] == nil && len(there) >= maxGlobalListener {
			r = reject(InvalidState, "The global task listener '%s' is one too many: at most %d are allowed.", l.ID, maxGlobalListener)
		}
		if r != nil {
			problems = append(problems, r.Message)
			continue
		}
		wanted[l.ID] = true
		if old := there[l.ID]; old == nil || !reflect.DeepEqual(*old, l) {
			there[l.ID] = &l
			rows = append(rows, state.GlobalListenerRow(&l, false))
		}
	}
	for _, l := range b.globalListeners() {
		if l.Configured && !wanted[l.ID] {
			rows = append(rows, state.GlobalListenerRow(l, true))
		}
	}
	if rows == nil {
		return problems, nil
	}
	return b.replicate(call, problems, rows...)
}

// listenable are the event types that there are.
var listenable = func() []string {
	all := []string{AllEvents}
	for _, e := range []bpmn.TaskListenerEvent{bpmn.TaskCreating, bpmn.TaskAssigning, bpmn.TaskUpdating, bpmn.TaskCompleting, bpmn.TaskCanceling} {
		all = append(all, e.String())
	}
	return all
}()

// checkListener refuses what cannot be kept; all events swallow others beside them.
func checkListener(l *state.GlobalListener) *Rejection {
	var problems []string
	add := func(wrong bool, problem string) {
		if wrong {
			problems = append(problems, problem)
		}
	}
	add(strings.TrimSpace(l.ID) == "" || len(l.ID) > maxListenerText, "its id must not be blank, nor longer than 32768 bytes")
	add(strings.TrimSpace(l.Type) == "" || len(l.Type) > maxListenerText, "its job type must not be blank, nor longer than 32768 bytes")
	add(l.Retries <= 0, "its retries must be more than 0")
	add(l.Priority < 0 || l.Priority > maxPriority, "its priority must be from 0 to 100")
	add(len(l.Events) == 0, "it must have at least one event type")
	for _, e := range l.Events {
		add(!slices.Contains(listenable, e), fmt.Sprintf("'%s' is no event type; there are %s", e, strings.Join(listenable, ", ")))
	}
	if len(problems) == 0 {
		if slices.Contains(l.Events, AllEvents) {
			l.Events = []string{AllEvents}
		}
		return nil
	}
	return reject(InvalidArgument, "The global task listener '%s' cannot be kept: %s.", l.ID, strings.Join(problems, "; "))
}

// globalListeners are those that there are, in the order in which they run.
func (b *Batch) globalListeners() []*state.GlobalListener {
	if b.e.listeners == nil {
		b.e.listeners = b.tx.AllGlobalListeners()
		slices.SortStableFunc(b.e.listeners, func(x, y *state.GlobalListener) int { return cmp.Compare(y.Priority, x.Priority) })
	}
	return b.e.listeners
}

// taskListeners are those that run for an event of a user task: global ones, the model's, and those global ones that come after.
func (b *Batch) taskListeners(el *bpmn.Element, event bpmn.TaskListenerEvent) (out []state.TaskListener) {
	global := func(after bool) {
		for _, l := range b.globalListeners() {
			if l.After == after && (l.Events[0] == AllEvents || slices.Contains(l.Events, event.String())) {
				out = append(out, state.TaskListener{Type: l.Type, Retries: l.Retries})
			}
		}
	}
	global(false)
	for i, l := range el.TaskListeners {
		if l.Event == event {
			out = append(out, state.TaskListener{Model: int32(i) + 1})
		}
	}
	global(true)
	return out
}
