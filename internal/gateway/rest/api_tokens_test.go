package rest

import (
	"bytes"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// withBearer returns a client that sends a fixed token. Call it on a client without credentials.
func (s *testServer) withBearer(token string) *testServer {
	other, client := *s, *s.client
	client.Transport = bearerTransport{client.Transport, token}
	other.client = &client
	return &other
}

// createToken returns the text and id of a new API token.
func (s *testServer) createToken(body string) (text, id string) {
	s.t.Helper()
	created := s.must("POST", "/tutti/v1/api-tokens", body)
	return created.text("token"), created.text("tokenId")
}

// storeToken stores a token of ada with any dates, and returns its text.
func (s *testServer) storeToken(name string, expires time.Time) string {
	s.t.Helper()
	token := identity.APIToken{Name: name, Username: "ada", CreatedAt: 1, ExpiresAt: expires.UnixMilli()}
	text := token.GenerateSecret()
	ada := identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: "ada"}}
	if _, err := s.cluster.Execute(s.t.Context(), ada, &globaltables.CreateAPIToken{Token: token}); err != nil {
		s.t.Fatal(err)
	}
	return text
}

func TestAPITokenLifecycle(t *testing.T) {
	s := openProtected(t)
	ada, bo := s.as("ada"), s.as("bo")
	ada.runScript(`
		POST /users {"username":"bo","password":"secret"} -> 201
		PUT /roles/readonly-admin/users/bo -> 204`)
	created := bo.must("POST", "/tutti/v1/api-tokens", `{"name":"ci"}`)
	text, id := created.text("token"), created.text("tokenId")
	from, _ := time.Parse(time.RFC3339, created.text("creationDate"))
	if to, _ := time.Parse(time.RFC3339, created.text("expirationDate")); to.Sub(from) != 90*24*time.Hour {
		t.Errorf("the default lifetime is not 90 days: %v", created)
	}
	secret := text[strings.LastIndex(text, "_")+1:]
	listed := ada.must("POST", "/tutti/v1/api-tokens/search", `{}`)
	if stored := codec.Encode(s.cluster.Directory().APIToken(id)); bytes.Contains(stored, []byte(secret)) ||
		strings.Contains(listed.String(), secret) || listed.text("items", 0, "name") != "ci" {
		t.Errorf("the secret is stored or listed, or the token is not listed: %v", listed)
	}
	s.withBearer(text).runScript(`
		GET /authentication/me -> 200 "username":"bo"
		GET /users/ada -> 200
		DELETE /users/ada -> 403
		POST /tutti/v1/api-tokens {"name":"child"} -> 403
		DELETE /tutti/v1/api-tokens/` + id + ` -> 403
		DELETE /tutti/v1/users/bo/sessions -> 403`)
	asPassword := *s
	asPassword.client = &http.Client{Transport: basicAuthTransport{s.client.Transport, "any", text}}
	asPassword.runScript(`GET /authentication/me -> 200 "username":"bo"`)
	s.withBearer(strings.TrimSuffix(text, secret) + strings.Repeat("A", 26)).runScript(`GET /topology -> 401 unknown`)

	api := &interruptedAPI{Handler: RequireAdmin(NewAPI(s.cluster, APIOptions{Protected: true}), nil)}
	w := api.post("/", "", http.Header{"Authorization": {"Bearer " + text[:30]}})
	if got := w.Header().Get("Www-Authenticate"); got != `Bearer realm="tutti", error="invalid_token"` ||
		!strings.Contains(w.Body.String(), "not a complete API token") {
		t.Errorf("a truncated token gets the challenge %q and %s", got, w.Body)
	}

	ada.runScript(`DELETE /roles/readonly-admin/users/bo -> 204`)
	s.withBearer(text).runScript(`GET /users/ada -> 403`)
	adminText, adminID := ada.createToken(`{"name":"ci"}`)
	s.withBearer(adminText).runScript(`POST /tutti/v1/api-tokens {"name":"child"} -> 403 cannot create tokens`)
	bo.runScript(`
		POST /tutti/v1/api-tokens/search {} -> 200 "totalItems":1
		POST /tutti/v1/api-tokens {"name":"ci"} -> 409 already has
		POST /tutti/v1/api-tokens {"name":"stolen","username":"ada"} -> 403
		DELETE /tutti/v1/api-tokens/` + adminID + ` -> 403
		DELETE /tutti/v1/api-tokens/` + id + ` -> 204
		DELETE /tutti/v1/api-tokens/` + id + ` -> 404`)
	s.withBearer(text).runScript(`GET /topology -> 401 revoked`)

	text, _ = ada.createToken(`{"name":"for bo","username":"bo"}`)
	s.withBearer(text).runScript(`GET /authentication/me -> 200 "username":"bo"`)
	ada.runScript(`
		POST /audit-logs/search {"filter":{"entityKey":"bo","actorId":"bo"}} -> 200 API token 'ci' created
		POST /audit-logs/search {"filter":{"entityKey":"bo","actorId":"bo"}} -> 200 API token 'ci' revoked
		DELETE /users/bo -> 204
		POST /users {"username":"bo","password":"secret"} -> 201`)
	s.withBearer(text).runScript(`GET /topology -> 401 revoked`)
}

func TestInvalidAPITokenRequests(t *testing.T) {
	s := openProtected(t)
	in := func(days int) string { return time.Now().AddDate(0, 0, days).Format(time.RFC3339) }
	s.as("ada").runScript(`
		POST /users {"username":"bo","password":"secret"} -> 201
		POST /tutti/v1/api-tokens {"name":" "} -> 400 'name' must not be blank
		POST /tutti/v1/api-tokens {"name":"a\nb"} -> 400 control characters
		POST /tutti/v1/api-tokens {"name":"a","username":"nobody"} -> 404
		POST /tutti/v1/api-tokens {"name":"a","expirationDate":"` + in(-1) + `"} -> 400 expirationDate
		POST /tutti/v1/api-tokens {"name":"a","expirationDate":"` + in(367) + `"} -> 400 366 days
		POST /tutti/v1/api-tokens {"name":"a","tenantIds":["north"]} -> 400 multi-tenancy is disabled
		POST /tutti/v1/api-tokens {"name":"a","permissions":[]} -> 400 permissions
		POST /tutti/v1/api-tokens {"name":"a","permission":[]} -> 400 permission
		POST /tutti/v1/api-tokens {"name":"a","permissions":[\
			{"resourceType":"USER","resourceId":"a*","permissionTypes":["READ"]}]} -> 400 partial wildcards
		POST /tutti/v1/api-tokens {"name":"a","permissions":[\
			{"resourceType":"USER","resourceId":"*","permissionTypes":["CLAIM"]}]} -> 400 support only
		POST /tutti/v1/api-tokens {"name":"a","username":"bo","permissions":[\
			{"resourceType":"USER","resourceId":"*","permissionTypes":["READ"]}]} -> 400 which 'bo' does not have
		POST /tutti/v1/api-tokens {"name":"a","expirationDate":"` + in(365) + `"} -> 201`)
	for i := range 49 {
		s.storeToken(fmt.Sprint(i), time.Now().Add(time.Hour))
	}
	s.as("ada").runScript(`
		POST /tutti/v1/api-tokens {"name":"b"} -> 409 limit of 50
		POST /tutti/v1/api-tokens {"name":"b","username":"bo"} -> 201`)
}

func TestExpiredAPITokens(t *testing.T) {
	s := openProtected(t)
	recent := s.storeToken("recent", time.Now().AddDate(0, 0, -29))
	old := s.storeToken("old", time.Now().AddDate(0, 0, -31))
	s.withBearer(old).runScript(`GET /topology -> 401 'old' expired at`)
	s.as("ada").createToken(`{"name":"new"}`)
	s.withBearer(recent).runScript(`GET /topology -> 401 'recent' expired at`)
	found := s.as("ada").must("POST", "/tutti/v1/api-tokens/search", `{"sort":[{"field":"expirationDate"}]}`)
	if found.text("items", 0, "name") != "recent" || found.text("items", 1, "name") != "new" ||
		found.at("items", 2) != nil {
		t.Errorf("want the tokens recent and new, got %v", found)
	}
}

const startsPlain = `{"name":"starter","permissions":[
	{"resourceType":"PROCESS_DEFINITION","resourceId":"plain","permissionTypes":["CREATE_PROCESS_INSTANCE"]},
	{"resourceType":"USER","resourceId":"*","permissionTypes":["READ"]}]}`

// The restrictions also hold on a server that gives every user all permissions.
func TestAPITokenHasOnlyItsPermissions(t *testing.T) {
	for _, checks := range []identity.Checks{{Authorizations: true}, {}} {
		s := openWithChecks(t, checks)
		ada := s.as("ada")
		ada.deploy("plain.bpmn", "picking.bpmn")
		text, _ := ada.createToken(startsPlain)
		s.withBearer(text).runScript(`
			POST /process-instances {"processDefinitionId":"plain"} -> 200
			POST /process-instances {"processDefinitionId":"picking"} -> 403
			POST /process-instances/search {} -> 200 "totalItems":0
			GET /users/ada -> 200
			PUT /users/ada {"password":"other"} -> 403`)
		full, _ := ada.createToken(`{"name":"full"}`)
		api := NewAPI(s.cluster, APIOptions{Protected: true})
		management := &interruptedAPI{Handler: RequireAdmin(api, http.NotFoundHandler())}
		for token, want := range map[string]int{text: 403, full: 404} {
			if w := management.post("/", "", http.Header{"Authorization": {"Bearer " + token}}); w.Code != want {
				t.Errorf("%+v: the management port responds with %d, want %d", checks, w.Code, want)
			}
		}
	}
}

func TestAPITokenNeverExceedsItsOwner(t *testing.T) {
	s := openProtected(t)
	ada, bo := s.as("ada"), identity.Ref{Type: identity.TypeUser, ID: "bo"}
	ada.runScript(`POST /users {"username":"bo","password":"secret"} -> 201`)
	s.grant(bo, "USER", "bo", "READ", "DELETE")
	text, _ := s.as("bo").createToken(
		`{"name":"a","permissions":[{"resourceType":"USER","resourceId":"*","permissionTypes":["READ"]}]}`)
	s.withBearer(text).runScript(`
		GET /users/bo -> 200
		GET /users/ada -> 403
		DELETE /users/bo -> 403`)
}

func TestAPITokenHasOnlyItsTenants(t *testing.T) {
	s := openWithChecks(t, identity.Checks{Authorizations: true, Tenants: true}).
		withOptions(APIOptions{Protected: true, Tenants: true})
	ada := s.as("ada")
	ada.runScript(`
		POST /tenants {"tenantId":"north","name":"North"} -> 201
		POST /tutti/v1/api-tokens {"name":"a","tenantIds":["north"]} -> 400 which 'ada' does not have
		PUT /tenants/north/users/ada -> 204
		POST /cluster-variables/tenants/%3Cdefault%3E {"name":"a","value":1} -> 200`)
	text, _ := ada.createToken(`{"name":"a","tenantIds":["north"]}`)
	s.withBearer(text).runScript(`
		POST /cluster-variables/search {} -> 200 "totalItems":0
		POST /cluster-variables/tenants/north {"name":"b","value":1} -> 200
		POST /cluster-variables/tenants/%3Cdefault%3E {"name":"b","value":1} -> 403
		POST /cluster-variables/global {"name":"b","value":1} -> 403
		GET /users/ada -> 200
		PUT /users/ada {"password":"taken over"} -> 403
		POST /users {"username":"eve","password":"secret"} -> 403
		PUT /roles/admin/clients/eve -> 403
		PUT /clock {"timestamp":4000000000000} -> 403`)
	ada.runScript(`
		POST /tutti/v1/api-tokens {"name":"b","tenantIds":["north"],"permissions":[\
			{"resourceType":"USER","resourceId":"*","permissionTypes":["UPDATE"]}]} -> 400 affects all tenants
		DELETE /tenants/north/users/ada -> 204`)
	s.withBearer(text).runScript(`POST /cluster-variables/tenants/north {"name":"c","value":1} -> 403`)
}

func TestPollWithRevokedAPITokenGetsNoJob(t *testing.T) {
	s := openProtected(t)
	ada, api := s.as("ada"), newInterruptedAPI(s, APIOptions{Protected: true})
	ada.deploy("shipping.bpmn", "picking.bpmn")
	ada.runScript(`
		POST /users {"username":"bo","password":"secret"} -> 201
		PUT /roles/connectors/users/bo -> 204`)
	text, id := s.as("bo").createToken(`{"name":"worker"}`)
	token := http.Header{"Authorization": {"Bearer " + text}}
	run := func(script string) func() { return func() { ada.runScript(script) } }
	api.expectPoll(ada, token, "jobKey", run(`PUT /users/bo {"password":"other"} -> 200`))
	api.expectPoll(ada, token, `"jobs":[]`, run(`PUT /tutti/v1/disabled-users/bo -> 204`))
	ada.runScript(`DELETE /tutti/v1/disabled-users/bo -> 204`)
	api.expectPoll(ada, token, `"jobs":[]`, run(`DELETE /tutti/v1/api-tokens/`+id+` -> 204`))
}

// An API token has no claims, because nothing would update them when the identity provider changes the user.
func TestAPITokenOfAProviderUser(t *testing.T) {
	s, server, _ := openWithProvider(t, oidc.Config{ClientClaim: "client_id", GroupsClaim: "groups"})
	ada := s.withToken(server, jwt.MapClaims{"sub": "ada"})
	ada.runScript(`
		POST /mapping-rules {"mappingRuleId":"ops","name":"Ops","claimName":"team","claimValue":"ops"} -> 201
		PUT /roles/admin/mapping-rules/ops -> 204`)
	bo := s.withToken(server, jwt.MapClaims{"sub": "bo", "team": "ops"})
	bo.runScript(`POST /tutti/v1/api-tokens ` + strings.ReplaceAll(startsPlain, "\n", "") + ` -> 400 not assigned`)
	text, _ := bo.createToken(`{"name":"a"}`)
	s.withBearer(text).runScript(`GET /roles/admin -> 403`)
	ada.runScript(`PUT /roles/readonly-admin/users/bo -> 204`)
	s.withBearer(text).runScript(`GET /roles/admin -> 200`)
	s.withOptions(APIOptions{Protected: true}).withBearer(text).runScript(`GET /topology -> 401 another authentication`)
	other, err := oidc.New(oidc.Config{Issuer: "https://other.example.com", Audiences: []string{"tutti"}})
	if err != nil {
		t.Fatal(err)
	}
	s.withOptions(APIOptions{Protected: true, Provider: other}).withBearer(text).runScript(`GET /topology -> 401 provider`)

	ada.runScript(`PUT /tutti/v1/disabled-users/bo -> 204`)
	bo.runScript(`GET /topology -> 401 disabled`)
	s.withBearer(text).runScript(`GET /topology -> 401 disabled`)
	s.withToken(server, jwt.MapClaims{"client_id": "bo"}).runScript(`
		GET /topology -> 200
		POST /tutti/v1/api-tokens {"name":"a"} -> 403`)
}

func TestCredentialsCanBeRevokedWhileRecovering(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	_, id := ada.createToken(`{"name":"stolen"}`)
	ada.runScript(`
		POST /users {"username":"bo","password":"secret"} -> 201
		PATCH /mode?mode=RECOVERING -> 200
		POST /users {"username":"cy","password":"secret"} -> 503
		DELETE /tutti/v1/api-tokens/` + id + ` -> 204
		DELETE /tutti/v1/users/bo/sessions -> 204
		PUT /tutti/v1/disabled-users/bo -> 204`)
}
