package oidc

import (
	"crypto/rsa"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"
)

func encodeSegment(text string) string { return base64.RawURLEncoding.EncodeToString([]byte(text)) }

// TestBadTokens covers malformed tokens and known attacks on JWT validation.
func TestBadTokens(t *testing.T) {
	i := newIssuer(t)
	p := i.provider(Config{Audiences: []string{"tutti"}})
	good := i.token(first, jose.RS256, nil, i.validClaims())
	parts := strings.Split(good, ".")
	public, err := x509.MarshalPKIXPublicKey(&first.Key.(*rsa.PrivateKey).PublicKey)
	if err != nil {
		t.Fatal(err)
	}
	secret := jose.JSONWebKey{KeyID: "first", Key: pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: public})}
	own := second // the attacker's key, with the provider's key id
	own.KeyID = "first"
	claims := func(other map[string]any) string { return i.token(first, jose.RS256, nil, i.with(other)) }
	header := func(h map[jose.HeaderKey]any) string { return i.token(first, jose.RS256, h, i.validClaims()) }
	raw := func(text string) string { return i.token(first, jose.RS256, nil, text) }
	embedded, err := own.Public().MarshalJSON()
	if err != nil {
		t.Fatal(err)
	}
	text := fmt.Sprintf(`"iss":%q,"sub":"ada","aud":"tutti","exp":%d`, i.url, i.now.Add(time.Hour).Unix())

	cases := map[string]string{
		"nothing":               "",
		"a word":                "token",
		"no signature":          parts[0] + "." + parts[1] + ".",
		"two parts":             parts[0] + "." + parts[1],
		"four parts":            good + "." + parts[2],
		"five parts, encrypted": parts[0] + "..." + parts[1] + "." + parts[2],
		"the signature cut":     good[:len(good)-8],
		"the signature changed": parts[0] + "." + parts[1] + "." + "AAAA" + parts[2][4:],
		"the claims changed": parts[0] + "." + encodeSegment(`{`+strings.Replace(text, "ada", "eve", 1)+`}`) + "." +
			parts[2],
		"the header changed": encodeSegment(`{"alg":"RS384","kid":"first"}`) + "." + parts[1] + "." + parts[2],
		"padding":            good + "==",
		"a line break":       good[:20] + "\n" + good[20:],
		"JSON serialization": `{"payload":"` + parts[1] + `","protected":"` + parts[0] + `","signature":"` + parts[2] +
			`"}`,
		"alg none":                 encodeSegment(`{"alg":"none"}`) + "." + parts[1] + ".",
		"alg None with signature":  encodeSegment(`{"alg":"None","kid":"first"}`) + "." + parts[1] + "." + parts[2],
		"no alg":                   encodeSegment(`{"kid":"first"}`) + "." + parts[1] + "." + parts[2],
		"alg twice":                encodeSegment(`{"alg":"RS256","alg":"none","kid":"first"}`) + "." + parts[1] + ".",
		"HS256 by the public key":  i.token(secret, jose.HS256, nil, i.validClaims()),
		"HS512 by the public key":  i.token(secret, jose.HS512, nil, i.validClaims()),
		"another key of that name": i.token(own, jose.RS256, nil, i.validClaims()),
		"a key of another name":    i.token(second, jose.RS256, nil, i.validClaims()),
		"a key of another kind": i.token(jose.JSONWebKey{Key: curve.Key, KeyID: "first"}, jose.ES256, nil,
			i.validClaims()),
		"its own key inside": i.token(own, jose.RS256, map[jose.HeaderKey]any{"jwk": rawJSON(embedded)},
			i.validClaims()),
		"its own key elsewhere": i.token(own, jose.RS256, map[jose.HeaderKey]any{"jku": i.url + "/other"},
			i.validClaims()),
		"a certificate elsewhere": i.token(own, jose.RS256, map[jose.HeaderKey]any{"x5u": i.url + "/other"},
			i.validClaims()),
		"a huge key id": i.token(jose.JSONWebKey{Key: second.Key, KeyID: strings.Repeat("k", maxTokenBytes)},
			jose.RS256, nil, i.validClaims()),
		"a path as key id": i.token(jose.JSONWebKey{Key: second.Key, KeyID: "../../dev/null"}, jose.RS256, nil,
			i.validClaims()),
		"something critical":     header(map[jose.HeaderKey]any{"crit": []string{"exp"}, "exp": 1}),
		"a logout token":         header(map[jose.HeaderKey]any{"typ": "logout+jwt"}),
		"a proof of possession":  header(map[jose.HeaderKey]any{"typ": "dpop+jwt"}),
		"a type that is no text": header(map[jose.HeaderKey]any{"typ": 1}),
		"a token inside":         i.token(first, jose.RS256, map[jose.HeaderKey]any{"cty": "JWT"}, good),
		"another issuer":         claims(map[string]any{"iss": "https://login.example.com"}),
		"an issuer with more":    claims(map[string]any{"iss": i.url + "/"}),
		"issuers":                claims(map[string]any{"iss": []string{i.url}}),
		"no issuer":              claims(map[string]any{"iss": nil}),
		"another audience":       claims(map[string]any{"aud": "other"}),
		"a part of the audience": claims(map[string]any{"aud": "tutti-test"}),
		"no audience":            claims(map[string]any{"aud": nil}),
		"an audience of objects": claims(map[string]any{"aud": []any{map[string]string{"tutti": "tutti"}}}),
		"over":                   claims(map[string]any{"exp": i.now.Add(-time.Minute).Unix()}),
		"never over":             claims(map[string]any{"exp": nil}),
		"an end as text":         claims(map[string]any{"exp": "2099-01-01"}),
		"an end beyond all time": raw(`{` + strings.Replace(text, `"exp":`, `"exp":1e300,"was":`, 1) + `}`),
		"an end before all time": claims(map[string]any{"exp": -1}),
		"not yet":                claims(map[string]any{"nbf": i.now.Add(2 * time.Minute).Unix()}),
		"made tomorrow":          claims(map[string]any{"iat": i.now.Add(24 * time.Hour).Unix()}),
		"a beginning as text":    claims(map[string]any{"nbf": "now"}),
		"too long":               claims(map[string]any{"more": strings.Repeat("x", maxTokenBytes)}),
		"too deep": raw(`{` + text + `,"deep":` + strings.Repeat("[", 2000) + strings.Repeat("]", 2000) +
			`}`),
		"a claim twice": raw(`{` + text + `,"sub":"eve"}`),
		"half a text":   raw(`{` + text),
		"a list":        raw(`[{` + text + `}]`),
		"null":          raw(`null`),
		"invalid UTF-8": raw("{" + text + ",\"x\":\"\xff\"}"),
	}
	if len(cases) < 40 {
		t.Errorf("only %d kinds", len(cases))
	}
	for name, token := range cases {
		if claims, err := p.Verify(t.Context(), token); err == nil {
			t.Errorf("%s was accepted with the claims %v", name, claims)
		}
	}
	if _, err := p.Verify(t.Context(), good); err != nil {
		t.Errorf("after all of them the good one is refused: %v", err)
	}
}

// rawJSON is embedded in a header without escaping.
type rawJSON []byte

func (r rawJSON) MarshalJSON() ([]byte, error) { return r, nil }

// FuzzTokens checks that no modified token is accepted.
func FuzzTokens(f *testing.F) {
	i := newIssuer(f)
	p := i.provider(Config{})
	good := i.token(first, jose.RS256, nil, i.validClaims())
	f.Add(good)
	f.Add(encodeSegment(`{"alg":"none"}`) + "." + strings.Split(good, ".")[1] + ".")
	f.Fuzz(func(t *testing.T, token string) {
		claims, err := p.Verify(t.Context(), token)
		// the last base64 character has unused bits
		if err == nil && (token[:len(token)-4] != good[:len(good)-4] || claims["sub"] != "ada") {
			t.Errorf("%s was accepted", token)
		}
	})
}

func TestAudienceDefaultsToClientID(t *testing.T) {
	i := newIssuer(t)
	p := i.provider(Config{ClientID: "tutti"})
	for audience, isValid := range map[string]bool{"tutti": true, "payroll": false} {
		_, err := p.Verify(t.Context(), i.token(first, jose.RS256, nil, i.with(map[string]any{"aud": audience})))
		if (err == nil) != isValid {
			t.Errorf("a token for %s: %v", audience, err)
		}
	}
}

// Dex issues access tokens with the claims of an ID token.
func TestAccessTokensThatResembleIDTokens(t *testing.T) {
	i := newIssuer(t)
	claims := i.with(map[string]any{"at_hash": "h", "nonce": "n"})
	token, strict := i.token(first, jose.RS256, nil, claims), i.provider(Config{ClientID: "tutti"})
	if _, err := strict.Verify(t.Context(), token); err == nil || !strings.Contains(err.Error(), "accept-id-tokens") {
		t.Errorf("by default: got %v, want an error that names the setting", err)
	}
	marked := i.token(first, jose.RS256, map[jose.HeaderKey]any{"typ": "at+jwt"}, claims)
	if _, err := strict.Verify(t.Context(), marked); err != nil {
		t.Errorf("with the header of RFC 9068: %v", err)
	}
	lenient := i.provider(Config{ClientID: "tutti", AcceptIDTokens: true, LogoutURL: i.url + "/logout"})
	if _, err := lenient.Verify(t.Context(), token); err != nil {
		t.Errorf("with AcceptIDTokens: %v", err)
	}
	if address, err := lenient.LogoutURL(t.Context(), token, "/"); err != nil || strings.Contains(address, token) {
		t.Errorf("the logout URL must not contain a credential: %s, %v", address, err)
	}
}
