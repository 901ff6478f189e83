package search

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// ProcessDefinitions searches process definitions.
func (v *View) ProcessDefinitions(ctx context.Context, q Query) (Result[record.ProcessDefinition], error) {
	return find(ctx, v, processDefinitions, q, nil)
}

// ProcessDefinition returns a process definition, or ErrNotFound.
func (v *View) ProcessDefinition(ctx context.Context, key int64) (*record.ProcessDefinition, error) {
	return get(ctx, v, processDefinitions, key)
}

// ProcessInstances searches process instances.
func (v *View) ProcessInstances(ctx context.Context, q Query) (Result[record.ProcessInstance], error) {
	restrict, err := restrictByBusinessID(ctx, v, q)
	if err != nil {
		return Result[record.ProcessInstance]{}, err
	}
	return find(ctx, v, processInstances, q, restrict)
}

// ProcessInstance returns a process instance, or ErrNotFound.
func (v *View) ProcessInstance(ctx context.Context, key int64) (*record.ProcessInstance, error) {
	return get(ctx, v, processInstances, key)
}

// ElementInstances searches element instances.
func (v *View) ElementInstances(ctx context.Context, q Query) (Result[record.ElementInstance], error) {
	return find(ctx, v, elementInstances, q, nil)
}

// ElementInstance returns an element instance, or ErrNotFound.
func (v *View) ElementInstance(ctx context.Context, key int64) (*record.ElementInstance, error) {
	return get(ctx, v, elementInstances, key)
}

// Variables searches variables. Values have at most projection.ValueLimit+1 characters; pass them to TruncateValue.
func (v *View) Variables(ctx context.Context, q Query) (Result[record.Variable], error) {
	return find(ctx, v, variables, q, nil)
}

// Variable returns a variable with its full value, or ErrNotFound.
func (v *View) Variable(ctx context.Context, key int64) (*record.Variable, error) {
	return get(ctx, v, fullVariables, key)
}

// TruncateValue limits a value to projection.ValueLimit characters and reports whether it was longer.
func TruncateValue(value []byte) (shown string, cut bool) {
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

// Jobs searches jobs.
func (v *View) Jobs(ctx context.Context, q Query) (Result[record.Job], error) {
	return find(ctx, v, jobs, q, nil)
}

// Job returns a job, or ErrNotFound.
func (v *View) Job(ctx context.Context, key int64) (*record.Job, error) {
	return get(ctx, v, jobs, key)
}

// UserTasks searches user tasks.
func (v *View) UserTasks(ctx context.Context, q Query) (Result[record.UserTask], error) {
	return find(ctx, v, userTasks, q, nil)
}

// UserTask returns a user task, or ErrNotFound.
func (v *View) UserTask(ctx context.Context, key int64) (*record.UserTask, error) {
	return get(ctx, v, userTasks, key)
}

// Incidents searches incidents.
func (v *View) Incidents(ctx context.Context, q Query) (Result[record.Incident], error) {
	return find(ctx, v, incidents, q, nil)
}

// Incident returns an incident, or ErrNotFound.
func (v *View) Incident(ctx context.Context, key int64) (*record.Incident, error) {
	return get(ctx, v, incidents, key)
}

// MessageSubscriptions searches message subscriptions.
func (v *View) MessageSubscriptions(ctx context.Context, q Query) (Result[record.MessageSubscription], error) {
	return find(ctx, v, messageSubscriptions, q, nil)
}

// Correlations searches correlated message subscriptions.
func (v *View) Correlations(ctx context.Context, q Query) (Result[record.Correlation], error) {
	return find(ctx, v, correlations, q, nil)
}

// DecisionDefinitions searches the decision definitions that are not deleted.
func (v *View) DecisionDefinitions(ctx context.Context, q Query) (Result[record.DecisionDefinition], error) {
	return find(ctx, v, decisionDefinitions, q, nil)
}

// DecisionDefinition returns a decision definition, or ErrNotFound.
func (v *View) DecisionDefinition(ctx context.Context, key int64) (*record.DecisionDefinition, error) {
	return get(ctx, v, decisionDefinitions, key)
}

// DecisionRequirements searches the decision requirements definitions that are not deleted.
func (v *View) DecisionRequirements(ctx context.Context, q Query) (Result[record.DecisionRequirements], error) {
	return find(ctx, v, decisionRequirements, q, nil)
}

// DecisionRequirement returns a decision requirements definition, or ErrNotFound.
func (v *View) DecisionRequirement(ctx context.Context, key int64) (*record.DecisionRequirements, error) {
	return get(ctx, v, decisionRequirements, key)
}

// DecisionRequirementWithDeleted is like DecisionRequirement, but also finds one that was deleted without its history.
func (v *View) DecisionRequirementWithDeleted(ctx context.Context, key int64) (*record.DecisionRequirements, error) {
	return get(ctx, v, includeDeleted(decisionRequirements), key)
}

// DecisionDefinitionsWithDeleted is like DecisionDefinitions, but also finds those deleted without their history.
func (v *View) DecisionDefinitionsWithDeleted(ctx context.Context, q Query) (Result[record.DecisionDefinition], error) {
	return find(ctx, v, includeDeleted(decisionDefinitions), q, nil)
}

// DecisionInstances searches decision instances.
func (v *View) DecisionInstances(ctx context.Context, q Query) (Result[record.DecisionInstance], error) {
	return find(ctx, v, decisionInstances, q, nil)
}

// DecisionInstance returns the decision instance with a key such as 2251799813685249-1, or ErrNotFound.
func (v *View) DecisionInstance(ctx context.Context, evaluationInstanceKey string) (*record.DecisionInstance, error) {
	d, err := selectOne(ctx, v, decisionInstances.name, projection.DecisionInstances, " WHERE t.evaluation_instance = ?",
		evaluationInstanceKey)
	if err != nil {
		return nil, err
	}
	return d, v.access.authorize(ReadDecisionInstance, projection.DecisionInstances.Owner(d))
}
