package rest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

func TestGlobalTaskListeners(t *testing.T) {
	open(t, cluster.Options{Partitions: 3}, APIOptions{}).runScript(`
		POST /global-task-listeners {"id":"audit","type":"note","eventTypes":["completing","assigning"]} -> 201 "priority":50,"retries":3,"source":"API"
		POST /global-task-listeners {"id":"audit","type":"note","eventTypes":["completing"]} -> 409 already exists
		POST /global-task-listeners {"id":"first","type":"greet","eventTypes":["all","creating"],"priority":100,"retries":1,"afterNonGlobal":true} -> 201 "eventTypes":["all"]
		POST /global-task-listeners {"id":"x","type":"note","eventTypes":["sleeping"]} -> 400 eventTypes
		POST /global-task-listeners {"id":" ","type":"","eventTypes":[],"retries":0,"priority":101} -> 400
		GET /global-task-listeners/audit -> 200 "eventTypes":["completing","assigning"]
		GET /global-task-listeners/unknown -> 404 unknown
		POST /global-task-listeners/search {"sort":[{"field":"priority","order":"DESC"}]} -> 200 "totalItems":2
		POST /global-task-listeners/search {"filter":{"eventTypes":["assigning"]}} -> 200 "id":"audit"
		POST /global-task-listeners/search {"filter":{"priority":{"$gt":9}, "afterNonGlobal":true}} -> 200 "id":"first"
		POST /global-task-listeners/search {"filter":{"retries":7}} -> 200 "items":[]
		PUT /global-task-listeners/audit {"type":"write","eventTypes":["creating"]} -> 200 "type":"write"
		PUT /global-task-listeners/unknown {"type":"write","eventTypes":["creating"]} -> 404
		DELETE /global-task-listeners/first -> 204
		DELETE /global-task-listeners/first -> 404`)
}

// TestGlobalTaskListenerOrder checks the order by priority around model listeners. A running transition keeps the
// listeners it started with.
func TestGlobalTaskListenerOrder(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 2}, APIOptions{})
	s.deploy("listened.bpmn")
	for _, l := range []struct {
		id       string
		priority int
		after    bool
	}{{"low", 1, false}, {"high", 99, false}, {"last", 99, true}} {
		s.must("POST", "/global-task-listeners", fmt.Sprintf(
			`{"id":%q,"type":%[1]q,"eventTypes":["creating"],"priority":%d,"afterNonGlobal":%t}`, l.id, l.priority, l.after))
	}
	instance := s.start("listened", `{}`)
	s.must("DELETE", "/global-task-listeners/last", "")
	for _, listener := range []string{"high", "low", "model", "last"} {
		job := s.activateJob(listener)
		if job.text("jobs", 0, "kind") != "TASK_LISTENER" || job.text("jobs", 0, "listenerEventType") != "CREATING" {
			t.Errorf("the job of '%s' is %v", listener, job)
		}
		s.complete(job, `{}`)
	}
	task := s.taskOf(instance)
	if got := s.must("GET", "/user-tasks/"+task, "").text("state"); got != "CREATED" {
		t.Errorf("after its listeners the task is %s", got)
	}
}

// API 8.9 allowed any listener id, so ids outside the pattern of 8.10 may exist.
func TestGlobalListenerIDsAreUnrestricted(t *testing.T) {
	open(t, cluster.Options{}, APIOptions{}).runScript(`
		POST /global-task-listeners {"id":"audit:a b","type":"note","eventTypes":["creating"]} -> 201
		PUT /global-task-listeners/audit:a%20b {"type":"other","eventTypes":["creating"]} -> 200
		GET /global-task-listeners/audit:a%20b -> 200 "type":"other"
		DELETE /global-task-listeners/audit:a%20b -> 204`)
}

func TestGlobalListenerEventsAndRetries(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("plain.bpmn")
	s.must("POST", "/global-task-listeners", `{"id":"all","type":"all","eventTypes":["all"],"priority":1,"retries":7}`)
	events := []string{"creating", "assigning", "updating", "completing", "canceling"}
	for _, event := range events {
		s.must("POST", "/global-task-listeners", fmt.Sprintf(`{"id":%q,"type":%[1]q,"eventTypes":[%[1]q]}`, event))
	}
	run := func(event string) {
		for i, listener := range []string{event, "all"} {
			job := s.must("POST", "/jobs/activation",
				`{"type":"`+listener+`","timeout":60000,"maxJobsToActivate":1,"requestTimeout":60000}`)
			s.expect(job, 200, `"listenerEventType":"`+strings.ToUpper(event), fmt.Sprintf(`"retries":%d`, []int{3, 7}[i]))
			s.complete(job, `{}`)
		}
	}
	// during runs the listeners of an event while the request that waits for them is pending.
	during := func(event, method, path, body string) {
		done := make(chan testResponse)
		go func() { done <- s.send(method, path, body) }()
		run(event)
		s.expect(<-done, 204)
	}
	instance := s.start("plain", `{}`)
	run("creating")
	task := "/user-tasks/" + s.taskOf(instance)
	during("assigning", "POST", task+"/assignment", `{"assignee":"bo"}`)
	during("updating", "PATCH", task, `{"changeset":{"priority":1}}`)
	during("completing", "POST", task+"/completion", `{}`)
	instance = s.start("plain", `{}`)
	run("creating")
	during("canceling", "POST", "/process-instances/"+instance+"/cancellation", `{}`)
}
