package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// CreateInstance starts a process instance at its none start event or at the given elements. The response is a
// *Created.
type CreateInstance struct {
	DefinitionKey  int64 // if 0, ProcessID and Version select the definition
	ProcessID      string
	Version        int32  // -1 for the latest
	VersionTag     string // if set, selects the latest version with this tag
	Variables      []byte
	Tenant         string
	Start          []string // ids of the elements to start at
	TerminateAfter []string // ids of the elements after which the instance is terminated
	Await          bool     // respond only when the instance has completed
	Fetch          []string // variables to return with Await; empty for all
	Tags           []string
	BusinessID     string
}

// Execute implements Command.
func (c *CreateInstance) Execute(tx *Tx, call Call) (any, *Rejection) {
	model, r := c.findModel(tx)
	if r != nil {
		return nil, r
	}
	starts, r := c.resolveElements(model, c.Start, "start at")
	if r != nil {
		return nil, r
	}
	after, r := c.resolveElements(model, c.TerminateAfter, "terminate after")
	if r != nil {
		return nil, r
	}
	if len(starts) == 0 && model.Process.NoneStart == nil {
		return nil, Reject(InvalidState, "Process '%s' has no none start event, so it cannot be started by a command. "+
			"Start it by its message, timer or signal, or with start instructions.", model.Definition.ID)
	}
	if r := c.checkStartElements(tx, model, starts); r != nil {
		return nil, r
	}
	if r := checkBusinessIDIsFree(tx, model, c.BusinessID); r != nil {
		return nil, r
	}
	p := &state.Process{
		Tenant:     model.Definition.TenantID,
		ProcessID:  model.Definition.ID,
		BusinessID: c.BusinessID,
		Tags:       c.Tags,
		Creator:    creatorOf(tx, call),
	}
	if r := checkInstanceQuota(tx, p.Tenant, p.Creator); r != nil {
		return nil, r
	}
	for _, el := range after {
		p.TerminateAfter = append(p.TerminateAfter, int32(el.Index))
	}
	if c.Await {
		p.Request, p.Fetch = call.Request, c.Fetch
	}
	n := tx.Lifecycle.createInstance(model, p, 0)
	tx.Variables.SetLocals(n, c.Variables)
	if len(starts) == 0 {
		starts = append(starts, model.Process.NoneStart)
	}
	places := make([]state.Start, len(starts))
	for i, el := range starts {
		places[i].Element = int32(el.Index)
	}
	tx.Lifecycle.startProcess(n, places...)
	if c.Await {
		return DeferredReply{Partial: createdReply(n, p)}, nil
	}
	return createdReply(n, p), nil
}

func (c *CreateInstance) findModel(tx *Tx) (*Model, *Rejection) {
	tenant := TenantOrDefault(c.Tenant)
	var def *state.Definition
	switch {
	case c.VersionTag != "" && (c.DefinitionKey != 0 || c.Version > 0):
		return nil, Reject(InvalidArgument, "The field 'processDefinitionVersionTag' cannot be combined with a version or a "+
			"process definition key. Use it with 'processDefinitionId' alone.")
	case c.VersionTag != "":
		if def = tx.State.Deployments.DefinitionByTag(tenant, c.ProcessID, c.VersionTag); def == nil {
			return nil, Reject(NotFound, "No process with id '%s' and version tag '%s' is deployed.", c.ProcessID, c.VersionTag)
		}
	case c.DefinitionKey > 0:
		def = tx.State.Deployments.Definition(c.DefinitionKey)
		if def == nil || def.State != StateActive || c.Tenant != "" && def.TenantID != tenant {
			return nil, Reject(NotFound, "No process definition with key %d is deployed.", c.DefinitionKey)
		}
	case c.Version > 0:
		if def = tx.State.Deployments.DefinitionVersion(tenant, c.ProcessID, c.Version); def == nil {
			return nil, Reject(NotFound, "No process with id '%s' and version %d is deployed.", c.ProcessID, c.Version)
		}
	default:
		m := tx.Definitions.latest(tenant, c.ProcessID)
		if m == nil {
			return nil, Reject(NotFound, "No process with id '%s' is deployed.", c.ProcessID)
		}
		return m, nil
	}
	return tx.Definitions.Model(def.Key), nil
}

// resolveElements looks up the elements of a list of instructions. The last argument names the instruction in
// rejections.
func (c *CreateInstance) resolveElements(m *Model, ids []string, instruction string) ([]*bpmn.Element, *Rejection) {
	if r := CheckInstructionCount(len(ids)); r != nil {
		return nil, r
	}
	var out []*bpmn.Element
	for _, id := range ids {
		el := m.Process.ByID(id)
		if el == nil || el.Scope == nil {
			return nil, Reject(InvalidArgument, "Cannot %s element '%s': process '%s' has no element with that id.",
				instruction, id, m.Definition.ID)
		}
		out = append(out, el)
	}
	return out, nil
}

// checkStartElements rejects elements at which a process instance cannot start.
func (c *CreateInstance) checkStartElements(tx *Tx, m *Model, starts []*bpmn.Element) *Rejection {
	vars := initialVariables{c.Variables, ExpressionOrigin{m.Definition.TenantID, tx.LastKey() + 1, c.BusinessID}}
	for _, el := range starts {
		switch {
		case el.Type == bpmn.StartEvent || el.Type == bpmn.BoundaryEvent || el.Type == bpmn.AdHocInnerInstance:
			return Reject(InvalidArgument, "Process '%s' cannot be started at element '%s': starting at a %s is not supported. "+
				"Choose the element that follows it.", m.Definition.ID, el.ID, el.Type)
		case len(el.Incoming) > 0 && el.Incoming[0].Source.Type == bpmn.EventBasedGateway:
			return Reject(InvalidArgument, "Process '%s' cannot be started at element '%s': it follows an event-based gateway. "+
				"Choose the gateway.", m.Definition.ID, el.ID)
		}
		for s := el.Scope; s != nil; s = s.Scope {
			if s.Loop != nil {
				return Reject(InvalidArgument,
					"Process '%s' cannot be started at element '%s': it is inside the multi-instance element '%s'.",
					m.Definition.ID, el.ID, s.ID)
			}
			if _, f := tx.Subscriptions.EvaluateAllWith(s, vars, vars); f != nil {
				return Reject(InvalidArgument,
					"Process '%s' cannot be started at element '%s': its scope '%s' cannot subscribe to its events. %s",
					m.Definition.ID, el.ID, s.ID, f.Message)
			}
		}
	}
	return nil
}

// CancelInstance terminates a root process instance. A second cancellation skips canceling task listeners that block
// the first, but never the cancel listeners of a process.
type CancelInstance struct{ Key int64 }

// Execute implements Command.
func (c *CancelInstance) Execute(tx *Tx, _ Call) (any, *Rejection) {
	i := tx.Instances.Get(c.Key)
	if i == nil || i.Scope != 0 {
		return nil, rejectNoInstance(c.Key)
	}
	if p := tx.Instances.Process(c.Key); p.Parent != 0 {
		return nil, Reject(InvalidState,
			"Process instance %d was started by a call activity and cannot be canceled directly. "+
				"Cancel the root process instance %d instead.", c.Key, i.Root)
	}
	if i.Stage == state.Terminate && !tx.Scheduler.isStopped(i.Root) {
		if tx.Scheduler.hasQueuedSteps(i.Root) {
			return nil, Reject(InvalidState, "Process instance %d is already being canceled.", c.Key)
		}
		if process := findCancelListener(tx, i); process != 0 {
			return nil, Reject(InvalidState, "Process instance %d is already being canceled, and waits for a cancel "+
				"listener of process instance %d. Complete the listener's job, or resolve its incident.", c.Key, process)
		}
		i.Forced = true
	}
	tx.Scheduler.resumeStopped(i.Root)
	tx.Lifecycle.terminate(tx.Instances.nodeOrPlaceholder(i))
	return nil, nil
}

// SetVariables writes variables to the scope of an element instance or process instance.
type SetVariables struct {
	Scope     int64
	Variables []byte
	Local     bool
}

// Execute implements Command.
func (c *SetVariables) Execute(tx *Tx, call Call) (any, *Rejection) {
	n, r := tx.Instances.forCommandDuringSuspension(c.Scope)
	if r != nil {
		return nil, r
	}
	if n == nil {
		return nil, Reject(NotFound,
			"No element instance or process instance with key %d is active, so its variables cannot be set.", c.Scope)
	}
	t := tx.State.UserTask(n.Instance.UserTask)
	if n.Instance.UserTask == 0 || t == nil {
		tx.Variables.set(n, c.Variables, c.Local)
		return nil, nil
	}
	if r := tx.Suspensions.RejectIfSuspended(n.Instance.Process); r != nil {
		return nil, r
	}
	if t.State != taskCreated { // setting them is an update transition, with listeners
		return nil, rejectTaskState(t, "updated")
	}
	tr := &state.Transition{Target: t.UserTask, Variables: c.Variables, Local: c.Local, Request: call.Request}
	return tx.UserTasks.beginTransition(n, t, bpmn.TaskUpdating, tr), nil
}

// CheckInstructionCount rejects a command with more than maxInstructions instructions.
func CheckInstructionCount(n int) *Rejection {
	if n > maxInstructions {
		return Reject(InvalidArgument,
			"A command may have at most %d instructions, but this one has %d. Split it into several commands.",
			maxInstructions, n)
	}
	return nil
}
