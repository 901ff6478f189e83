package record

import "github.com/tutti-io/tutti/internal/storage/codec"

// ProcessDefinition is one version of an executable process.
type ProcessDefinition struct {
	Key           int64
	ID            string
	Name          string
	Version       int32
	VersionTag    string
	ResourceName  string
	ResourceKey   int64 // resource that holds the XML
	DeploymentKey int64
	TenantID      string
	State         string // ACTIVE, DRAINING or DELETED
	StartFormID   string // empty: no start form
	Latest        bool
	DeployedAt    int64
}

// Kind implements Record.
func (*ProcessDefinition) Kind() Kind { return KindProcessDefinition }

// RecordKey implements Record.
func (r *ProcessDefinition) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *ProcessDefinition) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.ID)
	c.String(&r.Name)
	c.Int32(&r.Version)
	c.String(&r.VersionTag)
	c.String(&r.ResourceName)
	c.Int64(&r.ResourceKey)
	c.Int64(&r.DeploymentKey)
	c.String(&r.TenantID)
	c.String(&r.State)
	c.String(&r.StartFormID)
	c.Bool(&r.Latest)
	c.Int64(&r.DeployedAt)
}

// Resource is a deployed file. Definitions and forms refer to it for their source. The API exposes only generic files
// as resources.
type Resource struct {
	Key           int64
	ID            string
	Name          string // file name
	Type          string // bpmn, dmn, form or generic
	Version       int32
	VersionTag    string
	DeploymentKey int64
	TenantID      string
	Content       []byte
	Deleted       bool
}

// Kind implements Record.
func (*Resource) Kind() Kind { return KindResource }

// RecordKey implements Record.
func (r *Resource) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *Resource) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.ID)
	c.String(&r.Name)
	c.String(&r.Type)
	c.Int32(&r.Version)
	c.String(&r.VersionTag)
	c.Int64(&r.DeploymentKey)
	c.String(&r.TenantID)
	c.Bytes(&r.Content)
	c.Bool(&r.Deleted)
}

// Form is one version of a form; its schema is JSON text.
type Form struct {
	Key           int64
	ID            string
	Version       int32
	VersionTag    string
	ResourceName  string
	ResourceKey   int64
	DeploymentKey int64
	TenantID      string
	Schema        string
	Deleted       bool
}

// Kind implements Record.
func (*Form) Kind() Kind { return KindForm }

// RecordKey implements Record.
func (r *Form) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *Form) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.ID)
	c.Int32(&r.Version)
	c.String(&r.VersionTag)
	c.String(&r.ResourceName)
	c.Int64(&r.ResourceKey)
	c.Int64(&r.DeploymentKey)
	c.String(&r.TenantID)
	c.String(&r.Schema)
	c.Bool(&r.Deleted)
}

// DecisionRequirements is one version of a DMN file's requirements graph.
type DecisionRequirements struct {
	Key           int64
	ID            string
	Name          string
	Version       int32
	ResourceName  string
	ResourceKey   int64
	DeploymentKey int64
	TenantID      string
	Deleted       bool
}

// Kind implements Record.
func (*DecisionRequirements) Kind() Kind { return KindDecisionRequirements }

// RecordKey implements Record.
func (r *DecisionRequirements) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *DecisionRequirements) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.ID)
	c.String(&r.Name)
	c.Int32(&r.Version)
	c.String(&r.ResourceName)
	c.Int64(&r.ResourceKey)
	c.Int64(&r.DeploymentKey)
	c.String(&r.TenantID)
	c.Bool(&r.Deleted)
}

// DecisionDefinition is one version of a decision.
type DecisionDefinition struct {
	Key                 int64
	ID                  string
	Name                string
	Version             int32
	VersionTag          string
	RequirementsKey     int64
	RequirementsID      string
	RequirementsName    string
	RequirementsVersion int32
	DeploymentKey       int64
	TenantID            string
	Latest              bool
	Deleted             bool
}

// Kind implements Record.
func (*DecisionDefinition) Kind() Kind { return KindDecisionDefinition }

// RecordKey implements Record.
func (r *DecisionDefinition) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *DecisionDefinition) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.ID)
	c.String(&r.Name)
	c.Int32(&r.Version)
	c.String(&r.VersionTag)
	c.Int64(&r.RequirementsKey)
	c.String(&r.RequirementsID)
	c.String(&r.RequirementsName)
	c.Int32(&r.RequirementsVersion)
	c.Int64(&r.DeploymentKey)
	c.String(&r.TenantID)
	c.Bool(&r.Latest)
	c.Bool(&r.Deleted)
}

// DecisionInstance is the evaluation of one decision. A decision and its required decisions share EvaluationKey.
// EvaluationInstanceKey is EvaluationKey, "-" and a 1-based index.
type DecisionInstance struct {
	Key                   int64 // key of this record
	EvaluationKey         int64
	EvaluationInstanceKey string
	EvaluatedAt           int64
	Failure               string // empty on success
	FailedDecisionID      string
	State                 string // EVALUATED or FAILED
	DefinitionKey         int64
	DefinitionID          string
	DefinitionName        string
	DefinitionVersion     int32
	DefinitionType        string // DECISION_TABLE, LITERAL_EXPRESSION or UNKNOWN
	RootDefinitionKey     int64  // key of the requested decision
	RequirementsKey       int64
	RequirementsID        string
	ProcessDefinitionKey  int64
	ProcessInstanceKey    int64
	RootProcessInstance   int64
	ElementInstanceKey    int64
	TenantID              string
	Result                string // JSON
	Inputs                []DecisionInput
	Rules                 []DecisionRule
	BusinessID            string // of the process instance when this entity was created
}

// DecisionInput is one evaluated input; Value is JSON.
type DecisionInput struct{ ID, Name, Value string }

// DecisionRule is one matched rule with its outputs; Index counts from 1.
type DecisionRule struct {
	ID      string
	Index   int32
	Outputs []DecisionInput
}

// Kind implements Record.
func (*DecisionInstance) Kind() Kind { return KindDecisionInstance }

// RecordKey implements Record.
func (r *DecisionInstance) RecordKey() int64 { return r.Key }

func (i *DecisionInput) fields(c *codec.Codec) {
	c.String(&i.ID)
	c.String(&i.Name)
	c.String(&i.Value)
}

func (u *DecisionRule) fields(c *codec.Codec) {
	c.String(&u.ID)
	c.Int32(&u.Index)
	codec.Slice(c, &u.Outputs, func(c *codec.Codec, o *DecisionInput) { o.fields(c) })
}

// Fields implements codec.Fields.
func (r *DecisionInstance) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.Int64(&r.EvaluationKey)
	c.String(&r.EvaluationInstanceKey)
	c.Int64(&r.EvaluatedAt)
	c.String(&r.Failure)
	c.String(&r.FailedDecisionID)
	c.String(&r.State)
	c.Int64(&r.DefinitionKey)
	c.String(&r.DefinitionID)
	c.String(&r.DefinitionName)
	c.Int32(&r.DefinitionVersion)
	c.String(&r.DefinitionType)
	c.Int64(&r.RootDefinitionKey)
	c.Int64(&r.RequirementsKey)
	c.String(&r.RequirementsID)
	c.Int64(&r.ProcessDefinitionKey)
	c.Int64(&r.ProcessInstanceKey)
	c.Int64(&r.RootProcessInstance)
	c.Int64(&r.ElementInstanceKey)
	c.String(&r.TenantID)
	c.String(&r.Result)
	codec.Slice(c, &r.Inputs, func(c *codec.Codec, i *DecisionInput) { i.fields(c) })
	codec.Slice(c, &r.Rules, func(c *codec.Codec, u *DecisionRule) { u.fields(c) })
	c.String(&r.BusinessID)
}

// Deletion removes an entity from the read model.
type Deletion struct {
	Of      Kind
	Key     int64
	Rewrite bool // delete only the row; a record in the same batch recreates it with new immutable fields
}

// Kind implements Record.
func (*Deletion) Kind() Kind { return KindDeletion }

// RecordKey implements Record.
func (r *Deletion) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *Deletion) Fields(c *codec.Codec) {
	c.Byte((*byte)(&r.Of))
	c.Int64(&r.Key)
	c.Bool(&r.Rewrite)
}
