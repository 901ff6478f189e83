//go:build integration

package scale

import (
	"bufio"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
)

var binary = flag.String("scale.binary", "../../bin/tutti", "server binary")

var httpClient = &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 256}}

// node is a server process.
type node struct {
	*os.Process
	api, management, data string
}

// startDatabase returns the URL of a durable database.
func startDatabase(b *testing.B) string {
	return pgtest.Start(b, "fsync=on", "synchronous_commit=on", "full_page_writes=on", "shared_buffers=1GB",
		"max_wal_size=4GB", "max_connections=200").URL()
}

// startNodes starts a balanced cluster with 13 partitions, or a single node if database is empty.
func startNodes(b *testing.B, database string, count int) (nodes []node) {
	for range count {
		nodes = append(nodes, startNode(b, "--database", database, "--partitions", "13"))
	}
	for nodes[0].post("/cluster/v2/rebalance", "{}") == http.StatusGatewayTimeout {
		b.Log("still rebalancing")
	}
	return nodes
}

// startNode starts a server with additional flags and waits until it is ready.
func startNode(b *testing.B, flags ...string) node {
	data := b.TempDir()
	cmd := exec.Command(*binary, append([]string{"serve", "--data", data, "--listen", "127.0.0.1:0",
		"--management", "127.0.0.1:0", "--grpc", "off"}, flags...)...)
	log, err := cmd.StderrPipe()
	check(b, err)
	check(b, cmd.Start())
	b.Cleanup(func() { _, _ = cmd.Process.Kill(), cmd.Wait() })
	lines, ready := bufio.NewScanner(log), regexp.MustCompile(`Ready.* management=(\S+) .*api=(\S+)`)
	for !ready.MatchString(lines.Text()) {
		if !lines.Scan() {
			b.Fatal("the server has not started")
		}
	}
	addresses := ready.FindStringSubmatch(lines.Text())
	go printProblems(lines)
	return node{Process: cmd.Process, management: addresses[1], api: addresses[2], data: data}
}

func printProblems(log *bufio.Scanner) {
	for log.Scan() {
		if !strings.Contains(log.Text(), "level=INFO") {
			fmt.Println(log.Text())
		}
	}
}

// post returns the status of the response, or 0 if there is none.
func (n node) post(path, body string) int {
	response, err := httpClient.Post(n.api+path, "application/json", strings.NewReader(body))
	if err != nil {
		return 0
	}
	defer response.Body.Close()
	_, _ = io.Copy(io.Discard, response.Body)
	return response.StatusCode
}

// usage holds the counters of a node.
type usage struct{ cpuMillis, instances, writtenBytes, peakMB float64 }

func (n node) usage(b *testing.B) usage {
	response, err := httpClient.Get(n.management + "/actuator/prometheus")
	check(b, err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	check(b, err)
	for _, file := range []string{"io", "status"} {
		content, err := os.ReadFile(fmt.Sprintf("/proc/%d/%s", n.Pid, file))
		check(b, err)
		text = append(text, content...)
	}
	sum := func(name string) (total float64) {
		for _, match := range regexp.MustCompile(`(?m)^`+name+`\s+(\S+)`).FindAllSubmatch(text, -1) {
			value, err := strconv.ParseFloat(string(match[1]), 64)
			check(b, err)
			total += value
		}
		return total
	}
	return usage{
		cpuMillis:    1000 * sum("process_cpu_seconds_total"),
		instances:    sum(`zeebe_element_instance_events_total\{action="completed".*type="PROCESS"\}`),
		writtenBytes: sum("write_bytes:"),
		peakMB:       sum("VmHWM:") / 1024,
	}
}

// storedBytes returns the size of the tables in the node's cache. It omits checkpoints, which are hard links.
func (n node) storedBytes(b *testing.B) (total float64) {
	tables, err := filepath.Glob(filepath.Join(n.data, "cache", "partition-*[0-9]", "*.sst"))
	check(b, err)
	for _, table := range tables {
		if info, err := os.Stat(table); err == nil { // a compaction may have deleted it
			total += float64(info.Size())
		}
	}
	return total
}

func runTutti(b *testing.B, args ...string) {
	if output, err := exec.Command(*binary, args...).CombinedOutput(); err != nil {
		b.Fatalf("tutti %v: %v\n%s", args, err, output)
	}
}

func check(b *testing.B, err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}
