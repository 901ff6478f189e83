package record

import (
	"cmp"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// AgentDefinition is the AI agent that one element of a process version declares.
type AgentDefinition struct {
	Key        int64
	Type       string // AI_AGENT_SUB_PROCESS, AI_AGENT_TASK or EXTERNAL_AGENT
	Name       string
	ElementID  string
	Definition Definition
	TenantID   string
}

// Kind implements Record.
func (*AgentDefinition) Kind() Kind { return KindAgentDefinition }

// RecordKey implements Record.
func (r *AgentDefinition) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *AgentDefinition) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.Type)
	c.String(&r.Name)
	c.String(&r.ElementID)
	c.Nested(r.Definition.fields)
	c.String(&r.TenantID)
}

// AgentInstance is one conversation of an agent. The engine's state stores the same struct.
type AgentInstance struct {
	Key                 int64
	AgentDefinition     int64
	Definition          Definition
	ElementID           string
	ProcessInstance     int64
	RootInstance        int64
	TenantID            string
	Status              string // INITIALIZING, TOOL_DISCOVERY, THINKING, TOOL_CALLING, IDLE or COMPLETED
	CreatedAt           int64
	UpdatedAt           int64
	CompletedAt         int64
	ElementInstances    []int64 // in order of their first report
	Configuration       AgentConfiguration
	Usage               AgentUsage
	Items               int32 // number of history items; only in the state
	PendingBytes        int64 // encoded size of the pending history items; only in the state
	LastElementInstance int64 // the element instance that reported last; only in the state
}

// Kind implements Record.
func (*AgentInstance) Kind() Kind { return KindAgentInstance }

// RecordKey implements Record.
func (r *AgentInstance) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *AgentInstance) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.Int64(&r.AgentDefinition)
	c.Nested(r.Definition.fields)
	c.String(&r.ElementID)
	c.Int64(&r.ProcessInstance)
	c.Int64(&r.RootInstance)
	c.String(&r.TenantID)
	c.String(&r.Status)
	c.Int64(&r.CreatedAt)
	c.Int64(&r.UpdatedAt)
	c.Int64(&r.CompletedAt)
	c.Int64s(&r.ElementInstances)
	c.Nested(r.Configuration.Fields)
	c.Nested(r.Usage.Fields)
	c.Int32(&r.Items)
	c.Int64(&r.PendingBytes)
	c.Int64(&r.LastElementInstance)
}

// AgentConfiguration is the configuration of an agent, or a change to it. In a change, empty strings and the fields
// whose Has flag is false keep their values.
type AgentConfiguration struct {
	Model           string
	Provider        string
	HasSystemPrompt bool
	SystemPrompt    []string // JSON objects as the API defines them
	HasTools        bool
	Tools           []string // JSON objects as the API defines them
	HasLimits       bool
	MaxModelCalls   int32
	MaxToolCalls    int32
	MaxTokens       int64
}

// Fields implements codec.Fields.
func (r *AgentConfiguration) Fields(c *codec.Codec) {
	c.String(&r.Model)
	c.String(&r.Provider)
	c.Bool(&r.HasSystemPrompt)
	c.Strings(&r.SystemPrompt)
	c.Bool(&r.HasTools)
	c.Strings(&r.Tools)
	c.Bool(&r.HasLimits)
	c.Int32(&r.MaxModelCalls)
	c.Int32(&r.MaxToolCalls)
	c.Int64(&r.MaxTokens)
}

// Apply merges a change into the configuration.
func (r *AgentConfiguration) Apply(change *AgentConfiguration) {
	r.Model, r.Provider = cmp.Or(change.Model, r.Model), cmp.Or(change.Provider, r.Provider)
	if change.HasSystemPrompt {
		r.HasSystemPrompt, r.SystemPrompt = true, change.SystemPrompt
	}
	if change.HasTools {
		r.HasTools, r.Tools = true, change.Tools
	}
	if change.HasLimits {
		r.HasLimits = true
		r.MaxModelCalls, r.MaxToolCalls, r.MaxTokens = change.MaxModelCalls, change.MaxToolCalls, change.MaxTokens
	}
}

// AgentUsage counts tokens and calls.
type AgentUsage struct {
	InputTokens         int64
	OutputTokens        int64
	ReasoningTokens     int64
	CacheCreationTokens int64
	CacheReadTokens     int64
	ModelCalls          int32
	ToolCalls           int32
}

// Fields implements codec.Fields.
func (r *AgentUsage) Fields(c *codec.Codec) {
	c.Int64(&r.InputTokens)
	c.Int64(&r.OutputTokens)
	c.Int64(&r.ReasoningTokens)
	c.Int64(&r.CacheCreationTokens)
	c.Int64(&r.CacheReadTokens)
	c.Int32(&r.ModelCalls)
	c.Int32(&r.ToolCalls)
}

// Add adds other to the counts.
func (r *AgentUsage) Add(other AgentUsage) {
	r.InputTokens += other.InputTokens
	r.OutputTokens += other.OutputTokens
	r.ReasoningTokens += other.ReasoningTokens
	r.CacheCreationTokens += other.CacheCreationTokens
	r.CacheReadTokens += other.CacheReadTokens
	r.ModelCalls += other.ModelCalls
	r.ToolCalls += other.ToolCalls
}

// AgentHistoryItem is one message of an agent's conversation. The engine's state stores it while it is pending.
type AgentHistoryItem struct {
	Key             int64
	ID              string // chosen by the worker
	AgentInstance   int64
	ProcessInstance int64
	DefinitionID    string
	TenantID        string
	ElementInstance int64
	Job             int64
	LeaseToken      string
	LoopIteration   int32
	Role            string // USER, ASSISTANT, TOOL_RESULT or CONFIGURATION
	CommitStatus    string // PENDING, COMMITTED or DISCARDED
	ProducedAt      int64
	Body            AgentMessage
}

// Kind implements Record.
func (*AgentHistoryItem) Kind() Kind { return KindAgentHistoryItem }

// RecordKey implements Record.
func (r *AgentHistoryItem) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *AgentHistoryItem) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.ID)
	c.Int64(&r.AgentInstance)
	c.Int64(&r.ProcessInstance)
	c.String(&r.DefinitionID)
	c.String(&r.TenantID)
	c.Int64(&r.ElementInstance)
	c.Int64(&r.Job)
	c.String(&r.LeaseToken)
	c.Int32(&r.LoopIteration)
	c.String(&r.Role)
	c.String(&r.CommitStatus)
	c.Int64(&r.ProducedAt)
	c.Nested(r.Body.Fields)
}

// AgentMessage is the part of a history item that cannot be searched. The engine does not interpret the JSON.
type AgentMessage struct {
	Content       []string   // JSON objects as the API defines them
	ToolCalls     []string   // JSON objects as the API defines them
	Metrics       string     // a JSON object as the API defines it, or empty
	Usage         AgentUsage // what the item adds to the usage of its agent
	Configuration AgentConfiguration
}

// Fields implements codec.Fields.
func (r *AgentMessage) Fields(c *codec.Codec) {
	c.Strings(&r.Content)
	c.Strings(&r.ToolCalls)
	c.Nested(r.Usage.Fields)
	c.Nested(r.Configuration.Fields)
	c.String(&r.Metrics)
}
