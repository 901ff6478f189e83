package projection

import (
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// UserTasks is the table of user tasks. Dates are stored both verbatim and, for comparisons, as Unix milliseconds.
var UserTasks = entity(record.KindUserTask, "user_task", func(r *record.UserTask, c *columns) {
	c.Key("key", "userTaskKey", &r.Key)
	c.Belongs("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.Element(&r.DefinitionKey, &r.DefinitionID, &r.DefinitionVersion, &r.ElementID, nil)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyElse("root", "", &r.RootInstance, &r.ProcessInstance)
	c.ElementInstance(&r.ElementInstance)
	c.Time("created_at", "creationDate", &r.CreatedAt)
	c.Text("name", "name", &r.Name)
	c.Changing()
	c.Word("state", "state", &r.State)
	c.Text("assignee", "assignee", &r.Assignee)
	c.Text("due_date", "", &r.DueDate)
	c.Computed("due_at", "dueDate", IsTime, func() int64 { return Millis(r.DueDate) })
	c.Text("follow_up_date", "", &r.FollowUpDate)
	c.Computed("follow_up_at", "followUpDate", IsTime, func() int64 { return Millis(r.FollowUpDate) })
	c.Number("priority", "priority", &r.Priority)
	c.Key("form", "", &r.FormKey)
	c.Text("external_form", "", &r.ExternalForm)
	c.TimeOrNone("completed_at", "completionDate", &r.CompletedAt)
	c.Rest((*taskRest)(r))
	c.Labels("tags", LabelTaskTag, r.Tags)
	c.Labels("candidateGroup", LabelCandidateGroup, r.CandidateGroups)
	c.Labels("candidateUser", LabelCandidateUser, r.CandidateUsers)
},
	on("instance", "process_instance", 500_000, 2),
	on("created", "created_at", 500_000, 2),
	only("state = CREATED", "open", "created_at", 20_000, 2),
	only("state = CREATED", "process", "process", 20_000, 20),
	only("state = CREATED", "assignee", "assignee", 20_000, 100),
)

// taskExtra encodes the fields of a user task that have no column of their own.
type taskRest record.UserTask

func (r *taskRest) Fields(c *codec.Codec) {
	headers(c, &r.Headers)
	c.Strings(&r.CandidateGroups)
	c.Strings(&r.CandidateUsers)
	c.Strings(&r.Tags)
	c.String(&r.Action)
	c.String(&r.ProcessName)
}

// ParseMillis converts an ISO 8601 date-time to Unix milliseconds. It returns 0 for an empty or invalid date.
func Millis(date string) int64 {
	if date == "" {
		return 0
	}
	date, _, _ = strings.Cut(date, "[") // ignore a zone name after the offset
	for _, layout := range []string{time.RFC3339Nano, "2006-01-02T15:04Z07:00", "2006-01-02T15:04:05.999999999Z0700", "2006-01-02T15:04:05", "2006-01-02"} {
		if t, err := time.Parse(layout, date); err == nil {
			return t.UnixMilli()
		}
	}
	return 0
}
