package rest

import (
	"strings"
	"testing"
	"time"
)

// withJobActivation expands the shorthand for an activation of jobs of the type a that does not wait.
func withJobActivation(script string) string {
	return strings.ReplaceAll(script, "ACTIVATE",
		`POST /jobs/activation {"type":"a","timeout":1000,"maxJobsToActivate":5,"requestTimeout":-1}`)
}

func TestActivatedJobFields(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deploy("picking.bpmn")
	s.deployModel("p", startChain("call"), callOf("picking"))
	s.run(`
		POST /process-instances {"processDefinitionId":"picking","tags":["t"],"variables":{"x":1,"y":2}} -> 200 \
			{"processInstanceKey":"@i","processDefinitionKey":"@definition"}
		search element-instances {"elementId":"take"} -> [{"elementInstanceKey":"@element"}]
		PUT /element-instances/<element>/variables {"variables":{"y":3},"local":true} -> 204
		start p {"x":4,"y":5} -> root
		POST /jobs/activation {"type":"take","worker":"w","timeout":1000,"maxJobsToActivate":1,"fetchVariable":[]} -> 200 \
			{"jobs":[{"type":"take","processDefinitionId":"picking","processDefinitionVersion":1,"elementId":"take",\
			"customHeaders":{"hall":"B"},"worker":"w","retries":1,"deadline":1893456001000,"variables":{"x":1,"y":3},\
			"tenantId":"<default>","physicalTenantId":"default","processInstanceKey":"<i>","rootProcessInstanceKey":"<i>",\
			"processDefinitionKey":"<definition>","elementInstanceKey":"<element>","kind":"BPMN_ELEMENT","userTask":null,\
			"listenerEventType":"UNSPECIFIED","tags":["t"],"businessId":null,"priority":0,"jobLeaseToken":null}]}
		POST /jobs/activation {"type":"take","timeout":1000,"maxJobsToActivate":5,"fetchVariable":["x"]} -> 200 \
			"rootProcessInstanceKey":"<root>","tags":[],"tenantId":"\u003cdefault\u003e","type":"take","userTask":null,\
			"variables":{"x":4}`)
}

func TestActivationLocksJobsOfAllPartitions(t *testing.T) {
	s := openCommandScript(t, 3)
	s.deployModel("p", startChain("a"), jobTask("a"))
	s.run(withJobActivation(strings.Repeat("start p {} -> i\n", 6) + `
		ACTIVATE -> 200 {"jobs":[{},{},{},{},{}]}
		ACTIVATE -> 200 {"jobs":[{}]}
		PUT /clock {"timestamp":1893456000999} -> 204
		ACTIVATE -> 200 {"jobs":[]}
		PUT /clock {"timestamp":1893456001000} -> 204
		ACTIVATE -> 200 {"jobs":[{},{},{},{},{}]}`))
}

// A wrong choice of the timeout makes a request wait for an hour.
func TestActivationRequestTimeout(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("a"), jobTask("a"))
	patient := s.withOptions(APIOptions{RequestTimeout: time.Hour})
	const request = `{"type":"a","timeout":1000,"maxJobsToActivate":5,"requestTimeout":`
	for timeout, server := range map[string]*testServer{
		"-1": patient, "1": patient, "0": s.withOptions(APIOptions{RequestTimeout: time.Millisecond}),
	} {
		s.expect(server.send("POST", "/jobs/activation", request+timeout+"}"), 200, `"jobs":[]`)
	}
	polled := make(chan testResponse, 1)
	go func() { polled <- patient.send("POST", "/jobs/activation", request+"0}") }()
	instance := s.start("p", `{}`)
	s.expect(<-polled, 200, `"processInstanceKey":"`+instance+`"`)
}

func TestJobUpdateKeepsOmittedAndNullFields(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("a"), jobTask("a"))
	s.run(withJobActivation(`
		start p {} -> i
		search jobs {} -> [{"jobKey":"@j"}]
		PATCH /jobs/<j> {"changeset":{"timeout":5000,"retries":9}} -> 409 no worker has activated it
		PATCH /jobs/<j> {"changeset":{"retries":null,"timeout":null,"priority":null}} -> 400 changeset
		PATCH /jobs/<j> {"changeset":{"retries":null,"timeout":null,"priority":7}} -> 204
		ACTIVATE -> 200 {"jobs":[{"retries":3,"priority":7}]}
		PATCH /jobs/<j> {"changeset":{"retries":5,"timeout":null,"priority":null},"jobLeaseToken":null} -> 204
		search jobs {} -> [{"retries":5,"priority":7,"deadline":"2030-01-01T00:00:01.000Z"}]
		PUT /clock {"timestamp":1893456000500} -> 204
		PATCH /jobs/<j> {"changeset":{"timeout":100}} -> 204
		search jobs {} -> [{"retries":5,"priority":7,"deadline":"2030-01-01T00:00:00.600Z"}]
		POST /jobs/batch-update {"filter":{"type":"a"},"changeset":{"retries":null,"priority":null}} -> 400 changeset
		POST /jobs/batch-update {"filter":{"type":"a"},"changeset":{"retries":2,"timeout":null,"priority":null}} -> 200 \
			{"batchOperationType":"UPDATE_JOB"}
		search jobs {} -> [{"retries":2,"priority":7,"deadline":"2030-01-01T00:00:00.600Z"}]
		POST /jobs/<j>/completion {"variables":null,"result":null,"businessId":null} -> 204
		PATCH /jobs/<j> {"changeset":{"retries":1}} -> 404`))
}

func TestJobFailure(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", startChain("a"), jobTask("a"))
	s.run(withJobActivation(`
		start p {} -> i
		search jobs {} -> [{"jobKey":"@j","elementInstanceKey":"@element"}]
		POST /jobs/<j>/failure {"retries":5,"variables":{"x":1}} -> 204
		variables <element> -> x=1
		variables <i> ->
		ACTIVATE -> 200 {"jobs":[{"retries":5}]}
		POST /jobs/<j>/failure {"retries":4,"retryBackOff":100} -> 204
		PUT /clock {"timestamp":1893456000099} -> 204
		ACTIVATE -> 200 {"jobs":[]}
		PUT /clock {"timestamp":1893456000100} -> 204
		ACTIVATE -> 200 {"jobs":[{"retries":4}]}
		POST /jobs/<j>/failure {"errorMessage":"broken"} -> 204
		search incidents {} -> [{"errorType":"JOB_NO_RETRIES","errorMessage":"broken"}]
		ACTIVATE -> 200 {"jobs":[]}
		POST /jobs/<j>/failure {"retries":1} -> 409
		POST /jobs/<j>/error {"errorCode":"e"} -> 409
		POST /process-instances/<i>/cancellation {} -> 204
		POST /jobs/<j>/failure {"retries":1} -> 404
		POST /jobs/<j>/error {"errorCode":"e"} -> 404
		POST /jobs/<j>/completion {} -> 404`))
}

func TestJobCompletionAndError(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("q", startChain("a", "b"), jobTask("a"), jobTask("b"), flowChain("caught", "c"), jobTask("c"),
		`<boundaryEvent id="caught" attachedToRef="b"><errorEventDefinition errorRef="e"/></boundaryEvent>`)
	s.deployModel("p", startChain("call"), callOf("q"))
	s.run(`
		start p {} -> root
		search jobs {} -> [{"jobKey":"@j","processInstanceKey":"@i"}]
		POST /jobs/<j>/completion {"businessId":""} -> 400 businessId
		POST /jobs/<j>/completion {"businessId":"B"} -> 409 call activity
		POST /jobs/<j>/completion {"result":{"type":"other"}} -> 400 result.type
		POST /jobs/<j>/completion {"variables":{"x":1}} -> 204
		search jobs {"type":"b"} -> [{"jobKey":"@j"}]
		POST /jobs/<j>/error {"errorCode":"e","errorMessage":"why","variables":{"y":2}} -> 204
		active <i> -> c
		variables <i> -> x=1
		search element-instances {"elementId":"caught"} -> [{"elementInstanceKey":"@caught"}]
		variables <caught> -> y=2
		search jobs {"type":"b"} -> [{"errorCode":"e","errorMessage":"why"}]`)
}
