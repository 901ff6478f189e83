package record

import "github.com/tutti-io/tutti/internal/storage/codec"

// Header is a custom header of a job or user task, in model order.
type Header struct{ Name, Value string }

func headers(c *codec.Codec, h *[]Header) {
	codec.Slice(c, h, func(c *codec.Codec, x *Header) {
		c.String(&x.Name)
		c.String(&x.Value)
	})
}

// Job is a unit of work for a job worker. The engine's state stores the same struct.
type Job struct {
	Key               int64
	Type              string
	JobKind           string // BPMN_ELEMENT, EXECUTION_LISTENER, TASK_LISTENER, AD_HOC_SUB_PROCESS
	ListenerEvent     string // UNSPECIFIED, START, END, CREATING, …
	State             string // CREATED, COMPLETED, FAILED, ERROR_THROWN, TIMED_OUT, CANCELED, RETRIES_UPDATED, …
	Worker            string
	Retries           int32
	Priority          int32
	Deadline          int64 // while activated
	RetryAt           int64 // while backing off
	Headers           []Header
	ErrorMessage      string
	ErrorCode         string
	Denied            bool
	DeniedReason      string
	CreatedAt         int64
	UpdatedAt         int64
	EndedAt           int64
	DefinitionKey     int64
	DefinitionID      string
	DefinitionVersion int32
	ProcessInstance   int64
	RootInstance      int64
	ElementInstance   int64
	ElementID         string
	TenantID          string
	Tags              []string
	ListenerIndex     int32  // position among the listeners of the event
	Activated         bool   // locked by a worker
	UserTaskKey       int64  // set for task listener jobs
	FailedRetriesLeft bool   // it failed and has retries left
	Withheld          bool   // not activatable because of a backoff, an incident or a stopped instance
	LeaseToken        string // of the latest activation; empty if the job was never leased
	BusinessID        string // of the process instance when this entity was created
}

// Kind implements Record.
func (*Job) Kind() Kind { return KindJob }

// RecordKey implements Record.
func (r *Job) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *Job) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.Type)
	c.String(&r.JobKind)
	c.String(&r.ListenerEvent)
	c.String(&r.State)
	c.String(&r.Worker)
	c.Int32(&r.Retries)
	c.Int32(&r.Priority)
	c.Int64(&r.Deadline)
	c.Int64(&r.RetryAt)
	headers(c, &r.Headers)
	c.String(&r.ErrorMessage)
	c.String(&r.ErrorCode)
	c.Bool(&r.Denied)
	c.String(&r.DeniedReason)
	c.Int64(&r.CreatedAt)
	c.Int64(&r.UpdatedAt)
	c.Int64(&r.EndedAt)
	c.Int64(&r.DefinitionKey)
	c.String(&r.DefinitionID)
	c.Int32(&r.DefinitionVersion)
	c.Int64(&r.ProcessInstance)
	c.Int64(&r.RootInstance)
	c.Int64(&r.ElementInstance)
	c.String(&r.ElementID)
	c.String(&r.TenantID)
	c.Strings(&r.Tags)
	c.Int32(&r.ListenerIndex)
	c.Bool(&r.Activated)
	c.Int64(&r.UserTaskKey)
	c.Bool(&r.FailedRetriesLeft)
	c.Bool(&r.Withheld)
	c.String(&r.LeaseToken)
	c.String(&r.BusinessID)
}
