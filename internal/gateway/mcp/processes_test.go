package mcp_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/tutti-io/tutti"
	gateway "github.com/tutti-io/tutti/internal/gateway/mcp"
)

// processes connects to the processes endpoint of the same cluster.
func (a *testClient) processes(username string) *testClient {
	server := httptest.NewServer(gateway.NewProcessesHandler(a.cluster.Handler(), "test"))
	a.t.Cleanup(server.Close)
	session, err := mcp.NewClient(&mcp.Implementation{Name: "assistant"}, nil).Connect(a.t.Context(),
		&mcp.StreamableClientTransport{Endpoint: server.URL,
			HTTPClient: &http.Client{Transport: basicAuthTransport{username}}}, nil)
	if err != nil {
		a.t.Fatal(err)
	}
	a.t.Cleanup(func() { _ = session.Close() })
	return &testClient{session, a.t, a.cluster, server.URL}
}

// lastTool checks the number of tools and returns the last one.
func (a *testClient) lastTool(count int) *mcp.Tool {
	a.t.Helper()
	list, err := a.ListTools(a.t.Context(), nil)
	if err != nil || len(list.Tools) != count {
		a.t.Fatalf("want %d tools, got %v, %v", count, list, err)
	}
	return list.Tools[count-1]
}

func (a *testClient) mustFail(name string, arguments map[string]any, want string) {
	a.t.Helper()
	if text, failed := a.call(name, arguments); !failed || !strings.Contains(text, want) {
		a.t.Errorf("%s %v: want an error with %q, got %s", name, arguments, want, text)
	}
}

// only returns the only result of a REST search.
func (a *testClient) only(collection, filter string) map[string]any {
	a.t.Helper()
	items := a.rest(collection+"/search", "application/json", `{"filter":`+filter+`}`)["items"].([]any)
	if len(items) != 1 {
		a.t.Fatalf("%s %s: want one item, got %v", collection, filter, items)
	}
	return items[0].(map[string]any)
}

func TestProcessTools(t *testing.T) {
	a := open(t, tutti.Options{Partitions: 3}, "").processes("")
	a.lastTool(3)
	a.deploy("tool.bpmn")
	tool, subscription := a.lastTool(4), a.only("/message-subscriptions", `{"toolName":"refund"}`)
	if tool.Name != fmt.Sprint("refund_", subscription["messageSubscriptionKey"]) ||
		tool.Description != "Refunds an order.\n\nWhen not to use: Before payment." {
		t.Errorf("got %+v", tool)
	}
	started := a.must(tool.Name, map[string]any{"order": json.Number("9007199254740993")})
	if v := a.first("searchVariables", started); v["value"] != "9007199254740993" {
		t.Errorf("got the variable %v", v)
	}
	a.only("/process-instances", `{}`) // the other process with the same start message was not started
	entry := a.only("/audit-logs", `{"inboundChannelType":"MCP"}`)
	if entry["inboundChannelToolName"] != "refund" || entry["processInstanceKey"] != started["processInstanceKey"] ||
		entry["operationType"] != "CREATE" {
		t.Errorf("got the audit entry %v", entry)
	}

	model, err := os.ReadFile("../rest/testdata/files/tool.bpmn")
	if err != nil {
		t.Fatal(err)
	}
	a.rest("/deployments", "multipart/form-data; boundary=b",
		"--b\r\nContent-Disposition: form-data; name=resources; filename=tool.bpmn\r\n\r\n"+
			strings.Replace(string(model), `value="refund"`, `value="pay back"`, 1)+"\r\n--b--\r\n")
	a.mustFail(tool.Name, nil, "list the tools again")
	a.mustFail("resolveIncident", nil, "list the tools again")
	if tool = a.lastTool(4); !strings.HasPrefix(tool.Name, "pay_back_") {
		t.Errorf("got the name %s", tool.Name)
	}
	if instance := a.must("getProcessInstance", a.must(tool.Name, nil)); instance["processDefinitionVersion"] != 2.0 {
		t.Errorf("got the instance %v", instance)
	}
}

func TestClusterToolsAreAuditedAndLimited(t *testing.T) {
	a := open(t, tutti.Options{}, "")
	a.deploy("plain.bpmn")
	a.must("createProcessInstance", map[string]any{"processDefinitionId": "plain"})
	a.only("/audit-logs", `{"inboundChannelType":"MCP","inboundChannelToolName":"createProcessInstance"}`)
	a.first("searchProcessInstances", map[string]any{"limit": 100})
	for _, limit := range []any{101, -1, "500", 1.5} {
		a.mustFail("searchProcessInstances", map[string]any{"limit": limit}, "from 0 to 100")
	}
}

func TestProcessToolsRequirePermissions(t *testing.T) {
	admin := open(t, tutti.Options{Protected: true}, "ada").processes("ada")
	admin.deploy("tool.bpmn")
	admin.rest("/users", "application/json", `{"username":"bo","password":"secret"}`)
	grant := func(permission string) {
		admin.rest("/authorizations", "application/json", `{"ownerType":"USER","ownerId":"bo",`+
			`"resourceType":"PROCESS_DEFINITION","resourceId":"refund","permissionTypes":["`+permission+`"]}`)
	}
	name, bo := admin.lastTool(4).Name, admin.processes("bo")
	bo.lastTool(3)
	bo.mustFail(name, nil, "not available")
	grant("READ_PROCESS_INSTANCE")
	bo.mustFail(name, nil, "FORBIDDEN")
	admin.only("/audit-logs", `{"actorId":"bo","result":"FAIL","inboundChannelToolName":"refund"}`)
	grant("UPDATE_PROCESS_INSTANCE")
	bo.mustFail(name, nil, "FORBIDDEN")
	grant("CREATE_PROCESS_INSTANCE")
	bo.must(name, nil)
	admin.only("/audit-logs", `{"actorId":"bo","result":"SUCCESS","inboundChannelToolName":"refund"}`)
}

func TestProcessToolsOfTenantsAreSeparate(t *testing.T) {
	admin := open(t, tutti.Options{Protected: true, Tenants: true}, "ada").processes("ada")
	put := func(path string) {
		t.Helper()
		r, w := httptest.NewRequest("PUT", "http://localhost/v2"+path, nil), httptest.NewRecorder()
		r.SetBasicAuth("ada", "secret")
		if admin.cluster.Handler().ServeHTTP(w, r); w.Code != http.StatusNoContent {
			t.Fatalf("%s: %d %s", path, w.Code, w.Body)
		}
	}
	model, err := os.ReadFile("../rest/testdata/files/tool.bpmn")
	if err != nil {
		t.Fatal(err)
	}
	names := map[string]string{}
	for _, tenant := range []string{"north", "south"} {
		admin.rest("/tenants", "application/json", `{"tenantId":"`+tenant+`","name":"n"}`)
		put("/tenants/" + tenant + "/users/ada")
		admin.rest("/deployments", "multipart/form-data; boundary=b",
			"--b\r\nContent-Disposition: form-data; name=tenantId\r\n\r\n"+tenant+"\r\n"+
				"--b\r\nContent-Disposition: form-data; name=resources; filename=tool.bpmn\r\n\r\n"+string(model)+"\r\n--b--\r\n")
		subscription := admin.only("/message-subscriptions", `{"toolName":"refund","tenantId":"`+tenant+`"}`)
		names[tenant] = fmt.Sprint("refund_", subscription["messageSubscriptionKey"])
	}
	admin.rest("/users", "application/json", `{"username":"bo","password":"secret"}`)
	put("/roles/admin/users/bo")
	put("/tenants/north/users/bo")
	bo := admin.processes("bo")
	if name := bo.lastTool(4).Name; name != names["north"] {
		t.Errorf("got the tool %s, want %s", name, names["north"])
	}
	bo.mustFail(names["south"], nil, "not available")
	if instance := bo.must("getProcessInstance", bo.must(names["north"], nil)); instance["tenantId"] != "north" {
		t.Errorf("got the instance %v", instance)
	}
	if text, failed := bo.call("getProcessInstance", admin.must(names["south"], nil)); !failed {
		t.Errorf("read an instance of another tenant: %s", text)
	}
}
