package rest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/contract/contracttest"
	"github.com/tutti-io/tutti/internal/s3test"
	docstore "github.com/tutti-io/tutti/internal/storage/document"
)

// openMultiTenant starts a multi-tenant server. The user eve has all permissions, but only in the empty tenant "red".
func openMultiTenant(t *testing.T) *testServer {
	return openWithChecks(t, identity.Checks{Authorizations: true, Tenants: true}).addEve()
}

// addEve creates the user and the tenant of openMultiTenant.
func (s *testServer) addEve() *testServer {
	s.as("ada").runScript(`
		POST /users {"username":"eve","password":"secret"} -> 201
		POST /tenants {"tenantId":"red","name":"Red"} -> 201
		PUT /tenants/red/users/eve -> 204`)
	for _, r := range identity.Resources() {
		s.grant(identity.Ref{Type: identity.TypeUser, ID: "eve"}, r, identity.All, identity.Permissions(r)...)
	}
	return s
}

// volatileValues matches values that differ between runs: the cluster ID, keys, times and cursors.
var volatileValues = regexp.MustCompile(`"clusterId":"[0-9a-f]+|\d{16,}|\d{4}-\d\d-\d\dT[\d:.]+Z|Cursor":"[^"]+`)

// TestOtherTenantsAreInvisible runs all request cases from another tenant and expects the same responses as from an
// empty cluster.
func TestOtherTenantsAreInvisible(t *testing.T) {
	full, empty := openMultiTenant(t), openMultiTenant(t)
	keys := full.as("ada").populate()
	full, empty = full.withOptions(APIOptions{Protected: true, Tenants: true}),
		empty.withOptions(APIOptions{Protected: true, Tenants: true})
	queried := 0
	for _, c := range append(readCases(t, "testdata/reads.txt"), readCases(t, "testdata/commands.txt")...) {
		path, text := expandKeys(t, c.path, keys), expandKeys(t, c.body, keys)
		op := contract.ByID(contracttest.Operation(httptest.NewRequest(c.method, Base+path, nil)))
		object := map[string]any{}
		if json.Unmarshal([]byte(text), &object) == nil && requestSchema(op).property("tenantId") != nil {
			object["tenantId"] = "red"
			changed, _ := json.Marshal(object)
			text = string(changed)
		}
		send := func(s *testServer) string {
			return volatileValues.ReplaceAllString(s.as("eve").send(c.method, path, text).String(), "…")
		}
		queried++
		if got, want := send(full), send(empty); got != want {
			t.Errorf("%s: %s %s %s\n  got %s\nempty cluster: %s", c.name, c.method, path, text, got, want)
		}
	}
	if queried < 100 {
		t.Errorf("only %d cases", queried)
	}
}

func TestTenantsAreIsolated(t *testing.T) {
	s := openMultiTenant(t).withOptions(APIOptions{Protected: true, Tenants: true})
	ada, eve := s.as("ada"), s.as("eve")
	form := func(tenant string) string {
		return "--b\r\nContent-Disposition: form-data; name=\"tenantId\"\r\n\r\n" + tenant +
			"\r\n--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"a.bpmn\"\r\n\r\n" +
			`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
			<message id="m" name="go"/><signal id="s" name="all"/><process id="p" isExecutable="true">
			<startEvent id="a"/><sequenceFlow id="f" sourceRef="a" targetRef="b"/>
			<startEvent id="by-message"><messageEventDefinition messageRef="m"/></startEvent><sequenceFlow id="g" sourceRef="by-message" targetRef="b"/>
			<startEvent id="by-signal"><signalEventDefinition signalRef="s"/></startEvent><sequenceFlow id="h" sourceRef="by-signal" targetRef="b"/>
			<serviceTask id="b"><extensionElements><zeebe:taskDefinition type="work"/></extensionElements></serviceTask>
			</process></definitions>` + "\r\n--b--\r\n"
	}
	deploy := func(principal *testServer, tenant string) int {
		return principal.sendAs("POST", "/deployments", "multipart/form-data; boundary=b", strings.NewReader(form(tenant))).
			status
	}
	if got := fmt.Sprint(deploy(eve, "red"), deploy(ada, "<default>"), deploy(eve, "<default>"), deploy(eve, ""),
		deploy(eve, "none")); got != "200 200 403 400 403" {
		t.Errorf("deployments returned %s", got)
	}
	all := func(principal *testServer, tenant string) {
		principal.runScript(`
			POST /process-instances {"processDefinitionId":"p","tenantId":"` + tenant + `"} -> 200
			POST /messages/correlation {"name":"go","correlationKey":"","tenantId":"` + tenant + `"} -> 200
			POST /signals/broadcast {"signalName":"all","tenantId":"` + tenant + `"} -> 200`)
	}
	all(eve, "red")
	all(eve, "red")
	all(ada, "<default>")
	const jobs = `POST /jobs/activation {"type":"work","timeout":60000,"maxJobsToActivate":2,"requestTimeout":-1,`
	eve.runScript(`
		POST /process-instances {"processDefinitionId":"p"} -> 400 must name a tenant
		POST /process-instances {"processDefinitionId":"p","tenantId":"<default>"} -> 403 not a member
		POST /messages/publication {"name":"go","tenantId":"none"} -> 403 not a member
		POST /process-instances/search {} -> 200 "totalItems":6
		POST /process-instances/search {"filter":{"tenantId":"<default>"}} -> 200 "totalItems":0
		POST /process-definitions/statistics/process-instances {} -> 200 "activeInstancesWithoutIncidentCount":6
		` + jobs + `"tenantIds":["red","<default>"]} -> 403 not a member
		` + jobs + `"tenantIds":[]} -> 400 must name a tenant
		` + jobs + `"tenantFilter":"ASSIGNED"} -> 200 "tenantId":"red"
		POST /cluster-variables/tenants/red {"name":"v","value":1} -> 200
		POST /cluster-variables/tenants/%3Cdefault%3E {"name":"v","value":1} -> 403 not a member
		POST /expression/evaluation {"expression":"=camunda.vars.env.v","tenantId":"red"} -> 200 "result":1
		POST /expression/evaluation {"expression":"=camunda.vars.env.v","tenantId":"<default>"} -> 403 not a member`)
	ada.runScript(`POST /users {"username":"bob","password":"secret"} -> 201`) // bob has no tenant
	ada.grant(identity.Ref{Type: identity.TypeUser, ID: "bob"}, contract.ResourceTypeProcessDefinition, identity.All,
		contract.PermissionTypeUpdateProcessInstance)
	s.as("bob").runScript(jobs + `"tenantFilter":"ASSIGNED"} -> 200 {"jobs":[]}`)
	instance := ada.must("POST", "/process-instances/search", `{}`).text("items", 0, "processInstanceKey")
	const attempts = `POST /audit-logs/search {"filter":{"actorId":"eve","entityKey":"%s"}} -> 200 "totalItems":%d`
	eve.runScript("POST /process-instances/" + instance + "/cancellation {} -> 404 no matching entity in your tenants")
	ada.runScript(fmt.Sprintf(attempts, instance, 1))
	eve.runScript(fmt.Sprintf(attempts, instance, 0))
	ada.runScript(`
		POST /process-instances/search {} -> 200 "totalItems":3
		` + jobs + `"tenantIds":["<default>"]} -> 200 default
		GET /cluster-variables/tenants/red/v -> 404
		PUT /tenants/red/users/ada -> 204
		POST /process-instances/search {} -> 200 "totalItems":9
		` + jobs + `"tenantFilter":"ASSIGNED","tenantIds":["none"]} -> 200 "jobKey"`)
}

func TestTenantHeaderNarrowsResults(t *testing.T) {
	s := openMultiTenant(t).withOptions(APIOptions{Protected: true, Tenants: true})
	s.as("ada").runScript(`
		POST /tenants {"tenantId":"blue","name":"Blue"} -> 201
		POST /tenants {"tenantId":"green","name":"Green"} -> 201
		PUT /tenants/blue/users/eve -> 204`)
	eve := s.as("eve")
	for _, tenant := range []string{"red", "blue"} {
		eve.must("POST", "/cluster-variables/tenants/"+tenant, `{"name":"colour","value":"`+tenant+`"}`)
	}
	for tenant, want := range map[string]int{"": 2, "red": 1, "blue": 1, "green": 0} {
		r, err := http.NewRequest("POST", eve.url+"/cluster-variables/search", strings.NewReader("{}"))
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set(tenantHeader, tenant)
		response, err := eve.client.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		var found struct{ Items []any }
		err = json.NewDecoder(response.Body).Decode(&found)
		_ = response.Body.Close()
		if err != nil || len(found.Items) != want {
			t.Errorf("tenant %q: got %d, want %d (%v)", tenant, len(found.Items), want, err)
		}
	}
}

func TestGlobalVariablesNeedAllTenants(t *testing.T) {
	s := openMultiTenant(t)
	ada, eve := s.as("ada"), s.as("eve")
	ada.runScript(`POST /cluster-variables/global {"name":"url","value":1} -> 200`)
	eve.runScript(`
		POST /cluster-variables/global {"name":"other","value":2} -> 403 member of all tenants
		PUT /cluster-variables/global/url {"value":2} -> 403 member of all tenants
		DELETE /cluster-variables/global/url -> 403 member of all tenants
		GET /cluster-variables/global/url -> 200 "value":"1"`)
	ada.runScript(`PUT /tenants/%3Cdefault%3E/users/eve -> 204`)
	eve.runScript(`PUT /cluster-variables/global/url {"value":2} -> 200`)
}

// tenantTransport selects a tenant for each request.
type tenantTransport struct {
	http.RoundTripper
	tenant string
}

func (l tenantTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	r.Header.Set(tenantHeader, l.tenant)
	return l.RoundTripper.RoundTrip(r)
}

func (s *testServer) inTenant(tenant string) *testServer {
	other, client := *s, *s.client
	client.Transport = tenantTransport{client.Transport, tenant}
	other.client = &client
	return &other
}

func TestDocumentsBelongToTheirUploadersTenants(t *testing.T) {
	s := open(t, cluster.Options{
		Checks:         identity.Checks{Authorizations: true, Tenants: true},
		DocumentStores: map[string]docstore.RemoteConfig{"files": bucketOptions(s3test.New(t))},
	}, APIOptions{Protected: true, Tenants: true})
	s.as("").runScript(`POST /setup/user {"username":"ada","password":"secret"} -> 201`)
	ada, eve := s.as("ada"), s.addEve().as("eve")
	ada.runScript(`PUT /tenants/red/users/ada -> 204`)
	for _, store := range []string{"local", "files"} {
		upload := func(caller *testServer, id string, status int) {
			s.expect(caller.upload("/documents?storeId="+store+"&documentId="+id, "file=a.txt: hello"), status)
		}
		upload(ada, "shared", 201)
		upload(ada.inTenant("<default>"), "private", 201)
		upload(eve.inTenant("<default>"), "foreign", 403)
		batch := ada.inTenant("<default>").upload("/documents/batch?storeId="+store, "files=a.txt: hello")
		query := "?storeId=" + store + "&contentHash=" + hello
		eve.runScript(`
			GET /documents/shared` + query + ` -> 200 hello
			GET /documents/private` + query + ` -> 404
			GET /documents/private?storeId=` + store + ` -> 404
			GET /documents/` + batch.text("createdDocuments", 0, "documentId") + query + ` -> 404
			POST /documents/private/links` + query + ` {} -> 404
			DELETE /documents/private?storeId=` + store + ` -> 404
			DELETE /documents/shared?storeId=` + store + ` -> 204`)
		ada.inTenant("red").runScript(`GET /documents/private` + query + ` -> 404`)
		ada.runScript(`GET /documents/private` + query + ` -> 200 hello`)
	}
	ada.runScript(`DELETE /tenants/red/users/eve -> 204`)
	s.expect(eve.upload("/documents", "file=a.txt: hello"), 403, "you have none")
}
