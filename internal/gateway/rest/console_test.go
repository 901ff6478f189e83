package rest

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

func TestPermissionsListsDeniedOperations(t *testing.T) {
	s := openProtected(t)
	s.as("ada").runScript(`POST /users {"username":"bob","password":"secret"} -> 201`)
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "bob"}, contract.ResourceTypeProcessDefinition, "plain",
		"READ_PROCESS_INSTANCE")
	h := NewAPI(s.cluster, APIOptions{Protected: true}).Permissions("/rights", http.NotFoundHandler())
	send := func(principal string) (status int, denied []string, canReadAll bool) {
		r := httptest.NewRequest("GET", "/rights", nil)
		if principal != "" {
			r.SetBasicAuth(principal, "secret")
		}
		w := httptest.NewRecorder()
		h.ServeHTTP(w, r)
		var body struct {
			Denied     []string
			CanReadAll bool
		}
		_ = json.Unmarshal(w.Body.Bytes(), &body)
		return w.Code, body.Denied, body.CanReadAll
	}
	if status, _, _ := send(""); status != http.StatusUnauthorized {
		t.Errorf("an anonymous caller gets %d", status)
	}
	if status, denied, all := send("ada"); status != http.StatusOK || len(denied) > 0 || !all {
		t.Errorf("the administrator gets %d, is denied %v, sees everything: %v", status, denied, all)
	}
	_, denied, all := send("bob")
	if slices.Contains(denied, "searchProcessInstances") || !slices.Contains(denied, "cancelProcessInstance") ||
		!slices.Contains(denied, "createUser") || all {
		t.Errorf("a reader of one process is denied %v, sees everything: %v", denied, all)
	}
	for _, id := range []string{"some-id", identity.All} { // backups have no ids, so only the wildcard counts
		s.grant(identity.Ref{Type: identity.TypeUser, ID: "bob"}, contract.ResourceTypeBackup, id, "RESTORE")
		_, denied, _ := send("bob")
		for _, operation := range []string{"restore", "changeClusterMode"} {
			if got := slices.Contains(denied, operation); got != (id != identity.All) {
				t.Errorf("with RESTORE on %s, %s is denied: %t", id, operation, got)
			}
		}
	}
}

func TestSavedFiltersArePerUser(t *testing.T) {
	s := openProtected(t)
	s.as("ada").runScript(`POST /users {"username":"bob","password":"secret"} -> 201`)
	h := NewAPI(s.cluster, APIOptions{Protected: true, RequestTimeout: time.Minute}).SavedFilters("/views",
		http.NotFoundHandler())
	for _, c := range []struct {
		who, method, path, body string
		status                  int
		text                    string
	}{
		{"", "GET", "/views", "", 401, "requires authentication"},
		{"ada", "GET", "/views", "", 200, "[]"},
		{"ada", "PUT", "/views/Late%20orders", `{"address":"/instances?state=stopped"}`, 204, ""},
		{"ada", "PUT", "/views/Elsewhere", `{"address":"https://example.com"}`, 400, "begin with /"},
		{"ada", "PUT", "/views/Elsewhere", `{"address":"//evil.example/x"}`, 400, "stay on this server"},
		{"ada", "PUT", "/views/Elsewhere", `{"address":"/\\evil.example"}`, 400, "stay on this server"},
		{"ada", "PUT", "/views/Nothing", `nothing`, 400, "expected"},
		{"ada", "PUT", "/views/" + strings.Repeat("x", 101), `{"address":"/"}`, 400, "1 to 100 characters"},
		{"ada", "GET", "/views", "", 200, `[{"name":"Late orders","address":"/instances?state=stopped"}]`},
		{"bob", "GET", "/views", "", 200, "[]"},
		{"bob", "DELETE", "/views/Late%20orders", "", 404, "no saved view"},
		{"bob", "PUT", "/views/Mine", `{"address":"/tasks"}`, 204, ""},
		{"bob", "DELETE", "/views/Mine", "", 204, ""},
		{"bob", "GET", "/views", "", 200, "[]"},
		{"bob", "POST", "/views", "{}", 405, "PUT or DELETE"},
		{"bob", "GET", "/viewsandmore", "", 404, ""},
	} {
		r := httptest.NewRequest(c.method, c.path, strings.NewReader(c.body))
		if c.who != "" {
			r.SetBasicAuth(c.who, "secret")
		}
		w := httptest.NewRecorder()
		h.ServeHTTP(w, r)
		if w.Code != c.status || !strings.Contains(w.Body.String(), c.text) {
			t.Errorf("%s %s %s: %d %s, want %d %s", c.who, c.method, c.path, w.Code, w.Body, c.status, c.text)
		}
	}
}
