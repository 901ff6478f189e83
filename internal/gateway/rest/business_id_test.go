package rest

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

func TestBusinessIDIsSearchableOnEntities(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("picking.bpmn", "plain.bpmn", "payment.bpmn", "rating.dmn")
	for _, id := range []string{"A", "C", "B"} {
		s.runScript(strings.ReplaceAll(`
			POST /process-instances {"processDefinitionId":"plain","businessId":"<id>"} -> 200
			POST /process-instances {"processDefinitionId":"picking","businessId":"<id>"} -> 200
			POST /process-instances {"processDefinitionId":"payment","businessId":"<id>","variables":{"order":"1","amount":3}} \
				-> 200
			POST /messages/publication {"name":"paid","correlationKey":"1","businessId":"other"} -> 200
			POST /messages/correlation {"name":"paid","correlationKey":"1","businessId":"other"} -> 404 other
			POST /messages/correlation {"name":"paid","correlationKey":"1","businessId":"<id>"} -> 200
			POST /jobs/search {} -> 200 "businessId":"<id>"
			POST /jobs/activation {"type":"take","timeout":60000,"maxJobsToActivate":1} -> 200 "businessId":"<id>"`, "<id>", id))
	}
	for _, entity := range []string{"user-tasks", "decision-instances", "message-subscriptions",
		"correlated-message-subscriptions"} {
		s.runScript(strings.ReplaceAll(`
			POST /<entity>/search {"filter":{"businessId":"B"},"page":{"limit":1}} -> 200 "businessId":"B"
			POST /<entity>/search {"sort":[{"field":"businessId","order":"DESC"}],"page":{"limit":1}} \
				-> 200 "businessId":"C"`, "<entity>", entity))
	}
}

func TestBusinessIDAssignmentStatuses(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("picking.bpmn", "plain.bpmn")
	keys := map[string]string{"plain": s.start("plain", `{}`), "picking": s.start("picking", `{}`),
		"long": strings.Repeat("x", 257)}
	keys["job"] = s.must("POST", "/jobs/search", `{}`).text("items", 0, "jobKey")
	s.runScript(expandKeys(t, `
		POST /process-instances/<plain>/business-id-assignment {"businessId":""} -> 400
		POST /process-instances/<plain>/business-id-assignment {"businessId":"<long>"} -> 400
		POST /process-instances/<plain>/business-id-assignment {"businessId":"A"} -> 204
		POST /process-instances/<plain>/business-id-assignment {"businessId":"A"} -> 204
		POST /process-instances/<plain>/business-id-assignment {"businessId":"B"} -> 409 INVALID_STATE
		POST /process-instances/search {"filter":{"businessId":"A"}} -> 200 <plain>
		POST /user-tasks/search {} -> 200 "businessId":null
		POST /jobs/<job>/completion {"businessId":"B"} -> 204
		GET /process-instances/<picking> -> 200 "businessId":"B"
		POST /process-instances/<picking>/business-id-assignment {"businessId":"B"} -> 404
		POST /audit-logs/search {"filter":{"processInstanceKey":"<plain>"}} -> 200 business id A
		POST /audit-logs/search {"filter":{"processInstanceKey":"<picking>"}} -> 200 business id B`, keys))
}

func TestExpressionInScope(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	ada.deploy("picking.bpmn")
	keys := map[string]string{"instance": ada.start("picking", `{"a":1,"b":2}`)}
	keys["element"] = ada.must("POST", "/jobs/search", `{}`).text("items", 0, "elementInstanceKey")
	ada.runScript(expandKeys(t, `
		POST /users {"username":"bob","password":"secret"} -> 201
		PUT /element-instances/<element>/variables {"variables":{"b":20},"local":true} -> 204
		POST /expression/evaluation {"expression":"=[a,b]","scopeKey":"<instance>"} -> 200 "result":[1,2]
		POST /expression/evaluation {"expression":"=[a,b]","scopeKey":"<element>"} -> 200 "result":[1,20]
		POST /expression/evaluation {"expression":"=[a,b]","scopeKey":"<element>","variables":{"b":5}} -> 200 "result":[1,5]
		POST /expression/evaluation {"expression":"=[1,2,3][item > b]","scopeKey":"<instance>"} -> 200 "result":[3]
		POST /expression/evaluation {"expression":"=camunda.processInstance.key","scopeKey":"<element>"} \
			-> 200 "result":<instance>
		POST /expression/evaluation {"expression":"=camunda.processInstance.key"} -> 200 "result":null,"warnings":[]
		POST /expression/evaluation {"expression":"=a","scopeKey":"<element>","tenantId":"other"} -> 400 tenantId
		POST /expression/evaluation {"expression":"=a","scopeKey":"1"} -> 404`, keys))
	bob := identity.Ref{Type: identity.TypeUser, ID: "bob"}
	request := expandKeys(t, `POST /expression/evaluation {"expression":"=a","scopeKey":"<instance>"} -> `, keys)
	s.grant(bob, contract.ResourceTypeExpression, "*", "EVALUATE")
	s.as("bob").runScript(request + "403 READ_PROCESS_INSTANCE")
	s.grant(bob, contract.ResourceTypeProcessDefinition, "picking", "READ_PROCESS_INSTANCE")
	s.as("bob").runScript(request + "200")
	ada.must("POST", "/process-instances/"+keys["instance"]+"/cancellation", `{}`)
	ada.runScript(request + "404")
}
