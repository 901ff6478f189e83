package search

import (
	"context"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

var (
	agentDefinitions = newEntity("agent definitions", projection.AgentDefinitions, byProcess(ReadProcessDefinition))
	agentInstances   = newEntity("agent instances", projection.AgentInstances, byProcess(ReadProcessInstance),
		keyLabelField("elementInstanceKeys", projection.LabelAgentElement))
	agentHistory = newEntity("agent history items", projection.AgentHistory, byProcess(ReadProcessInstance))
)

// keyLabelField returns the field for labels that hold keys as decimal strings.
func keyLabelField(name string, kind int) *field {
	label := labelField(name, kind)
	return &field{name: name, kind: kindKey, where: func(b *builder, c Condition) error {
		c.Values = slices.Clone(c.Values)
		for i, v := range c.Values {
			if c.Op != Exists {
				c.Values[i] = fmt.Sprint(v)
			}
		}
		return label.where(b, c)
	}}
}

// AgentDefinitions searches agent definitions.
func (v *View) AgentDefinitions(ctx context.Context, q Query) (Result[record.AgentDefinition], error) {
	return find(ctx, v, agentDefinitions, q, nil)
}

// AgentDefinition returns an agent definition, or ErrNotFound.
func (v *View) AgentDefinition(ctx context.Context, key int64) (*record.AgentDefinition, error) {
	return get(ctx, v, agentDefinitions, key)
}

// AgentInstances searches agent instances.
func (v *View) AgentInstances(ctx context.Context, q Query) (Result[record.AgentInstance], error) {
	return find(ctx, v, agentInstances, q, nil)
}

// AgentInstance returns an agent instance, or ErrNotFound.
func (v *View) AgentInstance(ctx context.Context, key int64) (*record.AgentInstance, error) {
	return get(ctx, v, agentInstances, key)
}

// AgentHistory searches the history of an agent instance, by default only its committed items. It returns ErrNotFound
// if the agent instance does not exist. Like finished element instances, items that were reported before a migration
// need permission on the source process.
func (v *View) AgentHistory(ctx context.Context, key int64, q Query) (Result[record.AgentHistoryItem], error) {
	agent, err := v.AgentInstance(ctx, key)
	if err != nil {
		return Result[record.AgentHistoryItem]{}, err
	}
	where := statement{"t.process_instance = ? AND t.agent = ?", []any{agent.ProcessInstance, key}}
	if !slices.ContainsFunc(q.Conditions, func(c Condition) bool { return c.Field == "commitStatus" }) {
		where.sql += " AND t.commit_status = 'COMMITTED'"
	}
	return find(ctx, v, agentHistory, q, &where)
}
