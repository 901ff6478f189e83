package rest

import (
	"context"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

const nounUserTask = "user task"

func (qh queryHandlers) registerUserTasks(h *contract.Handlers) {
	h.SearchUserTasks = func(
		ctx context.Context, in *contract.SearchUserTasksInput,
	) (*contract.UserTaskSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).UserTasks, toUserTask)
		return &contract.UserTaskSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetUserTask = func(ctx context.Context, in *contract.GetUserTaskInput) (*contract.UserTaskResult, error) {
		return getByKey(ctx, qh.api, nounUserTask, in.UserTaskKey, qh.api.view(ctx).UserTask, returningPointer(toUserTask))
	}
	h.GetUserTaskForm = func(ctx context.Context, in *contract.GetUserTaskFormInput) (*contract.FormResult, error) {
		return getByKey(ctx, qh.api, nounUserTask, in.UserTaskKey, qh.api.view(ctx).UserTaskForm, toForm)
	}
	h.SearchUserTaskAuditLogs = qh.searchUserTaskAudits
	h.SearchUserTaskVariables = func(
		ctx context.Context, in *contract.SearchUserTaskVariablesInput,
	) (*contract.VariableSearchQueryResult, error) {
		return qh.taskVariables(ctx, in.UserTaskKey, in.TruncateValues, &in.Body, qh.api.view(ctx).UserTaskVariables)
	}
	h.SearchUserTaskEffectiveVariables = func(
		ctx context.Context, in *contract.SearchUserTaskEffectiveVariablesInput,
	) (*contract.VariableSearchQueryResult, error) {
		return qh.taskVariables(ctx, in.UserTaskKey, in.TruncateValues, &in.Body, qh.api.view(ctx).EffectiveVariables)
	}
}

func toUserTask(r *record.UserTask) contract.UserTaskResult {
	return contract.UserTaskResult{
		UserTaskKey:              contract.UserTaskKey(r.Key),
		Name:                     contract.NonZero(r.Name),
		State:                    contract.UserTaskState(r.State),
		Assignee:                 contract.NonZero(r.Assignee),
		CandidateGroups:          r.CandidateGroups,
		CandidateUsers:           r.CandidateUsers,
		CreationDate:             toTime(r.CreatedAt),
		CompletionDate:           optionalTime(r.CompletedAt),
		FollowUpDate:             optionalDate(r.FollowUpDate),
		DueDate:                  optionalDate(r.DueDate),
		Priority:                 r.Priority,
		FormKey:                  optionalKey[contract.FormKey](r.FormKey),
		ExternalFormReference:    contract.NonZero(r.ExternalForm),
		CustomHeaders:            customHeaders(r.Headers),
		ProcessDefinitionKey:     contract.ProcessDefinitionKey(r.DefinitionKey),
		ProcessDefinitionID:      r.DefinitionID,
		ProcessDefinitionVersion: r.DefinitionVersion,
		ProcessName:              contract.NonZero(r.ProcessName),
		ProcessInstanceKey:       contract.ProcessInstanceKey(r.ProcessInstance),
		RootProcessInstanceKey:   optionalKey[contract.ProcessInstanceKey](r.RootInstance),
		ElementID:                r.ElementID,
		ElementInstanceKey:       contract.ElementInstanceKey(r.ElementInstance),
		BusinessID:               contract.NonZero(r.BusinessID),
		TenantID:                 r.TenantID,
		Tags:                     r.Tags,
	}
}

// optionalDate parses a user task date with the precision that searches use. An empty string is absent.
func optionalDate(text string) contract.Opt[time.Time] {
	if text == "" {
		return contract.Opt[time.Time]{}
	}
	return optionalTime(projection.ParseMillis(text))
}

func customHeaders(list []record.Header) map[string]string {
	out := make(map[string]string, len(list))
	for _, h := range list {
		out[h.Name] = h.Value
	}
	return out
}
