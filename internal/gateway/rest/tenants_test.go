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
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/contract/contracttest"
)

// strangers is a site whose tenants are kept apart, with eve: she may do everything, in a tenant where there is nothing.
func strangers(t *testing.T) *site {
	s := checked(t, identity.Checks{Authorizations: true, Tenants: true})
	s.as("ada").walk(`
		POST /users {"username":"eve","password":"secret"} -> 201
		POST /tenants {"tenantId":"red","name":"Red"} -> 201
		PUT /tenants/red/users/eve -> 204`)
	for _, r := range identity.Resources() {
		s.grant(identity.Ref{Type: identity.TypeUser, ID: "eve"}, r, identity.All, identity.Permissions(r)...)
	}
	return s
}

// changing is what differs from run to run: the cluster's id, keys, times, and the cursors that are made of them.
var changing = regexp.MustCompile(`"clusterId":"[0-9a-f]+|\d{16,}|\d{4}-\d\d-\d\dT[\d:.]+Z|Cursor":"[^"]+`)

// TestAnotherTenantIsNotThere makes all requests that there are cases for, reads and commands, as somebody of another tenant: each is answered as
// by a cluster where nothing ever happened. So no total, cursor or error text tells of the others.
func TestAnotherTenantIsNotThere(t *testing.T) {
	full, empty := strangers(t), strangers(t)
	keys := full.as("ada").live()
	full, empty = full.behind(APIOptions{Protected: true, Tenants: true}), empty.behind(APIOptions{Protected: true, Tenants: true})
	asked := 0
	for _, c := range append(readCases(t, "testdata/reads.txt"), readCases(t, "testdata/commands.txt")...) {
		path, text := fill(t, c.path, keys), fill(t, c.body, keys)
		op := contract.ByID(contracttest.Operation(httptest.NewRequest(c.method, Base+path, nil)))
		object := map[string]any{}
		if json.Unmarshal([]byte(text), &object) == nil && body(op).property("tenantId") != nil {
			object["tenantId"] = "red"
			changed, _ := json.Marshal(object)
			text = string(changed)
		}
		ask := func(s *site) string {
			return changing.ReplaceAllString(s.as("eve").send(c.method, path, text).String(), "…")
		}
		asked++
		if got, want := ask(full), ask(empty); got != want {
			t.Errorf("%s: %s %s %s\n  is answered %s\nwhere nothing is %s", c.name, c.method, path, text, got, want)
		}
	}
	if asked < 100 {
		t.Errorf("only %d cases", asked)
	}
}

// TestTenantsWorkSideBySide has one process in two tenants. Each has its own instances, jobs, messages, signals and variables.
func TestTenantsWorkSideBySide(t *testing.T) {
	s := strangers(t).behind(APIOptions{Protected: true, Tenants: true})
	ada, eve := s.as("ada"), s.as("eve")
	form := func(tenant string) string {
		return "--b\r\nContent-Disposition: form-data; name=\"tenantId\"\r\n\r\n" + tenant + "\r\n--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"a.bpmn\"\r\n\r\n" +
			`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
			<message id="m" name="go"/><signal id="s" name="all"/><process id="p" isExecutable="true">
			<startEvent id="a"/><sequenceFlow id="f" sourceRef="a" targetRef="b"/>
			<startEvent id="by-message"><messageEventDefinition messageRef="m"/></startEvent><sequenceFlow id="g" sourceRef="by-message" targetRef="b"/>
			<startEvent id="by-signal"><signalEventDefinition signalRef="s"/></startEvent><sequenceFlow id="h" sourceRef="by-signal" targetRef="b"/>
			<serviceTask id="b"><extensionElements><zeebe:taskDefinition type="work"/></extensionElements></serviceTask>
			</process></definitions>` + "\r\n--b--\r\n"
	}
	deploy := func(who *site, tenant string) int {
		return who.sendAs("POST", "/deployments", "multipart/form-data; boundary=b", strings.NewReader(form(tenant))).status
	}
	if got := fmt.Sprint(deploy(eve, "red"), deploy(ada, "<default>"), deploy(eve, "<default>"), deploy(eve, ""), deploy(eve, "none")); got != "200 200 403 400 403" {
		t.Errorf("deployments are answered %s", got)
	}
	all := func(who *site, tenant string) {
		who.walk(`
			POST /process-instances {"processDefinitionId":"p","tenantId":"` + tenant + `"} -> 200
			POST /messages/correlation {"name":"go","correlationKey":"","tenantId":"` + tenant + `"} -> 200
			POST /signals/broadcast {"signalName":"all","tenantId":"` + tenant + `"} -> 200`)
	}
	all(eve, "red")
	all(eve, "red")
	all(ada, "<default>")
	const jobs = `POST /jobs/activation {"type":"work","timeout":60000,"maxJobsToActivate":2,"requestTimeout":-1,`
	eve.walk(`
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
	ada.walk(`POST /users {"username":"bob","password":"secret"} -> 201`) // he may work on everything, and is a member of nothing
	ada.grant(identity.Ref{Type: identity.TypeUser, ID: "bob"}, contract.ResourceTypeProcessDefinition, identity.All, contract.PermissionTypeUpdateProcessInstance)
	s.as("bob").walk(jobs + `"tenantFilter":"ASSIGNED"} -> 200 {"jobs":[]}`)
	instance := ada.must("POST", "/process-instances/search", `{}`).text("items", 0, "processInstanceKey")
	const attempts = `POST /audit-logs/search {"filter":{"actorId":"eve","entityKey":"%s"}} -> 200 "totalItems":%d`
	eve.walk("POST /process-instances/" + instance + "/cancellation {} -> 404 no matching entity in your tenants")
	ada.walk(fmt.Sprintf(attempts, instance, 1))
	eve.walk(fmt.Sprintf(attempts, instance, 0))
	ada.walk(`
		POST /process-instances/search {} -> 200 "totalItems":3
		` + jobs + `"tenantIds":["<default>"]} -> 200 default
		GET /cluster-variables/tenants/red/v -> 404
		PUT /tenants/red/users/ada -> 204
		POST /process-instances/search {} -> 200 "totalItems":9
		` + jobs + `"tenantFilter":"ASSIGNED","tenantIds":["none"]} -> 200 "jobKey"`)
}

// TestAPageIsAboutOneTenant asks as a member of two tenants, about all, about one, and about one that they are not a member of.
func TestAPageIsAboutOneTenant(t *testing.T) {
	s := strangers(t).behind(APIOptions{Protected: true, Tenants: true})
	s.as("ada").walk(`
		POST /tenants {"tenantId":"blue","name":"Blue"} -> 201
		POST /tenants {"tenantId":"green","name":"Green"} -> 201
		PUT /tenants/blue/users/eve -> 204`)
	eve := s.as("eve")
	for _, tenant := range []string{"red", "blue"} {
		eve.must("POST", "/cluster-variables/tenants/"+tenant, `{"name":"colour","value":"`+tenant+`"}`)
	}
	for about, want := range map[string]int{"": 2, "red": 1, "blue": 1, "green": 0} {
		r, err := http.NewRequest("POST", eve.url+"/cluster-variables/search", strings.NewReader("{}"))
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set(tenantHeader, about)
		response, err := eve.client.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		var found struct{ Items []any }
		err = json.NewDecoder(response.Body).Decode(&found)
		_ = response.Body.Close()
		if err != nil || len(found.Items) != want {
			t.Errorf("about %q there are %d, want %d (%v)", about, len(found.Items), want, err)
		}
	}
}
