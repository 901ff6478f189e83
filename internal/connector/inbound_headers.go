package connector

import (
	"encoding/base64"
	"encoding/json"
	"net/http"
	"strings"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/auth/identity"
)

// visibleHeaders returns the request headers that a model's expressions may read, with lower-case names.
//
// Browsers and authenticating proxies attach a user's credentials to every request for the console's host. Cookies are
// therefore omitted, and Basic credentials, API tokens and tokens of the server's own issuer are masked. Masking only
// the result would not be enough, because an expression can transform a value or branch on it.
func visibleHeaders(header http.Header, ownIssuer string) feel.Value {
	var entries []feel.Entry
	for name, values := range header {
		if name == "Cookie" || name == "Proxy-Authorization" {
			continue
		}
		masked := make([]string, len(values))
		for i, value := range values {
			scheme, _, _ := strings.Cut(value, " ")
			switch at := strings.LastIndexByte(value, ' ') + 1; {
			case name == "Authorization" && strings.EqualFold(scheme, "Basic"):
				masked[i] = scheme + " " + redacted
			case identity.APITokenID(value[at:]) != "" || ownIssuer != "" && claimedIssuer(value[at:]) == ownIssuer:
				masked[i] = value[:at] + redacted
			default:
				masked[i] = value
			}
		}
		entries = append(entries, feel.Entry{Key: strings.ToLower(name), Value: feel.String(strings.Join(masked, ", "))})
	}
	return feel.NewContext(entries...)
}

// claimedIssuer returns the issuer of a JWT without verifying the token, or "" if text is not a JWT.
func claimedIssuer(text string) string {
	parts := strings.SplitN(text, ".", 4)
	if len(parts) != 3 {
		return ""
	}
	var claims struct{ Iss string }
	payload, err := base64.RawURLEncoding.DecodeString(strings.TrimRight(parts[1], "="))
	if err != nil || json.Unmarshal(payload, &claims) != nil {
		return ""
	}
	return claims.Iss
}

// locatorVariables returns the variables of an API key locator. The Authorization header is unmasked only if it is the
// webhook's own key, with or without a scheme. The model thus learns no more than from the authentication type BASIC:
// whether the caller sent the one credential that the model specifies, which cannot depend on the request.
func (c *webhookRequest) locatorVariables(key string) feel.Variables {
	header := c.http.Header.Get("Authorization")
	_, credentials, _ := strings.Cut(header, " ")
	if !constantTimeEqual(header, key) && !constantTimeEqual(credentials, key) {
		return c.variables()
	}
	request := withPath(c.value, []string{"headers", "authorization"}, feel.String(header))
	return feel.VariablesOf(feel.NewContext().With("request", request))
}
