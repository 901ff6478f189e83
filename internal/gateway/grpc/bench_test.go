package grpc_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
)

// BenchmarkJobStreamLatency measures the time from the creation response to the job's arrival on a stream.
func BenchmarkJobStreamLatency(b *testing.B) {
	s := open(b, tutti.Options{Data: b.TempDir()})
	s.deploy("automation.bpmn", "robot.rpa")
	stream := must[grpc.ServerStreamingClient[protocol.ActivatedJob]](b)(s.StreamActivatedJobs(b.Context(),
		&protocol.StreamActivatedJobsRequest{Type: "camunda::RPA-Task", Worker: "w", Timeout: 3_600_000}))
	var took []time.Duration
	for b.Loop() {
		s.start("automation", "")
		began := time.Now()
		must[*protocol.ActivatedJob](b)(stream.Recv())
		took = append(took, time.Since(began))
	}
	report(b, took)
}

func report(b *testing.B, took []time.Duration) {
	slices.Sort(took)
	b.ReportMetric(float64(took[len(took)/2].Microseconds()), "µs-median")
	b.ReportMetric(float64(took[len(took)*99/100].Microseconds()), "µs-99%")
}

// BenchmarkJobStreamLatencyUnderLoad creates instances at a fixed rate. A job can arrive before the creation response,
// so it also reports the latency from the request, which includes the disk write.
func BenchmarkJobStreamLatencyUnderLoad(b *testing.B) {
	for _, rate := range []int{100, 500, 1000} {
		b.Run(fmt.Sprintf("%d a second", rate), func(b *testing.B) {
			s := open(b, tutti.Options{Data: b.TempDir()})
			s.deploy("automation.bpmn", "robot.rpa")
			stream := must[grpc.ServerStreamingClient[protocol.ActivatedJob]](b)(s.StreamActivatedJobs(b.Context(),
				&protocol.StreamActivatedJobsRequest{Type: "camunda::RPA-Task", Worker: "w", Timeout: 3_600_000}))
			var creations sync.Map // by process instance
			var creating, completing sync.WaitGroup
			creating.Go(func() {
				tick := time.NewTicker(time.Second / time.Duration(rate))
				defer tick.Stop()
				for range b.N {
					<-tick.C
					creating.Go(func() { s.create(b, &creations) })
				}
			})
			arrived := make(map[int64]time.Time, b.N)
			for range b.N {
				job := must[*protocol.ActivatedJob](b)(stream.Recv())
				arrived[job.ProcessInstanceKey] = time.Now()
				completing.Go(func() {
					retryOnBackpressure(b, func() error {
						_, err := s.CompleteJob(b.Context(), &protocol.CompleteJobRequest{JobKey: job.Key})
						return err
					})
				})
			}
			creating.Wait()
			completing.Wait()
			var fromResponse, fromRequest []time.Duration
			for instance, at := range arrived {
				c, _ := creations.Load(instance)
				fromResponse = append(fromResponse, max(at.Sub(c.(creationBody).responded), 0))
				fromRequest = append(fromRequest, at.Sub(c.(creationBody).requested))
			}
			report(b, fromResponse)
			slices.Sort(fromRequest)
			b.ReportMetric(float64(fromRequest[len(fromRequest)*99/100].Microseconds()), "µs-99%-from-request")
		})
	}
}

type creationBody struct{ requested, responded time.Time }

func (s *testServer) create(b *testing.B, creations *sync.Map) {
	retryOnBackpressure(b, func() error {
		requested := time.Now()
		instance, err := s.CreateProcessInstance(b.Context(),
			&protocol.CreateProcessInstanceRequest{BpmnProcessId: "automation", Version: -1})
		if err == nil {
			creations.Store(instance.ProcessInstanceKey, creationBody{requested, time.Now()})
		}
		return err
	})
}

// retryOnBackpressure repeats call while the server returns RESOURCE_EXHAUSTED.
func retryOnBackpressure(b *testing.B, call func() error) {
	err := call()
	for ; status.Code(err) == codes.ResourceExhausted; err = call() {
		<-time.After(10 * time.Millisecond)
	}
	if err != nil {
		b.Error(err)
	}
}

// BenchmarkCallOverhead compares a trivial gRPC call with the same in-process REST request.
func BenchmarkCallOverhead(b *testing.B) {
	s := open(b, tutti.Options{})
	b.Run("gRPC", func(b *testing.B) {
		for b.Loop() {
			must[*protocol.TopologyResponse](b)(s.Topology(b.Context(), &protocol.TopologyRequest{}))
		}
	})
	b.Run("REST in the process", func(b *testing.B) {
		for b.Loop() {
			if w := s.rest(http.MethodGet, "/topology", ""); w.Code != http.StatusOK {
				b.Fatal(w.Body)
			}
		}
	})
}

// BenchmarkWorker runs instances with one job on disk from 32 goroutines. Each iteration creates an instance, activates
// a job and completes it. Run it with -cpuprofile to see what the translation to REST requests costs.
func BenchmarkWorker(b *testing.B) {
	const variables = `{"orderId":"A-1042","amount":129.5,"customer":{"name":"Ada","region":"north"},"items":[1,2,3]}`
	s := open(b, tutti.Options{Data: b.TempDir()})
	s.deploy("automation.bpmn", "robot.rpa")
	b.SetParallelism(max(1, 32/runtime.GOMAXPROCS(0)))
	b.ResetTimer()
	b.RunParallel(func(pb *testing.PB) {
		for pb.Next() {
			retryOnBackpressure(b, func() error {
				_, err := s.CreateProcessInstance(b.Context(),
					&protocol.CreateProcessInstanceRequest{BpmnProcessId: "automation", Version: -1, Variables: variables})
				return err
			})
			var activated *protocol.ActivateJobsResponse
			retryOnBackpressure(b, func() error {
				stream, err := s.ActivateJobs(b.Context(), &protocol.ActivateJobsRequest{
					Type: "camunda::RPA-Task", Worker: "w", Timeout: 3_600_000, MaxJobsToActivate: 1, RequestTimeout: 60_000})
				if err != nil {
					return err
				}
				if activated, err = stream.Recv(); err != nil {
					return err
				}
				if _, err = stream.Recv(); !errors.Is(err, io.EOF) {
					return err
				}
				return nil
			})
			for _, job := range activated.GetJobs() {
				retryOnBackpressure(b, func() error {
					_, err := s.CompleteJob(b.Context(), &protocol.CompleteJobRequest{JobKey: job.Key, Variables: `{"paid":true}`})
					return err
				})
			}
		}
	})
}
