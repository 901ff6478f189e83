package rest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/golang-jwt/jwt/v5"
	"github.com/oauth2-proxy/mockoidc"

	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/gateway/basepath"
)

func TestProviderLoginAndLogoutBelowAPath(t *testing.T) {
	userInfo := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.Header.Get("Authorization"), "Bearer ey") {
			fmt.Fprint(w, `{"sub":"ada","teams":["sales"]}`)
		}
	}))
	defer userInfo.Close()
	s, provider, o := openWithProvider(t, oidc.Config{
		GroupsClaim: "teams", UserInfoURL: userInfo.URL, LogoutURL: "https://login.example.com/logout?realm=a",
	})
	_, sessions := s.browse(o)
	server := httptest.NewServer(basepath.Handler("/tutti", nil, sessions))
	defer server.Close()
	b := newBrowser(t, server.URL)
	logIn := func(subject string) {
		t.Helper()
		provider.QueueUser(&mockoidc.MockUser{Subject: subject})
		location := "/tutti/console/login?to=/tasks"
		for range 3 { // to the provider, to the callback, to the page
			_, header, _ := b.send("GET", location, "")
			location = header.Get("Location")
		}
		if location != "/tutti/tasks" {
			t.Fatalf("the login ends at %q", location)
		}
	}
	logIn("bob")
	b.runSteps([]string{"UserInfo about another subject", "GET", "/tutti/v2/authentication/me", "", `200 "groups":[]`})
	logIn("ada")
	b.runSteps(
		[]string{"groups from UserInfo", "GET", "/tutti/v2/authentication/me", "", `200 "groups":["sales"]`},
		[]string{"the cookie stays below the path", "GET", "/v2/authentication/me", "", "401"},
	)
	for session := range s.cluster.Directory().Sessions() {
		if bytes.Contains(session.IDToken, []byte("eyJhbGci")) {
			t.Error("the ID token is stored unencrypted")
		}
	}

	_, _, body := b.send("POST", "/tutti/logout", "")
	var response struct{ URL string }
	json.Unmarshal([]byte(body), &response)
	address, parameters, _ := strings.Cut(response.URL, "?")
	query, _ := url.ParseQuery(parameters)
	hint := jwt.MapClaims{}
	jwt.NewParser().ParseUnverified(query.Get("id_token_hint"), hint)
	if address != "https://login.example.com/logout" || query.Get("realm") != "a" || hint["sub"] != "ada" ||
		query.Get("post_logout_redirect_uri") != server.URL+"/tutti/" {
		t.Errorf("the logout returned %s", body)
	}
	b.runSteps([]string{"logged out", "GET", "/tutti/", "", `200 href="/tutti/console/login"`})
}

// The same username at another provider can be another person.
func TestSessionEndsWithItsProvider(t *testing.T) {
	s, provider, o := openWithProvider(t, oidc.Config{})
	b, _ := s.browse(o)
	provider.QueueUser(&mockoidc.MockUser{Subject: "ada"})
	location := "/console/login"
	for range 3 { // to the provider, to the callback, to the page
		_, header, _ := b.send("GET", location, "")
		location = header.Get("Location")
	}
	b.runSteps([]string{"logged in", "GET", "/v2/authentication/me", "", `200 "roles":["admin"]`})
	o.Provider, _ = oidc.New(oidc.Config{Issuer: "https://login.example.com", ClientID: "tutti"})
	restarted, _ := s.browse(o)
	restarted.Jar = b.Jar
	restarted.runSteps([]string{"another issuer", "GET", "/v2/authentication/me", "", "401 provider changed"})
}

func TestSessionCookieIsNewAndProtected(t *testing.T) {
	b, _ := openProtected(t).browse(APIOptions{Protected: true})
	_, header, _ := b.send("POST", "/login", "username=ada&password=secret",
		"Cookie", sessionCookie+"=planted", "X-Forwarded-Proto", "https")
	cookie, err := http.ParseSetCookie(header.Get("Set-Cookie"))
	if err != nil || cookie.Value == "planted" || !cookie.HttpOnly || !cookie.Secure || cookie.Domain != "" ||
		cookie.SameSite != http.SameSiteLaxMode {
		t.Errorf("got the cookie %v, %v", cookie, err)
	}
}
