package rest

import (
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/cluster"
)

func TestCreationSelectsTheDefinition(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("a"), jobTask("a"))
	s.keys["first"] = s.keys["p-definition"]
	s.deployModel("p", startChain("b"), jobTask("b"))
	s.deployModel("q", `<startEvent id="go"><messageEventDefinition messageRef="n"/></startEvent>`)
	s.run(`
		POST /process-instances {"processDefinitionId":"p","variables":{"x":1},"tags":["a:1"],"businessId":"B"} -> 200 \
			{"processDefinitionId":"p","processDefinitionVersion":2,"processDefinitionKey":"<p-definition>",\
			"tenantId":"<default>","tags":["a:1"],"businessId":"B","variables":{},"processInstanceKey":"@i"}
		variables <i> -> x=1
		active <i> -> b
		POST /process-instances {"processDefinitionId":"p","processDefinitionVersion":-1} -> 200 \
			{"processDefinitionVersion":2,"businessId":null,"tags":[]}
		POST /process-instances {"processDefinitionId":"p","processDefinitionVersion":1} -> 200 {"processDefinitionVersion":1}
		POST /process-instances {"processDefinitionKey":"<first>","processDefinitionVersion":2} -> 200 \
			{"processDefinitionVersion":1}
		POST /process-instances {"processDefinitionId":"p","processDefinitionVersion":3} -> 404
		POST /process-instances {"processDefinitionId":"p","processDefinitionKey":"<first>"} -> 400 exactly one
		POST /process-instances {"processDefinitionId":"q"} -> 409 no none start event
		POST /process-instances {"processDefinitionId":"p","tags":["1a"]} -> 400 tags
		POST /process-instances {"processDefinitionId":"p","tags":["a b"]} -> 400 tags
		POST /process-instances {"processDefinitionId":"p","tags":["` + strings.Repeat("a", 101) + `"]} -> 400 tags
		POST /process-instances {"processDefinitionId":"p","businessId":""} -> 400 businessId
		POST /resources/<p-definition>/deletion {} -> 200
		POST /process-instances {"processDefinitionId":"p"} -> 200 {"processDefinitionVersion":1}
		POST /resources/<first>/deletion {} -> 200
		POST /process-instances {"processDefinitionId":"p"} -> 404`)
}

func TestCreationInstructions(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("a", "b"), jobTask("a"), jobTask("b"), flowChain("caught", "b"),
		`<boundaryEvent id="caught" attachedToRef="a"><errorEventDefinition errorRef="e"/></boundaryEvent>`)
	s.run(strings.ReplaceAll(`
		CREATE "startInstructions":[{"elementId":"b"},{"elementId":"b"}]} -> 200 {"processInstanceKey":"@i"}
		active <i> -> b b
		CREATE "runtimeInstructions":[{"type":"TERMINATE_PROCESS_INSTANCE","afterElementId":"a"}]} -> 200 \
			{"processInstanceKey":"@i"}
		activate a -> j
		POST /jobs/<j>/completion {} -> 204
		GET /process-instances/<i> -> 200 {"state":"TERMINATED"}
		CREATE "runtimeInstructions":[{"afterElementId":"a"}]} -> 200 {"processInstanceKey":"@i"}
		activate a -> j
		POST /jobs/<j>/error {"errorCode":"e"} -> 204
		GET /process-instances/<i> -> 200 {"state":"TERMINATED"}
		CREATE "runtimeInstructions":[{"type":"PAUSE","afterElementId":"a"}]} -> 400 type`,
		"CREATE ", `POST /process-instances {"processDefinitionId":"p",`))
}

func TestCreationAwaitsCompletion(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("quick", startChain("end"), `<endEvent id="end"/>`)
	s.deployModel("p", startChain("a"), jobTask("a"))
	const quick = `POST /process-instances {"processDefinitionId":"quick","awaitCompletion":true,"variables":{"x":1,"y":2}`
	s.run(quick + `,"fetchVariables":[]} -> 200 "variables":{"x":1,"y":2}
		` + quick + `,"fetchVariables":["y"]} -> 200 "variables":{"y":2}`)

	// A wrong choice of the timeout makes the first request wait for an hour.
	const slow = `{"processDefinitionId":"p","awaitCompletion":true`
	for body, server := range map[string]*testServer{
		slow + `,"requestTimeout":500}`: s.withOptions(APIOptions{RequestTimeout: time.Hour}),
		slow + `,"requestTimeout":0}`:   s.withOptions(APIOptions{RequestTimeout: 500 * time.Millisecond}),
	} {
		s.expect(server.send("POST", "/process-instances", body), 504)
		s.run(`POST /jobs/activation {"type":"a","timeout":1000,"maxJobsToActivate":1} -> 200 \
				{"jobs":[{"jobKey":"@j","processInstanceKey":"@i"}]}
			POST /jobs/<j>/completion {} -> 204
			GET /process-instances/<i> -> 200 {"state":"COMPLETED"}`)
	}

	awaited := make(chan testResponse, 1)
	go func() { awaited <- s.send("POST", "/process-instances", slow+`,"requestTimeout":600000}`) }()
	s.changeInstance(s.await("/process-instances/search", `{"filter":{"state":"ACTIVE"}}`).
		text("items", 0, "processInstanceKey"), "cancellation")
	s.expect(<-awaited, 409, "terminated")
}

func TestOperationReferenceMustBePositive(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("a"), jobTask("a"))
	s.run(`
		POST /process-instances {"processDefinitionId":"p","operationReference":0} -> 400 operationReference
		POST /process-instances {"processDefinitionId":"p","operationReference":7} -> 200 {"processInstanceKey":"@i"}
		POST /process-instances/<i>/cancellation {"operationReference":-1} -> 400 operationReference
		POST /process-instances/<i>/cancellation {"operationReference":8} -> 204`)
}

func TestCancellationAndDeletionOfInstances(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("q", startChain("a"), jobTask("a"))
	s.deployModel("p", startChain("call"), callOf("q"))
	s.run(`
		start p {} -> i
		search process-instances {"processDefinitionId":"q"} -> [{"processInstanceKey":"@child"}]
		POST /process-instances/<child>/cancellation {} -> 409 root process instance <i>
		POST /process-instances/<i>/deletion {} -> 409
		POST /process-instances/deletion {"filter":{"processDefinitionId":"p"}} -> 200 {"batchOperationKey":"@b"}
		GET /batch-operations/<b> -> 200 {"operationsTotalCount":0}
		POST /process-instances/<i>/cancellation {} -> 204
		search process-instances {} -> [{"state":"TERMINATED"},{"state":"TERMINATED"}]
		POST /process-instances/<i>/cancellation {} -> 404
		POST /process-instances/<i>/deletion {} -> 204
		GET /process-instances/<i> -> 404
		POST /process-instances/<i>/deletion {} -> 404`)
}

func TestSetVariablesInScopes(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("a"), jobTask("a"))
	s.run(`
		start p {"foo":2} -> i
		activate a -> j
		PUT /element-instances/<j-element>/variables {"variables":{"bar":1},"local":true} -> 204
		PUT /element-instances/<j-element>/variables {"variables":{"foo":5,"new":0}} -> 204
		variables <i> -> foo=5 new=0
		variables <j-element> -> bar=1
		PUT /element-instances/<j-element>/variables {"variables":{"foo":6},"local":true} -> 204
		PUT /element-instances/<i>/variables {"variables":{"new":null}} -> 204
		variables <i> -> foo=5 new=null
		variables <j-element> -> bar=1 foo=6`)
}

func TestModificationInstructions(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("a", "sub", "each"), jobTask("a"), jobTask("each", twoIterations),
		`<subProcess id="sub">`, startChain("b"), jobTask("b"), `</subProcess>`)
	s.run(strings.ReplaceAll(`
		start p {} -> i
		MODIFY {"activateInstructions":[{"elementId":"b","ancestorElementInstanceKey":"-1","variableInstructions":[\
			{"variables":{"x":1}},{"variables":{"y":2},"scopeId":"sub"},{"variables":{"z":3},"scopeId":"b"}]}]} -> 204
		search element-instances {"elementId":"sub"} -> [{"elementInstanceKey":"@sub"}]
		activate b -> j
		variables <i> -> x=1
		variables <sub> -> y=2
		variables <j-element> -> z=3
		MODIFY {"activateInstructions":[{"elementId":"b","ancestorElementInstanceKey":"-1"}]} -> 204
		active <i> -> a b b sub
		MODIFY {"activateInstructions":[{"elementId":"sub"}]} -> 204
		MODIFY {"activateInstructions":[{"elementId":"b"}]} -> 400 several instances
		MODIFY {"activateInstructions":[{"elementId":"b","ancestorElementInstanceKey":"<sub>"}]} -> 204
		search element-instances {"elementInstanceScopeKey":"<sub>"} -> [{},{},{}]
		MODIFY {"terminateInstructions":[{"elementInstanceKey":"<j-element>"}]} -> 204
		active <i> -> a b b b sub sub
		MODIFY {"terminateInstructions":[{"elementId":"b"}]} -> 204
		active <i> -> a
		MODIFY {"terminateInstructions":[{"elementId":"a"},{"elementId":"none"}]} -> 400 'none'
		MODIFY {"activateInstructions":[{"elementId":"b","ancestorElementInstanceKey":"<sub>"}]} -> 400 not an active
		MODIFY {"activateInstructions":[{"elementId":"b","variableInstructions":[{"variables":{},"scopeId":"a"}]}]} -> 400 'a'
		MODIFY {"moveInstructions":[{"sourceElementInstruction":{"sourceType":"byId","sourceElementId":"a"},\
			"targetElementId":"each","variableInstructions":[{"variables":{"x":4}}]}]} -> 204
		variables <i> -> x=4
		active <i> -> each each each
		# A multi-instance activity is moved once, not once per iteration.
		MODIFY {"moveInstructions":[{"sourceElementInstruction":{"sourceType":"byId","sourceElementId":"each"},\
			"targetElementId":"a"}]} -> 204
		active <i> -> a
		POST /process-instances/<i>/cancellation {} -> 204
		MODIFY {"activateInstructions":[{"elementId":"a"}]} -> 404`, "MODIFY", "POST /process-instances/<i>/modification"))
}

func TestMoveSelectsTheAncestorScope(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("each"), `<subProcess id="each">`, twoIterations, startChain("inner", "pack", "ship"),
		`<subProcess id="inner">`, startChain("pick"), jobTask("pick"), `</subProcess>`, jobTask("pack"), jobTask("ship"),
		`</subProcess>`)
	s.run(strings.NewReplacer(
		"MOVE ", `POST /process-instances/<i>/modification {"moveInstructions":[{"sourceElementInstruction":`,
		"BY_ID ", `{"sourceType":"byId","sourceElementId":`, "BY_KEY ", `{"sourceType":"byKey","sourceElementInstanceKey":`,
		" TO ", `},"targetElementId":`, " IN ", `,"ancestorScopeInstruction":{"ancestorScopeType":`,
		"CHILDREN ", `search element-instances {"state":"ACTIVE","elementInstanceScopeKey":`,
	).Replace(`
		start p {} -> i
		search element-instances {"elementId":"each","type":"SUB_PROCESS"} -> \
			[{"elementInstanceKey":"@first"},{"elementInstanceKey":"@second"}]
		MOVE BY_ID "pick" TO "pack"}]} -> 400 multi-instance
		MOVE BY_ID "pick" TO "pack" IN "direct","ancestorElementInstanceKey":"-1"}}]} -> 400 multi-instance
		MOVE BY_ID "pick" TO "pack" IN "inferred","ancestorElementInstanceKey":"<first>"}}]} -> 400 only with the type direct
		MOVE BY_ID "pick","sourceElementInstanceKey":"<first>" TO "pack"}]} -> 400 found both
		MOVE BY_ID "pick" TO "pack" IN "inferred"}}]} -> 204
		CHILDREN "<first>"} -> [{"elementId":"pack"}]
		CHILDREN "<second>"} -> [{"elementId":"pack"}]
		MOVE BY_ID "pack" TO "ship" IN "sourceParent"}}]} -> 204
		CHILDREN "<first>"} -> [{"elementId":"ship","elementInstanceKey":"@ship"}]
		CHILDREN "<second>"} -> [{"elementId":"ship"}]
		MOVE BY_KEY "<ship>" TO "pack" IN "direct","ancestorElementInstanceKey":"<second>"}}]} -> 204
		CHILDREN "<second>"} -> [{"elementId":"ship"},{"elementId":"pack"}]
		CHILDREN "<first>"} -> []`))
}

func TestMigrationStatuses(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("a"), jobTask("a"))
	s.deployModel("q", startChain("b", "c"), jobTask("b"), `<task id="c"/>`)
	s.run(strings.NewReplacer(
		"MIGRATE ", `POST /process-instances/<i>/migration {"targetProcessDefinitionKey":"<q-definition>","mappingInstructions":`,
		"FROM ", `{"sourceElementId":`, " TO ", `,"targetElementId":`,
	).Replace(`
		start p {} -> i
		MIGRATE [FROM "none" TO "b"}] } -> 400 'none'
		MIGRATE [FROM "a" TO "none"}] } -> 400 'none'
		MIGRATE [FROM "a" TO "b"},FROM "a" TO "c"}] } -> 400 twice
		MIGRATE [FROM "a" TO "c"}] } -> 409 cannot be mapped
		MIGRATE [FROM "before-a" TO "before-b"}] } -> 409 no mapping
		POST /process-instances/<i>/migration {"targetProcessDefinitionKey":"1","mappingInstructions":[FROM "a" TO "b"}]} -> 404
		MIGRATE [FROM "a" TO "b"}] } -> 204
		active <i> -> b
		POST /process-instances/<i>/cancellation {} -> 204
		MIGRATE [FROM "b" TO "b"}] } -> 404`))
}

func TestIncidentsOfAnInstanceAreResolvedWithOneRetry(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("a"), jobTask("a", twoIterations))
	s.run(`
		start p {} -> i
		activate a -> first
		activate a -> second
		POST /jobs/<first>/failure {"retries":0} -> 204
		POST /jobs/<second>/failure {"retries":0} -> 204
		PATCH /jobs/<second> {"changeset":{"retries":4}} -> 204
		POST /process-instances/<i>/incident-resolution -> 200 {"batchOperationKey":"@b","batchOperationType":"RESOLVE_INCIDENT"}
		search batch-operation-items {"batchOperationKey":"<b>"} -> [{"state":"COMPLETED"},{"state":"COMPLETED"}]
		POST /jobs/activation {"type":"a","timeout":1000,"maxJobsToActivate":5} -> 200 {"jobs":[{"retries":1},{"retries":4}]}`)
}

func TestAdHocActivation(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("tools"), `<adHocSubProcess id="tools" cancelRemainingInstances="false">`,
		jobTask("a"), jobTask("b"), `<completionCondition>=done = true</completionCondition></adHocSubProcess>`)
	s.run(strings.ReplaceAll(`
		start p {} -> i
		search element-instances {"elementId":"tools"} -> [{"elementInstanceKey":"@tools"}]
		POST /element-instances/ad-hoc-activities/<i>/activation {"elements":[{"elementId":"a"}]} -> 404
		ACTIVATE {"elements":[{"elementId":"a"},{"elementId":"none"}]} -> 404 'none'
		ACTIVATE {"elements":[]} -> 400 elements
		active <i> -> tools
		ACTIVATE {"elements":[{"elementId":"a","variables":{"x":1}}]} -> 204
		POST /jobs/activation {"type":"a","timeout":1000,"maxJobsToActivate":5} -> 200 {"jobs":[{"variables":{"x":1}}]}
		variables <i> ->
		ACTIVATE {"elements":[{"elementId":"b"}],"cancelRemainingInstances":true} -> 204
		search jobs {} -> [{"type":"a","state":"CANCELED"},{"type":"b","state":"CREATED"}]
		ACTIVATE {"elements":[],"cancelRemainingInstances":true} -> 204
		active <i> -> tools
		ACTIVATE {"elements":[{"elementId":"a"},{"elementId":"b"}]} -> 204
		activate a -> j
		POST /jobs/<j>/completion {"variables":{"done":true}} -> 204
		ACTIVATE {"elements":[{"elementId":"a"}]} -> 409 fulfilled`,
		"ACTIVATE", "POST /element-instances/ad-hoc-activities/<tools>/activation"))
}

// The client of the test server fails the test for a status that the contract does not list.
func TestContractListsConflictsOfSuspendedInstances(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("fork", "a"), `<parallelGateway id="fork"/>`, jobTask("a"),
		flowChain("fork", "tools"), `<adHocSubProcess id="tools"><task id="tool"/></adHocSubProcess>`,
		flowChain("fork", "u"), `<userTask id="u"><extensionElements><zeebe:userTask/></extensionElements></userTask>`)
	s.run(`
		start p {} -> i
		activate a -> j
		POST /jobs/<j>/failure {} -> 204
		search incidents {} -> [{"incidentKey":"@incident"}]
		search element-instances {"elementId":"tools"} -> [{"elementInstanceKey":"@tools"}]
		search element-instances {"elementId":"u"} -> [{"elementInstanceKey":"@u"}]
		POST /process-instances/<i>/suspension {} -> 204
		PUT /element-instances/<u>/variables {"variables":{"x":1}} -> 409 suspended
		POST /element-instances/ad-hoc-activities/<tools>/activation {"elements":[{"elementId":"tool"}]} -> 409 suspended
		POST /process-instances/<i>/modification {"activateInstructions":[{"elementId":"a"}]} -> 409 suspended
		POST /process-instances/<i>/migration {"targetProcessDefinitionKey":"<p-definition>",\
			"mappingInstructions":[{"sourceElementId":"a","targetElementId":"a"}]} -> 409 suspended
		POST /process-instances/<i>/incident-resolution -> 409 suspended
		POST /process-instances/<i>/business-id-assignment {"businessId":"B"} -> 409 suspended
		POST /incidents/<incident>/resolution {} -> 409 suspended
		PATCH /jobs/<j> {"changeset":{"retries":1}} -> 409 suspended
		POST /jobs/<j>/completion {} -> 409 suspended
		POST /jobs/<j>/failure {} -> 409 suspended
		POST /jobs/<j>/error {"errorCode":"e"} -> 409 suspended`)
}

func TestChildInstancesDoNotHoldBusinessIDs(t *testing.T) {
	s := commandScript{open(t, cluster.Options{UniqueBusinessIDs: true}, APIOptions{}), map[string]string{}}
	s.deployModel("q", startChain("a"), jobTask("a"))
	s.deployModel("p", startChain("call"), callOf("q"))
	s.run(`
		POST /process-instances {"processDefinitionId":"p","businessId":"B"} -> 200
		search process-instances {"processDefinitionId":"q"} -> [{"businessId":"B"}]
		POST /process-instances {"processDefinitionId":"q","businessId":"B"} -> 200
		POST /process-instances {"processDefinitionId":"q","businessId":"B"} -> 409`)
}
