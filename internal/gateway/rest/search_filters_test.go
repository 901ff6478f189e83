package rest

import (
	"strings"
	"testing"

	"github.com/golang-jwt/jwt/v5"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/cluster"
)

func TestMessageSubscriptionProperties(t *testing.T) {
	const path = "/message-subscriptions/search"
	s := open(t, cluster.Options{Partitions: 2}, APIOptions{})
	s.deploy("waits.bpmn", "tool.bpmn")
	s.start("waits", `{"order":"A-1"}`)
	tool := s.expectItems(path, `{"filter":{"toolName":"refund"}}`, `[{"messageSubscriptionType":"START_EVENT",
		"processDefinitionName":"Refund","processDefinitionVersion":1,"inboundConnectorType":null}]`)
	s.expect(tool, 200, `"toolProperties":{"io.camunda.tool:name":"refund",`+
		`"io.camunda.tool:purpose":"Refunds an order.","io.camunda.tool:when_not_to_use":"Before payment."}`)
	for _, filter := range []string{`"messageSubscriptionType":"PROCESS_EVENT"`, `"processDefinitionName":"Waits"`,
		`"inboundConnectorType":{"$like":"acme:*"}`} {
		s.expectItems(path, `{"filter":{`+filter+`}}`, `[{"inboundConnectorType":"acme:queue:1","toolName":null}]`)
	}
	s.expectItems(path, `{"filter":{"messageSubscriptionType":"START_EVENT"},"sort":[{"field":"toolName"}]}`,
		`[{"processDefinitionId":"refund"},{"processDefinitionId":"bystander"}]`)
}

func TestOrOperatorsAndEnumCase(t *testing.T) {
	s, keys := openPopulated(t)
	for path, field := range map[string]string{
		"/users": "username", "/groups": "groupId", "/roles": "roleId", "/mapping-rules": "mappingRuleId",
	} {
		expand := strings.NewReplacer("ID", field).Replace
		for id, name := range map[string]string{"xa": "in", "xb1": "in", "xb2": "out", "xc": "in"} {
			more := map[string]string{"/users": `,"password":"x"`,
				"/mapping-rules": `,"claimName":"c","claimValue":"` + id + `"`}
			s.must("POST", path, expand(`{"ID":"`+id+`","name":"`+name+id+`"`+more[path]+`}`))
		}
		s.expectItems(path+"/search",
			expand(`{"filter":{"name":{"$like":"in*"},"$or":[{"ID":"xa"},{"ID":{"$like":"xb*"}}]}}`),
			expand(`[{"ID":"xa"},{"ID":"xb1"}]`))
	}
	s.expectItems("/user-tasks/search", `{"sort":[{"field":"creationDate","order":"desc"}],
		"filter":{"processDefinitionId":{"$like":"pl*"},"$or":[{"state":"created"},{"state":{"$in":["Failed"]}}]}}`,
		`[{"userTaskKey":"`+keys["plain-task"]+`","state":"CREATED"}]`)
	s.expectItems("/element-instances/search", `{"sort":[{"field":"state","order":"desc"}],"page":{},
		"filter":{"processDefinitionId":"plain","elementId":{"$in":["task"]},
		"$or":[{"state":"active"},{"state":"terminated"}]}}`,
		`[{"state":"TERMINATED"},{"state":"ACTIVE"}]`)
	s.runScript(`POST /user-tasks/search {"filter":{"state":"open"}} -> 400 CREATED
		POST /jobs/statistics/by-types {"filter":` + allTimeFilter + `,"page":{"limit":1}} -> 200`)
}

func TestOwnAuthorizations(t *testing.T) {
	const path = "/authentication/me/authorizations/search"
	s := openProtected(t)
	s.as("ada").runScript(`
		POST /users {"username":"bo","password":"secret"} -> 201
		POST /groups {"groupId":"crew","name":"Crew"} -> 201
		POST /roles {"roleId":"clerk","name":"Clerk"} -> 201
		POST /mapping-rules {"mappingRuleId":"ops","name":"Ops","claimName":"sub","claimValue":"cy"} -> 201
		PUT /groups/crew/users/bo -> 204
		PUT /roles/clerk/groups/crew -> 204`)
	for id, kind := range map[string]identity.Type{"ada": identity.TypeUser, "bo": identity.TypeUser,
		"crew": identity.TypeGroup, "clerk": identity.TypeRole, "ops": identity.TypeMappingRule} {
		s.grant(identity.Ref{Type: kind, ID: id}, "MESSAGE", "paid", "CREATE")
	}
	s.expect(s.as("bo").expectItems(path, `{"sort":[{"field":"ownerId"}]}`,
		`[{"ownerId":"bo"},{"ownerId":"clerk"},{"ownerId":"crew"}]`), 200, `"authorizationsEnabled":true`)
	s.as("bo").expectItems(path, `{"filter":{"ownerId":"ada"}}`, `[]`)
	s.as("ada").must("PUT", "/roles/readonly-admin/users/bo", "")
	s.as("bo").expectItems(path, `{"filter":{"resourceType":"SECRET"}}`, `[{"permissionTypes":["READ"]}]`)
	s.as("ada").expectItems(path, `{"filter":{"resourceType":"SECRET"}}`, `[{"permissionTypes":["READ","REVEAL"]}]`)

	server := startIdentityProvider(t)
	provider, err := oidc.New(oidc.Config{Issuer: server.Issuer()})
	if err != nil {
		t.Fatal(err)
	}
	s.withOptions(APIOptions{Protected: true, Provider: provider}).withToken(server, jwt.MapClaims{"sub": "cy"}).
		expectItems(path, `{}`, `[{"ownerId":"ops"}]`)
	s.expect(open(t, cluster.Options{}, APIOptions{}).expectItems(path, `{}`, `[]`), 200, `"authorizationsEnabled":false`)
}
