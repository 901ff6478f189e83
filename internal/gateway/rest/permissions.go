package rest

import (
	"encoding/json"
	"net/http"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// Permissions serves the caller's ID, tenants and denied operations at path, and whether the caller may read all
// processes. The console uses them to hide unavailable actions.
func (a *API) Permissions(path string, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != path || r.Method != http.MethodGet {
			next.ServeHTTP(w, r)
			return
		}
		setSecurityHeaders(w.Header())
		principal, problem := a.requireCaller(r)
		if problem != nil {
			WriteProblem(w, r, problem)
			return
		}
		denied := []string{}
		access := a.cluster.Access(principal)
		for _, op := range contract.Operations {
			isDenied := access != nil && !mayAttempt(access, op.ID, identity.RuleOf(op.ID))
			if isDenied || a.rejectExternallyManaged(&op) != nil {
				denied = append(denied, op.ID)
			}
		}
		// never fails
		body, _ := json.Marshal(map[string]any{
			"denied":     denied,
			"canReadAll": a.canReadAll(principal),
			"tenants":    a.tenantsOf(principal),
			"user":       principal.ID,

			"canChangePassword": identityHandlers{api: a}.hasPassword(principal),
		})
		_ = writeBody(w, http.StatusOK, jsonContentType, body)
	})
}

// tenantsOf returns the IDs and names of a principal's tenants. It is empty without multi-tenancy.
func (a *API) tenantsOf(principal identity.Principal) []map[string]string {
	out := []map[string]string{}
	if access := a.cluster.Access(principal); access != nil {
		d := a.cluster.Directory()
		if all, ids := access.Tenants(); !all {
			for _, id := range ids {
				out = append(out, map[string]string{
					"id":   id,
					"name": d.Container(identity.Ref{Type: identity.TypeTenant, ID: id}).Name,
				})
			}
		}
	}
	return out
}
