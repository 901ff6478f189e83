package rest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

// openListenedTask starts a user task whose commands all wait for a listener of the type "check".
func openListenedTask(t *testing.T) (s *testServer, instance, task string) {
	s = open(t, cluster.Options{}, APIOptions{})
	s.deploy("plain.bpmn")
	instance = s.start("plain", `{}`)
	task = s.taskOf(instance)
	s.must("PATCH", "/user-tasks/"+task, `{"changeset":{"dueDate":"2031-01-01T00:00:00Z"}}`)
	s.must("POST", "/global-task-listeners",
		`{"id":"check","type":"check","eventTypes":["assigning","updating","completing"]}`)
	return s, instance, task
}

// sendListened sends a request, passes the key of its listener's job to decide, and returns the request's status.
func (s *testServer) sendListened(method, path, body string, decide func(job string)) int {
	status := make(chan int, 1)
	go func() { status <- s.send(method, path, body).status }()
	decide(s.must("POST", "/jobs/activation", `{"type":"check","timeout":60000,"maxJobsToActivate":1}`).
		text("jobs", 0, "jobKey"))
	return <-status
}

// withResult returns a function that completes a listener's job with the given fields as its result.
func (s *testServer) withResult(fields string) func(job string) {
	return func(job string) {
		s.must("POST", "/jobs/"+job+"/completion", `{"result":{"type":"userTask",`+fields+`}}`)
	}
}

func TestAuditLogRecordsTheOutcomeOfTaskListeners(t *testing.T) {
	s, instance, task := openListenedTask(t)
	path := "/user-tasks/" + task
	variables := "/element-instances/" + s.must("GET", path, "").text("elementInstanceKey") + "/variables"
	allow, deny := s.withResult(`"denied":false`), s.withResult(`"denied":true`)
	cancel := func(string) { s.must("POST", "/process-instances/"+instance+"/cancellation", `{}`) }
	for _, c := range []struct {
		method, path, body string
		decide             func(job string)
		status             int
	}{
		{"PATCH", path, `{"changeset":{"priority":1}}`, deny, 409},
		{"PATCH", path, `{"changeset":{"priority":2},"action":"demote"}`, allow, 204},
		{"POST", path + "/assignment", `{"assignee":"ada"}`, s.withResult(`"corrections":{"assignee":"bo"}`), 204},
		{"PUT", variables, `{"variables":{"size":1}}`, deny, 409},
		{"PUT", variables, `{"variables":{"size":2}}`, allow, 204},
		{"PUT", variables, `{"variables":{"size":3}}`, allow, 204},
		{"POST", path + "/completion", `{}`, cancel, 404},
	} {
		if got := s.sendListened(c.method, c.path, c.body, c.decide); got != c.status {
			t.Fatalf("%s %s %s returned %d, want %d", c.method, c.path, c.body, got, c.status)
		}
	}
	found := s.must("POST", "/audit-logs/search", `{"filter":{"entityType":{"$in":["USER_TASK","VARIABLE"]}},`+
		`"sort":[{"field":"auditLogKey"}]}`)
	var lines []string
	for i := range found.at("items").([]any) {
		e := func(name string) any { return found.at("items", i, name) }
		lines = append(lines, fmt.Sprintf("%v %v %v %v %v", e("operationType"), e("entityType"), e("relatedEntityKey"),
			e("entityDescription"), e("result")))
	}
	const want = `UPDATE USER_TASK <nil> update SUCCESS
UPDATE USER_TASK <nil> INVALID_STATE FAIL
UPDATE USER_TASK <nil> demote SUCCESS
ASSIGN USER_TASK bo assign SUCCESS
CREATE VARIABLE <nil> INVALID_STATE FAIL
CREATE VARIABLE <nil> size SUCCESS
UPDATE VARIABLE <nil> size SUCCESS
COMPLETE USER_TASK <nil> NOT_FOUND FAIL`
	if got := strings.Join(lines, "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestOnlyAnEmptyStringClearsADate(t *testing.T) {
	s, _, task := openListenedTask(t)
	path := "/user-tasks/" + task
	s.runScript(`PATCH ` + path + ` {"changeset":{"dueDate":"0001-01-01T00:00:00Z"}} -> 400 omit the field`)
	s.sendListened("PATCH", path, `{"action":"a"}`, s.withResult(`"corrections":{"dueDate":null,"priority":1}`))
	s.runScript(`GET ` + path + `  -> 200 "dueDate":"2031-01-01T00:00:00.000Z"`)
	s.sendListened("PATCH", path, `{"action":"b"}`, s.withResult(`"corrections":{"dueDate":""}`))
	s.runScript(`GET ` + path + `  -> 200 "dueDate":null`)
}

func TestExtremeDatesCanBeRead(t *testing.T) {
	s, _, task := openListenedTask(t)
	path := "/user-tasks/" + task
	for sent, read := range map[string]string{
		"0000-01-01T00:00:00+14:00": "0000-01-01T00:00:00.000Z",
		"1970-01-01T00:00:00Z":      "1970-01-01T00:00:00.001Z",
		"9999-12-31T23:00:00-12:00": "9999-12-31T23:59:59.999Z",
	} {
		s.sendListened("PATCH", path, `{"changeset":{"dueDate":"`+sent+`"}}`, s.withResult(`"corrections":{}`))
		s.runScript(`GET ` + path + `  -> 200 "dueDate":"` + read + `"`)
	}
}
