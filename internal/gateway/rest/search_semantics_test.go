package rest

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/clustertest"
)

const userTaskActivity = `<userTask id="a"><extensionElements><zeebe:userTask/></extensionElements></userTask>`

func TestRetentionDeletesAllHistory(t *testing.T) {
	options := APIOptions{Tenants: true}
	nodes := []*testServer{openNode(t, cluster.Options{Partitions: 2}, options)}
	if clustertest.UsesDatabase() {
		nodes = openNodes(t, 2, cluster.Options{Partitions: 2}, options)
	}
	h := &randomHistory{testServer: nodes[0], rand: rand.New(rand.NewPCG(1, 0))}
	h.must("POST", "/tenants", `{"tenantId":"red","name":"Red"}`)
	h.run(1)
	h.awaitBatchOperation(h.must("POST", "/process-instances/cancellation", `{"filter":{"tenantId":{"$exists":true}}}`))
	h.waitIdle()
	expire := func(before time.Time, wantEmpty bool) {
		t.Helper()
		for _, node := range nodes {
			if _, err := node.cluster.Store().DeleteExpired(t.Context(), before.UnixMilli()); err != nil {
				t.Fatal(err)
			}
		}
		for _, node := range nodes {
			if _, err := node.cluster.Store().DeleteExpiredStandalone(t.Context(), before.UnixMilli()); err != nil {
				t.Fatal(err)
			}
		}
		for entity, filter := range map[string]string{
			"process-instances": `{}`, "element-instances": `{}`, "variables": `{}`, "jobs": `{}`, "user-tasks": `{}`,
			"incidents": `{}`, "correlated-message-subscriptions": `{}`, "batch-operations": `{}`, "audit-logs": `{}`,
			"batch-operation-items": `{}`, "decision-instances": `{}`,
			"message-subscriptions": `{"messageSubscriptionState":{"$neq":"CREATED"}}`,
		} {
			if left := h.pick(entity, filter); (left.body == nil) != wantEmpty {
				t.Errorf("%s after deleting what ended before %v: %v", entity, before, left)
			}
		}
	}
	h.must("POST", "/process-instances/search", `{}`) // waits for the read model
	expire(noon.Add(-time.Hour), false)
	expire(noon.Add(24*time.Hour), true)
	h.runScript(`POST /message-subscriptions/search {} -> 200 "totalItems":6`) // the start events of the latest versions
}

func TestCalledInstanceOutlivesItsDeletedRoot(t *testing.T) {
	s, keys := openPopulated(t)
	s.runScript(expandKeys(t, `
		POST /process-instances/<parcel>/cancellation {} -> 204
		POST /process-instances/<parcel>/deletion {} -> 204
		GET /process-instances/<picking-instance>/call-hierarchy -> 200 [{"processDefinitionKey":"<picking>"`, keys))
}

func TestFinishedTaskIsFoundByItsOwnDefinitionAfterMigration(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	const activities = userTaskActivity + `
		<sequenceFlow id="g" sourceRef="a" targetRef="b"/>
		<serviceTask id="b"><extensionElements><zeebe:taskDefinition type="work"/></extensionElements></serviceTask>`
	keys := map[string]string{"old": s.deployProcess("old", "", activities), "new": s.deployProcess("new", "", activities)}
	keys["instance"] = s.start("old", `{}`)
	keys["task"] = s.taskOf(keys["instance"])
	s.runScript(expandKeys(t, `
		POST /user-tasks/<task>/completion {} -> 204
		POST /process-instances/<instance>/migration {"targetProcessDefinitionKey":"<new>",\
			"mappingInstructions":[{"sourceElementId":"b","targetElementId":"b"}]} -> 204
		POST /user-tasks/search {"filter":{"processDefinitionKey":"<old>"}} -> 200 "totalItems":1
		POST /user-tasks/search {"filter":{"processDefinitionId":"old"}} -> 200 "totalItems":1
		POST /user-tasks/search {"filter":{"processDefinitionKey":"<new>"}} -> 200 "totalItems":0
		POST /user-tasks/search {"filter":{"processDefinitionId":"new"}} -> 200 "totalItems":0
		POST /process-instances/search {"filter":{"processDefinitionId":"new","elementId":"a"}} -> 200 "totalItems":1
		POST /process-definitions/<old>/statistics/element-instances {} -> 200 "items":[]
		POST /process-definitions/<new>/statistics/element-instances {} -> 200 "completed":1,"elementId":"a"`, keys))
}

func TestElementStatisticsOfAMultiInstanceActivity(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	keys := map[string]string{"p": s.deployProcess("p", "", `<serviceTask id="a">
		<extensionElements><zeebe:taskDefinition type="work"/></extensionElements><multiInstanceLoopCharacteristics>
		<extensionElements><zeebe:loopCharacteristics inputCollection="=items"/></extensionElements>
		</multiInstanceLoopCharacteristics></serviceTask>`)}
	keys["three"], keys["failed"] = s.start("p", `{"items":[1,2,3]}`), s.start("p", `{"items":"no list"}`)
	s.start("p", `{"items":[1,2]}`)
	s.runScript(expandKeys(t, `
		GET /process-instances/<three>/statistics/element-instances \
			-> 200 {"active":3,"canceled":0,"completed":0,"elementId":"a","incidents":0}
		GET /process-instances/<failed>/statistics/element-instances \
			-> 200 {"active":0,"canceled":0,"completed":0,"elementId":"a","incidents":1}
		POST /process-instances/<three>/cancellation {} -> 204
		GET /process-instances/<three>/statistics/element-instances -> 200 {"active":0,"canceled":3,"completed":0,
		POST /process-definitions/<p>/statistics/element-instances {} \
			-> 200 {"active":1,"canceled":1,"completed":0,"elementId":"a","incidents":1}`, keys))
}

func TestIsLatestVersionIsAnOption(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	for _, revision := range []string{"one", "two"} {
		s.deployProcess("p", `<zeebe:versionTag value="`+revision+`"/>`, userTaskActivity)
		s.expect(s.deployFiles("d.dmn", `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d"
			namespace="t"><decision id="n" name="`+revision+`"><literalExpression><text>1</text></literalExpression>
			</decision></definitions>`), 200)
	}
	for _, path := range []string{"/process-definitions/search", "/decision-definitions/search"} {
		s.expectItems(path, `{"filter":{"isLatestVersion":false}}`, `[{"version":1},{"version":2}]`)
		s.expectItems(path, `{"filter":{"isLatestVersion":true}}`, `[{"version":2}]`)
	}
}

func TestSubscriptionStatisticsCountOpenSubscriptions(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.expect(s.deployFiles("p.bpmn", `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
		xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
		<message id="m" name="note"><extensionElements><zeebe:subscription correlationKey="=key"/></extensionElements></message>
		<message id="n" name="stop"><extensionElements><zeebe:subscription correlationKey="=key"/></extensionElements></message>
		<process id="p" isExecutable="true"><startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="a"/>`+
		userTaskActivity+`
		<boundaryEvent id="b" attachedToRef="a" cancelActivity="false"><messageEventDefinition messageRef="m"/></boundaryEvent>
		<boundaryEvent id="c" attachedToRef="a"><messageEventDefinition messageRef="n"/></boundaryEvent>
		</process></definitions>`), 200)
	s.start("p", `{"key":"7"}`)
	const path, both = "/process-definitions/statistics/message-subscriptions",
		`[{"processInstancesWithActiveSubscriptions":1,"activeSubscriptions":2}]`
	s.expectItems(path, `{}`, both)
	s.must("POST", "/messages/correlation", `{"name":"note","correlationKey":"7"}`)
	s.expectItems(path, `{}`, both)
	s.must("POST", "/messages/correlation", `{"name":"stop","correlationKey":"7"}`)
	s.expectItems(path, `{}`, `[]`)
}

func TestStartEventSubscriptionStaysCreated(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.expect(s.deployFiles("p.bpmn", `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d"
		targetNamespace="t"><message id="m" name="go"/><process id="p" isExecutable="true">
		<startEvent id="s"><messageEventDefinition messageRef="m"/></startEvent></process></definitions>`), 200)
	s.must("POST", "/messages/correlation", `{"name":"go","businessId":"b"}`)
	s.expect(s.expectItems("/message-subscriptions/search", `{}`, `[{"messageSubscriptionType":"START_EVENT",
		"messageSubscriptionState":"CREATED","processInstanceKey":null,"elementInstanceKey":null,"businessId":null,
		"rootProcessInstanceKey":null,"correlationKey":null,"toolName":null}]`), 200, `"toolProperties":{}`)
}

func TestErrorStatisticsShowOnlyReadableMessages(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	for _, process := range []string{"Aa", "BB"} { // as error messages, these have the same hash code
		ada.deployProcess(process, "", workActivity)
		ada.start(process, `{}`)
		ada.must("POST", "/jobs/"+ada.activateJob("work").text("jobs", 0, "jobKey")+"/failure",
			`{"retries":0,"errorMessage":"`+process+`"}`)
	}
	ada.must("POST", "/users", `{"username":"bob","password":"secret"}`)
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "bob"}, "PROCESS_DEFINITION", "BB", "READ_PROCESS_INSTANCE")
	s.as("bob").expectItems("/incidents/statistics/process-instances-by-error", `{}`,
		`[{"errorMessage":"BB","errorHashCode":2112,"activeInstancesWithErrorCount":1}]`)
}

func TestTaskPermissionCoversFullVariableValues(t *testing.T) {
	s := openProtected(t)
	ada, long := s.as("ada"), strings.Repeat("x", 9000)
	ada.deploy("plain.bpmn")
	task := ada.taskOf(ada.start("plain", `{"long":"`+long+`"}`))
	ada.must("POST", "/users", `{"username":"bob","password":"secret"}`)
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "bob"}, "PROCESS_DEFINITION", "plain", "READ_USER_TASK")
	for _, search := range []string{"/variables/search", "/effective-variables/search"} {
		s.as("bob").expectItems("/user-tasks/"+task+search, `{}`, `[{"isTruncated":true}]`)
		s.as("bob").expectItems("/user-tasks/"+task+search+"?truncateValues=false", `{}`,
			`[{"isTruncated":false,"value":"\"`+long+`\""}]`)
	}
}

func TestJobFieldsFollowItsLifecycle(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.pinClock(0)
	s.deploy("picking.bpmn")
	s.start("picking", `{}`)
	expect := func(fields string) { s.expectItems("/jobs/search", `{}`, `[{`+fields+`}]`) }
	expect(`"state":"CREATED","deadline":null,"endTime":null,"worker":"","priority":0,"businessId":null,
		"creationTime":"2031-03-03T12:00:00.000Z"`)
	job := s.activateAs("anna", time.Hour)
	s.pinClock(time.Minute)
	s.must("PATCH", "/jobs/"+job, `{"changeset":{"timeout":60000}}`)
	expect(`"deadline":"2031-03-03T12:02:00.000Z","worker":"anna","lastUpdateTime":"2031-03-03T12:01:00.000Z"`)
	s.must("POST", "/jobs/"+job+"/failure", `{"retries":2,"errorMessage":"later"}`)
	expect(`"state":"FAILED","hasFailedWithRetriesLeft":true,"retries":2,"errorMessage":"later","endTime":null`)
	s.runScript(`POST /process-instances/search {"filter":{"hasRetriesLeft":true}} -> 200 "totalItems":1`)
	s.must("POST", "/jobs/"+s.activateAs("bert", time.Hour)+"/error", `{"errorCode":"E1"}`)
	expect(`"state":"ERROR_THROWN","errorCode":"E1"`)
	s.start("picking", `{}`)
	s.must("POST", "/jobs/"+s.activateAs("bert", time.Hour)+"/completion", `{}`)
	s.expectItems("/jobs/search", `{"filter":{"state":"COMPLETED"}}`, `[{"endTime":"2031-03-03T12:01:00.000Z"}]`)
}

func TestDeniedListenerJobShowsItsReason(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deployProcess("p", "", `<userTask id="a"><extensionElements><zeebe:userTask/>
		<zeebe:formDefinition externalReference="https://example.com/form"/><zeebe:assignmentDefinition assignee="ann"/>
		<zeebe:taskListeners><zeebe:taskListener eventType="assigning" type="check"/></zeebe:taskListeners>
		</extensionElements></userTask>`)
	task := s.taskOf(s.start("p", `{}`))
	s.complete(s.activateJob("check"), `{"result":{"type":"userTask","denied":true,"deniedReason":"on leave"}}`)
	s.expectItems("/jobs/search", `{}`,
		`[{"kind":"TASK_LISTENER","listenerEventType":"ASSIGNING","isDenied":true,"deniedReason":"on leave"}]`)
	s.runScript(`GET /user-tasks/` + task + ` -> 200 "externalFormReference":"https://example.com/form"
		GET /user-tasks/` + task + `/form -> 204`)
}

func TestFailedEvaluationIsSearchable(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.expect(s.deployFiles("d.dmn", `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d"
		namespace="t"><decision id="inner" name="Inner"><literalExpression><text>1</text></literalExpression></decision>
		<decision id="outer" name="Outer"><informationRequirement><requiredDecision href="#inner"/></informationRequirement>
		<literalExpression><text>assert(inner, inner > 1)</text></literalExpression></decision></definitions>`), 200)
	got := s.must("POST", "/decision-definitions/evaluation", `{"decisionDefinitionId":"outer"}`)
	keys := map[string]string{"e": got.text("decisionEvaluationKey"), "outer": got.text("decisionDefinitionKey")}
	s.expectItems("/decision-instances/search", `{}`, expandKeys(t, `[
		{"decisionDefinitionName":"Inner","state":"EVALUATED","decisionDefinitionType":"LITERAL_EXPRESSION","result":"1",
		"decisionEvaluationKey":"<e>","decisionEvaluationInstanceKey":"<e>-1","rootDecisionDefinitionKey":"<outer>",
		"businessId":null},
		{"state":"FAILED","evaluationFailure":"*","decisionEvaluationKey":"<e>","decisionEvaluationInstanceKey":"<e>-2"}
		]`, keys))
	s.must("POST", "/decision-instances/"+keys["e"]+"/deletion", `{}`)
	s.expectItems("/audit-logs/search", `{"filter":{"decisionEvaluationKey":{"$exists":true}}}`, expandKeys(t, `[
		{"operationType":"EVALUATE","decisionEvaluationKey":"<e>"},
		{"operationType":"DELETE","entityKey":"<e>","decisionEvaluationKey":"<e>","tenantId":"<default>"}]`, keys))
}

func TestBatchOperationFields(t *testing.T) {
	s := openProtected(t).as("ada")
	s.pinClock(0)
	s.deploy("payment.bpmn", "rating.dmn")
	instance := s.start("payment", `{"order":"1","amount":3}`)
	s.must("POST", "/decision-definitions/evaluation", `{"decisionDefinitionId":"rate","variables":{"amount":3}}`)
	s.awaitBatchOperation(s.must("POST", "/process-instances/modification", `{"filter":{"processDefinitionId":"payment"},
		"moveInstructions":[{"sourceElementId":"wait","targetElementId":"nothing"}]}`))
	s.awaitBatchOperation(s.must("POST", "/decision-instances/deletion", `{"filter":{"decisionDefinitionId":"rate"}}`))
	const at = `"2031-03-03T12:00:00.000Z"`
	s.expectItems("/batch-operations/search", `{}`, `[{"batchOperationType":"MODIFY_PROCESS_INSTANCE","actorType":"USER",
		"actorId":"ada","startDate":`+at+`,"endDate":`+at+`,"errors":[],"operationsFailedCount":1},
		{"operationsTotalCount":1,"operationsCompletedCount":1}]`)
	s.expectItems("/batch-operation-items/search", `{}`, expandKeys(t, `[{"state":"FAILED","errorMessage":"~nothing",
		"itemKey":"<i>","processInstanceKey":"<i>","rootProcessInstanceKey":"<i>","processedDate":`+at+`},
		{"operationType":"DELETE_DECISION_INSTANCE","errorMessage":null}]`, map[string]string{"i": instance}))
	s.expectItems("/batch-operation-items/search", `{"filter":{"processInstanceKey":"-1"}}`, `[{"processInstanceKey":"-1"}]`)
	s.runScript(`GET /batch-operations/2251799813699999 -> 404`)
}

func TestAuditEntriesNameTheirEntities(t *testing.T) {
	s := openProtected(t).as("ada")
	keys := s.populate()
	s.must("POST", "/authorizations",
		`{"ownerType":"USER","ownerId":"ada","resourceType":"MESSAGE","resourceId":"*","permissionTypes":["CREATE"]}`)
	s.must("PATCH", "/jobs/"+keys["take-job"], `{"changeset":{"retries":1}}`)
	s.must("POST", "/incidents/"+keys["incident"]+"/resolution", `{}`)
	for filter, want := range map[string]string{
		`"entityType":"AUTHORIZATION"`: `"relatedEntityKey":"ada","relatedEntityType":"USER","tenantId":null`,
		`"formKey":"<review-form>"`:    `"deploymentKey":"*","entityType":"RESOURCE","tenantId":"<default>"`,
		`"resourceKey":"<robot.rpa>"`:  `"entityDescription":"robot.rpa","inboundChannelType":null`,
		`"decisionEvaluationKey":"<evaluation>"`: `"decisionDefinitionId":"rate","decisionDefinitionKey":"<rate>",
			"decisionRequirementsId":"rating","decisionRequirementsKey":"<rating>"`,
		`"entityType":"INCIDENT"`: `"jobKey":"<take-job>","processInstanceKey":"<picking-instance>","actorType":"USER",
			"rootProcessInstanceKey":"<parcel>","elementInstanceKey":"<take-element>","processDefinitionKey":"<picking>"`,
	} {
		s.expectItems("/audit-logs/search", expandKeys(t, `{"filter":{`+filter+`}}`, keys),
			expandKeys(t, `[{`+want+`}]`, keys))
	}
}
