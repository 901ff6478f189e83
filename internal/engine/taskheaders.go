package engine

import (
	"encoding/json"
	"slices"
	"strconv"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// taskHeader begins the headers in which job workers read of a user task: of one that is a job itself, or of one that they listen to. No model
// can give headers that begin so.
const taskHeader = "io.camunda.zeebe:"

// taskHeaders tells what a user task is like. What it does not have is left out.
func taskHeaders(t *record.UserTask) (out []record.Header) {
	add := func(name, value string) {
		if value != "" {
			out = append(out, record.Header{Name: taskHeader + name, Value: value})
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

// listenerHeaders tells a task listener what the task will be like, and what of it changes.
func listenerHeaders(t *state.UserTask, tr *state.Transition) []record.Header {
	out := taskHeaders(&tr.Will)
	if tr.Will.Action != "" {
		out = append(out, record.Header{Name: taskHeader + "action", Value: tr.Will.Action})
	}
	if changed := changedAttributes(t, tr); changed != nil {
		out = append(out, record.Header{Name: taskHeader + "changedAttributes", Value: listHeader(changed)})
	}
	return append(out, record.Header{Name: taskHeader + "priority", Value: strconv.Itoa(int(tr.Will.Priority))},
		record.Header{Name: taskHeader + "userTaskKey", Value: strconv.FormatInt(t.Key, 10)})
}

// changedAttributes names what a transition changes of a user task, by the names that listeners know, in their order.
func changedAttributes(t *state.UserTask, tr *state.Transition) (names []string) {
	is, will, variables := &t.UserTask, &tr.Will, false
	// After a correction, Camunda 8.9 lists only the attributes of the task itself.
	if bpmn.TaskListenerEvent(tr.Event) == bpmn.TaskUpdating && !tr.Corrected {
		eachEntry(tr.Variables, func(string, []byte) { variables = true })
	}
	for _, a := range []struct {
		name    string
		changed bool
	}{
		{"assignee", is.Assignee != will.Assignee},
		{"candidateGroupsList", !slices.Equal(is.CandidateGroups, will.CandidateGroups)},
		{"candidateUsersList", !slices.Equal(is.CandidateUsers, will.CandidateUsers)},
		{"dueDate", is.DueDate != will.DueDate},
		{"followUpDate", is.FollowUpDate != will.FollowUpDate},
		{"priority", is.Priority != will.Priority},
		{"variables", variables},
	} {
		if a.changed {
			names = append(names, a.name)
		}
	}
	return names
}

// ListenedTask is a user task as a listener to it sees it: as it will be.
type ListenedTask struct {
	record.UserTask
	Changed []string // names of the attributes that change
}

// listenedTask finds what a listener's job is about, with the variables that come with the transition.
func (b *Batch) listenedTask(key int64) (*ListenedTask, documentVariables) {
	t := b.tx.UserTask(key)
	tr := b.tx.Transition(key)
	if tr == nil {
		return &ListenedTask{UserTask: t.UserTask}, nil
	}
	return &ListenedTask{tr.Will, changedAttributes(t, tr)}, tr.Variables
}

// only picks the variables with some names out of a document; without any name it is all of them.
func (d documentVariables) only(names []string) []byte {
	if len(names) == 0 || len(d) == 0 {
		return d
	}
	doc := []byte{'{'}
	eachEntry(d, func(name string, value []byte) {
		if slices.Contains(names, name) {
			doc = append(appendName(doc, name), value...)
		}
	})
	return append(doc, '}')
}
