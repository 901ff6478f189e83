package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// CreateInstance starts a process instance at its none start event, or at chosen elements.
type CreateInstance struct {
	DefinitionKey  int64  // or
	ProcessID      string // with
	Version        int32  // -1: the newest
	Variables      []byte
	Tenant         string
	Start          []string // elements to start at instead
	TerminateAfter []string // elements after which the instance ends
	Await          bool     // answer when the instance has completed
	Fetch          []string // variables of that answer; empty: all
	Tags           []string
	Business       string
}

func (c *CreateInstance) execute(b *Batch, call Call) (any, *Rejection) {
	model, r := c.find(b)
	if r != nil {
		return nil, r
	}
	starts, r := c.elements(model, c.Start, "start")
	if r != nil {
		return nil, r
	}
	after, r := c.elements(model, c.TerminateAfter, "terminate after")
	if r != nil {
		return nil, r
	}
	if len(starts) == 0 && model.process.NoneStart == nil {
		return nil, reject(InvalidState, "Process '%s' has no none start event, so it cannot be started by a command. "+
			"Start it by its message, timer or signal, or with start instructions.", model.def.ID)
	}
	if r := b.checkStarts(model, starts, c.Variables); r != nil {
		return nil, r
	}
	if c.Business != "" && b.e.opts.UniqueBusinessIDs {
		if other := b.tx.BusinessIDHolder(model.def.TenantID, model.def.ID, c.Business); other != 0 {
			return nil, reject(AlreadyExists, "Process '%s' has an active instance with the business id '%s' already: %d. Another one can start when that has ended.",
				model.def.ID, c.Business, other)
		}
	}
	p := &state.Process{Tenant: model.def.TenantID, ProcessID: model.def.ID, Business: c.Business, Tags: c.Tags}
	for _, el := range after {
		p.TerminateAfter = append(p.TerminateAfter, int32(el.Index))
	}
	if c.Await {
		p.Request, p.Fetch = call.Request, c.Fetch
	}
	n := b.createInstance(model, p, 0)
	b.setLocals(n, c.Variables)
	if len(starts) == 0 {
		starts = append(starts, model.process.NoneStart)
	}
	places := make([]state.Start, len(starts))
	for i, el := range starts {
		places[i].Element = int32(el.Index)
	}
	b.startProcess(n, places...)
	if c.Await {
		return deferredReply{about: createdReply(n, p)}, nil
	}
	return createdReply(n, p), nil
}

func (c *CreateInstance) find(b *Batch) (*model, *Rejection) {
	tenant := tenantOr(c.Tenant)
	var def *state.Definition
	switch {
	case c.DefinitionKey > 0:
		def = b.tx.Definition(c.DefinitionKey)
		if def == nil || def.State == stateDeleted || c.Tenant != "" && def.TenantID != tenant {
			return nil, reject(NotFound, "No process definition with key %d is deployed.", c.DefinitionKey)
		}
	case c.Version > 0:
		if def = b.tx.DefinitionVersion(tenant, c.ProcessID, c.Version); def == nil {
			return nil, reject(NotFound, "No process with id '%s' and version %d is deployed.", c.ProcessID, c.Version)
		}
	default:
		m := b.newest(tenant, c.ProcessID)
		if m == nil {
			return nil, reject(NotFound, "No process with id '%s' is deployed.", c.ProcessID)
		}
		return m, nil
	}
	return b.model(def.Key), nil
}

func (c *CreateInstance) elements(m *model, ids []string, what string) ([]*bpmn.Element, *Rejection) {
	if r := checkInstructions(len(ids)); r != nil {
		return nil, r
	}
	var out []*bpmn.Element
	for _, id := range ids {
		el := m.process.ByID(id)
		if el == nil || el.Scope == nil {
			return nil, reject(InvalidArgument, "An instruction says %s element '%s', but process '%s' has no element with that id.",
				what, id, m.def.ID)
		}
		out = append(out, el)
	}
	return out, nil
}

// checkStarts refuses elements that cannot be started at.
func (b *Batch) checkStarts(m *model, starts []*bpmn.Element, doc documentVariables) *Rejection {
	vars := ownedVariables{doc, m.def.TenantID}
	for _, el := range starts {
		switch {
		case el.Type == bpmn.StartEvent || el.Type == bpmn.BoundaryEvent || el.Type == bpmn.AdHocInnerInstance:
			return reject(InvalidArgument, "Process '%s' cannot be started at element '%s': starting at a %s is not supported. "+
				"Choose the element that follows it.", m.def.ID, el.ID, el.Type)
		case len(el.Incoming) > 0 && el.Incoming[0].Source.Type == bpmn.EventBasedGateway:
			return reject(InvalidArgument, "Process '%s' cannot be started at element '%s': it follows an event-based gateway. "+
				"Choose the gateway.", m.def.ID, el.ID)
		}
		for s := el.Scope; s != nil; s = s.Scope {
			if s.Loop != nil {
				return reject(InvalidArgument, "Process '%s' cannot be started at element '%s': it is inside the multi-instance element '%s'.",
					m.def.ID, el.ID, s.ID)
			}
			if _, f := b.evaluateCatchesIn(s, vars, vars); f != nil {
				return reject(InvalidArgument, "Process '%s' cannot be started at element '%s': its scope '%s' cannot wait for its events. %s",
					m.def.ID, el.ID, s.ID, f.Message)
			}
		}
	}
	return nil
}

// CancelInstance terminates a process instance with everything in it. Where canceling listeners hold that up, cancelling once more does not wait
// for them: nobody may ever answer.
type CancelInstance struct{ Key int64 }

func (c *CancelInstance) execute(b *Batch, _ Call) (any, *Rejection) {
	i := b.instance(c.Key)
	if i == nil || i.Scope != 0 {
		return nil, reject(NotFound, "No process instance with key %d is active: it does not exist or has ended.", c.Key)
	}
	if p := b.process(c.Key); p.Parent != 0 {
		return nil, reject(InvalidState, "Process instance %d was started by a call activity and cannot be cancelled alone. "+
			"Cancel the root process instance %d instead.", c.Key, i.Root)
	}
	if i.Stage == state.Terminate && !b.stopped(i.Root) {
		if b.queued(i.Root) {
			return nil, reject(InvalidState, "Process instance %d is being cancelled already.", c.Key)
		}
		i.Unasked = true
	}
	b.unstop(i.Root)
	b.terminate(b.remains(i))
	return nil, nil
}

// SetVariables writes variables to the scope of an element instance or process instance.
type SetVariables struct {
	Scope     int64
	Variables []byte
	Local     bool
}

func (c *SetVariables) execute(b *Batch, call Call) (any, *Rejection) {
	n, r := b.open(c.Scope)
	if r != nil {
		return nil, r
	}
	if n == nil {
		return nil, reject(NotFound, "No element instance or process instance with key %d is active, so its variables cannot be set.", c.Scope)
	}
	t := b.tx.UserTask(n.inst.UserTask)
	if n.inst.UserTask == 0 || t == nil {
		b.setVariables(n, c.Variables, c.Local)
		return nil, nil
	}
	if t.State != taskCreated { // the variables of a user task change with it, behind its listeners
		return nil, taskState(t, "updated")
	}
	tr := &state.Transition{Will: t.UserTask, Variables: c.Variables, Local: c.Local, Request: call.Request}
	tr.Will.Action = "" // of the one before
	return b.change(n, t, bpmn.TaskUpdating, tr), nil
}

func (b *Batch) setVariables(n *node, vars []byte, local bool) {
	if local {
		b.setLocals(n, vars)
	} else {
		b.propagate(n, vars)
	}
}
