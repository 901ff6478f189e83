package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Scenarios lists the available scenario names.
var Scenarios = []string{"one-task", "straight-through", "realistic", "realistic-grpc"}

// DefaultScenarios lists the scenarios that run unless others are selected.
var DefaultScenarios = []string{"one-task", "straight-through"}

// Options configures Run.
type Options struct {
	URLs        []string // nodes of one cluster, over which connections are spread; HTTPS is not supported
	GRPC        []string // their gRPC addresses, as host:port
	PID         int      // server process ID; 0 skips resource measurement
	Scenarios   []string
	Duration    time.Duration // measurement time per load
	Warmup      time.Duration // unmeasured time before each load
	Connections int           // for creating instances; as many again complete jobs
	Rate        float64       // instances per second; 0 means unlimited
	Backlog     int           // maximum active instances; 0 means 16 per connection
	Progress    func(string)  // receives progress messages; may be nil
}

// validate fills in defaults and checks the options.
func (o *Options) validate() error {
	if len(o.Scenarios) == 0 {
		o.Scenarios = DefaultScenarios
	}
	for _, name := range o.Scenarios {
		if !slices.Contains(Scenarios, name) {
			return fmt.Errorf("expected a scenario of %v, found %q", Scenarios, name)
		}
	}
	if o.Backlog == 0 {
		o.Backlog = 16 * o.Connections
	}
	switch {
	case len(o.URLs) == 0:
		return errors.New("expected the URL of a server, found none")
	case len(o.GRPC) == 0 && slices.Contains(o.Scenarios, "realistic-grpc"):
		return errors.New("the scenario realistic-grpc needs the server's gRPC address: add --grpc HOST:PORT")
	case o.Connections < 1 || o.Connections > 10_000:
		return fmt.Errorf("expected 1 to 10000 connections, found %d", o.Connections)
	case o.Duration <= 0 || o.Warmup < 0:
		return fmt.Errorf("expected a positive duration and a non-negative warm-up, found %v and %v", o.Duration, o.Warmup)
	case o.Rate < 0 || o.Rate > 1e6:
		return fmt.Errorf("expected a rate from 0 to 1000000, found %v", o.Rate)
	case o.Backlog < o.Connections:
		return fmt.Errorf("expected a backlog of at least one instance per connection (%d), found %d",
			o.Connections, o.Backlog)
	}
	if o.Progress == nil {
		o.Progress = func(string) {}
	}
	return checkPID(o.PID)
}

// Report is the result of a benchmark.
type Report struct {
	Server          Server           `json:"server"`
	OneTask         *Tasks           `json:"oneTask,omitempty"`
	StraightThrough *StraightThrough `json:"straightThrough,omitempty"`
	Realistic       *Tasks           `json:"realistic,omitempty"`
	RealisticGRPC   *Tasks           `json:"realisticGrpc,omitempty"`
}

// Server describes the server under test.
type Server struct {
	URL         string  `json:"url"`
	Version     string  `json:"version"`
	Partitions  int     `json:"partitions"`
	StartMs     float64 `json:"startMs,omitempty"`         // time to first response; spawned servers only
	FileSystem  string  `json:"dataFileSystem,omitempty"`  // spawned servers only
	IdleBytes   int64   `json:"memoryIdleBytes,omitempty"` // resident before any load
	LoadedBytes int64   `json:"memoryAfterBytes,omitempty"`
	PeakBytes   int64   `json:"memoryPeakBytes,omitempty"` // since the server started
}

// Load holds the measurements common to all scenarios.
type Load struct {
	Seconds     float64 `json:"seconds"`
	Connections int     `json:"connections"`
	Rate        float64 `json:"rate,omitempty"`
	Rejected    int64   `json:"rejected"` // backpressure responses, which were retried
	Failed      int64   `json:"failed"`   // other errors
	FirstError  string  `json:"firstError,omitempty"`

	ServerCPU    *float64 `json:"serverCpuMsPerInstance,omitempty"`
	Written      *int64   `json:"bytesWrittenPerInstance,omitempty"`
	GeneratorCPU *float64 `json:"generatorCpuMsPerInstance,omitempty"`
}

// Tasks is the result of a scenario with service tasks.
type Tasks struct {
	Load
	Backlog            int     `json:"backlog"`
	Created            int64   `json:"created"`
	Completed          int64   `json:"completed"` // completed jobs, divided by the tasks per instance
	CreatedPerSecond   float64 `json:"createdPerSecond"`
	CompletedPerSecond float64 `json:"completedPerSecond"`
	Create             Latency `json:"create"`
	Complete           Latency `json:"jobCompletion"`
	Incomplete         int64   `json:"incomplete"` // instances still incomplete after draining
}

// StraightThrough is the result of the straight-through scenario.
type StraightThrough struct {
	One  Await `json:"oneConnection"`
	Many Await `json:"manyConnections"`
}

// Await is the straight-through result for one connection count.
type Await struct {
	Load
	Completed          int64   `json:"completed"`
	CompletedPerSecond float64 `json:"completedPerSecond"`
	Await              Latency `json:"awaitCompletion"`
}

// run is one benchmark execution. Its random ID keeps process IDs and job types apart from earlier runs.
type run struct {
	Options
	targets []target
	id      string
}

// Run executes the selected scenarios and returns their report.
func Run(ctx context.Context, o Options) (_ *Report, err error) {
	if err := o.validate(); err != nil {
		return nil, err
	}
	r := &run{Options: o, targets: make([]target, len(o.URLs)), id: strconv.FormatUint(rand.Uint64(), 36)}
	for i, url := range o.URLs {
		if r.targets[i], err = parseTarget(url); err != nil {
			return nil, err
		}
	}
	rest := transport{len(o.URLs), func(n int) (apiClient, error) {
		c := r.restClient(n)
		return c, c.open(ctx)
	}}
	grpc := transport{len(o.GRPC), func(n int) (apiClient, error) { return dialGRPC(ctx, o.GRPC[n%len(o.GRPC)]) }}
	report := &Report{}
	if report.Server, err = r.topology(ctx); err != nil {
		return nil, err
	}
	if before, ok := readUsage(o.PID); ok {
		report.Server.IdleBytes = before.memory
	}
	if report.OneTask, err = r.runTasks(ctx, "one-task", oneTaskProcess, rest); err != nil {
		return nil, err
	}
	if slices.Contains(o.Scenarios, "straight-through") {
		if report.StraightThrough, err = r.straightThrough(ctx); err != nil {
			return nil, err
		}
	}
	if report.Realistic, err = r.runTasks(ctx, "realistic", realisticProcess, rest); err != nil {
		return nil, err
	}
	if report.RealisticGRPC, err = r.runTasks(ctx, "realistic-grpc", realisticProcess, grpc); err != nil {
		return nil, err
	}
	if after, ok := readUsage(o.PID); ok {
		report.Server.LoadedBytes, report.Server.PeakBytes = after.memory, after.peakMemory
	}
	return report, nil
}

// restClient returns a client of server n modulo the number of servers.
func (r *run) restClient(n int) *restClient {
	return &restClient{connection: r.targets[n%len(r.targets)].connection()}
}

func (r *run) topology(ctx context.Context) (Server, error) {
	c := r.targets[0].connection()
	defer c.close()
	status, body, err := c.do(ctx, "GET", "/v2/topology", "", nil)
	if err != nil {
		return Server{}, err
	}
	if status != http.StatusOK {
		return Server{}, fmt.Errorf("expected GET /v2/topology to return 200, found %d: %.200s", status, body)
	}
	version, _ := scanValue(body, "gatewayVersion")
	partitions, _ := scanValue(body, "partitionsCount")
	server := Server{URL: strings.Join(r.URLs, ",")}
	server.Version = trimQuotes(version)
	server.Partitions, _ = strconv.Atoi(trimQuotes(partitions))
	return server, nil
}

// deploy deploys files and returns the first process definition key as raw JSON.
func (r *run) deploy(ctx context.Context, files ...file) ([]byte, error) {
	c := r.targets[0].connection()
	defer c.close()
	status, body, err := c.do(ctx, "POST", "/v2/deployments", "multipart/form-data; boundary="+boundary,
		deploymentBody(files))
	if err != nil {
		return nil, err
	}
	if status != http.StatusOK {
		return nil, fmt.Errorf("expected POST /v2/deployments to return 200, found %d: %.400s", status, body)
	}
	definition, _ := scanValue(body, "processDefinitionKey")
	if definition == nil {
		return nil, errors.New("expected a processDefinitionKey in the deployment response, found none")
	}
	return slices.Clone(definition), nil
}

func trimQuotes(b []byte) string {
	if len(b) > 1 && b[0] == '"' {
		b = b[1 : len(b)-1]
	}
	return string(b)
}
