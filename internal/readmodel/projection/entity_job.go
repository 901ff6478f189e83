package projection

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

var indexedJobType = sqlite.IndexedText("job_type")

// fillJobTypes upgrades a database of format 7 or earlier, which interned job types.
const fillJobTypes = "UPDATE job SET job_type = (SELECT value FROM text WHERE id = job.type), type = NULL"

// Jobs is the table of jobs.
var Jobs = defineTable(record.KindJob, "job", func(r *record.Job, c *columns) {
	c.Key("key", "jobKey", &r.Key)
	c.OwnedBy("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.String("job_type", "type", &r.Type)
	c.Interned("job_kind", "kind", &r.JobKind)
	c.Interned("listener_event", "listenerEventType", &r.ListenerEvent)
	c.Element(&r.DefinitionKey, &r.DefinitionID, &r.DefinitionVersion, &r.ElementID, nil)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyWithFallback("root", "", &r.RootInstance, &r.ProcessInstance)
	c.ElementInstance(&r.ElementInstance)
	c.Time("created_at", "creationTime", &r.CreatedAt)
	c.BeginMutable()
	c.Interned("state", "state", &r.State)
	c.String("worker", "worker", &r.Worker)
	c.Number("retries", "retries", &r.Retries)
	c.Number("priority", "priority", &r.Priority)
	c.OptionalTime("deadline", "deadline", &r.Deadline)
	c.String("error_message", "errorMessage", &r.ErrorMessage)
	c.String("error_code", "errorCode", &r.ErrorCode)
	c.Bool("denied", "isDenied", &r.Denied)
	c.String("denied_reason", "deniedReason", &r.DeniedReason)
	c.Bool("failed_retries_left", "hasFailedWithRetriesLeft", &r.FailedRetriesLeft)
	c.OptionalTime("updated_at", "lastUpdateTime", &r.UpdatedAt)
	c.OptionalTime("ended_at", "endTime", &r.EndedAt)
	c.Extra((*jobExtra)(r))
},
	fullIndex("instance", "process_instance", 1_000_000, 2),
	fullIndex("ended", "ended_at", 1_000_000, 2),
	partialIndex("worker > ''", "worker", "worker", 1_000_000, 10_000), // only for statements that repeat the condition
	partialIndex("state = CREATED", "created", indexedJobType, 20_000, 1_000),
	partialIndex("state = FAILED OR state = ERROR_THROWN", "failed", indexedJobType, 1_000, 100),
	partialIndex("error_message IS NOT NULL OR error_code IS NOT NULL", "errors", indexedJobType+", updated_at",
		1_000, 100, 1),
	// Covers the backlog by type. Its first column and its statistics make SQLite prefer it to the index "ended".
	partialIndex("ended_at IS NULL", "unfinished", "ended_at, "+indexedJobType+", created_at, state, retries",
		20_000, 2, 1, 1, 1, 1),
	partialIndex("failed_retries_left = 1", "retries_left", "process_instance", 500, 2),
)

// jobExtra encodes the fields of a job that are not searchable.
type jobExtra record.Job

func (r *jobExtra) Fields(c *codec.Codec) {
	visitHeaders(c, &r.Headers)
	c.Strings(&r.Tags)
	c.Int32(&r.Priority)
	c.Int64(&r.RetryAt)
	c.Int32(&r.ListenerIndex)
	c.Bool(&r.Activated)
	c.Int64(&r.UserTaskKey)
	c.String(&r.BusinessID)
}

func visitHeaders(c *codec.Codec, h *[]record.Header) {
	codec.Slice(c, h, func(c *codec.Codec, x *record.Header) {
		c.String(&x.Name)
		c.String(&x.Value)
	})
}
