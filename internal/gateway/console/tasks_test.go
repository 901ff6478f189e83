package console_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/readmodel/search"
)

const reviewModel = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d" targetNamespace="t"
  xmlns:z="http://camunda.org/schema/zeebe/1.0"><process id="p" isExecutable="true"><startEvent id="s"/>
  <sequenceFlow id="f" sourceRef="s" targetRef="t"/><userTask id="t"><documentation>Read it.</documentation>
  <extensionElements><z:userTask/><z:assignmentDefinition assignee="=owner" candidateGroups="=groups"/>
  <z:taskSchedule dueDate="=due"/><z:ioMapping><z:input source="=2" target="level"/></z:ioMapping>
  </extensionElements></userTask></process></definitions>`

func TestTaskRoutesCoverTheTasksThatTheCallerMayRead(t *testing.T) {
	h := openProtected(t)
	for _, user := range []string{"outsider", "wes"} {
		h.post("/users", `{"username":"`+user+`","password":"`+password+`"}`, nil)
	}
	h.send("admin", http.MethodPut, "/v2/roles/task-worker/users/wes", "application/json", "", nil)
	const now = 1_700_000_000_000 // November 2023
	h.send("admin", http.MethodPut, "/v2/clock", "application/json", fmt.Sprintf(`{"timestamp":%d}`, now), nil)
	h.upload(reviewModel)
	for _, variables := range []string{
		`"owner":"wes","groups":["a","b"],"due":"2023-01-01T00:00:00Z","level":1,"note":"` + strings.Repeat("x", 600) + `"`,
		`"owner":"ada","groups":[],"due":"2024-01-01T00:00:00Z"`,
		`"owner":"","groups":["a"],"due":null`,
	} {
		h.post("/process-instances", `{"processDefinitionId":"p","variables":{`+variables+`}}`, nil)
	}
	row := func(name string, tasks, unassigned, overdue int64) search.Workload {
		return search.Workload{Name: name, Tasks: tasks, Unassigned: unassigned, Overdue: overdue, OldestAt: now}
	}
	expectStatistics(h, "assignee-workload", `{}`, row("", 1, 1, 0), row("ada", 1, 0, 0), row("wes", 1, 0, 1))
	expectStatistics(h, "group-workload", `{}`, row("a", 2, 1, 1), row("", 1, 0, 0), row("b", 1, 0, 1))
	expectStatistics(h, "group-workload", `{"candidateGroup":"b"}`, row("a", 1, 0, 1), row("b", 1, 0, 1))

	var own, other struct {
		Items []struct{ UserTaskKey, ProcessInstanceKey string }
	}
	h.post("/user-tasks/search", `{"filter":{"assignee":"wes"}}`, &own)
	h.post("/user-tasks/search", `{"filter":{"assignee":"ada"}}`, &other)
	key := own.Items[0].UserTaskKey
	h.post("/process-instances/"+own.Items[0].ProcessInstanceKey+"/suspension", `{}`, nil)
	body := fmt.Sprintf(`{"keys":[%q,%q],"variables":["level","note","missing"]}`, other.Items[0].UserTaskKey, key)
	for user, want := range map[string]string{
		"outsider": `{}`,
		"wes": `{"` + key + `":{"name":"t","processName":"","isSuspended":true,"variables":{"level":"2","note":"\"` +
			strings.Repeat("x", 499) + `…"},"canClaim":true,"canUpdate":false,"canComplete":true,` +
			`"canReadInstance":false,"canReadModel":false}}`,
	} {
		var got json.RawMessage
		if h.send(user, http.MethodPost, "/console/tasks/details", "application/json", body, &got); string(got) != want {
			t.Errorf("details for %s: got %s, want %s", user, got, want)
		}
	}
	var definition struct{ Documentation string }
	h.send("wes", http.MethodPost, "/console/tasks/definition", "application/json", `{"keys":["`+key+`"]}`, &definition)
	if definition.Documentation != "Read it." {
		t.Errorf("got the documentation %q", definition.Documentation)
	}
}
