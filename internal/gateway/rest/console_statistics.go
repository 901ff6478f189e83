package rest

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// maxConsoleQueryBody limits the filter of a console statistics request, in bytes.
const maxConsoleQueryBody = 1 << 20

// titleCatchingUp makes the console show a problem as progress, and repeat the request until it succeeds.
const titleCatchingUp = "CATCHING_UP"

// ConsoleStatistics serves aggregates that the public API lacks at POST path/NAME. The body is a search request for
// the aggregated entity. The response is an array that covers only what the caller may read.
func (a *API) ConsoleStatistics(path string, next http.Handler) http.Handler {
	return a.mountConsoleQuery(path, next, a.computeStatistics)
}

// consoleQuery is a request to a private console route that reads from the read model.
type consoleQuery struct {
	principal identity.Principal
	view      *search.View
	name      string // the path below the route
	body      []byte
}

// mountConsoleQuery serves POST requests below path with the JSON that run returns once the read model is current.
func (a *API) mountConsoleQuery(
	path string, next http.Handler, run func(context.Context, consoleQuery) ([]byte, error),
) http.Handler {
	return a.mountAuthenticated(path, next, func(
		w http.ResponseWriter, r *http.Request, principal identity.Principal, name string,
	) *Problem {
		if r.Method != http.MethodPost {
			return problemf(http.StatusMethodNotAllowed, TitleMethodNotAllowed, "expected POST, found %s", r.Method)
		}
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxConsoleQueryBody))
		if err != nil {
			return readProblem(err)
		}
		var response []byte
		ctx, cancel, err := a.awaitReadModel(r.Context())
		if err == nil {
			defer cancel()
			response, err = run(ctx, consoleQuery{principal, a.viewFor(principal, r.Header.Get(tenantHeader)), name, body})
		}
		if backlog, ok := errors.AsType[*projection.BacklogError](err); ok {
			a.cluster.CatchUpRollups(r.Context(), backlog.Definitions)
			return problemf(http.StatusServiceUnavailable, titleCatchingUp, "%v", backlog)
		}
		if err != nil {
			return consoleQueryProblem(err)
		}
		_ = writeBody(w, http.StatusOK, jsonContentType, response)
		return nil
	})
}

// consoleQueryProblem converts an error of the read model, or returns nil if err is nil.
func consoleQueryProblem(err error) *Problem {
	var problem *Problem
	var invalid *contract.ValidationError
	switch err = searchProblem(err); {
	case errors.As(err, &problem):
		return problem
	case errors.As(err, &invalid):
		return problemf(http.StatusBadRequest, TitleBadRequest, "%v", invalid)
	case err != nil:
		return problemf(http.StatusServiceUnavailable, "UNAVAILABLE", "the data could not be read: %v", err)
	}
	return nil
}

func (a *API) computeStatistics(ctx context.Context, request consoleQuery) ([]byte, error) {
	statistics, tasks, body := request.view.Statistics(), search.TaskList{View: request.view}, request.body
	switch request.name {
	case "/analytics":
		return a.computeAnalytics(ctx, statistics, body)
	case "/incident-groups":
		var q contract.IncidentSearchQuery
		return runAggregate(ctx, &q, contract.Decode(body, &q), statistics.IncidentGroups)
	case "/element-durations":
		var q contract.ProcessInstanceSearchQuery
		return runAggregate(ctx, &q, contract.Decode(body, &q), statistics.ElementDurations)
	case "/instances-by-process":
		var q contract.ProcessInstanceSearchQuery
		return runAggregate(ctx, &q, contract.Decode(body, &q), statistics.InstancesByProcess)
	case "/job-backlog":
		var q contract.JobSearchQuery
		return runAggregate(ctx, &q, contract.Decode(body, &q), statistics.JobBacklogs)
	case "/assignee-workload", "/group-workload":
		workload := tasks.WorkloadByAssignee
		if request.name == "/group-workload" {
			workload = tasks.WorkloadByGroup
		}
		var q contract.UserTaskSearchQuery
		return runAggregate(ctx, &q, contract.Decode(body, &q),
			func(ctx context.Context, q search.Query) ([]search.Workload, error) {
				return workload(ctx, q, a.cluster.Now())
			})
	}
	return nil, problemf(http.StatusNotFound, TitleNotFound, "expected a name such as /incident-groups, found %q",
		request.name)
}

// runAggregate returns the rows of an aggregate as a JSON array, or a problem if the request could not be decoded.
func runAggregate[T any](
	ctx context.Context, request contract.SearchRequest, decodeErr error,
	aggregate func(context.Context, search.Query) ([]T, error),
) ([]byte, error) {
	if decodeErr != nil {
		return nil, problemf(http.StatusBadRequest, TitleBadRequest, "%v", decodeErr)
	}
	rows, err := aggregate(ctx, search.FromRequest(request))
	if err != nil {
		return nil, err
	}
	return json.Marshal(append([]T{}, rows...))
}
