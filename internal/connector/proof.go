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

// What the property inbound.auth.type may say.
const (
	byNothing  = "NONE"
	byPassword = "BASIC"
	byKey      = "APIKEY"
	byToken    = "JWT"
)

// errStranger refuses a request without a proof. It says no more: a stranger must not learn what would have been right.
var errStranger = errors.New("the request does not prove that it may come here")

// admit checks what a webhook wants as a proof of who calls. Errors other than errStranger are mistakes of the model.
func (h *webhook) admit(ctx context.Context, c *call, d *disclosure) error {
	if h.says["inbound.shouldValidateHmac"] == "enabled" {
		if err := h.checkSignature(c, d); err != nil {
			return err
		}
	}
	switch kind := h.says["inbound.auth.type"]; kind {
	case "", byNothing:
		return nil
	case byPassword:
		return h.checkPassword(c, d)
	case byKey:
		return h.checkKey(c, d)
	case byToken:
		return h.checkToken(ctx, c, d)
	default:
		return fmt.Errorf("%s wants a proof of the kind %q; this server knows %s, %s, %s and %s", h, kind, byNothing, byPassword, byKey, byToken)
	}
}

// expected is what a property wants to be given. Nothing is no proof.
func (h *webhook) expected(d *disclosure, name string) (string, error) {
	v, err := h.value(d, feel.VariablesOf(feel.NewContext()), name)
	if err == nil && plain(v) == "" {
		err = fmt.Errorf("%s wants a proof, and its property %s is empty", h, name)
	}
	return plain(v), err
}

func same(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }

func (h *webhook) checkPassword(c *call, d *disclosure) error {
	username, err := h.expected(d, "inbound.auth.username")
	if err != nil {
		return err
	}
	password, err := h.expected(d, "inbound.auth.password")
	if err != nil {
		return err
	}
	d.tell(password)
	d.tell(base64.StdEncoding.EncodeToString([]byte(username + ":" + password)))
	name, given, _ := c.http.BasicAuth()
	if right := same(name, username); !same(given, password) || !right {
		return errStranger
	}
	return nil
}

func (h *webhook) checkKey(c *call, d *disclosure) error {
	key, err := h.expected(d, "inbound.auth.apiKey")
	if err != nil {
		return err
	}
	d.tell(key)
	if h.says["inbound.auth.apiKeyLocator"] == "" {
		return fmt.Errorf("%s wants a key, and its property inbound.auth.apiKeyLocator does not say where it is", h)
	}
	given, err := h.value(d, c.variables(), "inbound.auth.apiKeyLocator")
	if err != nil || !same(plain(given), key) {
		return errStranger // an expression that fails has found no key
	}
	if strings.Contains(h.says["inbound.auth.apiKeyLocator"], "body") {
		c.keys = append(c.keys, key)
	}
	return nil
}

// checkToken verifies the bearer token of a request, and that it has the roles that the webhook asks for.
func (h *webhook) checkToken(ctx context.Context, c *call, d *disclosure) error {
	scheme, token, _ := strings.Cut(c.http.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return errStranger
	}
	d.tell(token)
	claims, err := h.tokens.Verify(ctx, token)
	if errors.Is(err, oidc.ErrUnreachable) {
		return fmt.Errorf("%s: %w", h, err)
	}
	if err != nil {
		return errStranger
	}
	needed, err := h.value(d, feel.VariablesOf(feel.NewContext()), "inbound.auth.jwt.requiredPermissions")
	if err != nil {
		return err
	}
	text, err := json.Marshal(claims)
	if err != nil {
		return err
	}
	said := feel.TrustedJSON(text)
	there, err := h.value(d, feel.VariablesOf(said.With("jwt", said)), "inbound.auth.jwt.permissionsExpression")
	if err != nil {
		return errStranger
	}
	has := texts(there)
	for _, role := range texts(needed) {
		if !slices.Contains(has, role) {
			return errStranger
		}
	}
	return nil
}

// texts are the items of a list, or the one that is none.
func texts(v feel.Value) (all []string) {
	items, ok := v.AsList()
	if !ok && !v.IsNull() {
		items = []feel.Value{v}
	}
	for _, item := range items {
		all = append(all, plain(item))
	}
	return all
}

var digests = map[string]func() hash.Hash{"sha_1": sha1.New, "sha_256": sha256.New, "sha_512": sha512.New}

// checkSignature compares the signature in a header, in hexadecimal or base64 and with or without the name of its algorithm, with that of what was signed.
func (h *webhook) checkSignature(c *call, d *disclosure) error {
	secret, err := h.expected(d, "inbound.hmacSecret")
	if err != nil {
		return err
	}
	digest := digests[h.says["inbound.hmacAlgorithm"]]
	if digest == nil || h.says["inbound.hmacHeader"] == "" {
		return fmt.Errorf("%s wants a signature: expected the header's name in inbound.hmacHeader, and sha_1, sha_256 or sha_512 in inbound.hmacAlgorithm", h)
	}
	scopes, err := h.value(d, feel.VariablesOf(feel.NewContext()), "inbound.hmacScopes")
	if err != nil {
		return err
	}
	given := c.http.Header.Get(h.says["inbound.hmacHeader"])
	var forms [][]byte
	for _, text := range []string{given, given[strings.Index(given, "=")+1:]} {
		for _, decode := range []func(string) ([]byte, error){hex.DecodeString, base64.StdEncoding.DecodeString} {
			if sum, err := decode(text); err == nil {
				forms = append(forms, sum)
			}
		}
	}
	for _, signed := range c.signed(texts(scopes)) {
		mac := hmac.New(digest, []byte(secret))
		mac.Write(signed)
		sum := mac.Sum(nil)
		if slices.ContainsFunc(forms, func(form []byte) bool { return hmac.Equal(form, sum) }) {
			return nil
		}
	}
	return errStranger
}
