package rest

import (
	"encoding/json"
	"net/http"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

// savedFilter is a named console URL.
type savedFilter struct {
	Name    string `json:"name"`
	Address string `json:"address"`
}

// SavedFilters serves the caller's saved filters: GET path lists them, PUT path/NAME saves one and DELETE path/NAME
// deletes one. Anonymous callers share one list. Clients have none: filters belong to a username, which a client id
// can equal.
func (a *API) SavedFilters(path string, next http.Handler) http.Handler {
	return a.mountAuthenticated(path, next, func(
		w http.ResponseWriter, r *http.Request, principal identity.Principal, subpath string,
	) *Problem {
		return a.serveSavedFilters(w, r, principal, strings.TrimPrefix(subpath, "/"))
	})
}

// mountAuthenticated routes path and its subpaths to serve after authentication, and other requests to next. The
// subpath is empty or starts with a slash.
func (a *API) mountAuthenticated(
	path string, next http.Handler, serve func(
		w http.ResponseWriter, r *http.Request, principal identity.Principal, subpath string,
	) *Problem,
) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		subpath, ok := strings.CutPrefix(r.URL.Path, path)
		if !ok || subpath != "" && subpath[0] != '/' {
			next.ServeHTTP(w, r)
			return
		}
		setSecurityHeaders(w.Header())
		principal, problem := a.requireCaller(r)
		if problem == nil {
			problem = serve(w, r, principal, subpath)
		}
		if problem != nil {
			WriteProblem(w, r, problem)
		}
	})
}

func (a *API) serveSavedFilters(
	w http.ResponseWriter, r *http.Request, principal identity.Principal, name string,
) *Problem {
	cmd := &globaltables.SaveView{View: identity.View{Owner: principal.ID, Name: name}}
	switch {
	case principal.Type == identity.TypeClient:
		return problemf(http.StatusForbidden, TitleForbidden, "only users have saved filters, and '%s' is a client",
			principal.ID)
	case principal.APITokenID != "":
		return problemf(http.StatusForbidden, TitleForbidden, "an API token cannot use the saved filters of its owner")
	case r.Method == http.MethodGet && name == "":
		all := []savedFilter{}
		for _, v := range a.cluster.Directory().Views(principal.ID) {
			all = append(all, savedFilter{v.Name, v.Address})
		}
		body, _ := json.Marshal(all) // never fails
		_ = writeBody(w, http.StatusOK, jsonContentType, body)
		return nil
	case r.Method == http.MethodPut && name != "":
		var given savedFilter
		if json.NewDecoder(http.MaxBytesReader(w, r.Body, maxLoginBody)).Decode(&given) != nil {
			return problemf(http.StatusBadRequest, TitleBadRequest, `expected {"address": "/…"}`)
		}
		cmd.View.Address = given.Address
	case r.Method == http.MethodDelete && name != "":
		cmd.Delete = true
	default:
		return problemf(http.StatusMethodNotAllowed, TitleMethodNotAllowed,
			"expected GET for all saved filters, PUT or DELETE for one by its name")
	}
	if p := a.executeAs(r, principal, cmd); p != nil {
		return p
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}
