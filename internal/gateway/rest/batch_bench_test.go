package rest

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
)

// benchmarkInstances is the size of the benchmarked batch operation.
const benchmarkInstances = 100_000

const simpleProcesses = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
<process id="nothing" isExecutable="true"><startEvent id="s"/></process>
<process id="waits" isExecutable="true"><startEvent id="ws"/><sequenceFlow id="f" sourceRef="ws" targetRef="a"/>
<serviceTask id="a"><extensionElements><zeebe:taskDefinition type="never"/></extensionElements></serviceTask></process></definitions>`

// BenchmarkLargeBatchOperation cancels 100,000 instances. It reports the time until the operation is visible,
// progresses and ends, the CPU time per item, and the latency of other instances with and without the operation.
func BenchmarkLargeBatchOperation(b *testing.B) {
	for range b.N {
		s := open(b, cluster.Options{Dir: b.TempDir(), Partitions: 1}, APIOptions{})
		startWaitingInstances(b, s)
		alone := time.Now()
		report(b, "alone", measureLatencies(b, s, func() bool { return time.Since(alone) > 5*time.Second }))
		began, cpu := time.Now(), processorTime()
		var seen, moved, accepted, ended time.Duration
		var watching sync.WaitGroup
		var over atomic.Bool
		watching.Go(func() {
			if a := s.send("POST", "/process-instances/cancellation",
				`{"filter": {"processDefinitionId": "waits"}}`); a.status != 200 {
				b.Errorf("the batch operation is refused: %v", a)
			}
			accepted = time.Since(began)
		})
		watching.Go(func() {
			defer over.Store(true)
			for ended == 0 && !b.Failed() {
				found := s.send("POST", "/batch-operations/search", `{}`)
				now := time.Since(began)
				done, _ := found.at("items", 0, "operationsCompletedCount").(json.Number)
				switch {
				case found.text("items", 0, "state") == "COMPLETED":
					ended = now
				case seen == 0 && found.at("items", 0) != nil:
					seen = now
				case moved == 0 && done != "" && done != "0":
					moved = now
				}
				time.Sleep(20 * time.Millisecond) // polling interval
			}
		})
		meanwhile := measureLatencies(b, s, over.Load)
		watching.Wait()
		report(b, "meanwhile", meanwhile)
		b.ReportMetric(seen.Seconds(), "s-seen")
		b.ReportMetric(moved.Seconds(), "s-progress")
		b.ReportMetric(accepted.Seconds(), "s-answered")
		b.ReportMetric(ended.Seconds(), "s-ended")
		b.ReportMetric(float64((processorTime()-cpu).Microseconds())/benchmarkInstances, "µs-cpu/item")
	}
}

func startWaitingInstances(b *testing.B, s *testServer) {
	cmd, rejection := deployment.Prepare("", []*deployment.File{{Name: "simple.bpmn", Content: []byte(simpleProcesses)}})
	if rejection != nil {
		b.Fatal(rejection)
	}
	if _, err := s.cluster.Execute(b.Context(), identity.Principal{}, cmd); err != nil {
		b.Fatal(err)
	}
	var all sync.WaitGroup
	for range 50 {
		all.Go(func() {
			for created := 0; created < benchmarkInstances/50; {
				if _, err := s.cluster.Execute(b.Context(), identity.Principal{},
					&engine.CreateInstance{ProcessID: "waits", Version: -1}); err != nil {
					time.Sleep(10 * time.Millisecond) // back off under overload
					continue
				}
				created++
			}
		})
	}
	all.Wait()
	if err := s.cluster.WaitVisible(context.Background()); err != nil {
		b.Fatal(err)
	}
}

// measureLatencies runs trivial instances until done returns true and returns their sorted durations in milliseconds.
func measureLatencies(b *testing.B, s *testServer, done func() bool) (ms []float64) {
	for !done() {
		began := time.Now()
		if _, err := s.cluster.Execute(b.Context(), identity.Principal{},
			&engine.CreateInstance{ProcessID: "nothing", Version: -1, Await: true}); err != nil {
			b.Fatal("a small instance did not end: ", err)
		}
		ms = append(ms, float64(time.Since(began).Microseconds())/1000)
	}
	slices.Sort(ms)
	return ms
}

// report records the median, p99 and rate of latencies over 50 ms. Compare them with the baseline of the same run.
func report(b *testing.B, when string, ms []float64) {
	total, long := 0.0, 0
	for _, m := range ms {
		if total += m; m > 50 {
			long++
		}
	}
	b.ReportMetric(ms[len(ms)/2], "ms-median-"+when)
	b.ReportMetric(ms[len(ms)*99/100], "ms-p99-"+when)
	b.ReportMetric(float64(long)/(total/1000), "over-50ms/s-"+when)
}

func processorTime() time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		return 0
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
