package client

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// jobServer is a fake job API. It accepts one outcome per job and can simulate overload.
type jobServer struct {
	*httptest.Server
	mu         sync.Mutex
	open       []string // keys of jobs to hand out
	activated  map[string]bool
	outcomes   map[string][]string // by job key: the last path segment and the body
	requests   atomic.Int64
	extended   atomic.Int64
	overloaded func() bool
	arrived    chan struct{} // closed and replaced on each outcome
}

func newJobServer(t *testing.T, jobs int) *jobServer {
	d := &jobServer{
		activated:  map[string]bool{},
		outcomes:   map[string][]string{},
		overloaded: func() bool { return false },
		arrived:    make(chan struct{}),
	}
	for i := range jobs {
		d.open = append(d.open, fmt.Sprint(1000+i))
	}
	d.Server = httptest.NewServer(http.HandlerFunc(d.serve))
	t.Cleanup(d.Close)
	return d
}

func (d *jobServer) serve(w http.ResponseWriter, r *http.Request) {
	d.requests.Add(1)
	if d.overloaded() {
		problem(w, 503, resourceExhausted, "too much to do")
		return
	}
	var body json.RawMessage
	_ = json.NewDecoder(r.Body).Decode(&body)
	parts := strings.Split(r.URL.Path, "/")
	switch {
	case r.URL.Path == "/v2/jobs/activation":
		d.activate(w, r, body)
	case r.Method == http.MethodPatch:
		d.extended.Add(1)
		w.WriteHeader(204)
	default:
		d.recordOutcome(w, parts[3], parts[4], string(body))
	}
}

func (d *jobServer) activate(w http.ResponseWriter, r *http.Request, body []byte) {
	var request struct {
		MaxJobsToActivate int
		RequestTimeout    int64
	}
	_ = json.Unmarshal(body, &request)
	for {
		d.mu.Lock()
		arrived := d.arrived
		n := min(request.MaxJobsToActivate, len(d.open))
		jobs := make([]map[string]any, 0, n)
		for _, k := range d.open[:n] {
			d.activated[k] = true
			jobs = append(jobs, map[string]any{
				"jobKey":        k,
				"retries":       3,
				"variables":     map[string]any{"n": 17},
				"customHeaders": map[string]any{},
			})
		}
		d.open = d.open[n:]
		d.mu.Unlock()
		if len(jobs) > 0 || request.RequestTimeout < 0 {
			_ = json.NewEncoder(w).Encode(map[string]any{"jobs": jobs})
			return
		}
		select {
		case <-arrived:
		case <-r.Context().Done():
			return
		}
	}
}

func (d *jobServer) recordOutcome(w http.ResponseWriter, job, what, body string) {
	d.mu.Lock()
	known := d.activated[job]
	delete(d.activated, job)
	d.outcomes[job] = append(d.outcomes[job], what+" "+body)
	close(d.arrived)
	d.arrived = make(chan struct{})
	d.mu.Unlock()
	if !known {
		problem(w, 404, "NOT_FOUND", "no such job")
		return
	}
	w.WriteHeader(204)
}

// await blocks until n jobs have an outcome.
func (d *jobServer) await(t *testing.T, n int) {
	t.Helper()
	for {
		d.mu.Lock()
		arrived, have := d.arrived, len(d.outcomes)
		d.mu.Unlock()
		if have >= n {
			return
		}
		select {
		case <-arrived:
		case <-t.Context().Done():
			t.Fatal("the test ended before the jobs were answered")
		}
	}
}

func (d *jobServer) onlyOutcome(t *testing.T) string {
	t.Helper()
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.outcomes) != 1 || len(d.outcomes["1000"]) != 1 {
		t.Fatalf("answers %v, want one", d.outcomes)
	}
	return d.outcomes["1000"][0]
}

func TestJobOutcomes(t *testing.T) {
	cases := []struct {
		name    string
		handler Handler
		opts    []WorkerOption
		want    string
		stats   WorkerStats
	}{
		{"nil completes", func(context.Context, *Job) (Object, error) { return Object{}, nil }, nil, `completion {}`,
			WorkerStats{Activated: 1, Completed: 1}},
		{"variables complete with them", func(context.Context, *Job) (Object, error) {
			return Vars(map[string]any{"paid": true}), nil
		}, nil,
			`completion {"variables":{"paid":true}}`, WorkerStats{Activated: 1, Completed: 1}},
		{"typed variables", Typed(func(_ context.Context, _ *Job, in struct{ N int }) (struct {
			Twice int `json:"twice"`
		}, error) {
			return struct {
				Twice int `json:"twice"`
			}{2 * in.N}, nil
		}), nil, `completion {"variables":{"twice":34}}`, WorkerStats{Activated: 1, Completed: 1}},
		{"variables that do not fit fail",
			Typed(func(context.Context, *Job, struct{ N string }) (struct{}, error) { return struct{}{}, nil }), nil,
			`failure {"retries":2,"errorMessage":"the variable N is a number, where struct { N string } has string: json: ` +
				`cannot unmarshal number into Go struct field .N of type string"}`,
			WorkerStats{Activated: 1, Failed: 1}},
		{"an error fails with one retry less", func(context.Context, *Job) (Object, error) {
			return Object{}, errors.New("no money")
		},
			[]WorkerOption{RetryBackOff(func(*Job) time.Duration { return 3 * time.Second })},
			`failure {"retries":2,"errorMessage":"no money","retryBackOff":3000}`, WorkerStats{Activated: 1, Failed: 1}},
		{"failure with options", func(context.Context, *Job) (Object, error) {
			return Object{}, fmt.Errorf("paying: %w", &JobFailure{
				Err:       errors.New("no money"),
				Retries:   Some(0),
				BackOff:   time.Second,
				Variables: Vars(map[string]int{"left": 3}),
			})
		}, nil, `failure {"errorMessage":"paying: no money","retryBackOff":1000,"variables":{"left":3}}`,
			WorkerStats{Activated: 1, Failed: 1}},
		{"a BPMN error is thrown", func(context.Context, *Job) (Object, error) {
			return Object{}, &BPMNError{Code: "NO_STOCK", Message: "none left", Variables: Vars(map[string]int{"left": 0})}
		}, nil, `error {"errorCode":"NO_STOCK","errorMessage":"none left","variables":{"left":0}}`,
			WorkerStats{Activated: 1, Thrown: 1}},
		{"a panic fails", func(context.Context, *Job) (Object, error) { panic("ouch") }, nil,
			`failure {"retries":2,"errorMessage":"the handler panicked: ouch"}`, WorkerStats{Activated: 1, Failed: 1}},
		{"manual completion is not repeated", func(ctx context.Context, job *Job) (Object, error) {
			if err := job.Fail(ctx, JobFailRequest{Retries: 7}); err != nil {
				return Object{}, err
			}
			if err := job.Complete(ctx, Object{}); !errors.Is(err, ErrJobAlreadyReported) {
				return Object{}, fmt.Errorf("a second answer: %w", err)
			}
			return Object{}, nil
		}, nil, `failure {"retries":7}`, WorkerStats{Activated: 1, Failed: 1}},
		{"a result that is not a JSON object fails", func(context.Context, *Job) (Object, error) { return Vars(17), nil },
			nil,
			`failure {"retries":2,"errorMessage":"completing the job: complete job 1000: not sent: writing its body as JSON: ` +
				`json: error calling MarshalJSON for type client.Object: ` +
				`expected a map or a struct, which make a JSON object, found int, which makes 17"}`,
			WorkerStats{Activated: 1, Failed: 1}},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			d := newJobServer(t, 1)
			w := newTestClient(t, d.URL).NewWorker("charge", c.handler, c.opts...)
			if err := w.Start(t.Context()); err != nil {
				t.Fatal(err)
			}
			d.await(t, 1)
			if err := w.Close(); err != nil {
				t.Error(err)
			}
			if got := d.onlyOutcome(t); got != c.want {
				t.Errorf("answered %s\nwant     %s", got, c.want)
			}
			if got := w.Stats(); got != c.stats {
				t.Errorf("stats %+v, want %+v", got, c.stats)
			}
		})
	}
}

func TestUnhandledJobErrorsAreLogged(t *testing.T) {
	quiet := OnJobError(func(*Job, error) {})
	for _, c := range []struct {
		err    error
		opts   []WorkerOption
		logged bool
	}{
		{errors.New("no money"), nil, true},
		{errors.New("no money"), []WorkerOption{quiet}, false},
		{&BPMNError{Code: "NO_MONEY"}, nil, false},
		{nil, nil, false},
	} {
		d, log := newJobServer(t, 1), &bytes.Buffer{}
		w := newTestClient(t, d.URL,
			WithLogger(slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelWarn})))).
			NewWorker("charge", func(context.Context, *Job) (Object, error) { return Object{}, c.err }, c.opts...)
		if err := w.Start(t.Context()); err != nil {
			t.Fatal(err)
		}
		d.await(t, 1)
		if err := w.Close(); err != nil {
			t.Error(err)
		}
		if logged := strings.Contains(log.String(),
			`a job failed" type=charge job=1000 error="no money"`); logged != c.logged {
			t.Errorf("%v: the log says %s", c.err, log)
		}
	}
}

func TestWorkerLimitsConcurrencyAndDrains(t *testing.T) {
	d := newJobServer(t, 40)
	var now, most atomic.Int64
	started, release := make(chan struct{}, 40), make(chan struct{})
	ctx, cancel := context.WithCancel(t.Context())
	w := newTestClient(t, d.URL).NewWorker("charge", func(ctx context.Context, _ *Job) (Object, error) {
		most.Store(max(most.Load(), now.Add(1)))
		started <- struct{}{}
		<-release
		now.Add(-1)
		return Object{}, ctx.Err()
	}, Concurrency(8))
	ended := make(chan error)
	go func() { ended <- w.Run(ctx) }()
	for range 8 {
		<-started
	}
	cancel() // does not cancel running handlers
	close(release)
	if err := <-ended; err != nil {
		t.Error(err)
	}
	if s := w.Stats(); most.Load() > 8 || s.Completed != s.Activated || s.Completed < 8 || s.Running != 0 {
		t.Errorf("%d at once, %+v", most.Load(), s)
	}
}

func TestDrainTimeoutCancelsHandlers(t *testing.T) {
	d := newJobServer(t, 1)
	started := make(chan struct{})
	cause := make(chan error, 1)
	w := newTestClient(t, d.URL).NewWorker("charge", func(ctx context.Context, _ *Job) (Object, error) {
		close(started)
		<-ctx.Done()
		cause <- context.Cause(ctx)
		return Object{}, ErrLeaveJob
	}, DrainTimeout(10*time.Millisecond))
	if err := w.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	<-started
	if err := w.Close(); !errors.Is(err, ErrDrainTimeout) || !strings.Contains(err.Error(), "1 jobs were not done") {
		t.Error(err)
	}
	if err := <-cause; !errors.Is(err, ErrDrainTimeout) {
		t.Errorf("the handler's context ended with %v", err)
	}
}

func TestJobLockIsExtended(t *testing.T) {
	d := newJobServer(t, 1)
	c := newTestClient(t, d.URL)
	w := c.NewWorker("charge", func(ctx context.Context, job *Job) (Object, error) {
		first := job.LockedUntil()
		for d.extended.Load() < 3 && ctx.Err() == nil {
			time.Sleep(time.Millisecond) // the handler's own work
		}
		if !job.LockedUntil().After(first) {
			return Object{}, errors.New("the job's time did not move")
		}
		return Object{}, ctx.Err()
	}, JobTimeout(40*time.Millisecond))
	if err := w.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	d.await(t, 1)
	if err := w.Close(); err != nil {
		t.Error(err)
	}
	if got := d.onlyOutcome(t); got != "completion {}" {
		t.Error(got)
	}
}

func TestClosingTheClientDrainsItsWorkers(t *testing.T) {
	d := newJobServer(t, 1)
	c, err := New(WithoutEnvironment(), WithAddress(d.URL))
	if err != nil {
		t.Fatal(err)
	}
	started, release := make(chan struct{}), make(chan struct{})
	w := c.NewWorker("charge", func(context.Context, *Job) (Object, error) {
		close(started)
		<-release
		return Object{}, nil
	})
	if err := w.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	<-started
	go close(release)
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	if got := d.onlyOutcome(t); got != "completion {}" {
		t.Error(got)
	}
}

func TestLongPollsDoNotHoldLimiterSlots(t *testing.T) {
	d := newJobServer(t, 0)
	c := newTestClient(t, d.URL, WithBackpressure(Strict))
	for i := range 40 {
		if err := c.NewWorker(fmt.Sprint(i), func(context.Context, *Job) (Object, error) { return Object{}, nil }).Start(
			t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	for d.requests.Load() < 40 {
		runtime.Gosched()
	}
	if err := c.FailJob(t.Context(), "1", JobFailRequest{}); !errors.Is(err, ErrNotFound) {
		t.Error(err)
	}
	if l := c.Load(); l.InFlight != 0 || l.Waiting != 0 {
		t.Errorf("load %+v", l)
	}
}

// TestWorkerUnderOverloadBursts checks that 200 handlers complete each job once, with at most 1.3 requests per job,
// while the server is overloaded about a tenth of the time.
func TestWorkerUnderOverloadBursts(t *testing.T) {
	jobs := 20_000
	if testing.Short() {
		jobs = 2_000
	}
	d := newJobServer(t, jobs)
	start := sync.OnceValue(time.Now) // the first burst begins with the first request
	var rejected atomic.Int64
	d.overloaded = func() bool {
		bad := time.Since(start())%(500*time.Millisecond) < 60*time.Millisecond
		if bad {
			rejected.Add(1)
		}
		return bad
	}
	runs := make([]atomic.Int32, jobs)
	c, err := New(WithoutEnvironment(), WithAddress(d.URL))
	if err != nil {
		t.Fatal(err)
	}
	w := c.NewWorker("charge", func(_ context.Context, job *Job) (Object, error) {
		var n int
		fmt.Sscan(string(job.JobKey), &n)
		runs[n-1000].Add(1)
		time.Sleep(5 * time.Millisecond) // the handler's own work
		return Object{}, nil
	}, Concurrency(200))
	if err := w.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	d.await(t, jobs)
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	for i := range runs {
		if n := runs[i].Load(); n != 1 {
			t.Fatalf("job %d was done %d times", i, n)
		}
	}
	for job, outcomes := range d.outcomes {
		if len(outcomes) != 1 || outcomes[0] != "completion {}" {
			t.Fatalf("job %s was answered %q", job, outcomes)
		}
	}
	if s := w.Stats(); s.Completed != uint64(jobs) || s.Lost != 0 {
		t.Errorf("stats %+v", s)
	}
	perJob := float64(d.requests.Load()) / float64(jobs)
	t.Logf("%.3f requests a job; %d of %d were refused", perJob, rejected.Load(), d.requests.Load())
	if perJob > 1.3 {
		t.Errorf("%.3f requests a job, at most 1.3 are wanted", perJob)
	}
	if rejected.Load() == 0 {
		t.Error("nothing was refused: the test shows nothing")
	}
}
