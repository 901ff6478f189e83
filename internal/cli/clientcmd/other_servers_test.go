package clientcmd

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
)

// runAgainst runs a command line against a server that returns the JSON from respond.
func runAgainst(t *testing.T, line string, respond func(*http.Request) (int, string)) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		status, body := respond(r)
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		fmt.Fprint(w, body)
	}))
	defer server.Close()
	shell := &testShell{address: server.URL, other: sourceAddress, profiles: filepath.Join(t.TempDir(), "profiles.json")}
	return shell.run(t, line)
}

// The topology shows no recovering partition, as when another operator has already changed the mode.
func TestFailedRestoreIsReportedByStatus(t *testing.T) {
	got := runAgainst(t, "tutti admin restore 7", func(r *http.Request) (int, string) {
		if r.Method == http.MethodPost {
			return http.StatusAccepted, `{"changeId":"1"}`
		}
		return http.StatusOK, `{"status":"FAILED","brokers":[]}`
	})
	if !strings.Contains(got, "backup 7 was not restored") {
		t.Error(got)
	}
}

func TestJobListWorksWithAPI89(t *testing.T) {
	got := runAgainst(t, "tutti jobs", func(r *http.Request) (int, string) {
		body, _ := io.ReadAll(r.Body)
		if text := string(body); strings.Contains(text, "PRIORITY_UPDATED") || strings.Contains(text, "TIMEOUT_UPDATED") {
			return http.StatusBadRequest, `{"detail":"unknown state"}`
		}
		return http.StatusOK, `{"items":[],"page":{"totalItems":0}}`
	})
	if !strings.Contains(got, "No jobs.") {
		t.Error(got)
	}
}
