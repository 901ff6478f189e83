package oidc

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/go-jose/go-jose/v4"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

const maxTokenBytes = 16 << 10

// algorithms are the accepted signature algorithms. Symmetric ones and "none" would allow forged tokens.
var algorithms = []jose.SignatureAlgorithm{jose.RS256, jose.RS384, jose.RS512, jose.PS256, jose.PS384, jose.PS512,
	jose.ES256, jose.ES384, jose.ES512, jose.EdDSA}

// tokenTypes are the accepted typ headers. They exclude logout tokens and DPoP proofs.
var tokenTypes = []string{"jwt", "at+jwt", "application/at+jwt"}

// Claims holds a token's claims. Numbers are json.Number values.
type Claims = map[string]any

// Verify validates an access token and returns its claims. The error describes why the token is invalid, or wraps
// ErrUnreachable.
func (p *Provider) Verify(ctx context.Context, token string) (Claims, error) {
	claims, err := p.verifyJWT(ctx, token)
	if err != nil {
		return nil, err
	}
	if len(p.config.Audiences) > 0 && !slices.ContainsFunc(stringList(claims["aud"]), func(a string) bool {
		return slices.Contains(p.config.Audiences, a)
	}) {
		return nil, fmt.Errorf("the audience is %v, expected one of %v", stringList(claims["aud"]), p.config.Audiences)
	}
	if p.config.AcceptIDTokens {
		return claims, nil
	}
	if err := rejectIDToken(token, claims); err != nil {
		return nil, err
	}
	return claims, nil
}

// rejectIDToken returns an error if a verified token is an ID token, which proves a login to a client and grants no
// access to an API. Keycloak, Cognito and providers that follow RFC 9068 name the kind of a token; otherwise the claims
// that OpenID Connect Core defines only for ID tokens decide.
func rejectIDToken(token string, claims Claims) error {
	const found = "expected an access token, found an ID token"
	switch {
	case claims["typ"] == "ID" || claims["token_use"] == "id":
		return errors.New(found + ": send the access_token of the identity provider's response")
	case claims["typ"] == "Bearer" || claims["token_use"] == "access": // some Keycloak versions copy the nonce
		return nil
	}
	for _, name := range []string{"nonce", "at_hash", "c_hash"} {
		if claims[name] != nil && !hasAccessTokenHeader(token) {
			return fmt.Errorf("%s with the claim %s: send the access_token of the identity provider's response; if that "+
				"has the claim too, as with Dex, set tutti.oidc.accept-id-tokens on the server", found, name)
		}
	}
	return nil
}

// hasAccessTokenHeader reports whether a token's typ header is that of RFC 9068.
func hasAccessTokenHeader(token string) bool {
	signed, err := jose.ParseSignedCompact(token, algorithms)
	if err != nil {
		return false
	}
	kind, _ := signed.Signatures[0].Protected.ExtraHeaders[jose.HeaderType].(string)
	return strings.HasSuffix(strings.ToLower(kind), "at+jwt")
}

// verifyJWT checks a token's format, signature, issuer and validity period.
func (p *Provider) verifyJWT(ctx context.Context, token string) (Claims, error) {
	claims, err := p.verifyIssuer(ctx, token)
	if err != nil {
		return nil, err
	}
	return claims, p.CheckTimes(claims)
}

// verifyIssuer checks a token's format, signature and issuer.
func (p *Provider) verifyIssuer(ctx context.Context, token string) (Claims, error) {
	if len(token) > maxTokenBytes {
		return nil, fmt.Errorf("the token exceeds %d bytes", maxTokenBytes)
	}
	if strings.Count(token, ".") != 2 || strings.ContainsAny(token, "\r\n") {
		return nil, errors.New("expected a signed JWT with three parts")
	}
	signed, err := jose.ParseSignedCompact(token, algorithms)
	if err != nil {
		return nil, errors.New("malformed JWT or unsupported signature algorithm")
	}
	header := signed.Signatures[0].Protected
	if kind, present := header.ExtraHeaders[jose.HeaderType]; present {
		if name, _ := kind.(string); !slices.Contains(tokenTypes, strings.ToLower(name)) {
			return nil, fmt.Errorf("unsupported token type %v", kind)
		}
	}
	if header.ExtraHeaders[jose.HeaderContentType] != nil {
		return nil, errors.New("nested tokens are not supported")
	}
	keys, err := p.signingKeys(ctx, header.KeyID)
	if err != nil {
		return nil, err
	}
	payload, err := verifySignature(signed, keys, header.Algorithm)
	if err != nil {
		return nil, err
	}
	if err := contract.CheckJSON(payload); err != nil {
		return nil, fmt.Errorf("cannot parse the claims: %w", err)
	}
	var claims Claims
	d := json.NewDecoder(bytes.NewReader(payload))
	d.UseNumber()
	if d.Decode(&claims) != nil || claims == nil {
		return nil, errors.New("the claims are not a JSON object")
	}
	if claims["iss"] != p.config.Issuer && !p.config.AnyIssuer {
		return nil, fmt.Errorf("the issuer is %q, expected %q", claims["iss"], p.config.Issuer)
	}
	return claims, nil
}

// verifySignature returns the payload if one of the keys signed it.
func verifySignature(signed *jose.JSONWebSignature, keys []jose.JSONWebKey, algorithm string) ([]byte, error) {
	for _, k := range keys {
		if k.Algorithm != "" && k.Algorithm != algorithm {
			continue
		}
		if payload, err := signed.Verify(k.Key); err == nil {
			return payload, nil
		}
	}
	return nil, errors.New("the signature matches none of the identity provider's keys")
}

// CheckTimes checks the exp, nbf and iat claims.
func (p *Provider) CheckTimes(claims Claims) error {
	now := p.config.Now()
	ends, err := timeClaim(claims, "exp")
	if err != nil {
		return err
	}
	if ends.IsZero() {
		return errors.New("the exp claim is missing")
	}
	if !now.Before(ends.Add(p.config.Skew)) {
		return fmt.Errorf("the token expired at %s", ends.UTC().Format(time.RFC3339))
	}
	for _, name := range []string{"nbf", "iat"} {
		begins, err := timeClaim(claims, name)
		if err != nil {
			return err
		}
		if now.Add(p.config.Skew).Before(begins) {
			return fmt.Errorf("the token is not valid before %s", begins.UTC().Format(time.RFC3339))
		}
	}
	return nil
}

// maxUnixTime is the end of the year 9999.
const maxUnixTime = 253402300799

// timeClaim parses a claim in Unix seconds. It returns the zero time if the claim is missing.
func timeClaim(claims Claims, name string) (at time.Time, err error) {
	v, present := claims[name]
	if !present {
		return at, nil
	}
	number, _ := v.(json.Number)
	seconds, err := number.Float64()
	if err != nil || seconds <= 0 || seconds > maxUnixTime {
		return at, fmt.Errorf("the %s claim is not a valid time", name)
	}
	return time.Unix(int64(seconds), 0), nil
}

// stringList converts a claim that is a string or a list of strings.
func stringList(claim any) (out []string) {
	if text, ok := claim.(string); ok {
		return []string{text}
	}
	list, _ := claim.([]any)
	for _, v := range list {
		if text, ok := v.(string); ok {
			out = append(out, text)
		}
	}
	return out
}
