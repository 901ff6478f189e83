package rest

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

func TestMessagePublicationAndCorrelation(t *testing.T) {
	s := openCommandScript(t, 3)
	s.deployModel("p", startChain("wait", "a"), `<receiveTask id="wait" messageRef="m"/>`, jobTask("a"))
	s.run(strings.ReplaceAll(`
		POST /messages/correlation {"name":"m","correlationKey":"1"} -> 404
		PUBLISH "correlationKey":"1","messageId":"unbuffered"} -> 200
		PUBLISH "correlationKey":"1","messageId":"unbuffered"} -> 200
		start p {"k":"1"} -> i
		active <i> -> wait
		POST /messages/correlation {"name":"m"} -> 404
		POST /messages/correlation {"name":"m","correlationKey":"1","variables":{"x":1}} -> 200 \
			{"processInstanceKey":"<i>","tenantId":"<default>","messageKey":"@message"}
		variables <i> -> k="1" x=1
		search correlated-message-subscriptions {} -> [{"messageKey":"<message>"}]
		PUBLISH "timeToLive":100,"messageId":"once","variables":{"x":2}} -> 200 {"tenantId":"<default>","messageKey":"@message"}
		PUT /clock {"timestamp":1893456000099} -> 204
		start p {"k":""} -> i
		variables <i> -> k="" x=2
		search correlated-message-subscriptions {"processInstanceKey":"<i>"} -> [{"messageKey":"<message>"}]
		PUBLISH "messageId":"once"} -> 409
		PUBLISH "correlationKey":"2","timeToLive":1} -> 200
		PUT /clock {"timestamp":1893456000100} -> 204
		PUBLISH "messageId":"once"} -> 200
		start p {"k":"2"} -> i
		active <i> -> wait`, "PUBLISH ", `POST /messages/publication {"name":"m",`))
}

func TestMessageStartsAreListedAsCorrelations(t *testing.T) {
	for _, unique := range []bool{false, true} {
		s := commandScript{open(t, cluster.Options{UniqueBusinessIDs: unique}, APIOptions{}), map[string]string{}}
		s.deployModel("p", `<startEvent id="go"><messageEventDefinition messageRef="n"/></startEvent>`,
			flowChain("go", "a"), jobTask("a"))
		s.run(`
			search message-subscriptions {} -> [{"messageSubscriptionKey":"@subscription"}]
			POST /messages/correlation {"name":"n","correlationKey":"7","businessId":"B"} -> 200 \
				{"messageKey":"@first","processInstanceKey":"@i"}
			# The second message waits for the end of the first instance.
			POST /messages/publication {"name":"n","correlationKey":"7","timeToLive":3600000} -> 200 {"messageKey":"@second"}
			search correlated-message-subscriptions {} -> [{"messageKey":"<first>","messageName":"n","correlationKey":"7",\
				"subscriptionKey":"<subscription>","processInstanceKey":"<i>","rootProcessInstanceKey":"<i>","elementId":"go",\
				"processDefinitionKey":"<p-definition>","elementInstanceKey":null,"businessId":"B","partitionId":1}]
			POST /process-instances/<i>/cancellation {} -> 204
			POST /process-instances/<i>/deletion {} -> 204
			search correlated-message-subscriptions {"elementId":"go"} -> [{"messageKey":"<second>","businessId":null}]`)
	}
}

func TestSignalBroadcast(t *testing.T) {
	s := openCommandScript(t, 2)
	s.deployModel("p", startChain("wait", "a"), jobTask("a"),
		`<intermediateCatchEvent id="wait"><signalEventDefinition signalRef="s"/></intermediateCatchEvent>`)
	s.run(`
		POST /signals/broadcast {"signalName":"s"} -> 200
		start p {} -> first
		start p {} -> second
		POST /signals/broadcast {"signalName":"other"} -> 200
		active <first> -> wait
		POST /signals/broadcast {"signalName":"s","variables":{"x":1}} -> 200 {"signalKey":"*","tenantId":"<default>"}
		variables <first> -> x=1
		active <second> -> a`)
}

// conditionalStart returns a conditional start event that leads to the element a.
func conditionalStart(id, condition string) string {
	return `<startEvent id="` + id + `"><conditionalEventDefinition><condition>` + condition +
		`</condition></conditionalEventDefinition></startEvent>` + flowChain(id, "a")
}

func TestConditionalEvaluation(t *testing.T) {
	s := openCommandScript(t, 1)
	s.deployModel("p", conditionalStart("one", "=x > 1"), conditionalStart("two", "=x > 2"), jobTask("a"))
	s.deployModel("q", conditionalStart("three", "=x > 3"), jobTask("a"))
	s.run(strings.NewReplacer("EVALUATE", "POST /conditionals/evaluation",
		"OF_P", `{"processDefinitionKey":"<p-definition>"}`).Replace(`
		EVALUATE {"variables":{"x":1}} -> 200 {"processInstances":[],"conditionalEvaluationKey":"*","tenantId":"<default>"}
		EVALUATE {"variables":{"x":4}} -> 200 {"processInstances":[OF_P,OF_P,{"processDefinitionKey":"<q-definition>"}]}
		EVALUATE {"variables":{"x":4},"processDefinitionKey":"<q-definition>"} -> 200 \
			{"processInstances":[{"processDefinitionKey":"<q-definition>","processInstanceKey":"@i"}]}
		variables <i> -> x=4
		EVALUATE {"variables":{},"processDefinitionKey":"1"} -> 404`))
}

func TestConditionalEvaluationNeedsPermissionOnMatchingProcesses(t *testing.T) {
	server := openProtected(t)
	s := commandScript{server.as("ada"), map[string]string{}}
	s.deployModel("p", conditionalStart("one", "=x > 1"), jobTask("a"))
	s.deployModel("q", conditionalStart("three", "=x > 3"), jobTask("a"))
	s.run(`POST /users {"username":"bob","password":"secret"} -> 201`)
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "bob"}, contract.ResourceTypeProcessDefinition, "p",
		"CREATE_PROCESS_INSTANCE")
	commandScript{server.as("bob"), s.keys}.run(`
		POST /conditionals/evaluation {"variables":{"x":4}} -> 403 'q'
		POST /conditionals/evaluation {"variables":{"x":0},"processDefinitionKey":"<q-definition>"} -> 403 'q'
		POST /conditionals/evaluation {"variables":{"x":2}} -> 200 {"processInstances":[{"processInstanceKey":"@i"}]}`)
	s.run(`search process-instances {} -> [{"processInstanceKey":"<i>"}]`)
}

func TestConditionalEvaluationStaysInItsTenant(t *testing.T) {
	server := openMultiTenant(t)
	s := commandScript{server.as("ada"), map[string]string{}}
	s.deployModel("p", conditionalStart("one", "=x > 1"), jobTask("a"))
	commandScript{server.withOptions(APIOptions{Protected: true, Tenants: true}).as("ada"), s.keys}.run(`
		PUT /tenants/red/users/ada -> 204
		POST /conditionals/evaluation {"variables":{"x":2},"tenantId":"red"} -> 200 {"tenantId":"red","processInstances":[]}
		POST /conditionals/evaluation {"variables":{"x":2},"tenantId":"red","processDefinitionKey":"<p-definition>"} -> 404
		POST /conditionals/evaluation {"variables":{"x":2},"tenantId":"<default>"} -> 200 {"processInstances":[{}]}`)
}
