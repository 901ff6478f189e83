package engine

import (
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// The states of instances and incidents as the API spells them.
const (
	stateActive     = "ACTIVE"
	stateCompleted  = "COMPLETED"
	stateTerminated = "TERMINATED"
	stateResolved   = "RESOLVED"
)

// tell gives the read model an element instance, or the process instance when it is the root's.
func (b *Batch) tell(n *node, st string, flows ...*bpmn.Flow) {
	ended := int64(0)
	if st != stateActive {
		ended = b.now
	}
	if n.el.Scope == nil {
		b.tellProcess(n, b.process(n.inst.Key), st, ended)
		return
	}
	name := n.el.Name
	if name == "" {
		name = n.el.ID
	}
	b.emit(&record.ElementInstance{Key: n.inst.Key, DefinitionKey: n.m.def.Key, DefinitionID: n.m.def.ID,
		ProcessInstance: n.inst.Process, RootInstance: n.inst.Root, ScopeKey: n.inst.Scope, ElementID: n.el.ID,
		ElementName: name, Type: n.el.Type.String(), State: st, StartedAt: n.inst.StartedAt, EndedAt: ended,
		HasIncident: n.inst.Incidents > 0, IncidentKey: n.inst.Incident, TenantID: n.m.def.TenantID, Flows: idsOf(flows)})
}

func idsOf(flows []*bpmn.Flow) string {
	if len(flows) == 1 {
		return flows[0].ID
	}
	ids := make([]string, len(flows))
	for i, f := range flows {
		ids[i] = f.ID
	}
	return strings.Join(ids, " ")
}

func (b *Batch) tellProcess(n *node, p *state.Process, st string, ended int64) {
	b.emit(&record.ProcessInstance{Key: n.inst.Key, Definition: definitionOf(n.m), State: st,
		StartedAt: n.inst.StartedAt, EndedAt: ended, ParentKey: p.Parent, ParentElement: p.ParentElement,
		RootKey: n.inst.Root, HasIncident: n.inst.Incidents > 0, TenantID: p.Tenant, BusinessID: p.Business, Tags: p.Tags})
}

func definitionOf(m *model) record.Definition {
	return record.Definition{Key: m.def.Key, ID: m.def.ID, Name: m.def.Name, Version: m.def.Version, VersionTag: m.def.VersionTag}
}
