package projection

import (
	"cmp"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// UserTasks is the table of user tasks. Dates are stored both verbatim and, for comparisons, as Unix milliseconds.
var UserTasks = defineTable(record.KindUserTask, "user_task", func(r *record.UserTask, c *columns) {
	c.Key("key", "userTaskKey", &r.Key)
	c.OwnedBy("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.Element(&r.DefinitionKey, &r.DefinitionID, &r.DefinitionVersion, &r.ElementID, nil)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyWithFallback("root", "", &r.RootInstance, &r.ProcessInstance)
	c.ElementInstance(&r.ElementInstance)
	c.Time("created_at", "creationDate", &r.CreatedAt)
	c.String("name", "name", &r.Name)
	c.String("business_id", "businessId", &r.BusinessID)
	c.BeginMutable()
	c.Interned("state", "state", &r.State)
	c.String("assignee", "assignee", &r.Assignee)
	c.String("due_date", "", &r.DueDate)
	c.Computed("due_at", "dueDate", KindTime, func() int64 { return ParseMillis(r.DueDate) })
	c.String("follow_up_date", "", &r.FollowUpDate)
	c.Computed("follow_up_at", "followUpDate", KindTime, func() int64 { return ParseMillis(r.FollowUpDate) })
	c.Number("priority", "priority", &r.Priority)
	c.Key("form", "", &r.FormKey)
	c.String("external_form", "", &r.ExternalForm)
	c.OptionalTime("completed_at", "completionDate", &r.CompletedAt)
	c.Extra((*taskExtra)(r))
	c.Labels("tags", LabelTaskTag, r.Tags)
	c.Labels("candidateGroup", LabelCandidateGroup, r.CandidateGroups)
	c.Labels("candidateUser", LabelCandidateUser, r.CandidateUsers)
},
	fullIndex("instance", "process_instance", 500_000, 2),
	partialIndex("business_id IS NOT NULL", "business", "business_id", 100_000, 2),
	fullIndex("created", "created_at", 500_000, 2),
	partialIndex("completed_at IS NULL", "waiting", "completed_at", 20_000, 20_000),
	partialIndex("state = CREATED", "open", "created_at", 20_000, 2),
	partialIndex("state = CREATED", "process", "process", 20_000, 20),
	partialIndex("state = CREATED", "assignee", "assignee", 20_000, 100),
)

// taskExtra encodes the fields of a user task that have no column of their own.
type taskExtra record.UserTask

func (r *taskExtra) Fields(c *codec.Codec) {
	visitHeaders(c, &r.Headers)
	c.Strings(&r.CandidateGroups)
	c.Strings(&r.CandidateUsers)
	c.Strings(&r.Tags)
	c.String(&r.Action)
	c.String(&r.ProcessName)
	c.Int64(&r.AssignedAt)
}

// ParseMillis converts an ISO 8601 date-time to Unix milliseconds. It returns 0 for an empty or invalid date, and
// therefore 1 for the epoch itself.
func ParseMillis(date string) int64 {
	if date == "" {
		return 0
	}
	date, _, _ = strings.Cut(date, "[") // ignore a zone name after the offset
	for _, layout := range []string{time.RFC3339Nano, "2006-01-02T15:04Z07:00", "2006-01-02T15:04:05.999999999Z0700",
		"2006-01-02T15:04:05", "2006-01-02"} {
		if t, err := time.Parse(layout, date); err == nil {
			return cmp.Or(t.UnixMilli(), 1)
		}
	}
	return 0
}
