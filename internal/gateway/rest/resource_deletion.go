package rest

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strconv"

	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

func (bh batchHandlers) deleteResource(
	ctx context.Context, in *contract.DeleteResourceInput,
) (out *contract.DeleteResourceResponse, err error) {
	out = &contract.DeleteResourceResponse{ResourceKey: in.ResourceKey}
	cmd := &deployment.DeleteResource{Key: int64(in.ResourceKey)}
	batchType, field := "", ""
	if in.Body.DeleteHistory {
		if batchType, field, err = bh.authorizeHistoryDeletion(ctx, cmd.Key); err != nil {
			return nil, err
		}
	}
	history := search.Query{Conditions: []search.Condition{equals(field, cmd.Key)}}
	if info := requestInfoFrom(ctx); batchType == record.BatchDelete {
		cmd.HistorySearch, err = json.Marshal(itemSearch{Query: history, Who: info.principal, Tenant: info.tenant})
		if err != nil {
			return nil, err
		}
	}
	batch, err := execute[int64](ctx, bh.api, cmd)
	var problem *Problem
	hasOnlyHistory := errors.As(err, &problem) && problem.Status == http.StatusNotFound
	switch {
	case batch != 0:
		out.BatchOperation, err = bh.findHistoryDeletion(ctx, batch)
	case batchType != "" && (err == nil || hasOnlyHistory):
		out.BatchOperation, err = bh.create(ctx, &batchop.Create{Type: batchType, Resource: cmd.Key}, history)
	}
	return out, err
}

// authorizeHistoryDeletion checks that the caller may delete the history of a resource. It returns the type of the
// batch operation and the field by which its items refer to the resource, or empty strings if there is no history.
func (bh batchHandlers) authorizeHistoryDeletion(ctx context.Context, key int64) (batchType, field string, err error) {
	ctx, cancel, err := bh.api.awaitReadModel(ctx)
	if err != nil {
		return "", "", err
	}
	defer cancel()
	process, err := bh.api.lookupView(ctx).ProcessDefinition(ctx, key)
	if err == nil {
		return record.BatchDelete, "processDefinitionKey", bh.authorizeProcessHistoryDeletion(ctx, process)
	}
	var requirements *record.DecisionRequirements
	if errors.Is(err, search.ErrNotFound) {
		requirements, err = bh.api.lookupView(ctx).DecisionRequirementWithDeleted(ctx, key)
	}
	switch {
	case errors.Is(err, search.ErrNotFound):
		return "", "", nil
	case err != nil:
		return "", "", searchProblem(err)
	}
	return record.BatchDeleteDecisions, "decisionRequirementsKey", bh.authorizeDecisionHistoryDeletion(ctx, requirements)
}

// findHistoryDeletion returns the batch operation with a reserved key, or nil while its definition is draining.
func (bh batchHandlers) findHistoryDeletion(
	ctx context.Context, key int64,
) (*contract.BatchOperationCreatedResult, error) {
	ctx, cancel, err := bh.api.awaitReadModel(ctx)
	if err != nil {
		return nil, err
	}
	defer cancel()
	switch _, err := bh.api.unrestricted.BatchOperation(ctx, key); {
	case errors.Is(err, search.ErrNotFound):
		return nil, nil
	case err != nil:
		return nil, searchProblem(err)
	}
	return &contract.BatchOperationCreatedResult{
		BatchOperationKey:  strconv.FormatInt(key, 10),
		BatchOperationType: record.BatchDelete,
	}, nil
}

// startSearches starts the item searches of the batch operations that the engine created for drained definitions.
func (bh batchHandlers) startSearches(keys []int64) {
	open, err := bh.api.cluster.BatchSearches()
	if err != nil {
		bh.api.options.Logger.Warn("The history of a deleted definition cannot be searched until the next start.",
			"batchOperations", keys, "error", err)
	}
	bh.resumeSearches(slices.DeleteFunc(open, func(o batchop.PendingSearch) bool {
		return !slices.Contains(keys, o.Batch)
	}))
}
