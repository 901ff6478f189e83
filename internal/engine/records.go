package engine

import (
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Records builds the records of instances for the read model and tracks those that the transaction has emitted.
type Records struct {
	tx        *Tx
	index     map[recordID]int // position in Outcome.Records
	rewriting bool             // see Instances.BeginMigration

	last   record.Record  // most recently emitted
	events []record.Event // see AddEvent
}

type recordID struct {
	kind record.Kind
	key  int64
}

// States of instances and incidents as the API names them.
const (
	StateActive     = "ACTIVE"
	stateCompleted  = "COMPLETED"
	stateTerminated = "TERMINATED"
	stateResolved   = "RESOLVED"
)

// EmitInstance emits n as an element instance, or as a process instance if it is the process itself.
func (rs *Records) EmitInstance(n *Node, st string, flows ...*bpmn.Flow) {
	ended := int64(0)
	if st != StateActive {
		ended = rs.tx.now
	}
	if n.Element.Scope == nil {
		rs.emitProcessInstance(n, rs.tx.Instances.Process(n.Instance.Key), st, ended)
		return
	}
	name := n.Element.Name
	if name == "" {
		name = n.Element.ID
	}
	rs.tx.Emit(&record.ElementInstance{
		Key:             n.Instance.Key,
		DefinitionKey:   n.Model.Definition.Key,
		DefinitionID:    n.Model.Definition.ID,
		ProcessInstance: n.Instance.Process,
		RootInstance:    n.Instance.Root,
		ScopeKey:        n.Instance.Scope,
		ElementID:       n.Element.ID,
		ElementName:     name,
		Type:            n.Element.Type.String(),
		State:           st,
		StartedAt:       n.Instance.StartedAt,
		EndedAt:         ended,
		HasIncident:     n.Instance.Incidents > 0,
		IncidentKey:     n.Instance.Incident,
		TenantID:        n.Model.Definition.TenantID,
		Flows:           joinFlowIDs(flows),
	})
}

func joinFlowIDs(flows []*bpmn.Flow) string {
	if len(flows) == 1 {
		return flows[0].ID
	}
	ids := make([]string, len(flows))
	for i, f := range flows {
		ids[i] = f.ID
	}
	return strings.Join(ids, " ")
}

func (rs *Records) emitProcessInstance(n *Node, p *state.Process, st string, ended int64) {
	suspendedAt := int64(0)
	if s := rs.tx.Suspensions.get(p.Key); s != nil && s.IsSuspended {
		st, suspendedAt = StateSuspended, s.Since
	}
	rs.tx.Emit(&record.ProcessInstance{
		Key:           n.Instance.Key,
		Definition:    definitionOf(n.Model),
		State:         st,
		StartedAt:     n.Instance.StartedAt,
		EndedAt:       ended,
		SuspendedAt:   suspendedAt,
		ParentKey:     p.Parent,
		ParentElement: p.ParentElement,
		RootKey:       n.Instance.Root,
		HasIncident:   n.Instance.Incidents > 0,
		TenantID:      p.Tenant,
		BusinessID:    p.BusinessID,
		Tags:          p.Tags,
	})
}

func definitionOf(m *Model) record.Definition {
	return record.Definition{
		Key:        m.Definition.Key,
		ID:         m.Definition.ID,
		Name:       m.Definition.Name,
		Version:    m.Definition.Version,
		VersionTag: m.Definition.VersionTag,
	}
}

// EmitBatchOperation emits a copy of a batch operation.
func (rs *Records) EmitBatchOperation(o *state.BatchOperation) {
	snapshot := o.BatchOperation
	rs.tx.Emit(&snapshot)
}
