package rest

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"net/url"
	"strings"

	"github.com/tutti-io/tutti/api"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// registerRoutes adds a route for every operation of the contract.
func (s *Server) registerRoutes() {
	for i := range contract.Operations {
		op := &contract.Operations[i]
		var h http.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { s.serve(op, w, r) })
		if s.options.Middleware != nil {
			h = s.options.Middleware(op, h)
		}
		s.mux.Handle(op.Method+" "+op.FullPath, h)
	}
	s.mux.Handle("GET "+Base+"/openapi.json", openAPIHandler(api.OpenAPI))
	s.mux.Handle("GET "+contract.TuttiBase+"/openapi.json", openAPIHandler(api.Tutti))
	s.mux.HandleFunc("GET /{$}", s.serveIndex)
	s.mux.HandleFunc("/", s.serveUnmatched)
}

// serveIndex returns the server's name, version and main URLs.
func (s *Server) serveIndex(w http.ResponseWriter, _ *http.Request) {
	text, err := json.MarshalIndent(struct {
		Name     string `json:"name"`
		Version  string `json:"version"`
		API      string `json:"api"`
		Contract string `json:"contract"`
		Topology string `json:"topology"`
	}{"Tutti", cmp.Or(s.options.Version, "development"), Base, Base + "/openapi.json", Base + "/topology"}, "", "  ")
	if err != nil {
		panic(err)
	}
	_ = writeBody(w, http.StatusOK, jsonContentType, append(text, '\n'))
}

// openAPIHandler serves an OpenAPI document.
func openAPIHandler(document []byte) http.Handler {
	sum := sha256.Sum256(document)
	tag := `"` + base64.RawURLEncoding.EncodeToString(sum[:12]) + `"`
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-cache")
		w.Header().Set("Etag", tag)
		if r.Header.Get("If-None-Match") == tag {
			w.WriteHeader(http.StatusNotModified)
			return
		}
		_ = writeBody(w, http.StatusOK, "application/json", document)
	})
}

// serveUnmatched responds with 405 if the path supports another method, and with 404 otherwise.
func (s *Server) serveUnmatched(w http.ResponseWriter, r *http.Request) {
	var allowed []string
	for _, method := range [...]string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodPatch,
		http.MethodDelete} {
		probe := &http.Request{Method: method, URL: &url.URL{Path: r.URL.Path, RawPath: r.URL.RawPath}, Host: r.Host}
		if _, pattern := s.mux.Handler(probe); pattern != "" && pattern != "/" {
			allowed = append(allowed, method)
		}
	}
	if len(allowed) == 0 {
		s.notFound(w, r)
		return
	}
	list := strings.Join(allowed, ", ")
	w.Header().Set("Allow", list)
	s.fail(w, r, problemf(http.StatusMethodNotAllowed, TitleMethodNotAllowed, "this path supports %s, found %s",
		list, r.Method))
}

func (s *Server) notFound(w http.ResponseWriter, r *http.Request) {
	if problem := v1NotFound(r.URL.Path); problem != nil {
		s.fail(w, r, problem)
		return
	}
	base := Base
	if strings.HasPrefix(r.URL.Path, contract.TuttiBase+"/") {
		base = contract.TuttiBase
	}
	s.fail(w, r, problemf(http.StatusNotFound, TitleNotFound,
		"nothing is served at this path; the API is under %s and its operations are listed in %s/openapi.json", base, base))
}
