package grpc_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
)

// rest calls the cluster's REST API, optionally as a user whose password is "secret".
func (s *testServer) rest(method, path, body string, username ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, "http://localhost/v2"+path, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/json")
	if len(username) > 0 {
		r.SetBasicAuth(username[0], "secret")
	}
	w := httptest.NewRecorder()
	s.cluster.Handler().ServeHTTP(w, r)
	return w
}

// searchKey returns the named key of a search's only result.
func (s *testServer) searchKey(path, name string) int64 {
	s.t.Helper()
	w := s.rest(http.MethodPost, path, `{}`)
	var found struct{ Items []map[string]any }
	if err := json.Unmarshal(w.Body.Bytes(), &found); err != nil || len(found.Items) != 1 {
		s.t.Fatalf("%s found %s", path, w.Body)
	}
	key, err := strconv.ParseInt(found.Items[0][name].(string), 10, 64)
	if err != nil {
		s.t.Fatal(err)
	}
	return key
}

func text(key int64) string { return strconv.FormatInt(key, 10) }
