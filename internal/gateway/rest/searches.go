package rest

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// queryHandlers implements the searches, lookups and statistics of the read model.
type queryHandlers struct{ api *API }

// register sets the handlers that query the read model. Each first waits until acknowledged commands are visible.
func (qh queryHandlers) register(h *contract.Handlers) {
	qh.registerProcessDefinitions(h)
	qh.registerProcessInstances(h)
	qh.registerElementInstances(h)
	qh.registerWaitStates(h)
	qh.registerVariables(h)
	qh.registerJobs(h)
	qh.registerUserTasks(h)
	qh.registerAgents(h)
	qh.registerAuditLog(h)
	qh.registerIncidents(h)
	qh.registerMessages(h)
	qh.registerDecisions(h)
	qh.registerResources(h)
	qh.registerInstanceStatistics(h)
	qh.registerElementStatistics(h)
	qh.registerMetrics(h)
}

// awaitReadModel waits until acknowledged commands are visible and returns a context with the remaining request
// timeout.
func (a *API) awaitReadModel(ctx context.Context) (context.Context, context.CancelFunc, error) {
	return a.awaitVisibility(ctx, a.cluster.WaitVisible)
}

func (a *API) awaitVisibility(
	ctx context.Context, wait func(context.Context) error,
) (context.Context, context.CancelFunc, error) {
	ctx, cancel := context.WithTimeout(ctx, a.options.RequestTimeout)
	if err := wait(ctx); err != nil {
		cancel()
		if errors.Is(err, context.DeadlineExceeded) {
			err = a.visibilityTimeout(ctx, err)
		} else if !errors.Is(err, context.Canceled) {
			err = problemf(http.StatusServiceUnavailable, "UNAVAILABLE",
				"the read model cannot be read: %v; retry when the server is available", err)
		}
		return nil, nil, err
	}
	return ctx, cancel, nil
}

// visibilityTimeout returns the problem for a wait that has timed out with err. ctx is the context of the wait.
func (a *API) visibilityTimeout(ctx context.Context, err error) error {
	if !errors.Is(ctx.Err(), context.DeadlineExceeded) { // a call to the database has a shorter limit than the request
		return problemf(http.StatusGatewayTimeout, TitleDeadlineExceeded,
			"the read model cannot be read: %v; retry later", cmp.Or(a.cluster.DatabaseErr(), err))
	}
	advice := "retry later"
	if lag, ok := errors.AsType[*cluster.LagError](err); ok {
		advice = lag.Error()
	}
	return problemf(http.StatusGatewayTimeout, TitleDeadlineExceeded,
		"the read model did not catch up with acknowledged commands within %v; %s", a.options.RequestTimeout, advice)
}

// runSearch waits for the read model, runs a search and converts the results.
func runSearch[R, T any](
	ctx context.Context, a *API, q search.Query, run func(context.Context, search.Query) (search.Result[R], error),
	convert func(*R) T,
) (page contract.SearchQueryPageResponse, items []T, err error) {
	ctx, cancel, err := a.awaitReadModel(ctx)
	if err != nil {
		return page, nil, err
	}
	defer cancel()
	result, err := run(ctx, q)
	if err != nil {
		return page, nil, searchProblem(err)
	}
	page = contract.SearchQueryPageResponse{TotalItems: result.Total, HasMoreTotalItems: result.More,
		StartCursor: contract.NonZero(result.Start), EndCursor: contract.NonZero(result.End)}
	items = make([]T, len(result.Items))
	for i := range result.Items {
		items[i] = convert(&result.Items[i])
	}
	return page, items, nil
}

// runSearchWithin is runSearch scoped to one entity. It returns a 404 problem if the entity does not exist.
func runSearchWithin[K ~int64, R, T any](
	ctx context.Context, a *API, entity string, key K, q search.Query,
	run func(context.Context, int64, search.Query) (search.Result[R], error), convert func(*R) T,
) (contract.SearchQueryPageResponse, []T, error) {
	page, items, err := runSearch(ctx, a, q, func(ctx context.Context, q search.Query) (search.Result[R], error) {
		result, err := run(ctx, int64(key), q)
		return result, describeNotFound(err, entity, int64(key))
	}, convert)
	return page, items, err
}

// getByKey waits for the read model, reads one entity and converts it.
func getByKey[K ~int64, R, T any](
	ctx context.Context, a *API, entity string, key K, read func(context.Context, int64) (R, error), convert func(R) *T,
) (*T, error) {
	ctx, cancel, err := a.awaitVisibility(ctx, func(ctx context.Context) error {
		return a.cluster.WaitKeyVisible(ctx, int64(key))
	})
	if err != nil {
		return nil, err
	}
	defer cancel()
	r, err := read(ctx, int64(key))
	if err != nil {
		return nil, searchProblem(describeNotFound(err, entity, int64(key)))
	}
	return convert(r), nil
}

// returningPointer adapts a converter to return a pointer.
func returningPointer[R, T any](convert func(*R) T) func(*R) *T {
	return func(r *R) *T {
		t := convert(r)
		return &t
	}
}

// describeNotFound converts ErrNotFound to a 404 problem that names the entity. Other errors are returned unchanged.
func describeNotFound(err error, entity string, key any) error {
	if errors.Is(err, search.ErrNotFound) {
		article := "a"
		if strings.ContainsRune("aeio", rune(entity[0])) { // not u: a user
			article = "an"
		}
		return problemf(http.StatusNotFound, TitleNotFound,
			"expected to find %s %s with the key '%v', but there is none: check the key; the history of finished instances "+
				"may have been deleted", article, entity, key)
	}
	return err
}

// searchProblem converts known search errors to problems. Internal errors are returned unchanged.
func searchProblem(err error) error {
	var field *search.FieldError
	var forbidden *search.ForbiddenError
	switch {
	case errors.As(err, &forbidden):
		return readForbidden(forbidden)
	case errors.As(err, &field):
		return contract.NewViolation(field.Field, "%s", field.Reason)
	case errors.Is(err, search.ErrCursor):
		return contract.NewViolation("page", "must use a cursor from an earlier page with the same sort: %v", err)
	case errors.Is(err, search.ErrTooSlow), errors.Is(err, context.DeadlineExceeded):
		return problemf(http.StatusGatewayTimeout, TitleDeadlineExceeded, "%v", err)
	case errors.Is(err, projection.ErrUnavailable):
		return problemf(http.StatusServiceUnavailable, "UNAVAILABLE", "%v; retry later", err)
	}
	return err
}

// minTime is 0000-01-01T00:00:00Z in Unix milliseconds.
const minTime = -62_167_219_200_000

// toTime converts Unix milliseconds to UTC, limited to the years 0000 to 9999 that RFC 3339 can represent.
func toTime(millis int64) time.Time {
	return time.UnixMilli(max(minTime, min(millis, cluster.MaxTime))).UTC()
}

// optionalTime is like toTime, but 0 is absent.
func optionalTime(millis int64) contract.Opt[time.Time] {
	if millis == 0 {
		return contract.Opt[time.Time]{}
	}
	return contract.Some(toTime(millis))
}

// optionalKey converts a key; 0 is absent.
func optionalKey[K ~int64](key int64) contract.Opt[K] { return contract.NonZero(K(key)) }
