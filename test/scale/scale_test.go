//go:build integration

package scale

import (
	"flag"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"
	"github.com/tutti-io/tutti/internal/service"
)

var (
	duration = flag.Duration("scale.duration", time.Minute, "duration of each run of BenchmarkLoad")
	scenario = flag.String("scale.scenario", "one-task", "scenario of tutti bench")
	backlog  = flag.Int("scale.backlog", 0, "maximum active instances in BenchmarkLoad; 0 for 16 per connection")
	live     = flag.Int64("scale.live", 1_000_000, "running instances in BenchmarkDisk and BenchmarkLeaderChange")
)

// BenchmarkLoad reports the cost of an instance with 32 connections per node. Zero nodes stands for a data directory.
func BenchmarkLoad(b *testing.B) {
	for _, count := range []int{0, 1, 3, 6} {
		b.Run(fmt.Sprint("nodes=", count), func(b *testing.B) {
			database, databaseCPU := "", func() time.Duration { return 0 }
			if count > 0 {
				database = startDatabase(b)
				databaseCPU = readmodeltest.ServerCPU(b, database)
			}
			measureLoad(b, startNodes(b, database, max(count, 1)), databaseCPU)
		})
	}
}

func measureLoad(b *testing.B, nodes []node, databaseCPU func() time.Duration) {
	var urls []string
	var before []usage
	for _, n := range nodes {
		urls, before = append(urls, n.api), append(before, n.usage(b))
	}
	databaseBefore, startedAt := databaseCPU(), time.Now()
	runTutti(b, "bench", "--scenario", *scenario, "--url", strings.Join(urls, ","), "--warmup", "1s",
		"--duration", duration.String(), "--connections", fmt.Sprint(32*len(nodes)), "--backlog", fmt.Sprint(*backlog))
	elapsed := time.Since(startedAt)
	var total, busiest usage
	for i, n := range nodes {
		after := n.usage(b)
		total.instances += after.instances
		total.cpuMillis += after.cpuMillis - before[i].cpuMillis
		busiest.cpuMillis = max(busiest.cpuMillis, after.cpuMillis-before[i].cpuMillis)
		busiest.writtenBytes = max(busiest.writtenBytes, after.writtenBytes-before[i].writtenBytes)
		busiest.peakMB = max(busiest.peakMB, after.peakMB)
	}
	b.ReportMetric(total.instances/elapsed.Seconds(), "instances/s")
	b.ReportMetric(total.cpuMillis/total.instances, "nodes-ms")
	b.ReportMetric(busiest.cpuMillis/total.instances, "busiest-ms")
	b.ReportMetric(float64((databaseCPU()-databaseBefore).Milliseconds())/total.instances, "database-ms")
	b.ReportMetric(busiest.writtenBytes/total.instances, "busiest-disk-B")
	b.ReportMetric(busiest.peakMB, "peak-MB")
}

// BenchmarkDisk reports the disk space of the fullest node, and the bytes that the busiest node has written, for the
// same number of running instances on three and on six nodes.
func BenchmarkDisk(b *testing.B) {
	for _, count := range []int{3, 6} {
		b.Run(fmt.Sprint("nodes=", count), func(b *testing.B) {
			nodes := startNodes(b, startDatabase(b), count)
			createInstances(b, nodes)
			var stored, written float64
			for _, n := range nodes {
				stored, written = max(stored, n.storedBytes(b)), max(written, n.usage(b).writtenBytes)
			}
			b.ReportMetric(stored/1e6, "stored-MB")
			b.ReportMetric(written/1e6, "written-MB")
		})
	}
}

// BenchmarkLeaderChange reports the longest time for which a partition acknowledges no command when one of three nodes
// stops gracefully, and when one is killed.
func BenchmarkLeaderChange(b *testing.B) {
	database := startDatabase(b)
	nodes := startNodes(b, database, 3)
	createInstances(b, nodes)
	b.ReportMetric(nodes[0].usage(b).peakMB, "peak-MB")
	for _, signal := range []syscall.Signal{syscall.SIGTERM, syscall.SIGKILL} {
		pause, failures := longestPause(b, nodes[0], func() {
			check(b, nodes[2].Signal(signal))
			_, _ = nodes[2].Wait()
		})
		b.ReportMetric(float64(pause.Milliseconds()), signal.String()+"-pause-ms")
		b.ReportMetric(float64(failures), signal.String()+"-failures")
		nodes[2] = startNodes(b, database, 1)[0]
	}
}

func createInstances(b *testing.B, nodes []node) {
	runTutti(b, "deploy", "--address", nodes[0].api, "../../internal/cluster/testdata/one-task.bpmn")
	const body = `{"processDefinitionId":"one-task","variables":{"orderId":"A-17"}}`
	var created atomic.Int64
	var clients sync.WaitGroup
	for _, n := range slices.Repeat(nodes, 48) {
		clients.Go(func() {
			for created.Load() < *live {
				if n.post("/v2/process-instances", body) == http.StatusOK {
					created.Add(1)
				} else {
					service.Sleep(b.Context(), 100*time.Millisecond) // backpressure
				}
			}
		})
	}
	clients.Wait()
}

// longestPause sends commands to each partition until one that was sent after disturb has succeeded.
func longestPause(b *testing.B, front node, disturb func()) (time.Duration, int64) {
	var isDisturbed atomic.Bool
	var failures atomic.Int64
	var probes sync.WaitGroup
	pauses := make([]time.Duration, 12)
	for i := range pauses {
		probes.Go(func() { // twelve consecutive letters hash to twelve partitions
			body := fmt.Sprintf(`{"name":"probe","correlationKey":"%c","timeToLive":1000}`, 'a'+i)
			for last := time.Now(); service.Sleep(b.Context(), 10*time.Millisecond); {
				isFinal := isDisturbed.Load()
				if front.post("/v2/messages/publication", body) != http.StatusOK {
					failures.Add(1)
					continue
				}
				if pauses[i], last = max(pauses[i], time.Since(last)), time.Now(); isFinal {
					return
				}
			}
		})
	}
	disturb()
	isDisturbed.Store(true)
	probes.Wait()
	return slices.Max(pauses), failures.Load()
}
