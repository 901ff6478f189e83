package engine

import (
	"encoding/json"
	"slices"
	"strconv"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// TaskHeaderPrefix is the reserved prefix of the job headers that describe a user task.
const TaskHeaderPrefix = "io.camunda.zeebe:"

// taskHeaders returns the non-empty attributes of a user task as job headers.
func taskHeaders(t *record.UserTask) (out []record.Header) {
	add := func(name, value string) {
		if value != "" {
			out = append(out, record.Header{Name: TaskHeaderPrefix + name, Value: value})
		}
	}
	add("assignee", t.Assignee)
	add("candidateGroups", listHeader(t.CandidateGroups))
	add("candidateUsers", listHeader(t.CandidateUsers))
	add("dueDate", t.DueDate)
	add("followUpDate", t.FollowUpDate)
	if t.FormKey != 0 {
		add("formKey", strconv.FormatInt(t.FormKey, 10))
	}
	return out
}

func listHeader(list []string) string {
	if len(list) == 0 {
		return ""
	}
	text, err := json.Marshal(list)
	if err != nil {
		panic(err)
	}
	return string(text)
}

// listenerHeaders returns the headers of a task listener job, which describe the task after the transition.
func listenerHeaders(t *state.UserTask, tr *state.Transition) []record.Header {
	out := taskHeaders(&tr.Target)
	if tr.Target.Action != "" {
		out = append(out, record.Header{Name: TaskHeaderPrefix + "action", Value: tr.Target.Action})
	}
	if changed := changedAttributes(t, tr); changed != nil {
		out = append(out, record.Header{Name: TaskHeaderPrefix + "changedAttributes", Value: listHeader(changed)})
	}
	return append(out, record.Header{Name: TaskHeaderPrefix + "priority", Value: strconv.Itoa(int(tr.Target.Priority))},
		record.Header{Name: TaskHeaderPrefix + "userTaskKey", Value: strconv.FormatInt(t.Key, 10)})
}

// changedAttributes returns the sorted API names of the attributes that a transition changes.
func changedAttributes(t *state.UserTask, tr *state.Transition) (names []string) {
	before, after, variables := &t.UserTask, &tr.Target, false
	// After a correction of an update, Camunda 8.9 lists only the attributes of the task itself.
	if bpmn.TaskListenerEvent(tr.Event) == bpmn.TaskCompleting || !tr.Corrected {
		EachField(tr.Variables, func(string, []byte) { variables = true })
	}
	for _, a := range []struct {
		name    string
		changed bool
	}{
		{"assignee", before.Assignee != after.Assignee},
		{"candidateGroupsList", !slices.Equal(before.CandidateGroups, after.CandidateGroups)},
		{"candidateUsersList", !slices.Equal(before.CandidateUsers, after.CandidateUsers)},
		{"dueDate", before.DueDate != after.DueDate},
		{"followUpDate", before.FollowUpDate != after.FollowUpDate},
		{"priority", before.Priority != after.Priority},
		{"variables", variables},
	} {
		if a.changed {
			names = append(names, a.name)
		}
	}
	return names
}

// ListenerTask is the user task that a task listener receives, with the pending changes applied.
type ListenerTask struct {
	record.UserTask
	Changed []string // names of the attributes that change
}

// forListener returns the task and the transition's variables for a task listener job.
func (ut *UserTasks) forListener(key int64) (*ListenerTask, JSONVariables) {
	t := ut.tx.State.UserTask(key)
	tr := ut.tx.State.Transition(key)
	if tr == nil {
		return &ListenerTask{UserTask: t.UserTask}, nil
	}
	return &ListenerTask{tr.Target, changedAttributes(t, tr)}, tr.Variables
}

// only returns the object restricted to the given fields, or all of it if names is empty.
func (d JSONVariables) only(names []string) []byte {
	if len(names) == 0 || len(d) == 0 {
		return d
	}
	doc := []byte{'{'}
	EachField(d, func(name string, value []byte) {
		if slices.Contains(names, name) {
			doc = append(appendName(doc, name), value...)
		}
	})
	return append(doc, '}')
}
