package rest

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// registerElementStatistics sets the handlers for element instance counts, which are not paged.
func (qh queryHandlers) registerElementStatistics(h *contract.Handlers) {
	h.GetProcessDefinitionStatistics = func(
		ctx context.Context, in *contract.GetProcessDefinitionStatisticsInput,
	) (*contract.ProcessDefinitionElementStatisticsQueryResult, error) {
		var q search.Query
		if in.Body.Filter != nil {
			q = search.FromRequest(filterRequest{in.Body.Filter})
		}
		return getByKey(ctx, qh.api, nounProcessDefinition, in.ProcessDefinitionKey,
			func(ctx context.Context, key int64) ([]search.ElementCount, error) {
				counts, err := qh.api.view(ctx).Statistics().DefinitionElements(ctx, key, q)
				return counts, ignoreNotFound(err)
			}, func(counts []search.ElementCount) *contract.ProcessDefinitionElementStatisticsQueryResult {
				return &contract.ProcessDefinitionElementStatisticsQueryResult{Items: toElementCounts(counts)}
			})
	}
	h.GetProcessInstanceStatistics = func(
		ctx context.Context, in *contract.GetProcessInstanceStatisticsInput,
	) (*contract.ProcessInstanceElementStatisticsQueryResult, error) {
		return getByKey(ctx, qh.api, nounProcessInstance, in.ProcessInstanceKey,
			func(ctx context.Context, key int64) ([]search.ElementCount, error) {
				counts, err := qh.api.view(ctx).Statistics().InstanceElements(ctx, key)
				return counts, ignoreNotFound(err)
			}, func(counts []search.ElementCount) *contract.ProcessInstanceElementStatisticsQueryResult {
				return &contract.ProcessInstanceElementStatisticsQueryResult{Items: toElementCounts(counts)}
			})
	}
}

// ignoreNotFound drops ErrNotFound: the statistics of an unknown entity are empty.
func ignoreNotFound(err error) error {
	if errors.Is(err, search.ErrNotFound) {
		return nil
	}
	return err
}

// registerInstanceStatistics sets the handlers for paged process instance counts.
func (qh queryHandlers) registerInstanceStatistics(h *contract.Handlers) {
	h.GetProcessDefinitionInstanceStatistics = func(
		ctx context.Context, in *contract.GetProcessDefinitionInstanceStatisticsInput,
	) (*contract.ProcessDefinitionInstanceStatisticsQueryResult, error) {
		page, items, err := pageCounts(ctx, qh.api, &in.Body, qh.api.view(ctx).Statistics().ActiveByProcess,
			definitionCountSortValues,
			func(c *search.DefinitionCount) contract.ProcessDefinitionInstanceStatisticsResult {
				return contract.ProcessDefinitionInstanceStatisticsResult{
					ProcessDefinitionID:                 c.Definition.ID,
					TenantID:                            c.TenantID,
					LatestProcessDefinitionName:         contract.NonZero(c.Definition.Name),
					HasMultipleVersions:                 c.Versions > 1,
					ActiveInstancesWithIncidentCount:    c.WithIncident,
					ActiveInstancesWithoutIncidentCount: c.WithoutIncident,
				}
			})
		return &contract.ProcessDefinitionInstanceStatisticsQueryResult{Page: page, Items: items}, err
	}
	h.GetProcessDefinitionInstanceVersionStatistics = qh.countByVersion
	h.GetProcessDefinitionMessageSubscriptionStatistics = qh.countSubscriptions
	h.GetProcessInstanceStatisticsByError = func(
		ctx context.Context, in *contract.GetProcessInstanceStatisticsByErrorInput,
	) (*contract.IncidentProcessInstanceStatisticsByErrorQueryResult, error) {
		page, items, err := pageCounts(ctx, qh.api, &in.Body, qh.api.view(ctx).Statistics().Errors, errorCountSortValues,
			func(c *search.ErrorCount) contract.IncidentProcessInstanceStatisticsByErrorResult {
				return contract.IncidentProcessInstanceStatisticsByErrorResult{
					ErrorHashCode:                 c.Hash,
					ErrorMessage:                  c.Message,
					ActiveInstancesWithErrorCount: c.Instances,
				}
			})
		return &contract.IncidentProcessInstanceStatisticsByErrorQueryResult{Page: page, Items: items}, err
	}
	h.GetProcessInstanceStatisticsByDefinition = func(
		ctx context.Context, in *contract.GetProcessInstanceStatisticsByDefinitionInput,
	) (*contract.IncidentProcessInstanceStatisticsByDefinitionQueryResult, error) {
		read := func(ctx context.Context) ([]search.ErrorCount, error) {
			return qh.api.view(ctx).Statistics().ErrorsByDefinition(ctx, in.Body.Filter.ErrorHashCode)
		}
		page, items, err := pageCounts(ctx, qh.api, &in.Body, read, errorCountSortValues,
			func(c *search.ErrorCount) contract.IncidentProcessInstanceStatisticsByDefinitionResult {
				return contract.IncidentProcessInstanceStatisticsByDefinitionResult{
					ProcessDefinitionID:           c.Definition.ID,
					TenantID:                      c.TenantID,
					ProcessDefinitionKey:          contract.ProcessDefinitionKey(c.Definition.Key),
					ProcessDefinitionName:         c.Definition.Name,
					ProcessDefinitionVersion:      c.Definition.Version,
					ActiveInstancesWithErrorCount: c.Instances,
				}
			})
		return &contract.IncidentProcessInstanceStatisticsByDefinitionQueryResult{Page: page, Items: items}, err
	}
}

func (qh queryHandlers) countByVersion(
	ctx context.Context, in *contract.GetProcessDefinitionInstanceVersionStatisticsInput,
) (*contract.ProcessDefinitionInstanceVersionStatisticsQueryResult, error) {
	requested := in.Body.Filter
	read := func(ctx context.Context) ([]search.DefinitionCount, error) {
		counts, err := qh.api.view(ctx).Statistics().ActiveByVersion(ctx)
		return slices.DeleteFunc(counts, func(c search.DefinitionCount) bool {
			return c.Definition.ID != requested.ProcessDefinitionID || c.TenantID != requested.TenantID.Or(c.TenantID)
		}), err
	}
	page, items, err := pageCounts(ctx, qh.api, &in.Body, read, definitionCountSortValues,
		func(c *search.DefinitionCount) contract.ProcessDefinitionInstanceVersionStatisticsResult {
			return contract.ProcessDefinitionInstanceVersionStatisticsResult{
				ProcessDefinitionID:                 c.Definition.ID,
				TenantID:                            c.TenantID,
				ProcessDefinitionKey:                contract.ProcessDefinitionKey(c.Definition.Key),
				ProcessDefinitionName:               contract.NonZero(c.Definition.Name),
				ProcessDefinitionVersion:            c.Definition.Version,
				ActiveInstancesWithIncidentCount:    c.WithIncident,
				ActiveInstancesWithoutIncidentCount: c.WithoutIncident,
			}
		})
	return &contract.ProcessDefinitionInstanceVersionStatisticsQueryResult{Page: page, Items: items}, err
}

// countSubscriptions counts message subscriptions, paged by process definition key and tenant.
func (qh queryHandlers) countSubscriptions(
	ctx context.Context, in *contract.GetProcessDefinitionMessageSubscriptionStatisticsInput,
) (*contract.ProcessDefinitionMessageSubscriptionStatisticsQueryResult, error) {
	ctx, cancel, err := qh.api.awaitReadModel(ctx)
	if err != nil {
		return nil, err
	}
	defer cancel()
	counts, err := qh.api.view(ctx).Statistics().SubscriptionsByDefinition(ctx,
		search.Query{Conditions: search.FromRequest(&in.Body).Conditions})
	if err != nil {
		return nil, searchProblem(err)
	}
	name := func(c search.DefinitionCount) string { return fmt.Sprintf("%020d %s", c.Definition.Key, c.TenantID) }
	page, items, err := pageByName(counts, in.Body.Paging(), name,
		func(c search.DefinitionCount) contract.ProcessDefinitionMessageSubscriptionStatisticsResult {
			return contract.ProcessDefinitionMessageSubscriptionStatisticsResult{
				ProcessDefinitionID:                     c.Definition.ID,
				TenantID:                                c.TenantID,
				ProcessDefinitionKey:                    contract.ProcessDefinitionKey(c.Definition.Key),
				ActiveSubscriptions:                     c.Subscriptions,
				ProcessInstancesWithActiveSubscriptions: c.WithSubscription,
			}
		})
	return &contract.ProcessDefinitionMessageSubscriptionStatisticsQueryResult{Page: page, Items: items}, err
}

// filterRequest adapts a filter to contract.SearchRequest, without sorting or paging.
type filterRequest struct {
	filter interface{ Conditions() []contract.Condition }
}

func (c filterRequest) Paging() contract.Page            { return contract.Page{} }
func (c filterRequest) Sorting() []contract.SortField    { return nil }
func (c filterRequest) Conditions() []contract.Condition { return c.filter.Conditions() }

func toElementCounts(counts []search.ElementCount) []contract.ProcessElementStatisticsResult {
	out := make([]contract.ProcessElementStatisticsResult, len(counts))
	for i, c := range counts {
		out[i] = contract.ProcessElementStatisticsResult{
			ElementID: c.ElementID,
			Active:    c.Active,
			Canceled:  c.Canceled,
			Incidents: c.Incidents,
			Completed: c.Completed,
		}
	}
	return out
}

// sortValues maps the sort fields of a statistic to their values: string, int64 or nil.
type sortValues[R any] map[string]func(*R) any

var definitionCountSortValues = sortValues[search.DefinitionCount]{
	"processDefinitionId":                 func(c *search.DefinitionCount) any { return c.Definition.ID },
	"processDefinitionKey":                func(c *search.DefinitionCount) any { return c.Definition.Key },
	"processDefinitionName":               func(c *search.DefinitionCount) any { return nilIfEmpty(c.Definition.Name) },
	"processDefinitionVersion":            func(c *search.DefinitionCount) any { return int64(c.Definition.Version) },
	"activeInstancesWithIncidentCount":    func(c *search.DefinitionCount) any { return c.WithIncident },
	"activeInstancesWithoutIncidentCount": func(c *search.DefinitionCount) any { return c.WithoutIncident },
}

var errorCountSortValues = sortValues[search.ErrorCount]{
	"errorMessage":                  func(c *search.ErrorCount) any { return nilIfEmpty(c.Message) },
	"activeInstancesWithErrorCount": func(c *search.ErrorCount) any { return c.Instances },
	"processDefinitionKey":          func(c *search.ErrorCount) any { return c.Definition.Key },
	"tenantId":                      func(c *search.ErrorCount) any { return c.TenantID },
}

func nilIfEmpty(text string) any {
	if text == "" {
		return nil
	}
	return text
}

// pageCounts reads all counts, sorts them in memory and returns the requested page.
func pageCounts[R, T any](
	ctx context.Context, a *API, r contract.SearchRequest, read func(context.Context) ([]R, error), by sortValues[R],
	convert func(*R) T,
) (page contract.SearchQueryPageResponse, items []T, err error) {
	ctx, cancel, err := a.awaitReadModel(ctx)
	if err != nil {
		return page, nil, err
	}
	defer cancel()
	counts, err := read(ctx)
	if err != nil {
		return page, nil, searchProblem(err)
	}
	slices.SortStableFunc(counts, func(x, y R) int {
		for _, s := range r.Sorting() {
			if c := search.CompareSortValues(by[s.Field](&x), by[s.Field](&y), s.Desc); c != 0 {
				return c
			}
		}
		return 0
	})
	page.TotalItems = int64(len(counts))
	requested := r.Paging()
	from := min(int(requested.From.Value()), len(counts))
	counts = counts[from:min(from+int(requested.Limit), len(counts))]
	items = make([]T, len(counts))
	for i := range counts {
		items[i] = convert(&counts[i])
	}
	return page, items, nil
}
