package clients

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/oauth2-proxy/mockoidc"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/auth/identity"
)

const password = "correct horse"

// guarded opens a cluster that lets in who logs in.
func guarded(t *testing.T, o tutti.Options) string {
	t.Helper()
	o.Partitions, o.Protected = 2, true
	c, err := tutti.Open(o)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(c.Handler())
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
		if err := c.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	if o.OIDC == nil {
		_, err = c.MakeAdmin(t.Context(), "robot", password)
	} else {
		err = c.Introduce(t.Context(), &identity.Membership{Member: identity.Ref{Type: identity.IsClient, ID: "robot"}, Body: identity.Ref{Type: identity.IsRole, ID: identity.Admin}})
	}
	if err != nil {
		t.Fatal(err)
	}
	return server.URL
}

// tokens gives tokens for client credentials, as an identity provider does, and counts them.
func tokens(t *testing.T) (provider *mockoidc.MockOIDC, address string, given *atomic.Int64) {
	t.Helper()
	provider, err := mockoidc.Run()
	if err != nil {
		t.Fatal(err)
	}
	given = new(atomic.Int64)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		id, secret, ok := r.BasicAuth()
		if !ok {
			id, secret = r.FormValue("client_id"), r.FormValue("client_secret")
		}
		if id != "robot" || secret != password || r.FormValue("grant_type") != "client_credentials" {
			http.Error(w, `{"error":"invalid_client"}`, http.StatusUnauthorized)
			return
		}
		given.Add(1)
		token, err := provider.Keypair.SignJWT(jwt.MapClaims{"iss": provider.Issuer(), "sub": "service", "client_id": id, "aud": r.FormValue("audience"), "exp": time.Now().Add(time.Hour).Unix()})
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(map[string]any{"access_token": token, "token_type": "Bearer", "expires_in": 3600})
	}))
	t.Cleanup(func() { server.Close(); _ = provider.Shutdown() })
	return provider, server.URL + "/token", given
}

// credentials are the ways in which public clients log in, by the variables that they read.
func credentials(t *testing.T) map[string][]string {
	t.Helper()
	provider, address, given := tokens(t)
	t.Cleanup(func() {
		if !t.Failed() && !t.Skipped() && given.Load() == 0 {
			t.Error("nobody asked for a token")
		}
	})
	return map[string][]string{
		"basic": {"CAMUNDA_REST_ADDRESS=" + guarded(t, tutti.Options{}), "CAMUNDA_AUTH_STRATEGY=BASIC",
			"CAMUNDA_BASIC_AUTH_USERNAME=robot", "CAMUNDA_BASIC_AUTH_PASSWORD=" + password},
		"tokens": {"CAMUNDA_REST_ADDRESS=" + guarded(t, tutti.Options{OIDC: &tutti.OIDC{Issuer: provider.Issuer(), ClientClaim: "client_id", Audiences: []string{"tutti"}}}),
			"CAMUNDA_AUTH_STRATEGY=OAUTH", "CAMUNDA_CLIENT_ID=robot", "CAMUNDA_CLIENT_SECRET=" + password, "CAMUNDA_OAUTH_URL=" + address,
			"CAMUNDA_TOKEN_AUDIENCE=tutti", "CAMUNDA_AUTHORIZATION_SERVER_URL=" + address},
	}
}

// TestClientsLogIn lets the public clients do their work on clusters that know them by a password or by a token.
func TestClientsLogIn(t *testing.T) {
	t.Run("JavaScript", func(t *testing.T) {
		need(t, "node", "npm")
		dir := copyOf(t, "javascript")
		run(t, dir, nil, "npm", "ci", "--no-audit", "--no-fund", "--loglevel=error")
		for name, env := range credentials(t) {
			t.Run(name, func(t *testing.T) { passed(t, run(t, dir, env, "node", "check.mjs", model(t))) })
		}
	})
	t.Run("Java", func(t *testing.T) {
		need(t, "java", "mvn")
		dir := copyOf(t, "java")
		run(t, dir, nil, "mvn", "-q", "-B", "compile")
		for name, env := range credentials(t) {
			_, address, _ := strings.Cut(env[0], "=")
			env = append(env, "CAMUNDA_CLIENT_CONFIG_PATH="+filepath.Join(t.TempDir(), "tokens")) // where it keeps tokens
			t.Run(name, func(t *testing.T) {
				passed(t, run(t, dir, env, "mvn", "-q", "-B", "exec:java", "-Dexec.args="+address+" "+model(t)+" "+filepath.Join(world(t), "rating.dmn")))
			})
		}
	})
}
