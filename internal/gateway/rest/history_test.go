package rest

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
)

func TestErrorMessageFilterMatchesAPhrase(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	definition := s.deploy("agent.bpmn").text("deployments", 0, "processDefinition", "processDefinitionKey")
	for _, message := range []string{"card refused, request 1", "the card refused it", "no such account"} {
		s.start("agent", `{}`)
		s.runScript(fmt.Sprintf(`POST /jobs/%s/failure {"retries":0,"errorMessage":%q} -> 204`,
			s.activateJob("decide").text("jobs", 0, "jobKey"), message))
	}
	s.runScript(`
		POST /process-instances/search {"filter":{"errorMessage":"card refused"}} -> 200 "totalItems":2
		POST /process-instances/search {"filter":{"errorMessage":{"$in":["such","request"]}}} -> 200 "totalItems":2
		POST /process-instances/search {"filter":{"errorMessage":{"$neq":"card refused"}}} -> 200 "totalItems":1
		POST /process-instances/search {"filter":{"errorMessage":"card*"}} -> 200 "totalItems":0
		POST /process-instances/search {"filter":{"errorMessage":{"$like":"card*"}}} -> 200 "totalItems":1
		POST /process-instances/search {"filter":{"errorMessage":"Card REFUSED"}} -> 200 "totalItems":2
		POST /incidents/search {"filter":{"errorMessage":"Card REFUSED"}} -> 200 "totalItems":2
		POST /incidents/search {"filter":{"errorMessage":{"$notIn":["CARD refused","timed out"]}}} -> 200 "totalItems":1
		POST /incidents/search {"filter":{"errorMessage":{"$like":"*card ref*it"}}} -> 200 "totalItems":1
		POST /jobs/search {"filter":{"errorMessage":"card refused"}} -> 200 "totalItems":0`)
	const filter = `{"filter":{"errorMessage":"card refused"}}`
	s.runScript("POST /process-definitions/" + definition + "/statistics/element-instances " + filter +
		` -> 200 "incidents":2`)
	expectCounts(t, s.awaitBatchOperation(s.must("POST", "/process-instances/cancellation", filter)), 2, 2, 0)
}

func TestBatchItemsAreAudited(t *testing.T) {
	s := openProtected(t).as("ada")
	s.deploy("agent.bpmn", "plain.bpmn")
	target := s.deploy("listened.bpmn").text("deployments", 0, "processDefinition", "processDefinitionKey")
	agent, plain := s.start("agent", `{}`), s.start("plain", `{}`)
	expect := func(created testResponse, instance, entity, operation string, entries int) {
		t.Helper()
		batch := s.awaitBatchOperation(created)
		s.runScript(fmt.Sprintf(`POST /audit-logs/search {"filter":{"processInstanceKey":%q,"entityType":%q,`+
			`"operationType":%q,"actorId":"ada","tenantId":"<default>"}} -> 200 %s`, instance, entity, operation,
			[]string{`"totalItems":0`, fmt.Sprintf(`"batchOperationKey":%q`, batch.text("batchOperationKey"))}[entries]))
	}
	run := func(operation, instance, plan string) testResponse {
		body := fmt.Sprintf(`{"filter":{"processInstanceKey":%q}%s}`, instance, plan)
		return s.must("POST", "/process-instances/"+operation, body)
	}
	failJob := func() string {
		job := s.activateJob("decide").text("jobs", 0, "jobKey")
		s.runScript("POST /jobs/" + job + `/failure {"retries":0} -> 204`)
		return job
	}
	failJob()
	expect(run("incident-resolution", agent, ""), agent, "INCIDENT", "RESOLVE", 1)
	s.runScript("PATCH /jobs/" + failJob() + ` {"changeset":{"retries":1}} -> 204`)
	expect(s.must("POST", "/process-instances/"+agent+"/incident-resolution", ""), agent, "INCIDENT", "RESOLVE", 1)

	const entity, move = "PROCESS_INSTANCE", `,"moveInstructions":[{"sourceElementId":"task","targetElementId":%q}]`
	expect(run("modification", plain, fmt.Sprintf(move, "unknown")), plain, entity, "MODIFY", 0)
	expect(run("modification", plain, fmt.Sprintf(move, "task")), plain, entity, "MODIFY", 1)
	expect(run("migration", plain, `,"migrationPlan":{"targetProcessDefinitionKey":"`+target+
		`","mappingInstructions":[{"sourceElementId":"task","targetElementId":"task"}]}`), plain, entity, "MIGRATE", 1)
	expect(run("cancellation", agent, ""), agent, entity, "CANCEL", 1)
	expect(run("deletion", agent, ""), agent, entity, "DELETE", 1)
}

func TestDeleteHistoryDeletesTheDefinition(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 3}, APIOptions{})
	deleteHistory := func(key string) {
		s.awaitBatchOperation(testResponse{200,
			s.must("POST", "/resources/"+key+"/deletion", `{"deleteHistory":true}`).at("batchOperation")})
	}
	for _, instance := range []string{"none", "ended"} {
		definition := s.deploy("plain.bpmn").text("deployments", 0, "processDefinition", "processDefinitionKey")
		path := "POST /process-instances/"
		if instance != "none" {
			path += s.start("plain", `{}`)
		}
		if instance == "ended" {
			s.runScript(path + "/cancellation {} -> 204")
		}
		deleteHistory(definition)
		s.runScript("GET /process-definitions/" + definition + "/xml -> 404")
		s.runScript(`POST /process-definitions/search {} -> 200 "totalItems":0`)
	}

	s.deploy("rating.dmn")
	evaluated := s.must("POST", "/decision-definitions/evaluation", `{"decisionDefinitionId":"rate"}`)
	deleteHistory(evaluated.text("decisionRequirementsKey"))
	s.runScript(`POST /decision-instances/search {} -> 200 "totalItems":0
		POST /audit-logs/search {"filter":{"entityType":"DECISION","operationType":"DELETE"}} -> 200 "rate"
		GET /decision-definitions/` + evaluated.text("decisionDefinitionKey") + `/xml -> 404
		GET /decision-requirements/` + evaluated.text("decisionRequirementsKey") + "/xml -> 404")
}

func TestDeleteHistoryChecksPermissionsFirstAndWorksAfterDeletion(t *testing.T) {
	s := openProtected(t)
	admin, user, owner := s.as("ada"), s.as("bo"), identity.Ref{Type: identity.TypeUser, ID: "bo"}
	admin.runScript(`POST /users {"username":"bo","password":"secret"} -> 201`)
	s.grant(owner, "RESOURCE", "*", "DELETE_PROCESS", "DELETE_DRD") // but no permission to read the definitions
	process := admin.deploy("plain.bpmn").text("deployments", 0, "processDefinition", "processDefinitionKey")
	admin.runScript("POST /process-instances/" + admin.start("plain", `{}`) + "/cancellation {} -> 204")
	admin.deploy("rating.dmn")
	evaluated := admin.must("POST", "/decision-definitions/evaluation", `{"decisionDefinitionId":"rate"}`)

	for kind, key := range map[string]string{"PROCESS": process, "DECISION": evaluated.text("decisionRequirementsKey")} {
		path := "/resources/" + key + "/deletion"
		for _, missing := range []struct{ resource, permission string }{
			{"BATCH", "CREATE_BATCH_OPERATION_DELETE_" + kind + "_INSTANCE"},
			{kind + "_DEFINITION", "READ_" + kind + "_INSTANCE"},
			{kind + "_DEFINITION", "DELETE_" + kind + "_INSTANCE"},
		} {
			user.runScript("POST " + path + ` {"deleteHistory":true} -> 403 ` + missing.permission)
			s.grant(owner, identity.Resource(missing.resource), "*", identity.Permission(missing.permission))
		}
		// The rejected requests deleted nothing, and the history can be deleted separately.
		user.runScript("POST " + path + " {} -> 200")
		deleted := user.must("POST", path, `{"deleteHistory":true}`)
		admin.awaitBatchOperation(testResponse{200, deleted.at("batchOperation")})
		user.runScript("POST " + path + ` {"deleteHistory":true} -> 404`)
	}
	admin.runScript(`POST /process-instances/search {} -> 200 "totalItems":0
		POST /decision-instances/search {} -> 200 "totalItems":0`)
}
