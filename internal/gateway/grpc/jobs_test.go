package grpc_test

import (
	"context"
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/protobuf/proto"

	"github.com/tutti-io/tutti"
	gateway "github.com/tutti-io/tutti/internal/gateway/grpc"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
	"github.com/tutti-io/tutti/internal/gateway/rest"
)

func TestPriorityLeaseAndBusinessID(t *testing.T) {
	s := open(t, tutti.Options{})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s.deploy("picking.bpmn", "plain.bpmn")
	must[*protocol.CreateProcessInstanceResponse](t)(s.CreateProcessInstance(ctx,
		&protocol.CreateProcessInstanceRequest{BpmnProcessId: "picking", BusinessId: proto.String("A")}))
	poll := must[grpc.ServerStreamingClient[protocol.ActivateJobsResponse]](t)(s.ActivateJobs(ctx,
		&protocol.ActivateJobsRequest{Type: "take", Timeout: 60_000, MaxJobsToActivate: 1, WithLease: true}))
	first := must[*protocol.ActivateJobsResponse](t)(poll.Recv()).Jobs[0]
	key, stale := first.Key, first.JobLeaseToken

	_, err := s.UpdateJobPriority(ctx, &protocol.UpdateJobPriorityRequest{JobKey: key})
	expectStatus(t, err, codes.InvalidArgument, "priority")
	must[*protocol.UpdateJobPriorityResponse](t)(s.UpdateJobPriority(ctx,
		&protocol.UpdateJobPriorityRequest{JobKey: key, Priority: proto.Int32(8)}))
	stream := must[grpc.ServerStreamingClient[protocol.ActivatedJob]](t)(s.StreamActivatedJobs(ctx,
		&protocol.StreamActivatedJobsRequest{Type: "take", Timeout: 60_000, WithLease: true}))
	must[*protocol.FailJobResponse](t)(s.FailJob(ctx,
		&protocol.FailJobRequest{JobKey: key, Retries: 1, JobLeaseToken: stale}))
	j := must[*protocol.ActivatedJob](t)(stream.Recv())
	if j.Priority != 8 || j.BusinessId != "A" || j.PhysicalTenantId != "default" {
		t.Errorf("the job is %v", j)
	}
	expectStale := func(_ any, err error) { t.Helper(); expectStatus(t, err, codes.FailedPrecondition, "activated again") }
	expectStale(s.ThrowError(ctx, &protocol.ThrowErrorRequest{JobKey: key, ErrorCode: "x", JobLeaseToken: stale}))
	expectStale(s.UpdateJobRetries(ctx, &protocol.UpdateJobRetriesRequest{JobKey: key, Retries: 1, JobLeaseToken: stale}))
	expectStale(s.UpdateJobTimeout(ctx, &protocol.UpdateJobTimeoutRequest{JobKey: key, Timeout: 1, JobLeaseToken: stale}))
	expectStale(s.UpdateJobPriority(ctx,
		&protocol.UpdateJobPriorityRequest{JobKey: key, Priority: proto.Int32(0), JobLeaseToken: stale}))
	_, err = s.CompleteJob(ctx,
		&protocol.CompleteJobRequest{JobKey: key, JobLeaseToken: j.JobLeaseToken, BusinessId: proto.String("B")})
	expectStatus(t, err, codes.FailedPrecondition, "business id 'A'")

	assignment := &protocol.AssignProcessInstanceBusinessIdRequest{ProcessInstanceKey: s.start("plain", ""),
		BusinessId: "B"}
	must[*protocol.AssignProcessInstanceBusinessIdResponse](t)(s.AssignProcessInstanceBusinessId(ctx, assignment))
	assignment.BusinessId = "C"
	_, err = s.AssignProcessInstanceBusinessId(ctx, assignment)
	expectStatus(t, err, codes.FailedPrecondition, "business id 'B'")
	_, err = s.PublishMessage(ctx, &protocol.PublishMessageRequest{Name: "m", BusinessId: proto.String("")})
	expectStatus(t, err, codes.InvalidArgument, "businessId")
	b := must[*protocol.TopologyResponse](t)(s.Topology(ctx, &protocol.TopologyRequest{})).Brokers[0]
	if b.BrokerId != "0" {
		t.Errorf("the broker is %v", b)
	}
}

func TestStreamContinuesAfterAnActivationTimesOut(t *testing.T) {
	checkStreamContinuesAfter(t, rest.NewProblem(http.StatusGatewayTimeout, rest.TitleDeadlineExceeded, "injected"))
}

func TestStreamContinuesAfterAnActivationIsRefused(t *testing.T) {
	checkStreamContinuesAfter(t, rest.NewProblem(http.StatusServiceUnavailable, rest.TitleResourceExhausted, "injected"))
}

// checkStreamContinuesAfter fails the first activation of a stream with a problem, and expects a job all the same.
func checkStreamContinuesAfter(t *testing.T, problem *rest.Problem) {
	var hasFailed atomic.Bool
	s := openWith(t, tutti.Options{}, gateway.Options{}, func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/v2/jobs/activation" && !hasFailed.Swap(true) {
				rest.WriteProblem(w, r, problem)
				return
			}
			next.ServeHTTP(w, r)
		})
	})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s.deploy("picking.bpmn")
	instance := s.start("picking", "")
	stream := must[grpc.ServerStreamingClient[protocol.ActivatedJob]](t)(s.StreamActivatedJobs(ctx,
		&protocol.StreamActivatedJobsRequest{Type: "take", Timeout: 60_000}))
	if j := must[*protocol.ActivatedJob](t)(stream.Recv()); j.ProcessInstanceKey != instance || !hasFailed.Load() {
		t.Errorf("got a job of instance %d, want one of %d after the failure", j.ProcessInstanceKey, instance)
	}
}

func TestStreamSkipsSuspendedInstanceUntilResumption(t *testing.T) {
	s := open(t, tutti.Options{})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s.deploy("picking.bpmn")
	suspended := s.start("picking", "")
	change := func(operation string) {
		t.Helper()
		if got := s.rest("POST", fmt.Sprintf("/process-instances/%d/%s", suspended, operation), "{}"); got.Code != 204 {
			t.Fatalf("%s: %d %s", operation, got.Code, got.Body)
		}
	}
	change("suspension")
	stream := must[grpc.ServerStreamingClient[protocol.ActivatedJob]](t)(s.StreamActivatedJobs(ctx,
		&protocol.StreamActivatedJobsRequest{Type: "take", Timeout: 60_000, WithLease: true}))
	receive := func(instance int64) *protocol.CompleteJobRequest {
		t.Helper()
		j := must[*protocol.ActivatedJob](t)(stream.Recv())
		if j.ProcessInstanceKey != instance {
			t.Fatalf("got a job of instance %d, want %d", j.ProcessInstanceKey, instance)
		}
		return &protocol.CompleteJobRequest{JobKey: j.Key, JobLeaseToken: j.JobLeaseToken}
	}
	receive(s.start("picking", ""))
	change("resumption")
	completion := receive(suspended)
	change("suspension")
	_, err := s.CompleteJob(ctx, completion)
	expectStatus(t, err, codes.FailedPrecondition, "is suspended")
	change("resumption")
	must[*protocol.CompleteJobResponse](t)(s.CompleteJob(ctx, completion))
}
