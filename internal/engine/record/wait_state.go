package record

import "github.com/tutti-io/tutti/internal/storage/codec"

// The types of wait states.
const (
	WaitJob       = "JOB"
	WaitUserTask  = "USER_TASK"
	WaitMessage   = "MESSAGE"
	WaitTimer     = "TIMER"
	WaitSignal    = "SIGNAL"
	WaitCondition = "CONDITION"
)

// WaitState describes the job, user task or event that an element instance waits for. The engine emits it only for
// events, and deletes it when the wait ends. The read model derives the others from open jobs and user tasks.
type WaitState struct {
	Key             int64 // of the job or user task; for an event, of the element instance
	Type            string
	DefinitionKey   int64
	DefinitionID    string
	TenantID        string
	ProcessInstance int64
	RootInstance    int64
	ElementInstance int64
	ElementID       string
	ElementType     string
	Subject         string // the job type, message name, signal name or condition
	CorrelationKey  string
	DueAt           int64 // of a timer or user task
	OnCreate        bool  // creating a variable evaluates the condition
	OnUpdate        bool  // updating a variable evaluates the condition
	JobKind         string
	ListenerEvent   string
	Retries         int32
}

// Kind implements Record.
func (*WaitState) Kind() Kind { return KindWaitState }

// RecordKey implements Record.
func (r *WaitState) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *WaitState) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.Type)
	c.Int64(&r.DefinitionKey)
	c.String(&r.DefinitionID)
	c.String(&r.TenantID)
	c.Int64(&r.ProcessInstance)
	c.Int64(&r.RootInstance)
	c.Int64(&r.ElementInstance)
	c.String(&r.ElementID)
	c.String(&r.ElementType)
	c.String(&r.Subject)
	c.String(&r.CorrelationKey)
	c.Int64(&r.DueAt)
	c.Bool(&r.OnCreate)
	c.Bool(&r.OnUpdate)
	c.String(&r.JobKind)
	c.String(&r.ListenerEvent)
	c.Int32(&r.Retries)
}
