package rest

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// maxConsoleQueryBody limits the filter of a console statistics request, in bytes.
const maxConsoleQueryBody = 1 << 20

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
		_ = writeBody(w, http.StatusOK, jsonContentType, response)
		return nil
	})
}

func (a *API) computeStatistics(ctx context.Context, request consoleQuery) (_ []byte, err error) {
	view, name, body := request.view, request.name, request.body
	switch name {
	case "/incident-groups":
		var q contract.IncidentSearchQuery
		if err = contract.Decode(body, &q); err == nil {
			return marshalRows(view.Statistics().IncidentGroups(ctx, search.FromRequest(&q)))
		}
	case "/element-durations":
		var q contract.ProcessInstanceSearchQuery
		if err = contract.Decode(body, &q); err == nil {
			return marshalRows(view.Statistics().ElementDurations(ctx, search.FromRequest(&q)))
		}
	case "/job-backlog":
		var q contract.JobSearchQuery
		if err = contract.Decode(body, &q); err == nil {
			return marshalRows(view.Statistics().JobBacklogs(ctx, search.FromRequest(&q)))
		}
	case "/assignee-workload":
		var q contract.UserTaskSearchQuery
		if err = contract.Decode(body, &q); err == nil {
			return marshalRows(search.TaskList{View: view}.WorkloadByAssignee(ctx, search.FromRequest(&q), a.cluster.Now()))
		}
	case "/group-workload":
		var q contract.UserTaskSearchQuery
		if err = contract.Decode(body, &q); err == nil {
			return marshalRows(search.TaskList{View: view}.WorkloadByGroup(ctx, search.FromRequest(&q), a.cluster.Now()))
		}
	default:
		return nil, problemf(http.StatusNotFound, TitleNotFound,
			"expected /incident-groups, /element-durations, /job-backlog, /assignee-workload or /group-workload, found %q",
			name)
	}
	return nil, problemf(http.StatusBadRequest, TitleBadRequest, "%v", err)
}

// marshalRows encodes rows as a JSON array, even if they are nil.
func marshalRows[T any](rows []T, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	return json.Marshal(append([]T{}, rows...))
}
