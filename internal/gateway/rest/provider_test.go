package rest

import (
	"bytes"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/oauth2-proxy/mockoidc"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

// identityProvider is one that others wrote.
func identityProvider(t *testing.T) *mockoidc.MockOIDC {
	server, err := mockoidc.NewServer(nil)
	if err != nil {
		t.Fatal(err)
	}
	err = server.AddMiddleware(func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if id, secret, ok := r.BasicAuth(); ok && r.ParseForm() == nil { // which it says that it takes
				r.Form.Set("client_id", id)
				r.Form.Set("client_secret", secret)
			}
			next.ServeHTTP(w, r)
		})
	})
	if err != nil {
		t.Fatal(err)
	}
	at, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	if err := server.Start(at, nil); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Shutdown() })
	return server
}

// provided is a site where an identity provider knows everybody: ada may do everything.
func provided(t *testing.T, c oidc.Config) (*site, *mockoidc.MockOIDC, APIOptions) {
	server := identityProvider(t)
	c.Issuer, c.ClientID, c.ClientSecret = server.Issuer(), server.ClientID, server.ClientSecret
	provider, err := oidc.New(c)
	if err != nil {
		t.Fatal(err)
	}
	o := APIOptions{Protected: true, Provider: provider}
	s := open(t, cluster.Options{Checks: identity.Checks{Authorizations: true}}, o)
	_, err = s.cluster.Execute(t.Context(), identity.Principal{}, &globaltables.SeedIdentity{ExternalTypes: []identity.Type{identity.TypeUser}, Entries: []identity.Entry{
		&identity.Membership{Member: identity.Ref{Type: identity.TypeUser, ID: "ada"}, Container: identity.Ref{Type: identity.TypeRole, ID: identity.Admin}}}})
	if err != nil {
		t.Fatal(err)
	}
	return s, server, o
}

// bearer sends a token with each request.
type bearer struct {
	http.RoundTripper
	token string
}

func (b bearer) RoundTrip(r *http.Request) (*http.Response, error) {
	r.Header.Set("Authorization", "Bearer "+b.token)
	return b.RoundTripper.RoundTrip(r)
}

// with is the same site for whom a token of these claims names.
func (s *site) with(server *mockoidc.MockOIDC, claims jwt.MapClaims) *site {
	s.t.Helper()
	claims["iss"], claims["exp"] = server.Issuer(), time.Now().Add(time.Hour).Unix()
	token, err := server.Keypair.SignJWT(claims)
	if err != nil {
		s.t.Fatal(err)
	}
	other, client := *s, *s.client
	client.Transport = bearer{client.Transport, token}
	other.client = &client
	return &other
}

// TestTokens lets people and programs work that an identity provider knows, by what it says of them.
func TestTokens(t *testing.T) {
	s, server, _ := provided(t, oidc.Config{ClientClaim: "client_id", Audiences: []string{"tutti"}})
	ada := s.with(server, jwt.MapClaims{"sub": "ada", "aud": "tutti", "name": "Ada", "email": "ada@example.com"})
	ada.walk(`
		GET /authentication/me -> 200 "displayName":"Ada","email":"ada@example.com"
		POST /users {"username":"bo","password":"x"} -> 403 kept by the identity provider
		POST /setup/user {"username":"bo","password":"x"} -> 403 kept by the identity provider
		POST /groups {"groupId":"crew","name":"Crew"} -> 201
		PUT /groups/crew/users/bo -> 204
		PUT /roles/readonly-admin/groups/crew -> 204
		POST /mapping-rules {"mappingRuleId":"ops","name":"Ops","claimName":"$.org.team","claimValue":"ops"} -> 201
		PUT /roles/connectors/mapping-rules/ops -> 204
		POST /authorizations {"ownerType":"CLIENT","ownerId":"robot","resourceType":"MESSAGE","resourceId":"paid","permissionTypes":["CREATE"]} -> 201`)
	s.walk(`GET /topology -> 401 send a token`)
	s.as("ada").walk(`GET /topology -> 401 must be of the kind Bearer`)
	s.with(server, jwt.MapClaims{"sub": "ada", "aud": "other"}).walk(`GET /topology -> 401 the token is not good`)
	s.with(server, jwt.MapClaims{"aud": "tutti"}).walk(`GET /topology -> 401 names nobody`)
	const message = `POST /messages/publication {"name":"paid","correlationKey":"1"} -> `
	s.with(server, jwt.MapClaims{"sub": "bo", "aud": "tutti"}).walk(`
		GET /authentication/me -> 200 "groups":["crew"]
		POST /roles/search {} -> 200 "totalItems":6
		` + message + `403`)
	s.with(server, jwt.MapClaims{"sub": "x", "client_id": "robot", "aud": "tutti"}).walk(`
		GET /authentication/me -> 200 "username":"robot"
		` + message + `200`)
	s.with(server, jwt.MapClaims{"sub": "x", "client_id": "other", "aud": "tutti"}).walk(message + `403`)
	s.with(server, jwt.MapClaims{"sub": "cy", "aud": "tutti", "org": map[string]any{"team": []string{"dev", "ops"}}}).walk(`
		GET /authentication/me -> 200 "roles":["connectors"]
		` + message + `200`)
}

// TestGroupsOfTheProvider come with the tokens, and from nowhere else.
func TestGroupsOfTheProvider(t *testing.T) {
	s, server, _ := provided(t, oidc.Config{GroupsClaim: "groups"})
	s.with(server, jwt.MapClaims{"sub": "ada"}).walk(`
		POST /groups {"groupId":"crew","name":"Crew"} -> 403 come with the tokens
		PUT /roles/readonly-admin/groups/crew -> 204`)
	s.with(server, jwt.MapClaims{"sub": "bo", "groups": []string{"crew"}}).walk(`GET /authentication/me -> 200 "roles":["readonly-admin"]`)
	s.with(server, jwt.MapClaims{"sub": "bo"}).walk(`GET /authentication/me -> 200 "roles":[]`)
}

// TestLoginAtTheProvider goes the way of a browser: from a page to the provider, back, and to that page.
func TestLoginAtTheProvider(t *testing.T) {
	s, server, o := provided(t, oidc.Config{UsernameClaim: "preferred_username"})
	b, _ := s.browse(o)
	follow := func(path string) string {
		t.Helper()
		status, header, text := b.ask("GET", path, "")
		if status != http.StatusFound && status != http.StatusSeeOther {
			t.Fatalf("%s: expected to be led on, got %d %s", path, status, text)
		}
		return header.Get("Location")
	}
	if status, header, _ := b.ask("GET", "/", "", "Sec-Fetch-Mode", "", "Accept", "text/html,*/*;q=0.8"); status != http.StatusFound || !strings.HasPrefix(header.Get("Location"), server.AuthorizationEndpoint()) {
		t.Errorf("over plain HTTP a page is answered %d %s", status, header.Get("Location"))
	}
	server.QueueUser(&mockoidc.MockUser{Subject: "1", PreferredUsername: "ada"})
	back := follow(follow("/tasks/7?a=b"))
	if !strings.HasPrefix(back, b.url+"/sso-callback?") {
		t.Fatalf("the provider leads to %s", back)
	}
	if status, _, text := newBrowser(t, b.url).ask("GET", back, ""); status != http.StatusUnauthorized || !strings.Contains(text, "not begun in this browser") {
		t.Errorf("another browser brings the login to its end: %d %s", status, text)
	}
	if to := follow(back); to != "/tasks/7?a=b" {
		t.Errorf("the login ends at %s", to)
	}
	b.walk(
		[]string{"logged in", "GET", "/v2/authentication/me", "", `200 "username":"ada"`},
		[]string{"the code is used up", "GET", back, "", "401 not begun"},
		[]string{"still logged in", "GET", "/v2/authentication/me", "", `200 "roles":["admin"]`},
		[]string{"not by a password", "POST", "/console/login", `{"username":"ada","password":"secret"}`, "401 identity provider"},
		[]string{"leaving", "POST", "/logout", "", "204"},
		[]string{"not in again at once", "GET", "/", "", "200 You are logged out"},
		[]string{"an API is no page", "GET", "/v2/authentication/me", "", "401"},
	)
	if to := follow("/console/login"); !strings.HasPrefix(to, server.AuthorizationEndpoint()) {
		t.Errorf("the way in again is %s", to)
	}
}

// TestTheProviderIsDown: who opens a page reads so, and neither where the provider is nor a line in the log for each.
func TestTheProviderIsDown(t *testing.T) {
	closed := httptest.NewServer(nil)
	closed.Close()
	provider, err := oidc.New(oidc.Config{Issuer: closed.URL, ClientID: "tutti"})
	if err != nil {
		t.Fatal(err)
	}
	var log bytes.Buffer
	o := APIOptions{Protected: true, Provider: provider, Logger: slog.New(slog.NewTextHandler(&log, nil))}
	b, _ := open(t, cluster.Options{Checks: identity.Checks{Authorizations: true}}, o).browse(o)
	for range 3 {
		status, header, text := b.ask("GET", "/tasks", "")
		if status != http.StatusServiceUnavailable || header.Get("Retry-After") == "" || !strings.Contains(text, "Nobody can log in now") || strings.Contains(text, "127.0.0.1") {
			t.Errorf("got %d %s", status, text)
		}
	}
	if n := strings.Count(log.String(), "Nobody can log in"); n != 1 {
		t.Errorf("the log has it %d times: %s", n, &log)
	}
}
