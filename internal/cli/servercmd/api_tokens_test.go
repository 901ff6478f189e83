package servercmd

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
)

func TestAPITokenWorksOverEveryProtocol(t *testing.T) {
	s, _ := startTestServer(t, func(c *config.Config) {
		*c = parseServeFlags(t, "--auth on --data memory --listen 127.0.0.1:0 --grpc auto:0 --management off")
		c.Admin, c.LogFormat = "ada:ada-secret", "text"
	})
	connect := func(auth client.Authenticator) *client.Client {
		c, err := client.New(client.WithoutEnvironment(), client.WithAddress(s.url()), client.WithAuth(auth))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = c.Close() })
		return c
	}
	ada := connect(client.BasicAuth("ada", "ada-secret"))
	token, err := ada.CreateAPIToken(t.Context(), client.APITokenRequest{Name: "ci"})
	if err != nil {
		t.Fatal(err)
	}
	connection, err := grpc.NewClient(s.grpcListener.Addr().String(),
		grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer connection.Close()

	expect := func(isValid bool, wantCode codes.Code) {
		t.Helper()
		if _, err := connect(client.BearerToken(token.Token)).GetTopology(t.Context()); (err == nil) != isValid {
			t.Errorf("REST: valid is %t, error is %v", isValid, err)
		}
		ctx := metadata.AppendToOutgoingContext(t.Context(), "authorization", "Bearer "+token.Token)
		if _, err := protocol.NewGatewayClient(connection).Topology(ctx, &protocol.TopologyRequest{}); status.Code(err) !=
			wantCode {
			t.Errorf("gRPC: want %v, got %v", wantCode, err)
		}
		if code, body := callTopologyTool(t, s, token.Token); (code == 200) != isValid ||
			strings.Contains(body, "partitionsCount") != isValid {
			t.Errorf("MCP: valid is %t, response is %d %s", isValid, code, body)
		}
	}
	expect(true, codes.OK)
	if err := ada.RevokeAPIToken(t.Context(), token.TokenID); err != nil {
		t.Fatal(err)
	}
	expect(false, codes.Unauthenticated)

	var document struct{ Servers []struct{ URL string } }
	_, text := doRequest(t, http.DefaultClient, "GET", s.url()+"/tutti/v1/openapi.json", "", "", "")
	if json.Unmarshal([]byte(text), &document) != nil || len(document.Servers) != 1 ||
		document.Servers[0].URL != "/tutti/v1" {
		t.Errorf("the OpenAPI document: %.200s", text)
	}
}

func callTopologyTool(t *testing.T, s *server, token string) (code int, body string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, s.url()+"/mcp/cluster",
		strings.NewReader(`{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"getTopology"}}`))
	if err != nil {
		t.Fatal(err)
	}
	r.Header = http.Header{
		"Content-Type": {"application/json"}, "Accept": {"application/json, text/event-stream"},
		"Authorization": {"Bearer " + token},
	}
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(text)
}
