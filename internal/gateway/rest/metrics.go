package rest

import (
	"context"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// metrics are the counts of what happened, which outlive what it happened to.
func (a *API) metrics(h *contract.Handlers) {
	h.GetGlobalJobStatistics = func(ctx context.Context, in *contract.GetGlobalJobStatisticsInput) (*contract.GlobalJobStatisticsQueryResult, error) {
		q := search.JobMetricsQuery{}
		if t, ok := in.JobType.Get(); ok {
			q.Conditions = []search.Condition{is("jobType", t)}
		}
		found, incomplete, err := a.jobMetrics(ctx, in.From, in.To, q)
		out := &contract.GlobalJobStatisticsQueryResult{IsIncomplete: incomplete}
		for _, m := range found {
			out.Created, out.Completed, out.Failed = status(m.Created), status(m.Completed), status(m.Failed)
		}
		return out, err
	}
	h.GetJobTypeStatistics = a.jobsByType
	h.GetJobWorkerStatistics = func(ctx context.Context, in *contract.GetJobWorkerStatisticsInput) (*contract.JobWorkerStatisticsQueryResult, error) {
		f := in.Body.Filter
		found, _, err := a.jobMetrics(ctx, f.From, f.To, search.JobMetricsQuery{By: search.ByWorker, Conditions: []search.Condition{is("jobType", f.JobType)}})
		out := &contract.JobWorkerStatisticsQueryResult{}
		out.Page, out.Items = behind(found, in.Body.Page, func(m *search.JobMetrics) string { return m.Worker }, func(m *search.JobMetrics) contract.JobWorkerStatisticsItem {
			return contract.JobWorkerStatisticsItem{Worker: m.Worker, Created: status(m.Created), Completed: status(m.Completed), Failed: status(m.Failed)}
		})
		return out, err
	}
	h.GetJobTimeSeriesStatistics = a.jobsByTime
	h.GetJobErrorStatistics = a.jobErrors
	h.GetUsageMetrics = a.usage
}

func (a *API) jobsByType(ctx context.Context, in *contract.GetJobTypeStatisticsInput) (*contract.JobTypeStatisticsQueryResult, error) {
	f := in.Body.Filter
	if f == nil {
		return nil, invalid("filter", "must say from when to when to count, in from and to")
	}
	found, _, err := a.jobMetrics(ctx, f.From, f.To, search.JobMetricsQuery{By: search.ByType, Conditions: conditionsOn(&in.Body, "jobType")})
	out := &contract.JobTypeStatisticsQueryResult{}
	out.Page, out.Items = behind(found, in.Body.Page, func(m *search.JobMetrics) string { return m.Type }, func(m *search.JobMetrics) contract.JobTypeStatisticsItem {
		return contract.JobTypeStatisticsItem{JobType: m.Type, Created: status(m.Created), Completed: status(m.Completed), Failed: status(m.Failed), Workers: m.Workers}
	})
	return out, err
}

func (a *API) jobsByTime(ctx context.Context, in *contract.GetJobTimeSeriesStatisticsInput) (*contract.JobTimeSeriesStatisticsQueryResult, error) {
	f := in.Body.Filter
	minutes, err := resolution(f.Resolution, f.To.Sub(f.From))
	if err != nil {
		return nil, err
	}
	found, _, err := a.jobMetrics(ctx, f.From, f.To, search.JobMetricsQuery{By: search.ByTime, Resolution: minutes, Conditions: []search.Condition{is("jobType", f.JobType)}})
	out := &contract.JobTimeSeriesStatisticsQueryResult{}
	out.Page, out.Items = behind(found, in.Body.Page, func(m *search.JobMetrics) string { return fmt.Sprintf("%020d", m.Time) }, func(m *search.JobMetrics) contract.JobTimeSeriesStatisticsItem {
		return contract.JobTimeSeriesStatisticsItem{Time: moment(m.Time), Created: status(m.Created), Completed: status(m.Completed), Failed: status(m.Failed)}
	})
	return out, err
}

// slicesAtMost is how many slices of time there are where the request does not say how long they are.
const slicesAtMost = 1000

// resolution is the length of a slice of time in minutes.
func resolution(wanted contract.Opt[string], window time.Duration) (int64, error) {
	text, ok := wanted.Get()
	if !ok {
		for _, minutes := range []int64{1, 5, 60} {
			if window <= time.Duration(minutes*slicesAtMost)*time.Minute {
				return minutes, nil
			}
		}
		return 24 * 60, nil
	}
	d, ok := feel.ParseDuration(text)
	millis, counts := d.AddToMillis(0)
	if !ok || !counts || millis < 60_000 || millis%60_000 != 0 {
		return 0, invalid("filter.resolution", fmt.Sprintf("must be an ISO 8601 duration of whole minutes, such as PT5M or P1D, but is '%s'", text))
	}
	return millis / 60_000, nil
}

func (a *API) jobErrors(ctx context.Context, in *contract.GetJobErrorStatisticsInput) (*contract.JobErrorStatisticsQueryResult, error) {
	f := in.Body.Filter
	w, err := window("filter.to", f.From, f.To)
	if err != nil {
		return nil, err
	}
	ctx, cancel, err := a.visible(ctx)
	if err != nil {
		return nil, err
	}
	defer cancel()
	found, err := a.view(ctx).JobErrors(ctx, w, f.JobType, conditionsOn(&in.Body, "errorCode", "errorMessage"))
	if err != nil {
		return nil, searchProblem(err)
	}
	out := &contract.JobErrorStatisticsQueryResult{}
	out.Page, out.Items = behind(found, in.Body.Page, func(e *search.JobError) string { return e.Code + "\x00" + e.Message }, func(e *search.JobError) contract.JobErrorStatisticsItem {
		return contract.JobErrorStatisticsItem{ErrorCode: e.Code, ErrorMessage: e.Message, Workers: e.Workers}
	})
	return out, nil
}

func (a *API) usage(ctx context.Context, in *contract.GetUsageMetricsInput) (*contract.UsageMetricsResponse, error) {
	w, err := window("endTime", in.StartTime, in.EndTime)
	if err != nil {
		return nil, err
	}
	ctx, cancel, err := a.visible(ctx)
	if err != nil {
		return nil, err
	}
	defer cancel()
	all, tenants, err := a.view(ctx).UsageMetrics(ctx, w, in.TenantID.Value())
	if err != nil {
		return nil, searchProblem(err)
	}
	out := &contract.UsageMetricsResponse{ProcessInstances: all.ProcessInstances, DecisionInstances: all.DecisionInstances, Assignees: all.Assignees,
		ActiveTenants: int64(len(tenants)), Tenants: map[string]contract.UsageMetricsResponseItem{}}
	if in.WithTenants {
		for id, u := range tenants {
			out.Tenants[id] = contract.UsageMetricsResponseItem(u)
		}
	}
	return out, nil
}

// jobMetrics asks for what happened to jobs in a window.
func (a *API) jobMetrics(ctx context.Context, from, to time.Time, q search.JobMetricsQuery) (found []search.JobMetrics, incomplete bool, err error) {
	if q.Window, err = window("to", from, to); err != nil {
		return nil, false, err
	}
	ctx, cancel, err := a.visible(ctx)
	if err != nil {
		return nil, false, err
	}
	defer cancel()
	if found, incomplete, err = a.view(ctx).JobMetrics(ctx, q); err != nil {
		err = searchProblem(err)
	}
	return found, incomplete, err
}

// window is the time between two moments, which field says the end of.
func window(field string, from, to time.Time) (search.Window, error) {
	if to.Before(from) {
		return search.Window{}, invalid(field, fmt.Sprintf("must not be before %s, when the window begins, but is %s", from.Format(time.RFC3339), to.Format(time.RFC3339)))
	}
	return search.Window{From: max(from.UnixMilli(), 0), To: max(to.UnixMilli(), 0)}, nil
}

// conditionsOn are those conditions of a request that are on some fields.
func conditionsOn(r contract.SearchRequest, fields ...string) []search.Condition {
	return slices.DeleteFunc(search.FromRequest(r).Conditions, func(c search.Condition) bool { return !slices.Contains(fields, c.Field) })
}

func status(m search.Metric) contract.StatusMetric {
	return contract.StatusMetric{Count: m.Count, LastUpdatedAt: momentOrNone(m.LastAt)}
}

// cursorMark stands before the name in a cursor, as a name may be empty and a cursor not.
const cursorMark = "="

// behind shows the page of a list behind its cursor, which holds the last name that was shown; the list is in the order of the names.
func behind[R, T any](all []R, wanted contract.Page, name func(*R) string, show func(*R) T) (page contract.SearchQueryPageResponse, items []T) {
	cursor, _ := base64.StdEncoding.DecodeString(wanted.After.Value()) // the contract's check has passed it
	after := strings.TrimPrefix(string(cursor), cursorMark)
	page.TotalItems = int64(len(all))
	for i := range all {
		if wanted.After.IsSet() && name(&all[i]) <= after {
			continue
		}
		if len(items) == int(wanted.Limit) {
			break
		}
		at := contract.Some(base64.StdEncoding.EncodeToString([]byte(cursorMark + name(&all[i]))))
		if page.EndCursor = at; len(items) == 0 {
			page.StartCursor = at
		}
		items = append(items, show(&all[i]))
	}
	return page, items
}
