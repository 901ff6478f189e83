package connector

import (
	"cmp"
	"crypto/tls"
	"encoding/base64"
	"net/http"
	"net/url"
	"strings"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/secret"
)

// The authentication types that first request an OAuth 2.0 access token.
const (
	authClientCredentials = "oauth-client-credentials-flow"
	authRefreshToken      = "oauth-refresh-token"
)

// selectAuthentication returns the authentication of the stored credential in the input authenticationConfiguration,
// or else the input authentication.
func selectAuthentication(in feel.Value) (feel.Value, error) {
	credential, isMapped := in.Get("authenticationConfiguration")
	if !isMapped {
		return entry(in, "authentication"), nil
	}
	auth := entry(credential, "authentication")
	if toString(entry(auth, "type")) == "" {
		return auth, modelErrorf("the input authenticationConfiguration (type %s) has no authentication.type; expected a "+
			"credential such as {authentication: {type: \"bearer\", token: …}}: check that its cluster variable exists",
			credential.TypeName())
	}
	for name, value := range entry(auth, "oauthRefreshToken").Entries() { // a credential nests this type's fields
		if toString(entry(auth, "type")) == authRefreshToken {
			auth = auth.With(name, value)
		}
	}
	for name, value := range auth.Entries() {
		if text, _ := value.AsString(); secret.FindInText(text) != "" || strings.Contains(text, "{{secrets.") {
			return auth, modelErrorf("authentication.%s in the input authenticationConfiguration has an unresolved secret "+
				"reference: write it as camunda.secrets.NAME in a cluster variable of the kind SECRET_REFERENCE", name)
		}
	}
	return auth, nil
}

// parseClientTLS returns the configuration for the input clientTls, or nil if the input is empty.
func parseClientTLS(v feel.Value) (*tls.Config, error) {
	get := func(name string) string { return toString(entry(v, name)) }
	cert, key, trusted := get("clientCertificate"), get("clientPrivateKey"), get("trustedCertificate")
	if cert+key+trusted == "" {
		return nil, nil
	}
	config, err := client.MTLS{
		Cert: []byte(cert), Key: []byte(key), CA: []byte(trusted), Passphrase: get("privateKeyPassword"),
	}.TLSConfig()
	if err != nil {
		return nil, modelErrorf("the input clientTls: %w", err)
	}
	return config, nil
}

// addCredentials applies basic, bearer or API key authentication. For OAuth, see tokenRequest.
func (r *request) addCredentials(out *http.Request, query url.Values, secrets *secretResolver) error {
	get := func(name string) string { return toString(entry(r.auth, name)) }
	switch kind := get("type"); kind {
	case "noAuth":
	case "":
		if withoutNulls(r.auth).Kind() == feel.KindContext && withoutNulls(r.auth).Len() > 0 {
			return modelErrorf("the input authentication has no type: set authentication.type")
		}
	case "basic":
		pair := base64.StdEncoding.EncodeToString([]byte(get("username") + ":" + get("password")))
		secrets.markSensitive(pair)
		out.Header.Set("Authorization", "Basic "+pair)
	case "bearer":
		out.Header.Set("Authorization", "Bearer "+get("token"))
	case "apiKey":
		switch name, location := get("name"), cmp.Or(get("apiKeyLocation"), "headers"); {
		case name == "":
			return modelErrorf("the API key has no name: expected the input authentication.name")
		case location == "query":
			query.Set(name, get("value"))
		case location == "headers":
			out.Header.Set(name, get("value"))
		default:
			return modelErrorf("the input authentication.apiKeyLocation is %q; expected headers or query", location)
		}
	default:
		return modelErrorf("the input authentication.type is %q; expected noAuth, basic, bearer, apiKey, %s or %s",
			kind, authClientCredentials, authRefreshToken)
	}
	return nil
}

// tokenRequest returns the request for an OAuth token, or nil if the model does not use OAuth.
func (r *request) tokenRequest() (*request, error) {
	get := func(name string) string { return toString(entry(r.auth, name)) }
	var form url.Values
	switch get("type") {
	case authClientCredentials:
		form = url.Values{"grant_type": {"client_credentials"}}
	case authRefreshToken: // RFC 6749, section 6
		if get("refreshToken") == "" {
			return nil, modelErrorf("the input authentication.refreshToken is empty; %s needs it", authRefreshToken)
		}
		form = url.Values{"grant_type": {"refresh_token"}, "refresh_token": {get("refreshToken")}}
	default:
		return nil, nil
	}
	if get("oauthTokenEndpoint") == "" {
		return nil, modelErrorf("the input authentication.oauthTokenEndpoint is empty; expected the URL that issues tokens")
	}
	for input, name := range map[string]string{"scopes": "scope", "audience": "audience"} {
		if value := get(input); value != "" {
			form.Set(name, value)
		}
	}
	t := &request{
		method:          http.MethodPost,
		url:             get("oauthTokenEndpoint"),
		contentType:     "application/x-www-form-urlencoded",
		connectTimeout:  r.connectTimeout,
		readTimeout:     r.readTimeout,
		followRedirects: r.followRedirects,
		tls:             r.tls,
	}
	switch method := get("clientAuthentication"); method {
	case "basicAuthHeader":
		t.auth = feel.NewContext(feel.Entry{Key: "type", Value: feel.String("basic")},
			feel.Entry{Key: "username", Value: entry(r.auth, "clientId")},
			feel.Entry{Key: "password", Value: entry(r.auth, "clientSecret")})
	case "", "credentialsBody":
		form.Set("client_id", get("clientId"))
		if get("clientSecret") != "" { // a public client has none
			form.Set("client_secret", get("clientSecret"))
		}
	default:
		return nil, modelErrorf(
			"the input authentication.clientAuthentication is %q; expected basicAuthHeader or credentialsBody", method)
	}
	t.body = []byte(form.Encode())
	return t, nil
}
