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

// issuer signs tokens, and tells its keys as a provider does.
type issuer struct {
	t      testing.TB
	url    string
	now    time.Time
	mu     sync.Mutex
	keys   []jose.JSONWebKey // what it tells
	down   bool
	asks   int    // for keys
	all    int    // requests
	id     string // the token that it gives for any code
	access string // and the one that programs would send
	take   string // the way in which it takes secrets; empty: it does not say
	sent   string // the secret that came with the last code, and how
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
	i := &issuer{t: t, now: time.Unix(1_700_000_000, 0), keys: []jose.JSONWebKey{first, curve, edwards}}
	server := httptest.NewServer(i)
	t.Cleanup(server.Close)
	i.url = server.URL
	return i
}

func (i *issuer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.all++
	switch {
	case i.down:
		http.Error(w, "down", http.StatusBadGateway)
	case r.URL.Path == "/.well-known/openid-configuration":
		told := map[string]any{"issuer": i.url, "jwks_uri": i.url + "/keys",
			"authorization_endpoint": i.url + "/login?tenant=1", "token_endpoint": i.url + "/token"}
		if i.take != "" {
			told["token_endpoint_auth_methods_supported"] = []string{i.take}
		}
		_ = json.NewEncoder(w).Encode(told)
	case r.URL.Path == "/token":
		if _, secret, ok := r.BasicAuth(); ok {
			i.sent = "basic " + secret
		} else {
			i.sent = "form " + r.FormValue("client_secret")
		}
		_ = json.NewEncoder(w).Encode(map[string]string{"id_token": i.id, "access_token": i.access})
	default:
		i.asks++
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

// good are the claims of a token that is all right.
func (i *issuer) good() map[string]any {
	return map[string]any{"iss": i.url, "sub": "ada", "aud": []string{"other", "tutti"}, "exp": i.now.Add(time.Hour).Unix(), "iat": i.now.Unix()}
}

// token signs claims, or any text.
func (i *issuer) token(k jose.JSONWebKey, algorithm jose.SignatureAlgorithm, header map[jose.HeaderKey]any, claims any) string {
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

// with are the good claims with some others; nil takes one out.
func (i *issuer) with(other map[string]any) map[string]any {
	claims := i.good()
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
		"RS256":            i.token(first, jose.RS256, nil, i.good()),
		"PS512":            i.token(first, jose.PS512, nil, i.good()),
		"ES256":            i.token(curve, jose.ES256, nil, i.good()),
		"EdDSA":            i.token(edwards, jose.EdDSA, nil, i.good()),
		"no key id":        i.token(bare, jose.RS256, nil, i.good()),
		"an access token":  i.token(first, jose.RS256, map[jose.HeaderKey]any{"typ": "at+jwt"}, i.good()),
		"one audience":     i.token(first, jose.RS256, nil, i.with(map[string]any{"aud": "tutti"})),
		"just over":        i.token(first, jose.RS256, nil, i.with(map[string]any{"exp": i.now.Add(-59 * time.Second).Unix()})),
		"clocks apart":     i.token(first, jose.RS256, nil, i.with(map[string]any{"nbf": i.now.Add(59 * time.Second).Unix()})),
		"a time with part": i.token(first, jose.RS256, nil, i.with(map[string]any{"exp": float64(i.now.Unix()) + 10.5})),
	} {
		if claims, err := p.Verify(t.Context(), token); err != nil || claims["sub"] != "ada" {
			t.Errorf("%s: %v, %v", name, claims, err)
		}
	}
}

// TestKeysChange follows a provider that signs with another key, is away, and comes back.
func TestKeysChange(t *testing.T) {
	i := newIssuer(t)
	p := i.provider(Config{})
	verify := func(k jose.JSONWebKey) error {
		_, err := p.Verify(t.Context(), i.token(k, jose.RS256, nil, i.with(map[string]any{"exp": i.now.Add(time.Hour).Unix()})))
		return err
	}
	want := func(what string, asks int, err error, ok bool) {
		t.Helper()
		i.mu.Lock()
		defer i.mu.Unlock()
		if i.asks != asks || (err == nil) != ok {
			t.Errorf("%s: asked %d times, want %d; %v", what, i.asks, asks, err)
		}
	}
	want("the first token", 1, verify(first), true)
	want("another key", 1, verify(second), false)
	i.mu.Lock()
	i.keys = []jose.JSONWebKey{second}
	i.mu.Unlock()
	i.now = i.now.Add(patience)
	want("once it is told", 2, verify(second), true)
	want("the old one is gone", 2, verify(first), false)
	for range 100 {
		_ = verify(rsaKeyNamed("made up"))
	}
	want("strangers make nobody ask", 2, nil, true)

	i.mu.Lock()
	i.down = true
	i.mu.Unlock()
	i.now = i.now.Add(stale - time.Minute)
	want("while the provider is away", 2, verify(second), true)
	i.now = i.now.Add(2 * time.Minute)
	if err := verify(second); !errors.Is(err, ErrUnreachable) {
		t.Errorf("a day later: %v", err)
	}
	i.mu.Lock()
	i.down = false
	i.mu.Unlock()
	i.now = i.now.Add(again)
	want("when it is back", 3, verify(second), true)
}

func rsaKeyNamed(id string) jose.JSONWebKey {
	k := second
	k.KeyID = id
	return k
}

// TestTheIssuerIsItself: who answers at the address must call itself by it.
func TestTheIssuerIsItself(t *testing.T) {
	i := newIssuer(t)
	p := i.provider(Config{})
	p.c.Issuer += "/"
	if _, err := p.Verify(t.Context(), i.token(first, jose.RS256, nil, i.good())); err == nil || !strings.Contains(err.Error(), "calls itself") {
		t.Errorf("got %v", err)
	}
	for _, c := range []Config{{}, {Issuer: "login.example.com"}, {Issuer: "file:///etc"}, {Issuer: "https://a", KeysURL: "keys"}} {
		if _, err := New(c); err == nil {
			t.Errorf("%+v is taken", c)
		}
	}
}

// TestSomebodyLeaves: who gives up does not end the question that others wait for.
func TestSomebodyLeaves(t *testing.T) {
	i := newIssuer(t)
	p := i.provider(Config{})
	token := i.token(first, jose.RS256, nil, i.good())
	gone, cancel := context.WithCancel(t.Context())
	cancel()
	i.mu.Lock()
	_, err := p.Verify(gone, token)
	i.mu.Unlock()
	if !errors.Is(err, ErrUnreachable) {
		t.Errorf("who left got %v", err)
	}
	if _, err := p.Verify(t.Context(), token); err != nil {
		t.Errorf("who stayed got %v", err)
	}
}

// TestAnOutageIsAskedAboutOnce: many who want to log in while the provider is down are one question to it, and so are those who come soon after.
func TestAnOutageIsAskedAboutOnce(t *testing.T) {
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
	if i.all != 1 {
		t.Errorf("the provider was asked %d times", i.all)
	}
	i.down, i.now = false, i.now.Add(again)
	if _, _, err := p.Begin(t.Context(), "http://localhost/"); err != nil {
		t.Errorf("when it is back: %v", err)
	}
}
