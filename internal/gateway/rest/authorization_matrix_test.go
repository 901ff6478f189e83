package rest

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/oauth2-proxy/mockoidc"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// matrix is a populated cluster with users who receive permissions in different ways.
type matrix struct {
	t        *testing.T
	server   *testServer
	tokens   *testServer // the same cluster with OIDC authentication
	provider *mockoidc.MockOIDC
	keys     map[string]string
}

// pathSubjects maps a path parameter to its test value and the resource ID that authorizations refer to.
var pathSubjects = map[string][2]string{
	"processDefinitionKey":          {"<plain>", "plain"},
	"processInstanceKey":            {"<plain-open>", "plain"},
	"userTaskKey":                   {"<plain-task>", "plain"},
	"jobKey":                        {"<take-job>", "picking"},
	"incidentKey":                   {"<incident>", "picking"},
	"elementInstanceKey":            {"<take-element>", "picking"},
	"variableKey":                   {"<long-variable>", "onboarding"},
	"adHocSubProcessInstanceKey":    {"<agent>", "agent"},
	"agentDefinitionKey":            {"<agent-definition>", "chat"},
	"agentInstanceKey":              {"<agent-instance>", "chat"},
	"decisionDefinitionKey":         {"<rate>", "rate"},
	"decisionEvaluationInstanceKey": {"<rate-instance>", "rate"},
	"decisionEvaluationKey":         {"<evaluation>", "rate"},
	"decisionRequirementsKey":       {"<rating>", "rating"},
	"resourceKey":                   {"<review-form>", "review"},
	"formKey":                       {"<hire-form>", "hire"},
	"auditLogKey":                   {"<entry>", "USER_TASKS"},
	"groupId":                       {"crew", "crew"},
	"roleId":                        {"clerk", "clerk"},
	"tenantId":                      {"north", "north"},
	"mappingRuleId":                 {"ops", "ops"},
	"username":                      {"bo", "bo"},
	"tokenId":                       {"bo-token", "bo"},
	"sessionId":                     {"bo-session", "bo"},
	"clientId":                      {"robot", "robot"},
	"name":                          {"size", "size"},
	"id":                            {"watch", "*"},
	"authorizationKey":              {"<grant>", "*"},
	"batchOperationKey":             {"<batch>", "*"},
	"backupId":                      {"7", "*"},
	"documentId":                    {"<document>", "*"},
}

// sampleRequests holds request bodies by operation, with the resource ID if the path does not determine it.
var sampleRequests = map[string]struct{ id, body string }{
	"createAuthorization": {"",
		`{"ownerType":"CLIENT","ownerId":"bot","resourceType":"MESSAGE","resourceId":"*","permissionTypes":["READ"]}`},
	"updateAuthorization": {"",
		`{"ownerType":"CLIENT","ownerId":"bot","resourceType":"MESSAGE","resourceId":"b","permissionTypes":["READ"]}`},
	"takeRuntimeBackup":                 {"", `{"backupId":1}`},
	"takeRuntimeBackupAsClusterAdmin":   {"", `{"backupId":1}`},
	"takeHistoryBackup":                 {"", `{"backupId":1}`},
	"takeHistoryBackupAsClusterAdmin":   {"", `{"backupId":1}`},
	"listSecrets":                       {"camunda.secrets.A", `{}`},
	"resolveSecrets":                    {"camunda.secrets.A", `{"references":["camunda.secrets.A"]}`},
	"pinClock":                          {"", `{"timestamp":4000000000000}`},
	"createGlobalClusterVariable":       {"", `{"name":"size","value":1}`},
	"createTenantClusterVariable":       {"", `{"name":"size","value":1}`},
	"updateGlobalClusterVariable":       {"", `{"value":1}`},
	"updateTenantClusterVariable":       {"", `{"value":1}`},
	"searchClusterVariables":            {"size", `{}`},
	"evaluateConditionals":              {"plain", `{"processDefinitionKey":"<plain>","variables":{}}`},
	"evaluateDecision":                  {"rate", `{"decisionDefinitionId":"rate","variables":{"amount":3}}`},
	"activateAdHocSubProcessActivities": {"", `{"elements":[{"elementId":"ask"}]}`},
	"createElementInstanceVariables":    {"", `{"variables":{"a":1}}`},
	"evaluateExpression":                {"", `{"expression":"=1"}`},
	"createGlobalTaskListener":          {"", `{"id":"more","type":"t","eventTypes":["creating"]}`},
	"updateGlobalTaskListener":          {"", `{"type":"t","eventTypes":["creating"]}`},
	"createGroup":                       {"", `{"groupId":"more","name":"More"}`},
	"createRole":                        {"", `{"roleId":"more","name":"More"}`},
	"createTenant":                      {"", `{"tenantId":"more","name":"More"}`},
	"createMappingRule": {"",
		`{"mappingRuleId":"more","name":"More","claimName":"a","claimValue":"b"}`},
	"createAdminUser":   {"", `{"username":"more","password":"x"}`},
	"createUser":        {"", `{"username":"more","password":"x"}`},
	"updateGroup":       {"", `{"name":"Other"}`},
	"updateRole":        {"", `{"name":"Other"}`},
	"updateTenant":      {"", `{"name":"Other"}`},
	"updateUser":        {"", `{"name":"Other"}`},
	"updateMappingRule": {"", `{"name":"Other","claimName":"team","claimValue":"ops"}`},
	"activateJobs": {"agent",
		`{"type":"decide","timeout":60000,"maxJobsToActivate":1,"requestTimeout":-1}`},
	"assignUserTask":                        {"", `{"assignee":"bo"}`},
	"updateJob":                             {"", `{"changeset":{"retries":1}}`},
	"throwJobError":                         {"", `{"errorCode":"x"}`},
	"correlateMessage":                      {"payment", `{"name":"paid","correlationKey":"A-2"}`},
	"publishMessage":                        {"paid", `{"name":"paid","correlationKey":"none"}`},
	"broadcastSignal":                       {"*", `{"signalName":"none"}`},
	"createProcessInstance":                 {"plain", `{"processDefinitionId":"plain"}`},
	"suspendProcessInstancesBatchOperation": {"", `{"filter":{"processDefinitionId":"none"}}`},
	"resumeProcessInstancesBatchOperation":  {"", `{"filter":{"processDefinitionId":"none"}}`},
	"cancelProcessInstancesBatchOperation":  {"", `{"filter":{"processDefinitionId":"none"}}`},
	"deleteProcessInstancesBatchOperation":  {"", `{"filter":{"processDefinitionId":"none"}}`},
	"resolveIncidentsBatchOperation":        {"", `{"filter":{"processDefinitionId":"none"}}`},
	"updateJobsBatchOperation":              {"", `{"filter":{"type":"none"},"changeset":{"priority":1}}`},
	"assignProcessInstanceBusinessId":       {"", `{"businessId":"b"}`},
	"migrateProcessInstancesBatchOperation": {"",
		`{"filter":{"processDefinitionId":"none"},"migrationPlan":{"targetProcessDefinitionKey":"<plain>",
		"mappingInstructions":[{"sourceElementId":"a","targetElementId":"b"}]}}`},
	"modifyProcessInstancesBatchOperation": {"",
		`{"filter":{"processDefinitionId":"none"},"moveInstructions":[{"sourceElementId":"a","targetElementId":"b"}]}`},
	"deleteDecisionInstancesBatchOperation": {"", `{"filter":{"decisionDefinitionId":"none"}}`},
	"migrateProcessInstance": {"", `{"targetProcessDefinitionKey":"<plain>",` +
		`"mappingInstructions":[{"sourceElementId":"task","targetElementId":"task"}]}`},
	"getProcessInstanceStatisticsByDefinition":          {"picking", `{"filter":{"errorHashCode":<error-hash>}}`},
	"getProcessInstanceStatisticsByError":               {"picking", `{}`},
	"getProcessDefinitionInstanceVersionStatistics":     {"plain", `{"filter":{"processDefinitionId":"plain"}}`},
	"searchMessageSubscriptions":                        {"payment", `{}`},
	"searchCorrelatedMessageSubscriptions":              {"payment", `{}`},
	"getProcessDefinitionMessageSubscriptionStatistics": {"payment", `{}`},
	"searchAgentDefinitions":                            {"chat", `{}`},
	"searchAgentInstances":                              {"chat", `{}`},
	"createAgentInstance":                               {"chat", `<agent-report>`},
	"updateAgentInstance":                               {"", `<agent-report>`},
	"searchDecisionDefinitions":                         {"rate", `{}`},
	"searchDecisionInstances":                           {"rate", `{}`},
	"searchDecisionRequirements":                        {"rating", `{}`},
	"searchElementInstanceWaitStates":                   {"payment", `{}`},
	"searchResources":                                   {"robot", `{}`},
	"searchIncidents":                                   {"picking", `{}`},
	"searchJobs":                                        {"picking", `{}`},
	"searchVariables":                                   {"onboarding", `{}`},
	"searchAuditLogs":                                   {"USER_TASKS", `{}`},
	"searchGroups":                                      {"crew", `{}`},
	"searchRoles":                                       {"clerk", `{}`},
	"searchTenants":                                     {"north", `{}`},
	"searchUsers":                                       {"bo", `{}`},
	"searchApiTokens":                                   {"bo", `{}`},
	"searchSessions":                                    {"bo", `{}`},
	"searchDisabledUsers":                               {"cy", `{}`},
	"createApiToken":                                    {"bo", `{"name":"more","username":"bo"}`},
	"searchMappingRule":                                 {"ops", `{}`},
	"searchRolesForGroup":                               {"clerk", `{}`},
	"searchRolesForTenant":                              {"clerk", `{}`},
	"searchMappingRulesForGroup":                        {"ops", `{}`},
	"searchMappingRulesForRole":                         {"ops", `{}`},
	"searchMappingRulesForTenant":                       {"ops", `{}`},
	"getJobTypeStatistics":                              {"", `{"filter":` + allTimeFilter + `}`},
	"getJobWorkerStatistics":                            {"", `{"filter":` + allTimeFilter + `}`},
	"getJobTimeSeriesStatistics":                        {"", `{"filter":` + allTimeFilter + `}`},
	"getJobErrorStatistics":                             {"", `{"filter":` + allTimeFilter + `}`},
}

// allTimeFilter is a job statistics filter that covers all test activity.
const allTimeFilter = `{"from":"2020-01-01T00:00:00Z","to":"2090-01-01T00:00:00Z","jobType":"take"}`

// wildcardOwners are the owners that receive a wildcard authorization.
var wildcardOwners = map[string]identity.Ref{
	"by itself":         {Type: identity.TypeUser, ID: "all"},
	"by a role":         {Type: identity.TypeRole, ID: "r"},
	"by a group":        {Type: identity.TypeGroup, ID: "g"},
	"by a mapping rule": {Type: identity.TypeMappingRule, ID: "m"},
	"in another tenant": {Type: identity.TypeUser, ID: "far"},
}

func newMatrix(t *testing.T) *matrix {
	s := openWithChecks(t, identity.Checks{Authorizations: true, Tenants: true})
	backups := backupController(t, s.cluster, t.TempDir(), nil)
	s = s.withOptions(APIOptions{Protected: true, Maintenance: backups, Secrets: testSecrets})
	m := &matrix{t: t, server: s}
	m.provider = startIdentityProvider(t)
	provider, err := oidc.New(oidc.Config{Issuer: m.provider.Issuer()})
	if err != nil {
		t.Fatal(err)
	}
	m.tokens = s.withOptions(APIOptions{Protected: true, Provider: provider, Maintenance: backups, Secrets: testSecrets})
	ada := s.as("ada")
	m.populate(ada)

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
	crew, clerk, north := body(identity.TypeGroup, "crew"), body(identity.TypeRole, "clerk"),
		body(identity.TypeTenant, "north")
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
	if _, err := s.cluster.Execute(t.Context(), identity.Principal{},
		&globaltables.SeedIdentity{Entries: entries}); err != nil {
		t.Fatal(err)
	}
	m.addCredentials(hash)
	return m
}

// addCredentials gives bo an API token and a session, and disables the user cy.
func (m *matrix) addCredentials(hash []byte) {
	ada := identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: "ada"}}
	session := identity.Session{ID: "bo-session", Username: "bo", Password: hash, CreatedAt: time.Now().UnixMilli()}
	for _, cmd := range []engine.Command{
		&globaltables.CreateAPIToken{Token: identity.APIToken{ID: "bo-token", Name: "ci", Username: "bo"}},
		&globaltables.OpenSession{Session: session},
		&globaltables.DisableUser{User: identity.DisabledUser{Username: "cy"}, ExternalTypes: []identity.Type{ada.Type}},
	} {
		if _, err := m.server.cluster.Execute(m.t.Context(), ada, cmd); err != nil {
			m.t.Fatal(err)
		}
	}
}

// populate creates an entity of every kind and records the keys.
func (m *matrix) populate(ada *testServer) {
	m.keys = ada.populate()
	ada.deploy("agent.bpmn")
	for range 8 { // each authorized user activates one job
		ada.start("agent", `{}`)
	}
	m.keys["agent"] = ada.must("POST", "/element-instances/search", `{"filter":{"type":"AD_HOC_SUB_PROCESS"}}`).text(
		"items", 0, "elementInstanceKey")
	chat := startAgent(ada)
	m.keys["agent-instance"], m.keys["agent-report"] = chat.agent, chat.first.report(setupItem)
	m.keys["agent-definition"] = ada.must("GET", chat.path, "").text("agentDefinitionKey")
	m.keys["document"] = ada.sendAs("POST", "/documents", "multipart/form-data; boundary=b", singleFileForm("file")).text(
		"documentId")
	m.keys["batch"] = ada.must("POST", "/process-instances/cancellation",
		`{"filter":{"processInstanceKey":"`+ada.start("plain", `{}`)+`"}}`).text("batchOperationKey")
	m.keys["grant"] = fmt.Sprint(m.server.grant(identity.Ref{Type: identity.TypeClient, ID: "bot"},
		contract.ResourceTypeMessage, "a", "READ").Key)
	ada.runScript(`POST /cluster-variables/global {"name":"size","value":1} -> 200
		POST /cluster-variables/tenants/%3Cdefault%3E {"name":"size","value":1} -> 200
		POST /global-task-listeners {"id":"watch","type":"t","eventTypes":["creating"]} -> 201`)
}

// singleFileForm returns a multipart body with one file in the named part.
func singleFileForm(name string) io.Reader {
	return strings.NewReader("--b\r\nContent-Disposition: form-data; name=\"" + name +
		"\"; filename=\"more.form\"\r\nContent-Type: application/json\r\n\r\n{\"id\":\"more\"}\r\n--b--\r\n")
}

// as returns a client for one of the matrix's users.
func (m *matrix) as(name string) *testServer {
	switch name {
	case "anonymous":
		return m.server
	case "ruled":
		return m.tokens.withToken(m.provider, jwt.MapClaims{"sub": "ruled"})
	}
	return m.server.as(name)
}

// send calls an operation as a user and returns the response and the resource ID involved.
func (m *matrix) send(op *contract.Operation, principal string) (got testResponse, id string) {
	m.t.Helper()
	id = sampleRequests[op.ID].id
	path := placeholder.ReplaceAllStringFunc(op.Path, func(name string) string {
		of, ok := pathSubjects[strings.Trim(name, "{}")]
		if !ok {
			m.t.Fatalf("%s: no test value for the parameter %s", op.ID, name)
		}
		if strings.HasPrefix(op.Path, "/cluster-variables/tenants/") && name == "{tenantId}" {
			return "%3Cdefault%3E"
		}
		if id == "" && identifiesResource(identity.RuleOf(op.ID).Resource, strings.Trim(name, "{}")) {
			id = of[1]
		}
		return of[0]
	})
	if op.ID == "getGlobalJobStatistics" || op.ID == "getUsageMetrics" {
		path += "?" + map[string]string{
			"getGlobalJobStatistics": "from",
			"getUsageMetrics":        "startTime",
		}[op.ID] + "=2020-01-01T00:00:00Z&" +
			map[string]string{"getGlobalJobStatistics": "to", "getUsageMetrics": "endTime"}[op.ID] + "=2090-01-01T00:00:00Z"
	}
	if strings.HasPrefix(op.ID, "changeClusterMode") {
		path += "?mode=PROCESSING"
	}
	path = expandKeys(m.t, path, m.keys)
	switch {
	case op.RequestType == formContentType:
		field := map[string]string{
			"createDeployment": "resources",
			"createDocument":   "file",
			"createDocuments":  "files",
		}[op.ID]
		got = m.as(principal).sendAs(op.Method, path, "multipart/form-data; boundary=b", singleFileForm(field))
	case op.RequestType == "":
		got = m.as(principal).send(op.Method, path, "")
	case sampleRequests[op.ID].body != "":
		got = m.as(principal).send(op.Method, path, expandKeys(m.t, sampleRequests[op.ID].body, m.keys))
	default:
		got = m.as(principal).send(op.Method, path, "{}")
	}
	return got, id
}

// identifiesResource reports whether a path parameter identifies a resource of the given type.
func identifiesResource(with identity.Resource, parameter string) bool {
	switch parameter {
	case "groupId", "roleId", "tenantId", "mappingRuleId", "username":
		return strings.EqualFold(strings.NewReplacer("_", "", "Id", "", "name", "").Replace(string(with)),
			strings.NewReplacer("Id", "", "name", "").Replace(parameter))
	}
	return parameter != "clientId"
}

// grantAll creates the authorizations for an operation for all test users.
func (m *matrix) grantAll(rule identity.Rule, id string) (given []*identity.Authorization) {
	if id == "" {
		id = identity.All
	}
	do := rule.Any
	if rule.Resource == contract.ResourceTypeResource {
		do = identity.Permissions(rule.Resource)
	}
	give := func(owner identity.Ref, id string) {
		given = append(given, m.server.grant(owner, rule.Resource, id, do...))
		if rule.Resource == contract.ResourceTypeBatch { // reading items requires permission on their processes
			given = append(given, m.server.grant(owner, contract.ResourceTypeProcessDefinition, identity.All,
				"READ_PROCESS_INSTANCE"))
		}
	}
	for _, owner := range wildcardOwners {
		give(owner, identity.All)
	}
	give(identity.Ref{Type: identity.TypeUser, ID: "right"}, id)
	give(identity.Ref{Type: identity.TypeUser, ID: "other"}, "camunda.secrets.else") // a valid id for every type
	return given
}

func (m *matrix) revoke(given []*identity.Authorization) {
	for _, a := range given {
		_, err := m.server.cluster.Execute(m.t.Context(),
			identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: "ada"}},
			&globaltables.ChangeAuthorization{Change: globaltables.Delete, Authorization: *a})
		if err != nil {
			m.t.Fatal(err)
		}
	}
}

// tenantlessResources are the resource types that belong to no tenant.
var tenantlessResources = []identity.Resource{contract.ResourceTypeAuthorization, contract.ResourceTypeBatch,
	contract.ResourceTypeBackup, contract.ResourceTypeExporter, contract.ResourceTypeSecret,
	contract.ResourceTypeDocument, contract.ResourceTypeExpression,
	contract.ResourceTypeGlobalListener, contract.ResourceTypeGroup, contract.ResourceTypeMappingRule,
	contract.ResourceTypeRole, contract.ResourceTypeSystem,
	contract.ResourceTypeTenant, contract.ResourceTypeUser, contract.ResourceTypeAuditLog}

// TestAuthorizationMatrix calls every operation anonymously, without permission, with permission on another resource,
// on the resource and on all resources (directly and through a role, group and mapping rule), and from another tenant.
// Denied requests run first because they change nothing.
func TestAuthorizationMatrix(t *testing.T) {
	m := newMatrix(t)
	cases := 0
	each := func(
		run func(
			op *contract.Operation, rule identity.Rule, expect func(principal string, what string, ok func(testResponse) bool),
		),
	) {
		for i := range contract.Operations {
			op := &contract.Operations[i]
			rule := identity.RuleOf(op.ID)
			if !rule.Public && !rule.Authenticated && rule.Resource == "" {
				t.Errorf("%s has no rule", op.ID)
				continue
			}
			run(op, rule, func(principal, what string, ok func(testResponse) bool) {
				t.Helper()
				cases++
				if got, _ := m.send(op, principal); !ok(got) {
					t.Errorf("%s, %s: %.300s", op.ID, what, got)
				}
			})
		}
	}
	status := func(requested ...int) func(testResponse) bool {
		return func(a testResponse) bool { return slices.Contains(requested, a.status) }
	}
	isAllowed := func(a testResponse) bool {
		return a.status != 401 && a.status != 403 && a.status < 500
	}
	text := func(a testResponse) string { return volatileValues.ReplaceAllString(a.String(), "…") }

	each(func(op *contract.Operation, rule identity.Rule, expect func(string, string, func(testResponse) bool)) {
		if rule.Public {
			return
		}
		expect("anonymous", "without a login", status(401))
		if rule.Authenticated {
			expect("none", "with a login", status(200))
			return
		}
		_, id := m.send(op, "anonymous")
		given := m.grantAll(rule, id)
		defer m.revoke(given)
		if !filteredOperations[op.ID] {
			expect("none", "without a permission", status(403))
			if op.ID != "deleteResource" && op.ID != "getResource" && op.ID != "getResourceContent" || id != identity.All {
				expect("other", "with a permission on another resource", status(403))
			}
			if !slices.Contains(tenantlessResources, rule.Resource) && !isGlobalVariableOperation(op) {
				expect("far", "from another tenant", func(a testResponse) bool { // Some statistics of unknown entities are empty.
					return a.status == 403 || a.status == 404 || a.status == 200 && fmt.Sprint(a.at("items")) == "[]"
				})
			}
			return
		}
		all, _ := m.send(op, "all")
		nothing, _ := m.send(op, "none")
		if all.status != 200 || text(all) == text(nothing) {
			t.Errorf("%s: with full access got %v, without access %v", op.ID, all, nothing)
		}
		same := func(a testResponse) func(testResponse) bool {
			return func(b testResponse) bool { return text(a) == text(b) }
		}
		if op.ID == "activateJobs" { // a job is activated only once
			same = func(a testResponse) func(testResponse) bool {
				return func(b testResponse) bool { return (a.at("jobs", 0) == nil) == (b.at("jobs", 0) == nil) }
			}
		}
		expect("other", "with a permission on another resource", same(nothing))
		expect("right", "with a permission on the resource", func(a testResponse) bool {
			return a.status == 200 && !same(nothing)(a)
		})
		expect("roled", "by a role", same(all))
		expect("grouped", "by a group", same(all))
		if op.Tag != "User" && op.Tag != "Session" { // with OIDC, local users and their sessions are not listed
			expect("ruled", "by a mapping rule", same(all))
		}
		if !slices.Contains(tenantlessResources, rule.Resource) && !isGlobalVariableOperation(op) {
			expect("far", "from another tenant", same(nothing))
		}
	})
	each(func(op *contract.Operation, rule identity.Rule, expect func(string, string, func(testResponse) bool)) {
		if rule.Public || rule.Authenticated || filteredOperations[op.ID] {
			return
		}
		_, id := m.send(op, "anonymous")
		given := m.grantAll(rule, id)
		if isGlobalVariableOperation(op) {
			m.joinAllTenants()
		}
		expect("right", "with a permission on the resource", isAllowed)
		expect("all", "with a permission on everything", isAllowed)
		expect("roled", "by a role", isAllowed)
		expect("grouped", "by a group", isAllowed)
		if op.Tag != "User" {
			expect("ruled", "by a mapping rule", isAllowed)
		}
		if strings.HasPrefix(op.ID, "delete") {
			given = slices.DeleteFunc(given, func(a *identity.Authorization) bool {
				return m.server.cluster.Directory().Authorization(a.Key) == nil
			})
		}
		m.revoke(given)
	})
	t.Logf("%d cases", cases)
	if cases < 1100 {
		t.Errorf("only %d cases", cases)
	}
}

// joinAllTenants makes the callers that have permissions members of every tenant.
func (m *matrix) joinAllTenants() {
	var entries []identity.Entry
	for tenant := range m.server.cluster.Directory().Containers(identity.TypeTenant) {
		entries = append(entries,
			&identity.Membership{Member: identity.Ref{Type: identity.TypeMappingRule, ID: "m"}, Container: tenant.Ref})
		for _, name := range []string{"right", "all", "roled", "grouped"} {
			entries = append(entries,
				&identity.Membership{Member: identity.Ref{Type: identity.TypeUser, ID: name}, Container: tenant.Ref})
		}
	}
	_, err := m.server.cluster.Execute(m.t.Context(), identity.Principal{}, &globaltables.SeedIdentity{Entries: entries})
	if err != nil {
		m.t.Fatal(err)
	}
}

// isGlobalVariableOperation reports whether op accesses global cluster variables.
func isGlobalVariableOperation(op *contract.Operation) bool {
	return strings.HasPrefix(op.Path, "/cluster-variables/global") || op.ID == "searchClusterVariables"
}

func TestUnsupportedPermissionsAreRejected(t *testing.T) {
	s := openProtected(t).as("ada")
	names := map[identity.Permission]bool{}
	for _, r := range identity.Resources() {
		for _, p := range identity.Permissions(r) {
			names[p] = true
		}
	}
	rejection := 0
	for _, r := range identity.Resources() {
		has := identity.Permissions(r)
		for _, p := range slices.Sorted(maps.Keys(names)) {
			if slices.Contains(has, p) {
				continue
			}
			rejection++
			body := fmt.Sprintf(
				`{"ownerType":"CLIENT","ownerId":"bot","resourceType":%q,"resourceId":"*","permissionTypes":[%q]}`, r, p)
			if got := s.send("POST", "/authorizations", body); got.status != 400 ||
				!strings.Contains(got.text("detail"), string(p)) {
				t.Errorf("%s on %s: %v", p, r, got)
			}
		}
	}
	if want := len(names)*len(identity.Resources()) - 91; rejection != want {
		t.Errorf("%d pairs were tried, want %d", rejection, want)
	}
}
