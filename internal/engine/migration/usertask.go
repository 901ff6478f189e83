package migration

import (
	"encoding/json"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// becomesNativeTask reports whether n is a job-based user task that is migrated to a native user task.
func becomesNativeTask(n *engine.Node, el *bpmn.Element) bool {
	return n.Instance.Job != 0 && n.Instance.Stage == state.Work && n.Element.UserTask != nil &&
		!n.Element.UserTask.Native && el.UserTask.Native
}

// taskFromJob prepares the user task that replaces a job. As in Camunda 8, candidates, dates and form come from the
// job's headers, while assignee and priority come from the target model.
func (m *plan) taskFromJob(n *engine.Node, el *bpmn.Element) (*state.UserTask, *engine.Failure) {
	t, f := m.tx.UserTasks.Prepare(&engine.Node{Instance: n.Instance, Element: el, Model: m.to})
	if f != nil {
		return nil, f
	}
	headers := map[string]string{}
	for _, h := range m.tx.State.Job(n.Instance.Job).Headers {
		headers[strings.TrimPrefix(h.Name, engine.TaskHeaderPrefix)] = h.Value
	}
	t.CandidateGroups, t.CandidateUsers = readListHeader(headers["candidateGroups"]),
		readListHeader(headers["candidateUsers"])
	t.DueDate, t.FollowUpDate = headers["dueDate"], headers["followUpDate"]
	// embedded forms are not migrated
	if form := headers["formKey"]; !strings.Contains(strings.ToLower(form), "bpmn:usertaskform") {
		t.FormKey, t.ExternalForm = 0, ""
		if key, err := strconv.ParseInt(form, 10, 64); err == nil {
			t.FormKey = key
		} else {
			t.ExternalForm = form
		}
	}
	return t, nil
}

func readListHeader(text string) (list []string) {
	if text != "" {
		_ = json.Unmarshal([]byte(text), &list) // the engine wrote this header
	}
	return list
}

// replaceJob replaces the job of n by a user task, without running task listeners.
func replaceJob(tx *engine.Tx, n *engine.Node, t *state.UserTask) {
	tx.Jobs.Cancel(n)
	t.Key = tx.NewKey()
	n.Instance.UserTask = t.Key
	tx.Instances.MarkDirty(n.Instance)
	tx.State.PutUserTask(t)
	tx.UserTasks.Emit(t)
	tx.Records.AddEvent(record.Created)
	if t.Assignee != "" {
		tx.Records.AddEvent(record.Assigned)
	}
}
