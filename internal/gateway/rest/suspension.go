package rest

import (
	"context"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// isRunning selects the process instances that have not ended.
var isRunning = search.Condition{
	Field: "state", Op: search.In, Values: []any{engine.StateActive, engine.StateSuspended},
}

// registerSuspension sets the handlers that suspend and resume process instances.
func (bh batchHandlers) registerSuspension(h *contract.Handlers) {
	h.SuspendProcessInstance = func(ctx context.Context, in *contract.SuspendProcessInstanceInput) error {
		_, err := execute[any](ctx, bh.api, &engine.SuspendInstance{Key: int64(in.ProcessInstanceKey)})
		return err
	}
	h.SuspendProcessInstancesBatchOperation = func(
		ctx context.Context, in *contract.SuspendProcessInstancesBatchOperationInput,
	) (*contract.BatchOperationCreatedResult, error) {
		return bh.createForState(ctx, record.BatchSuspend, engine.StateActive, &in.Body.Filter)
	}
	h.ResumeProcessInstance = func(ctx context.Context, in *contract.ResumeProcessInstanceInput) error {
		_, err := execute[any](ctx, bh.api, &engine.ResumeInstance{Key: int64(in.ProcessInstanceKey)})
		return err
	}
	h.ResumeProcessInstancesBatchOperation = func(
		ctx context.Context, in *contract.ResumeProcessInstancesBatchOperationInput,
	) (*contract.BatchOperationCreatedResult, error) {
		return bh.createForState(ctx, record.BatchResume, engine.StateSuspended, &in.Body.Filter)
	}
}

// createForState starts a batch operation on instances in one state. As the API specifies, it ignores the state and the
// parent in the filter.
func (bh batchHandlers) createForState(
	ctx context.Context, batchType, state string, filter *contract.ProcessInstanceFilter,
) (*contract.BatchOperationCreatedResult, error) {
	q := instanceQuery(filter)
	isParent := func(c search.Condition) bool { return c.Field == "parentProcessInstanceKey" }
	isState := func(c search.Condition) bool { return c.Field == "state" }
	hasParent, hasState := slices.ContainsFunc(q.Conditions, isParent), slices.ContainsFunc(q.Conditions, isState)
	q.Conditions = slices.DeleteFunc(slices.DeleteFunc(q.Conditions, isParent), isState)
	if hasParent && matchesEverything(q) {
		return nil, invalidField("filter", "needs another condition: this operation ignores parentProcessInstanceKey "+
			"and would select all process instances")
	}
	if hasState { // a filter by state alone is not empty
		q.Conditions = append(q.Conditions, equals("state", state))
	}
	return bh.create(ctx, &batchop.Create{Type: batchType}, q)
}

// rejectEndedStates returns a 400 problem if the query of a batch cancellation selects a state of ended instances.
func rejectEndedStates(q search.Query) error {
	for _, c := range q.Conditions {
		if c.Field != "state" || c.Op != search.Eq && c.Op != search.In {
			continue
		}
		for _, state := range c.Values {
			if !slices.Contains(isRunning.Values, state) {
				return invalidField("filter.state", fmt.Sprintf("must be ACTIVE or SUSPENDED in a cancellation, found %v", state))
			}
		}
	}
	return nil
}
