package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

const (
	nounDecisionDefinition   = "decision definition"
	nounDecisionRequirements = "decision requirements graph"
)

func (qh queryHandlers) registerDecisions(h *contract.Handlers) {
	h.SearchDecisionDefinitions = func(
		ctx context.Context, in *contract.SearchDecisionDefinitionsInput,
	) (*contract.DecisionDefinitionSearchQueryResult, error) {
		q := search.FromRequest(withLikeParameter(ctx, &in.Body, "decisionDefinitionId", "name"))
		page, items, err := runSearch(ctx, qh.api, q, qh.api.view(ctx).DecisionDefinitions, toDecisionDefinition)
		return &contract.DecisionDefinitionSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetDecisionDefinition = func(
		ctx context.Context, in *contract.GetDecisionDefinitionInput,
	) (*contract.DecisionDefinitionResult, error) {
		return getByKey(ctx, qh.api, nounDecisionDefinition, in.DecisionDefinitionKey, qh.api.view(ctx).DecisionDefinition,
			returningPointer(toDecisionDefinition))
	}
	h.GetDecisionDefinitionXML = func(
		ctx context.Context, in *contract.GetDecisionDefinitionXMLInput,
	) (*contract.Raw, error) {
		return getByKey(ctx, qh.api, nounDecisionDefinition, in.DecisionDefinitionKey, qh.api.view(ctx).DecisionDefinitionXML,
			toXML)
	}
	h.SearchDecisionRequirements = func(
		ctx context.Context, in *contract.SearchDecisionRequirementsInput,
	) (*contract.DecisionRequirementsSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).DecisionRequirements,
			toRequirements)
		return &contract.DecisionRequirementsSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetDecisionRequirements = func(
		ctx context.Context, in *contract.GetDecisionRequirementsInput,
	) (*contract.DecisionRequirementsResult, error) {
		return getByKey(ctx, qh.api, nounDecisionRequirements, in.DecisionRequirementsKey,
			qh.api.view(ctx).DecisionRequirement,
			returningPointer(toRequirements))
	}
	h.GetDecisionRequirementsXML = func(
		ctx context.Context, in *contract.GetDecisionRequirementsXMLInput,
	) (*contract.Raw, error) {
		return getByKey(ctx, qh.api, nounDecisionRequirements, in.DecisionRequirementsKey,
			qh.api.view(ctx).DecisionRequirementsXML,
			toXML)
	}
	h.SearchDecisionInstances = func(
		ctx context.Context, in *contract.SearchDecisionInstancesInput,
	) (*contract.DecisionInstanceSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).DecisionInstances,
			toDecisionInstance)
		return &contract.DecisionInstanceSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetDecisionInstance = qh.getDecisionInstance
}

// getDecisionInstance returns a decision instance. Its key is a string: the evaluation key and the decision's index.
func (qh queryHandlers) getDecisionInstance(
	ctx context.Context, in *contract.GetDecisionInstanceInput,
) (*contract.DecisionInstanceGetQueryResult, error) {
	ctx, cancel, err := qh.api.awaitReadModel(ctx)
	if err != nil {
		return nil, err
	}
	defer cancel()
	r, err := qh.api.view(ctx).DecisionInstance(ctx, in.DecisionEvaluationInstanceKey)
	if err != nil {
		return nil, searchProblem(describeNotFound(err, "decision instance", in.DecisionEvaluationInstanceKey))
	}
	return toDecisionInstanceDetails(r), nil
}

func toDecisionDefinition(r *record.DecisionDefinition) contract.DecisionDefinitionResult {
	return contract.DecisionDefinitionResult{
		DecisionDefinitionKey:       contract.DecisionDefinitionKey(r.Key),
		DecisionDefinitionID:        r.ID,
		Name:                        r.Name,
		Version:                     r.Version,
		DecisionRequirementsKey:     contract.DecisionRequirementsKey(r.RequirementsKey),
		DecisionRequirementsID:      r.RequirementsID,
		DecisionRequirementsName:    r.RequirementsName,
		DecisionRequirementsVersion: r.RequirementsVersion,
		TenantID:                    r.TenantID,
	}
}

func toRequirements(r *record.DecisionRequirements) contract.DecisionRequirementsResult {
	return contract.DecisionRequirementsResult{
		DecisionRequirementsKey:  contract.DecisionRequirementsKey(r.Key),
		DecisionRequirementsID:   r.ID,
		DecisionRequirementsName: r.Name,
		Version:                  r.Version,
		ResourceName:             r.ResourceName,
		TenantID:                 r.TenantID,
	}
}

func toDecisionInstance(r *record.DecisionInstance) contract.DecisionInstanceResult {
	return contract.DecisionInstanceResult{
		DecisionEvaluationInstanceKey: r.EvaluationInstanceKey,
		DecisionEvaluationKey:         contract.DecisionEvaluationKey(r.EvaluationKey),
		DecisionDefinitionKey:         contract.DecisionDefinitionKey(r.DefinitionKey),
		DecisionDefinitionID:          r.DefinitionID,
		DecisionDefinitionName:        r.DefinitionName,
		DecisionDefinitionVersion:     r.DefinitionVersion,
		DecisionDefinitionType:        contract.DecisionDefinitionType(r.DefinitionType),
		RootDecisionDefinitionKey:     contract.DecisionDefinitionKey(r.RootDefinitionKey),
		EvaluationDate:                toTime(r.EvaluatedAt),
		EvaluationFailure:             contract.NonZero(r.Failure),
		State:                         contract.DecisionInstanceState(r.State),
		Result:                        r.Result,
		ProcessDefinitionKey:          keyOrMinusOne[contract.ProcessDefinitionKey](r.ProcessDefinitionKey),
		ProcessInstanceKey:            keyOrMinusOne[contract.ProcessInstanceKey](r.ProcessInstanceKey),
		RootProcessInstanceKey:        optionalKey[contract.ProcessInstanceKey](r.RootProcessInstance),
		ElementInstanceKey:            keyOrMinusOne[contract.ElementInstanceKey](r.ElementInstanceKey),
		BusinessID:                    contract.NonZero(r.BusinessID),
		TenantID:                      r.TenantID,
	}
}

// keyOrMinusOne returns key, or -1 if it is 0. Public clients cannot decode null process keys in a standalone
// evaluation.
func keyOrMinusOne[K ~int64](key int64) contract.Opt[K] {
	if key == 0 {
		key = -1
	}
	return contract.Some(K(key))
}

func toDecisionInstanceDetails(r *record.DecisionInstance) *contract.DecisionInstanceGetQueryResult {
	s := toDecisionInstance(r)
	return &contract.DecisionInstanceGetQueryResult{
		DecisionEvaluationInstanceKey: s.DecisionEvaluationInstanceKey,
		DecisionEvaluationKey:         s.DecisionEvaluationKey,
		DecisionDefinitionKey:         s.DecisionDefinitionKey,
		DecisionDefinitionID:          s.DecisionDefinitionID,
		DecisionDefinitionName:        s.DecisionDefinitionName,
		DecisionDefinitionVersion:     s.DecisionDefinitionVersion,
		DecisionDefinitionType:        s.DecisionDefinitionType,
		RootDecisionDefinitionKey:     s.RootDecisionDefinitionKey,
		EvaluationDate:                s.EvaluationDate,
		EvaluationFailure:             s.EvaluationFailure,
		State:                         s.State,
		Result:                        s.Result,
		ProcessDefinitionKey:          s.ProcessDefinitionKey,
		ProcessInstanceKey:            s.ProcessInstanceKey,
		RootProcessInstanceKey:        s.RootProcessInstanceKey,
		ElementInstanceKey:            s.ElementInstanceKey,
		BusinessID:                    contract.NonZero(r.BusinessID),
		TenantID:                      s.TenantID,
		EvaluatedInputs:               evaluatedInputs(r.Inputs),
		MatchedRules:                  matchedRules(r.Rules),
	}
}
