//go:build integration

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

// serveWithAuth starts a cluster that requires authentication, with the administrator "robot", and returns its URL.
func serveWithAuth(t *testing.T, o tutti.Options) string {
	t.Helper()
	o.Partitions, o.Protected = 2, true
	c, err := tutti.Open(o)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(idleBeforeReads(c))
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
		if err := c.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	if o.OIDC == nil {
		_, err = c.CreateAdmin(t.Context(), "robot", password)
	} else {
		err = c.SeedIdentity(t.Context(), &identity.Membership{
			Member:    identity.Ref{Type: identity.TypeClient, ID: "robot"},
			Container: identity.Ref{Type: identity.TypeRole, ID: identity.Admin},
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	return server.URL
}

// serveTokens starts an identity provider for the client credentials grant and counts the tokens it issues.
func serveTokens(t *testing.T) (provider *mockoidc.MockOIDC, address string, issued *atomic.Int64) {
	t.Helper()
	provider, err := mockoidc.Run()
	if err != nil {
		t.Fatal(err)
	}
	issued = new(atomic.Int64)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		id, secret, ok := r.BasicAuth()
		if !ok {
			id, secret = r.FormValue("client_id"), r.FormValue("client_secret")
		}
		if id != "robot" || secret != password || r.FormValue("grant_type") != "client_credentials" {
			http.Error(w, `{"error":"invalid_client"}`, http.StatusUnauthorized)
			return
		}
		issued.Add(1)
		token, err := provider.Keypair.SignJWT(jwt.MapClaims{
			"iss":       provider.Issuer(),
			"sub":       "service",
			"client_id": id,
			"aud":       r.FormValue("audience"),
			"exp":       time.Now().Add(time.Hour).Unix(),
		})
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(map[string]any{"access_token": token, "token_type": "Bearer", "expires_in": 3600})
	}))
	t.Cleanup(func() { server.Close(); _ = provider.Shutdown() })
	return provider, server.URL + "/token", issued
}

// authEnvironments starts one cluster per authentication method and returns the clients' environment variables for
// each.
func authEnvironments(t *testing.T) map[string][]string {
	t.Helper()
	provider, address, issued := serveTokens(t)
	t.Cleanup(func() {
		if !t.Failed() && !t.Skipped() && issued.Load() == 0 {
			t.Error("no token was requested")
		}
	})
	return map[string][]string{
		"basic": {"CAMUNDA_REST_ADDRESS=" + serveWithAuth(t, tutti.Options{}), "CAMUNDA_AUTH_STRATEGY=BASIC",
			"CAMUNDA_BASIC_AUTH_USERNAME=robot", "CAMUNDA_BASIC_AUTH_PASSWORD=" + password},
		"tokens": {"CAMUNDA_REST_ADDRESS=" + serveWithAuth(t, tutti.Options{
			OIDC: &tutti.OIDC{Issuer: provider.Issuer(), ClientClaim: "client_id", Audiences: []string{"tutti"}},
		}),
			"CAMUNDA_AUTH_STRATEGY=OAUTH", "CAMUNDA_CLIENT_ID=robot", "CAMUNDA_CLIENT_SECRET=" + password,
			"CAMUNDA_OAUTH_URL=" + address,
			"CAMUNDA_TOKEN_AUDIENCE=tutti", "CAMUNDA_AUTHORIZATION_SERVER_URL=" + address},
	}
}

func TestClientsLogIn(t *testing.T) {
	t.Run("JavaScript", func(t *testing.T) {
		requirePrograms(t, "node", "npm")
		dir := copyProject(t, "javascript")
		run(t, dir, nil, "npm", "ci", "--no-audit", "--no-fund", "--loglevel=error")
		for name, env := range authEnvironments(t) {
			t.Run(name, func(t *testing.T) { expectPassed(t, run(t, dir, env, "node", "check.mjs", parcelModel(t))) })
		}
	})
	t.Run("Java", func(t *testing.T) {
		requirePrograms(t, "java", "mvn")
		dir := copyProject(t, "java")
		run(t, dir, nil, "mvn", "-q", "-B", "compile")
		for name, env := range authEnvironments(t) {
			_, address, _ := strings.Cut(env[0], "=")
			env = append(env, "CAMUNDA_CLIENT_CONFIG_PATH="+filepath.Join(t.TempDir(), "tokens")) // token cache
			t.Run(name, func(t *testing.T) {
				expectPassed(t, run(t, dir, env, "mvn", "-q", "-B", "exec:java", "-Dexec.args="+address+" "+parcelModel(t)+" "+
					filepath.Join(restModelsDir(t), "rating.dmn")))
			})
		}
	})
}
