package record

import "github.com/tutti-io/tutti/internal/storage/codec"

// Audit is an immutable entry of the audit log.
type Audit struct {
	Key             int64
	Operation       string // ASSIGN, UNASSIGN, UPDATE, COMPLETE, …
	EntityType      string // USER_TASK, PROCESS_INSTANCE, …
	EntityKey       string
	Category        string // USER_TASKS, DEPLOYED_RESOURCES or ADMIN
	Result          string // SUCCESS or FAIL
	At              int64
	ActorID         string // empty if unknown
	ActorType       string // USER, CLIENT or ANONYMOUS
	Description     string // rejection code of a failure; otherwise a name or the client's action
	DefinitionKey   int64
	DefinitionID    string
	ProcessInstance int64
	RootInstance    int64
	ElementInstance int64
	UserTaskKey     int64
	FormKey         int64
	TenantID        string
	JobKey          int64
	DeploymentKey   int64
	ResourceKey     int64
	DecisionID      string
	DecisionKey     int64
	EvaluationKey   int64
	RequirementsID  string
	RequirementsKey int64
	BatchKey        string
	BatchType       string
	RelatedType     string // type of a second entity involved, such as an assignee
	RelatedKey      string
	ChannelType     string // MCP, or empty for a direct API call
	ToolName        string // the MCP tool
	AgentElementID  string // the element of the AI agent that performed the operation
}

// Kind implements Record.
func (*Audit) Kind() Kind { return KindAudit }

// RecordKey implements Record.
func (r *Audit) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *Audit) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.Operation)
	c.String(&r.EntityType)
	c.String(&r.EntityKey)
	c.String(&r.Category)
	c.String(&r.Result)
	c.Int64(&r.At)
	c.String(&r.ActorID)
	c.String(&r.ActorType)
	c.String(&r.Description)
	c.Int64(&r.DefinitionKey)
	c.String(&r.DefinitionID)
	c.Int64(&r.ProcessInstance)
	c.Int64(&r.RootInstance)
	c.Int64(&r.ElementInstance)
	c.Int64(&r.UserTaskKey)
	c.Int64(&r.FormKey)
	c.String(&r.TenantID)
	c.Int64(&r.JobKey)
	c.Int64(&r.DeploymentKey)
	c.Int64(&r.ResourceKey)
	c.String(&r.DecisionID)
	c.Int64(&r.DecisionKey)
	c.Int64(&r.EvaluationKey)
	c.String(&r.RequirementsID)
	c.Int64(&r.RequirementsKey)
	c.String(&r.BatchKey)
	c.String(&r.BatchType)
	c.String(&r.RelatedType)
	c.String(&r.RelatedKey)
	c.String(&r.ChannelType)
	c.String(&r.ToolName)
	c.String(&r.AgentElementID)
}
