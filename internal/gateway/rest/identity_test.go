package rest

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

var lineContinuation = regexp.MustCompile(`\\\n\s*`)

// runScript sends one request per line, written as "METHOD path body -> status [expected substring]". A backslash
// continues a line.
func (s *testServer) runScript(script string) {
	s.t.Helper()
	for _, line := range strings.Split(lineContinuation.ReplaceAllString(script, ""), "\n") {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		request, want, _ := strings.Cut(line, " -> ")
		method, rest, _ := strings.Cut(request, " ")
		path, body, _ := strings.Cut(rest, " ")
		status, part, _ := strings.Cut(want, " ")
		got := s.send(method, path, body)
		if fmt.Sprint(got.status) != status || !strings.Contains(got.String(), part) {
			s.t.Errorf("%s\n  got %v", line, got)
		}
	}
}

func TestIdentityLifecycle(t *testing.T) {
	for _, partitions := range []int32{1, 3} {
		for name, script := range identityScripts {
			t.Run(fmt.Sprint(name, " on ", partitions), func(t *testing.T) {
				open(t, cluster.Options{Partitions: partitions}, APIOptions{}).runScript(script)
			})
		}
	}
}

var identityScripts = map[string]string{
	"users": `
		POST /users {"username":"ada","password":"secret","name":"Ada","email":"ada@example.com"} -> 201 "username":"ada"
		POST /users {"username":"ada","password":"other"} -> 409 ALREADY_EXISTS
		POST /users {"username":"a b","password":"x","email":"nowhere"} -> 400 'username' may have letters
		POST /users {"username":"bob","password":""} -> 400 password
		POST /users {"username":"bob","password":"x"} -> 201 "email":null
		GET /users/ada -> 200 "email":"ada@example.com"
		GET /users/eve -> 404 NOT_FOUND
		PUT /users/ada {"name":"Countess"} -> 200 "email":"ada@example.com","name":"Countess"
		PUT /users/eve {"name":"Eve"} -> 404 NOT_FOUND
		POST /users/search {} -> 200 "totalItems":2
		POST /users/search {"filter":{"username":{"$like":"a*"}}} -> 200 "totalItems":1
		POST /users/search {"sort":[{"field":"username","order":"DESC"}],"page":{"limit":1}} -> 200 "username":"bob"
		DELETE /users/bob -> 204
		DELETE /users/bob -> 404 NOT_FOUND
		POST /users/search {} -> 200 "totalItems":1`,
	"groups": `
		POST /users {"username":"gil","password":"x"} -> 201
		POST /groups {"groupId":"crew","name":"Crew"} -> 201 "description":""
		POST /groups {"groupId":"crew","name":"Crew"} -> 409 ALREADY_EXISTS
		POST /groups {"groupId":"x","name":""} -> 400 'name' must not be blank
		GET /groups/crew -> 200 "name":"Crew"
		GET /groups/none -> 404 NOT_FOUND
		PUT /groups/crew {"name":"The crew","description":"All of them"} -> 200 "description":"All of them"
		PUT /groups/none {"name":"x"} -> 404 NOT_FOUND
		PUT /groups/crew/users/gil -> 204
		PUT /groups/crew/users/gil -> 409 ALREADY_EXISTS
		PUT /groups/crew/users/unknown -> 404 The user 'unknown'
		PUT /groups/none/users/gil -> 404 The group 'none'
		PUT /groups/crew/clients/robot -> 204
		POST /groups/crew/users/search {} -> 200 "username":"gil"
		POST /groups/crew/clients/search {} -> 200 "clientId":"robot"
		POST /groups/none/users/search {} -> 200 "totalItems":0
		DELETE /groups/crew/clients/robot -> 204
		DELETE /groups/crew/clients/robot -> 404 not a member
		POST /groups/search {"filter":{"name":"The crew"}} -> 200 "totalItems":1
		# A recreated group has no members.
		DELETE /groups/crew -> 204
		DELETE /groups/crew -> 404 NOT_FOUND
		POST /groups {"groupId":"crew","name":"Crew"} -> 201
		POST /groups/crew/users/search {} -> 200 "totalItems":0`,
	"roles": `
		POST /roles {"roleId":"clerk","name":"Clerk"} -> 201 "roleId":"clerk"
		POST /roles {"roleId":"clerk","name":"Clerk"} -> 409 ALREADY_EXISTS
		GET /roles/clerk -> 200 "name":"Clerk"
		GET /roles/none -> 404 NOT_FOUND
		PUT /roles/clerk {"name":"Head clerk"} -> 200 Head clerk
		POST /users {"username":"rita","password":"x"} -> 201
		POST /groups {"groupId":"office","name":"Office"} -> 201
		PUT /roles/clerk/users/rita -> 204
		PUT /roles/clerk/groups/office -> 204
		PUT /roles/clerk/groups/office -> 409 ALREADY_EXISTS
		PUT /roles/clerk/clients/robot -> 204
		POST /roles/clerk/users/search {} -> 200 "username":"rita"
		POST /roles/clerk/groups/search {} -> 200 "groupId":"office"
		POST /roles/clerk/clients/search {} -> 200 "clientId":"robot"
		POST /groups/office/roles/search {} -> 200 "roleId":"clerk"
		DELETE /roles/clerk/users/rita -> 204
		DELETE /roles/clerk/users/rita -> 404 NOT_FOUND
		POST /roles/search {"filter":{"roleId":"admin"}} -> 200 "totalItems":1
		DELETE /roles/admin -> 403 FORBIDDEN
		DELETE /roles/clerk -> 204
		POST /groups/office/roles/search {} -> 200 "totalItems":0`,
	"tenants": `
		GET /tenants/%3Cdefault%3E -> 200 "name":"Default"
		POST /tenants {"tenantId":"red","name":"Red"} -> 201 "tenantId":"red"
		POST /tenants {"tenantId":"red","name":"Red"} -> 409 ALREADY_EXISTS
		PUT /tenants/red {"name":"Crimson"} -> 200 Crimson
		PUT /tenants/none {"name":"x"} -> 404 NOT_FOUND
		POST /users {"username":"tom","password":"x"} -> 201
		POST /groups {"groupId":"reds","name":"Reds"} -> 201
		PUT /tenants/red/users/tom -> 204
		PUT /tenants/red/groups/reds -> 204
		PUT /tenants/red/roles/rpa -> 204
		PUT /tenants/red/clients/robot -> 204
		POST /tenants/red/users/search {} -> 200 "username":"tom"
		POST /tenants/red/groups/search {} -> 200 "groupId":"reds"
		POST /tenants/red/roles/search {} -> 200 "roleId":"rpa"
		POST /tenants/red/clients/search {} -> 200 "clientId":"robot"
		DELETE /tenants/red/roles/rpa -> 204
		DELETE /tenants/red/roles/rpa -> 404 NOT_FOUND
		POST /tenants/search {"sort":[{"field":"tenantId","order":"DESC"}]} -> 200 "tenantId":"red"
		DELETE /tenants/%3Cdefault%3E -> 403 FORBIDDEN
		DELETE /tenants/red -> 204
		GET /tenants/red -> 404 NOT_FOUND`,
	"mapping rules": `
		POST /mapping-rules {"mappingRuleId":"ops","name":"Ops","claimName":"team","claimValue":"ops"} -> 201 "claimName":"team"
		POST /mapping-rules {"mappingRuleId":"ops","name":"Ops","claimName":"team","claimValue":"x"} -> 409 ALREADY_EXISTS
		POST /mapping-rules {"mappingRuleId":"ops2","name":"Ops","claimName":"team","claimValue":"ops"} -> 409 'ops' already matches the claim 'team'
		PUT /mapping-rules/ops {"name":"Ops","claimName":"team","claimValue":"operations"} -> 200 operations
		GET /mapping-rules/ops -> 200 operations
		GET /mapping-rules/none -> 404 NOT_FOUND
		POST /mapping-rules/search {"filter":{"claimName":"team"}} -> 200 "totalItems":1
		PUT /roles/connectors/mapping-rules/ops -> 204
		PUT /roles/connectors/mapping-rules/none -> 404 The mapping rule 'none'
		POST /roles/connectors/mapping-rules/search {} -> 200 "mappingRuleId":"ops"
		DELETE /mapping-rules/ops -> 204
		POST /roles/connectors/mapping-rules/search {} -> 200 "totalItems":0
		DELETE /mapping-rules/ops -> 404 NOT_FOUND`,
	"authorizations": `
		POST /authorizations {"ownerType":"CLIENT","ownerId":"bot","resourceType":"MESSAGE","resourceId":"paid","permissionTypes":["CREATE"]} -> 201 authorizationKey
		POST /authorizations {"ownerType":"CLIENT","ownerId":"bot","resourceType":"MESSAGE","resourceId":"paid","permissionTypes":["READ","CREATE"]} -> 409 ALREADY_EXISTS
		POST /authorizations {"ownerType":"CLIENT","ownerId":"bot","resourceType":"MESSAGE","resourceId":"paid","permissionTypes":["CLAIM"]} -> 400 support only [CREATE READ]
		POST /authorizations {"ownerType":"USER","ownerId":"unknown","resourceType":"MESSAGE","resourceId":"paid","permissionTypes":["READ"]} -> 404 The user 'unknown'
		POST /authorizations {"ownerType":"CLIENT","ownerId":"bot","resourceType":"USER_TASK","resourcePropertyName":"assignee","permissionTypes":["READ"]} -> 201
		POST /authorizations {"ownerType":"CLIENT","ownerId":"bot","resourceType":"MESSAGE","resourcePropertyName":"assignee","permissionTypes":["READ"]} -> 400 for user tasks only
		POST /authorizations/search {"filter":{"ownerType":"CLIENT","ownerId":"bot"}} -> 200 "totalItems":2
		POST /authorizations/search {"filter":{"ownerId":"bot","resourceIds":["paid","x"]}} -> 200 "totalItems":1
		GET /authorizations/1 -> 200 "ownerId":"admin"
		DELETE /authorizations/1 -> 403 FORBIDDEN
		GET /authorizations/987654321 -> 404 NOT_FOUND
		DELETE /authorizations/987654321 -> 404 NOT_FOUND`,
}

func TestSetupDoesNotPromoteAnExistingUser(t *testing.T) {
	open(t, cluster.Options{}, APIOptions{}).as("").runScript(`
		POST /users {"username":"bo","password":"secret"} -> 201
		POST /setup/user {"username":"bo","password":"other"} -> 409 already exists`)
}
