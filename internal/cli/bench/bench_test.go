package bench

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// fakeServer implements the operations that the benchmark uses and counts created and completed instances.
type fakeServer struct {
	textKeys    bool
	refuseEach  int64 // every nth request gets 503; 0 for none
	requests    atomic.Int64
	mu          sync.Mutex
	last        int64
	waiting     []int64
	arrived     chan struct{}
	definitions map[string]bool // definition key → has a task
	created     int
	completed   int
	wrong       []string
}

func (s *fakeServer) key() string {
	s.last++
	if s.textKeys {
		return fmt.Sprintf("%q", fmt.Sprint(s.last))
	}
	return fmt.Sprint(s.last)
}

func (s *fakeServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if s.refuseEach > 0 && s.requests.Add(1)%s.refuseEach == 0 && r.URL.Path != "/v2/topology" &&
		r.URL.Path != "/v2/deployments" {
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	body, _ := io.ReadAll(r.Body)
	switch {
	case r.URL.Path == "/v2/topology":
		_, _ = io.WriteString(w, `{"brokers":[],"partitionsCount":3,"gatewayVersion":"8.9.0"}`)
	case r.URL.Path == "/v2/deployments":
		s.mu.Lock()
		defer s.mu.Unlock()
		key := s.key()
		s.definitions[strings.Trim(key, `"`)] = strings.Contains(string(body), "serviceTask")
		_, _ = fmt.Fprintf(w, `{"deployments":[{"processDefinition":{"processDefinitionKey":%s}}]}`, key)
	case r.URL.Path == "/v2/process-instances":
		s.create(w, body)
	case r.URL.Path == "/v2/jobs/activation":
		s.activate(w, r)
	case strings.HasSuffix(r.URL.Path, "/completion"):
		s.mu.Lock()
		s.completed++
		s.mu.Unlock()
		w.WriteHeader(http.StatusNoContent)
	default:
		w.WriteHeader(http.StatusNotFound)
	}
}

func (s *fakeServer) create(w http.ResponseWriter, body []byte) {
	var request struct {
		Key any `json:"processDefinitionKey"`
	}
	decoder := json.NewDecoder(strings.NewReader(string(body)))
	decoder.UseNumber()
	err := decoder.Decode(&request)
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, isText := request.Key.(string); err != nil || isText != s.textKeys {
		s.wrong = append(s.wrong, string(body))
	}
	s.created++
	if s.definitions[fmt.Sprint(request.Key)] {
		s.last++
		s.waiting = append(s.waiting, s.last)
		select {
		case s.arrived <- struct{}{}:
		default:
		}
	}
	_, _ = fmt.Fprintf(w, `{"processInstanceKey":%s,"padding":%q}`, s.key(), strings.Repeat("x", rand.IntN(3000)))
}

func (s *fakeServer) activate(w http.ResponseWriter, r *http.Request) {
	deadline := time.After(200 * time.Millisecond)
	for {
		s.mu.Lock()
		jobs := s.waiting[:min(len(s.waiting), jobsPerActivation)]
		s.waiting = s.waiting[len(jobs):]
		s.mu.Unlock()
		if len(jobs) > 0 {
			var out []string
			for _, job := range jobs {
				if s.textKeys {
					out = append(out, fmt.Sprintf(`{"type":"t","jobKey":"%d"}`, job))
				} else {
					out = append(out, fmt.Sprintf(`{"jobKey": %d}`, job))
				}
			}
			w.(http.Flusher).Flush() // force chunked encoding
			_, _ = fmt.Fprintf(w, `{"jobs":[%s]}`, strings.Join(out, ","))
			return
		}
		select {
		case <-s.arrived:
		case <-deadline:
			_, _ = io.WriteString(w, `{"jobs":[]}`)
			return
		case <-r.Context().Done():
			return
		}
	}
}

func TestReportMatchesServerCounts(t *testing.T) {
	for _, tc := range []struct {
		name       string
		textKeys   bool
		refuseEach int64
		rate       float64
	}{
		{"keys as strings", true, 0, 0},
		{"keys as numbers", false, 0, 0},
		{"some are refused", true, 7, 0},
		{"at a rate", true, 0, 400},
	} {
		t.Run(tc.name, func(t *testing.T) {
			server := &fakeServer{
				textKeys:    tc.textKeys,
				refuseEach:  tc.refuseEach,
				arrived:     make(chan struct{}, 1),
				definitions: map[string]bool{},
			}
			at := httptest.NewServer(server)
			defer at.Close()
			var secondRequests atomic.Int64
			second := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				secondRequests.Add(1)
				server.ServeHTTP(w, r)
			}))
			defer second.Close()
			report := runUntilMeasured(t, Options{
				URLs: []string{at.URL, second.URL}, Warmup: 50 * time.Millisecond, Connections: 4, Rate: tc.rate, PID: ownPID(),
			})
			if secondRequests.Load() == 0 {
				t.Error("the second server received no request")
			}
			checkReport(t, server, report, tc.refuseEach > 0, tc.rate)
		})
	}
}

// runUntilMeasured repeats a run with longer durations until the machine is fast enough for every load to have results.
func runUntilMeasured(t *testing.T, o Options) *Report {
	for o.Duration = 300 * time.Millisecond; o.Duration < 30*time.Second; o.Duration *= 4 {
		r, err := Run(t.Context(), o)
		if err != nil {
			t.Fatal(err)
		}
		if s := r.StraightThrough; min(r.OneTask.Created, r.OneTask.Completed, s.One.Completed, s.Many.Completed) >= 10 {
			return r
		}
	}
	t.Fatal("a load completed fewer than ten instances")
	return nil
}

func checkReport(t *testing.T, server *fakeServer, report *Report, refusing bool, rate float64) {
	t.Helper()
	one, many := report.OneTask, report.StraightThrough
	if len(server.wrong) > 0 {
		t.Errorf("the server was sent keys of the wrong JSON type: %s", server.wrong[0])
	}
	if one.Incomplete != 0 || one.Failed != 0 || many.Many.Failed != 0 {
		t.Errorf("left %d, failed %d %s", one.Incomplete, one.Failed, one.FirstError)
	}
	if refusing != (one.Rejected > 0) {
		t.Errorf("refused %d", one.Rejected)
	}
	if counted := one.Created + many.One.Completed + many.Many.Completed; int(counted) > server.created ||
		one.Completed > int64(server.completed) {
		t.Errorf("the report has more than the server: %d created of %d, %d completed of %d",
			counted, server.created, one.Completed, server.completed)
	}
	if one.Create.P50 <= 0 || one.Create.P99 < one.Create.P50 || one.Create.Max < one.Create.P99 {
		t.Errorf("percentiles out of order: %+v", one.Create)
	}
	if rate > 0 && one.CreatedPerSecond > rate*1.2 {
		t.Errorf("%v created a second at a rate of %v", one.CreatedPerSecond, rate)
	}
	if report.Server.Partitions != 3 || report.Server.Version != "8.9.0" {
		t.Errorf("server %+v", report.Server)
	}
	if ownPID() != 0 && one.ServerCPU == nil {
		t.Error("no processor time, though there is a process to measure")
	}
}

// ownPID returns this process's ID, or 0 without /proc.
func ownPID() int {
	if _, ok := readUsage(os.Getpid()); ok {
		return os.Getpid()
	}
	return 0
}

func TestRunRejectsInvalidTargetsAndOptions(t *testing.T) {
	down := httptest.NewServer(http.NotFoundHandler())
	defer down.Close()
	for name, tc := range map[string]struct {
		o    Options
		want string
	}{
		"not found":     {Options{URLs: []string{down.URL}}, "expected GET /v2/topology to return 200, found 404"},
		"unreachable":   {Options{URLs: []string{"http://127.0.0.1:1"}}, "cannot connect to 127.0.0.1:1"},
		"not http":      {Options{URLs: []string{"https://example.org"}}, "expected a URL such as"},
		"no scenario":   {Options{URLs: []string{down.URL}, Scenarios: []string{"x"}}, "expected a scenario of"},
		"no gRPC":       {Options{URLs: []string{down.URL}, Scenarios: Scenarios}, "add --grpc"},
		"no process":    {Options{URLs: []string{down.URL}, PID: 1 << 30}, "there is no process"},
		"small backlog": {Options{URLs: []string{down.URL}, Backlog: 1}, "expected a backlog"},
	} {
		tc.o.Connections, tc.o.Duration = 2, time.Millisecond
		if _, err := Run(context.Background(), tc.o); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestHistogramIsWithinThreePercent(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for range 2000 {
		d := time.Duration(r.Int64N(1<<r.IntN(37))) * time.Microsecond
		var h histogram
		h.add(d)
		h.add(maxTrackedLatency)
		got := h.quantile(0.5)
		if diff := float64(got-d) / float64(max(d, 1)); diff > 0.032 || diff < -0.032 {
			t.Fatalf("got %v, want %v: off by %.3f", got, d, diff)
		}
	}
	var h histogram
	for i := 1; i <= 1000; i++ {
		h.add(time.Duration(i) * time.Millisecond)
	}
	for q, want := range map[float64]time.Duration{
		0.5:  500 * time.Millisecond,
		0.99: 990 * time.Millisecond,
		1:    time.Second,
	} {
		if got := h.quantile(q); got < want*97/100 || got > want*103/100 {
			t.Errorf("quantile %v = %v, want about %v", q, got, want)
		}
	}
}

func FuzzReadResponse(f *testing.F) {
	f.Add("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}")
	f.Add("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n")
	f.Add("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n")
	f.Fuzz(func(t *testing.T, response string) {
		c := &connection{reader: bufio.NewReader(strings.NewReader(response))}
		if _, err := c.readResponse(); err == nil {
			scanValues(c.body, "jobKey")
		}
	})
}

func TestOrderHasFiveKilobytes(t *testing.T) {
	if order := appendOrder(nil); !json.Valid(order) || len(order) < 4900 || len(order) > 5200 {
		t.Errorf("got %d bytes: %s", len(order), order)
	}
}
