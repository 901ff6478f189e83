package engine

import (
	"encoding/json"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// becomesTask tells whether an element instance is a user task whose work is a job, and is to become one of the cluster's own.
func becomesTask(n *node, el *bpmn.Element) bool {
	return n.inst.Job != 0 && n.inst.Stage == state.Work && n.el.UserTask != nil && !n.el.UserTask.Native && el.UserTask.Native
}

// taskFromJob prepares the user task that takes the place of a job. Who may do it and when stays as the job's headers say; assignee and priority are
// those of the new model, as in the original.
func (m *migration) taskFromJob(n *node, el *bpmn.Element) (*state.UserTask, *failure) {
	t, f := m.b.prepareTask(&node{n.inst, el, m.to})
	if f != nil {
		return nil, f
	}
	headers := map[string]string{}
	for _, h := range m.b.tx.Job(n.inst.Job).Headers {
		headers[strings.TrimPrefix(h.Name, taskHeader)] = h.Value
	}
	t.CandidateGroups, t.CandidateUsers = readListHeader(headers["candidateGroups"]), readListHeader(headers["candidateUsers"])
	t.DueDate, t.FollowUpDate = headers["dueDate"], headers["followUpDate"]
	if form := headers["formKey"]; !strings.Contains(strings.ToLower(form), "bpmn:usertaskform") { // one inside the old model stays there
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
		_ = json.Unmarshal([]byte(text), &list) // it was written by listHeader
	}
	return list
}

// replaceJob puts a user task in the place of an element instance's job. No listener is asked: nothing happens to the work.
func (b *Batch) replaceJob(n *node, t *state.UserTask) {
	b.cancelJob(n)
	t.Key = b.newKey()
	n.inst.UserTask = t.Key
	b.put(n.inst)
	b.tx.PutUserTask(t)
	b.tellTask(t)
}
