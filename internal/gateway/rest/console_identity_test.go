package rest

import (
	"fmt"
	"testing"

	"github.com/golang-jwt/jwt/v5"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

func loginStep(username, password, want string) []string {
	return []string{"login", "POST", "/console/login",
		fmt.Sprintf(`{"username":%q,"password":%q}`, username, password), want}
}

func passwordStep(current, next, want string, header ...string) []string {
	return append([]string{"change from " + current, "POST", "/console/identity/password",
		fmt.Sprintf(`{"currentPassword":%q,"newPassword":%q}`, current, next), want}, header...)
}

func TestOwnPasswordNeedsNoPermissionAndEndsOtherSessions(t *testing.T) {
	s := openProtected(t)
	s.as("ada").runScript(`POST /users {"username":"bo","name":"Bo","password":"secret"} -> 201`)
	oldHash := s.cluster.Directory().User("bo").Password
	b, sessions := s.browse(APIOptions{Protected: true})
	b.page = false
	other := newBrowser(t, b.url)
	other.runSteps(loginStep("bo", "secret", "204"))
	b.runSteps(
		passwordStep("secret", "next", "401"),
		loginStep("bo", "secret", "204"),
		passwordStep("guess", "next", "403 the current password is wrong"),
		passwordStep("secret", "", "400"),
		passwordStep("secret", "next", "403 another origin", "Sec-Fetch-Site", "cross-site"),
		passwordStep("secret", "next", "204"),
		[]string{"this session", "GET", "/console/permissions", "", `200 "canChangePassword":true`},
	)
	stale := &globaltables.ChangePassword{Username: "bo", VerifiedHash: oldHash, NewHash: oldHash}
	if _, err := s.cluster.Execute(t.Context(), identity.Principal{}, stale); err == nil {
		t.Error("a change that verified the previous password succeeded")
	}
	other.runSteps(
		[]string{"another session", "GET", "/v2/authentication/me", "", "401 the session has ended"},
		loginStep("bo", "secret", "401"), loginStep("bo", "next", "204"),
	)
	if _, err := sessions.api.cluster.WaitIdle(t.Context()); err != nil { // failures are written in the background
		t.Fatal(err)
	}
	s.as("ada").runScript(`
		GET /users/bo -> 200 "name":"Bo"
		POST /audit-logs/search {"filter":{"actorId":"bo","entityKey":"bo","result":"FAIL"}} -> 200 "totalItems":1
		POST /audit-logs/search {"filter":{"actorId":"bo","operationType":"UPDATE"}} -> 200 password changed`)
}

func TestOwnPasswordSharesTheLoginLockout(t *testing.T) {
	b, _ := openProtected(t).browse(APIOptions{Protected: true})
	b.runSteps(loginStep("ada", "secret", "204"))
	for i := range maxFailures {
		b.runSteps(passwordStep(fmt.Sprint("guess", i), "next", "403"))
	}
	b.runSteps(passwordStep("secret", "next", "429 too many attempts"),
		loginStep("ada", "secret", "401 too many attempts"))
}

func TestOwnPasswordIsNotOfferedWithOIDC(t *testing.T) {
	s, provider, o := openWithProvider(t, oidc.Config{UsernameClaim: "sub"})
	b, _ := s.browse(o)
	b.page = false
	b.Transport = s.withToken(provider, jwt.MapClaims{"sub": "ada"}).client.Transport
	b.runSteps(
		passwordStep("secret", "next", "403 identity provider"),
		[]string{"the menu entry", "GET", "/console/permissions", "", `200 "canChangePassword":false`},
		[]string{"password resets are denied", "GET", "/console/permissions", "", `200 "updateUser"`},
	)
}

func TestConsoleMembershipsFollowOnlyReadableContainers(t *testing.T) {
	s := openProtected(t)
	s.as("ada").runScript(`
		POST /users {"username":"bo","password":"secret"} -> 201
		POST /groups {"groupId":"claims","name":"Claims"} -> 201
		PUT /groups/claims/users/bo -> 204
		POST /roles {"roleId":"clerk","name":"Clerk"} -> 201
		PUT /roles/clerk/groups/claims -> 204`)
	b, _ := s.browse(APIOptions{Protected: true})
	list := func(want string) []string {
		return []string{"memberships", "GET", "/console/identity/memberships?type=USER&id=bo", "", "200 " + want}
	}
	b.runSteps(
		loginStep("ada", "secret", "204"),
		list(`[{"type":"GROUP","id":"claims"},{"type":"ROLE","id":"clerk","viaType":"GROUP","viaId":"claims"}],`+
			`"restricted":[]`),
		loginStep("bo", "secret", "204"),
		list(`{"items":[],"restricted":["GROUP","ROLE","TENANT"]}`),
	)
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "bo"}, "GROUP", "*", "READ")
	b.runSteps(list(`{"items":[{"type":"GROUP","id":"claims"}],"restricted":["ROLE","TENANT"]}`))
}
