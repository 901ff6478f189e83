package search

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// ProcessDefinitions searches them.
func (v *View) ProcessDefinitions(ctx context.Context, q Query) (Result[record.ProcessDefinition], error) {
	return find(ctx, v, processDefinitions, q, nil)
}

// ProcessDefinition by key, or ErrNotFound.
func (v *View) ProcessDefinition(ctx context.Context, key int64) (*record.ProcessDefinition, error) {
	return get(ctx, v, processDefinitions, key)
}

// ProcessInstances searches them.
func (v *View) ProcessInstances(ctx context.Context, q Query) (Result[record.ProcessInstance], error) {
	return find(ctx, v, processInstances, q, nil)
}

// ProcessInstance by key, or ErrNotFound.
func (v *View) ProcessInstance(ctx context.Context, key int64) (*record.ProcessInstance, error) {
	return get(ctx, v, processInstances, key)
}

// ElementInstances searches them.
func (v *View) ElementInstances(ctx context.Context, q Query) (Result[record.ElementInstance], error) {
	return find(ctx, v, elementInstances, q, nil)
}

// ElementInstance by key, or ErrNotFound.
func (v *View) ElementInstance(ctx context.Context, key int64) (*record.ElementInstance, error) {
	return get(ctx, v, elementInstances, key)
}

// Variables searches them. Values are at most projection.ValueLimit+1 characters long: what is longer than projection.ValueLimit was
// cut, and CutValue brings it to the length that is shown.
func (v *View) Variables(ctx context.Context, q Query) (Result[record.Variable], error) {
	return find(ctx, v, variables, q, nil)
}

// Variable by key with its whole value, or ErrNotFound.
func (v *View) Variable(ctx context.Context, key int64) (*record.Variable, error) {
	return get(ctx, v, wholeVariables, key)
}

// CutValue is what a search shows of a value, and whether that is less than all of it.
func CutValue(value []byte) (shown string, cut bool) {
	if len(value) <= projection.ValueLimit {
		return string(value), false
	}
	characters := 0
	for i := range string(value) {
		if characters == projection.ValueLimit {
			return string(value[:i]), true
		}
		characters++
	}
	return string(value), false
}

// Jobs searches them.
func (v *View) Jobs(ctx context.Context, q Query) (Result[record.Job], error) {
	return find(ctx, v, jobs, q, nil)
}

// Job by key, or ErrNotFound.
func (v *View) Job(ctx context.Context, key int64) (*record.Job, error) {
	return get(ctx, v, jobs, key)
}

// UserTasks searches them.
func (v *View) UserTasks(ctx context.Context, q Query) (Result[record.UserTask], error) {
	return find(ctx, v, userTasks, q, nil)
}

// UserTask by key, or ErrNotFound.
func (v *View) UserTask(ctx context.Context, key int64) (*record.UserTask, error) {
	return get(ctx, v, userTasks, key)
}

// Incidents searches them.
func (v *View) Incidents(ctx context.Context, q Query) (Result[record.Incident], error) {
	return find(ctx, v, incidents, q, nil)
}

// Incident by key, or ErrNotFound.
func (v *View) Incident(ctx context.Context, key int64) (*record.Incident, error) {
	return get(ctx, v, incidents, key)
}

// MessageSubscriptions searches them.
func (v *View) MessageSubscriptions(ctx context.Context, q Query) (Result[record.MessageSubscription], error) {
	return find(ctx, v, messageSubscriptions, q, nil)
}

// Correlations searches correlated message subscriptions.
func (v *View) Correlations(ctx context.Context, q Query) (Result[record.Correlation], error) {
	return find(ctx, v, correlations, q, nil)
}

// DecisionDefinitions searches those that are not deleted.
func (v *View) DecisionDefinitions(ctx context.Context, q Query) (Result[record.DecisionDefinition], error) {
	return find(ctx, v, decisionDefinitions, q, nil)
}

// DecisionDefinition by key, or ErrNotFound.
func (v *View) DecisionDefinition(ctx context.Context, key int64) (*record.DecisionDefinition, error) {
	return get(ctx, v, decisionDefinitions, key)
}

// DecisionRequirements searches those that are not deleted.
func (v *View) DecisionRequirements(ctx context.Context, q Query) (Result[record.DecisionRequirements], error) {
	return find(ctx, v, decisionRequirements, q, nil)
}

// DecisionRequirement is decision requirements by their key, or ErrNotFound.
func (v *View) DecisionRequirement(ctx context.Context, key int64) (*record.DecisionRequirements, error) {
	return get(ctx, v, decisionRequirements, key)
}

// DecisionInstances searches them.
func (v *View) DecisionInstances(ctx context.Context, q Query) (Result[record.DecisionInstance], error) {
	return find(ctx, v, decisionInstances, q, nil)
}

// DecisionInstance by its evaluation instance key (such as 2251799813685249-1), or ErrNotFound.
func (v *View) DecisionInstance(ctx context.Context, evaluationInstanceKey string) (*record.DecisionInstance, error) {
	d, err := one(ctx, v, decisionInstances.name, projection.DecisionInstances, " WHERE t.evaluation_instance = ?", evaluationInstanceKey)
	if err != nil {
		return nil, err
	}
	return d, v.access.admits(ReadDecisionInstance, projection.DecisionInstances.Belongs(d))
}
