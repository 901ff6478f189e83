package oidc

import (
	"context"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"
)

// issuer is a fake identity provider.
type issuer struct {
	t           testing.TB
	url         string
	now         time.Time
	mu          sync.Mutex
	keys        []jose.JSONWebKey // published keys
	down        bool
	keyRequests int
	requests    int
	idToken     string // returned for any code
	accessToken string // returned for any code
	authMethod  string // advertised client authentication method, if any
	sent        string // method and secret of the last token request
}

var (
	first, second = rsaKey("first"), rsaKey("second")
	curve         = func() jose.JSONWebKey {
		k, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
		return key(k, "curve", err)
	}()
	edwards = func() jose.JSONWebKey {
		_, k, err := ed25519.GenerateKey(rand.Reader)
		return key(k, "edwards", err)
	}()
)

func rsaKey(id string) jose.JSONWebKey {
	k, err := rsa.GenerateKey(rand.Reader, 2048)
	return key(k, id, err)
}

func key(private any, id string, err error) jose.JSONWebKey {
	if err != nil {
		panic(err)
	}
	return jose.JSONWebKey{Key: private, KeyID: id}
}

func newIssuer(t testing.TB) *issuer {
	i := &issuer{
		t:           t,
		accessToken: "opaque",
		now:         time.Unix(1_700_000_000, 0),
		keys:        []jose.JSONWebKey{first, curve, edwards},
	}
	server := httptest.NewServer(i)
	t.Cleanup(server.Close)
	i.url = server.URL
	return i
}

func (i *issuer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.requests++
	w.Header().Set("Content-Type", "application/json")
	switch {
	case i.down:
		http.Error(w, "down", http.StatusBadGateway)
	case r.URL.Path == "/.well-known/openid-configuration":
		discovery := map[string]any{"issuer": i.url, "jwks_uri": i.url + "/keys",
			"authorization_endpoint": i.url + "/login?tenant=1", "token_endpoint": i.url + "/token"}
		if i.authMethod != "" {
			discovery["token_endpoint_auth_methods_supported"] = []string{i.authMethod}
		}
		_ = json.NewEncoder(w).Encode(discovery)
	case r.URL.Path == "/token":
		if _, secret, ok := r.BasicAuth(); ok {
			i.sent = "basic " + secret
		} else {
			i.sent = "form " + r.FormValue("client_secret")
		}
		_ = json.NewEncoder(w).Encode(map[string]string{"id_token": i.idToken, "access_token": i.accessToken})
	default:
		i.keyRequests++
		set := jose.JSONWebKeySet{}
		for _, k := range i.keys {
			set.Keys = append(set.Keys, k.Public())
		}
		_ = json.NewEncoder(w).Encode(set)
	}
}

func (i *issuer) provider(c Config) *Provider {
	i.t.Helper()
	c.Issuer, c.Now = i.url, func() time.Time { return i.now }
	p, err := New(c)
	if err != nil {
		i.t.Fatal(err)
	}
	return p
}

// validClaims returns the claims of a valid token.
func (i *issuer) validClaims() map[string]any {
	return map[string]any{
		"iss": i.url,
		"sub": "ada",
		"aud": []string{"other", "tutti"},
		"exp": i.now.Add(time.Hour).Unix(),
		"iat": i.now.Unix(),
	}
}

// token signs claims, or any text.
func (i *issuer) token(
	k jose.JSONWebKey, algorithm jose.SignatureAlgorithm, header map[jose.HeaderKey]any, claims any,
) string {
	i.t.Helper()
	text, ok := claims.(string)
	if !ok {
		data, err := json.Marshal(claims)
		if err != nil {
			i.t.Fatal(err)
		}
		text = string(data)
	}
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: algorithm, Key: k}, &jose.SignerOptions{ExtraHeaders: header})
	if err != nil {
		i.t.Fatal(err)
	}
	signed, err := signer.Sign([]byte(text))
	if err != nil {
		i.t.Fatal(err)
	}
	out, err := signed.CompactSerialize()
	if err != nil {
		i.t.Fatal(err)
	}
	return out
}

// with returns valid claims with overrides. A nil value removes a claim.
func (i *issuer) with(other map[string]any) map[string]any {
	claims := i.validClaims()
	maps.Copy(claims, other)
	maps.DeleteFunc(claims, func(_ string, v any) bool { return v == nil })
	return claims
}

func TestGoodTokens(t *testing.T) {
	i := newIssuer(t)
	p := i.provider(Config{Audiences: []string{"tutti"}})
	bare := first
	bare.KeyID = ""
	for name, token := range map[string]string{
		"RS256":           i.token(first, jose.RS256, nil, i.validClaims()),
		"PS512":           i.token(first, jose.PS512, nil, i.validClaims()),
		"ES256":           i.token(curve, jose.ES256, nil, i.validClaims()),
		"EdDSA":           i.token(edwards, jose.EdDSA, nil, i.validClaims()),
		"no key id":       i.token(bare, jose.RS256, nil, i.validClaims()),
		"an access token": i.token(first, jose.RS256, map[jose.HeaderKey]any{"typ": "at+jwt"}, i.validClaims()),
		"one audience":    i.token(first, jose.RS256, nil, i.with(map[string]any{"aud": "tutti"})),
		"just over": i.token(first, jose.RS256, nil,
			i.with(map[string]any{"exp": i.now.Add(-59 * time.Second).Unix()})),
		"clocks apart": i.token(first, jose.RS256, nil,
			i.with(map[string]any{"nbf": i.now.Add(59 * time.Second).Unix()})),
		"a time with part": i.token(first, jose.RS256, nil, i.with(map[string]any{"exp": float64(i.now.Unix()) + 10.5})),
	} {
		if claims, err := p.Verify(t.Context(), token); err != nil || claims["sub"] != "ada" {
			t.Errorf("%s: %v, %v", name, claims, err)
		}
	}
}

// TestKeyRotation also covers a provider outage.
func TestKeyRotation(t *testing.T) {
	i := newIssuer(t)
	p := i.provider(Config{})
	verify := func(k jose.JSONWebKey) error {
		_, err := p.Verify(t.Context(),
			i.token(k, jose.RS256, nil, i.with(map[string]any{"exp": i.now.Add(time.Hour).Unix()})))
		p.mu.Lock()
		fetchDone := p.keyFetchDone
		p.mu.Unlock()
		if fetchDone != nil { // a background refresh must end before the test moves the clock
			<-fetchDone
		}
		return err
	}
	want := func(what string, asks int, err error, ok bool) {
		t.Helper()
		i.mu.Lock()
		defer i.mu.Unlock()
		if i.keyRequests != asks || (err == nil) != ok {
			t.Errorf("%s: asked %d times, want %d; %v", what, i.keyRequests, asks, err)
		}
	}
	want("the first token", 1, verify(first), true)
	want("another key", 1, verify(second), false)
	i.mu.Lock()
	i.keys = []jose.JSONWebKey{second}
	i.mu.Unlock()
	i.now = i.now.Add(unknownKeyInterval)
	want("after it is published", 2, verify(second), true)
	want("the old one is gone", 2, verify(first), false)
	for range 100 {
		_ = verify(rsaKeyNamed("made up"))
	}
	want("forged tokens cause no fetch", 2, nil, true)

	i.mu.Lock()
	i.down = true
	i.mu.Unlock()
	i.now = i.now.Add(maxKeyAge - time.Minute)
	want("while the provider is down", 2, verify(second), true)
	i.now = i.now.Add(2 * time.Minute)
	if err := verify(second); !errors.Is(err, ErrUnreachable) {
		t.Errorf("a day later: %v", err)
	}
	i.mu.Lock()
	i.down = false
	i.mu.Unlock()
	i.now = i.now.Add(retryInterval)
	want("when it is back", 3, verify(second), true)
}

func rsaKeyNamed(id string) jose.JSONWebKey {
	k := second
	k.KeyID = id
	return k
}

func TestIssuerValidation(t *testing.T) {
	i := newIssuer(t)
	p := i.provider(Config{})
	p.config.Issuer += "/"
	if _, err := p.Verify(t.Context(), i.token(first, jose.RS256, nil, i.validClaims())); err == nil ||
		!strings.Contains(err.Error(), "did not match the issuer") {
		t.Errorf("got %v", err)
	}
	for _, c := range []Config{
		{},
		{Issuer: "login.example.com"},
		{Issuer: "file:///etc"},
		{Issuer: "https://a", KeysURL: "keys"},
	} {
		if _, err := New(c); err == nil {
			t.Errorf("%+v was accepted", c)
		}
	}
}

func TestCancellationDoesNotAbortKeyFetch(t *testing.T) {
	i := newIssuer(t)
	p := i.provider(Config{})
	token := i.token(first, jose.RS256, nil, i.validClaims())
	gone, cancel := context.WithCancel(t.Context())
	cancel()
	i.mu.Lock()
	_, err := p.Verify(gone, token)
	i.mu.Unlock()
	if !errors.Is(err, ErrUnreachable) {
		t.Errorf("the canceled caller got %v", err)
	}
	if _, err := p.Verify(t.Context(), token); err != nil {
		t.Errorf("the second caller got %v", err)
	}
}

func TestDiscoveryFailureIsCached(t *testing.T) {
	i := newIssuer(t)
	p := i.provider(Config{ClientID: "tutti"})
	i.down = true
	var all sync.WaitGroup
	for range 20 {
		all.Go(func() {
			if _, _, err := p.Begin(t.Context(), "http://localhost/"); !errors.Is(err, ErrUnreachable) {
				t.Errorf("while it is down: %v", err)
			}
		})
	}
	all.Wait()
	if i.requests != 1 {
		t.Errorf("the provider was asked %d times", i.requests)
	}
	i.down, i.now = false, i.now.Add(retryInterval)
	if _, _, err := p.Begin(t.Context(), "http://localhost/"); err != nil {
		t.Errorf("when it is back: %v", err)
	}
}
