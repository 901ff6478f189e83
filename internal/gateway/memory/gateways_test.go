package memory_test

import (
	"bytes"
	"context"
	"fmt"
	"mime/multipart"
	"net"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti"
	gateway "github.com/tutti-io/tutti/internal/gateway/grpc"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
	"github.com/tutti-io/tutti/internal/gateway/mcp"
	"github.com/tutti-io/tutti/internal/gateway/memory"
)

const megabyte = 1 << 20

// testServer is a cluster with REST, MCP and gRPC gateways.
type testServer struct {
	t          *testing.T
	rest       http.Handler
	tools      http.Handler
	workers    protocol.GatewayClient
	disconnect func() error // closes the gRPC connection
}

func open(t *testing.T) *testServer {
	cluster, err := tutti.Open(tutti.Options{})
	if err != nil {
		t.Fatal(err)
	}
	at, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := gateway.NewServer(gateway.Options{Handler: cluster.Handler()})
	served := make(chan error, 1)
	go func() { served <- server.Serve(at) }()
	connection, err := grpc.NewClient(at.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithStaticStreamWindowSize(64<<10))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = connection.Close()
		server.Stop(context.Background())
		if err := cluster.Close(context.Background()); err != nil {
			t.Error(err)
		}
		if err := <-served; err != nil {
			t.Error(err)
		}
	})
	return &testServer{t, cluster.Handler(), mcp.NewHandler(cluster.Handler(), "test"),
		protocol.NewGatewayClient(connection), connection.Close}
}

// slowClient blocks on the first write of a response until resume is closed.
type slowClient struct {
	*httptest.ResponseRecorder
	once   sync.Once
	began  chan struct{} // closed on the first write
	resume <-chan struct{}
	ended  chan struct{}
}

func (c *slowClient) Write(b []byte) (int, error) {
	c.once.Do(func() {
		close(c.began)
		<-c.resume
	})
	return c.ResponseRecorder.Write(b)
}

// startRequest sends a request and returns when the response starts. The client continues when resume is closed.
func (s *testServer) startRequest(
	handler http.Handler, path, contentType, body string, resume <-chan struct{},
) *slowClient {
	r := httptest.NewRequest(http.MethodPost, "http://localhost"+path, strings.NewReader(body))
	r.Header.Set("Content-Type", contentType)
	r.Header.Set("Accept", "application/json, text/event-stream")
	c := &slowClient{
		ResponseRecorder: httptest.NewRecorder(),
		began:            make(chan struct{}),
		resume:           resume,
		ended:            make(chan struct{}),
	}
	go func() {
		defer close(c.ended)
		handler.ServeHTTP(c, r)
	}()
	<-c.began
	return c
}

// do sends a request and returns the complete response body.
func (s *testServer) do(path, contentType, body string) string {
	s.t.Helper()
	now := make(chan struct{})
	close(now)
	c := s.startRequest(s.rest, path, contentType, body, now)
	if <-c.ended; c.Code != http.StatusOK {
		s.t.Fatalf("%s: %d %.300s", path, c.Code, c.Body)
	}
	return c.Body.String()
}

func (s *testServer) deploy(model string) {
	s.t.Helper()
	var form bytes.Buffer
	w := multipart.NewWriter(&form)
	part, err := w.CreateFormFile("resources", "heavy.bpmn")
	if err == nil {
		_, err = part.Write([]byte(model))
	}
	if err != nil || w.Close() != nil {
		s.t.Fatal("the form cannot be written", err)
	}
	s.do("/v2/deployments", w.FormDataContentType(), form.String())
}

const heavy = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
<process id="heavy" isExecutable="true"><startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="a"/>
<serviceTask id="a"><extensionElements><zeebe:taskDefinition type="lift"/></extensionElements></serviceTask></process></definitions>`

// heapMiB returns the size of the live heap.
func heapMiB() int {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc / megabyte)
}

// TestGatewaysShareMemoryBudget requests large values through all gateways with clients that stop reading.
func TestGatewaysShareMemoryBudget(t *testing.T) {
	s := open(t)
	s.deploy(heavy)
	value := strings.Repeat("x", megabyte)
	for range 5 {
		s.do("/v2/process-instances", "application/json",
			fmt.Sprintf(`{"processDefinitionId":"heavy","variables":{"a":%q,"b":%[1]q,"c":%[1]q}}`, value))
	}
	_, key, _ := strings.Cut(s.do("/v2/variables/search", "application/json", `{"page":{"limit":1}}`), `"variableKey":"`)
	key, _, _ = strings.Cut(key, `"`)
	before, resume := heapMiB(), make(chan struct{})
	toolCall := `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"getVariable",` +
		`"arguments":{"variableKey":"` + key + `"}}}`

	var workers []grpc.ServerStreamingClient[protocol.ActivateJobsResponse]
	var mcpClients, searches []*slowClient
	for range 4 {
		workers = append(workers, s.startActivation())
		mcpClients = append(mcpClients, s.startRequest(s.tools, mcp.Path, "application/json", toolCall, resume))
	}
	rejected := 0
	for range 24 {
		c := s.startRequest(s.rest, "/v2/variables/search?truncateValues=false", "application/json", `{"page":{"limit":3}}`,
			resume)
		if searches = append(searches, c); c.Code == http.StatusServiceUnavailable {
			rejected++
		}
	}
	if taken := heapMiB() - before; rejected == 0 || rejected == 24 || taken > 256 {
		t.Errorf("%d of 24 searches were rejected, and %d MiB are in use", rejected, taken)
	}

	// The budget is now exhausted for the other gateways too.
	late := s.startRequest(s.tools, mcp.Path, "application/json", toolCall, resume)
	if _, err := s.startActivation().Recv(); status.Code(err) != codes.ResourceExhausted ||
		!strings.Contains(err.Error(), "retry") {
		t.Errorf("a worker after the budget is exhausted: %v", err)
	}

	close(resume)
	for _, c := range searches {
		<-c.ended
		if c.Code == http.StatusOK && c.Body.Len() < 3*megabyte || c.Code != http.StatusOK &&
			(c.Header().Get("Retry-After") == "" || !strings.Contains(c.Body.String(), "RESOURCE_EXHAUSTED")) {
			t.Errorf("a search: %d with %d bytes: %.200s", c.Code, c.Body.Len(), c.Body)
		}
	}
	for _, c := range mcpClients {
		if <-c.ended; c.Body.Len() < megabyte {
			t.Errorf("an MCP client: %.300s", c.Body)
		}
	}
	if <-late.ended; !strings.Contains(late.Body.String(), "RESOURCE_EXHAUSTED") {
		t.Errorf("an MCP client after the budget is exhausted: %.300s", late.Body)
	}
	for _, worker := range append(workers, s.startActivation()) { // the rejected activation released its job
		if r, err := worker.Recv(); err != nil || len(r.Jobs) != 1 || len(r.Jobs[0].Variables) < 3*megabyte {
			t.Errorf("a worker: %v", err)
		}
	}
}

// startActivation activates a job and returns when the response starts. Flow control stops it after 64 KiB.
func (s *testServer) startActivation() grpc.ServerStreamingClient[protocol.ActivateJobsResponse] {
	s.t.Helper()
	stream, err := s.workers.ActivateJobs(s.t.Context(), &protocol.ActivateJobsRequest{
		Type:              "lift",
		Timeout:           600_000,
		MaxJobsToActivate: 1,
		RequestTimeout:    -1,
	})
	if err == nil {
		_, err = stream.Header()
	}
	if err != nil {
		s.t.Fatal(err)
	}
	return stream
}

func TestDisconnectedWorkerReleasesMemory(t *testing.T) {
	s := open(t)
	s.deploy(heavy)
	s.do("/v2/process-instances", "application/json", fmt.Sprintf(`{"processDefinitionId":"heavy","variables":{"a":%q}}`,
		strings.Repeat("x", 3*megabyte)))
	s.startActivation()
	if err := s.disconnect(); err != nil {
		t.Fatal(err)
	}
	all := memory.Process.Reserve()
	defer all.Release()
	// Reserving the whole budget succeeds only when all other reservations are released.
	for end := time.Now().Add(20 * time.Second); !all.Grow(int(all.MaxMessageSize())); runtime.GC() {
		if time.Now().After(end) {
			t.Fatal("the memory was not released")
		}
	}
}
