package rest

import (
	"strings"
	"testing"
)

// listenedTask returns the user task u with listeners of the job type "listen" for the given events.
func listenedTask(events ...string) string {
	xml := `<userTask id="u"><extensionElements><zeebe:userTask/><zeebe:taskListeners>`
	for _, event := range events {
		xml += `<zeebe:taskListener eventType="` + event + `" type="listen"/>`
	}
	return xml + `</zeebe:taskListeners></extensionElements></userTask>`
}

func TestUserTaskCommandsWaitForListenersAndPassTheirAction(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("u"), listenedTask("assigning", "updating", "completing"))
	for _, c := range []struct{ request, event, task string }{
		{`PATCH /user-tasks/<task> {"changeset":{"priority":7,"candidateUsers":["bo"]},"action":null}`, "UPDATING",
			`"action":"update","priority":7,"candidateUsers":["bo"],"changedAttributes":["candidateUsersList","priority"]`},
		{`PATCH /user-tasks/<task> {"action":"look"}`, "UPDATING", `"action":"look","priority":50,"changedAttributes":[]`},
		{`POST /user-tasks/<task>/assignment {"assignee":"ada"}`, "ASSIGNING", `"action":"assign","assignee":"ada"`},
		{`POST /user-tasks/<task>/assignment {"assignee":"ada","action":"give"}`, "ASSIGNING", `"action":"give"`},
		{`DELETE /user-tasks/<task>/assignee `, "ASSIGNING", `"action":"unassign","assignee":null`},
		{`POST /user-tasks/<task>/completion {}`, "COMPLETING", `"action":"complete"`},
		{`POST /user-tasks/<task>/completion {"action":"approve"}`, "COMPLETING", `"action":"approve"`},
		{`PUT /element-instances/<element>/variables {"variables":{"x":1}}`, "UPDATING", `"changedAttributes":["variables"]`},
	} {
		s.run(`start p {} -> i
			search user-tasks {"processInstanceKey":"<i>"} -> [{"userTaskKey":"@task","elementInstanceKey":"@element"}]`)
		request, response := strings.SplitN(expandKeys(t, c.request, s.keys), " ", 3), make(chan testResponse, 1)
		go func() { response <- s.send(request[0], request[1], request[2]) }()
		s.run(`POST /jobs/activation {"type":"listen","timeout":1000,"maxJobsToActivate":1} -> 200 {"jobs":[{"jobKey":"@j",\
			"kind":"TASK_LISTENER","listenerEventType":"` + c.event + `","userTask":{"userTaskKey":"<task>",` + c.task + `}}]}`)
		if len(response) > 0 {
			t.Errorf("%s did not wait for its listener", c.request)
		}
		s.run(`POST /jobs/<j>/completion {} -> 204`)
		s.expect(<-response, 204)
	}
}

func TestUserTaskChangesetAndCorrections(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("u"), listenedTask("creating", "creating", "creating"))
	s.run(strings.NewReplacer("CORRECT ", `POST /jobs/<j>/completion {"result":{"denied":null,"corrections":`,
		"VALUES", `"dueDate":"2031-01-01T00:00:00.000Z","followUpDate":"2032-01-01T00:00:00.000Z","candidateUsers":["bo"],`+
			`"candidateGroups":["g"],"priority":7`,
		"NULLS", `"dueDate":null,"followUpDate":null,"candidateUsers":null,"candidateGroups":null,"priority":null`,
		"EMPTY", `"dueDate":"","followUpDate":"","candidateUsers":[],"candidateGroups":[]`,
		"CLEARED", `"dueDate":null,"followUpDate":null,"candidateUsers":[],"candidateGroups":[],"priority":7`,
		"NEXT ", `POST /jobs/activation {"type":"listen","timeout":1000,"maxJobsToActivate":1} -> 200 {"jobs":[{"jobKey":"@j",`,
	).Replace(`
		start p {} -> i
		activate listen -> j
		CORRECT {"priority":101}}} -> 400 priority
		CORRECT {"assignee":"ada",VALUES,"name":"ignored"}}} -> 204
		activate listen -> j
		CORRECT {"assignee":null,NULLS}}} -> 204
		NEXT "userTask":{"assignee":"ada","dueDate":"~2031","followUpDate":"~2032","candidateUsers":["bo"],\
			"candidateGroups":["g"],"priority":7,"formKey":null}}]}
		CORRECT {"assignee":"",EMPTY}}} -> 204
		search user-tasks {} -> [{"userTaskKey":"@task","assignee":null,CLEARED}]
		PATCH /user-tasks/<task> {"changeset":{VALUES,"assignee":"ignored"}} -> 204
		PATCH /user-tasks/<task> {"changeset":{NULLS},"action":"look"} -> 204
		GET /user-tasks/<task> -> 200 {"assignee":null,VALUES}
		PATCH /user-tasks/<task> {"changeset":{EMPTY}} -> 204
		GET /user-tasks/<task> -> 200 {CLEARED}
		POST /user-tasks/<task>/assignment {"assignee":"ada"} -> 204
		POST /user-tasks/<task>/assignment {"assignee":"bo","allowOverride":null} -> 204
		POST /user-tasks/<task>/assignment {"assignee":"bo","allowOverride":false} -> 204`))
}

func TestSecondCancellationSkipsCancelingListeners(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("u"), listenedTask("canceling"))
	s.run(`
		start p {} -> i
		POST /process-instances/<i>/cancellation {} -> 204
		search user-tasks {} -> [{"state":"CANCELING"}]
		POST /process-instances/<i>/cancellation {} -> 204
		GET /process-instances/<i> -> 200 {"state":"TERMINATED"}`)
}
