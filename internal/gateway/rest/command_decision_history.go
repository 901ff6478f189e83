package rest

import (
	"context"
	"slices"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// decisionDeletionPageSize is the number of decision instances that one command deletes.
const decisionDeletionPageSize = 500

// registerDecisionHistory sets the handlers that delete decision instances.
func (bh batchHandlers) registerDecisionHistory(h *contract.Handlers) {
	h.DeleteDecisionInstance = bh.deleteDecisionInstance
	h.DeleteDecisionInstancesBatchOperation = bh.deleteDecisionInstances
}

// deleteDecisionInstance deletes all decision instances of one evaluation, page by page.
func (bh batchHandlers) deleteDecisionInstance(ctx context.Context, in *contract.DeleteDecisionInstanceInput) error {
	key := int64(in.DecisionEvaluationKey)
	q := search.Query{
		Conditions: []search.Condition{equals("decisionEvaluationKey", key)},
		Page:       search.Page{Limit: decisionDeletionPageSize},
	}
	for first := true; ; first = false {
		cmd := &engine.DeleteDecisionHistory{Evaluation: key}
		_, keys, err := runSearch(ctx, bh.api, q, bh.api.lookupView(ctx).DecisionInstances,
			func(r *record.DecisionInstance) int64 {
				if !slices.Contains(cmd.Decisions, r.DefinitionID) {
					cmd.Decisions = append(cmd.Decisions, r.DefinitionID)
				}
				cmd.TenantID = r.TenantID
				return r.Key
			})
		if err == nil && first && len(keys) == 0 {
			err = searchProblem(describeNotFound(search.ErrNotFound, "decision evaluation", key))
		}
		if err != nil || len(keys) == 0 {
			return err
		}
		cmd.Keys = keys
		if _, err := execute[any](ctx, bh.api, cmd); err != nil {
			return err
		}
	}
}

// deleteDecisionInstances starts a batch operation that deletes the matching decision instances.
func (bh batchHandlers) deleteDecisionInstances(
	ctx context.Context, in *contract.DeleteDecisionInstancesBatchOperationInput,
) (*contract.BatchOperationCreatedResult, error) {
	q := search.FromRequest(&contract.DecisionInstanceSearchQuery{Filter: &in.Body.Filter})
	return bh.create(ctx, &batchop.Create{Type: record.BatchDeleteDecisions}, q)
}
