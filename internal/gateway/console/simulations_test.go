package console_test

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/clustertest/servertest"
)

func TestAccessToSimulations(t *testing.T) {
	const host = "tutti.acme.io"
	cluster, err := servertest.Open(t, tutti.Options{Protected: true, Hosts: []string{host}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cluster.Close(context.Background()) })
	if _, err := cluster.CreateAdmin(t.Context(), "admin", password); err != nil {
		t.Fatal(err)
	}
	send := func(want int, username, method, path, body string) string {
		t.Helper()
		r, w := httptest.NewRequest(method, "http://"+host+path, strings.NewReader(body)), httptest.NewRecorder()
		r.SetBasicAuth(username, password)
		r.Header.Set("Content-Type", "application/json")
		if cluster.Handler().ServeHTTP(w, r); w.Code != want {
			t.Fatalf("%s %s as %s: got %d %s, want %d", method, path, username, w.Code, w.Body, want)
		}
		return w.Body.String()
	}
	const simulations = "/console/simulations"
	begin := func(username string) string {
		t.Helper()
		var created struct{ ID string }
		_ = json.Unmarshal([]byte(send(http.StatusOK, username, "POST", simulations, "")), &created)
		return simulations + "/" + created.ID
	}
	send(http.StatusCreated, "admin", "POST", "/v2/users", `{"username":"bo","password":"`+password+`"}`)
	send(http.StatusForbidden, "bo", "POST", simulations, "")
	send(http.StatusNoContent, "admin", "PUT", "/v2/roles/readonly-admin/users/bo", "")

	first := begin("bo")
	send(http.StatusOK, "bo", "GET", first+"/v2/topology", "") // the simulation accepts the server's host name
	send(http.StatusNotFound, "bo", "GET", first+"/v2/users/admin", "")

	begin("bo")
	send(http.StatusServiceUnavailable, "bo", "POST", simulations, "") // beyond half of them
	send(http.StatusNoContent, "bo", "DELETE", first, "")
	last := begin("bo")
	begin("admin")

	send(http.StatusNoContent, "admin", "DELETE", "/v2/roles/readonly-admin/users/bo", "")
	send(http.StatusForbidden, "bo", "GET", last+"/v2/topology", "")
}
