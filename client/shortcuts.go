package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"time"
)

// This file holds shortcuts for common operations. Their variables parameters accept the same values as [Vars]: a map,
// a struct, an [Object] or nil.

// Start starts an instance of the latest version of a process.
//
//	order, err := c.Start(ctx, "order", map[string]any{"orderId": "A-17"})
//
// It calls [Client.CreateProcessInstance]. API errors have the type [*CreateProcessInstanceError].
func (c *Client) Start(
	ctx context.Context, processID string, variables any, opts ...CallOption,
) (*CreateProcessInstanceResult, error) {
	return c.CreateProcessInstance(ctx, ProcessInstanceCreationInstructionByID{ProcessDefinitionID: processID,
		Variables: Vars(variables)}, opts...)
}

// StartAndWait starts an instance of the latest version of a process and returns its variables when it completes. The
// wait is bounded by ctx and the cluster's request timeout, so use it only for short processes.
//
// It calls [Client.CreateProcessInstance]. API errors have the type [*CreateProcessInstanceError].
func (c *Client) StartAndWait(
	ctx context.Context, processID string, variables any, opts ...CallOption,
) (*CreateProcessInstanceResult, error) {
	return c.CreateProcessInstance(ctx, ProcessInstanceCreationInstructionByID{
		ProcessDefinitionID: processID, Variables: Vars(variables), AwaitCompletion: true,
	}, opts...)
}

// Cancel terminates a process instance.
//
// It calls [Client.CancelProcessInstance]. API errors have the type [*CancelProcessInstanceError].
func (c *Client) Cancel(ctx context.Context, instance ProcessInstanceKey, opts ...CallOption) error {
	return c.CancelProcessInstance(ctx, instance, CancelProcessInstanceRequest{}, opts...)
}

// Suspend pauses a process instance until it is resumed. Its parent and children keep running.
//
// It calls [Client.SuspendProcessInstance]. API errors have the type [*SuspendProcessInstanceError].
func (c *Client) Suspend(ctx context.Context, instance ProcessInstanceKey, opts ...CallOption) error {
	return c.SuspendProcessInstance(ctx, instance, SuspendProcessInstanceRequest{}, opts...)
}

// Resume continues a suspended process instance.
//
// It calls [Client.ResumeProcessInstance]. API errors have the type [*ResumeProcessInstanceError].
func (c *Client) Resume(ctx context.Context, instance ProcessInstanceKey, opts ...CallOption) error {
	return c.ResumeProcessInstance(ctx, instance, ResumeProcessInstanceRequest{}, opts...)
}

// Variables returns the variables in the root scope of a process instance.
//
// It calls [Client.SearchVariables]. API errors have the type [*SearchVariablesError].
func (c *Client) Variables(ctx context.Context, instance ProcessInstanceKey, opts ...CallOption) (Object, error) {
	query := VariableSearchQuery{
		Filter: VariableFilter{ProcessInstanceKey: Eq(instance), ScopeKey: Eq(ScopeKey(instance))},
	}
	all := map[string]json.RawMessage{}
	for v, err := range c.AllVariables(ctx, query, append([]CallOption{FullValues()}, opts...)...) {
		if err != nil {
			return Object{}, err
		}
		all[v.Name] = json.RawMessage(v.Value)
	}
	return Vars(all), nil
}

// SetVariables sets variables of a process instance.
//
// It calls [Client.CreateElementInstanceVariables]. API errors have the type [*CreateElementInstanceVariablesError].
func (c *Client) SetVariables(
	ctx context.Context, instance ProcessInstanceKey, variables any, opts ...CallOption,
) error {
	return c.CreateElementInstanceVariables(ctx, ElementInstanceKey(instance),
		SetVariableRequest{Variables: Vars(variables)}, opts...)
}

// Publish publishes a message without buffering: it is discarded if no subscription matches. Use
// [Client.PublishMessage] to set a time to live, or [Client.Correlate] to get an error instead.
//
// API errors have the type [*PublishMessageError].
func (c *Client) Publish(ctx context.Context, message, correlationKey string, variables any, opts ...CallOption) error {
	_, err := c.PublishMessage(ctx, MessagePublicationRequest{
		Name:           message,
		CorrelationKey: correlationKey,
		Variables:      Vars(variables),
	}, opts...)
	return err
}

// Correlate correlates a message and returns the instance that received it. The error matches [ErrNotFound] if no
// subscription matches.
//
// It calls [Client.CorrelateMessage]. API errors have the type [*CorrelateMessageError].
func (c *Client) Correlate(
	ctx context.Context, message, correlationKey string, variables any, opts ...CallOption,
) (*MessageCorrelationResult, error) {
	return c.CorrelateMessage(ctx, MessageCorrelationRequest{
		Name:           message,
		CorrelationKey: correlationKey,
		Variables:      Vars(variables),
	}, opts...)
}

// OpenTasks iterates over all open user tasks that match filter:
//
//	for task, err := range c.OpenTasks(ctx, client.UserTaskFilter{CandidateGroup: client.Eq("sales")}) {
//
// It calls [Client.AllUserTasks] with the state [UserTaskCreated]. API errors have the type [*SearchUserTasksError].
func (c *Client) OpenTasks(
	ctx context.Context, filter UserTaskFilter, opts ...CallOption,
) iter.Seq2[UserTaskResult, error] {
	filter.State = Eq(UserTaskCreated)
	return c.AllUserTasks(ctx, UserTaskSearchQuery{Filter: filter}, opts...)
}

// OnlyOpen returns f limited to the jobs that a worker has yet to finish, including failed ones. It replaces State and
// EndTime. Unlike a list of states, it also works with servers before 8.10.
func (f JobFilter) OnlyOpen() JobFilter {
	f.State, f.EndTime = NotEq(JobErrorThrown), Missing[time.Time]()
	return f
}

// Assign assigns a user task to user, replacing any current assignee.
//
// It calls [Client.AssignUserTask]. API errors have the type [*AssignUserTaskError].
func (c *Client) Assign(ctx context.Context, task UserTaskKey, user string, opts ...CallOption) error {
	return c.AssignUserTask(ctx, task, UserTaskAssignmentRequest{Assignee: user}, opts...)
}

// CompleteTask completes a user task, and sets variables as its result.
//
// It calls [Client.CompleteUserTask]. API errors have the type [*CompleteUserTaskError].
func (c *Client) CompleteTask(ctx context.Context, task UserTaskKey, variables any, opts ...CallOption) error {
	return c.CompleteUserTask(ctx, task, UserTaskCompletionRequest{Variables: Vars(variables)}, opts...)
}

// Evaluate evaluates the latest version of a decision and returns its output.
//
// It calls [Client.EvaluateDecision]. API errors have the type [*EvaluateDecisionError].
func (c *Client) Evaluate(ctx context.Context, decisionID string, variables any, opts ...CallOption) (Value, error) {
	result, err := c.EvaluateDecision(ctx, DecisionEvaluationByID{
		DecisionDefinitionID: decisionID,
		Variables:            Vars(variables),
	}, opts...)
	if err != nil {
		return Value{}, err
	}
	if why, failed := result.FailureMessage.Get(); failed && why != "" {
		return Value{}, fmt.Errorf("evaluate decision %s: %s failed: %s",
			decisionID, result.FailedDecisionDefinitionID.Or(decisionID), why)
	}
	return RawValue([]byte(result.Output)), nil
}

// Resolve resolves an incident. If the incident's job has no retries left, Resolve first grants it one.
//
// It calls [Client.ResolveIncident]. API errors have the type [*ResolveIncidentError].
func (c *Client) Resolve(ctx context.Context, incident IncidentKey, opts ...CallOption) error {
	err := c.ResolveIncident(ctx, incident, IncidentResolutionRequest{}, opts...)
	if !errors.Is(err, ErrConflict) {
		return err
	}
	found, unknown := c.GetIncident(ctx, incident, opts...)
	if unknown != nil {
		return err
	}
	job, ok := found.JobKey.Get()
	if !ok || c.UpdateJob(ctx, job, JobUpdateRequest{Changeset: JobChangeset{Retries: NotNull(1)}}, opts...) != nil {
		return err
	}
	return c.ResolveIncident(ctx, incident, IncidentResolutionRequest{}, opts...)
}
