//go:build integration

package export

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/cli/bench"
)

// BenchmarkExporterCost runs "tutti bench" without and with each sink in turn, and reports the median ratios. The CPU
// time is that of the server's whole life, including the export of any backlog.
func BenchmarkExporterCost(b *testing.B) {
	kafka, binary := startBroker(b), buildServer(b)
	webhook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
	}))
	defer webhook.Close()
	measure := func(exporter string) (cpu, rate float64) {
		s := newServer(b, binary, 1, exporter)
		s.start(b)
		var report bench.Report
		check(b, json.Unmarshal(s.run(b, "bench", "--url", s.url.Load().(string), "--scenario", "one-task",
			"--warmup", "0s", "--duration", "5s"), &report))
		s.waitExported(b)
		s.kill()
		used := s.cmd.ProcessState.UserTime() + s.cmd.ProcessState.SystemTime()
		return float64(used.Microseconds()) / float64(report.OneTask.Created), report.OneTask.CompletedPerSecond
	}
	ratios := map[string][]float64{}
	for b.Loop() {
		baseCPU, baseRate := measure("")
		round := fmt.Sprintf("none: %.0f µs, %.0f/s", baseCPU, baseRate)
		for name, exporter := range map[string]string{
			"kafka":   fmt.Sprintf("e.kafka.brokers: %q", kafka.address),
			"webhook": fmt.Sprintf("e.webhook: {url: %q, secret: %s}", webhook.URL, testSecret),
		} {
			cpu, rate := measure(exporter)
			ratios[name+"-cpu"] = append(ratios[name+"-cpu"], cpu/baseCPU)
			ratios[name+"-throughput"] = append(ratios[name+"-throughput"], rate/baseRate)
			round += fmt.Sprintf("; %s: %.0f µs, %.0f/s", name, cpu, rate)
		}
		b.Log(round)
	}
	for unit, values := range ratios {
		slices.Sort(values)
		b.ReportMetric(values[len(values)/2], unit)
	}
}
