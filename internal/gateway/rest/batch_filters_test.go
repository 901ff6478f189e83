package rest

import (
	"strings"
	"testing"
)

func TestBatchOperationsRejectContradictingFilters(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("a"), jobTask("a"))
	const moves = `[{"sourceElementId":"a","targetElementId":"a"}]`
	for operation, c := range map[string]struct{ state, other, plan string }{
		"suspension":          {"ACTIVE", "SUSPENDED", ""},
		"resumption":          {"SUSPENDED", "ACTIVE", ""},
		"incident-resolution": {"ACTIVE", "COMPLETED", ""},
		"modification":        {"ACTIVE", "TERMINATED", `,"moveInstructions":` + moves},
		"migration": {"ACTIVE", "SUSPENDED",
			`,"migrationPlan":{"targetProcessDefinitionKey":"<p-definition>","mappingInstructions":` + moves + `}`},
	} {
		s.run(strings.NewReplacer("BATCH ", "POST /process-instances/"+operation+` {"filter":{"state":`,
			" ->", "}"+c.plan+"} ->", "STATE", c.state, "OTHER", c.other).Replace(`
			BATCH "OTHER" -> 400 filter.state
			BATCH {"$neq":"STATE"} -> 400 filter.state
			BATCH {"$exists":false} -> 400 filter.state
			BATCH {"$like":"OTHER*"} -> 400 filter.state
			BATCH {"$like":"STATE*"} -> 200
			BATCH {"$neq":"OTHER"} -> 200
			BATCH {"$in":["STATE","OTHER"]} -> 200`))
	}
	s.run(strings.ReplaceAll(`
		CANCEL {"processDefinitionId":"p","parentProcessInstanceKey":"1"}} -> 400 filter.parentProcessInstanceKey
		CANCEL {"parentProcessInstanceKey":{"$exists":true}}} -> 400 filter.parentProcessInstanceKey
		CANCEL {"parentProcessInstanceKey":{"$exists":false}}} -> 200
		CANCEL {"parentProcessInstanceKey":{"$neq":"1"}}} -> 200
		POST /process-instances/deletion {"filter":{"state":"ACTIVE"}} -> 400 filter.state
		CANCEL {"state":"COMPLETED"}} -> 400 found COMPLETED
		CANCEL {"state":{"$in":["ACTIVE","TERMINATED"]}}} -> 400 found TERMINATED`,
		"CANCEL ", `POST /process-instances/cancellation {"filter":`))
}

func TestBatchOperationsSelectApplicableInstances(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("q", startChain("each"), `<subProcess id="each">`, twoIterations, startChain("a", "b"), jobTask("a"),
		jobTask("b"), `</subProcess>`)
	s.deployModel("p", startChain("call"), callOf("q"))
	s.deployModel("r", startChain("call"), callOf("q"))
	s.run(strings.NewReplacer("BATCH ", "POST /process-instances/", "CREATED ", `200 {"batchOperationKey":"@b","batchOperationType":`,
		"ITEMS", `search batch-operation-items {"batchOperationKey":"<b>","state":"COMPLETED"}`).Replace(`
		start p {} -> first
		start p {} -> second
		start p {} -> ended
		POST /process-instances/<ended>/cancellation {} -> 204
		search process-instances {"processDefinitionId":"q","state":"ACTIVE"} -> \
			[{"processInstanceKey":"@child"},{"processInstanceKey":"@sibling"}]
		BATCH suspension {"filter":{"parentProcessInstanceKey":"<second>"}} -> CREATED "SUSPEND_PROCESS_INSTANCE"}
		search process-instances {"state":"SUSPENDED"} -> [{"processInstanceKey":"<sibling>"}]
		BATCH modification {"filter":{"processDefinitionId":"q"},\
			"moveInstructions":[{"sourceElementId":"a","targetElementId":"b"}]} -> CREATED "MODIFY_PROCESS_INSTANCE"}
		GET /batch-operations/<b> -> 200 {"operationsTotalCount":1}
		active <child> -> b b each each each
		activate b -> j
		POST /jobs/<j>/failure {"retries":0} -> 204
		BATCH incident-resolution {"filter":{"processDefinitionId":"q"}} -> CREATED "RESOLVE_INCIDENT"}
		ITEMS -> [{"processInstanceKey":"<child>"}]
		search jobs {"jobKey":"<j>"} -> [{"retries":1}]
		POST /process-instances/<second>/suspension {} -> 204
		BATCH migration {"filter":{"processDefinitionId":"p"},"migrationPlan":{"targetProcessDefinitionKey":"<r-definition>",\
			"mappingInstructions":[{"sourceElementId":"call","targetElementId":"call"}]}} -> CREATED "MIGRATE_PROCESS_INSTANCE"}
		GET /batch-operations/<b> -> 200 {"operationsTotalCount":1}
		search process-instances {"processDefinitionId":"r"} -> [{"processInstanceKey":"<first>"}]
		BATCH resumption {"filter":{"processDefinitionId":"q"}} -> CREATED "RESUME_PROCESS_INSTANCE"}
		search process-instances {"state":"SUSPENDED"} -> [{"processInstanceKey":"<second>"}]
		BATCH cancellation {"filter":{"state":{"$neq":"ACTIVE"}}} -> CREATED "CANCEL_PROCESS_INSTANCE"}
		GET /batch-operations/<b> -> 200 {"operationsTotalCount":1}
		ITEMS -> [{"processInstanceKey":"<second>"}]`))
}
