package servercmd

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
)

func TestQuotaRefusalInEveryProtocol(t *testing.T) {
	s, _ := startTestServer(t, func(c *config.Config) {
		c.GRPC, c.Connectors.Enabled, c.Quotas.Tenant.ActiveInstances = "auto:0", true, 1
	})
	deployGuideModel(t, s, "hello.bpmn", "", "")
	deployGuideModel(t, s, "ask.bpmn", "", "", "io.camunda:http-json:1", "never-activated")
	post := func(path, body string) (int, string) {
		return doRequest(t, http.DefaultClient, "POST", s.url()+path, body, "", "",
			"Content-Type", "application/json", "Accept", "application/json, text/event-stream")
	}
	if code, text := post("/v2/process-instances", `{"processDefinitionId":"ask"}`); code != 200 {
		t.Fatal(code, text)
	}
	const want = "quota active-instances of the tenant"
	if code, text := post("/inbound/hello", `{"name":"Bo"}`); code != 503 || strings.Contains(text, "tenant") {
		t.Errorf("the webhook returns %d %s", code, text)
	}
	if _, text := post("/mcp/cluster", `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":`+
		`{"name":"createProcessInstance","arguments":{"processDefinitionId":"ask"}}}`); !strings.Contains(text, want) {
		t.Errorf("the MCP tool returns %s", text)
	}
	connection, err := grpc.NewClient(s.grpcListener.Addr().String(),
		grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer connection.Close()
	var trailer metadata.MD
	_, err = protocol.NewGatewayClient(connection).CreateProcessInstance(t.Context(),
		&protocol.CreateProcessInstanceRequest{BpmnProcessId: "ask", Version: -1}, grpc.Trailer(&trailer))
	if status.Code(err) != codes.ResourceExhausted || !strings.Contains(err.Error(), want) ||
		!slices.Equal(trailer["grpc-retry-pushback-ms"], []string{"1000"}) {
		t.Errorf("gRPC returns %v with the trailer %v", err, trailer)
	}
}
