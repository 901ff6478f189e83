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

// forgetAtOnce is how many decision instances one command removes.
const forgetAtOnce = 500

// decisionHistory are the operations that remove evaluations of decisions.
func (a *API) decisionHistory(h *contract.Handlers) {
	h.DeleteDecisionInstance = a.deleteDecisionInstance
	h.DeleteDecisionInstancesBatchOperation = a.deleteDecisionInstances
}

// deleteDecisionInstance removes an evaluation with all decisions that were evaluated for it, some at a time.
func (a *API) deleteDecisionInstance(ctx context.Context, in *contract.DeleteDecisionInstanceInput) error {
	key := int64(in.DecisionEvaluationKey)
	q := search.Query{Conditions: []search.Condition{is("decisionEvaluationKey", key)}, Page: search.Page{Limit: forgetAtOnce}}
	for first := true; ; first = false {
		cmd := &engine.DeleteDecisionHistory{}
		_, keys, err := found(ctx, a, q, a.there(ctx).DecisionInstances, func(r *record.DecisionInstance) int64 {
			if !slices.Contains(cmd.Decisions, r.DefinitionID) {
				cmd.Decisions = append(cmd.Decisions, r.DefinitionID)
			}
			return r.Key
		})
		if err == nil && first && len(keys) == 0 {
			err = searchProblem(orMissing(search.ErrNotFound, "decision evaluation", key))
		}
		if err != nil || len(keys) == 0 {
			return err
		}
		cmd.Keys = keys
		if _, err := do[any](ctx, a, cmd); err != nil {
			return err
		}
	}
}

// deleteDecisionInstances begins to remove all evaluations that a filter finds.
func (a *API) deleteDecisionInstances(ctx context.Context, in *contract.DeleteDecisionInstancesBatchOperationInput) (*contract.BatchOperationCreatedResult, error) {
	q := search.FromRequest(&contract.DecisionInstanceSearchQuery{Filter: &in.Body.Filter})
	return a.batch(ctx, &batchop.Create{Type: record.BatchDeleteDecisions}, q)
}
