package oidc

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"sync"
	"time"

	gooidc "github.com/coreos/go-oidc/v3/oidc"
	"github.com/go-jose/go-jose/v4"
)

// Config identifies an OpenID Connect provider and this server's client registration.
type Config struct {
	// Issuer is the provider's URL, exactly as in the iss claim.
	Issuer string
	// AnyIssuer skips the issuer check. It requires KeysURL.
	AnyIssuer bool
	// KeysURL, LoginURL and TokenURL are the JWKS, authorization and token endpoints. Empty ones are discovered.
	KeysURL, LoginURL, TokenURL string
	// LogoutURL and UserInfoURL are the end-session and UserInfo endpoints. Empty ones are discovered, unless the three
	// endpoints above are all set. SkipLogout and SkipUserInfo turn their use off.
	LogoutURL, UserInfoURL   string
	SkipLogout, SkipUserInfo bool
	// ClientID and ClientSecret are needed only for browser logins.
	ClientID, ClientSecret string
	// RedirectURL is the login callback. It defaults to /sso-callback on the host that the browser used.
	RedirectURL string
	// Scope lists the scopes requested at login. It defaults to openid and profile.
	Scope []string
	// Audiences lists the accepted audiences of access tokens. It defaults to ClientID; without either, any
	// audience is accepted.
	Audiences []string
	// AcceptIDTokens makes Verify accept ID tokens, for providers whose access tokens look the same.
	AcceptIDTokens bool
	// UsernameClaim (default: sub) holds a user's name, and ClientClaim (optional) a client's id. A token with both
	// identifies a client, unless PreferUser is set.
	UsernameClaim, ClientClaim string
	PreferUser                 bool
	// GroupsClaim holds the caller's groups. If it is empty, Tutti's own groups apply.
	GroupsClaim string
	// Skew is the tolerated clock difference. It defaults to one minute.
	Skew time.Duration
	// HTTP sends requests to the provider. The default has a timeout of 10 s.
	HTTP *http.Client
	// Now defaults to time.Now.
	Now func() time.Time
}

const (
	maxResponseBytes   = 1 << 20
	maxKeys            = 100
	keyRefreshInterval = 10 * time.Minute
	unknownKeyInterval = time.Minute     // minimum time between fetches caused by unknown key ids
	retryInterval      = 5 * time.Second // minimum time between requests after a failure
	maxKeyAge          = 24 * time.Hour  // keys older than this are not trusted
)

// ErrUnreachable is wrapped by errors that a provider outage causes. The token may be valid.
var ErrUnreachable = errors.New("the identity provider is unavailable")

// Provider is a client of one identity provider. It is safe for concurrent use.
type Provider struct {
	config Config

	mu                sync.Mutex
	discovered        endpoints
	keys              []jose.JSONWebKey
	keysFetchedAt     time.Time
	keysRequestedAt   time.Time
	keyFetchDone      chan struct{} // closed when the running key fetch ends; nil if there is none
	keysErr           error
	discoveryDone     chan struct{} // closed when the running discovery ends; nil if there is none
	discoveryFailedAt time.Time
	discoveryErr      error
}

type endpoints struct {
	Issuer      string `json:"issuer"`
	KeysURL     string `json:"jwks_uri"`
	LoginURL    string `json:"authorization_endpoint"`
	TokenURL    string `json:"token_endpoint"`
	LogoutURL   string `json:"end_session_endpoint"`
	UserInfoURL string `json:"userinfo_endpoint"`
	// AuthMethods lists the accepted ways to send the client secret. Empty means basic authentication.
	AuthMethods []string `json:"token_endpoint_auth_methods_supported"`
}

// New validates c and returns a Provider. It does not contact the provider.
func New(c Config) (*Provider, error) {
	for _, u := range []struct{ what, text string }{
		{"issuer", c.Issuer},
		{"JWKS URL", c.KeysURL},
		{"authorization URL", c.LoginURL},
		{"token URL", c.TokenURL},
		{"logout URL", c.LogoutURL},
		{"UserInfo URL", c.UserInfoURL},
		{"redirect URL", c.RedirectURL},
	} {
		if parsed, err := url.Parse(u.text); u.text != "" &&
			(err != nil || parsed.Host == "" || parsed.Scheme != "https" && parsed.Scheme != "http") {
			return nil, fmt.Errorf(
				"expected the %s of the identity provider to be a URL such as https://login.example.com/realm, found %q",
				u.what, u.text)
		}
	}
	if c.AnyIssuer && c.KeysURL == "" {
		return nil, errors.New("expected a JWKS URL, found none")
	}
	if c.Issuer == "" && !c.AnyIssuer {
		return nil, errors.New("expected the identity provider's issuer URL, found none")
	}
	if c.Scope == nil {
		c.Scope = []string{"openid", "profile"}
	}
	if !slices.Contains(c.Scope, "openid") {
		c.Scope = append([]string{"openid"}, c.Scope...)
	}
	if len(c.Audiences) == 0 && c.ClientID != "" {
		c.Audiences = []string{c.ClientID}
	}
	if c.UsernameClaim == "" {
		c.UsernameClaim = "sub"
	}
	if c.Skew <= 0 {
		c.Skew = time.Minute
	}
	if c.HTTP == nil {
		c.HTTP = &http.Client{Timeout: 10 * time.Second}
	}
	limited := *c.HTTP
	limited.Transport = limitedTransport{cmp.Or(limited.Transport, http.DefaultTransport)}
	c.HTTP = &limited
	if c.Now == nil {
		c.Now = time.Now
	}
	return &Provider{config: c}, nil
}

// Config returns the configuration with defaults applied.
func (p *Provider) Config() Config { return p.config }

// signingKeys returns the keys with the given id, or all keys if id is empty. It fetches keys when necessary.
func (p *Provider) signingKeys(ctx context.Context, id string) ([]jose.JSONWebKey, error) {
	for {
		p.mu.Lock()
		now := p.config.Now()
		known := matchingKeys(p.keys, id)
		if now.Sub(p.keysFetchedAt) > maxKeyAge {
			known = nil
		}
		pause := unknownKeyInterval
		if p.keysErr != nil {
			pause = retryInterval
		}
		mayFetch := now.Sub(p.keysRequestedAt) >= pause || p.keysRequestedAt.IsZero()
		needsFetch := now.Sub(p.keysFetchedAt) >= keyRefreshInterval || len(known) == 0
		switch {
		case p.keyFetchDone != nil && len(known) == 0:
			wait := p.keyFetchDone
			p.mu.Unlock()
			select {
			case <-wait:
				continue
			case <-ctx.Done():
				return nil, fmt.Errorf("%w: %w", ErrUnreachable, ctx.Err())
			}
		case needsFetch && mayFetch && p.keyFetchDone == nil:
			p.keysRequestedAt, p.keyFetchDone = now, make(chan struct{})
			go p.refreshKeys() // shared by all callers, so it does not use ctx
			p.mu.Unlock()
			continue
		}
		failure := p.keysErr
		p.mu.Unlock()
		if len(known) == 0 && failure != nil {
			return nil, failure
		}
		return known, nil
	}
}

func matchingKeys(keys []jose.JSONWebKey, id string) (out []jose.JSONWebKey) {
	for _, k := range keys {
		if (id == "" || k.KeyID == id) && (k.Use == "" || k.Use == "sig") && k.IsPublic() {
			out = append(out, k)
		}
	}
	return out
}

// refreshKeys replaces the cached keys, which drops revoked ones.
func (p *Provider) refreshKeys() {
	keys, err := p.fetchKeys(context.Background()) // the client has a timeout
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.keysErr = err; err == nil {
		p.keys, p.keysFetchedAt = keys, p.config.Now()
	}
	close(p.keyFetchDone)
	p.keyFetchDone = nil
}

func (p *Provider) fetchKeys(ctx context.Context) ([]jose.JSONWebKey, error) {
	urls, err := p.resolveEndpoints(ctx)
	if err != nil {
		return nil, err
	}
	var set struct {
		Keys []json.RawMessage `json:"keys"`
	}
	if err := p.getJSON(ctx, urls.KeysURL, &set); err != nil {
		return nil, err
	}
	var keys []jose.JSONWebKey
	for _, text := range set.Keys[:min(len(set.Keys), maxKeys)] {
		var k jose.JSONWebKey
		if json.Unmarshal(text, &k) == nil { // skip unsupported key types
			keys = append(keys, k)
		}
	}
	if len(keys) == 0 {
		return nil, fmt.Errorf("%w: there are no keys at %s", ErrUnreachable, urls.KeysURL)
	}
	return keys, nil
}

// resolveEndpoints returns the configured endpoints, with missing ones filled in by discovery.
func (p *Provider) resolveEndpoints(ctx context.Context) (endpoints, error) {
	given := endpoints{
		Issuer:      p.config.Issuer,
		KeysURL:     p.config.KeysURL,
		LoginURL:    p.config.LoginURL,
		TokenURL:    p.config.TokenURL,
		LogoutURL:   p.config.LogoutURL,
		UserInfoURL: p.config.UserInfoURL,
	}
	if given.KeysURL != "" && (p.config.AnyIssuer || given.LoginURL != "" && given.TokenURL != "") {
		return given, nil
	}
	found, err := p.discover(ctx)
	switch {
	case err != nil && given.KeysURL != "":
		return given, nil // sufficient for verifying access tokens
	case err != nil:
		return found, err
	}
	for _, part := range []struct{ to, from *string }{
		{&found.KeysURL, &given.KeysURL},
		{&found.LoginURL, &given.LoginURL},
		{&found.TokenURL, &given.TokenURL},
		{&found.LogoutURL, &given.LogoutURL},
		{&found.UserInfoURL, &given.UserInfoURL},
	} {
		if *part.from != "" {
			*part.to = *part.from
		}
	}
	return found, nil
}

// discover returns the cached discovery document. Concurrent callers share one request, and failures are cached for
// retryInterval.
func (p *Provider) discover(ctx context.Context) (endpoints, error) {
	for {
		p.mu.Lock()
		found, failure, recent := p.discovered, p.discoveryErr, p.config.Now().Sub(p.discoveryFailedAt) < retryInterval
		if found.Issuer == "" && !(failure != nil && recent) && p.discoveryDone == nil {
			p.discoveryDone = make(chan struct{})
			go p.runDiscovery()
		}
		wait := p.discoveryDone
		p.mu.Unlock()
		switch {
		case found.Issuer != "":
			return found, nil
		case wait == nil:
			return found, failure
		}
		select {
		case <-wait:
		case <-ctx.Done():
			return found, fmt.Errorf("%w: %w", ErrUnreachable, ctx.Err())
		}
	}
}

func (p *Provider) runDiscovery() {
	var found endpoints
	provider, err := gooidc.NewProvider(gooidc.ClientContext(context.Background(), p.config.HTTP), p.config.Issuer)
	if err == nil {
		err = provider.Claims(&found)
	}
	if err != nil {
		// The error is shortened because it can contain a whole HTML page.
		err = fmt.Errorf("%w: discovery at %s failed: %.400s", ErrUnreachable, p.config.Issuer, err.Error())
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.discoveryErr = err; err == nil {
		p.discovered = found
	} else {
		p.discoveryFailedAt = p.config.Now()
	}
	close(p.discoveryDone)
	p.discoveryDone = nil
}

func (p *Provider) getJSON(ctx context.Context, address string, v any) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	request.Header.Set("Accept", "application/json")
	response, err := p.config.HTTP.Do(request)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%w: %s returned %s", ErrUnreachable, request.URL.Redacted(), response.Status)
	}
	if err := json.NewDecoder(response.Body).Decode(v); err != nil {
		return fmt.Errorf("%w: invalid response from %s: %w", ErrUnreachable, request.URL.Redacted(), err)
	}
	return nil
}

// limitedTransport bounds the size of responses.
type limitedTransport struct{ next http.RoundTripper }

func (t limitedTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	if err == nil {
		response.Body = http.MaxBytesReader(nil, response.Body, maxResponseBytes)
	}
	return response, err
}
