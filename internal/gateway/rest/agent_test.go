package rest

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

// activateJob activates one job of a type and returns the response.
func (s *testServer) activateJob(kind string) testResponse {
	s.t.Helper()
	got := s.must("POST", "/jobs/activation",
		fmt.Sprintf(`{"type":%q,"timeout":60000,"maxJobsToActivate":1,"requestTimeout":-1}`, kind))
	if got.text("jobs", 0, "jobKey") == "" {
		s.t.Fatalf("there is no job of the type %s: %v", kind, got)
	}
	return got
}

func (s *testServer) complete(job testResponse, body string) testResponse {
	s.t.Helper()
	return s.send("POST", "/jobs/"+job.text("jobs", 0, "jobKey")+"/completion", body)
}

func TestAdHocSubProcessDrivenByWorker(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("agent.bpmn")
	instance := s.start("agent", `{}`)

	job := s.activateJob("decide")
	if kind, tool := job.text("jobs", 0, "kind"), job.text("jobs", 0, "variables", "adHocSubProcessElements", 0,
		"parameters", 0, "name"); kind != "AD_HOC_SUB_PROCESS" || tool != "toolCall.query" {
		t.Errorf("the agent's job is of kind %s and wants %s from its model: %v", kind, tool, job)
	}
	expectProblem(t, s.complete(job, `{"result":{"type":"adHocSubProcess","activateElements":[{"elementId":"dance"}]}}`),
		404, "NOT_FOUND", "'dance'")
	expectProblem(t, s.complete(job, `{"result":{"type":"userTask","denied":true}}`), 400, "INVALID_ARGUMENT",
		"AD_HOC_SUB_PROCESS")
	if got := s.complete(job, `{"result":{"type":"adHocSubProcess","activateElements":[{"elementId":"search",`+
		`"variables":{"toolCall":{"query":"rain"}}},{"elementId":"ask"}]}}`); got.status != 204 {
		t.Fatal(got)
	}
	search := s.activateJob("search")
	if q := search.text("jobs", 0, "variables", "query"); q != "rain" {
		t.Errorf("the tool received the query %q, want rain", q)
	}
	s.complete(search, `{"variables":{"found":"tomorrow"}}`)

	task := s.taskOf(instance)
	done := make(chan testResponse)
	go func() { done <- s.send("POST", "/user-tasks/"+task+"/completion", `{}`) }()
	s.await("/user-tasks/search", fmt.Sprintf(`{"filter":{"userTaskKey":%q,"state":"COMPLETING"}}`, task))
	expectProblem(t, s.send("POST", "/user-tasks/"+task+"/assignment", `{"assignee":"ada"}`), 409, "INVALID_STATE",
		"COMPLETING")
	s.complete(s.activateJob("check"), `{"result":{"type":"userTask","denied":true,"deniedReason":"not yet"}}`)
	expectProblem(t, <-done, 409, "INVALID_STATE", "not yet")

	job = s.activateJob("decide")
	if r := job.text("jobs", 0, "variables", "results", 0); r != "tomorrow" {
		t.Errorf("the agent sees the result %q, want tomorrow: %v", r, job)
	}
	if got := s.complete(job,
		`{"result":{"type":"adHocSubProcess","isCompletionConditionFulfilled":true,"isCancelRemainingInstances":true}}`); got.status != 204 {
		t.Fatal(got)
	}
	if state := s.must("GET", "/process-instances/"+instance, "").text("state"); state != "COMPLETED" {
		t.Errorf("the instance is %s, want COMPLETED", state)
	}
}

func TestJobHeaderListsLinkedResources(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("automation.bpmn")
	s.start("automation", `{}`)
	incident := s.must("POST", "/incidents/search", `{}`)
	if incident.text("items", 0, "errorType") != "RESOURCE_NOT_FOUND" {
		t.Fatalf("without the script there is %v", incident)
	}
	script := s.deploy("robot.rpa").text("deployments", 0, "resource", "resourceKey")
	s.must("POST", "/incidents/"+incident.text("items", 0, "incidentKey")+"/resolution", `{}`)
	want := fmt.Sprintf(`[{"resourceKey":%q,"resourceType":"RPA","linkName":"RPAScript"}]`, script)
	if got := s.activateJob("camunda::RPA-Task").text("jobs", 0, "customHeaders", "linkedResources"); got != want ||
		script == "" {
		t.Errorf("the header is %s, want %s", got, want)
	}
}
