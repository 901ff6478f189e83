//go:build integration

package servercmd

import (
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/postgres/pgtest"
)

// dashboardQueries returns the PromQL expressions of the Grafana dashboard and the alert rules.
func dashboardQueries(t *testing.T) (all []string) {
	t.Helper()
	dir := filepath.Join("..", "..", "..", "packaging", "compose")
	read := func(name string, decode func([]byte, any) error, into any) {
		data, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		if err := decode(data, into); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
	}
	var board struct {
		Panels []struct{ Targets []struct{ Expr string } }
	}
	read("grafana/dashboards/tutti.json", json.Unmarshal, &board)
	for _, panel := range board.Panels {
		for _, target := range panel.Targets {
			all = append(all, target.Expr)
		}
	}
	var alerts struct {
		Groups []struct{ Rules []struct{ Expr string } }
	}
	read("alerts.yaml", yaml.Unmarshal, &alerts)
	for _, group := range alerts.Groups {
		for _, rule := range group.Rules {
			all = append(all, rule.Expr)
		}
	}
	return all
}

var (
	selected = regexp.MustCompile(`\b((?:tutti|zeebe|atomix|http_server|grpc_server|process)_[a-z_]+)(?:\{([^}]*)\})?`)
	quoted   = regexp.MustCompile("`(\\w+)`")
	matcher  = regexp.MustCompile(`(\w+)(=~|!~|!=|=)"([^"]*)"`)
)

// matchesSelector reports whether a metrics line matches a PromQL selector. Prometheus adds the job label.
func matchesSelector(line, name, matchers string) bool {
	if !strings.HasPrefix(line, name+"{") && !strings.HasPrefix(line, name+" ") {
		return false
	}
	have := map[string]string{"job": "tutti"}
	for _, label := range matcher.FindAllStringSubmatch(line, -1) {
		have[label[1]] = label[3]
	}
	for _, m := range matcher.FindAllStringSubmatch(matchers, -1) {
		value, ok := have[m[1]]
		same := value == m[3]
		if strings.HasSuffix(m[2], "~") {
			same = regexp.MustCompile("^(?:" + m[3] + ")$").MatchString(value)
		}
		if !ok || same == strings.HasPrefix(m[2], "!") {
			return false
		}
	}
	return true
}

// checkMetricsDocumented compares the exported metrics with those that docs/monitoring.md lists.
func checkMetricsDocumented(t *testing.T, lines []string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", "monitoring.md"))
	if err != nil {
		t.Fatal(err)
	}
	var listed []string
	for row := range strings.Lines(string(text)) {
		if cells := strings.Split(row, "|"); len(cells) > 4 { // the metrics table, not the alerts table
			for _, name := range quoted.FindAllStringSubmatch(cells[1], -1) {
				listed = append(listed, name[1])
			}
		}
	}
	var exported []string
	for _, line := range lines {
		if words := strings.Fields(line); len(words) == 4 && words[1] == "TYPE" && !strings.HasPrefix(words[2], "go_") &&
			!strings.HasPrefix(words[2], "process_") {
			exported = append(exported, words[2])
		}
	}
	slices.Sort(listed)
	if slices.Sort(exported); !slices.Equal(listed, exported) {
		t.Errorf("docs/monitoring.md lists\n%v\nand there are\n%v", listed, exported)
	}
}

func TestDashboardQueriesMatchExportedMetrics(t *testing.T) {
	s, _ := startTestServer(t, func(c *config.Config) {
		c.GRPC, c.Data, c.BackupDir = "auto:0", t.TempDir(), t.TempDir()
		c.Database, c.Partitions, c.Lease = pgtest.URL(t), 1, time.Minute
	})
	grpcPartitionCount(t, s.grpcListener.Addr(), insecure.NewCredentials())
	if out, err := run(t, t.Context(), "demo", "--pace", "0s", "--address", s.url()); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	response, err := http.Get("http://" + s.managementListener.Addr().String() + "/actuator/prometheus")
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	lines, checked := strings.Split(string(body), "\n"), 0
	lines = append(lines, exporterMetrics(t)...)
	for _, query := range dashboardQueries(t) {
		for _, part := range selected.FindAllStringSubmatch(query, -1) {
			checked++
			if !slices.ContainsFunc(lines, func(line string) bool { return matchesSelector(line, part[1], part[2]) }) {
				t.Errorf("the server has no %s, which is asked for by %s", part[0], query)
			}
		}
	}
	if checked < 20 {
		t.Errorf("only %d metrics were found in the queries", checked)
	}
	checkMetricsDocumented(t, lines)
	for _, line := range []string{
		`zeebe_element_instance_events_total{action="completed",partition="1",type="PROCESS"} 1`,
		`zeebe_job_events_total{action="completed",partition="1"}`,
		`atomix_role{partition="1",partitionGroupName="raft-partition"} 3`,
		`grpc_server_handled_total{grpc_code="OK",grpc_method="Topology",grpc_service="gateway_protocol.Gateway"} 1`,
	} {
		if !strings.Contains(string(body), line) {
			t.Errorf("the metrics lack %s", line)
		}
	}
}
