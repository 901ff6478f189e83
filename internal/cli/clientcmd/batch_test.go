package clientcmd

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/tuttitest"
)

func TestBatchActionOnATerminal(t *testing.T) {
	c := tuttitest.New(t)
	c.Deploy("testdata/parcel-1.bpmn")
	c.Start("parcel", nil)
	c.Start("parcel", nil)
	server := httptest.NewServer(c.Handler())
	defer server.Close()
	p := &testShell{cluster: c, address: server.URL, other: sourceAddress}
	for _, step := range []struct{ answer, output, remaining string }{
		{"\n", "nothing was changed\n[status 1]", "2\n"},
		{"no\n", "nothing was changed\n[status 1]", "2\n"},
		{"Y\n", "(2/2)", "0\n"}, // the progress bar
	} {
		p.terminalInput = step.answer
		output := p.run(t, "tutti cancel --process parcel")
		if !strings.HasPrefix(output, "Cancel 2 process instances on http://127.0.0.1:8080? [y/N]") ||
			!strings.Contains(output, step.output) || p.run(t, "tutti count") != step.remaining {
			t.Errorf("%q: got %q", step, output)
		}
	}
}

func TestCountExceedsTheCapOnTotals(t *testing.T) {
	c := tuttitest.New(t)
	c.Deploy("testdata/parcel-1.bpmn")
	for _, simultaneous := range []int{1, 1, 1, 1, 7, 2, 2, 1} {
		for range simultaneous {
			c.Start("parcel", nil)
		}
		c.Advance(time.Hour)
	}
	var searches atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { // caps totals at 3
		if r.URL.Path != "/v2/process-instances/search" {
			c.Handler().ServeHTTP(w, r)
			return
		}
		searches.Add(1)
		response := httptest.NewRecorder()
		c.Handler().ServeHTTP(response, r)
		var body map[string]any
		if err := json.Unmarshal(response.Body.Bytes(), &body); err != nil {
			t.Error(err)
		}
		if page := body["page"].(map[string]any); page["totalItems"].(float64) > 3 {
			page["totalItems"], page["hasMoreTotalItems"] = 3, true
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(body)
	}))
	defer server.Close()
	p := &testShell{cluster: c, address: server.URL, other: sourceAddress}
	for line, want := range map[string]string{"tutti count": "16\n", "tutti count --started 7h..2h": "14\n"} {
		if got := p.run(t, line); got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
	searches.Store(0)
	got := p.run(t, "tutti cancel --process parcel --yes")
	if got != "Canceled 16 of 16 process instances.\n" || searches.Load() != 1 {
		t.Errorf("--yes needs no count: got %q after %d searches, want one search", got, searches.Load())
	}
}
