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

func (a *API) readVariables(h *contract.Handlers) {
	h.SearchVariables = func(ctx context.Context, in *contract.SearchVariablesInput) (*contract.VariableSearchQueryResult, error) {
		page, items, err := found(ctx, a, search.FromRequest(&in.Body), a.view(ctx).Variables, showFoundVariable)
		return a.foundVariables(ctx, page, items, in.TruncateValues, err)
	}
	h.GetVariable = func(ctx context.Context, in *contract.GetVariableInput) (*contract.VariableResult, error) {
		return one(ctx, a, "variable", in.VariableKey, a.view(ctx).Variable, shown(showVariable))
	}
}

// longestValue is the size of the largest variable that the engine takes, in bytes.
const longestValue = 4 << 20

// variablesOf is a search for the variables of an entity.
type variablesOf func(ctx context.Context, key int64, q search.Query) (search.Result[record.Variable], error)

func (a *API) taskVariables(ctx context.Context, key contract.UserTaskKey, truncate contract.Opt[bool], r contract.SearchRequest, of variablesOf) (*contract.VariableSearchQueryResult, error) {
	page, items, err := foundWithin(ctx, a, userTask, key, search.FromRequest(r), of, showFoundVariable)
	return a.foundVariables(ctx, page, items, truncate, err)
}

// foundVariables answers a search for variables. Where values are wanted whole and some are long, they are read and written one by one.
func (a *API) foundVariables(
	ctx context.Context, page contract.SearchQueryPageResponse, items []contract.VariableSearchResult, truncate contract.Opt[bool], err error,
) (*contract.VariableSearchQueryResult, error) {
	long := func(v contract.VariableSearchResult) bool { return v.IsTruncated }
	if err != nil || truncate.Or(true) || !slices.ContainsFunc(items, long) {
		return &contract.VariableSearchQueryResult{Page: page, Items: items}, err
	}
	if err := search.Charge(ctx, longestValue); err != nil {
		return nil, err
	}
	return nil, &streamed{func(w io.Writer) error { return a.writeVariables(ctx, w, page, items) }}
}

func (a *API) writeVariables(ctx context.Context, w io.Writer, page contract.SearchQueryPageResponse, items []contract.VariableSearchResult) error {
	ctx = search.Charged(ctx, func(int) error { return nil }) // there is room for the longest, and they come one by one
	piece := append(page.AppendJSON([]byte(`{"page":`)), `,"items":[`...)
	separator := ""
	for i := range items {
		if items[i].IsTruncated {
			r, err := a.view(ctx).Variable(ctx, int64(items[i].VariableKey))
			if errors.Is(err, search.ErrNotFound) {
				continue // it has gone since it was found
			}
			if err != nil {
				return err
			}
			items[i].Value, items[i].IsTruncated = string(r.Value), false
		}
		piece = items[i].AppendJSON(append(piece, separator...))
		if _, err := w.Write(piece); err != nil {
			return err
		}
		piece, separator, items[i].Value = piece[:0], ",", ""
	}
	_, err := w.Write(append(piece, "]}"...))
	return err
}

func showVariable(r *record.Variable) contract.VariableResult {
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

// showFoundVariable shows a variable of a search, whose value is cut when it is long.
func showFoundVariable(r *record.Variable) contract.VariableSearchResult {
	value, cut := search.CutValue(r.Value)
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
