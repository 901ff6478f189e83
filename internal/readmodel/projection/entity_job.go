package projection

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Jobs is the table of jobs.
var Jobs = entity(record.KindJob, "job", func(r *record.Job, c *columns) {
	c.Key("key", "jobKey", &r.Key)
	c.Belongs("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.Word("type", "type", &r.Type)
	c.Word("job_kind", "kind", &r.JobKind)
	c.Word("listener_event", "listenerEventType", &r.ListenerEvent)
	c.Element(&r.DefinitionKey, &r.DefinitionID, &r.DefinitionVersion, &r.ElementID, nil)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyElse("root", "", &r.RootInstance, &r.ProcessInstance)
	c.ElementInstance(&r.ElementInstance)
	c.Time("created_at", "creationTime", &r.CreatedAt)
	c.Changing()
	c.Word("state", "state", &r.State)
	c.Text("worker", "worker", &r.Worker)
	c.Number("retries", "retries", &r.Retries)
	c.TimeOrNone("deadline", "deadline", &r.Deadline)
	c.Text("error_message", "errorMessage", &r.ErrorMessage)
	c.Text("error_code", "errorCode", &r.ErrorCode)
	c.Flag("denied", "isDenied", &r.Denied)
	c.Text("denied_reason", "deniedReason", &r.DeniedReason)
	c.Flag("failed_retries_left", "hasFailedWithRetriesLeft", &r.FailedRetriesLeft)
	c.TimeOrNone("updated_at", "lastUpdateTime", &r.UpdatedAt)
	c.TimeOrNone("ended_at", "endTime", &r.EndedAt)
	c.Rest((*jobRest)(r))
},
	on("instance", "process_instance", 1_000_000, 2),
	on("ended", "ended_at", 1_000_000, 2),
	only("worker > ''", "worker", "worker", 1_000_000, 10_000), // only for statements that repeat the condition
	only("state = CREATED", "created", "type", 20_000, 1_000),
	only("state = FAILED OR state = ERROR_THROWN", "failed", "type", 1_000, 100),
	only("error_message IS NOT NULL OR error_code IS NOT NULL", "errors", "type, updated_at", 1_000, 100, 1),
	only("failed_retries_left = 1", "retries_left", "process_instance", 500, 2),
)

// jobExtra encodes the fields of a job that are not searchable.
type jobRest record.Job

func (r *jobRest) Fields(c *codec.Codec) {
	headers(c, &r.Headers)
	c.Strings(&r.Tags)
	c.Int32(&r.Priority)
	c.Int64(&r.RetryAt)
	c.Int32(&r.ListenerIndex)
	c.Bool(&r.Activated)
	c.Int64(&r.UserTaskKey)
}

func headers(c *codec.Codec, h *[]record.Header) {
	codec.Slice(c, h, func(c *codec.Codec, x *record.Header) {
		c.String(&x.Name)
		c.String(&x.Value)
	})
}
