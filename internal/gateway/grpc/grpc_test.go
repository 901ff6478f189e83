package grpc_test

import (
	"context"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/encoding/gzip"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/reflection/grpc_reflection_v1"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/clustertest/servertest"
	gateway "github.com/tutti-io/tutti/internal/gateway/grpc"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
)

// testServer is a cluster with a gRPC server and client.
type testServer struct {
	protocol.GatewayClient
	t          testing.TB
	connection *grpc.ClientConn
	cluster    *tutti.Cluster
}

func open(t testing.TB, o tutti.Options) *testServer {
	t.Helper()
	return openWith(t, o, gateway.Options{})
}

// openWith is open with options for the gateway, and with middleware between the gateway and the REST API.
func openWith(
	t testing.TB, o tutti.Options, g gateway.Options, middleware ...func(http.Handler) http.Handler,
) *testServer {
	t.Helper()
	cluster, err := servertest.Open(t, o)
	if err != nil {
		t.Fatal(err)
	}
	at, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	g.Handler = cluster.Handler()
	for _, wrap := range middleware {
		g.Handler = wrap(g.Handler)
	}
	server := gateway.NewServer(g)
	served := make(chan error, 1)
	go func() { served <- server.Serve(at) }()
	connection, err := grpc.NewClient(at.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := connection.Close(); err != nil {
			t.Error(err)
		}
		if err := cluster.Close(context.Background()); err != nil {
			t.Error(err)
		}
		server.Stop(context.Background())
		if err := <-served; err != nil {
			t.Error(err)
		}
	})
	return &testServer{protocol.NewGatewayClient(connection), t, connection, cluster}
}

// must returns a function that fails the test on an error and otherwise returns the response.
func must[R any](t testing.TB) func(R, error) R {
	return func(r R, err error) R {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
}

func (s *testServer) deploy(names ...string) map[string]int64 {
	s.t.Helper()
	r := &protocol.DeployResourceRequest{}
	for _, name := range names {
		content, err := os.ReadFile(filepath.Join("../rest/testdata/files", name))
		if err != nil {
			s.t.Fatal(err)
		}
		r.Resources = append(r.Resources, &protocol.Resource{Name: name, Content: content})
	}
	keys := map[string]int64{}
	for _, d := range must[*protocol.DeployResourceResponse](s.t)(s.DeployResource(s.t.Context(), r)).Deployments {
		keys[d.GetProcess().GetBpmnProcessId()+d.GetDecision().GetDmnDecisionId()+
			d.GetForm().GetFormId()] = d.GetProcess().GetProcessDefinitionKey() + d.GetDecision().GetDecisionKey()
	}
	return keys
}

func (s *testServer) start(process, variables string) int64 {
	s.t.Helper()
	return must[*protocol.CreateProcessInstanceResponse](s.t)(s.CreateProcessInstance(s.t.Context(),
		&protocol.CreateProcessInstanceRequest{BpmnProcessId: process, Version: -1, Variables: variables})).ProcessInstanceKey
}

// activateJob activates one job of a type.
func (s *testServer) activateJob(kind string) *protocol.ActivatedJob {
	s.t.Helper()
	stream := must[grpc.ServerStreamingClient[protocol.ActivateJobsResponse]](s.t)(s.ActivateJobs(s.t.Context(),
		&protocol.ActivateJobsRequest{
			Type:              kind,
			Worker:            "w",
			Timeout:           60_000,
			MaxJobsToActivate: 1,
			RequestTimeout:    10_000,
		}))
	return must[*protocol.ActivateJobsResponse](s.t)(stream.Recv()).Jobs[0]
}

// expectStatus checks the code and a substring of a gRPC error.
func expectStatus(t *testing.T, err error, code codes.Code, substring string) {
	t.Helper()
	if status.Code(err) != code || !strings.Contains(err.Error(), substring) {
		t.Errorf("got %v, want %v containing %q", err, code, substring)
	}
}

func TestJobLifecycle(t *testing.T) {
	s := open(t, tutti.Options{Partitions: 2})
	ctx := t.Context()
	s.deploy("shipping.bpmn", "picking.bpmn")
	s.start("shipping", `{"what":"lamp <&>","number":12345678901234567890}`)
	j := s.activateJob("take")
	if !strings.Contains(j.Variables, `"lamp <&>"`) || j.BpmnProcessId != "picking" || j.Worker != "w" ||
		j.Kind != protocol.ActivatedJob_BPMN_ELEMENT || j.TenantId != "<default>" ||
		j.ListenerEventType != protocol.ActivatedJob_UNSPECIFIED || time.Until(time.UnixMilli(j.Deadline)) <= 0 ||
		j.CustomHeaders == "" {
		t.Errorf("the job is %v", j)
	}
	must[*protocol.UpdateJobTimeoutResponse](t)(s.UpdateJobTimeout(ctx,
		&protocol.UpdateJobTimeoutRequest{JobKey: j.Key, Timeout: 90_000}))
	must[*protocol.FailJobResponse](t)(s.FailJob(ctx, &protocol.FailJobRequest{
		JobKey:       j.Key,
		ErrorMessage: "no lamp",
		Variables:    `{"tried":1}`,
	}))
	_, err := s.CompleteJob(ctx, &protocol.CompleteJobRequest{JobKey: j.Key})
	expectStatus(t, err, codes.FailedPrecondition, "FAILED")
	must[*protocol.UpdateJobRetriesResponse](t)(s.UpdateJobRetries(ctx,
		&protocol.UpdateJobRetriesRequest{JobKey: j.Key, Retries: 2}))
	incident := s.searchKey("/incidents/search", "incidentKey")
	must[*protocol.ResolveIncidentResponse](t)(s.ResolveIncident(ctx,
		&protocol.ResolveIncidentRequest{IncidentKey: incident}))
	if j = s.activateJob("take"); j.Retries != 2 || !strings.Contains(j.Variables, `"tried":1`) {
		t.Errorf("after the incident the job is %v", j)
	}
	must[*protocol.SetVariablesResponse](t)(s.SetVariables(ctx, &protocol.SetVariablesRequest{
		ElementInstanceKey: j.ElementInstanceKey,
		Variables:          `{"a":1}`,
		Local:              true,
	}))
	must[*protocol.CompleteJobResponse](t)(s.CompleteJob(ctx,
		&protocol.CompleteJobRequest{JobKey: j.Key, Variables: `{"taken":true}`}))
	_, err = s.CompleteJob(ctx, &protocol.CompleteJobRequest{JobKey: j.Key})
	expectStatus(t, err, codes.NotFound, "no such job")
}

func TestInstanceAndDefinitionCalls(t *testing.T) {
	s := open(t, tutti.Options{})
	ctx := t.Context()
	keys := s.deploy("plain.bpmn", "payment.bpmn", "rating.dmn", "hire.form")
	if len(keys) < 4 {
		t.Errorf("deployed %v", keys)
	}
	e := must[*protocol.EvaluateDecisionResponse](t)(s.EvaluateDecision(ctx,
		&protocol.EvaluateDecisionRequest{DecisionId: "rate", Variables: `{"amount":3}`}))
	if e.DecisionOutput == "" || len(e.EvaluatedDecisions) == 0 || len(e.EvaluatedDecisions[0].EvaluatedInputs) == 0 ||
		e.DecisionKey != keys["rate"] {
		t.Errorf("evaluated %v", e)
	}
	instance := s.start("plain", "")
	must[*protocol.ModifyProcessInstanceResponse](t)(s.ModifyProcessInstance(ctx, &protocol.ModifyProcessInstanceRequest{
		ProcessInstanceKey: instance,
		ActivateInstructions: []*protocol.ModifyProcessInstanceRequest_ActivateInstruction{
			{
				ElementId:            "task",
				VariableInstructions: []*protocol.ModifyProcessInstanceRequest_VariableInstruction{{Variables: `{"x":1}`}},
			},
		},
		MoveInstructions: []*protocol.ModifyProcessInstanceRequest_MoveInstruction{{SourceElementId: "task",
			TargetElementId: "task"}},
	}))
	must[*protocol.MigrateProcessInstanceResponse](t)(s.MigrateProcessInstance(ctx,
		&protocol.MigrateProcessInstanceRequest{ProcessInstanceKey: instance,
			MigrationPlan: &protocol.MigrateProcessInstanceRequest_MigrationPlan{TargetProcessDefinitionKey: keys["plain"],
				MappingInstructions: []*protocol.MigrateProcessInstanceRequest_MappingInstruction{{SourceElementId: "task",
					TargetElementId: "task"}}}}))
	must[*protocol.CancelProcessInstanceResponse](t)(s.CancelProcessInstance(ctx,
		&protocol.CancelProcessInstanceRequest{ProcessInstanceKey: instance}))
	_, err := s.CancelProcessInstance(ctx, &protocol.CancelProcessInstanceRequest{ProcessInstanceKey: instance})
	expectStatus(t, err, codes.NotFound, "")

	message := must[*protocol.PublishMessageResponse](t)(s.PublishMessage(ctx, &protocol.PublishMessageRequest{
		Name:           "paid",
		CorrelationKey: "A-1",
		TimeToLive:     60_000,
		MessageId:      "once",
	}))
	_, err = s.PublishMessage(ctx, &protocol.PublishMessageRequest{
		Name:           "paid",
		CorrelationKey: "A-1",
		TimeToLive:     60_000,
		MessageId:      "once",
	})
	expectStatus(t, err, codes.AlreadyExists, "once")
	r := must[*protocol.CreateProcessInstanceWithResultResponse](t)(s.CreateProcessInstanceWithResult(ctx,
		&protocol.CreateProcessInstanceWithResultRequest{
			Request: &protocol.CreateProcessInstanceRequest{
				BpmnProcessId: "payment",
				Variables:     `{"order":"A-1","amount":120}`,
			}, FetchVariables: []string{"order"}}))
	if message.Key == 0 || r.Variables != `{"order":"A-1"}` {
		t.Errorf("the result is %v", r)
	}
	if signal := must[*protocol.BroadcastSignalResponse](t)(s.BroadcastSignal(ctx,
		&protocol.BroadcastSignalRequest{SignalName: "alarm"})); signal.Key == 0 {
		t.Error("the signal has no key")
	}
	if found := must[*protocol.EvaluateConditionalResponse](t)(s.EvaluateConditional(ctx,
		&protocol.EvaluateConditionalRequest{Variables: `{"x":1}`})); len(found.ProcessInstances) != 0 {
		t.Errorf("started %v", found)
	}
	must[*protocol.DeleteResourceResponse](t)(s.DeleteResource(ctx,
		&protocol.DeleteResourceRequest{ResourceKey: keys["plain"]}))
	model, err := os.ReadFile("../rest/testdata/files/plain.bpmn")
	if err != nil {
		t.Fatal(err)
	}
	again := must[*protocol.DeployProcessResponse](t)(s.DeployProcess(ctx, &protocol.DeployProcessRequest{
		Processes: []*protocol.ProcessRequestObject{{Name: "plain.bpmn", Definition: model}},
	}))
	if again.Processes[0].BpmnProcessId != "plain" {
		t.Errorf("deployed %v", again)
	}
	top := must[*protocol.TopologyResponse](t)(s.Topology(ctx, &protocol.TopologyRequest{}, grpc.UseCompressor(gzip.Name)))
	if p := top.Brokers[0].Partitions[0]; p.PartitionId != 1 || p.Role != protocol.Partition_LEADER ||
		p.Health != protocol.Partition_HEALTHY || !strings.HasPrefix(top.GatewayVersion, "8.10.") {
		t.Errorf("the topology is %v", top)
	}
}

func TestListenerAndAdHocJobResults(t *testing.T) {
	s := open(t, tutti.Options{})
	ctx := t.Context()
	s.deploy("agent.bpmn")
	s.start("agent", `{"found":0}`)
	j := s.activateJob("decide")
	yes := true
	if j.Kind != protocol.ActivatedJob_AD_HOC_SUB_PROCESS {
		t.Errorf("the job is %v", j)
	}
	must[*protocol.CompleteJobResponse](t)(s.CompleteJob(ctx, &protocol.CompleteJobRequest{JobKey: j.Key,
		Result: &protocol.JobResult{
			ActivateElements: []*protocol.JobResultActivateElement{{ElementId: "ask", Variables: `{"q":1}`}},
		}}))
	task := s.searchKey("/user-tasks/search", "userTaskKey")
	done := make(chan int)
	go func() { done <- s.rest("POST", "/user-tasks/"+text(task)+"/completion", `{}`).Code }()
	check := s.activateJob("check")
	if check.Kind != protocol.ActivatedJob_TASK_LISTENER || check.ListenerEventType != protocol.ActivatedJob_COMPLETING ||
		check.UserTask.GetUserTaskKey() != task {
		t.Errorf("the listener's job is %v", check)
	}
	must[*protocol.CompleteJobResponse](t)(s.CompleteJob(ctx, &protocol.CompleteJobRequest{
		JobKey: check.Key,
		Result: &protocol.JobResult{Denied: &yes},
	}))
	if got := <-done; got != 409 {
		t.Errorf("completing a task that the listener denied returned %d", got)
	}
	_, err := s.ThrowError(ctx, &protocol.ThrowErrorRequest{JobKey: check.Key, ErrorCode: "X"})
	expectStatus(t, err, codes.NotFound, "")
}

func TestJobStreamAppliesFlowControl(t *testing.T) {
	s := open(t, tutti.Options{Partitions: 2})
	s.deploy("shipping.bpmn", "picking.bpmn")
	ctx, release := context.WithCancel(t.Context())
	stream := must[grpc.ServerStreamingClient[protocol.ActivatedJob]](t)(s.StreamActivatedJobs(ctx,
		&protocol.StreamActivatedJobsRequest{Type: "take", Worker: "w", Timeout: 3_600_000}))
	got := map[int64]bool{}
	for range 20 {
		s.start("shipping", `{"what":"lamp"}`)
		got[must[*protocol.ActivatedJob](t)(stream.Recv()).Key] = true
	}
	if len(got) != 20 {
		t.Errorf("got %d distinct jobs, want 20", len(got))
	}
	// A worker that stops reading fills the stream's buffers. Other workers get the remaining jobs.
	big := `{"what":"` + strings.Repeat("x", 100_000) + `"}`
	for range 60 {
		s.start("shipping", big)
	}
	other := must[grpc.ServerStreamingClient[protocol.ActivateJobsResponse]](t)(s.ActivateJobs(t.Context(),
		&protocol.ActivateJobsRequest{
			Type:              "take",
			Worker:            "other",
			Timeout:           3_600_000,
			MaxJobsToActivate: 10,
			RequestTimeout:    10_000,
		}))
	if first := must[*protocol.ActivateJobsResponse](t)(other.Recv()); len(first.Jobs) == 0 || len(first.Jobs) > 10 {
		t.Errorf("another worker got %d jobs", len(first.Jobs))
	}
	release()
	_, err := stream.Recv()
	for err == nil {
		_, err = stream.Recv()
	}
	expectStatus(t, err, codes.Canceled, "")
}

func TestAuthenticationAndAuthorization(t *testing.T) {
	s := open(t, tutti.Options{Protected: true})
	if _, err := s.cluster.CreateAdmin(t.Context(), "ada", "secret"); err != nil {
		t.Fatal(err)
	}
	_, err := s.Topology(t.Context(), &protocol.TopologyRequest{})
	expectStatus(t, err, codes.Unauthenticated, "requires authentication")
	ada := metadata.AppendToOutgoingContext(t.Context(), "authorization", "Basic YWRhOnNlY3JldA==")
	must[*protocol.TopologyResponse](t)(s.Topology(ada, &protocol.TopologyRequest{}))
	if response := s.rest("POST", "/users", `{"username":"bob","password":"secret"}`, "ada"); response.Code != 201 {
		t.Fatal(response.Body)
	}
	bob := metadata.AppendToOutgoingContext(t.Context(), "authorization", "Basic Ym9iOnNlY3JldA==")
	_, err = s.PublishMessage(bob, &protocol.PublishMessageRequest{Name: "paid"})
	expectStatus(t, err, codes.PermissionDenied, "MESSAGE")
}

func TestDeployProcessUsesDefaultTenant(t *testing.T) {
	s := open(t, tutti.Options{Protected: true, Tenants: true})
	if _, err := s.cluster.CreateAdmin(t.Context(), "ada", "secret"); err != nil {
		t.Fatal(err)
	}
	model, err := os.ReadFile("../rest/testdata/files/plain.bpmn")
	if err != nil {
		t.Fatal(err)
	}
	ada := metadata.AppendToOutgoingContext(t.Context(), "authorization", "Basic YWRhOnNlY3JldA==")
	deployed := must[*protocol.DeployProcessResponse](t)(s.DeployProcess(ada, &protocol.DeployProcessRequest{
		Processes: []*protocol.ProcessRequestObject{{Name: "plain.bpmn", Definition: model}},
	}))
	if tenant := deployed.Processes[0].TenantId; tenant != "<default>" {
		t.Errorf("the process is the tenant %q's", tenant)
	}
}

func TestErrorCodes(t *testing.T) {
	s := open(t, tutti.Options{})
	ctx := t.Context()
	_, err := s.CreateProcessInstance(ctx, &protocol.CreateProcessInstanceRequest{BpmnProcessId: "none"})
	expectStatus(t, err, codes.NotFound, "none")
	_, err = s.CreateProcessInstance(ctx, &protocol.CreateProcessInstanceRequest{BpmnProcessId: "none", Variables: "{x"})
	expectStatus(t, err, codes.InvalidArgument, "JSON")
	_, err = s.CreateProcessInstance(ctx, &protocol.CreateProcessInstanceRequest{BpmnProcessId: "none", Variables: "[1]"})
	expectStatus(t, err, codes.InvalidArgument, "variables")
	stream := must[grpc.ServerStreamingClient[protocol.ActivateJobsResponse]](t)(s.ActivateJobs(ctx,
		&protocol.ActivateJobsRequest{Type: "a", MaxJobsToActivate: 1}))
	_, err = stream.Recv()
	expectStatus(t, err, codes.InvalidArgument, "timeout")
	s.deploy("plain.bpmn")
	_, err = s.CreateProcessInstanceWithResult(ctx, &protocol.CreateProcessInstanceWithResultRequest{
		Request:        &protocol.CreateProcessInstanceRequest{BpmnProcessId: "plain"},
		RequestTimeout: 1,
	})
	expectStatus(t, err, codes.DeadlineExceeded, "")
}

func TestHealthAndReflection(t *testing.T) {
	s := open(t, tutti.Options{})
	for _, name := range []string{"", "gateway_protocol.Gateway"} {
		if h := must[*grpc_health_v1.HealthCheckResponse](t)(grpc_health_v1.NewHealthClient(s.connection).Check(t.Context(),
			&grpc_health_v1.HealthCheckRequest{Service: name})); h.Status != grpc_health_v1.HealthCheckResponse_SERVING {
			t.Errorf("%q is %v", name, h.Status)
		}
	}
	stream, err := grpc_reflection_v1.NewServerReflectionClient(s.connection).ServerReflectionInfo(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := stream.Send(&grpc_reflection_v1.ServerReflectionRequest{
		MessageRequest: &grpc_reflection_v1.ServerReflectionRequest_ListServices{},
	}); err != nil {
		t.Fatal(err)
	}
	response, err := stream.Recv()
	if err != nil {
		t.Fatal(err)
	}
	if !slices.ContainsFunc(response.GetListServicesResponse().Service, func(s *grpc_reflection_v1.ServiceResponse) bool {
		return s.Name == "gateway_protocol.Gateway"
	}) {
		t.Errorf("the services are %v", response)
	}
}

func TestEmptyMessagesCauseNoInternalError(t *testing.T) {
	s := open(t, tutti.Options{})
	for _, method := range protocol.Gateway_ServiceDesc.Methods {
		empty := &protocol.TopologyRequest{}
		err := s.connection.Invoke(t.Context(), "/gateway_protocol.Gateway/"+method.MethodName, empty, empty)
		if !slices.Contains([]codes.Code{codes.OK, codes.InvalidArgument, codes.NotFound}, status.Code(err)) {
			t.Errorf("%s: %v", method.MethodName, err)
		}
	}
}

func TestVariablesCannotInjectRequestFields(t *testing.T) {
	s := open(t, tutti.Options{})
	s.deploy("plain.bpmn")
	_, err := s.CreateProcessInstance(t.Context(),
		&protocol.CreateProcessInstanceRequest{BpmnProcessId: "plain", Variables: `{},"businessId":"injected"`})
	expectStatus(t, err, codes.InvalidArgument, "invalid JSON")
}
