package engine

import "github.com/tutti-io/tutti/internal/engine/record"

// Incidents raises and clears incidents. An element instance has at most one.
type Incidents struct{ tx *Tx }

// Failure is the reason why an element instance cannot continue. It becomes an incident.
type Failure struct {
	Type    string
	Message string
	Job     int64
}

// Raise creates an incident on n, which stays in its stage until the incident is resolved.
func (ins *Incidents) Raise(n *Node, f *Failure) {
	if n.Instance.Incident != 0 {
		ins.Clear(n)
	}
	i := &record.Incident{
		Key:             ins.tx.NewKey(),
		DefinitionKey:   n.Model.Definition.Key,
		DefinitionID:    n.Model.Definition.ID,
		ProcessInstance: n.Instance.Process,
		RootInstance:    n.Instance.Root,
		ElementInstance: n.Instance.Key,
		ElementID:       n.Element.ID,
		JobKey:          f.Job,
		ErrorType:       f.Type,
		Message:         TruncateMessage(f.Message),
		State:           StateActive,
		CreatedAt:       ins.tx.now,
		TenantID:        n.Model.Definition.TenantID,
	}
	n.Instance.Incident = i.Key
	ins.tx.Instances.MarkDirty(n.Instance)
	ins.tx.State.PutIncident(i)
	ins.tx.Emit(i)
	ins.tx.Records.AddEvent(record.Created)
	ins.tx.out.Counts.Incidents[0]++
	ins.adjustCount(n, +1)
}

// Clear marks the incident of n, if any, as resolved without retrying anything.
func (ins *Incidents) Clear(n *Node) {
	if n.Instance.Incident == 0 {
		return
	}
	i := ins.tx.State.Incident(n.Instance.Incident)
	i.State, i.ResolvedAt = stateResolved, ins.tx.now
	ins.tx.State.DeleteIncident(i.Key)
	ins.tx.Emit(i)
	ins.tx.Records.AddEvent(record.Resolved)
	ins.tx.out.Counts.Incidents[1]++
	n.Instance.Incident = 0
	ins.tx.Instances.MarkDirty(n.Instance)
	ins.adjustCount(n, -1)
}

// adjustCount changes the incident count of n and of all scopes and call activities above it.
func (ins *Incidents) adjustCount(n *Node, delta int32) {
	for origin := n; n != nil; {
		hadIncident := n.Instance.Incidents > 0
		n.Instance.Incidents += delta
		ins.tx.Instances.MarkDirty(n.Instance)
		ins.tx.Records.EmitInstance(n, StateActive)
		if n == origin || hadIncident != (n.Instance.Incidents > 0) {
			ins.tx.Records.AddEvent(record.Updated)
		}
		up := n.Instance.Scope
		if up == 0 {
			up = ins.tx.Instances.Process(n.Instance.Key).ParentElement
		}
		n = ins.tx.Instances.Node(up)
	}
}

// ResolveIncident resolves an incident and retries the failed stage or job.
type ResolveIncident struct {
	Key        int64
	GrantRetry bool // a job without retries gets one, instead of causing a rejection
}

// Execute implements Command.
func (c *ResolveIncident) Execute(tx *Tx, _ Call) (any, *Rejection) {
	i := tx.State.Incident(c.Key)
	if i == nil {
		return nil, Reject(NotFound, "No incident with key %d is active: it does not exist or is already resolved.", c.Key)
	}
	n, r := tx.Instances.ForCommand(i.ElementInstance)
	if r != nil {
		return nil, r
	}
	if n == nil {
		return nil, Reject(NotFound, "The element of incident %d has ended.", c.Key)
	}
	if r := tx.Incidents.ensureRetries(i, c.GrantRetry); r != nil {
		return nil, r
	}
	tx.Incidents.Clear(n)
	if i.JobKey != 0 {
		tx.Jobs.retry(tx.State.Job(i.JobKey))
		return nil, nil
	}
	n.Instance.StaleInputs = tx.Lifecycle.activatingElement(n) != nil
	tx.Instances.MarkDirty(n.Instance)
	tx.Schedule(n.Instance.Root, continuationOf(n))
	if n.Instance.UserTask != 0 { // the incident may belong to a task listener
		tx.Schedule(n.Instance.Root, Step{Op: OpTask, Key: n.Instance.Key})
	}
	return nil, nil
}

// ensureRetries checks that the job of i, if any, has retries left. Otherwise it grants one or rejects the resolution.
func (ins *Incidents) ensureRetries(i *record.Incident, grant bool) *Rejection {
	if i.JobKey == 0 {
		return nil
	}
	switch j := ins.tx.State.Job(i.JobKey); {
	case j == nil || j.Retries > 0:
	case grant:
		j.Retries = 1
		ins.tx.State.PutJob(j)
	default:
		return Reject(InvalidState, "Incident %d cannot be resolved: its job %d has no retries left. "+
			"Give the job retries (PATCH /v2/jobs/%d) and resolve the incident again.", i.Key, j.Key, j.Key)
	}
	return nil
}
