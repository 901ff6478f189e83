package servercmd

import (
	"encoding/json"
	"io"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

func TestDemoHistoryRejectsAnExistingServer(t *testing.T) {
	c := demoCommand(management.Build{})
	c.SetOut(io.Discard)
	c.SetErr(io.Discard)
	c.SetArgs([]string{"--history", "--address", "http://127.0.0.1:1"})
	if err := c.ExecuteContext(t.Context()); err == nil || !strings.Contains(err.Error(), "its own server") {
		t.Errorf("got %v", err)
	}
}

func TestDemoHistoryRejectsAnExistingDirectory(t *testing.T) {
	_, err := run(t, t.Context(), "demo", "--history", "--output", t.TempDir())
	if err == nil || !strings.Contains(err.Error(), "must be a new directory") {
		t.Errorf("got %v", err)
	}
}

func TestDemoHistory(t *testing.T) {
	if testing.Short() {
		t.Skip("seeds 5,000 instances")
	}
	const password = "long-enough-1"
	ctx, cfg, startedAt := t.Context(), config.Default(), time.Now()
	cfg.Data, cfg.Listen, cfg.Management, cfg.Auth = config.InMemory, "127.0.0.1:0", config.Off, config.On
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	s, err := startServer(ctx, management.Build{}, cfg, new(slog.LevelVar))
	check(err)
	defer func() { check(s.stop()) }()
	check(s.seedHistory(ctx, password))
	if err := s.seedHistory(ctx, password); err == nil || !strings.Contains(err.Error(), "requires an empty cluster") {
		t.Errorf("seeding a cluster with data: %v", err)
	}
	if now, err := s.cluster.Now(ctx); err != nil || now.Before(startedAt) {
		t.Errorf("the clock is in the past: %v, %v", now, err)
	}
	type result struct {
		Page  struct{ TotalItems int }
		Items []struct{ StartDate, EndDate time.Time }
	}
	search := func(user, resource, filter string) (found result) {
		c, err := client.New(client.WithoutEnvironment(), client.WithAddress(s.url()), client.WithBasicAuth(user, password))
		check(err)
		defer c.Close()
		response, err := c.Call(ctx, "POST", "/"+resource+"/search", json.RawMessage(`{"filter":{`+filter+`}}`))
		check(err)
		check(json.Unmarshal(response, &found))
		return found
	}
	for _, c := range []struct {
		user, resource, filter string
		want                   int
	}{
		{"admin", "users", ``, 6},
		{"operator", "process-definitions", `"version":1`, 10},
		{"operator", "process-definitions", `"version":2`, 2},
		{"operator", "process-instances", ``, 5000},
		{"operator", "process-instances", `"businessId":{"$exists":false}`, 0},
		{"operator", "process-instances", `"state":"SUSPENDED"`, 5},
		{"operator", "process-instances", `"state":"TERMINATED"`, 25},
		{"operator", "incidents", `"state":"ACTIVE"`, 107 + 8*2 + 14 + 6 + 9 + 5},
		{"operator", "incidents", `"state":"RESOLVED"`, 21},
		{"operator", "incidents", `"errorType":"DECISION_EVALUATION_ERROR"`, 14},
		{"operator", "incidents", `"processDefinitionId":"payment"`, 107},
		{"operator", "jobs", `"state":"CREATED"`, 30 + 20},
		{"operator", "agent-instances", ``, 290},
		{"lead", "user-tasks", `"state":"CREATED"`, 300},
		{"worker", "user-tasks", `"state":"CREATED"`, 100 + 70 + 40},
		{"worker", "process-instances", ``, 0},
	} {
		if got := search(c.user, c.resource, c.filter).Page.TotalItems; got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
	medianHours := func(region string) float64 {
		var hours []float64
		for _, i := range search("operator", "process-instances", `"processDefinitionId":"order-fulfillment",`+
			`"state":"COMPLETED","variables":[{"name":"region","value":"\"`+region+`\""}]`).Items {
			hours = append(hours, i.EndDate.Sub(i.StartDate).Hours())
		}
		slices.Sort(hours)
		return hours[len(hours)/2]
	}
	if ratio := medianHours("south") / medianHours("north"); ratio < 7 || ratio > 11 {
		t.Errorf("south is %.1f times slower than north, want about 9", ratio)
	}
}
