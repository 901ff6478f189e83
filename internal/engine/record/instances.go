package record

import "github.com/tutti-io/tutti/internal/storage/codec"

// Definition identifies the process definition of a process instance.
type Definition struct {
	Key        int64
	ID         string
	Name       string
	Version    int32
	VersionTag string
}

func (d *Definition) fields(c *codec.Codec) {
	c.Int64(&d.Key)
	c.String(&d.ID)
	c.String(&d.Name)
	c.Int32(&d.Version)
	c.String(&d.VersionTag)
}

// ProcessInstance is a running or finished instance of a process.
type ProcessInstance struct {
	Key           int64
	Definition    Definition
	State         string // ACTIVE, SUSPENDED, COMPLETED or TERMINATED
	StartedAt     int64
	EndedAt       int64
	ParentKey     int64 // process instance whose call activity started this one
	ParentElement int64 // that call activity's element instance
	RootKey       int64 // top of the call hierarchy; itself for a root
	HasIncident   bool  // in this instance or one that it called
	TenantID      string
	BusinessID    string
	Tags          []string
	SuspendedAt   int64 // 0 unless it is suspended
}

// Kind implements Record.
func (*ProcessInstance) Kind() Kind { return KindProcessInstance }

// RecordKey implements Record.
func (r *ProcessInstance) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *ProcessInstance) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.Nested(r.Definition.fields)
	c.String(&r.State)
	c.Int64(&r.StartedAt)
	c.Int64(&r.EndedAt)
	c.Int64(&r.ParentKey)
	c.Int64(&r.ParentElement)
	c.Int64(&r.RootKey)
	c.Bool(&r.HasIncident)
	c.String(&r.TenantID)
	c.String(&r.BusinessID)
	c.Strings(&r.Tags)
	c.Int64(&r.SuspendedAt)
}

// ElementInstance is one activation of an element inside a process instance (the process itself has none).
type ElementInstance struct {
	Key             int64
	DefinitionKey   int64
	DefinitionID    string
	ProcessInstance int64
	RootInstance    int64
	ScopeKey        int64 // element instance or process instance that contains it
	ElementID       string
	ElementName     string // defaults to the element id
	Type            string // SERVICE_TASK, …
	State           string // ACTIVE, COMPLETED or TERMINATED
	StartedAt       int64
	EndedAt         int64
	HasIncident     bool  // in this instance or a descendant
	IncidentKey     int64 // its own active incident
	TenantID        string
	Flows           string // space-separated ids of the sequence flows taken on completion
}

// Kind implements Record.
func (*ElementInstance) Kind() Kind { return KindElementInstance }

// RecordKey implements Record.
func (r *ElementInstance) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *ElementInstance) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.Int64(&r.DefinitionKey)
	c.String(&r.DefinitionID)
	c.Int64(&r.ProcessInstance)
	c.Int64(&r.RootInstance)
	c.Int64(&r.ScopeKey)
	c.String(&r.ElementID)
	c.String(&r.ElementName)
	c.String(&r.Type)
	c.String(&r.State)
	c.Int64(&r.StartedAt)
	c.Int64(&r.EndedAt)
	c.Bool(&r.HasIncident)
	c.Int64(&r.IncidentKey)
	c.String(&r.TenantID)
	c.String(&r.Flows)
}

// Variable is the latest value of a variable in a scope.
type Variable struct {
	Key             int64
	Name            string
	Value           []byte // JSON, as it was sent
	ScopeKey        int64
	ProcessInstance int64
	RootInstance    int64
	DefinitionKey   int64
	DefinitionID    string
	TenantID        string
}

// Kind implements Record.
func (*Variable) Kind() Kind { return KindVariable }

// RecordKey implements Record.
func (r *Variable) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *Variable) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.Name)
	c.Bytes(&r.Value)
	c.Int64(&r.ScopeKey)
	c.Int64(&r.ProcessInstance)
	c.Int64(&r.RootInstance)
	c.Int64(&r.DefinitionKey)
	c.String(&r.DefinitionID)
	c.String(&r.TenantID)
}

// Incident is a failure that blocks an element instance until it is resolved.
type Incident struct {
	Key             int64
	DefinitionKey   int64
	DefinitionID    string
	ProcessInstance int64
	RootInstance    int64
	ElementInstance int64
	ElementID       string
	JobKey          int64
	ErrorType       string // JOB_NO_RETRIES, …
	Message         string
	State           string // ACTIVE or RESOLVED
	CreatedAt       int64
	ResolvedAt      int64
	TenantID        string
}

// Kind implements Record.
func (*Incident) Kind() Kind { return KindIncident }

// RecordKey implements Record.
func (r *Incident) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *Incident) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.Int64(&r.DefinitionKey)
	c.String(&r.DefinitionID)
	c.Int64(&r.ProcessInstance)
	c.Int64(&r.RootInstance)
	c.Int64(&r.ElementInstance)
	c.String(&r.ElementID)
	c.Int64(&r.JobKey)
	c.String(&r.ErrorType)
	c.String(&r.Message)
	c.String(&r.State)
	c.Int64(&r.CreatedAt)
	c.Int64(&r.ResolvedAt)
	c.String(&r.TenantID)
}

// MessageSubscription is a subscription to a message. The instance keys are 0 for a start event.
type MessageSubscription struct {
	Key             int64
	DefinitionKey   int64
	DefinitionID    string
	ProcessInstance int64
	RootInstance    int64
	ElementInstance int64
	ElementID       string
	State           string // CREATED, CORRELATED or DELETED
	MessageName     string
	CorrelationKey  string
	UpdatedAt       int64
	TenantID        string
	BusinessID      string // of the process instance when this entity was created

	// From the zeebe:properties of the element.
	ToolName       string
	ToolProperties []Header
	ConnectorType  string

	IsCorrelatedAndOpen bool // a non-interrupting event has received a message and waits for more
}

// Kind implements Record.
func (*MessageSubscription) Kind() Kind { return KindMessageSubscription }

// RecordKey implements Record.
func (r *MessageSubscription) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *MessageSubscription) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.Int64(&r.DefinitionKey)
	c.String(&r.DefinitionID)
	c.Int64(&r.ProcessInstance)
	c.Int64(&r.RootInstance)
	c.Int64(&r.ElementInstance)
	c.String(&r.ElementID)
	c.String(&r.State)
	c.String(&r.MessageName)
	c.String(&r.CorrelationKey)
	c.Int64(&r.UpdatedAt)
	c.String(&r.TenantID)
	c.String(&r.BusinessID)
	c.String(&r.ToolName)
	codec.Slice(c, &r.ToolProperties, func(c *codec.Codec, p *Header) {
		c.String(&p.Name)
		c.String(&p.Value)
	})
	c.String(&r.ConnectorType)
	c.Bool(&r.IsCorrelatedAndOpen)
}

// Correlation records that a message was correlated to a subscription.
type Correlation struct {
	Key             int64 // key of this record
	SubscriptionKey int64
	MessageKey      int64
	MessageName     string
	CorrelationKey  string
	CorrelatedAt    int64
	Partition       int32
	DefinitionKey   int64
	DefinitionID    string
	ProcessInstance int64
	RootInstance    int64
	ElementInstance int64
	ElementID       string
	TenantID        string
	BusinessID      string // of the process instance when this entity was created
}

// Kind implements Record.
func (*Correlation) Kind() Kind { return KindCorrelation }

// RecordKey implements Record.
func (r *Correlation) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *Correlation) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.Int64(&r.SubscriptionKey)
	c.Int64(&r.MessageKey)
	c.String(&r.MessageName)
	c.String(&r.CorrelationKey)
	c.Int64(&r.CorrelatedAt)
	c.Int32(&r.Partition)
	c.Int64(&r.DefinitionKey)
	c.String(&r.DefinitionID)
	c.Int64(&r.ProcessInstance)
	c.Int64(&r.RootInstance)
	c.Int64(&r.ElementInstance)
	c.String(&r.ElementID)
	c.String(&r.TenantID)
	c.String(&r.BusinessID)
}
