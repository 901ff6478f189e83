package rest

import (
	"encoding/json"
	"net/http"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

// view is what somebody keeps, as the console knows it.
type view struct {
	Name    string `json:"name"`
	Address string `json:"address"`
}

// Views keeps addresses of the console by name, for whoever is logged in; where nobody has to be, for all. GET path lists them, PUT path/NAME keeps one, and
// DELETE path/NAME forgets it.
func (a *API) Views(path string, next http.Handler) http.Handler {
	return a.below(path, next, func(w http.ResponseWriter, r *http.Request, who identity.Principal, rest string) *Problem {
		return a.keptViews(w, r, who, strings.TrimPrefix(rest, "/"))
	})
}

// below serves a path of the console and what is below it to those who may come in; rest is empty or begins with a slash. next has all other paths.
func (a *API) below(path string, next http.Handler, serve func(w http.ResponseWriter, r *http.Request, who identity.Principal, rest string) *Problem) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		rest, ok := strings.CutPrefix(r.URL.Path, path)
		if !ok || rest != "" && rest[0] != '/' {
			next.ServeHTTP(w, r)
			return
		}
		setHeaders(w.Header())
		who, problem := a.somebody(r)
		if problem == nil {
			problem = serve(w, r, who, rest)
		}
		if problem != nil {
			WriteProblem(w, r, problem)
		}
	})
}

func (a *API) keptViews(w http.ResponseWriter, r *http.Request, who identity.Principal, name string) *Problem {
	cmd := &globaltables.SaveView{View: identity.View{Owner: who.ID, Name: name}}
	switch {
	case r.Method == http.MethodGet && name == "":
		all := []view{}
		for _, v := range a.cluster.Directory().Views(who.ID) {
			all = append(all, view{v.Name, v.Address})
		}
		body, _ := json.Marshal(all) // never fails
		_ = writeBody(w, http.StatusOK, jsonType, body)
		return nil
	case r.Method == http.MethodPut && name != "":
		var given view
		if json.NewDecoder(http.MaxBytesReader(w, r.Body, maxLogin)).Decode(&given) != nil {
			return problemf(http.StatusBadRequest, TitleBadRequest, `expected {"address": "/…"}`)
		}
		cmd.View.Address = given.Address
	case r.Method == http.MethodDelete && name != "":
		cmd.Delete = true
	default:
		return problemf(http.StatusMethodNotAllowed, TitleMethodNotAllowed, "expected GET for all views, PUT or DELETE for one by its name")
	}
	if p := a.execute(r, who, cmd); p != nil {
		return p
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}
