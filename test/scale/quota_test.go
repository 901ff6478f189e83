//go:build integration

package scale

import (
	"context"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var (
	quotaRate   = flag.Int("quota.rate", 200, "request rate of the limited tenant")
	floodRate   = flag.Int("quota.flood", 4000, "requests per second that a flood attempts; 0 means as many as possible")
	quotaRounds = flag.Int("quota.rounds", 5, "repetitions of all phases")
	quotaPhase  = flag.Duration("quota.phase", 6*time.Second, "duration of a phase")
)

const (
	quietRate        = 100 // requests per second
	floodConnections = 64
)

// Each tenant has a user of the same name.
const quotaConfig = `
tutti: {auth: "on", multi-tenancy: true, quotas.overrides: [{tenant: limited, request-rate: %d}]}
camunda.security.initialization:
  users: [{username: quiet, password: benchmark}, {username: limited, password: benchmark},
    {username: unlimited, password: benchmark}]
  tenants: [{tenant-id: quiet, name: Quiet, users: [quiet]}, {tenant-id: limited, name: Limited, users: [limited]},
    {tenant-id: unlimited, name: Unlimited, users: [unlimited]}]
  roles: [{role-id: starter, name: Starter, users: [quiet, limited, unlimited]}]
  authorizations:
    - {owner-type: ROLE, owner-id: starter, resource-type: RESOURCE, resource-id: "*", permissions: [CREATE]}
    - {owner-type: ROLE, owner-id: starter, resource-type: PROCESS_DEFINITION, resource-id: "*",
       permissions: [CREATE_PROCESS_INSTANCE]}
`

const quotaDeployment = "--b\r\nContent-Disposition: form-data; name=\"tenantId\"\r\n\r\n%s\r\n" +
	"--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"p.bpmn\"\r\n\r\n" +
	`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d" targetNamespace="n">
<process id="p" isExecutable="true"><startEvent id="a"/><sequenceFlow id="f" sourceRef="a" targetRef="b"/>
<task id="b"/><sequenceFlow id="g" sourceRef="b" targetRef="c"/><endEvent id="c"/></process></definitions>` +
	"\r\n--b--"

// postAs sends a request as the user of a tenant. It returns the status, or 0 if there is no response.
func (n node) postAs(tenant, path, contentType, body string) int {
	r, err := http.NewRequest(http.MethodPost, n.api+path, strings.NewReader(body))
	if err != nil {
		return 0
	}
	r.SetBasicAuth(tenant, "benchmark")
	r.Header.Set("Content-Type", contentType)
	response, err := httpClient.Do(r)
	if err != nil {
		return 0
	}
	defer response.Body.Close()
	_, _ = io.Copy(io.Discard, response.Body)
	return response.StatusCode
}

// traffic is the outcome of one tenant's requests in a phase.
type traffic struct {
	mu sync.Mutex
	// The latencies of the accepted requests. In the first second of a phase, a flood uses its quota's burst.
	firstSecond, latencies []time.Duration
	refused                int
}

// send creates instances at a fixed rate until ctx is done, and ignores Retry-After. A rate of 0 does not pause.
func (t *traffic) send(ctx context.Context, b *testing.B, n node, tenant string, rate int) {
	body, began := `{"processDefinitionId":"p","tenantId":"`+tenant+`"}`, time.Now()
	var count atomic.Int64
	var senders sync.WaitGroup
	for range floodConnections {
		senders.Go(func() {
			for {
				due := time.Now() // the latency includes any wait for a free connection
				if rate > 0 {
					due = began.Add(time.Duration(count.Add(1)) * time.Second / time.Duration(rate))
					select {
					case <-time.After(time.Until(due)):
					case <-ctx.Done():
					}
				}
				if ctx.Err() != nil {
					return
				}
				status := n.postAs(tenant, "/v2/process-instances", "application/json", body)
				latency := time.Since(due)
				t.mu.Lock()
				switch {
				case status == http.StatusOK && due.Sub(began) < time.Second:
					t.firstSecond = append(t.firstSecond, latency)
				case status == http.StatusOK:
					t.latencies = append(t.latencies, latency)
				case status == http.StatusServiceUnavailable:
					t.refused++
				default:
					b.Errorf("the tenant %s got the status %d", tenant, status)
				}
				t.mu.Unlock()
			}
		})
	}
	senders.Wait()
}

// percentile returns a latency in milliseconds.
func percentile(latencies []time.Duration, p int) float64 {
	if len(latencies) == 0 {
		return 0
	}
	slices.Sort(latencies)
	return latencies[(len(latencies)-1)*p/100].Seconds() * 1000
}

// BenchmarkQuotaIsolation measures the latency of a quiet tenant while another tenant creates instances too. The phases
// alternate, so that a drift of the machine affects all of them.
func BenchmarkQuotaIsolation(b *testing.B) {
	file := filepath.Join(b.TempDir(), "tutti.yaml")
	check(b, os.WriteFile(file, fmt.Appendf(nil, quotaConfig, *quotaRate), 0o600))
	n := startNode(b, "--config", file)
	for _, tenant := range []string{"quiet", "limited", "unlimited"} {
		form := fmt.Sprintf(quotaDeployment, tenant)
		if status := n.postAs(tenant, "/v2/deployments", "multipart/form-data; boundary=b", form); status != http.StatusOK {
			b.Fatalf("the deployment for %s got the status %d", tenant, status)
		}
	}
	phases := []struct {
		name, tenant string
		rate         int
		quiet, other traffic
	}{
		{name: "alone"},
		{name: "at-quota", tenant: "limited", rate: *quotaRate},
		{name: "flood-with-quota", tenant: "limited", rate: *floodRate},
		{name: "flood-without-quota", tenant: "unlimited", rate: *floodRate},
	}
	for range *quotaRounds {
		for i := range phases {
			p := &phases[i]
			ctx, cancel := context.WithTimeout(b.Context(), *quotaPhase)
			var other sync.WaitGroup
			if p.tenant != "" {
				other.Go(func() { p.other.send(ctx, b, n, p.tenant, p.rate) })
			}
			p.quiet.send(ctx, b, n, "quiet", quietRate)
			other.Wait()
			cancel()
			// A search returns when the read model has caught up, so that no backlog affects the next phase.
			n.postAs("quiet", "/v2/process-instances/search", "application/json", "{}")
		}
	}
	seconds := float64(*quotaRounds) * quotaPhase.Seconds()
	for i := range phases {
		p := &phases[i]
		p99, accepted := percentile(p.quiet.latencies, 99), len(p.other.firstSecond)+len(p.other.latencies)
		b.ReportMetric(p99, p.name+"-p99-ms")
		b.Logf("%-20s quiet tenant: p50 %.1f ms, p99 %.1f ms (%.1f times alone), p99 in the first second %.1f ms, "+
			"%d refused; other tenant: %.0f accepted and %.0f refused per second",
			p.name, percentile(p.quiet.latencies, 50), p99, p99/percentile(phases[0].quiet.latencies, 99),
			percentile(p.quiet.firstSecond, 99), p.quiet.refused, float64(accepted)/seconds, float64(p.other.refused)/seconds)
	}
}
