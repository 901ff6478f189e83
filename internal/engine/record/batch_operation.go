package record

import "github.com/tutti-io/tutti/internal/storage/codec"

// BatchOperation is an operation on many process instances, incidents or decision instances.
type BatchOperation struct {
	Key       int64
	Type      string // CANCEL_PROCESS_INSTANCE, RESOLVE_INCIDENT, …
	State     string // CREATED, ACTIVE, SUSPENDED, COMPLETED, CANCELED, FAILED
	StartedAt int64
	EndedAt   int64
	Total     int32
	Completed int32
	Failed    int32
	ActorType string
	ActorID   string
}

// Kind implements Record.
func (*BatchOperation) Kind() Kind { return KindBatchOperation }

// RecordKey implements Record.
func (r *BatchOperation) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *BatchOperation) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.Type)
	c.String(&r.State)
	c.Int64(&r.StartedAt)
	c.Int64(&r.EndedAt)
	c.Int32(&r.Total)
	c.Int32(&r.Completed)
	c.Int32(&r.Failed)
	c.String(&r.ActorType)
	c.String(&r.ActorID)
}

// BatchItem is one item of a batch operation.
type BatchItem struct {
	Key             int64 // key of this record; Item is the key of the affected entity
	Batch           int64
	Type            string
	Item            int64
	ProcessInstance int64
	RootInstance    int64
	State           string // ACTIVE, COMPLETED, FAILED, SKIPPED, CANCELED
	ProcessedAt     int64
	Error           string
	TenantID        string // tenant of the affected entity, for authorization
	DefinitionID    string // process id, or decision id for a decision instance
}

// Kind implements Record.
func (*BatchItem) Kind() Kind { return KindBatchItem }

// RecordKey implements Record.
func (r *BatchItem) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *BatchItem) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.Int64(&r.Batch)
	c.String(&r.Type)
	c.Int64(&r.Item)
	c.Int64(&r.ProcessInstance)
	c.Int64(&r.RootInstance)
	c.String(&r.State)
	c.Int64(&r.ProcessedAt)
	c.String(&r.Error)
	c.String(&r.TenantID)
	c.String(&r.DefinitionID)
}
