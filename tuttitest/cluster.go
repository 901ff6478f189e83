package tuttitest

import (
	"context"
	"encoding/json"
	"io/fs"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/client"
)

// Cluster is a cluster in memory that belongs to one test. It is used on the test's own goroutine.
type Cluster struct {
	t testing.TB // receives failures
	*state
}

// In returns a copy that reports failures to the subtest t. All state is shared, so such subtests must not run in
// parallel.
func (c *Cluster) In(t testing.TB) *Cluster { return &Cluster{t, c.state} }

// state is shared by a Cluster and its copies for subtests.
type state struct {
	ctx            context.Context
	cluster        *pooledCluster
	client         *client.Client            // for the test; its requests set dirty
	internalClient *client.Client            // for this package; does not set dirty
	gate           gate                      // guards Handler
	dirty          atomic.Bool               // a request was made since the cluster was last idle
	clock          time.Time                 // the pinned cluster time
	externalClock  atomic.Pointer[time.Time] // time set directly through the API
	nextDue        time.Time                 // next due time as of the last WaitIdle, or zero

	workers            workerTracker
	maxJobs            int                                             // per action
	mocks              []*jobMockState                                 // in creation order
	pollMocks          bool                                            // jobs may be available for the mocks
	models             map[client.ProcessDefinitionKey]map[string]bool // ids of elements
	views              map[client.ProcessInstanceKey]*view             // cached reads; cleared by WaitIdle
	unhandledListeners map[client.UserTaskKey]client.JobKey            // listener jobs that block a task change
}

// Option configures a cluster in [New].
type Option func(*options)

type options struct {
	partitions int
	start      time.Time
	maxJobs    int
	client     []client.Option
}

// Partitions sets the number of partitions. The default is 1.
func Partitions(n int) Option { return func(o *options) { o.partitions = n } }

// At sets the initial clock, truncated to milliseconds. The default is the current time.
func At(now time.Time) Option { return func(o *options) { o.start = now } }

// MaxJobs limits the jobs that one action may cause, to detect infinite loops. The default is 2,000.
func MaxJobs(n int) Option { return func(o *options) { o.maxJobs = n } }

// ClientOptions configures the client that [Cluster.Client] returns.
func ClientOptions(opts ...client.Option) Option {
	return func(o *options) { o.client = append(o.client, opts...) }
}

// New returns an empty cluster with a frozen clock. It is released when the test ends.
func New(t testing.TB, opts ...Option) *Cluster {
	t.Helper()
	o := options{partitions: 1, start: time.Now(), maxJobs: 2_000}
	for _, option := range opts {
		option(&o)
	}
	l, err := leaseCluster(o.partitions)
	if err != nil {
		t.Fatalf("opening a cluster in memory: %v", err)
	}
	c := &Cluster{t, &state{
		ctx:                context.WithoutCancel(t.Context()),
		cluster:            l,
		maxJobs:            o.maxJobs,
		views:              map[client.ProcessInstanceKey]*view{},
		models:             map[client.ProcessDefinitionKey]map[string]bool{},
		unhandledListeners: map[client.UserTaskKey]client.JobKey{},
	}}
	c.workers.idle, c.workers.changed = map[*client.Worker]int{}, sync.NewCond(&c.workers.mu)
	c.client = c.newClient(c.interceptPolls(l.Handler()),
		append(o.client, client.WithWorkerDefaults(client.OnStart(c.workers.add), client.OnJobEnd(c.workers.jobFinished)))...)
	c.internalClient = c.newClient(l.Handler())
	t.Cleanup(c.close)
	t.Cleanup(func() { recordCoverage(c) }) // runs before c.close
	c.pinClock(o.start)
	return c
}

func (c *Cluster) newClient(handler http.Handler, opts ...client.Option) *client.Client {
	c.t.Helper()
	basic := []client.Option{
		client.WithoutEnvironment(), client.WithAddress("http://cluster"),
		client.WithHTTPClient(&http.Client{Transport: &transport{handler}}), client.WithLogger(slog.New(slog.DiscardHandler)),
	}
	made, err := client.New(append(basic, opts...)...)
	if err != nil {
		c.t.Fatalf("making a client: %v", err)
	}
	return made
}

func (c *Cluster) close() {
	c.t.Helper()
	c.gate.close()
	if err := c.client.Close(); err != nil {
		c.t.Errorf("closing the test's client: %v", err)
	}
	_ = c.internalClient.Close()
	ctx, cancel := context.WithTimeout(c.ctx, idleTimeout)
	defer cancel()
	end := c.cluster.release
	if c.t.Failed() { // do not reuse a cluster in an unknown state
		end = c.cluster.Close
	}
	if err := end(ctx); err != nil {
		c.t.Errorf("ending the cluster: %v", err)
	}
}

// Client returns an API client for the cluster.
func (c *Cluster) Client() *client.Client { return c.client }

// Handler serves the cluster's REST API, for example through httptest.NewServer. When the test ends it cancels pending
// requests and responds with 503.
func (c *Cluster) Handler() http.Handler {
	inner := c.markDirty(c.cluster.Handler())
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ctx, leave, ok := c.gate.enter(r.Context())
		if !ok {
			http.Error(w, "the test that this cluster belonged to has ended", http.StatusServiceUnavailable)
			return
		}
		defer leave()
		inner.ServeHTTP(w, r.WithContext(ctx))
	})
}

// Cluster returns the underlying embedded cluster.
func (c *Cluster) Cluster() *tutti.Cluster { return c.cluster.Cluster }

// Deploy deploys files atomically. For glob patterns use [Cluster.DeployFS].
func (c *Cluster) Deploy(paths ...string) *client.DeploymentResult {
	c.t.Helper()
	d, err := c.client.DeployFiles(c.ctx, paths...)
	return c.checkDeployment(d, err, strings.Join(paths, ", "))
}

// DeployFS deploys the files of fsys that match one of the patterns. Without patterns it deploys all deployable files.
func (c *Cluster) DeployFS(fsys fs.FS, patterns ...string) *client.DeploymentResult {
	c.t.Helper()
	d, err := c.client.DeployFS(c.ctx, fsys, patterns...)
	return c.checkDeployment(d, err, strings.Join(patterns, ", "))
}

// DeployText deploys a resource from a string.
func (c *Cluster) DeployText(name, text string) *client.DeploymentResult {
	c.t.Helper()
	d, err := c.client.CreateDeployment(c.ctx,
		client.CreateDeploymentRequest{Resources: []client.File{client.FileOf(name, []byte(text))}})
	return c.checkDeployment(d, err, name)
}

// checkDeployment stops the test if err is not nil. Otherwise it waits until the cluster is idle and returns d.
func (c *Cluster) checkDeployment(d *client.DeploymentResult, err error, what string) *client.DeploymentResult {
	c.t.Helper()
	if err != nil {
		c.t.Fatalf("deploying %s: %v", what, err)
	}
	c.WaitIdle()
	return d
}

// Start starts an instance of the newest version of a process. Variables are a map or a struct, or nil for none.
func (c *Cluster) Start(processID string, variables any) *Instance {
	c.t.Helper()
	return c.StartWith(client.ProcessInstanceCreationInstructionByID{
		ProcessDefinitionID: processID,
		Variables:           c.vars(variables),
	})
}

// StartWith starts an instance with a full request. If the request awaits completion, mocks and workers alone must
// complete the instance.
func (c *Cluster) StartWith(how client.ProcessInstanceCreationInstruction) *Instance {
	c.t.Helper()
	var started *client.CreateProcessInstanceResult
	err := c.sendAndPoll(func(ctx context.Context) (err error) {
		started, err = c.client.CreateProcessInstance(ctx, how)
		return err
	}, func() error { c.t.Helper(); c.WaitIdle(); return nil })
	if err != nil {
		c.t.Fatalf("starting a process instance: %v", err)
	}
	c.WaitIdle()
	return c.instance(started.ProcessInstanceKey, started.ProcessDefinitionID)
}

// Publish publishes a message without buffering it.
func (c *Cluster) Publish(name, correlationKey string, variables any) {
	c.t.Helper()
	c.PublishWith(client.MessagePublicationRequest{
		Name:           name,
		CorrelationKey: correlationKey,
		Variables:      c.vars(variables),
	})
}

// PublishWith publishes a message with a full request, which may set a time to live or an ID.
func (c *Cluster) PublishWith(message client.MessagePublicationRequest) {
	c.t.Helper()
	if _, err := c.client.PublishMessage(c.ctx, message); err != nil {
		c.t.Fatalf("publishing message %q: %v", message.Name, err)
	}
	c.WaitIdle()
}

// Correlate correlates a message and returns the receiving instance. It stops the test if no subscription matches.
func (c *Cluster) Correlate(name, correlationKey string, variables any) *Instance {
	c.t.Helper()
	taken, err := c.client.Correlate(c.ctx, name, correlationKey, c.vars(variables))
	if err != nil {
		c.t.Fatalf("correlating message %q with %q: %v", name, correlationKey, err)
	}
	c.WaitIdle()
	i := c.instance(taken.ProcessInstanceKey, "")
	i.processID = i.result().ProcessDefinitionID
	return i
}

// Broadcast broadcasts a signal.
func (c *Cluster) Broadcast(signal string, variables any) {
	c.t.Helper()
	if _, err := c.client.BroadcastSignal(c.ctx, client.SignalBroadcastRequest{SignalName: signal,
		Variables: c.vars(variables)}); err != nil {
		c.t.Fatalf("broadcasting signal %q: %v", signal, err)
	}
	c.WaitIdle()
}

// EvaluateConditions triggers the conditional start events that match variables and returns the new instances.
func (c *Cluster) EvaluateConditions(variables any) (started []*Instance) {
	c.t.Helper()
	result, err := c.client.EvaluateConditionals(c.ctx,
		client.ConditionalEvaluationInstruction{Variables: c.vars(variables)})
	if err != nil {
		c.t.Fatalf("evaluating the conditions of start events: %v", err)
	}
	c.WaitIdle()
	for _, reference := range result.ProcessInstances {
		i := c.instance(reference.ProcessInstanceKey, "")
		i.processID = i.result().ProcessDefinitionID
		started = append(started, i)
	}
	return started
}

// Now returns the cluster's time.
func (c *Cluster) Now() time.Time {
	c.t.Helper()
	c.waitIfDirty()
	return c.clock
}

// Advance moves the clock forward by d, as [Cluster.SetClock] does.
func (c *Cluster) Advance(d time.Duration) {
	c.t.Helper()
	c.SetClock(c.clock.Add(d))
}

// SetClock moves the clock to now. It stops at each due time on the way and runs the cluster until it is idle.
func (c *Cluster) SetClock(now time.Time) {
	c.t.Helper()
	c.WaitIdle()
	for step := 0; c.nextDue.After(c.clock) && !c.nextDue.After(now); step++ {
		if step == maxClockSteps {
			c.t.Fatalf("moving the clock to %s: exceeded %d due times: does a timer fire too often?",
				now.Format(time.RFC3339), maxClockSteps)
		}
		c.pinClock(c.nextDue)
		c.WaitIdle()
	}
	c.pinClock(now)
	c.WaitIdle()
}

// maxClockSteps limits the due times that one SetClock call passes.
const maxClockSteps = 100_000

func (c *Cluster) pinClock(now time.Time) {
	c.t.Helper()
	c.clock = now.Truncate(time.Millisecond)
	if err := c.internalClient.PinClock(c.ctx,
		client.ClockPinRequest{Timestamp: client.Instant{Time: c.clock}}); err != nil {
		c.t.Fatalf("setting the clock to %s: %v", c.clock.Format(time.RFC3339Nano), err)
	}
}

// adoptExternalClock freezes the clock at a time that the test set directly through the API.
func (c *Cluster) adoptExternalClock() {
	c.t.Helper()
	if now := c.externalClock.Swap(nil); now != nil {
		c.pinClock(*now)
	}
}

// vars encodes v as variables or stops the test.
func (c *Cluster) vars(v any) client.Object {
	c.t.Helper()
	if v == nil {
		return client.Object{}
	}
	o := client.Vars(v)
	if _, err := json.Marshal(o); err != nil {
		c.t.Fatalf("the variables: %v", err)
	}
	return o
}

// Vars holds process variables by name.
type Vars = map[string]any
