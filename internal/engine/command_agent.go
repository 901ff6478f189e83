package engine

import (
	"cmp"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Bounds of one agent instance. Its pending items are committed, and its item ids deleted, in a single step.
const (
	maxAgentItems        = 50_000
	maxAgentElements     = 10_000
	maxAgentPendingBytes = 32 << 20
)

// AgentReport is what a worker sends about an agent while it works on the agent's job.
type AgentReport struct {
	ElementInstance int64
	Job             int64
	LeaseToken      string
	History         []record.AgentHistoryItem // with ID, LoopIteration, Role, ProducedAt and Body
}

// AgentReported is the response to CreateAgent and UpdateAgent.
type AgentReported struct {
	Key   int64
	Items []ReportedItem // in the order of the report
}

// ReportedItem is the outcome for one history item of a report.
type ReportedItem struct {
	ID          string
	Key         int64
	IsDuplicate bool // Key is that of an earlier item
}

// CreateAgent creates the agent instance of an element instance.
type CreateAgent struct{ AgentReport }

// Execute implements Command.
func (c *CreateAgent) Execute(tx *Tx, _ Call) (any, *Rejection) {
	n, j, r := c.findJob(tx)
	if r != nil {
		return nil, r
	}
	definition := n.Model.Definition.AgentKey(n.Element.ID)
	if definition == 0 {
		return nil, Reject(InvalidArgument, "Element '%s' is not an agent. Add a zeebe:agentDefinition to it.", n.Element.ID)
	}
	if j.LeaseToken != c.LeaseToken {
		return nil, Reject(NotFound, "Job %d has no such lease. Send the jobLeaseToken of its latest activation.", j.Key)
	}
	if key := tx.State.Agents.KeyOfElement(j.ProcessInstance, j.ElementInstance); key != 0 {
		return nil, Reject(AlreadyExists, "Element instance %d already has the agent instance %d. Update that one.",
			j.ElementInstance, key)
	}
	a := &record.AgentInstance{
		AgentDefinition: definition,
		Definition:      definitionOf(n.Model),
		ElementID:       n.Element.ID,
		ProcessInstance: j.ProcessInstance,
		RootInstance:    j.RootInstance,
		TenantID:        j.TenantID,
		Status:          "INITIALIZING",
		CreatedAt:       tx.now,
	}
	a.Configuration, r = c.initialConfiguration()
	if r = cmp.Or(r, c.reserveHistory(tx, a, j)); r != nil {
		return nil, r
	}
	a.Key = tx.NewKey()
	p := tx.Instances.Process(j.ProcessInstance)
	p.HasAgents = true
	tx.Instances.PutProcess(p)
	return c.apply(tx, a, j), nil
}

// initialConfiguration validates the first history of an agent and merges its configuration items.
func (c *CreateAgent) initialConfiguration() (merged record.AgentConfiguration, r *Rejection) {
	for i := range c.History {
		item := &c.History[i]
		if item.Role != roleConfiguration && item.Role != "USER" {
			return merged, Reject(InvalidArgument, "A new agent instance can have only CONFIGURATION and USER items, "+
				"but '%s' has the role %s. Send it in an update.", item.ID, item.Role)
		}
		if item.Body.Usage != (record.AgentUsage{}) {
			return merged, Reject(InvalidArgument,
				"A new agent instance cannot have token counts, but '%s' has some. Send them in an update.", item.ID)
		}
		if item.Role == roleConfiguration {
			merged.Apply(&item.Body.Configuration)
		}
	}
	if merged.Model == "" || merged.Provider == "" || len(merged.SystemPrompt) == 0 {
		return merged, Reject(InvalidArgument,
			"The history of a new agent instance needs a CONFIGURATION item with model, provider and systemPrompt.")
	}
	return merged, nil
}

// UpdateAgent sets the status of an agent instance and extends its history. A stale lease is accepted, so that the
// usage of every attempt is counted.
type UpdateAgent struct {
	AgentReport
	Key    int64
	Status string // empty keeps the status
}

// Execute implements Command.
func (c *UpdateAgent) Execute(tx *Tx, _ Call) (any, *Rejection) {
	a := tx.State.Agents.Get(c.Key)
	if a == nil {
		return nil, Reject(NotFound, "Agent instance %d does not exist, or its process instance has ended.", c.Key)
	}
	if i := tx.Instances.Get(c.ElementInstance); i == nil || i.Process != a.ProcessInstance {
		return nil, Reject(NotFound, "Process instance %d has no active element instance %d.",
			a.ProcessInstance, c.ElementInstance)
	}
	_, j, r := c.findJob(tx)
	if r != nil {
		return nil, r
	}
	if r := cmp.Or(checkAgentReporter(tx, a, j), c.reserveHistory(tx, a, j)); r != nil {
		return nil, r
	}
	a.Status = cmp.Or(c.Status, a.Status)
	return c.apply(tx, a, j), nil
}

// checkAgentReporter rejects a report from j unless its element instance owns a or can take it over.
func checkAgentReporter(tx *Tx, a *record.AgentInstance, j *record.Job) *Rejection {
	if j.ElementInstance == a.LastElementInstance {
		return nil
	}
	if j.ElementID != a.ElementID {
		return Reject(InvalidArgument, "Agent instance %d belongs to element '%s', but the report is from '%s'.",
			a.Key, a.ElementID, j.ElementID)
	}
	if len(a.ElementInstances) >= maxAgentElements {
		return Reject(InvalidArgument, "Agent instance %d has reached the limit of %d element instances. "+
			"Continue with a new agent instance.", a.Key, maxAgentElements)
	}
	if other := tx.State.Agents.KeyOfElement(j.ProcessInstance, j.ElementInstance); other != 0 && other != a.Key {
		return Reject(InvalidState, "Element instance %d has its own agent instance %d. Update that one.",
			j.ElementInstance, other)
	}
	if last := tx.Instances.Get(a.LastElementInstance); last != nil && last.Job != 0 {
		return Reject(InvalidState, "Agent instance %d is in use by element instance %d. Wait until its job %d has ended.",
			a.Key, last.Key, last.Job)
	}
	return nil
}

// findJob returns the element instance and the leased job that the report names.
func (c *AgentReport) findJob(tx *Tx) (*Node, *record.Job, *Rejection) {
	n, r := tx.Instances.ForCommand(c.ElementInstance)
	if r != nil {
		return nil, nil, r
	}
	if n == nil {
		return nil, nil, Reject(NotFound, "Element instance %d does not exist or has ended.", c.ElementInstance)
	}
	j := tx.State.Job(c.Job)
	if j == nil || j.ElementInstance != c.ElementInstance {
		return nil, nil, Reject(NotFound, "Element instance %d has no open job %d.", c.ElementInstance, c.Job)
	}
	if j.LeaseToken == "" {
		return nil, nil, Reject(NotFound, "Job %d has no lease. Activate the jobs of agents with withLease.", j.Key)
	}
	return n, j, nil
}

// reserveHistory adds the number and size of the report's new items to a, unless they exceed its bounds.
func (c *AgentReport) reserveHistory(tx *Tx, a *record.AgentInstance, j *record.Job) *Rejection {
	items, size, seen := a.Items, a.PendingBytes, map[string]bool{}
	for i := range c.History {
		item := &c.History[i]
		if !seen[item.ID] && !c.isDuplicate(tx.State.Agents.ItemByID(a.Key, item.ID), j) {
			items, size, seen[item.ID] = items+1, size+int64(len(codec.Encode(item))), true
		}
	}
	if items > maxAgentItems {
		return Reject(InvalidArgument, "An agent instance can have %d history items, but this report would make it %d. "+
			"Continue with a new agent instance.", maxAgentItems, items)
	}
	if size > maxAgentPendingBytes {
		return Reject(InvalidArgument, "A job can report %d bytes of history, but this report would make it %d. "+
			"Store large content as documents.", maxAgentPendingBytes, size)
	}
	a.Items, a.PendingBytes = items, size
	return nil
}

// isDuplicate reports whether earlier, which may be nil, makes another item with its id a duplicate.
func (c *AgentReport) isDuplicate(earlier *state.AgentItemRef, j *record.Job) bool {
	return earlier != nil && (earlier.Committed ||
		earlier.Job == j.Key && (earlier.LeaseToken == c.LeaseToken || earlier.LeaseToken == j.LeaseToken))
}

// apply adds the validated report of job j to a and saves it.
func (c *AgentReport) apply(tx *Tx, a *record.AgentInstance, j *record.Job) *AgentReported {
	a.LastElementInstance = j.ElementInstance
	if !slices.Contains(a.ElementInstances, j.ElementInstance) {
		a.ElementInstances = append(a.ElementInstances, j.ElementInstance)
	}
	out := &AgentReported{Key: a.Key}
	for _, item := range c.History {
		out.Items = append(out.Items, c.addItem(tx, a, j, &item))
	}
	tx.Agents.save(a)
	return out
}

// addItem stores a pending item unless it is a duplicate. An id that was reported only by an earlier attempt is stored
// again so that it can be committed, but its usage is counted once.
func (c *AgentReport) addItem(
	tx *Tx, a *record.AgentInstance, j *record.Job, item *record.AgentHistoryItem,
) ReportedItem {
	switch earlier := tx.State.Agents.ItemByID(a.Key, item.ID); {
	case earlier == nil:
		a.Usage.Add(item.Body.Usage)
	case c.isDuplicate(earlier, j):
		return ReportedItem{ID: item.ID, Key: earlier.Key, IsDuplicate: true}
	}
	item.Key, item.AgentInstance, item.CommitStatus = tx.NewKey(), a.Key, "PENDING"
	item.ProcessInstance, item.DefinitionID, item.TenantID = a.ProcessInstance, a.Definition.ID, a.TenantID
	item.ElementInstance, item.Job, item.LeaseToken = j.ElementInstance, j.Key, c.LeaseToken
	tx.State.Agents.PutPending(item)
	tx.State.Agents.IndexItem(item, false)
	tx.Emit(item)
	return ReportedItem{ID: item.ID, Key: item.Key}
}
