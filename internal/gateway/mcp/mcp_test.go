package mcp_test

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/clustertest/servertest"
	gateway "github.com/tutti-io/tutti/internal/gateway/mcp"
)

// testClient is an MCP client connected to a cluster.
type testClient struct {
	*mcp.ClientSession
	t       *testing.T
	cluster *tutti.Cluster
	url     string
}

// basicAuthTransport adds credentials to each request if username is set.
type basicAuthTransport struct{ username string }

func (l basicAuthTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if l.username != "" {
		r.SetBasicAuth(l.username, "secret")
	}
	return http.DefaultTransport.RoundTrip(r)
}

func open(t *testing.T, o tutti.Options, username string) *testClient {
	t.Helper()
	cluster, err := servertest.Open(t, o)
	if err != nil {
		t.Fatal(err)
	}
	if username != "" {
		if _, err := cluster.CreateAdmin(t.Context(), username, "secret"); err != nil {
			t.Fatal(err)
		}
	}
	server := httptest.NewServer(gateway.NewHandler(cluster.Handler(), "test"))
	client := mcp.NewClient(&mcp.Implementation{Name: "assistant", Version: "1"}, nil)
	session, err := client.Connect(t.Context(), &mcp.StreamableClientTransport{
		Endpoint:   server.URL + gateway.Path,
		HTTPClient: &http.Client{Transport: basicAuthTransport{username}},
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = session.Close()
		server.Close()
		if err := cluster.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	return &testClient{session, t, cluster, server.URL}
}

// call invokes a tool and returns its text and error flag.
func (a *testClient) call(name string, arguments map[string]any) (text string, failed bool) {
	a.t.Helper()
	r, err := a.CallTool(a.t.Context(), &mcp.CallToolParams{Name: name, Arguments: arguments})
	if err != nil {
		a.t.Fatal(err)
	}
	return r.Content[0].(*mcp.TextContent).Text, r.IsError
}

// must invokes a tool, fails the test on an error and decodes the result.
func (a *testClient) must(name string, arguments map[string]any) (response map[string]any) {
	a.t.Helper()
	text, failed := a.call(name, arguments)
	if failed {
		a.t.Fatalf("%s %v: %s", name, arguments, text)
	}
	if err := json.Unmarshal([]byte(text), &response); err != nil && strings.HasPrefix(text, "{") {
		a.t.Fatal(err)
	}
	return response
}

// first returns the first result of a search tool.
func (a *testClient) first(name string, arguments map[string]any) map[string]any {
	a.t.Helper()
	items, _ := a.must(name, arguments)["items"].([]any)
	if len(items) == 0 {
		a.t.Fatalf("%s %v finds nothing", name, arguments)
	}
	return items[0].(map[string]any)
}

// rest calls a REST operation that has no tool.
func (a *testClient) rest(path, contentType, body string) map[string]any {
	a.t.Helper()
	r := httptest.NewRequest(http.MethodPost, "http://localhost/v2"+path, strings.NewReader(body))
	r.Header.Set("Content-Type", contentType)
	r.SetBasicAuth("ada", "secret") // ignored unless the cluster is protected
	w := httptest.NewRecorder()
	a.cluster.Handler().ServeHTTP(w, r)
	if w.Code >= 300 {
		a.t.Fatalf("%s: %s", path, w.Body)
	}
	var response map[string]any
	_ = json.Unmarshal(w.Body.Bytes(), &response) // some responses have no body
	return response
}

func (a *testClient) deploy(names ...string) {
	a.t.Helper()
	var form strings.Builder
	for _, name := range names {
		content, err := os.ReadFile("../rest/testdata/files/" + name)
		if err != nil {
			a.t.Fatal(err)
		}
		form.WriteString("--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"" + name + "\"\r\n\r\n" +
			string(content) + "\r\n")
	}
	a.rest("/deployments", "multipart/form-data; boundary=b", form.String()+"--b--\r\n")
}

func TestDiagnoseAndResolveIncident(t *testing.T) {
	a := open(t, tutti.Options{Partitions: 2}, "")
	a.deploy("shipping.bpmn", "picking.bpmn")
	started := a.must("createProcessInstance", map[string]any{
		"processDefinitionId": "shipping",
		"variables":           map[string]any{"what": "lamp"},
	})
	take := func() string {
		jobs := a.rest("/jobs/activation", "application/json",
			`{"type":"take","timeout":60000,"maxJobsToActivate":1}`)["jobs"].([]any)
		return jobs[0].(map[string]any)["jobKey"].(string)
	}
	a.rest("/jobs/"+take()+"/failure", "application/json", `{"retries":0,"errorMessage":"out of stock"}`)

	stuck := a.first("searchProcessInstances", map[string]any{
		"hasIncident":         true,
		"processDefinitionId": "picking",
		"startDateFrom":       "2020-01-01T00:00:00Z",
	})
	key := json.RawMessage(stuck["processInstanceKey"].(string)) // sent as a number, as models often do
	incident := a.first("searchIncidents", map[string]any{"processInstanceKey": key, "state": "ACTIVE"})
	if message := a.must("getIncident",
		map[string]any{"incidentKey": incident["incidentKey"]}); message["errorMessage"] != "out of stock" {
		t.Errorf("the incident returned %v", message)
	}
	if text := a.first("searchVariables", map[string]any{
		"processInstanceKey": stuck["processInstanceKey"],
		"name":               "what",
	}); text["value"] != `"lamp"` {
		t.Errorf("the variable is %v", text)
	}
	a.must("resolveIncident", map[string]any{"incidentKey": incident["incidentKey"]})
	a.rest("/jobs/"+take()+"/completion", "application/json", `{}`)
	if now := a.must("getProcessInstance",
		map[string]any{"processInstanceKey": started["processInstanceKey"]}); now["state"] != "COMPLETED" {
		t.Errorf("the instance that was stuck is %v", now["state"])
	}
	if text, failed := a.call("resolveIncident", map[string]any{"incidentKey": incident["incidentKey"]}); !failed {
		t.Errorf("resolving it again returned %s", text)
	}
}

func TestDefinitionTaskAndVariableTools(t *testing.T) {
	a := open(t, tutti.Options{}, "")
	a.deploy("plain.bpmn")
	list, err := a.ListTools(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	if len(list.Tools) != 18 {
		t.Errorf("there are %d tools", len(list.Tools))
	}
	a.must("getClusterStatus", nil)
	if v, _ := a.must("getTopology", nil)["gatewayVersion"].(string); !strings.HasPrefix(v, "8.10") {
		t.Errorf("the version is %s", v)
	}
	definition := map[string]any{
		"processDefinitionKey": a.first("searchProcessDefinitions",
			map[string]any{"isLatestVersion": true})["processDefinitionKey"],
	}
	a.must("getProcessDefinition", definition)
	if xml, _ := a.call("getProcessDefinitionXml", definition); !strings.Contains(xml, `<bpmn:process id="plain"`) {
		t.Errorf("the model is %s", xml)
	}
	a.must("createProcessInstance", definition)
	task := map[string]any{
		"userTaskKey": a.first("searchUserTasks", map[string]any{"state": "CREATED", "limit": 1})["userTaskKey"],
	}
	a.must("assignUserTask", map[string]any{"userTaskKey": task["userTaskKey"], "assignee": "ada"})
	if got := a.must("getUserTask", task)["assignee"]; got != "ada" {
		t.Errorf("the task is %v's", got)
	}
	a.must("searchUserTaskVariables", task)
	a.must("completeUserTask", map[string]any{
		"userTaskKey": task["userTaskKey"],
		"variables":   map[string]any{"approved": true},
	})
	variable := a.first("searchVariables", map[string]any{"name": "approved"})
	if got := a.must("getVariable", map[string]any{"variableKey": variable["variableKey"]})["value"]; got != "true" {
		t.Errorf("the variable is %v", got)
	}
}

func TestInvalidArgumentsReturnToolErrors(t *testing.T) {
	a := open(t, tutti.Options{}, "")
	for _, c := range []struct {
		tool      string
		arguments map[string]any
		want      string
	}{
		{"getIncident", nil, "incidentKey"},
		{"getIncident", map[string]any{"incidentKey": ""}, "needs a value for 'incidentKey'"},
		{"getIncident", map[string]any{"incidentKey": "../topology"}, "incidentKey"},
		{"getIncident", map[string]any{"incidentKey": "2251799813685249"}, "NOT_FOUND"},
		{"searchIncidents", map[string]any{"colour": "red"}, "its arguments are state, errorType"},
		{"searchIncidents", map[string]any{"state": "SLEEPING"}, "ACTIVE"},
		{"createProcessInstance", map[string]any{"processDefinitionId": "none"}, "none"},
	} {
		if text, failed := a.call(c.tool, c.arguments); !failed || !strings.Contains(text, c.want) {
			t.Errorf("%s %v: failed %v, returned %s", c.tool, c.arguments, failed, text)
		}
	}
}

func TestAuthenticationIsRequired(t *testing.T) {
	a := open(t, tutti.Options{Protected: true}, "ada")
	a.must("getTopology", nil)
	response, err := http.Post(a.url+gateway.Path, "application/json",
		strings.NewReader(`{"jsonrpc":"2.0","id":1,"method":"tools/list"}`))
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusUnauthorized ||
		!slices.Contains(response.Header.Values("Www-Authenticate"), `Basic realm="tutti", charset="UTF-8"`) {
		t.Errorf("without a login: %d %v", response.StatusCode, response.Header)
	}
}

func TestCreateInstanceAcceptsTenant(t *testing.T) {
	a := open(t, tutti.Options{Protected: true, Tenants: true}, "ada")
	for tenant, want := range map[string]string{"<default>": "NOT_FOUND", "none": "FORBIDDEN"} {
		if text, failed := a.call("createProcessInstance", map[string]any{"processDefinitionId": "none",
			"tenantId": tenant}); !failed || !strings.HasPrefix(text, want) {
			t.Errorf("for %s: failed %v, returned %s", tenant, failed, text)
		}
	}
}

func TestBatchesAndLargeBodiesAreRejected(t *testing.T) {
	a := open(t, tutti.Options{}, "")
	call := `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"getTopology"}}`
	for _, c := range []struct {
		body   string
		status int
		want   string
	}{
		{call, http.StatusOK, "gatewayVersion"},
		{" \n[" + call + "," + call + "]", http.StatusBadRequest, "one call per request"},
		{"[" + call + "]", http.StatusBadRequest, "one call per request"},
		{call + strings.Repeat(" ", 4<<20), http.StatusRequestEntityTooLarge, "limit of 4194304 bytes"},
	} {
		r, err := http.NewRequest(http.MethodPost, a.url+gateway.Path, strings.NewReader(c.body))
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set("Accept", "application/json, text/event-stream")
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		content, _ := io.ReadAll(response.Body)
		response.Body.Close()
		if response.StatusCode != c.status || !strings.Contains(string(content), c.want) {
			t.Errorf("%.100s: %d %.300s", c.body, response.StatusCode, content)
		}
	}
}

// A client can provoke the 503 of a password check by sending many guesses at once.
func TestUncheckedCredentialsAreRejected(t *testing.T) {
	busy := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", "1")
		w.WriteHeader(http.StatusServiceUnavailable)
	})
	for _, handler := range []http.Handler{gateway.NewHandler(busy, "test"), gateway.NewProcessesHandler(busy, "test")} {
		r := httptest.NewRequest("POST", "/", strings.NewReader(`{"jsonrpc":"2.0","id":1,"method":"ping"}`))
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set("Accept", "application/json, text/event-stream")
		w := httptest.NewRecorder()
		if handler.ServeHTTP(w, r); w.Code != http.StatusServiceUnavailable || w.Header().Get("Retry-After") == "" {
			t.Errorf("got %d %s", w.Code, w.Body)
		}
	}
}
