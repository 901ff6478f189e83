package rest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/golang-jwt/jwt/v5"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/cluster"
)

// TestMembersInheritAuthorizationsAndTenants follows every chain of memberships from a user, a client and a mapping
// rule to a tenant, and then removes each link in turn.
func TestMembersInheritAuthorizationsAndTenants(t *testing.T) {
	s, server, _ := openWithProvider(t, oidc.Config{ClientClaim: "client_id"})
	admin := s.withToken(server, jwt.MapClaims{"sub": "ada"})
	admin.runScript(`
		POST /groups {"groupId":"g","name":"G"} -> 201
		POST /roles {"roleId":"r","name":"R"} -> 201
		POST /tenants {"tenantId":"t","name":"T","description":"D"} -> 201
		POST /mapping-rules {"mappingRuleId":"m","name":"M","claimName":"team","claimValue":"ops"} -> 201`)
	s.grant(identity.Ref{Type: identity.TypeGroup, ID: "g"}, "MESSAGE", "groups", "CREATE")
	s.grant(identity.Ref{Type: identity.TypeRole, ID: "r"}, "MESSAGE", "roles", "CREATE")
	for member, claims := range map[string]jwt.MapClaims{
		"users/u": {"sub": "u"}, "clients/c": {"sub": "x", "client_id": "c"}, "mapping-rules/m": {"sub": "y", "team": "ops"},
	} {
		caller := s.withToken(server, claims)
		for _, text := range []string{"tenants/t", "groups/g tenants/t", "roles/r tenants/t", "groups/g roles/r tenants/t"} {
			chain := strings.Fields(member + " " + text)
			link := func(method string, i int) { admin.must(method, "/"+chain[i+1]+"/"+chain[i], "") }
			check := func(reached int) { // the caller belongs to the first containers of the chain
				t.Helper()
				me := caller.must("GET", "/authentication/me", "")
				own := caller.must("POST", "/authentication/me/authorizations/search", "{}").String()
				for i, container := range chain[1:] {
					kind, _, _ := strings.Cut(container, "/")
					got := []bool{me.at(kind, 0) != nil}
					if kind != "tenants" {
						published := caller.send("POST", "/messages/publication", `{"name":"`+kind+`"}`)
						got = append(got, published.status == 200, strings.Contains(own, `"resourceId":"`+kind))
					}
					if strings.Contains(fmt.Sprint(got), fmt.Sprint(i >= reached)) {
						t.Errorf("%v with %d links: %s gives %v", chain, reached, container, got)
					}
				}
			}
			links := len(chain) - 1
			for i := range links {
				link("PUT", i)
			}
			check(links)
			caller.runScript(`GET /authentication/me -> 200 "tenants":[{"description":"D","name":"T","tenantId":"t"}]`)
			for i := range links {
				link("DELETE", i)
				check(i)
				link("PUT", i)
			}
			for i := range links {
				link("DELETE", i)
			}
		}
	}
	admin.runScript(`
		PUT /groups/g/users/u -> 204
		PUT /roles/r/users/u -> 204
		PUT /tenants/t/groups/g -> 204
		PUT /tenants/t/roles/r -> 204
		PUT /tenants/t/users/u -> 204
		DELETE /tenants/t/groups/g -> 204
		DELETE /tenants/t/roles/r -> 204
		GET /mapping-rules/m -> 200`)
	s.withToken(server, jwt.MapClaims{"sub": "u"}).runScript(`GET /authentication/me -> 200 "tenantId":"t"`)
}

func TestOwnAuthorizationsIncludeMappingRules(t *testing.T) {
	s, server, _ := openWithProvider(t, oidc.Config{})
	s.withToken(server, jwt.MapClaims{"sub": "ada"}).must("POST", "/mapping-rules",
		`{"mappingRuleId":"m","name":"M","claimName":"team","claimValue":"ops"}`)
	s.grant(identity.Ref{Type: identity.TypeMappingRule, ID: "m"}, "MESSAGE", "paid", "CREATE")
	for team, want := range map[string]string{"ops": `"ownerType":"MAPPING_RULE"`, "dev": `"totalItems":0`} {
		s.withToken(server, jwt.MapClaims{"sub": "bo", "team": team}).runScript(
			`POST /authentication/me/authorizations/search {} -> 200 ` + want)
	}
}

func TestProfileAndOwnAuthorizations(t *testing.T) {
	s := openProtected(t)
	s.as("ada").must("POST", "/users", `{"username":"bo","password":"secret","name":"Bo","email":"bo@example.com"}`)
	s.as("bo").runScript(`
		GET /authentication/me -> 200 {"authorizedComponents":[],"c8Links":{},"canLogout":true,"displayName":"Bo",\
			"email":"bo@example.com","groups":[],"roles":[],"salesPlanType":null,"tenants":[],"username":"bo"}`)
	key := s.grant(identity.Ref{Type: identity.TypeUser, ID: "bo"}, "COMPONENT", "tasklist", "ACCESS").Key
	s.as("bo").runScript(`
		GET /authentication/me -> 200 "authorizedComponents":["tasklist"]
		POST /authentication/me/authorizations/search {} -> 200 "authorizationsEnabled":true
		POST /authentication/me/authorizations/search {} -> 200 "totalItems":1
		POST /authentication/me/authorizations/search {"filter":{"resourceType":"USER"}} -> 200 "totalItems":0`)
	s.as("ada").runScript(fmt.Sprintf(`
		GET /authentication/me -> 200 "roles":["admin"]
		PUT /authorizations/%d {"ownerType":"USER","ownerId":"bo","resourceType":"USER_TASK",\
			"resourcePropertyName":"assignee","permissionTypes":["READ"]} -> 204
		GET /authorizations/%[1]d -> 200 "permissionTypes":["READ"],"resourceId":null,"resourcePropertyName":"assignee"
		PUT /authorizations/%[1]d {"ownerType":"UNSPECIFIED","ownerId":"bo","resourceType":"USER",\
			"resourceId":"*","permissionTypes":["READ"]} -> 400 ownerType
		PUT /authorizations/%[1]d {"ownerType":"USER","ownerId":"bo","resourceType":"USER_TASK","resourceId":"*",\
			"resourcePropertyName":"assignee","permissionTypes":["READ"]} -> 400
		DELETE /authorizations/%[1]d -> 204
		GET /authorizations/%[1]d -> 404`, key))

	unchecked := open(t, cluster.Options{}, APIOptions{})
	unchecked.must("POST", "/users", `{"username":"bo","password":"secret"}`)
	unchecked.withOptions(APIOptions{Protected: true}).as("bo").runScript(`
		GET /authentication/me -> 200 "authorizedComponents":["*"]
		POST /authentication/me/authorizations/search {} -> 200 "authorizationsEnabled":false`)
}

func TestUpdatesKeepOmittedFields(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	ada.runScript(`
		POST /users {"username":"bo","password":" "} -> 400 blank
		POST /users {"username":"bo","password":"secret","name":"Bo","email":"bo@example.com"} -> 201`)
	for _, body := range []string{`{}`, `{"password":" \t"}`, `{"password":"","name":""}`, `{"password":null,"name":null,"email":null}`} {
		ada.must("PUT", "/users/bo", body)
		s.as("bo").runScript(`GET /authentication/me -> 200 "displayName":"Bo","email":"bo@example.com"`)
	}
	ada.must("PUT", "/users/bo", `{"password":"other"}`)
	s.as("bo").runScript(`GET /authentication/me -> 401`)
	for _, kind := range []string{"group", "role", "tenant"} {
		ada.runScript(strings.ReplaceAll(`
			POST /~s {"~Id":"x","name":"X","description":"kept"} -> 201 "description":"kept"
			PUT /~s/x {"name":"Y"} -> 200 "description":"kept"
			PUT /~s/x {"name":"Z","description":null} -> 200 "description":"kept"
			GET /~s/x -> 200 "name":"Z"
			PUT /~s/x {"name":"Z","description":""} -> 200 "description":""
			POST /~s {"~Id":"a b","name":"X"} -> 400 ~Id`, "~", kind))
	}
	ada.runScript(`
		POST /tenants {"tenantId":"<default>","name":"X"} -> 409
		POST /cluster-variables/tenants/x {"name":"v","value":1,"kind":"SECRET_REFERENCE","metadata":{"a":1}} -> 200
		PUT /cluster-variables/tenants/x/v {"value":2,"metadata":null} -> 200 "kind":"SECRET_REFERENCE","metadata":{"a":1}
		GET /cluster-variables/tenants/x/v -> 200 "scope":"TENANT","tenantId":"x","value":"2"
		POST /cluster-variables/tenants/x {"name":"v","value":1} -> 409
		POST /cluster-variables/tenants/none {"name":"v","value":1} -> 404 'none'
		POST /global-task-listeners {"id":"l","type":"t","eventTypes":["all"],"priority":1,"retries":1,"afterNonGlobal":true} -> 201
		PUT /global-task-listeners/l {"type":"t","eventTypes":["all"]} -> 200 "afterNonGlobal":false,"eventTypes":["all"],"id":"l","priority":50,"retries":3`)
	openMultiTenant(t).withOptions(APIOptions{Protected: true, Tenants: true}).as("eve").runScript(
		`POST /cluster-variables/tenants/none {"name":"v","value":1} -> 403`)
}
