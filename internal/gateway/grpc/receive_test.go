package grpc_test

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/encoding/gzip"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"

	"github.com/tutti-io/tutti"
	gateway "github.com/tutti-io/tutti/internal/gateway/grpc"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
	"github.com/tutti-io/tutti/internal/gateway/memory"
)

// openEmptyCall starts a call without sending a message.
func (s *testServer) openEmptyCall(method string) grpc.ClientStream {
	s.t.Helper()
	return must[grpc.ClientStream](s.t)(s.connection.NewStream(s.t.Context(),
		&grpc.StreamDesc{ClientStreams: true, ServerStreams: true}, "/gateway_protocol.Gateway/"+method))
}

func TestAuthenticationPrecedesMessageRead(t *testing.T) {
	s := open(t, tutti.Options{Protected: true})
	for _, method := range []string{"StreamActivatedJobs", "ActivateJobs", "DeployResource", "PublishMessage"} {
		expectStatus(t, s.openEmptyCall(method).RecvMsg(&protocol.ActivatedJob{}), codes.Unauthenticated,
			"requires authentication")
	}
	wrong := metadata.AppendToOutgoingContext(t.Context(), "authorization", "Basic YWRhOnNlY3JldA==")
	_, err := s.Topology(wrong, &protocol.TopologyRequest{})
	expectStatus(t, err, codes.Unauthenticated, "wrong")
}

func TestReceiveTimeout(t *testing.T) {
	s := openWith(t, tutti.Options{}, gateway.Options{ReceiveTimeout: time.Millisecond})
	for _, method := range []string{"StreamActivatedJobs", "PublishMessage"} {
		expectStatus(t, s.openEmptyCall(method).RecvMsg(&protocol.ActivatedJob{}), codes.DeadlineExceeded,
			"was not received within 1ms")
	}
}

func TestMessageSizeLimits(t *testing.T) {
	s := open(t, tutti.Options{})
	long := `{"a":"` + strings.Repeat("x", 5<<20) + `"}`
	for _, compressor := range [][]grpc.CallOption{nil, {grpc.UseCompressor(gzip.Name)}} {
		_, err := s.PublishMessage(t.Context(), &protocol.PublishMessageRequest{Name: "m", Variables: long}, compressor...)
		expectStatus(t, err, codes.ResourceExhausted, "limit of 4194304 bytes")
		_, err = s.DeployResource(t.Context(), &protocol.DeployResourceRequest{
			Resources: []*protocol.Resource{{Name: "a.bpmn", Content: []byte(long)}},
		}, compressor...)
		expectStatus(t, err, codes.InvalidArgument, "a.bpmn")
		stream := must[grpc.ServerStreamingClient[protocol.ActivatedJob]](t)(s.StreamActivatedJobs(t.Context(),
			&protocol.StreamActivatedJobsRequest{Type: long}, compressor...))
		_, err = stream.Recv()
		expectStatus(t, err, codes.ResourceExhausted, "limit of 65536 bytes")
		must[*protocol.PublishMessageResponse](t)(s.PublishMessage(t.Context(),
			&protocol.PublishMessageRequest{Name: "m", Variables: `{"a":"` + long[6:1<<20] + `"}`}, compressor...))
	}
}

func TestLargeMessagesShareMemoryBudget(t *testing.T) {
	s := openWith(t, tutti.Options{}, gateway.Options{Memory: memory.NewBudget(8 << 20)})
	plain := &http.Transport{Protocols: new(http.Protocols)}
	plain.Protocols.SetUnencryptedHTTP2(true)
	defer plain.CloseIdleConnections()
	body, rest := io.Pipe()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost,
		"http://"+s.connection.Target()+"/gateway_protocol.Gateway/PublishMessage", body)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/grpc")
	r.Header.Set("Te", "trailers")
	ended := make(chan string, 1)
	go func() {
		response, err := plain.RoundTrip(r)
		if err != nil {
			ended <- err.Error()
			return
		}
		defer response.Body.Close()
		_, _ = io.Copy(io.Discard, response.Body)
		ended <- response.Header.Get("Grpc-Status") + response.Trailer.Get("Grpc-Status")
	}()
	const length = 3 << 20
	if _, err := rest.Write(binary.BigEndian.AppendUint32([]byte{0}, length)); err != nil {
		t.Fatal(err)
	}
	if _, err := rest.Write(make([]byte, length/2)); err != nil { // exceeds the window, so the server has reserved memory
		t.Fatal(err)
	}
	large := &protocol.PublishMessageRequest{Name: "m", Variables: `{"a":"` + strings.Repeat("x", 2<<20) + `"}`}
	_, err = s.PublishMessage(t.Context(), large)
	expectStatus(t, err, codes.ResourceExhausted, "memory budget")
	must[*protocol.PublishMessageResponse](t)(s.PublishMessage(t.Context(),
		&protocol.PublishMessageRequest{Name: "small"}))
	if _, err := rest.Write(make([]byte, length-length/2)); err != nil {
		t.Fatal(err)
	}
	rest.Close()
	if code := <-ended; code != "3" { // INVALID_ARGUMENT: the message is all zeros
		t.Errorf("status of the slow message: %s", code)
	}
	must[*protocol.PublishMessageResponse](t)(s.PublishMessage(t.Context(), large))
}

func TestWorkerOpensManyStreams(t *testing.T) {
	s := open(t, tutti.Options{Protected: true})
	if _, err := s.cluster.CreateAdmin(t.Context(), "ada", "secret"); err != nil {
		t.Fatal(err)
	}
	ada := metadata.AppendToOutgoingContext(t.Context(), "authorization", "Basic YWRhOnNlY3JldA==")
	var last grpc.ServerStreamingClient[protocol.ActivatedJob]
	for i := range 400 {
		last = must[grpc.ServerStreamingClient[protocol.ActivatedJob]](t)(s.StreamActivatedJobs(ada,
			&protocol.StreamActivatedJobsRequest{Type: "take" + strings.Repeat("x", 399-i), Timeout: 60_000}))
	}
	for _, name := range []string{"shipping.bpmn", "picking.bpmn"} {
		content, err := os.ReadFile("../rest/testdata/files/" + name)
		if err != nil {
			t.Fatal(err)
		}
		must[*protocol.DeployResourceResponse](t)(s.DeployResource(ada, &protocol.DeployResourceRequest{
			Resources: []*protocol.Resource{{Name: name, Content: content}},
		}))
	}
	must[*protocol.CreateProcessInstanceResponse](t)(s.CreateProcessInstance(ada,
		&protocol.CreateProcessInstanceRequest{BpmnProcessId: "shipping", Variables: `{"what":"lamp"}`}))
	if j := must[*protocol.ActivatedJob](t)(last.Recv()); j.Type != "take" {
		t.Errorf("the job is %v", j)
	}
}

func TestHealthWatchesAreLimited(t *testing.T) {
	s := open(t, tutti.Options{})
	watch := func(ctx context.Context) error {
		connection := must[*grpc.ClientConn](t)(grpc.NewClient(s.connection.Target(),
			grpc.WithTransportCredentials(insecure.NewCredentials())))
		t.Cleanup(func() { _ = connection.Close() })
		for range 400 { // below the per-connection limit
			stream := must[grpc.ServerStreamingClient[grpc_health_v1.HealthCheckResponse]](t)(
				grpc_health_v1.NewHealthClient(connection).Watch(ctx, &grpc_health_v1.HealthCheckRequest{}))
			if _, err := stream.Recv(); err != nil {
				return err
			}
		}
		return nil
	}
	ctx, release := context.WithCancel(t.Context())
	var err error
	for range 3 {
		err = errors.Join(err, watch(ctx))
	}
	expectStatus(t, err, codes.ResourceExhausted, "1000")
	must[*protocol.TopologyResponse](t)(s.Topology(t.Context(), &protocol.TopologyRequest{}))
	release()
	for err != nil { // the server sees the cancellation asynchronously
		_, err = grpc_health_v1.NewHealthClient(s.connection).Check(t.Context(), &grpc_health_v1.HealthCheckRequest{})
	}
}

func TestJobStreamEndsWithItsPassword(t *testing.T) {
	s := open(t, tutti.Options{Protected: true})
	if _, err := s.cluster.CreateAdmin(t.Context(), "ada", "secret"); err != nil {
		t.Fatal(err)
	}
	s.rest(http.MethodPost, "/users", `{"username":"bo","password":"secret"}`, "ada")
	s.rest(http.MethodPut, "/roles/connectors/users/bo", "", "ada")
	ada := metadata.AppendToOutgoingContext(t.Context(), "authorization", "Basic YWRhOnNlY3JldA==")
	for _, name := range []string{"shipping.bpmn", "picking.bpmn"} {
		content := must[[]byte](t)(os.ReadFile("../rest/testdata/files/" + name))
		must[*protocol.DeployResourceResponse](t)(s.DeployResource(ada, &protocol.DeployResourceRequest{
			Resources: []*protocol.Resource{{Name: name, Content: content}},
		}))
	}
	bo := metadata.AppendToOutgoingContext(t.Context(), "authorization", "Basic Ym86c2VjcmV0")
	stream := must[grpc.ServerStreamingClient[protocol.ActivatedJob]](t)(s.StreamActivatedJobs(bo,
		&protocol.StreamActivatedJobsRequest{Type: "take", Timeout: 60_000}))
	const start = `{"processDefinitionId":"shipping","variables":{"what":"lamp"}}`
	s.rest(http.MethodPost, "/process-instances", start, "ada")
	must[*protocol.ActivatedJob](t)(stream.Recv())
	s.rest(http.MethodPut, "/users/bo", `{"password":"other"}`, "ada")
	s.rest(http.MethodPost, "/process-instances", start, "ada")
	_, err := stream.Recv()
	expectStatus(t, err, codes.Unauthenticated, "password")
}
