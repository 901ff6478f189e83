package engine

import (
	"cmp"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Agents records what the workers of AI agents report. It calls no model and does not enforce an agent's limits.
//
// A history item is pending until its job ends, because a job can be activated more than once and only the attempt that
// completes it has an effect on the process.
type Agents struct{ tx *Tx }

const roleConfiguration = "CONFIGURATION"

// agentTypeNames maps the agent types of a model to those of the API.
var agentTypeNames = map[bpmn.AgentType]string{
	bpmn.AgentSubProcess: "AI_AGENT_SUB_PROCESS",
	bpmn.AgentTask:       "AI_AGENT_TASK",
	bpmn.AgentExternal:   "EXTERNAL_AGENT",
}

// NewDefinitions returns the agent definitions of a process version that is being deployed, with new keys.
func (as *Agents) NewDefinitions(m *Model) (definitions []record.AgentDefinition) {
	for _, el := range m.Process.Elements {
		if el.Agent != "" {
			definitions = append(definitions, record.AgentDefinition{
				Key:        as.tx.NewKey(),
				Type:       agentTypeNames[el.Agent],
				Name:       cmp.Or(el.Name, el.ID),
				ElementID:  el.ID,
				Definition: definitionOf(m),
				TenantID:   m.Definition.TenantID,
			})
		}
	}
	return definitions
}

func (as *Agents) save(a *record.AgentInstance) {
	a.UpdatedAt = as.tx.now
	as.tx.State.Agents.Put(a)
	as.tx.Emit(a)
}

// onJobEnded commits the pending items of the lease that completed j, and discards all its other pending items.
func (as *Agents) onJobEnded(j *record.Job) {
	if j.LeaseToken == "" || !as.tx.Instances.Process(j.ProcessInstance).HasAgents {
		return
	}
	items := as.tx.State.Agents.TakePending(j.Key)
	if len(items) == 0 {
		return
	}
	a := as.tx.State.Agents.Get(items[0].AgentInstance)
	for _, item := range items {
		item.CommitStatus = "DISCARDED"
		if j.State == jobCompleted && item.LeaseToken == j.LeaseToken {
			item.CommitStatus = "COMMITTED"
			as.tx.State.Agents.IndexItem(item, true)
			if item.Role == roleConfiguration {
				a.Configuration.Apply(&item.Body.Configuration)
			}
		}
		as.tx.Emit(item)
	}
	a.PendingBytes = 0
	as.save(a)
}

// completeAll completes the agent instances of a process instance that has ended.
func (as *Agents) completeAll(p *state.Process) {
	if !p.HasAgents {
		return
	}
	for _, a := range as.tx.State.Agents.OfProcess(p.Key) {
		as.tx.State.Agents.Delete(a)
		a.Status, a.UpdatedAt, a.CompletedAt = stateCompleted, as.tx.now, as.tx.now
		as.tx.Emit(a)
	}
}

// Migrate moves the agent instances of p to another process version. target returns the element that an element is
// mapped to, or nil. An agent keeps its agent definition if the new version has none for its element.
func (as *Agents) Migrate(p *state.Process, from, to *Model, target func(*bpmn.Element) *bpmn.Element) {
	if !p.HasAgents {
		return
	}
	mappedIDs := map[string]string{}
	for _, el := range from.Process.Elements {
		if mapped := target(el); mapped != nil {
			mappedIDs[el.ID] = mapped.ID
		}
	}
	for _, a := range as.tx.State.Agents.OfProcess(p.Key) {
		a.Definition, a.ElementID = definitionOf(to), cmp.Or(mappedIDs[a.ElementID], a.ElementID)
		a.AgentDefinition = cmp.Or(to.Definition.AgentKey(a.ElementID), a.AgentDefinition)
		as.save(a)
	}
}
