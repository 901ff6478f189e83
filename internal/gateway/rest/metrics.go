package rest

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// registerMetrics sets the handlers for job statistics and usage metrics, which outlive the instances' history.
func (qh queryHandlers) registerMetrics(h *contract.Handlers) {
	h.GetGlobalJobStatistics = func(
		ctx context.Context, in *contract.GetGlobalJobStatisticsInput,
	) (*contract.GlobalJobStatisticsQueryResult, error) {
		q := search.JobMetricsQuery{}
		if t, ok := in.JobType.Get(); ok {
			q.Conditions = []search.Condition{equals("jobType", t)}
		}
		found, incomplete, err := qh.jobMetrics(ctx, in.From, in.To, q)
		out := &contract.GlobalJobStatisticsQueryResult{IsIncomplete: incomplete}
		for _, m := range found {
			out.Created, out.Completed, out.Failed = toStatusMetric(m.Created), toStatusMetric(m.Completed),
				toStatusMetric(m.Failed)
		}
		return out, err
	}
	h.GetJobTypeStatistics = qh.jobsByType
	h.GetJobWorkerStatistics = func(
		ctx context.Context, in *contract.GetJobWorkerStatisticsInput,
	) (*contract.JobWorkerStatisticsQueryResult, error) {
		f := in.Body.Filter
		found, _, err := qh.jobMetrics(ctx, f.From, f.To, search.JobMetricsQuery{
			By:         search.ByWorker,
			Conditions: []search.Condition{equals("jobType", f.JobType)},
		})
		if err != nil {
			return nil, err
		}
		out := &contract.JobWorkerStatisticsQueryResult{}
		out.Page, out.Items, err = pageByName(found, in.Body.Page, func(m search.JobMetrics) string { return m.Worker },
			func(m search.JobMetrics) contract.JobWorkerStatisticsItem {
				return contract.JobWorkerStatisticsItem{
					Worker:    m.Worker,
					Created:   toStatusMetric(m.Created),
					Completed: toStatusMetric(m.Completed),
					Failed:    toStatusMetric(m.Failed),
				}
			})
		return out, err
	}
	h.GetJobTimeSeriesStatistics = qh.jobsByTime
	h.GetJobErrorStatistics = qh.jobErrors
	h.GetUsageMetrics = qh.usageMetrics
}

func (qh queryHandlers) jobsByType(
	ctx context.Context, in *contract.GetJobTypeStatisticsInput,
) (*contract.JobTypeStatisticsQueryResult, error) {
	f := in.Body.Filter
	if f == nil {
		f = &contract.JobTypeStatisticsFilter{To: toTime(cluster.MaxTime)}
	}
	found, _, err := qh.jobMetrics(ctx, f.From, f.To, search.JobMetricsQuery{
		By:         search.ByType,
		Conditions: conditionsOn(&in.Body, "jobType"),
	})
	if err != nil {
		return nil, err
	}
	out := &contract.JobTypeStatisticsQueryResult{}
	out.Page, out.Items, err = pageByName(found, in.Body.Page, func(m search.JobMetrics) string { return m.Type },
		func(m search.JobMetrics) contract.JobTypeStatisticsItem {
			return contract.JobTypeStatisticsItem{
				JobType:   m.Type,
				Created:   toStatusMetric(m.Created),
				Completed: toStatusMetric(m.Completed),
				Failed:    toStatusMetric(m.Failed),
				Workers:   m.Workers,
			}
		})
	return out, err
}

func (qh queryHandlers) jobsByTime(
	ctx context.Context, in *contract.GetJobTimeSeriesStatisticsInput,
) (*contract.JobTimeSeriesStatisticsQueryResult, error) {
	f := in.Body.Filter
	minutes, err := bucketMinutes(f.Resolution, f.To.Sub(f.From))
	if err != nil {
		return nil, err
	}
	found, _, err := qh.jobMetrics(ctx, f.From, f.To, search.JobMetricsQuery{
		By:         search.ByTime,
		Resolution: minutes,
		Conditions: []search.Condition{equals("jobType", f.JobType)},
	})
	if err != nil {
		return nil, err
	}
	out := &contract.JobTimeSeriesStatisticsQueryResult{}
	out.Page, out.Items, err = pageByName(found, in.Body.Page, func(m search.JobMetrics) string {
		return fmt.Sprintf("%020d", m.Time)
	}, func(m search.JobMetrics) contract.JobTimeSeriesStatisticsItem {
		return contract.JobTimeSeriesStatisticsItem{
			Time:      toTime(m.Time),
			Created:   toStatusMetric(m.Created),
			Completed: toStatusMetric(m.Completed),
			Failed:    toStatusMetric(m.Failed),
		}
	})
	return out, err
}

// maxDefaultBuckets is the target number of time buckets if the request has no resolution.
const maxDefaultBuckets = 1000

// bucketMinutes returns the width of a time bucket in minutes.
func bucketMinutes(requested contract.Opt[string], window time.Duration) (int64, error) {
	text, ok := requested.Get()
	if !ok {
		for _, minutes := range []int64{1, 5, 60} {
			if window <= time.Duration(minutes*maxDefaultBuckets)*time.Minute {
				return minutes, nil
			}
		}
		return 24 * 60, nil
	}
	d, ok := feel.ParseDuration(text)
	millis, counts := d.AddToMillis(0)
	if !ok || !counts || millis < 60_000 || millis%60_000 != 0 {
		return 0, invalidField("filter.resolution",
			fmt.Sprintf("must be an ISO 8601 duration of whole minutes, such as PT5M or P1D, but is '%s'", text))
	}
	return millis / 60_000, nil
}

func (qh queryHandlers) jobErrors(
	ctx context.Context, in *contract.GetJobErrorStatisticsInput,
) (*contract.JobErrorStatisticsQueryResult, error) {
	f := in.Body.Filter
	w, err := newWindow("filter.to", f.From, f.To)
	if err != nil {
		return nil, err
	}
	ctx, cancel, err := qh.api.awaitReadModel(ctx)
	if err != nil {
		return nil, err
	}
	defer cancel()
	found, err := qh.api.view(ctx).Statistics().JobErrors(ctx, w, f.JobType,
		conditionsOn(&in.Body, "errorCode", "errorMessage"))
	if err != nil {
		return nil, searchProblem(err)
	}
	out := &contract.JobErrorStatisticsQueryResult{}
	out.Page, out.Items, err = pageByName(found, in.Body.Page, func(e search.JobError) string {
		return e.Code + "\x00" + e.Message
	}, func(e search.JobError) contract.JobErrorStatisticsItem {
		return contract.JobErrorStatisticsItem{ErrorCode: e.Code, ErrorMessage: e.Message, Workers: e.Workers}
	})
	return out, err
}

func (qh queryHandlers) usageMetrics(
	ctx context.Context, in *contract.GetUsageMetricsInput,
) (*contract.UsageMetricsResponse, error) {
	w, err := newWindow("endTime", in.StartTime, in.EndTime)
	if err != nil {
		return nil, err
	}
	w.To = max(in.EndTime.UnixMilli()+1, 0) // endTime is inclusive
	ctx, cancel, err := qh.api.awaitReadModel(ctx)
	if err != nil {
		return nil, err
	}
	defer cancel()
	all, tenants, err := qh.api.view(ctx).Statistics().UsageMetrics(ctx, w, in.TenantID.Value())
	if err != nil {
		return nil, searchProblem(err)
	}
	out := &contract.UsageMetricsResponse{
		ProcessInstances:  all.ProcessInstances,
		DecisionInstances: all.DecisionInstances,
		Assignees:         all.Assignees,
		ActiveTenants:     int64(len(tenants)),
		Tenants:           map[string]contract.UsageMetricsResponseItem{},
	}
	if in.WithTenants {
		for id, u := range tenants {
			out.Tenants[id] = contract.UsageMetricsResponseItem(u)
		}
	}
	return out, nil
}

// jobMetrics queries the job metrics of a time window.
func (qh queryHandlers) jobMetrics(
	ctx context.Context, from, to time.Time, q search.JobMetricsQuery,
) (found []search.JobMetrics, incomplete bool, err error) {
	if q.Window, err = newWindow("to", from, to); err != nil {
		return nil, false, err
	}
	ctx, cancel, err := qh.api.awaitReadModel(ctx)
	if err != nil {
		return nil, false, err
	}
	defer cancel()
	if found, incomplete, err = qh.api.view(ctx).Statistics().JobMetrics(ctx, q); err != nil {
		err = searchProblem(err)
	}
	return found, incomplete, err
}

// newWindow validates a time range. Errors name field, the request field that holds its end.
func newWindow(field string, from, to time.Time) (search.Window, error) {
	if to.Before(from) {
		return search.Window{}, invalidField(field, fmt.Sprintf("must not be before %s, when the window begins, but is %s",
			from.Format(time.RFC3339), to.Format(time.RFC3339)))
	}
	roundUp := func(t time.Time) int64 { return max(t.Add(time.Millisecond-1).UnixMilli(), 0) }
	return search.Window{From: roundUp(from), To: roundUp(to)}, nil
}

// conditionsOn returns the request's conditions on the given fields.
func conditionsOn(r contract.SearchRequest, fields ...string) []search.Condition {
	return slices.DeleteFunc(search.FromRequest(r).Conditions, func(c search.Condition) bool {
		return !slices.Contains(fields, c.Field)
	})
}

func toStatusMetric(m search.Metric) contract.StatusMetric {
	return contract.StatusMetric{Count: m.Count, LastUpdatedAt: optionalTime(m.LastAt)}
}

// pageByName returns one page of a list, sorted by a unique name. Unlike that of a search, the total is not capped.
func pageByName[R, T any](
	all []R, requested contract.Page, name func(R) string, convert func(R) T,
) (contract.SearchQueryPageResponse, []T, error) {
	page, items, err := searchInMemory(slices.Values(all), name, nil, pageRequest{requested}, convert)
	page.TotalItems, page.HasMoreTotalItems = int64(len(all)), false
	return page, items, err
}

// pageRequest adapts a page to contract.SearchRequest, without a filter or sorting.
type pageRequest struct{ page contract.Page }

func (r pageRequest) Paging() contract.Page            { return r.page }
func (r pageRequest) Sorting() []contract.SortField    { return nil }
func (r pageRequest) Conditions() []contract.Condition { return nil }
