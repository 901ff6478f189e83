package usertask

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
)

func TestEscalateHandlesEachStatus(t *testing.T) {
	for _, c := range []struct {
		status, requests int
		title, want      string
	}{
		{204, 1, "", "<nil>"},
		{400, 1, "INVALID_ARGUMENT", "invalid update: reason"},
		{404, 1, "NOT_FOUND", "<nil>"},
		{409, 1, "INVALID_STATE", "task cannot be updated now"},
		{500, 1, "INTERNAL", "server error"},
		{503, 5, "RESOURCE_EXHAUSTED", "try again later"},
	} {
		t.Run(fmt.Sprint(c.status), func(t *testing.T) {
			var requests atomic.Int32
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				requests.Add(1)
				w.Header().Set("Content-Type", "application/problem+json")
				w.WriteHeader(c.status)
				fmt.Fprintf(w, `{"status":%d,"title":%q,"detail":"reason"}`, c.status, c.title)
			}))
			defer server.Close()
			api, err := Connect(server.URL)
			if err != nil {
				t.Fatal(err)
			}
			defer api.Close()
			got := fmt.Sprint(Escalate(t.Context(), api, "1"))
			if !strings.HasPrefix(got, c.want) || int(requests.Load()) != c.requests {
				t.Errorf("got %q after %d requests, want %q after %d", got, requests.Load(), c.want, c.requests)
			}
		})
	}
}
