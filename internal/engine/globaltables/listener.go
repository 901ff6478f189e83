package globaltables

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Global task listeners run for the user tasks of all processes. A task transition copies the list when it starts, so a
// change affects only later transitions.

// Defaults and limits of global task listeners.
const (
	defaultListenerRetries  = 3
	defaultListenerPriority = 50
	maxPriority             = 100
	maxListenerNameBytes    = 32_768 // length of an id or job type
	maxGlobalListeners      = 100
)

// ChangeGlobalListener creates, replaces or deletes a global task listener. The response is the *state.GlobalListener,
// or nil after a deletion.
type ChangeGlobalListener struct {
	Change   Change
	Listener state.GlobalListener
}

// NewGlobalListener returns a listener with the default retries and priority.
func NewGlobalListener(id, jobType string, events []string) state.GlobalListener {
	return state.GlobalListener{
		ID:       id,
		Type:     jobType,
		Events:   events,
		Retries:  defaultListenerRetries,
		Priority: defaultListenerPriority,
	}
}

// Operation returns the API operation id of the command.
func (c *ChangeGlobalListener) Operation() string { return c.Change.verb() + "GlobalTaskListener" }

// Execute implements engine.Command.
func (c *ChangeGlobalListener) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	l := c.Listener
	all := tx.Globals.TaskListeners()
	at := slices.IndexFunc(all, func(other *state.GlobalListener) bool { return other.ID == l.ID })
	switch {
	case at < 0 && c.Change != Create:
		return nil, engine.Reject(engine.NotFound, "There is no global task listener with the id '%s'.", l.ID)
	case c.Change == Delete:
		return replicate(tx, call, nil, state.GlobalListenerRow(&l, true))
	case at >= 0 && c.Change == Create:
		return nil, engine.Reject(engine.AlreadyExists,
			"The global task listener '%s' already exists. Update it, or choose another id.", l.ID)
	case at < 0 && len(all) >= maxGlobalListeners:
		return nil, engine.Reject(engine.InvalidState,
			"The limit of %d global task listeners has been reached. Delete one first.", len(all))
	}
	if r := checkListener(&l); r != nil {
		return nil, r
	}
	return replicate(tx, call, &l, state.GlobalListenerRow(&l, false))
}

// ConfigureListeners synchronizes global task listeners with the server configuration. It overrides API changes to
// configured listeners and deletes those no longer configured. The response is a []string with the errors of skipped
// listeners.
type ConfigureListeners struct{ Listeners []state.GlobalListener }

// Execute implements engine.Command.
func (c *ConfigureListeners) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	var problems []string
	var rows []state.Row
	wanted := map[string]bool{}
	existing := map[string]*state.GlobalListener{}
	for _, l := range tx.Globals.TaskListeners() {
		existing[l.ID] = l
	}
	for _, l := range c.Listeners {
		l.Configured = true
		r := checkListener(&l)
		if r == nil && wanted[l.ID] {
			r = engine.Reject(engine.AlreadyExists,
				"The global task listener '%s' is configured twice; the first definition is used.", l.ID)
		}
		if r == nil && existing[l.ID] == nil && len(existing) >= maxGlobalListeners {
			r = engine.Reject(engine.InvalidState, "The global task listener '%s' exceeds the limit of %d listeners.",
				l.ID, maxGlobalListeners)
		}
		if r != nil {
			problems = append(problems, r.Message)
			continue
		}
		wanted[l.ID] = true
		if old := existing[l.ID]; old == nil || !reflect.DeepEqual(*old, l) {
			existing[l.ID] = &l
			rows = append(rows, state.GlobalListenerRow(&l, false))
		}
	}
	for _, l := range tx.Globals.TaskListeners() {
		if l.Configured && !wanted[l.ID] {
			rows = append(rows, state.GlobalListenerRow(l, true))
		}
	}
	if rows == nil {
		return problems, nil
	}
	return replicate(tx, call, problems, rows...)
}

// listenerEventTypes lists the valid event types.
var listenerEventTypes = func() []string {
	all := []string{engine.AllEvents}
	for _, e := range []bpmn.TaskListenerEvent{bpmn.TaskCreating, bpmn.TaskAssigning, bpmn.TaskUpdating,
		bpmn.TaskCompleting, bpmn.TaskCanceling} {
		all = append(all, e.String())
	}
	return all
}()

// checkListener validates l and reduces its events to AllEvents if they include it.
func checkListener(l *state.GlobalListener) *engine.Rejection {
	var problems []string
	add := func(errs bool, problem string) {
		if errs {
			problems = append(problems, problem)
		}
	}
	add(strings.TrimSpace(l.ID) == "" || len(l.ID) > maxListenerNameBytes,
		"its id must not be blank or longer than 32768 bytes")
	add(strings.TrimSpace(l.Type) == "" || len(l.Type) > maxListenerNameBytes,
		"its job type must not be blank or longer than 32768 bytes")
	add(l.Retries <= 0, "its retries must be more than 0")
	add(l.Priority < 0 || l.Priority > maxPriority, "its priority must be from 0 to 100")
	add(len(l.Events) == 0, "it must have at least one event type")
	for _, e := range l.Events {
		add(!slices.Contains(listenerEventTypes, e), fmt.Sprintf("'%s' is not an event type; valid types are %s",
			e, strings.Join(listenerEventTypes, ", ")))
	}
	if len(problems) == 0 {
		if slices.Contains(l.Events, engine.AllEvents) {
			l.Events = []string{engine.AllEvents}
		}
		return nil
	}
	return engine.Reject(engine.InvalidArgument, "The global task listener '%s' is invalid: %s.",
		l.ID, strings.Join(problems, "; "))
}
