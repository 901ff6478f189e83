package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

func (qh queryHandlers) registerWaitStates(h *contract.Handlers) {
	h.SearchElementInstanceWaitStates = func(
		ctx context.Context, in *contract.SearchElementInstanceWaitStatesInput,
	) (*contract.ElementInstanceWaitStateQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).WaitStates, toWaitState)
		return &contract.ElementInstanceWaitStateQueryResult{Page: page, Items: items}, err
	}
	h.GetProcessInstanceWaitStateStatistics = func(
		ctx context.Context, in *contract.GetProcessInstanceWaitStateStatisticsInput,
	) (*contract.ProcessInstanceWaitStateStatisticsQueryResult, error) {
		return getByKey(ctx, qh.api, nounProcessInstance, in.ProcessInstanceKey,
			func(ctx context.Context, key int64) ([]search.WaitCount, error) {
				counts, err := qh.api.view(ctx).InstanceWaitStates(ctx, key)
				return counts, ignoreNotFound(err)
			}, toWaitCounts)
	}
}

func toWaitCounts(counts []search.WaitCount) *contract.ProcessInstanceWaitStateStatisticsQueryResult {
	items := make([]contract.ProcessInstanceWaitStateStatisticsResult, len(counts))
	for i, c := range counts {
		items[i].ElementID, items[i].WaitingCount = c.ElementID, c.Waiting
	}
	return &contract.ProcessInstanceWaitStateStatisticsQueryResult{Items: items}
}

func toWaitState(r *record.WaitState) contract.ElementInstanceWaitStateResult {
	return contract.ElementInstanceWaitStateResult{
		RootProcessInstanceKey: optionalKey[contract.ProcessInstanceKey](r.RootInstance),
		ProcessInstanceKey:     contract.ProcessInstanceKey(r.ProcessInstance),
		ElementInstanceKey:     contract.ElementInstanceKey(r.ElementInstance),
		ElementID:              r.ElementID,
		ElementType:            contract.WaitStateElementType(r.ElementType),
		TenantID:               r.TenantID,
		BPMNProcessID:          r.DefinitionID,
		Details:                contract.WaitStateDetails{Variant: toWaitDetails(r)},
	}
}

func toWaitDetails(r *record.WaitState) contract.Variant {
	switch r.Type {
	case record.WaitJob:
		job := &contract.JobWaitStateDetails{
			WaitStateType: r.Type, JobKey: contract.JobKey(r.Key), JobType: r.Subject,
			JobKind: contract.JobKind(r.JobKind), Retries: contract.Some(r.Retries),
		}
		if event := contract.JobListenerEventType(r.ListenerEvent); event != contract.JobListenerEventTypeUnspecified {
			job.ListenerEventType = contract.NonZero(event)
		}
		return job
	case record.WaitUserTask:
		return &contract.UserTaskWaitStateDetails{
			WaitStateType: r.Type, TaskKey: contract.UserTaskKey(r.Key), DueDate: optionalTime(r.DueAt),
		}
	case record.WaitMessage:
		return &contract.MessageWaitStateDetails{
			WaitStateType: r.Type, MessageName: r.Subject, CorrelationKey: contract.NonZero(r.CorrelationKey),
		}
	case record.WaitTimer: // an intermediate timer never repeats
		return &contract.TimerWaitStateDetails{
			WaitStateType: r.Type, DueDate: contract.NonZero(r.DueAt), Repetitions: contract.Some[int32](0),
		}
	case record.WaitSignal:
		return &contract.SignalWaitStateDetails{WaitStateType: r.Type, SignalName: r.Subject}
	}
	condition := &contract.ConditionWaitStateDetails{WaitStateType: r.Type, Expression: r.Subject}
	if r.OnCreate {
		condition.Events = append(condition.Events, "create")
	}
	if r.OnUpdate {
		condition.Events = append(condition.Events, "update")
	}
	return condition
}
