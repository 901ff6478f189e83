package rest

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/golang-jwt/jwt/v5"
	"github.com/oauth2-proxy/mockoidc"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// matrix is a site where something of everything has happened, and people who may do what one operation needs, each by another way.
type matrix struct {
	t        *testing.T
	site     *site
	handlers *contract.Handlers
	tokens   *site // the same cluster for whom an identity provider knows
	provider *mockoidc.MockOIDC
	keys     map[string]string
}

// subjects are the things that operations are about, by the parameter of the path that names them: the thing, and what a permission would be for.
var subjects = map[string][2]string{
	"processDefinitionKey": {"<plain>", "plain"}, "processInstanceKey": {"<plain-open>", "plain"}, "userTaskKey": {"<plain-task>", "plain"},
	"jobKey": {"<take-job>", "picking"}, "incidentKey": {"<incident>", "picking"}, "elementInstanceKey": {"<take-element>", "picking"},
	"variableKey": {"<long-variable>", "onboarding"}, "adHocSubProcessInstanceKey": {"<agent>", "agent"}, "decisionDefinitionKey": {"<rate>", "rate"},
	"decisionEvaluationInstanceKey": {"<rate-instance>", "rate"}, "decisionEvaluationKey": {"<evaluation>", "rate"}, "decisionRequirementsKey": {"<rating>", "rating"},
	"resourceKey": {"<review-form>", "review"}, "auditLogKey": {"<entry>", "USER_TASKS"}, "groupId": {"crew", "crew"}, "roleId": {"clerk", "clerk"}, "tenantId": {"north", "north"},
	"mappingRuleId": {"ops", "ops"}, "username": {"bo", "bo"}, "clientId": {"robot", "robot"}, "name": {"size", "size"}, "id": {"watch", "*"},
	"authorizationKey": {"<grant>", "*"}, "batchOperationKey": {"<batch>", "*"}, "documentId": {"<document>", "*"},
}

// asked are the requests that need more than their path, and what they are about where the path does not say it.
var asked = map[string]struct{ id, body string }{
	"createAuthorization":                  {"", `{"ownerType":"CLIENT","ownerId":"bot","resourceType":"MESSAGE","resourceId":"*","permissionTypes":["READ"]}`},
	"updateAuthorization":                  {"", `{"ownerType":"CLIENT","ownerId":"bot","resourceType":"MESSAGE","resourceId":"b","permissionTypes":["READ"]}`},
	"pinClock":                             {"", `{"timestamp":4000000000000}`},
	"createGlobalClusterVariable":          {"", `{"name":"size","value":1}`},
	"createTenantClusterVariable":          {"", `{"name":"size","value":1}`},
	"updateGlobalClusterVariable":          {"", `{"value":1}`},
	"updateTenantClusterVariable":          {"", `{"value":1}`},
	"searchClusterVariables":               {"size", `{}`},
	"evaluateConditionals":                 {"plain", `{"processDefinitionKey":"<plain>","variables":{}}`},
	"evaluateDecision":                     {"rate", `{"decisionDefinitionId":"rate","variables":{"amount":3}}`},
	"activateAdHocSubProcessActivities":    {"", `{"elements":[{"elementId":"ask"}]}`},
	"createElementInstanceVariables":       {"", `{"variables":{"a":1}}`},
	"evaluateExpression":                   {"", `{"expression":"=1"}`},
	"createGlobalTaskListener":             {"", `{"id":"more","type":"t","eventTypes":["creating"]}`},
	"updateGlobalTaskListener":             {"", `{"type":"t","eventTypes":["creating"]}`},
	"createGroup":                          {"", `{"groupId":"more","name":"More"}`},
	"createRole":                           {"", `{"roleId":"more","name":"More"}`},
	"createTenant":                         {"", `{"tenantId":"more","name":"More"}`},
	"createMappingRule":                    {"", `{"mappingRuleId":"more","name":"More","claimName":"a","claimValue":"b"}`},
	"createAdminUser":                      {"", `{"username":"more","password":"x"}`},
	"createUser":                           {"", `{"username":"more","password":"x"}`},
	"updateGroup":                          {"", `{"name":"Other"}`},
	"updateRole":                           {"", `{"name":"Other"}`},
	"updateTenant":                         {"", `{"name":"Other"}`},
	"updateUser":                           {"", `{"name":"Other"}`},
	"updateMappingRule":                    {"", `{"name":"Other","claimName":"team","claimValue":"ops"}`},
	"activateJobs":                         {"agent", `{"type":"decide","timeout":60000,"maxJobsToActivate":1,"requestTimeout":-1}`},
	"assignUserTask":                       {"", `{"assignee":"bo"}`},
	"updateJob":                            {"", `{"changeset":{"retries":1}}`},
	"throwJobError":                        {"", `{"errorCode":"x"}`},
	"correlateMessage":                     {"payment", `{"name":"paid","correlationKey":"A-2"}`},
	"publishMessage":                       {"paid", `{"name":"paid","correlationKey":"none"}`},
	"broadcastSignal":                      {"*", `{"signalName":"none"}`},
	"createProcessInstance":                {"plain", `{"processDefinitionId":"plain"}`},
	"cancelProcessInstancesBatchOperation": {"", `{"filter":{"processDefinitionId":"none"}}`},
	"deleteProcessInstancesBatchOperation": {"", `{"filter":{"processDefinitionId":"none"}}`},
	"resolveIncidentsBatchOperation":       {"", `{"filter":{"processDefinitionId":"none"}}`},
	"migrateProcessInstancesBatchOperation": {"", `{"filter":{"processDefinitionId":"none"},"migrationPlan":{"targetProcessDefinitionKey":"<plain>",
		"mappingInstructions":[{"sourceElementId":"a","targetElementId":"b"}]}}`},
	"modifyProcessInstancesBatchOperation":              {"", `{"filter":{"processDefinitionId":"none"},"moveInstructions":[{"sourceElementId":"a","targetElementId":"b"}]}`},
	"deleteDecisionInstancesBatchOperation":             {"", `{"filter":{"decisionDefinitionId":"none"}}`},
	"migrateProcessInstance":                            {"", `{"targetProcessDefinitionKey":"<plain>","mappingInstructions":[{"sourceElementId":"task","targetElementId":"task"}]}`},
	"getProcessInstanceStatisticsByDefinition":          {"picking", `{"filter":{"errorHashCode":<error-hash>}}`},
	"getProcessInstanceStatisticsByError":               {"picking", `{}`},
	"getProcessDefinitionInstanceVersionStatistics":     {"plain", `{"filter":{"processDefinitionId":"plain"}}`},
	"searchMessageSubscriptions":                        {"payment", `{}`},
	"searchCorrelatedMessageSubscriptions":              {"payment", `{}`},
	"getProcessDefinitionMessageSubscriptionStatistics": {"payment", `{}`},
	"searchDecisionDefinitions":                         {"rate", `{}`},
	"searchDecisionInstances":                           {"rate", `{}`},
	"searchDecisionRequirements":                        {"rating", `{}`},
	"searchIncidents":                                   {"picking", `{}`},
	"searchJobs":                                        {"picking", `{}`},
	"searchVariables":                                   {"onboarding", `{}`},
	"searchAuditLogs":                                   {"USER_TASKS", `{}`},
	"searchGroups":                                      {"crew", `{}`},
	"searchRoles":                                       {"clerk", `{}`},
	"searchTenants":                                     {"north", `{}`},
	"searchUsers":                                       {"bo", `{}`},
	"searchMappingRule":                                 {"ops", `{}`},
	"searchRolesForGroup":                               {"clerk", `{}`},
	"searchRolesForTenant":                              {"clerk", `{}`},
	"searchMappingRulesForGroup":                        {"ops", `{}`},
	"searchMappingRulesForRole":                         {"ops", `{}`},
	"searchMappingRulesForTenant":                       {"ops", `{}`},
	"getJobTypeStatistics":                              {"", `{"filter":` + ever + `}`},
	"getJobWorkerStatistics":                            {"", `{"filter":` + ever + `}`},
	"getJobTimeSeriesStatistics":                        {"", `{"filter":` + ever + `}`},
	"getJobErrorStatistics":                             {"", `{"filter":` + ever + `}`},
}

// ever is a span of time in which everything happened.
const ever = `{"from":"2020-01-01T00:00:00Z","to":"2090-01-01T00:00:00Z","jobType":"take"}`

// ways are how somebody comes by a permission on everything.
var ways = map[string]identity.Ref{"by itself": {Type: identity.TypeUser, ID: "all"}, "by a role": {Type: identity.TypeRole, ID: "r"}, "by a group": {Type: identity.TypeGroup, ID: "g"},
	"by a mapping rule": {Type: identity.TypeMappingRule, ID: "m"}, "in another tenant": {Type: identity.TypeUser, ID: "far"}}

func newMatrix(t *testing.T) *matrix {
	s := checked(t, identity.Checks{Authorizations: true, Tenants: true})
	m := &matrix{t: t, site: s, handlers: NewAPI(s.cluster, APIOptions{}).Handlers()}
	m.provider = identityProvider(t)
	provider, err := oidc.New(oidc.Config{Issuer: m.provider.Issuer()})
	if err != nil {
		t.Fatal(err)
	}
	m.tokens = s.behind(APIOptions{Protected: true, Provider: provider})
	ada := s.as("ada")
	m.happen(ada)

	hash := identity.HashPassword("secret")
	entries := []identity.Entry{&identity.MappingRule{RuleID: "ops", Name: "Ops", ClaimName: "team", ClaimValue: "ops"},
		&identity.MappingRule{RuleID: "m", Name: "M", ClaimName: "sub", ClaimValue: "ruled"}}
	body := func(of identity.Type, id string) identity.Ref {
		r := identity.Ref{Type: of, ID: id}
		entries = append(entries, &identity.Container{Ref: r, Name: id})
		return r
	}
	join := func(of identity.Type, id string, to ...identity.Ref) {
		for _, b := range to {
			entries = append(entries, &identity.Membership{Member: identity.Ref{Type: of, ID: id}, Container: b})
		}
	}
	here := identity.Ref{Type: identity.TypeTenant, ID: identity.DefaultTenant}
	crew, clerk, north := body(identity.TypeGroup, "crew"), body(identity.TypeRole, "clerk"), body(identity.TypeTenant, "north")
	r, g := body(identity.TypeRole, "r"), body(identity.TypeGroup, "g")
	for _, name := range []string{"bo", "none", "other", "right", "all", "roled", "grouped", "far"} {
		entries = append(entries, &identity.User{Username: name, Password: hash})
		if name != "far" {
			join(identity.TypeUser, name, here)
		}
	}
	join(identity.TypeUser, "far", north)
	join(identity.TypeUser, "roled", r)
	join(identity.TypeUser, "grouped", g)
	join(identity.TypeMappingRule, "m", here)
	join(identity.TypeMappingRule, "ops", crew, clerk, north)
	join(identity.TypeUser, "bo", crew, clerk, north)
	join(identity.TypeClient, "robot", crew, clerk, north)
	join(identity.TypeGroup, "crew", clerk, north)
	join(identity.TypeRole, "clerk", north)
	if _, err := s.cluster.Execute(t.Context(), identity.Principal{}, &globaltables.SeedIdentity{Entries: entries}); err != nil {
		t.Fatal(err)
	}
	return m
}

// happen lets something of everything happen, and keeps the keys.
func (m *matrix) happen(ada *site) {
	m.keys = ada.live()
	ada.deploy("agent.bpmn")
	for range 8 { // who may works on one
		ada.start("agent", `{}`)
	}
	m.keys["agent"] = ada.must("POST", "/element-instances/search", `{"filter":{"type":"AD_HOC_SUB_PROCESS"}}`).text("items", 0, "elementInstanceKey")
	m.keys["document"] = ada.sendAs("POST", "/documents", "multipart/form-data; boundary=b", form("file")).text("documentId")
	m.keys["batch"] = ada.must("POST", "/process-instances/cancellation", `{"filter":{"processInstanceKey":"`+ada.start("plain", `{}`)+`"}}`).text("batchOperationKey")
	m.keys["grant"] = fmt.Sprint(m.site.grant(identity.Ref{Type: identity.TypeClient, ID: "bot"}, contract.ResourceTypeMessage, "a", "READ").Key)
	ada.walk(`POST /cluster-variables/global {"name":"size","value":1} -> 200
		POST /cluster-variables/tenants/%3Cdefault%3E {"name":"size","value":1} -> 200
		POST /global-task-listeners {"id":"watch","type":"t","eventTypes":["creating"]} -> 201`)
}

// form is a multipart body with one file, under the name that an operation wants.
func form(name string) io.Reader {
	return strings.NewReader("--b\r\nContent-Disposition: form-data; name=\"" + name + "\"; filename=\"more.form\"\r\nContent-Type: application/json\r\n\r\n{\"id\":\"more\"}\r\n--b--\r\n")
}

// who is the site as one of the people of the matrix sees it.
func (m *matrix) who(name string) *site {
	switch name {
	case "nobody":
		return m.site
	case "ruled":
		return m.tokens.with(m.provider, jwt.MapClaims{"sub": "ruled"})
	}
	return m.site.as(name)
}

// send asks for an operation as somebody. It tells what it is about.
func (m *matrix) send(op *contract.Operation, who string) (got answer, id string) {
	m.t.Helper()
	id = asked[op.ID].id
	path := placeholder.ReplaceAllStringFunc(op.Path, func(name string) string {
		of, ok := subjects[strings.Trim(name, "{}")]
		if !ok {
			m.t.Fatalf("%s: nothing is known of the parameter %s", op.ID, name)
		}
		if strings.HasPrefix(op.Path, "/cluster-variables/tenants/") && name == "{tenantId}" {
			return "%3Cdefault%3E"
		}
		if id == "" && contained(identity.RuleOf(op.ID).Resource, strings.Trim(name, "{}")) {
			id = of[1]
		}
		return of[0]
	})
	if op.ID == "getGlobalJobStatistics" || op.ID == "getUsageMetrics" {
		path += "?" + map[string]string{"getGlobalJobStatistics": "from", "getUsageMetrics": "startTime"}[op.ID] + "=2020-01-01T00:00:00Z&" +
			map[string]string{"getGlobalJobStatistics": "to", "getUsageMetrics": "endTime"}[op.ID] + "=2090-01-01T00:00:00Z"
	}
	path = fill(m.t, path, m.keys)
	switch {
	case op.RequestType == formType:
		field := map[string]string{"createDeployment": "resources", "createDocument": "file", "createDocuments": "files"}[op.ID]
		got = m.who(who).sendAs(op.Method, path, "multipart/form-data; boundary=b", form(field))
	case op.RequestType == "":
		got = m.who(who).send(op.Method, path, "")
	case asked[op.ID].body != "":
		got = m.who(who).send(op.Method, path, fill(m.t, asked[op.ID].body, m.keys))
	default:
		got = m.who(who).send(op.Method, path, "{}")
	}
	return got, id
}

// contained tells whether a parameter of a path names what a permission on a type of resource is for.
func contained(with identity.Resource, parameter string) bool {
	switch parameter {
	case "groupId", "roleId", "tenantId", "mappingRuleId", "username":
		return strings.EqualFold(strings.NewReplacer("_", "", "Id", "", "name", "").Replace(string(with)), strings.NewReplacer("Id", "", "name", "").Replace(parameter))
	}
	return parameter != "clientId"
}

// grants gives the permission of an operation to everybody who is to have it, each in its way.
func (m *matrix) grants(rule identity.Rule, id string) (given []*identity.Authorization) {
	if id == "" {
		id = identity.All
	}
	do := rule.Any
	if rule.Resource == contract.ResourceTypeResource {
		do = identity.Permissions(rule.Resource)
	}
	give := func(owner identity.Ref, id string) {
		given = append(given, m.site.grant(owner, rule.Resource, id, do...))
		if rule.Resource == contract.ResourceTypeBatch { // its items are shown to who may see what they are about
			given = append(given, m.site.grant(owner, contract.ResourceTypeProcessDefinition, identity.All, "READ_PROCESS_INSTANCE"))
		}
	}
	for _, owner := range ways {
		give(owner, identity.All)
	}
	give(identity.Ref{Type: identity.TypeUser, ID: "right"}, id)
	give(identity.Ref{Type: identity.TypeUser, ID: "other"}, "something-else")
	return given
}

func (m *matrix) take(given []*identity.Authorization) {
	for _, a := range given {
		_, err := m.site.cluster.Execute(m.t.Context(), identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: "ada"}},
			&globaltables.ChangeAuthorization{Change: globaltables.Delete, Authorization: *a})
		if err != nil {
			m.t.Fatal(err)
		}
	}
}

// everywhere are types of resources that belong to no tenant, so who is in another one may use them all the same.
var everywhere = []identity.Resource{contract.ResourceTypeAuthorization, contract.ResourceTypeBatch, contract.ResourceTypeDocument, contract.ResourceTypeExpression,
	contract.ResourceTypeGlobalListener, contract.ResourceTypeGroup, contract.ResourceTypeMappingRule, contract.ResourceTypeRole, contract.ResourceTypeSystem,
	contract.ResourceTypeTenant, contract.ResourceTypeUser, contract.ResourceTypeAuditLog}

// TestTheMatrix asks for every operation of the contract: without a login, without a permission, with one on something else, on the very thing, and on
// everything, by oneself, a role, a group and a mapping rule, and from another tenant. First come all that must be refused, as they change nothing.
func TestTheMatrix(t *testing.T) {
	m := newMatrix(t)
	cases := 0
	each := func(run func(op *contract.Operation, rule identity.Rule, expect func(who string, what string, ok func(answer) bool))) {
		for i := range contract.Operations {
			op := &contract.Operations[i]
			rule := identity.RuleOf(op.ID)
			if !rule.Public && !rule.Authenticated && rule.Resource == "" {
				t.Errorf("%s has no rule", op.ID)
				continue
			}
			run(op, rule, func(who, what string, ok func(answer) bool) {
				t.Helper()
				cases++
				if got, _ := m.send(op, who); !ok(got) {
					t.Errorf("%s, %s: %.300s", op.ID, what, got)
				}
			})
		}
	}
	status := func(wanted ...int) func(answer) bool {
		return func(a answer) bool { return slices.Contains(wanted, a.status) }
	}
	let := func(a answer) bool { return a.status != 401 && a.status != 403 && (a.status < 500 || a.status == 501) }
	text := func(a answer) string { return changing.ReplaceAllString(a.String(), "…") }

	each(func(op *contract.Operation, rule identity.Rule, expect func(string, string, func(answer) bool)) {
		if rule.Public {
			return
		}
		expect("nobody", "without a login", status(401))
		if rule.Authenticated {
			expect("none", "with a login", status(200))
			return
		}
		_, id := m.send(op, "nobody")
		given := m.grants(rule, id)
		defer m.take(given)
		if !filtered[op.ID] {
			expect("none", "without a permission", status(403))
			if op.ID != "deleteResource" && op.ID != "getResource" && op.ID != "getResourceContent" || id != identity.All {
				expect("other", "with a permission on something else", status(403))
			}
			if !slices.Contains(everywhere, rule.Resource) && !global(op) {
				expect("far", "from another tenant", func(a answer) bool { // some statistics of what is not there are empty
					return a.status == 403 || a.status == 404 || a.status == 200 && fmt.Sprint(a.at("items")) == "[]"
				})
			}
			return
		}
		if !op.Built(m.handlers) {
			return
		}
		all, _ := m.send(op, "all")
		nothing, _ := m.send(op, "none")
		if all.status != 200 || text(all) == text(nothing) {
			t.Errorf("%s: who may see all gets %v, who may see nothing %v", op.ID, all, nothing)
		}
		same := func(a answer) func(answer) bool { return func(b answer) bool { return text(a) == text(b) } }
		if op.ID == "activateJobs" { // each gets a job only once
			same = func(a answer) func(answer) bool {
				return func(b answer) bool { return (a.at("jobs", 0) == nil) == (b.at("jobs", 0) == nil) }
			}
		}
		expect("other", "with a permission on something else", same(nothing))
		expect("right", "with a permission on the very thing", func(a answer) bool { return a.status == 200 && !same(nothing)(a) })
		expect("roled", "by a role", same(all))
		expect("grouped", "by a group", same(all))
		if op.Tag != "User" {
			expect("ruled", "by a mapping rule", same(all))
		}
		if !slices.Contains(everywhere, rule.Resource) && !global(op) {
			expect("far", "from another tenant", same(nothing))
		}
	})
	each(func(op *contract.Operation, rule identity.Rule, expect func(string, string, func(answer) bool)) {
		if rule.Public || rule.Authenticated || filtered[op.ID] {
			return
		}
		_, id := m.send(op, "nobody")
		given := m.grants(rule, id)
		expect("right", "with a permission on the very thing", let)
		expect("all", "with a permission on everything", let)
		expect("roled", "by a role", let)
		expect("grouped", "by a group", let)
		if op.Tag != "User" {
			expect("ruled", "by a mapping rule", let)
		}
		if strings.HasPrefix(op.ID, "delete") {
			given = slices.DeleteFunc(given, func(a *identity.Authorization) bool { return m.site.cluster.Directory().Authorization(a.Key) == nil })
		}
		m.take(given)
	})
	t.Logf("%d cases", cases)
	if cases < 1100 {
		t.Errorf("only %d cases", cases)
	}
}

// global tells whether an operation is on cluster variables that all tenants see.
func global(op *contract.Operation) bool {
	return strings.HasPrefix(op.Path, "/cluster-variables/global") || op.ID == "searchClusterVariables"
}

// TestPairsThatMeanNothing tries to give every permission on every type of resource that does not have it.
func TestPairsThatMeanNothing(t *testing.T) {
	s := protected(t).as("ada")
	names := map[identity.Permission]bool{}
	for _, r := range identity.Resources() {
		for _, p := range identity.Permissions(r) {
			names[p] = true
		}
	}
	refused := 0
	for _, r := range identity.Resources() {
		has := identity.Permissions(r)
		for _, p := range slices.Sorted(maps.Keys(names)) {
			if slices.Contains(has, p) {
				continue
			}
			refused++
			body := fmt.Sprintf(`{"ownerType":"CLIENT","ownerId":"bot","resourceType":%q,"resourceId":"*","permissionTypes":[%q]}`, r, p)
			if got := s.send("POST", "/authorizations", body); got.status != 400 || !strings.Contains(got.text("detail"), string(p)) {
				t.Errorf("%s on %s: %v", p, r, got)
			}
		}
	}
	if want := len(names)*len(identity.Resources()) - 81; refused != want {
		t.Errorf("%d pairs were tried, want %d", refused, want)
	}
}
