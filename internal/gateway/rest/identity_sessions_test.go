package rest

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// logIn starts a session in a new browser.
func logIn(t *testing.T, url, username, userAgent string) *browser {
	t.Helper()
	b := newBrowser(t, url)
	b.page = false
	body := `{"username":"` + username + `","password":"secret"}`
	if status, _, text := b.send("POST", "/console/login", body, "User-Agent", userAgent); status != 204 {
		t.Fatalf("login of %s: %d %s", username, status, text)
	}
	return b
}

func (b *browser) expectLoggedIn(want bool) {
	b.t.Helper()
	if status, _, text := b.send("GET", "/v2/authentication/me", ""); (status == 200) != want {
		b.t.Errorf("logged in: want %t, got %d %s", want, status, text)
	}
}

func TestListingAndEndingSessions(t *testing.T) {
	s := openProtected(t)
	ada, bo := s.as("ada"), s.as("bo")
	ada.runScript(`POST /users {"username":"bo","password":"secret"} -> 201`)
	b, _ := s.browse(APIOptions{Protected: true})
	laptop, phone := logIn(t, b.url, "bo", "laptop"), logIn(t, b.url, "bo", "phone"+strings.Repeat("!", 300))
	office := logIn(t, b.url, "ada", "office")

	_, _, listed := laptop.send("POST", "/tutti/v1/sessions/search", `{}`)
	if !strings.Contains(listed, `"ipAddress":"127.0.0.1","userAgent":"laptop","isCurrent":true`) ||
		!strings.Contains(listed, `"phone`+strings.Repeat("!", 251)+`","isCurrent":false`) ||
		strings.Contains(listed, "office") {
		t.Errorf("bo's sessions: %s", listed)
	}
	ids := map[string]string{}
	all := ada.must("POST", "/tutti/v1/sessions/search", `{}`)
	for i := range 3 {
		ids[strings.TrimRight(all.text("items", i, "userAgent"), "!")] = all.text("items", i, "sessionId")
	}
	bo.runScript(`
		DELETE /tutti/v1/sessions/` + ids["office"] + ` -> 403
		DELETE /tutti/v1/users/ada/sessions -> 403
		DELETE /tutti/v1/sessions/` + ids["phone"] + ` -> 204
		DELETE /tutti/v1/sessions/` + ids["phone"] + ` -> 404`)
	phone.expectLoggedIn(false)
	laptop.expectLoggedIn(true)

	ada.runScript(`DELETE /tutti/v1/users/bo/sessions -> 204`)
	laptop.expectLoggedIn(false)
	office.expectLoggedIn(true)
	logIn(t, b.url, "bo", "tablet")
	ada.runScript(`
		PUT /users/bo {"password":"other"} -> 200
		POST /tutti/v1/sessions/search {"filter":{"username":"bo"}} -> 200 "totalItems":0
		POST /audit-logs/search {"filter":{"entityKey":"bo","actorId":"bo"}} -> 200 session ended
		POST /audit-logs/search {"filter":{"entityKey":"bo","actorId":"ada"}} -> 200 all sessions ended`)
}

func TestDisabledUserCannotAuthenticate(t *testing.T) {
	s := openProtected(t)
	ada, bo := s.as("ada"), s.as("bo")
	ada.runScript(`POST /users {"username":"bo","password":"secret"} -> 201`)
	b, _ := s.browse(APIOptions{Protected: true})
	session := logIn(t, b.url, "bo", "laptop")
	text, _ := bo.createToken(`{"name":"ci"}`)
	bo.runScript(`DELETE /tutti/v1/disabled-users/bo -> 403`)

	ada.runScript(`
		PUT /tutti/v1/disabled-users/bo -> 204
		PUT /tutti/v1/disabled-users/bo -> 204
		POST /tutti/v1/disabled-users/search {} -> 200 "username":"bo"
		POST /tutti/v1/api-tokens {"name":"more","username":"bo"} -> 409 disabled`)
	bo.runScript(`GET /topology -> 401 disabled`)
	s.withBearer(text).runScript(`GET /topology -> 401 disabled`)
	for password, want := range map[string]string{"secret": "disabled", "wrong": "password is wrong"} {
		status, header, body := b.send("POST", "/console/login", `{"username":"bo","password":"`+password+`"}`)
		if status < 400 || !strings.Contains(body, want) || header.Get("Set-Cookie") != "" {
			t.Errorf("login with %q: %d %s, want %q", password, status, body, want)
		}
	}

	ada.runScript(`
		DELETE /tutti/v1/disabled-users/bo -> 204
		POST /audit-logs/search {"filter":{"entityKey":"bo","actorId":"ada"}} -> 200 user disabled
		POST /audit-logs/search {"filter":{"entityKey":"bo","actorId":"ada"}} -> 200 user enabled`)
	bo.runScript(`GET /topology -> 200`)
	s.withBearer(text).runScript(`GET /topology -> 200`)
	session.expectLoggedIn(false)

	ada.runScript(`
		PUT /tutti/v1/disabled-users/bo -> 204
		DELETE /users/bo -> 204
		POST /users {"username":"bo","password":"secret"} -> 201`)
	bo.runScript(`GET /topology -> 200`)
}

func TestLastEnabledAdministratorStays(t *testing.T) {
	s := openProtected(t)
	s.as("ada").runScript(`
		POST /users {"username":"bo","password":"secret"} -> 201
		POST /users {"username":"cy","password":"secret"} -> 201
		POST /authorizations {"ownerType":"USER","ownerId":"cy","resourceType":"USER","resourceId":"*",\
			"permissionTypes":["UPDATE"]} -> 201
		PUT /roles/admin/users/bo -> 204
		PUT /tutti/v1/disabled-users/ada -> 409 yourself
		PUT /tutti/v1/disabled-users/bo -> 204
		DELETE /roles/admin/users/ada -> 409 last administrator`)
	s.as("cy").runScript(`PUT /tutti/v1/disabled-users/ada -> 409 last administrator`)
	unchecked := openWithChecks(t, identity.Checks{}).withOptions(APIOptions{})
	unchecked.runScript(`PUT /tutti/v1/disabled-users/ada -> 409 last administrator`)
}
