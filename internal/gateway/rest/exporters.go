package rest

import (
	"encoding/json"
	"net/http"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// AppendEntity appends the JSON with which the API responds to a request for an entity by its key. It supports the
// entities that have lifecycle events.
func AppendEntity(b []byte, entity record.Record) []byte {
	switch r := entity.(type) {
	case *record.ProcessInstance:
		result := toProcessInstance(r)
		return result.AppendJSON(b)
	case *record.ElementInstance:
		result := toElementInstance(r)
		return result.AppendJSON(b)
	case *record.UserTask:
		result := toUserTask(r)
		return result.AppendJSON(b)
	case *record.Incident:
		result := toIncident(r)
		return result.AppendJSON(b)
	case *record.Variable:
		result := toVariable(r)
		return result.AppendJSON(b)
	case *record.Audit:
		result := toAudit(r)
		return result.AppendJSON(b)
	}
	return append(b, "null"...)
}

// Exporters serves the status of the exporters at path, to callers that may read the exporting status.
func (a *API) Exporters(path string, next http.Handler) http.Handler {
	return a.mountAuthenticated(path, next, func(
		w http.ResponseWriter, r *http.Request, principal identity.Principal, subpath string,
	) *Problem {
		const operation = "getExportingStatus"
		if access := a.cluster.Access(principal); access != nil &&
			!mayAttempt(access, operation, identity.RuleOf(operation)) {
			return permissionDenied(operation, identity.Subject{ID: identity.All})
		}
		if subpath != "" || r.Method != http.MethodGet {
			return problemf(http.StatusNotFound, TitleNotFound, "expected GET %s", path)
		}
		statuses, err := a.cluster.Exporters(r.Context())
		if err != nil {
			return problemf(http.StatusServiceUnavailable, "UNAVAILABLE", "cannot read the exporters' cursors: %v", err)
		}
		body, _ := json.Marshal(statuses) // never fails
		_ = writeBody(w, http.StatusOK, jsonContentType, body)
		return nil
	})
}
