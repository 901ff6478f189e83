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

// maxToken bounds a token, in bytes: it comes with each request.
const maxToken = 16 << 10

// algorithms are those that prove who signed. With others anybody could who knows the public key, or nobody would have to.
var algorithms = []jose.SignatureAlgorithm{jose.RS256, jose.RS384, jose.RS512, jose.PS256, jose.PS384, jose.PS512,
	jose.ES256, jose.ES384, jose.ES512, jose.EdDSA}

// types of tokens that tell who calls; others of the same provider tell of a logout or prove something else.
var types = []string{"jwt", "at+jwt", "application/at+jwt"}

// Claims are what a token says, numbers as json.Number.
type Claims = map[string]any

// Verify finds out what an access token says. The error tells what is wrong with it, or wraps ErrUnreachable.
func (p *Provider) Verify(ctx context.Context, token string) (Claims, error) {
	claims, err := p.open(ctx, token)
	if err != nil {
		return nil, err
	}
	if len(p.c.Audiences) > 0 && !slices.ContainsFunc(texts(claims["aud"]), func(a string) bool { return slices.Contains(p.c.Audiences, a) }) {
		return nil, fmt.Errorf("it is for %v, expected one of %v", texts(claims["aud"]), p.c.Audiences)
	}
	return claims, nil
}

// open reads what the provider signed, if it is of now.
func (p *Provider) open(ctx context.Context, token string) (Claims, error) {
	if len(token) > maxToken {
		return nil, fmt.Errorf("it has more than %d bytes", maxToken)
	}
	if strings.Count(token, ".") != 2 || strings.ContainsAny(token, "\r\n") {
		return nil, errors.New("it has not the three parts of a signed token")
	}
	signed, err := jose.ParseSignedCompact(token, algorithms)
	if err != nil {
		return nil, errors.New("it cannot be read, or is signed by an algorithm that proves nothing")
	}
	header := signed.Signatures[0].Protected
	if kind, there := header.ExtraHeaders[jose.HeaderType]; there {
		if name, _ := kind.(string); !slices.Contains(types, strings.ToLower(name)) {
			return nil, fmt.Errorf("it is of the type %v, which says not who calls", kind)
		}
	}
	if header.ExtraHeaders[jose.HeaderContentType] != nil {
		return nil, errors.New("it has another token inside")
	}
	keys, err := p.key(ctx, header.KeyID)
	if err != nil {
		return nil, err
	}
	payload, err := verified(signed, keys, header.Algorithm)
	if err != nil {
		return nil, err
	}
	if err := contract.CheckJSON(payload); err != nil {
		return nil, fmt.Errorf("what it says cannot be read: %w", err)
	}
	var claims Claims
	d := json.NewDecoder(bytes.NewReader(payload))
	d.UseNumber()
	if d.Decode(&claims) != nil || claims == nil {
		return nil, errors.New("it has no claims")
	}
	if claims["iss"] != p.c.Issuer && !p.c.AnyIssuer {
		return nil, fmt.Errorf("its issuer is %q, expected %q", claims["iss"], p.c.Issuer)
	}
	return claims, p.current(claims)
}

// verified is what was signed with one of the keys.
func verified(signed *jose.JSONWebSignature, keys []jose.JSONWebKey, algorithm string) ([]byte, error) {
	for _, k := range keys {
		if k.Algorithm != "" && k.Algorithm != algorithm {
			continue
		}
		if payload, err := signed.Verify(k.Key); err == nil {
			return payload, nil
		}
	}
	return nil, errors.New("none of the identity provider's keys signed it")
}

// current checks the times of a token.
func (p *Provider) current(claims Claims) error {
	now := p.c.Now()
	ends, err := moment(claims, "exp")
	if err != nil {
		return err
	}
	if ends.IsZero() {
		return errors.New("it has no end")
	}
	if !now.Before(ends.Add(p.c.Skew)) {
		return fmt.Errorf("it ended at %s", ends.UTC().Format(time.RFC3339))
	}
	for _, name := range []string{"nbf", "iat"} {
		begins, err := moment(claims, name)
		if err != nil {
			return err
		}
		if now.Add(p.c.Skew).Before(begins) {
			return fmt.Errorf("it counts from %s on", begins.UTC().Format(time.RFC3339))
		}
	}
	return nil
}

// lastMoment is the end of the year 9999.
const lastMoment = 253402300799

// moment reads a claim that is a time in seconds; zero where there is none.
func moment(claims Claims, name string) (at time.Time, err error) {
	v, there := claims[name]
	if !there {
		return at, nil
	}
	number, _ := v.(json.Number)
	seconds, err := number.Float64()
	if err != nil || seconds <= 0 || seconds > lastMoment {
		return at, fmt.Errorf("its claim %s is no time", name)
	}
	return time.Unix(int64(seconds), 0), nil
}

// texts reads a claim that is a text or a list of texts.
func texts(claim any) (out []string) {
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
