package tutti

import (
	"bytes"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A restart resets configured listeners and keeps those created through the API.
func TestConfiguredGlobalListenersFollowTheConfiguration(t *testing.T) {
	dir := t.TempDir()
	var log bytes.Buffer
	audit := GlobalListener{ID: "audit", Type: "note", Events: []string{"all"}, Priority: 7}
	request := func(c *Cluster, method, path, body string) string {
		t.Helper()
		r := httptest.NewRequest(method, "http://127.0.0.1/v2/global-task-listeners"+path, strings.NewReader(body))
		r.Header.Set("Content-Type", "application/json")
		w := httptest.NewRecorder()
		c.Handler().ServeHTTP(w, r)
		response, err := io.ReadAll(w.Result().Body)
		if err != nil || w.Code >= http.StatusBadRequest {
			t.Fatalf("%s %s: %d %s %v", method, path, w.Code, response, err)
		}
		return string(response)
	}
	withCluster := func(configured []GlobalListener, want string, then func(*Cluster)) {
		t.Helper()
		c, err := Open(Options{
			Data:            dir,
			Partitions:      2,
			GlobalListeners: configured,
			Logger:          slog.New(slog.NewTextHandler(&log, nil)),
		})
		if err != nil {
			t.Fatal(err)
		}
		found := regexp.MustCompile(`"(API|CONFIGURATION|audit|note|own|other|second)"`).FindAllString(request(c, "POST",
			"/search", `{}`), -1)
		slices.Sort(found)
		if got := strings.ReplaceAll(strings.Join(found, " "), `"`, ""); got != want {
			t.Errorf("with %v there are %s, want %s", configured, got, want)
		}
		if then != nil {
			then(c)
		}
		if err := c.Close(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	withCluster([]GlobalListener{audit, audit, {ID: "second", Type: "note", Events: []string{"sleeping"}}},
		"CONFIGURATION audit note", func(c *Cluster) {
			request(c, "POST", "", `{"id":"own","type":"other","eventTypes":["all"]}`)
			request(c, "PUT", "/audit", `{"type":"other","eventTypes":["creating"]}`)
		})
	for _, problem := range []string{"configured twice", "'sleeping' is not an event type"} {
		if !strings.Contains(log.String(), problem) {
			t.Errorf("the log does not contain %q: %s", problem, &log)
		}
	}
	withCluster([]GlobalListener{audit}, "API CONFIGURATION audit note other own", func(c *Cluster) {
		request(c, "DELETE", "/audit", "")
	})
	withCluster([]GlobalListener{audit}, "API CONFIGURATION audit note other own", nil)
	withCluster(nil, "API other own", nil)
}
