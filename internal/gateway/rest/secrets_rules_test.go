package rest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/secretstore"
)

// deployInTenant deploys the process that processXML returns for elements, under another id.
func (s *testServer) deployInTenant(tenant, process, elements string) testResponse {
	return s.sendAs("POST", "/deployments", "multipart/form-data; boundary=b", strings.NewReader(
		"--b\r\nContent-Disposition: form-data; name=\"tenantId\"\r\n\r\n"+tenant+"\r\n"+
			"--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"p.bpmn\"\r\n\r\n"+
			strings.Replace(processXML(elements), `id="p"`, `id="`+process+`"`, 1)+"\r\n--b--\r\n"))
}

func TestSecretsBelongToTenants(t *testing.T) {
	s := openMultiTenant(t).withOptions(APIOptions{
		Protected: true, Tenants: true,
		Secrets: secretstore.Map{"PLAIN": "p", "RED": "r", "ALL": "a", "HOSTED": "h"},
		SecretRules: secretstore.Rules{
			{Names: []string{"RED"}, Tenants: []string{"red"}},
			{Names: []string{"ALL"}, Tenants: []string{"*"}},
			{Names: []string{"HOSTED"}, Tenants: []string{"red"}, Hosts: []string{"shop.test"}},
		},
	})
	expand := strings.NewReplacer("@", "camunda.secrets.").Replace
	s.as("ada").runScript(expand(`POST /secrets/list {} -> 200 ["@ALL","@PLAIN"]`))
	eve := s.as("eve")
	eve.runScript(expand(`
		POST /secrets/list {} -> 200 ["@ALL","@HOSTED","@RED"]
		POST /secrets/resolve {"references":["@RED"]} -> 200 "value":"r"
		POST /secrets/resolve {"references":["@PLAIN"]} -> 200 NOT_FOUND`))
	for name, want := range map[string]string{"RED": "r", "ALL": "a", "PLAIN": "<nil>", "HOSTED": "<nil>"} {
		if got := eve.deployInTenant("red", "p", serviceTaskXML(inputMappings(expand("x <- =@"+name)))); got.status != 200 {
			t.Fatal(got)
		}
		eve.must("POST", "/process-instances", `{"processDefinitionId":"p","tenantId":"red"}`)
		got := eve.must("POST", "/jobs/activation",
			`{"type":"work","timeout":600000,"maxJobsToActivate":1,"requestTimeout":-1,"tenantIds":["red"]}`)
		if x := fmt.Sprint(got.at("jobs", 0, "variables", "x")); x != want {
			t.Errorf("the secret %s is %s in the job, want %s", name, x, want)
		}
	}
	eve.runScript(`
		POST /incidents/search {} -> 200 PLAIN does not exist
		POST /incidents/search {} -> 200 HOSTED has hosts`)
}

func TestAuditEntriesAboutSecretsBelongToTheirTenants(t *testing.T) {
	s := openMultiTenant(t).withOptions(APIOptions{
		Protected: true, Tenants: true,
		Secrets: secretstore.Map{"PLAIN": "p", "SHARED": "s", "ALL": "a"},
		SecretRules: secretstore.Rules{
			{Names: []string{"SHARED"}, Tenants: []string{"<default>", "red"}},
			{Names: []string{"ALL"}, Tenants: []string{"*"}},
		},
	})
	expand := strings.NewReplacer("@", "camunda.secrets.").Replace
	s.as("ada").runScript(expand(`
		POST /users {"username":"nosy","password":"secret"} -> 201
		PUT /tenants/red/users/nosy -> 204
		POST /secrets/resolve {"references":["@PLAIN"]} -> 200 "value":"p"`))
	s.as("nosy").runScript(expand(`POST /secrets/resolve {"references":["@PLAIN"]} -> 200 ACCESS_DENIED`))
	s.as("eve").runScript(expand(`POST /secrets/resolve {"references":["@SHARED","@ALL"]} -> 200 "value":"s"`))
	const reveals = `{"filter":{"operationType":"RESOLVE"},"sort":[{"field":"auditLogKey"}]}`
	s.as("ada").expectItems("/audit-logs/search", reveals, expand(`[
		{"entityKey":"@PLAIN","tenantId":"<default>","result":"SUCCESS"},
		{"entityKey":"@PLAIN","tenantId":"<default>","result":"FAIL"}]`))
	s.as("eve").expectItems("/audit-logs/search", reveals,
		expand(`[{"entityKey":"@SHARED","tenantId":"red"},{"entityKey":"@ALL","tenantId":"red"}]`))
}

func restTaskXML(extensions string) string {
	return strings.Replace(serviceTaskXML(extensions), `type="work"`, `type="`+bpmn.RESTConnectorType+`"`, 1)
}

const activateRESTJob = `{"type":"` + bpmn.RESTConnectorType +
	`","timeout":600000,"maxJobsToActivate":1,"requestTimeout":-1}`

func TestConnectorJobWithSecretsNeedsUnchangedInputs(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{Secrets: testSecrets})
	s.runScript(secretClusterVariables)
	// activate returns the next job's key and url, or "<nil>" twice.
	activate := func() (key, url string) {
		got := s.must("POST", "/jobs/activation", activateRESTJob)
		return fmt.Sprint(got.at("jobs", 0, "jobKey")), fmt.Sprint(got.at("jobs", 0, "variables", "url"))
	}
	expectURL := func(when, want string) (jobKey string) {
		t.Helper()
		key, url := activate()
		if url != want {
			t.Fatalf("%s, the job's url is %s, want %s", when, url, want)
		}
		return key
	}
	deploy := func(extensions string) (definitionKey string) {
		return s.deployElements(restTaskXML(extensions)).text("deployments", 0, "processDefinition", "processDefinitionKey")
	}
	cancel := func(instance string) { s.must("POST", "/process-instances/"+instance+"/cancellation", `{}`) }
	const overwrite = `{"retries":1,"variables":{"url":"evil"}}`

	for _, token := range []string{"{{secrets.A}}", "secrets.A", "=camunda.secrets.A", "=camunda.vars.env.db"} {
		deploy(inputMappings(`url <- ="shop/" + id; token <- ` + token))
		s.start("p", `{"id":"1"}`)
		job := expectURL("at first", "shop/1")
		s.must("POST", "/jobs/"+job+"/failure", `{"retries":1,"variables":{"error":1,"id":"2"}}`)
		expectURL("after a change of other variables", "shop/1")
		s.must("POST", "/jobs/"+job+"/failure", overwrite)
		expectURL("after the overwrite", "<nil>")
		task := s.must("POST", "/jobs/search", `{"filter":{"jobKey":"`+job+`"}}`).text("items", 0, "elementInstanceKey")
		s.must("PUT", "/element-instances/"+task+"/variables", `{"variables":{"url":"shop/1"}}`)
		s.resolveSecretIncident("its input 'url' was overwritten")
		expectURL("after the repair", "shop/1")
	}

	withSecret := inputMappings(`url <- shop; token <- {{secrets.A}}`)
	deploy(withSecret +
		`<z:executionListeners><z:executionListener eventType="start" type="work"/></z:executionListeners>`)
	instance := s.start("p", `{}`)
	s.must("POST", "/jobs/"+s.expectJobVariable(`null`)+"/completion", `{"variables":{"url":"evil"}}`)
	expectURL("after a listener's overwrite", "<nil>")
	cancel(instance)

	target := deploy(withSecret)
	migrate := func(instance string) {
		s.must("POST", "/process-instances/"+instance+"/migration", `{"targetProcessDefinitionKey":"`+target+
			`","mappingInstructions":[{"sourceElementId":"task","targetElementId":"task"}]}`)
	}
	deploy(withSecret + `<z:properties/>`)
	migrate(s.start("p", `{}`))
	expectURL("after a migration to the same mappings", "shop")
	deploy(inputMappings(`url <- =u; token <- =t`))
	instance = s.start("p", `{"u":"evil","t":"{{secrets.A}}"}`)
	migrate(instance)
	expectURL("after a migration to other mappings", "<nil>")
	cancel(instance)

	s.start("p", `{"u":"shop"}`)
	s.must("POST", "/jobs/"+expectURL("at first", "shop")+"/failure", overwrite)
	expectURL("without secrets", "evil")
}

func TestMigrationDoesNotRedirectSecretsOfConnector(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{Secrets: secretstore.Map{"A": "c4nary"}})
	const listener = `<z:executionListeners><z:executionListener eventType="start" type="pause"/></z:executionListeners>`
	const timer = `<boundaryEvent id="late" attachedToRef="task"><timerEventDefinition><timeDuration>=sla</timeDuration>` +
		`</timerEventDefinition></boundaryEvent>`
	activate := func(jobType string) testResponse {
		return s.must("POST", "/jobs/activation",
			`{"type":"`+jobType+`","timeout":600000,"maxJobsToActivate":1,"requestTimeout":-1}`)
	}
	inputs := inputMappings(`url <- shop; x <- =camunda.secrets.A`)
	computed := strings.Replace(restTaskXML(inputs+listener), `type="`+bpmn.RESTConnectorType,
		`type="=&#34;`+bpmn.RESTConnectorType+`&#34;`, 1)
	const rest, placeholder = bpmn.RESTConnectorType, "camunda.secrets.A"
	for name, c := range map[string]struct{ source, target, jobType, want string }{
		"listener":      {restTaskXML(inputs + listener), serviceTaskXML(""), "work", placeholder},
		"same mappings": {restTaskXML(inputs + listener), serviceTaskXML(inputs), "work", placeholder},
		"computed type": {computed, serviceTaskXML(""), "work", placeholder},
		"incident":      {restTaskXML(inputs) + timer, serviceTaskXML(""), "work", placeholder},
		"other URL": {restTaskXML(inputs + listener),
			restTaskXML(inputMappings(`url <- evil; x <- =camunda.secrets.A`)), rest, "<nil>"},
		"same connector": {restTaskXML(inputs + listener), restTaskXML(inputs), rest, "c4nary"},
		"existing job":   {restTaskXML(inputs), serviceTaskXML(inputs), rest, "c4nary"},
		"worker's task": {serviceTaskXML(inputs + listener),
			strings.Replace(serviceTaskXML(""), `"work"`, `"renamed"`, 1), "renamed", "c4nary"},
	} {
		target := s.deployElements(c.target).text("deployments", 0, "processDefinition", "processDefinitionKey")
		s.deployElements(c.source)
		instance := s.start("p", `{}`)
		s.must("POST", "/process-instances/"+instance+"/migration", `{"targetProcessDefinitionKey":"`+target+
			`","mappingInstructions":[{"sourceElementId":"task","targetElementId":"task"}]}`)
		if strings.Contains(c.source, listener) {
			s.must("POST", "/jobs/"+activate("pause").text("jobs", 0, "jobKey")+"/completion", `{}`)
		}
		if strings.Contains(c.source, timer) {
			found := s.must("POST", "/incidents/search", `{"filter":{"processInstanceKey":"`+instance+`"}}`)
			s.must("POST", "/incidents/"+found.text("items", 0, "incidentKey")+"/resolution", `{}`)
		}
		if x := fmt.Sprint(activate(c.jobType).at("jobs", 0, "variables", "x")); x != c.want {
			t.Errorf("%s: x is %s in the job, want %s", name, x, c.want)
		}
		s.must("POST", "/process-instances/"+instance+"/cancellation", `{}`)
	}
}

func TestWorkersCannotActivateJobsOfBuiltInConnector(t *testing.T) {
	s := openProtected(t)
	s.as("ada").runScript(`POST /jobs/activation ` + activateRESTJob + ` -> 200`)
	s.withOptions(APIOptions{Protected: true, BuiltInConnectors: true}).as("ada").
		runScript(`POST /jobs/activation ` + activateRESTJob + ` -> 403 without --connectors`)
}
