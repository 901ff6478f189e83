package grpc_test

import (
	"testing"

	"google.golang.org/grpc"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
)

func TestPolledAndStreamedJobsHaveSecrets(t *testing.T) {
	s := open(t, tutti.Options{Partitions: 2, Secrets: tutti.SecretMap{"A": "alpha"}})
	must[*protocol.DeployResourceResponse](t)(s.DeployResource(t.Context(), &protocol.DeployResourceRequest{
		Resources: []*protocol.Resource{{Name: "p.bpmn", Content: []byte(`<definitions id="d" targetNamespace="n"
xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:z="http://camunda.org/schema/zeebe/1.0">
<process id="p" isExecutable="true"><startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="t"/>
<serviceTask id="t"><extensionElements><z:taskDefinition type="work"/><z:ioMapping>
<z:input source="=if x then camunda.secrets.A else camunda.secrets.NONE" target="x"/>
</z:ioMapping></extensionElements></serviceTask></process></definitions>`)}},
	}))
	s.start("p", `{"x":true}`)
	polled := s.activateJob("work")
	stream := must[grpc.ServerStreamingClient[protocol.ActivatedJob]](t)(s.StreamActivatedJobs(t.Context(),
		&protocol.StreamActivatedJobsRequest{Type: "work", Timeout: 3_600_000, WithLease: true}))
	s.start("p", `{"x":false}`)
	s.start("p", `{"x":true}`)
	for _, job := range []*protocol.ActivatedJob{polled, must[*protocol.ActivatedJob](t)(stream.Recv())} {
		if job.Variables != `{"x":"alpha"}` {
			t.Errorf("got the variables %s", job.Variables)
		}
	}
}
