package tutti_test

import (
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/tutti-io/tutti"
)

func TestResponsesForExistingTools(t *testing.T) {
	cluster, err := tutti.Open(tutti.Options{Logger: slog.New(slog.DiscardHandler), BodyLimit: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close(t.Context())
	for _, c := range []struct {
		method, path, authorization string
		status                      int
		want                        string
	}{
		{"POST", "/v1/tasks/search", "", 404, "/v2/user-tasks/search"},
		{"GET", "/v1/flownode-instances/7", "", 404, "/v2/element-instances/search"},
		{"GET", "/v1/other", "", 404, "v1 APIs are not supported"},
		{"GET", "/v2/topology", "Basic ZGVtbzpkZW1v", 200, `"brokerId":"0"`}, // c8ctl sends demo:demo by default
		{"GET", "/v2/topology", "Bearer unknown", 200, `"state":"active"`},
		{"GET", "/v2/authentication/me", "Basic ZGVtbzpkZW1v", 401, ""}, // the caller is anonymous, not demo
		{"GET", "/v2/system/configuration", "", 200, `"maxRequestSize":1048576`},
	} {
		request, response := httptest.NewRequest(c.method, "http://localhost"+c.path, nil), httptest.NewRecorder()
		request.Header.Set("Authorization", c.authorization)
		cluster.Handler().ServeHTTP(response, request)
		if response.Code != c.status || !strings.Contains(response.Body.String(), c.want) {
			t.Errorf("%s %s: got %d %s, want %d with %s", c.method, c.path, response.Code, response.Body, c.status, c.want)
		}
	}
}
