package grpc_test

import (
	"fmt"
	"io"
	"regexp"
	"strings"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
)

// callScript runs calls that depend on each other. The expected values come from the comments of Camunda's protocol.
type callScript struct {
	*testServer
	keys map[string]string // values of the placeholders <name>
}

var (
	lineContinuation = regexp.MustCompile(`\\\n\s*`)
	placeholder      = regexp.MustCompile(`<(\w+)>`)
	definition       = regexp.MustCompile(`@(\w+)`)
)

// openScript starts a server whose clock is pinned to 1893456000000.
func openScript(t *testing.T, o tutti.Options) callScript {
	s := callScript{open(t, o), map[string]string{}}
	s.rest("PUT", "/clock", `{"timestamp":1893456000000}`)
	return s
}

// run executes one step per line: "Method request -> Code parts", or "/path body -> 200 parts" for a REST request.
// Messages are JSON. The parts are separated by " & " and must occur in the response or error, ignoring spaces.
// "@name" in a part matches a key and defines the placeholder <name>.
func (s callScript) run(script string) {
	s.t.Helper()
	for line := range strings.Lines(lineContinuation.ReplaceAllString(script, "")) {
		line = placeholder.ReplaceAllStringFunc(strings.TrimSpace(line), func(name string) string {
			if key, ok := s.keys[name[1:len(name)-1]]; ok {
				return key
			}
			return name
		})
		if line == "" {
			continue
		}
		request, want, _ := strings.Cut(line, " -> ")
		method, body, _ := strings.Cut(request, " ")
		wantCode, parts, _ := strings.Cut(want, " ")
		code, response := s.invoke(method, body)
		for part := range strings.SplitSeq(parts, " & ") {
			pattern := regexp.MustCompile(definition.ReplaceAllString(
				regexp.QuoteMeta(strings.ReplaceAll(part, " ", "")), `(?P<$1>\d+)`))
			match := pattern.FindStringSubmatch(strings.ReplaceAll(response, " ", ""))
			if code != wantCode || match == nil {
				s.t.Errorf("%s\n  want %s with %s, got %s %s", request, wantCode, part, code, response)
				break
			}
			for i, name := range pattern.SubexpNames()[1:] {
				s.keys[name] = match[i+1]
			}
		}
	}
}

// invoke returns the status of a call, and its first response as JSON or its error message.
func (s callScript) invoke(name, body string) (code, response string) {
	s.t.Helper()
	if _, err := s.cluster.WaitIdle(s.t.Context()); err != nil {
		s.t.Fatal(err)
	}
	if strings.HasPrefix(name, "/") {
		w := s.rest("POST", name, body)
		return fmt.Sprint(w.Code), w.Body.String()
	}
	service := (&protocol.Resource{}).ProtoReflect().Descriptor().ParentFile().Services().Get(0)
	method := service.Methods().ByName(protoreflect.Name(name))
	in, out := dynamicpb.NewMessage(method.Input()), dynamicpb.NewMessage(method.Output())
	if err := protojson.Unmarshal([]byte(body), in); err != nil {
		s.t.Fatalf("%s %s: %v", name, body, err)
	}
	stream := must[grpc.ClientStream](s.t)(s.connection.NewStream(s.t.Context(), &grpc.StreamDesc{ServerStreams: true},
		"/gateway_protocol.Gateway/"+name))
	if err := stream.SendMsg(in); err != nil {
		s.t.Fatal(err)
	}
	if err := stream.RecvMsg(out); err != nil && err != io.EOF {
		return status.Code(err).String(), err.Error()
	}
	return "OK", string(must[[]byte](s.t)(protojson.Marshal(out)))
}

// deployModel deploys a process and stores its key as <id>.
func (s callScript) deployModel(id, elements string) {
	s.t.Helper()
	model := `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="definitions" targetNamespace="t"
		xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"><message id="m" name="m"/><signal id="s" name="s"/>
		<error id="e" errorCode="e"/><process id="` + id + `" isExecutable="true">` + elements + `</process></definitions>`
	deployed := must[*protocol.DeployResourceResponse](s.t)(s.DeployResource(s.t.Context(),
		&protocol.DeployResourceRequest{Resources: []*protocol.Resource{{Name: id + ".bpmn", Content: []byte(model)}}}))
	s.keys[id] = text(deployed.Deployments[0].GetProcess().ProcessDefinitionKey)
}

// jobTasks returns a sequence of service tasks whose types are their ids, after a start event.
func jobTasks(start string, ids ...string) string {
	previous := "before-" + ids[0]
	xml := `<startEvent id="` + previous + `">` + start + `</startEvent>`
	for _, id := range ids {
		xml += fmt.Sprintf(`<sequenceFlow id="to-%s" sourceRef="%s" targetRef="%[1]s"/><serviceTask id="%[1]s">
			<extensionElements><zeebe:taskDefinition type="%[1]s"/></extensionElements></serviceTask>`, id, previous)
		previous = id
	}
	return xml
}

// withActivation expands the shorthand for an activation that does not wait. The job type follows it.
func withActivation(script string) string {
	return strings.ReplaceAll(script, "ACTIVATE ",
		`ActivateJobs {"timeout":1000,"maxJobsToActivate":1,"requestTimeout":-1,"type":`)
}

func TestCreationRequests(t *testing.T) {
	s := openScript(t, tutti.Options{})
	s.deployModel("p", jobTasks("", "old"))
	s.keys["first"] = s.keys["p"]
	s.deployModel("p", jobTasks("", "a", "b"))
	s.deployModel("q", jobTasks(`<messageEventDefinition messageRef="m"/>`, "a"))
	s.deployModel("quick", `<startEvent id="start"/>`)
	s.run(withActivation(`
		CreateProcessInstance {"bpmnProcessId":"p","version":1} -> OK "processDefinitionKey":"<first>" & "version":1
		CreateProcessInstance {"processDefinitionKey":<first>} -> OK "bpmnProcessId":"p" & "version":1 & "tenantId":"<default>"
		CreateProcessInstance {"bpmnProcessId":"p","version":-1,"processDefinitionKey":-1,"tags":["t"],"businessId":"B",\
			"variables":"{\"x\":1}","startInstructions":[{"elementId":"b"}],"operationReference":1} -> OK "version":2 & \
			"processInstanceKey":"@i" & "tags":["t"] & "businessId":"B"
		ACTIVATE "b"} -> OK "processInstanceKey":"<i>" & "variables":"{\"x\":1}"
		CreateProcessInstance {"bpmnProcessId":"p","runtimeInstructions":[{"terminate":{"afterElementId":"a"}}]} -> OK \
			"processInstanceKey":"@i"
		ACTIVATE "a"} -> OK "key":"@j"
		CompleteJob {"jobKey":<j>} -> OK
		/process-instances/search {"filter":{"state":"TERMINATED"}} -> 200 "processInstanceKey":"<i>"
		CreateProcessInstance {"processDefinitionKey":1} -> NotFound
		CreateProcessInstance {"bpmnProcessId":"p","version":3} -> NotFound
		CreateProcessInstance {"bpmnProcessId":"q"} -> FailedPrecondition none start event
		CreateProcessInstance {"bpmnProcessId":"q","processDefinitionKey":<first>} -> InvalidArgument exactly one
		CreateProcessInstance {"bpmnProcessId":"p","tenantId":"other"} -> InvalidArgument tenantId
		CreateProcessInstanceWithResult {"request":{"bpmnProcessId":"quick","variables":"{\"x\":1,\"y\":2}"}} -> OK \
			"variables":"{\"x\":1,\"y\":2}" & "processDefinitionKey":"<quick>" & "version":1`))
}

func TestJobRequests(t *testing.T) {
	s := openScript(t, tutti.Options{})
	s.deployModel("p", jobTasks("", "a", "b")+
		`<boundaryEvent id="caught" attachedToRef="b"><errorEventDefinition errorRef="e"/></boundaryEvent>`)
	s.run(withActivation(`
		ActivateJobs {"timeout":1,"maxJobsToActivate":1} -> InvalidArgument type
		ActivateJobs {"type":"a","timeout":1} -> InvalidArgument maxJobsToActivate
		ACTIVATE "a","tenantIds":["other"]} -> InvalidArgument tenant
		StreamActivatedJobs {"timeout":1} -> InvalidArgument type
		StreamActivatedJobs {"type":"a"} -> InvalidArgument timeout
		StreamActivatedJobs {"type":"a","timeout":1,"tenantIds":["other"]} -> InvalidArgument tenant
		CreateProcessInstance {"bpmnProcessId":"p","variables":"{\"x\":1,\"y\":2}","tags":["t"]} -> OK "processInstanceKey":"@i"
		/jobs/search {} -> 200 "jobKey":"@j" & "elementInstanceKey":"@element"
		UpdateJobTimeout {"jobKey":<j>,"timeout":1} -> FailedPrecondition no worker
		UpdateJobRetries {"jobKey":<j>,"retries":0} -> InvalidArgument positive
		ACTIVATE "a","worker":"w","fetchVariable":["y"],"tenantFilter":"ASSIGNED"} -> OK "key":"<j>","type":"a",\
			"processInstanceKey":"<i>","bpmnProcessId":"p","processDefinitionVersion":1,"processDefinitionKey":"<p>",\
			"elementId":"a","elementInstanceKey":"<element>","customHeaders":"{}","worker":"w","retries":3,\
			"deadline":"1893456001000","variables":"{\"y\":2}","tenantId":"<default>" & "tags":["t"]
		UpdateJobTimeout {"jobKey":<j>,"timeout":500} -> OK
		/jobs/search {} -> 200 "deadline":"2030-01-01T00:00:00.500Z"
		FailJob {"jobKey":<j>,"retries":2} -> OK
		ACTIVATE "a"} -> OK "retries":2
		FailJob {"jobKey":<j>,"retries":-1,"errorMessage":"broken"} -> OK
		/incidents/search {} -> 200 "errorMessage":"broken" & "incidentKey":"@incident"
		FailJob {"jobKey":<j>,"retries":1} -> FailedPrecondition
		ThrowError {"jobKey":<j>,"errorCode":"e"} -> FailedPrecondition
		UpdateJobRetries {"jobKey":<j>,"retries":1} -> OK
		ResolveIncident {"incidentKey":<incident>} -> OK
		ResolveIncident {"incidentKey":<incident>} -> NotFound
		CompleteJob {"jobKey":<j>,"variables":"{\"x\":3}"} -> OK
		FailJob {"jobKey":<j>} -> NotFound
		UpdateJobRetries {"jobKey":<j>,"retries":1} -> NotFound
		UpdateJobTimeout {"jobKey":<j>,"timeout":1} -> NotFound
		UpdateJobPriority {"jobKey":<j>,"priority":1} -> NotFound
		StreamActivatedJobs {"type":"b","worker":"w","timeout":7,"fetchVariable":["x"]} -> OK "key":"@j" & "worker":"w" & \
			"deadline":"1893456000007","variables":"{\"x\":3}"
		ThrowError {"jobKey":<j>,"errorCode":"e","errorMessage":"why","variables":"{\"z\":4}"} -> OK
		/element-instances/search {"filter":{"elementId":"caught"}} -> 200 "elementInstanceKey":"@caught"
		/variables/search {"filter":{"name":"z"}} -> 200 "scopeKey":"<caught>"
		/jobs/search {"filter":{"type":"b"}} -> 200 "errorMessage":"why"
		CreateProcessInstance {"bpmnProcessId":"p"} -> OK
		ACTIVATE "a"} -> OK "key":"@j"
		FailJob {"jobKey":<j>,"retries":1,"retryBackOff":1} -> OK
		ACTIVATE "a"} -> OK {}`))
}

func TestJobResultRequests(t *testing.T) {
	s := openScript(t, tutti.Options{})
	s.deploy("agent.bpmn")
	s.deployModel("p", `<startEvent id="start"/><sequenceFlow id="f" sourceRef="start" targetRef="u"/><userTask id="u">
		<extensionElements><zeebe:userTask/><zeebe:assignmentDefinition candidateGroups="g"/><zeebe:taskListeners>
		<zeebe:taskListener eventType="creating" type="first"/><zeebe:taskListener eventType="creating" type="second"/>
		</zeebe:taskListeners></extensionElements></userTask>`)
	s.run(withActivation(`
		CreateProcessInstance {"bpmnProcessId":"agent"} -> OK
		ACTIVATE "decide"} -> OK "key":"@j"
		CompleteJob {"jobKey":<j>,"result":{"type":"other"}} -> InvalidArgument result.type
		CompleteJob {"jobKey":<j>,"result":{"type":"adHocSubProcess","denied":true}} -> InvalidArgument deny
		CompleteJob {"jobKey":<j>,"result":{"type":"adHocSubProcess","activateElements":[{"elementId":"ask"},\
			{"elementId":"search","variables":"{\"toolCall\":{\"query\":1}}"}]}} -> OK
		ACTIVATE "search"} -> OK "key":"@j" & \"query\":1
		CompleteJob {"jobKey":<j>} -> OK
		ACTIVATE "decide"} -> OK "key":"@j"
		CompleteJob {"jobKey":<j>,"result":{"isCompletionConditionFulfilled":true,"isCancelRemainingInstances":true}} -> OK
		/process-instances/search {} -> 200 "state":"COMPLETED"
		CreateProcessInstance {"bpmnProcessId":"p"} -> OK
		ACTIVATE "first"} -> OK "key":"@j" & "candidateGroups":["g"] & "priority":50
		CompleteJob {"jobKey":<j>,"result":{"corrections":{"priority":101}}} -> InvalidArgument priority
		CompleteJob {"jobKey":<j>,"result":{"corrections":{"assignee":"ada","dueDate":"2031-01-01T00:00:00Z",\
			"followUpDate":"2032-01-01T00:00:00Z","candidateUsers":{"values":["bo"]},"priority":7}}} -> OK
		ACTIVATE "second"} -> OK "key":"@j" & "assignee":"ada","candidateGroups":["g"],"candidateUsers":["bo"] & \
			"dueDate":"2031-01-01T & "followUpDate":"2032-01-01T & "priority":7
		CompleteJob {"jobKey":<j>,"result":{"type":"userTask","corrections":{"dueDate":"","candidateGroups":{}}}} -> OK
		/user-tasks/search {"filter":{"elementId":"u"}} -> 200 "dueDate":null & "candidateGroups":[] & \
			"candidateUsers":["bo"] & "followUpDate":"2032-01-01T & "priority":7`))
}

func TestModificationAndMigrationRequests(t *testing.T) {
	s := openScript(t, tutti.Options{})
	s.deployModel("p", `<startEvent id="start"/><sequenceFlow id="f" sourceRef="start" targetRef="each"/><subProcess id="each">
		<multiInstanceLoopCharacteristics><extensionElements><zeebe:loopCharacteristics inputCollection="=[1]"/>
		</extensionElements></multiInstanceLoopCharacteristics>`+jobTasks("", "a", "b")+`</subProcess>`)
	s.deployModel("q", jobTasks("", "c"))
	s.deployModel("r", jobTasks("", "d"))
	s.run(withActivation(strings.NewReplacer(
		"MODIFY ", `ModifyProcessInstance {"processInstanceKey":<i>,`,
		"MIGRATE ", `MigrateProcessInstance {"processInstanceKey":<i>,"migrationPlan":{"targetProcessDefinitionKey":`,
	).Replace(`
		CreateProcessInstance {"bpmnProcessId":"p"} -> OK "processInstanceKey":"@i"
		/element-instances/search {"filter":{"type":"SUB_PROCESS"}} -> 200 "elementInstanceKey":"@scope"
		MODIFY "activateInstructions":[{"elementId":"b","ancestorElementInstanceKey":-1}]} -> InvalidArgument multi-instance
		MODIFY "activateInstructions":[{"elementId":"none"}]} -> InvalidArgument 'none'
		MODIFY "moveInstructions":[{"sourceElementId":"a","targetElementId":"b","ancestorElementInstanceKey":<scope>,\
			"inferAncestorScopeFromSourceHierarchy":true}]} -> InvalidArgument only one
		MODIFY "moveInstructions":[{"sourceElementId":"a","sourceElementInstanceKey":<scope>,"targetElementId":"b"}]} \
			-> InvalidArgument found both
		MODIFY "moveInstructions":[{"sourceElementId":"a","sourceElementInstanceKey":-1,"targetElementId":"b",\
			"ancestorElementInstanceKey":-1,"inferAncestorScopeFromSourceHierarchy":true}]} -> OK
		ACTIVATE "b"} -> OK "elementInstanceKey":"@b"
		MODIFY "moveInstructions":[{"sourceElementInstanceKey":<b>,"targetElementId":"a",\
			"useSourceParentKeyAsAncestorScopeKey":true}]} -> OK
		MODIFY "moveInstructions":[{"sourceElementId":"a","targetElementId":"b","ancestorElementInstanceKey":<scope>}]} -> OK
		MODIFY "activateInstructions":[{"elementId":"a","ancestorElementInstanceKey":<scope>,\
			"variableInstructions":[{"variables":"{\"x\":1}","scopeId":"a"}]}],\
			"terminateInstructions":[{"elementId":"b","elementInstanceKey":-1}]} -> OK
		ACTIVATE "b"} -> OK {}
		ACTIVATE "a"} -> OK "elementInstanceKey":"@a"
		SetVariables {"elementInstanceKey":<a>,"variables":"{\"y\":1}","local":true} -> OK "key":"<a>"
		SetVariables {"elementInstanceKey":<a>,"variables":"{\"z\":1}"} -> OK
		SetVariables {"elementInstanceKey":<a>,"variables":"[1]"} -> InvalidArgument variables
		/variables/search {"filter":{"scopeKey":"<a>"}} -> 200 "name":"x" & "name":"y" & "totalItems":2
		MODIFY "terminateInstructions":[{"elementInstanceKey":<a>}]} -> OK
		MODIFY "activateInstructions":[{"elementId":"each"}]} -> NotFound
		SetVariables {"elementInstanceKey":<a>,"variables":"{}"} -> NotFound
		MIGRATE <r>,"mappingInstructions":[{"sourceElementId":"a","targetElementId":"d"}]}} -> NotFound
		CreateProcessInstance {"bpmnProcessId":"q"} -> OK "processInstanceKey":"@i"
		MIGRATE <r>,"mappingInstructions":[{"sourceElementId":"c","targetElementId":"none"}]}} -> InvalidArgument
		MIGRATE <r>,"mappingInstructions":[{"sourceElementId":"c","targetElementId":"before-d"}]}} -> FailedPrecondition
		MIGRATE <r>,"mappingInstructions":[{"sourceElementId":"c","targetElementId":"d"}]}} -> OK
		ACTIVATE "c"} -> OK "processDefinitionKey":"<r>","elementId":"d"`)))
}

func TestEventRequests(t *testing.T) {
	s := openScript(t, tutti.Options{})
	s.deployModel("p", jobTasks(`<messageEventDefinition messageRef="m"/>`, "a")+
		jobTasks(`<signalEventDefinition signalRef="s"/>`, "b")+
		jobTasks(`<conditionalEventDefinition><condition>=x = 3</condition></conditionalEventDefinition>`, "c"))
	s.run(withActivation(`
		PublishMessage {"name":"m","variables":"[1]"} -> InvalidArgument variables
		PublishMessage {"name":"m","variables":"{\"x\":1}","businessId":"B"} -> OK "key":"@message" & "tenantId":"<default>"
		ACTIVATE "a"} -> OK "variables":"{\"x\":1}" & "businessId":"B"
		BroadcastSignal {"signalName":"s","variables":"[1]"} -> InvalidArgument variables
		BroadcastSignal {"signalName":"s","variables":"{\"x\":2}"} -> OK "key":"@signal" & "tenantId":"<default>"
		ACTIVATE "b"} -> OK "variables":"{\"x\":2}"
		EvaluateConditional {"processDefinitionKey":-2,"variables":"{}"} -> NotFound
		EvaluateConditional {"processDefinitionKey":1,"variables":"{}"} -> NotFound
		EvaluateConditional {"processDefinitionKey":<p>,"variables":"{\"x\":3}"} -> OK \
			"processDefinitionKey":"<p>","processInstanceKey":"@i" & "conditionalEvaluationKey":"@evaluation"
		ACTIVATE "c"} -> OK "processInstanceKey":"<i>" & "variables":"{\"x\":3}"`))
}

func TestDefinitionRequests(t *testing.T) {
	s := openScript(t, tutti.Options{})
	s.keys["rate"] = text(s.deploy("rating.dmn")["rate"])
	s.deployModel("p", jobTasks("", "a"))
	// The contents are {"id":"f"} and <a/> in base64.
	s.run(`
		DeployResource {} -> InvalidArgument at least one
		DeployProcess {} -> InvalidArgument at least one
		DeployProcess {"processes":[{"name":"bad.bpmn","definition":"PGEvPg=="}]} -> InvalidArgument bad.bpmn
		DeployResource {"resources":[{"name":"f.form","content":"eyJpZCI6ImYifQ=="}],"tenantId":"other"} -> InvalidArgument tenant
		DeployResource {"resources":[{"name":"f.form","content":"eyJpZCI6ImYifQ=="}]} -> OK \
			"formId":"f","version":1,"formKey":"@form","resourceName":"f.form","tenantId":"<default>"
		EvaluateDecision {"decisionKey":<rate>,"variables":"{\"amount\":3}"} -> OK "decisionKey":"<rate>","decisionId":"rate",\
			"decisionName":"Rate of discount","decisionVersion":1,"decisionRequirementsId":"rating",\
			"decisionRequirementsKey":"@graph","decisionOutput":"0" & "decisionType":"DECISION_TABLE" & \
			"ruleId":"small","ruleIndex":2,"evaluatedOutputs":[{"outputId":"out1" & "outputValue":"0" & \
			"inputId":"in1","inputName":"Amount","inputValue":"3" & "decisionEvaluationKey":"@evaluation"
		EvaluateDecision {"decisionId":"rate","decisionKey":-1,"variables":"{\"amount\":100}"} -> OK "decisionOutput":"10"
		EvaluateDecision {"decisionId":"rate","decisionKey":<rate>} -> InvalidArgument exactly one
		EvaluateDecision {} -> InvalidArgument exactly one
		EvaluateDecision {"decisionId":"none"} -> NotFound
		DeleteResource {"resourceKey":<form>} -> OK "resourceKey":"<form>"
		DeleteResource {"resourceKey":<form>} -> NotFound
		DeleteResource {"resourceKey":<graph>,"deleteHistory":true} -> OK "batchOperationType":"DELETE_DECISION_INSTANCE"
		EvaluateDecision {"decisionId":"rate"} -> NotFound
		CreateProcessInstance {"bpmnProcessId":"p"} -> OK
		DeleteResource {"resourceKey":<p>} -> OK
		CreateProcessInstance {"bpmnProcessId":"p"} -> NotFound
		/process-instances/search {} -> 200 "state":"ACTIVE"`)
}
