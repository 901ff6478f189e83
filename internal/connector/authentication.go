package connector

import (
	"context"
	"crypto/hmac"
	"crypto/sha1"
	"crypto/sha256"
	"crypto/sha512"
	"crypto/subtle"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/auth/oidc"
)

// Values of the property inbound.auth.type.
const (
	authNone   = "NONE"
	authBasic  = "BASIC"
	authAPIKey = "APIKEY"
	authJWT    = "JWT"
)

// errUnauthorized deliberately does not say which check failed.
var errUnauthorized = errors.New("missing or invalid credentials")

// authenticate checks the request's signature and credentials. Errors other than errUnauthorized are not the caller's
// fault.
func (h *webhook) authenticate(ctx context.Context, c *webhookRequest, secrets *secretResolver) error {
	if h.unsupported != nil {
		return fmt.Errorf("%s: %w", h, h.unsupported)
	}
	if h.properties["inbound.shouldValidateHmac"] == "enabled" {
		if err := h.checkSignature(c, secrets); err != nil {
			return err
		}
	}
	switch kind := h.properties["inbound.auth.type"]; kind {
	case "", authNone:
		return nil
	case authBasic:
		return h.checkPassword(c, secrets)
	case authAPIKey:
		return h.checkAPIKey(c, secrets)
	case authJWT:
		return h.checkToken(ctx, c, secrets)
	default:
		return fmt.Errorf("%s has the authentication type %q; supported types are %s, %s, %s and %s",
			h, kind, authNone, authBasic, authAPIKey, authJWT)
	}
}

// credential returns the value of a credential property, which must not be empty.
func (h *webhook) credential(secrets *secretResolver, name string) (string, error) {
	v, err := h.value(secrets, feel.VariablesOf(feel.NewContext()), name)
	if err == nil && toString(v) == "" {
		err = fmt.Errorf("%s requires authentication, but its property %s is empty", h, name)
	}
	return toString(v), err
}

func constantTimeEqual(a, b string) bool {
	return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1
}

func (h *webhook) checkPassword(c *webhookRequest, secrets *secretResolver) error {
	username, err := h.credential(secrets, "inbound.auth.username")
	if err != nil {
		return err
	}
	password, err := h.credential(secrets, "inbound.auth.password")
	if err != nil {
		return err
	}
	secrets.markSensitive(password)
	secrets.markSensitive(base64.StdEncoding.EncodeToString([]byte(username + ":" + password)))
	name, given, _ := c.http.BasicAuth()
	if right := constantTimeEqual(name, username); !constantTimeEqual(given, password) || !right {
		return errUnauthorized
	}
	return nil
}

func (h *webhook) checkAPIKey(c *webhookRequest, secrets *secretResolver) error {
	key, err := h.credential(secrets, "inbound.auth.apiKey")
	if err != nil {
		return err
	}
	secrets.markSensitive(key)
	if h.properties["inbound.auth.apiKeyLocator"] == "" {
		return fmt.Errorf("%s requires an API key, but its property inbound.auth.apiKeyLocator is empty", h)
	}
	given, err := h.value(secrets, c.locatorVariables(key), "inbound.auth.apiKeyLocator")
	if err != nil || !constantTimeEqual(toString(given), key) {
		return errUnauthorized
	}
	if strings.Contains(h.properties["inbound.auth.apiKeyLocator"], "body") {
		c.keys = append(c.keys, key)
	}
	return nil
}

// checkToken verifies the request's bearer token, with its issuer, audience and required permissions.
func (h *webhook) checkToken(ctx context.Context, c *webhookRequest, secrets *secretResolver) error {
	scheme, token, _ := strings.Cut(c.http.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return errUnauthorized
	}
	secrets.markSensitive(token)
	claims, err := h.tokens.Verify(ctx, token)
	if errors.Is(err, oidc.ErrUnreachable) {
		return fmt.Errorf("%s: %w", h, err)
	}
	if err != nil {
		return errUnauthorized
	}
	text, err := json.Marshal(claims)
	if err != nil {
		return err
	}
	jwt := feel.TrustedJSON(text)
	if err := h.checkClaim(secrets, entry(jwt, "iss"), "inbound.auth.jwt.issuer"); err != nil {
		return err
	}
	if err := h.checkClaim(secrets, entry(jwt, "aud"), "inbound.auth.jwt.audience"); err != nil {
		return err
	}
	needed, err := h.value(secrets, feel.VariablesOf(feel.NewContext()), "inbound.auth.jwt.requiredPermissions")
	if err != nil {
		return err
	}
	existing, err := h.value(secrets, feel.VariablesOf(jwt.With("jwt", jwt)), "inbound.auth.jwt.permissionsExpression")
	if err != nil {
		return errUnauthorized
	}
	has := toStrings(existing)
	for _, role := range toStrings(needed) {
		if !slices.Contains(has, role) {
			return errUnauthorized
		}
	}
	return nil
}

// checkClaim verifies that a claim, which may be a list, has one of the values of a property.
func (h *webhook) checkClaim(secrets *secretResolver, claim feel.Value, property string) error {
	expected, err := h.value(secrets, feel.VariablesOf(feel.NewContext()), property)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(toStrings(claim), func(v string) bool { return slices.Contains(toStrings(expected), v) }) {
		return errUnauthorized
	}
	return nil
}

// toStrings converts a list, or a single non-null value, to strings.
func toStrings(v feel.Value) (all []string) {
	items, ok := v.AsList()
	if !ok && !v.IsNull() {
		items = []feel.Value{v}
	}
	for _, item := range items {
		all = append(all, toString(item))
	}
	return all
}

var hmacAlgorithms = map[string]func() hash.Hash{"sha_1": sha1.New, "sha_256": sha256.New, "sha_512": sha512.New}

// signatureScopes returns the parts of a request that its signature covers, in lower case.
func (h *webhook) signatureScopes(secrets *secretResolver) ([]string, error) {
	v, err := h.value(secrets, feel.VariablesOf(feel.NewContext()), "inbound.hmacScopes")
	scopes := toStrings(mapStrings(v, strings.ToLower))
	for _, scope := range scopes {
		if scope != "body" && scope != "url" && (scope != "parameters" || !slices.Contains(scopes, "url")) {
			return nil, fmt.Errorf("the property inbound.hmacScopes of %s has %q; expected BODY, URL, or PARAMETERS with URL",
				h, scope)
		}
	}
	return scopes, err
}

// checkSignature verifies the HMAC header, which is in hex or base64 with an optional prefix such as "sha256=".
func (h *webhook) checkSignature(c *webhookRequest, secrets *secretResolver) error {
	secret, err := h.credential(secrets, "inbound.hmacSecret")
	if err != nil {
		return err
	}
	digest := hmacAlgorithms[h.properties["inbound.hmacAlgorithm"]]
	if digest == nil || h.properties["inbound.hmacHeader"] == "" {
		return fmt.Errorf("%s requires a signature: expected the header's name in inbound.hmacHeader, and sha_1, sha_256 "+
			"or sha_512 in inbound.hmacAlgorithm", h)
	}
	scopes, err := h.signatureScopes(secrets)
	if err != nil {
		return err
	}
	given := c.http.Header.Get(h.properties["inbound.hmacHeader"])
	var forms [][]byte
	for _, text := range []string{given, given[strings.Index(given, "=")+1:]} {
		for _, decode := range []func(string) ([]byte, error){hex.DecodeString, base64.StdEncoding.DecodeString} {
			if sum, err := decode(text); err == nil {
				forms = append(forms, sum)
			}
		}
	}
	for _, signed := range c.signedPayloads(scopes) {
		mac := hmac.New(digest, []byte(secret))
		mac.Write(signed)
		sum := mac.Sum(nil)
		if slices.ContainsFunc(forms, func(form []byte) bool { return hmac.Equal(form, sum) }) {
			return nil
		}
	}
	return errUnauthorized
}
