package rest

import (
	"context"
	"errors"
	"io"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

func (qh queryHandlers) registerVariables(h *contract.Handlers) {
	h.SearchVariables = func(
		ctx context.Context, in *contract.SearchVariablesInput,
	) (*contract.VariableSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).Variables,
			toVariableSearchResult)
		return qh.variableSearchResult(ctx, page, items, in.TruncateValues, err)
	}
	h.GetVariable = func(ctx context.Context, in *contract.GetVariableInput) (*contract.VariableResult, error) {
		return getByKey(ctx, qh.api, "variable", in.VariableKey, qh.api.view(ctx).Variable, returningPointer(toVariable))
	}
	h.SearchProcessDefinitionVariableNames = func(
		ctx context.Context, in *contract.SearchProcessDefinitionVariableNamesInput,
	) (*contract.ProcessDefinitionVariableNameSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body),
			func(ctx context.Context, q search.Query) (search.Result[string], error) {
				names, err := qh.api.view(ctx).VariableNames(ctx, int64(in.ProcessDefinitionKey), q)
				return names, ignoreNotFound(err)
			}, func(name *string) contract.ProcessDefinitionVariableNameSearchResult {
				return contract.ProcessDefinitionVariableNameSearchResult{Name: *name}
			})
		return &contract.ProcessDefinitionVariableNameSearchQueryResult{Page: page, Items: items}, err
	}
}

// maxVariableSize is the size in bytes of the largest variable that the engine accepts.
const maxVariableSize = 4 << 20

// variableSearch searches the variables of one entity.
type variableSearch func(ctx context.Context, key int64, q search.Query) (search.Result[record.Variable], error)

func (qh queryHandlers) taskVariables(
	ctx context.Context, key contract.UserTaskKey, truncate contract.Opt[bool], r contract.SearchRequest,
	of variableSearch,
) (*contract.VariableSearchQueryResult, error) {
	page, items, err := runSearchWithin(ctx, qh.api, nounUserTask, key, search.FromRequest(r), of, toVariableSearchResult)
	return qh.variableSearchResult(ctx, page, items, truncate, err)
}

// variableSearchResult builds the response to a variable search. If full values are requested and some are long, they
// are streamed one at a time.
func (qh queryHandlers) variableSearchResult(
	ctx context.Context, page contract.SearchQueryPageResponse, items []contract.VariableSearchResult,
	truncate contract.Opt[bool], err error,
) (*contract.VariableSearchQueryResult, error) {
	long := func(v contract.VariableSearchResult) bool { return v.IsTruncated }
	if err != nil || truncate.Or(true) || !slices.ContainsFunc(items, long) {
		return &contract.VariableSearchQueryResult{Page: page, Items: items}, err
	}
	if err := search.ReserveMemory(ctx, maxVariableSize); err != nil {
		return nil, err
	}
	return nil, &streamedResponse{func(w io.Writer) error { return qh.writeVariables(ctx, w, page, items) }}
}

// writeVariables streams a variable search response, loading one full value at a time.
func (qh queryHandlers) writeVariables(
	ctx context.Context, w io.Writer, page contract.SearchQueryPageResponse, items []contract.VariableSearchResult,
) error {
	// Memory for the largest value is already reserved, and only one is held at a time.
	ctx = search.WithMemoryBudget(ctx, func(int) error { return nil })
	chunk := append(page.AppendJSON([]byte(`{"page":`)), `,"items":[`...)
	separator := ""
	for i := range items {
		if items[i].IsTruncated {
			// The search has authorized the item, possibly through a user task instead of its process instance.
			r, err := qh.api.unrestricted.Variable(ctx, int64(items[i].VariableKey))
			if errors.Is(err, search.ErrNotFound) {
				continue // deleted since the search
			}
			if err != nil {
				return err
			}
			items[i].Value, items[i].IsTruncated = string(r.Value), false
		}
		chunk = items[i].AppendJSON(append(chunk, separator...))
		if _, err := w.Write(chunk); err != nil {
			return err
		}
		chunk, separator, items[i].Value = chunk[:0], ",", ""
	}
	_, err := w.Write(append(chunk, "]}"...))
	return err
}

func toVariable(r *record.Variable) contract.VariableResult {
	return contract.VariableResult{
		VariableKey:            contract.VariableKey(r.Key),
		Name:                   r.Name,
		Value:                  string(r.Value),
		ScopeKey:               contract.ScopeKey(r.ScopeKey),
		ProcessInstanceKey:     contract.ProcessInstanceKey(r.ProcessInstance),
		RootProcessInstanceKey: optionalKey[contract.ProcessInstanceKey](r.RootInstance),
		TenantID:               r.TenantID,
	}
}

// toVariableSearchResult converts a variable and truncates a long value.
func toVariableSearchResult(r *record.Variable) contract.VariableSearchResult {
	value, cut := search.TruncateValue(r.Value)
	return contract.VariableSearchResult{
		VariableKey:            contract.VariableKey(r.Key),
		Name:                   r.Name,
		Value:                  value,
		IsTruncated:            cut,
		ScopeKey:               contract.ScopeKey(r.ScopeKey),
		ProcessInstanceKey:     contract.ProcessInstanceKey(r.ProcessInstance),
		RootProcessInstanceKey: optionalKey[contract.ProcessInstanceKey](r.RootInstance),
		TenantID:               r.TenantID,
	}
}
