package rest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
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

func TestDenialLimiter(t *testing.T) {
	now := time.Unix(0, 0)
	r := denialLimiter{now: func() time.Time { return now }}
	stored := func(principal string, times int) (n, missed int) {
		for range times {
			keep, before := r.allow(identity.Ref{Type: identity.TypeUser, ID: principal})
			if missed += before; keep {
				n++
			}
		}
		return n, missed
	}
	if n, _ := stored("eve", 1000); n != maxDenialsPerCaller {
		t.Errorf("%d of one caller were audited", n)
	}
	if n, _ := stored("bob", 1); n != 1 {
		t.Error("a second caller's denial was not audited")
	}
	all := 0
	for i := range 100 {
		n, _ := stored(fmt.Sprint(i), maxDenialsPerCaller)
		all += n
	}
	if all != maxDenials-maxDenialsPerCaller-1 {
		t.Errorf("%d of many were audited", all)
	}
	now = now.Add(denialWindow)
	if n, missed := stored("eve", 1); n != 1 || missed != 1000-maxDenialsPerCaller+100*maxDenialsPerCaller-all {
		t.Errorf("a minute later %d were audited, and %d were reported as dropped", n, missed)
	}
}
