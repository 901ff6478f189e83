package rest

import (
	"encoding/json"
	"net/http"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// Rights tells a page which operations its reader may not use with anything, so that it does not offer them, whether what is Private is for them, their
// tenants, and who they are; nobody, where nobody logged in. Everybody may ask who may come in.
func (a *API) Rights(path string, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != path || r.Method != http.MethodGet {
			next.ServeHTTP(w, r)
			return
		}
		setHeaders(w.Header())
		who, problem := a.somebody(r)
		if problem != nil {
			WriteProblem(w, r, problem)
			return
		}
		denied := []string{}
		if access := a.cluster.Access(who); access != nil {
			for _, op := range contract.Operations {
				if !access.Permits(identity.RuleOf(op.ID), identity.Subject{}) {
					denied = append(denied, op.ID)
				}
			}
		}
		body, _ := json.Marshal(map[string]any{"denied": denied, "seesAll": a.seesAll(who), "tenants": a.tenantsOf(who), "user": who.ID}) // never fails
		_ = writeBody(w, http.StatusOK, jsonType, body)
	})
}

// tenantsOf lists the tenants of somebody by id and name, where tenants are kept apart.
func (a *API) tenantsOf(who identity.Principal) []map[string]string {
	out := []map[string]string{}
	if access := a.cluster.Access(who); access != nil {
		d := a.cluster.Directory()
		if all, ids := access.Tenants(); !all {
			for _, id := range ids {
				out = append(out, map[string]string{"id": id, "name": d.Container(identity.Ref{Type: identity.TypeTenant, ID: id}).Name})
			}
		}
	}
	return out
}
