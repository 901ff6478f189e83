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

// startIdentityProvider starts a third-party mock OIDC server.
func startIdentityProvider(t *testing.T) *mockoidc.MockOIDC {
	server, err := mockoidc.NewServer(nil)
	if err != nil {
		t.Fatal(err)
	}
	err = server.AddMiddleware(func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			// mockoidc advertises Basic client authentication but reads only the form.
			if id, secret, ok := r.BasicAuth(); ok && r.ParseForm() == nil {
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

// openWithProvider starts a server with OIDC authentication and the administrator ada.
func openWithProvider(t *testing.T, c oidc.Config) (*testServer, *mockoidc.MockOIDC, APIOptions) {
	server := startIdentityProvider(t)
	c.Issuer, c.ClientID, c.ClientSecret = server.Issuer(), server.ClientID, server.ClientSecret
	provider, err := oidc.New(c)
	if err != nil {
		t.Fatal(err)
	}
	o := APIOptions{Protected: true, Provider: provider}
	s := open(t, cluster.Options{Checks: identity.Checks{Authorizations: true}}, o)
	_, err = s.cluster.Execute(t.Context(), identity.Principal{}, &globaltables.SeedIdentity{
		ExternalTypes: []identity.Type{identity.TypeUser},
		Entries: []identity.Entry{
			&identity.Membership{
				Member:    identity.Ref{Type: identity.TypeUser, ID: "ada"},
				Container: identity.Ref{Type: identity.TypeRole, ID: identity.Admin},
			}},
	})
	if err != nil {
		t.Fatal(err)
	}
	return s, server, o
}

// bearerTransport adds a token to each request.
type bearerTransport struct {
	http.RoundTripper
	token string
}

func (b bearerTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	r.Header.Set("Authorization", "Bearer "+b.token)
	return b.RoundTripper.RoundTrip(r)
}

// withToken returns a client that sends a token with the given claims.
func (s *testServer) withToken(server *mockoidc.MockOIDC, claims jwt.MapClaims) *testServer {
	s.t.Helper()
	claims["iss"], claims["exp"] = server.Issuer(), time.Now().Add(time.Hour).Unix()
	if claims["aud"] == nil {
		claims["aud"] = server.ClientID
	}
	token, err := server.Keypair.SignJWT(claims)
	if err != nil {
		s.t.Fatal(err)
	}
	other, client := *s, *s.client
	client.Transport = bearerTransport{client.Transport, token}
	other.client = &client
	return &other
}

func TestTokenAuthentication(t *testing.T) {
	s, server, _ := openWithProvider(t, oidc.Config{ClientClaim: "client_id", Audiences: []string{"tutti"}})
	ada := s.withToken(server, jwt.MapClaims{"sub": "ada", "aud": "tutti", "name": "Ada", "email": "ada@example.com"})
	ada.runScript(`
		GET /authentication/me -> 200 "displayName":"Ada","email":"ada@example.com"
		POST /users {"username":"bo","password":"x"} -> 403 managed by the identity provider
		POST /setup/user {"username":"bo","password":"x"} -> 403 managed by the identity provider
		POST /groups {"groupId":"crew","name":"Crew"} -> 201
		PUT /groups/crew/users/bo -> 204
		PUT /roles/readonly-admin/groups/crew -> 204
		POST /mapping-rules {"mappingRuleId":"ops","name":"Ops","claimName":"$.org.team","claimValue":"ops"} -> 201
		PUT /roles/connectors/mapping-rules/ops -> 204
		POST /authorizations {"ownerType":"CLIENT","ownerId":"robot","resourceType":"MESSAGE","resourceId":"paid","permissionTypes":["CREATE"]} -> 201`)
	s.runScript(`GET /topology -> 401 send a token`)
	s.as("ada").runScript(`GET /topology -> 401 must use the Bearer scheme`)
	s.withToken(server, jwt.MapClaims{"sub": "ada", "aud": "other"}).runScript(`GET /topology -> 401 the token is invalid`)
	s.withToken(server, jwt.MapClaims{"aud": "tutti"}).runScript(`GET /topology -> 401 identifies no user`)
	const message = `POST /messages/publication {"name":"paid","correlationKey":"1"} -> `
	s.withToken(server, jwt.MapClaims{"sub": "bo", "aud": "tutti"}).runScript(`
		GET /authentication/me -> 200 "groups":["crew"]
		POST /roles/search {} -> 200 "totalItems":6
		` + message + `403`)
	s.withToken(server, jwt.MapClaims{"sub": "x", "client_id": "robot", "aud": "tutti"}).runScript(`
		GET /authentication/me -> 200 "username":"robot"
		` + message + `200`)
	s.withToken(server, jwt.MapClaims{"sub": "x", "client_id": "other", "aud": "tutti"}).runScript(message + `403`)
	s.withToken(server, jwt.MapClaims{
		"sub": "cy",
		"aud": "tutti",
		"org": map[string]any{"team": []string{"dev", "ops"}},
	}).runScript(`
		GET /authentication/me -> 200 "roles":["connectors"]
		` + message + `200`)
}

func TestGroupsComeFromTokenClaim(t *testing.T) {
	s, server, _ := openWithProvider(t, oidc.Config{GroupsClaim: "groups"})
	s.withToken(server, jwt.MapClaims{"sub": "ada"}).runScript(`
		POST /groups {"groupId":"crew","name":"Crew"} -> 403 managed by the identity provider
		POST /groups/search {} -> 403 managed by the identity provider
		PUT /roles/connectors/groups/%2Fsales%20team -> 204
		PUT /tenants/%3Cdefault%3E/groups/%2Fsales%20team -> 204
		GET /system/configuration -> 200 "isLoginDelegated":true
		PUT /roles/readonly-admin/groups/crew -> 204`)
	s.withToken(server, jwt.MapClaims{"sub": "bo", "groups": []string{"crew"}}).runScript(
		`GET /authentication/me -> 200 "roles":["readonly-admin"]`)
	s.withToken(server, jwt.MapClaims{"sub": "bo"}).runScript(`GET /authentication/me -> 200 "roles":[]`)
}

func TestBrowserLoginThroughProvider(t *testing.T) {
	s, server, o := openWithProvider(t, oidc.Config{UsernameClaim: "preferred_username"})
	b, _ := s.browse(o)
	follow := func(path string) string {
		t.Helper()
		status, header, text := b.send("GET", path, "")
		if status != http.StatusFound && status != http.StatusSeeOther {
			t.Fatalf("%s: expected a redirect, got %d %s", path, status, text)
		}
		return header.Get("Location")
	}
	if status, header, _ := b.send("GET", "/", "", "Sec-Fetch-Mode", "", "Accept", "text/html,*/*;q=0.8"); status !=
		http.StatusFound || !strings.HasPrefix(header.Get("Location"), server.AuthorizationEndpoint()) {
		t.Errorf("over plain HTTP a navigation returned %d %s", status, header.Get("Location"))
	}
	server.QueueUser(&mockoidc.MockUser{Subject: "1", PreferredUsername: "ada"})
	back := follow(follow("/tasks/7?a=b"))
	if !strings.HasPrefix(back, b.url+"/sso-callback?") {
		t.Fatalf("the provider redirects to %s", back)
	}
	if status, _, text := newBrowser(t, b.url).send("GET", back, ""); status != http.StatusUnauthorized ||
		!strings.Contains(text, "started in another browser") {
		t.Errorf("another browser completed the login: %d %s", status, text)
	}
	if to := follow(back); to != "/tasks/7?a=b" {
		t.Errorf("the login ends at %s", to)
	}
	b.runSteps(
		[]string{"logged in", "GET", "/v2/authentication/me", "", `200 "username":"ada"`},
		[]string{"the code is used up", "GET", back, "", "401 has expired"},
		[]string{"still logged in", "GET", "/v2/authentication/me", "", `200 "roles":["admin"]`},
		[]string{"not by a password", "POST", "/console/login", `{"username":"ada","password":"secret"}`,
			"401 identity provider"},
		[]string{"logout", "POST", "/logout", "", "204"},
		[]string{"no automatic login", "GET", "/", "", "200 You are logged out"},
		[]string{"API requests are not redirected", "GET", "/v2/authentication/me", "", "401"},
	)
	if to := follow("/console/login"); !strings.HasPrefix(to, server.AuthorizationEndpoint()) {
		t.Errorf("the login redirects to %s", to)
	}
}

// TestProviderOutage checks that the error page hides the provider's address and that the outage is logged once.
func TestProviderOutage(t *testing.T) {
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
		status, header, text := b.send("GET", "/tasks", "")
		if status != http.StatusServiceUnavailable || header.Get("Retry-After") == "" ||
			!strings.Contains(text, "Login is unavailable") || strings.Contains(text, "127.0.0.1") {
			t.Errorf("got %d %s", status, text)
		}
	}
	if n := strings.Count(log.String(), "Login through the identity provider is unavailable"); n != 1 {
		t.Errorf("the log has it %d times: %s", n, &log)
	}
}

func TestIDTokenIsNoCredential(t *testing.T) {
	s, server, _ := openWithProvider(t, oidc.Config{})
	const refused = "401 found an ID token"
	for _, c := range []struct {
		claims jwt.MapClaims
		want   string
	}{
		{jwt.MapClaims{}, "200"},
		{jwt.MapClaims{"nonce": "n", "typ": "Bearer"}, "200"},
		{jwt.MapClaims{"nonce": "n"}, refused},
		{jwt.MapClaims{"at_hash": "h"}, refused},
		{jwt.MapClaims{"c_hash": "h"}, refused},
		{jwt.MapClaims{"typ": "ID"}, refused},
		{jwt.MapClaims{"token_use": "id"}, refused},
	} {
		c.claims["sub"] = "ada"
		s.withToken(server, c.claims).runScript(`GET /topology -> ` + c.want)
	}
}

func TestClientCannotUseSavedFiltersOfUser(t *testing.T) {
	s, server, o := openWithProvider(t, oidc.Config{ClientClaim: "client_id", Audiences: []string{"tutti"}})
	filters := httptest.NewServer(NewAPI(s.cluster, o).SavedFilters("/filters", http.NotFoundHandler()))
	defer filters.Close()
	b := newBrowser(t, filters.URL)
	step := func(claim, method, path, want string) []string {
		caller := s.withToken(server, jwt.MapClaims{claim: "ada", "aud": "tutti"})
		return []string{claim, method, path, `{"address":"/tasks"}`, want,
			"Authorization", "Bearer " + caller.client.Transport.(bearerTransport).token}
	}
	b.runSteps(
		step("sub", "PUT", "/filters/mine", "204"),
		step("client_id", "GET", "/filters", "403 only users"),
		step("client_id", "DELETE", "/filters/mine", "403 only users"),
		step("sub", "GET", "/filters", "200 mine"),
	)
}
