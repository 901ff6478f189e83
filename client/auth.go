package client

import (
	"context"
	"encoding/base64"
	"errors"
	"net/http"
)

// Authenticator adds credentials to requests. It must be safe for concurrent use.
type Authenticator interface {
	// Authenticate sets the credentials on r. If it returns an error, r is not sent.
	Authenticate(ctx context.Context, r *http.Request) error
}

// Renewer is an [Authenticator] that can refresh its credentials. Renew is called once after a 401 response; if it
// returns true, the request is resent.
type Renewer interface {
	Renew(ctx context.Context, rejected *http.Request) (bool, error)
}

// AuthFunc adapts a function to [Authenticator].
type AuthFunc func(ctx context.Context, r *http.Request) error

// Authenticate calls the function.
func (f AuthFunc) Authenticate(ctx context.Context, r *http.Request) error { return f(ctx, r) }

type noAuth struct{}

func (noAuth) Authenticate(context.Context, *http.Request) error { return nil }

// NoAuth sends no credentials.
func NoAuth() Authenticator { return noAuth{} }

// headerAuth sends a fixed Authorization header.
type headerAuth struct {
	header      []string
	description string
}

// String redacts the credentials. The pointer receiver also keeps them out of printed structs that hold a headerAuth.
func (b *headerAuth) String() string { return b.description }

// GoString keeps the credentials out of logs.
func (b *headerAuth) GoString() string { return b.String() }

func (b *headerAuth) Authenticate(_ context.Context, r *http.Request) error {
	r.Header["Authorization"] = b.header
	return nil
}

// BasicAuth sends a name and a password with every request (RFC 7617).
func BasicAuth(user, password string) Authenticator {
	encoded := base64.StdEncoding.EncodeToString([]byte(user + ":" + password))
	return &headerAuth{[]string{"Basic " + encoded}, "a name and a password"}
}

// BearerToken sends a fixed token with every request (RFC 6750), such as an API token of Tutti.
func BearerToken(token string) Authenticator {
	return &headerAuth{[]string{"Bearer " + token}, "a bearer token"}
}

// authenticator selects the authentication method from the options, then CAMUNDA_AUTH_STRATEGY, then the credentials
// that are set.
func (c *config) authenticator(h *http.Client) (Authenticator, error) {
	switch {
	case c.auth != nil:
		return c.auth, nil
	case c.oauth != nil:
		return c.oauthAuthenticator(*c.oauth, h)
	}
	strategy := c.strategy
	if strategy == "" {
		switch {
		case c.token.ClientID != "" && c.token.ClientSecret != "":
			strategy = "OAUTH"
		case c.user != "":
			strategy = "BASIC"
		}
	}
	switch strategy {
	case "OAUTH":
		return c.oauthAuthenticator(c.token, h)
	case "BASIC":
		if c.user == "" {
			return nil, errors.New("CAMUNDA_AUTH_STRATEGY is BASIC: expected a name in CAMUNDA_BASIC_AUTH_USERNAME, found none")
		}
		return BasicAuth(c.user, c.password), nil
	}
	return NoAuth(), nil
}

// oauthAuthenticator returns an OAuth authenticator that defaults to the client's HTTP transport and clock.
func (c *config) oauthAuthenticator(o OAuthConfig, h *http.Client) (Authenticator, error) {
	if o.HTTPClient == nil {
		o.HTTPClient = h
	}
	if o.now == nil {
		o.now = c.now
	}
	return OAuth(o)
}
