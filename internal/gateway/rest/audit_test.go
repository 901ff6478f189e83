package rest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

func TestAuditLogRecordsOperationsInOrder(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	ada.deploy("plain.bpmn")
	first := ada.start("plain", `{}`)
	task, second := ada.taskOf(first), ada.start("plain", `{}`)
	ada.runScript(`
		POST /users {"username":"bob","password":"secret"} -> 201
		POST /groups {"groupId":"crew","name":"Crew"} -> 201
		PUT /groups/crew/users/bob -> 204
		PUT /element-instances/` + first + `/variables {"variables":{"size":1}} -> 204
		PUT /element-instances/` + first + `/variables {"variables":{"size":2}} -> 204
		POST /user-tasks/` + task + `/assignment {"assignee":"bob"} -> 204
		POST /user-tasks/` + task + `/assignment {"assignee":"ada","allowOverride":false} -> 409
		POST /user-tasks/` + task + `/completion {} -> 204
		POST /process-instances/` + second + `/cancellation {} -> 204
		POST /groups {"groupId":"crew","name":"Crew"} -> 409
		DELETE /groups/crew -> 204`)
	s.as("bob").runScript(`POST /user-tasks/` + task + `/completion {} -> 403`)

	found := ada.send("POST", "/audit-logs/search", `{"sort":[{"field":"auditLogKey"}]}`)
	var lines []string
	items, _ := found.at("items").([]any)
	for i := range items {
		e := func(name string) string {
			if v := found.at("items", i, name); v != nil {
				return fmt.Sprint(v)
			}
			return "-"
		}
		key := strings.NewReplacer(first, "<first>", second, "<second>", task, "<task>").Replace(e("entityKey"))
		if e("entityType") == "VARIABLE" || e("entityType") == "RESOURCE" {
			key = "*"
		}
		lines = append(lines, strings.Join([]string{e("actorId"), e("operationType"), e("entityType"), key,
			e("relatedEntityKey"), e("entityDescription"), e("result"), e("category")}, " "))
	}
	const want = `- CREATE USER ada - - SUCCESS ADMIN
- CREATE USER eve - FORBIDDEN FAIL ADMIN
ada CREATE RESOURCE * - plain.bpmn SUCCESS DEPLOYED_RESOURCES
ada CREATE PROCESS_INSTANCE <first> - - SUCCESS DEPLOYED_RESOURCES
ada CREATE PROCESS_INSTANCE <second> - - SUCCESS DEPLOYED_RESOURCES
ada CREATE USER bob - - SUCCESS ADMIN
ada CREATE GROUP crew - - SUCCESS ADMIN
ada ASSIGN GROUP crew bob - SUCCESS ADMIN
ada CREATE VARIABLE * - size SUCCESS DEPLOYED_RESOURCES
ada UPDATE VARIABLE * - size SUCCESS DEPLOYED_RESOURCES
ada ASSIGN USER_TASK <task> bob assign SUCCESS USER_TASKS
ada ASSIGN USER_TASK <task> ada INVALID_STATE FAIL USER_TASKS
ada COMPLETE USER_TASK <task> - complete SUCCESS USER_TASKS
ada CANCEL PROCESS_INSTANCE <second> - - SUCCESS DEPLOYED_RESOURCES
ada DELETE GROUP crew - - SUCCESS ADMIN
bob COMPLETE USER_TASK <task> - FORBIDDEN FAIL USER_TASKS`
	if got := strings.Join(lines, "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	s.as("bob").runScript(`POST /audit-logs/search {} -> 200 "totalItems":0`)
	ada.runScript(`
		POST /authorizations {"ownerType":"USER","ownerId":"bob","resourceType":"AUDIT_LOG","resourceId":"USER_TASKS","permissionTypes":["READ"]} -> 201
		GET /audit-logs/` + found.text("items", 0, "auditLogKey") + ` -> 200 "entityType":"USER"`)
	s.as("bob").runScript(`
		POST /audit-logs/search {} -> 200 "totalItems":4
		GET /audit-logs/` + found.text("items", 0, "auditLogKey") + ` -> 403 'ADMIN' or '*'`)
}
func TestProcessReadersSeeOnlyEntriesOfProcesses(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	ada.deploy("plain.bpmn")
	ada.start("plain", `{}`)
	ada.runScript(`POST /users {"username":"bob","password":"secret"} -> 201`)
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "bob"}, contract.ResourceTypeProcessDefinition, identity.All,
		contract.PermissionTypeReadProcessInstance)
	user := ada.must("POST", "/audit-logs/search", `{"filter":{"category":"ADMIN"}}`).text("items", 0, "auditLogKey")
	s.as("bob").runScript(`
		POST /audit-logs/search {} -> 200 "totalItems":2
		POST /audit-logs/search {"filter":{"processDefinitionId":"plain"}} -> 200 "totalItems":2
		GET /audit-logs/` + user + ` -> 403`)
}

// TestEveryEntryAboutTenantDataHasATenant sends all commands as a user without permissions, as a member of another
// tenant and as the owner of the data.
func TestEveryEntryAboutTenantDataHasATenant(t *testing.T) {
	s := openMultiTenant(t)
	ada := s.as("ada")
	keys := ada.populate()
	ada.runScript(`
		POST /users {"username":"bob","password":"secret"} -> 201
		PUT /tenants/red/users/bob -> 204
		PUT /tenants/red/users/ada -> 204`)
	for _, user := range []string{"bob", "eve", "ada"} {
		for _, c := range readCases(t, "testdata/commands.txt") {
			s.as(user).send(c.method, expandKeys(t, c.path, keys), expandKeys(t, c.body, keys))
		}
	}
	found := ada.must("POST", "/audit-logs/search", `{"page":{"limit":10000}}`)
	items, _ := found.at("items").([]any)
	if len(items) < 100 {
		t.Errorf("only %d entries", len(items))
	}
	for i, item := range items {
		if found.at("items", i, "tenantId") == nil && found.at("items", i, "batchOperationKey") == nil &&
			found.text("items", i, "category") != "ADMIN" {
			t.Errorf("an entry has no tenant: %v", item)
		}
	}
}

func TestDenialsAreRecordedInTheTenantOfTheEntity(t *testing.T) {
	s := openMultiTenant(t)
	ada := s.as("ada")
	ada.deploy("plain.bpmn")
	instance := ada.start("plain", `{}`)
	ada.runScript(`
		POST /users {"username":"bob","password":"secret"} -> 201
		PUT /tenants/red/users/bob -> 204`)
	s.as("eve").runScript(`
		POST /process-instances/` + instance + `/incident-resolution -> 404
		PUT /element-instances/` + instance + `/variables {"variables":{"a":1}} -> 404
		POST /process-instances {"processDefinitionId":"plain"} -> 403`)
	s.as("bob").runScript(`
		POST /process-instances/` + instance + `/cancellation {} -> 403
		POST /user-tasks/` + ada.taskOf(instance) + `/completion {} -> 403
		POST /process-instances/9000000000000000000/cancellation {} -> 403`)
	const denials = `POST /audit-logs/search {"filter":{"result":"FAIL","category":{"$neq":"ADMIN"}}} -> 200 "totalItems":`
	ada.runScript(denials + "5")
	s.as("eve").runScript(denials + "1") // the unknown key, in bob's tenant
}

func TestDenialsInTheEngineAreLimited(t *testing.T) {
	s := openMultiTenant(t)
	ada := s.as("ada")
	ada.deploy("plain.bpmn")
	task := ada.taskOf(ada.start("plain", `{}`))
	ada.must("PUT", "/clock", `{"timestamp":1893456000000}`)
	for range 70 {
		s.as("eve").runScript(`POST /user-tasks/` + task + `/assignment {"assignee":"` + strings.Repeat("x", 5000) +
			`"} -> 404`)
	}
	found := ada.must("POST", "/audit-logs/search", `{"filter":{"actorId":"eve"}}`)
	s.expect(found, 200, `"totalItems":60`)
	if got := found.text("items", 0, "relatedEntityKey"); got != strings.Repeat("x", 1024)+"..." {
		t.Errorf("the stored assignee has %d bytes", len(got))
	}
}
