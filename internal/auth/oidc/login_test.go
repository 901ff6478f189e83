package oidc

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/go-jose/go-jose/v4"
	"github.com/oauth2-proxy/mockoidc"
)

// TestLogin runs the code flow against a third-party provider, and then tampers with each step.
func TestLogin(t *testing.T) {
	server, err := mockoidc.NewServer(nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := server.AddMiddleware(basicAsForm); err != nil {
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
	p, err := New(Config{
		Issuer:       server.Issuer(),
		ClientID:     server.ClientID,
		ClientSecret: server.ClientSecret,
		RedirectURL:  "https://tutti.example.com/sso-callback",
	})
	if err != nil {
		t.Fatal(err)
	}
	browser := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	visit := func() (Attempt, url.Values) {
		server.QueueUser(&mockoidc.MockUser{Subject: "ada"})
		address, attempt, err := p.Begin(t.Context(), "")
		if err != nil {
			t.Fatal(err)
		}
		response, err := browser.Get(address)
		if err != nil {
			t.Fatal(err)
		}
		_ = response.Body.Close()
		back, err := response.Location()
		if err != nil || !strings.HasPrefix(back.String(), "https://tutti.example.com/sso-callback?") {
			t.Fatalf("the provider leads to %v, %v", back, err)
		}
		return attempt, back.Query()
	}
	attempt, query := visit()
	if claims, _, err := p.Finish(t.Context(), attempt, query); err != nil || claims["sub"] != "ada" {
		t.Fatalf("%v, %v", claims, err)
	}
	if _, _, err := p.Finish(t.Context(), attempt, query); err == nil {
		t.Error("a code was accepted twice")
	}
	for name, spoil := range map[string]func(*Attempt, url.Values){
		"no login was begun":         func(a *Attempt, q url.Values) { *a = Attempt{}; q.Del("state") },
		"another browser's state":    func(_ *Attempt, q url.Values) { q.Set("state", "other") },
		"intercepted code":           func(a *Attempt, _ url.Values) { a.Verifier = strings.Repeat("x", 52) },
		"the token of another login": func(a *Attempt, _ url.Values) { a.Nonce = "other" },
		"another provider":           func(_ *Attempt, q url.Values) { q.Set("iss", "https://login.example.com") },
		"the provider's refusal":     func(_ *Attempt, q url.Values) { q.Set("error", "access_denied") },
		"no code":                    func(_ *Attempt, q url.Values) { q.Del("code") },
		"a code that is made up":     func(_ *Attempt, q url.Values) { q.Set("code", "guess") },
	} {
		attempt, query := visit()
		spoil(&attempt, query)
		if claims, _, err := p.Finish(t.Context(), attempt, query); err == nil {
			t.Errorf("%s: logged in as %v", name, claims)
		}
	}
}

func TestIDTokenAudience(t *testing.T) {
	i := newIssuer(t)
	p := i.provider(Config{ClientID: "tutti"})
	address, attempt, err := p.Begin(t.Context(), "http://localhost:8080/sso-callback")
	if err != nil || !strings.HasPrefix(address, i.url+"/login?tenant=1&") {
		t.Fatalf("%s, %v", address, err)
	}
	for _, c := range []struct {
		audience, party any
		good            bool
	}{
		{"tutti", nil, true},
		{"tutti", "tutti", true},
		{[]string{"tutti", "other"}, "tutti", true},
		{"other", nil, false},
		{"other", "tutti", false},
		{"tutti", "other", false},
		{[]string{"tutti", "other"}, nil, false},
		{nil, nil, false},
	} {
		i.idToken = i.token(first, jose.RS256, nil,
			i.with(map[string]any{"aud": c.audience, "azp": c.party, "nonce": attempt.Nonce}))
		if _, _, err := p.Finish(t.Context(), attempt,
			url.Values{"state": {attempt.State}, "code": {"c"}}); (err == nil) != c.good {
			t.Errorf("for %v, by %v: %v", c.audience, c.party, err)
		}
	}
}

// Keycloak puts roles in the access token. Its claims count if it is signed and has the same subject, but never
// override the ID token's.
func TestRolesAreInTheAccessToken(t *testing.T) {
	i := newIssuer(t)
	p := i.provider(Config{ClientID: "tutti"})
	_, attempt, err := p.Begin(t.Context(), "http://localhost:8080/sso-callback")
	if err != nil {
		t.Fatal(err)
	}
	i.idToken = i.token(first, jose.RS256, nil, i.with(map[string]any{
		"sub":   "ada",
		"aud":   "tutti",
		"nonce": attempt.Nonce,
		"name":  "Ada",
	}))
	hers := i.token(first, jose.RS256, nil, i.with(map[string]any{
		"sub":  "ada",
		"aud":  "account",
		"role": "ops",
		"name": "Root",
	}))
	for name, c := range map[string]struct {
		access string
		want   any
	}{
		"hers":           {hers, "ops"},
		"another user's": {i.token(first, jose.RS256, nil, i.with(map[string]any{"sub": "bob", "role": "ops"})), nil},
		"signed by none": {hers[:strings.LastIndexByte(hers, '.')+1] + "AAAA", nil},
		"opaque":         {"ya29.a0", nil},
	} {
		i.accessToken = c.access
		claims, _, err := p.Finish(t.Context(), attempt, url.Values{"state": {attempt.State}, "code": {"c"}})
		if err != nil || claims["role"] != c.want || claims["name"] != "Ada" {
			t.Errorf("with an access token that is %s: %v, %v", name, claims, err)
		}
	}
}

func TestClientAuthMethod(t *testing.T) {
	for take, want := range map[string]string{
		"":                    "basic s&1",
		"client_secret_basic": "basic s&1",
		"client_secret_post":  "form s&1",
	} {
		i := newIssuer(t)
		i.authMethod = take
		_, _, _ = i.provider(Config{ClientID: "tutti", ClientSecret: "s&1"}).exchange(t.Context(), Attempt{}, "code")
		if got, err := url.QueryUnescape(i.sent); err != nil || got != want {
			t.Errorf("with method %q the secret was sent as %q, want %q", take, got, want)
		}
	}
}

// basicAsForm works around mockoidc advertising basic authentication without supporting it.
func basicAsForm(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if id, secret, ok := r.BasicAuth(); ok && r.ParseForm() == nil {
			r.Form.Set("client_id", id)
			r.Form.Set("client_secret", secret)
		}
		next.ServeHTTP(w, r)
	})
}

func TestSignedUserInfo(t *testing.T) {
	i := newIssuer(t)
	sign := func(k jose.JSONWebKey, issuer, audience string) string {
		return i.token(k, jose.RS256, nil, map[string]any{"iss": issuer, "aud": audience, "sub": "ada", "role": "ops"})
	}
	for name, token := range map[string]string{
		"valid":          sign(first, i.url, "tutti"),
		"unknown key":    sign(second, i.url, "tutti"),
		"another issuer": sign(first, "https://login.example.com", "tutti"),
		"another client": sign(first, i.url, "other"),
	} {
		userInfo := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/jwt; charset=utf-8")
			_, _ = w.Write([]byte(token + "\n"))
		}))
		t.Cleanup(userInfo.Close)
		i.idToken = i.token(first, jose.RS256, nil, i.with(map[string]any{"aud": "tutti", "nonce": "n"}))
		claims, _, err := i.provider(Config{ClientID: "tutti", UserInfoURL: userInfo.URL}).
			Finish(t.Context(), Attempt{State: "s", Nonce: "n"}, url.Values{"state": {"s"}, "code": {"c"}})
		if isValid := name == "valid"; (err == nil) != isValid || (claims["role"] == "ops") != isValid {
			t.Errorf("%s: got %v, %v", name, claims, err)
		}
	}
}

func TestClaimsOfALoginAreLimited(t *testing.T) {
	i := newIssuer(t)
	i.idToken = i.token(first, jose.RS256, nil, i.with(map[string]any{"aud": "tutti", "nonce": "n"}))
	for size, isAccepted := range map[int]bool{60_000: true, 70_000: false} {
		userInfo := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprintf(w, `{"sub":"ada","profile":%q}`, strings.Repeat("x", size))
		}))
		t.Cleanup(userInfo.Close)
		_, _, err := i.provider(Config{ClientID: "tutti", UserInfoURL: userInfo.URL}).
			Finish(t.Context(), Attempt{State: "s", Nonce: "n"}, url.Values{"state": {"s"}, "code": {"c"}})
		if (err == nil) != isAccepted {
			t.Errorf("a claim of %d bytes: got %v", size, err)
		}
	}
}
