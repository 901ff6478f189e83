package record

import "github.com/tutti-io/tutti/internal/storage/codec"

// UserTask is a task for a person. The engine's state stores the same struct.
type UserTask struct {
	Key               int64
	Name              string
	State             string // CREATING, CREATED, ASSIGNING, UPDATING, COMPLETING, COMPLETED, CANCELING, CANCELED, FAILED
	Assignee          string
	CandidateGroups   []string
	CandidateUsers    []string
	DueDate           string // ISO 8601 as given; empty: none
	FollowUpDate      string
	Priority          int32
	FormKey           int64
	ExternalForm      string
	Headers           []Header
	Action            string // set only in the target of a transition
	CreatedAt         int64
	CompletedAt       int64
	DefinitionKey     int64
	DefinitionID      string
	DefinitionVersion int32
	ProcessName       string
	ProcessInstance   int64
	RootInstance      int64
	ElementInstance   int64
	ElementID         string
	TenantID          string
	Tags              []string
	BusinessID        string // of the process instance when this entity was created
	AssignedAt        int64  // since when it has had an assignee without interruption; 0 if it has none
}

// Kind implements Record.
func (*UserTask) Kind() Kind { return KindUserTask }

// RecordKey implements Record.
func (r *UserTask) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *UserTask) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.Name)
	c.String(&r.State)
	c.String(&r.Assignee)
	c.Strings(&r.CandidateGroups)
	c.Strings(&r.CandidateUsers)
	c.String(&r.DueDate)
	c.String(&r.FollowUpDate)
	c.Int32(&r.Priority)
	c.Int64(&r.FormKey)
	c.String(&r.ExternalForm)
	headers(c, &r.Headers)
	c.String(&r.Action)
	c.Int64(&r.CreatedAt)
	c.Int64(&r.CompletedAt)
	c.Int64(&r.DefinitionKey)
	c.String(&r.DefinitionID)
	c.Int32(&r.DefinitionVersion)
	c.String(&r.ProcessName)
	c.Int64(&r.ProcessInstance)
	c.Int64(&r.RootInstance)
	c.Int64(&r.ElementInstance)
	c.String(&r.ElementID)
	c.String(&r.TenantID)
	c.Strings(&r.Tags)
	c.String(&r.BusinessID)
	c.Int64(&r.AssignedAt)
}
