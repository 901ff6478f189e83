package oidc

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4"
)

// Config says which provider it is, and what this cluster is to it.
type Config struct {
	// Issuer is the provider's address, as its tokens name it.
	Issuer string
	// AnyIssuer takes what the keys at KeysURL have signed, whomever it names as its issuer.
	AnyIssuer bool
	// KeysURL, LoginURL and TokenURL are parts of the provider. Those that are empty it tells itself, at its address.
	KeysURL, LoginURL, TokenURL string
	// ClientID and ClientSecret are what the provider knows this cluster by. They are needed for logging in by the browser.
	ClientID, ClientSecret string
	// RedirectURL is where the provider sends a browser back to; empty: /sso-callback at the address that the browser came by.
	RedirectURL string
	// Scope is what is asked for at a login; nil: openid and profile.
	Scope []string
	// Audiences are those for whom an access token must be, one of them; nil: anybody.
	Audiences []string
	// UsernameClaim names the claim that has the name of a user; empty: sub. ClientClaim does so for programs; empty: there are none. A token
	// with both is a program's, unless PreferUser.
	UsernameClaim, ClientClaim string
	PreferUser                 bool
	// GroupsClaim names the claim with the groups; empty: the cluster keeps them itself.
	GroupsClaim string
	// Skew is how far the clocks may be apart; 0: a minute.
	Skew time.Duration
	// HTTP asks the provider; nil: a client with the usual time-outs.
	HTTP *http.Client
	// Now is the time; nil: that of the machine.
	Now func() time.Time
}

const (
	maxAnswer = 1 << 20          // bytes of what a provider says
	maxKeys   = 100              // of a provider
	fresh     = 10 * time.Minute // for so long nobody asks for the keys again
	patience  = time.Minute      // between two questions because of an unknown key
	again     = 5 * time.Second  // between two after a failure
	stale     = 24 * time.Hour   // from then on keys that could not be read again are not believed
)

// ErrUnreachable is wrapped by what goes wrong because the provider does not answer as it should: the token may be good.
var ErrUnreachable = errors.New("the identity provider cannot be asked")

// Provider is one provider. Its methods may be called from any goroutine.
type Provider struct {
	c Config

	mu      sync.Mutex
	found   endpoints
	keys    []jose.JSONWebKey
	read    time.Time     // when the keys were read
	tried   time.Time     // when that was tried last
	reading chan struct{} // closed when the question under way is answered; nil: there is none
	failure error
	finding chan struct{} // as reading, for found
	missed  time.Time     // when the provider last did not tell where its parts are
	unfound error         // why
}

type endpoints struct {
	Issuer   string `json:"issuer"`
	KeysURL  string `json:"jwks_uri"`
	LoginURL string `json:"authorization_endpoint"`
	TokenURL string `json:"token_endpoint"`
	// Secrets are the ways in which it takes a client's secret; none: by basic authentication.
	Secrets []string `json:"token_endpoint_auth_methods_supported"`
}

// New makes a provider, without asking it anything. The error says which setting is missing or wrong.
func New(c Config) (*Provider, error) {
	for _, u := range []struct{ what, text string }{{"issuer", c.Issuer}, {"address of the keys", c.KeysURL}, {"address of the login", c.LoginURL},
		{"address of tokens", c.TokenURL}, {"address to come back to", c.RedirectURL}} {
		if parsed, err := url.Parse(u.text); u.text != "" && (err != nil || parsed.Host == "" || parsed.Scheme != "https" && parsed.Scheme != "http") {
			return nil, fmt.Errorf("expected the %s of the identity provider to be such as https://login.example.com/realm, found %q", u.what, u.text)
		}
	}
	if c.AnyIssuer && c.KeysURL == "" {
		return nil, errors.New("expected the address of the keys that sign tokens, found none")
	}
	if c.Issuer == "" && !c.AnyIssuer {
		return nil, errors.New("the identity provider needs its issuer: without it the tokens of anybody would do")
	}
	if c.Scope == nil {
		c.Scope = []string{"openid", "profile"}
	}
	if !slices.Contains(c.Scope, "openid") {
		c.Scope = append([]string{"openid"}, c.Scope...)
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
	if c.Now == nil {
		c.Now = time.Now
	}
	return &Provider{c: c}, nil
}

// Config is what the provider was made with, its gaps filled.
func (p *Provider) Config() Config { return p.c }

// key finds the keys that a token may be signed with: the one that it names, or all. An unknown one is looked for at the provider.
func (p *Provider) key(ctx context.Context, id string) ([]jose.JSONWebKey, error) {
	for {
		p.mu.Lock()
		now := p.c.Now()
		known := fitting(p.keys, id)
		if now.Sub(p.read) > stale {
			known = nil
		}
		pause := patience
		if p.failure != nil {
			pause = again
		}
		idle := now.Sub(p.tried) >= pause || p.tried.IsZero()
		want := now.Sub(p.read) >= fresh || len(known) == 0
		switch {
		case p.reading != nil && len(known) == 0: // somebody asks already
			wait := p.reading
			p.mu.Unlock()
			select {
			case <-wait:
				continue
			case <-ctx.Done():
				return nil, fmt.Errorf("%w: %w", ErrUnreachable, ctx.Err())
			}
		case want && idle && p.reading == nil:
			p.tried, p.reading = now, make(chan struct{})
			go p.refresh() // for everybody who waits, whoever goes away meanwhile
			p.mu.Unlock()
			continue
		}
		failure := p.failure
		p.mu.Unlock()
		if len(known) == 0 && failure != nil {
			return nil, failure
		}
		return known, nil
	}
}

func fitting(keys []jose.JSONWebKey, id string) (out []jose.JSONWebKey) {
	for _, k := range keys {
		if (id == "" || k.KeyID == id) && (k.Use == "" || k.Use == "sig") && k.IsPublic() {
			out = append(out, k)
		}
	}
	return out
}

// refresh reads the keys. Those that are not there any more are not believed from then on.
func (p *Provider) refresh() {
	keys, err := p.readKeys(context.Background()) // the client has a time-out
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.failure = err; err == nil {
		p.keys, p.read = keys, p.c.Now()
	}
	close(p.reading)
	p.reading = nil
}

func (p *Provider) readKeys(ctx context.Context) ([]jose.JSONWebKey, error) {
	at, err := p.discover(ctx)
	if err != nil {
		return nil, err
	}
	var set struct {
		Keys []json.RawMessage `json:"keys"`
	}
	if err := p.get(ctx, at.KeysURL, &set); err != nil {
		return nil, err
	}
	var keys []jose.JSONWebKey
	for _, text := range set.Keys[:min(len(set.Keys), maxKeys)] {
		var k jose.JSONWebKey
		if json.Unmarshal(text, &k) == nil { // else of a kind that we do not know, beside those that we do
			keys = append(keys, k)
		}
	}
	if len(keys) == 0 {
		return nil, fmt.Errorf("%w: there are no keys at %s", ErrUnreachable, at.KeysURL)
	}
	return keys, nil
}

// discover finds out where the parts of the provider are.
func (p *Provider) discover(ctx context.Context) (endpoints, error) {
	given := endpoints{Issuer: p.c.Issuer, KeysURL: p.c.KeysURL, LoginURL: p.c.LoginURL, TokenURL: p.c.TokenURL}
	if given.KeysURL != "" && (p.c.AnyIssuer || given.LoginURL != "" && given.TokenURL != "") {
		return given, nil
	}
	found, err := p.parts(ctx)
	switch {
	case err != nil && given.KeysURL != "":
		return given, nil // enough for tokens
	case err != nil:
		return found, err
	}
	for _, part := range []struct{ to, from *string }{{&found.KeysURL, &given.KeysURL}, {&found.LoginURL, &given.LoginURL}, {&found.TokenURL, &given.TokenURL}} {
		if *part.from != "" {
			*part.to = *part.from
		}
	}
	return found, nil
}

// parts are what the provider tells of itself. One question is for everybody who waits, and after a failure there is none for a while.
func (p *Provider) parts(ctx context.Context) (endpoints, error) {
	for {
		p.mu.Lock()
		found, failure, recent := p.found, p.unfound, p.c.Now().Sub(p.missed) < again
		if found.Issuer == "" && !(failure != nil && recent) && p.finding == nil {
			p.finding = make(chan struct{})
			go p.find()
		}
		wait := p.finding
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

func (p *Provider) find() {
	var found endpoints
	address := strings.TrimSuffix(p.c.Issuer, "/") + "/.well-known/openid-configuration"
	err := p.get(context.Background(), address, &found) // the client has a time-out
	if err == nil && found.Issuer != p.c.Issuer {
		err = fmt.Errorf("%w: the one at %s calls itself %q, which must be the issuer in the settings", ErrUnreachable, address, found.Issuer)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.unfound = err; err == nil {
		p.found = found
	} else {
		p.missed = p.c.Now()
	}
	close(p.finding)
	p.finding = nil
}

func (p *Provider) get(ctx context.Context, address string, v any) error {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	status, err := p.ask(r, v)
	if err == nil && status != http.StatusOK {
		err = fmt.Errorf("%w: %s answers %d", ErrUnreachable, address, status)
	}
	return err
}

// ask sends a request and reads the JSON that comes back.
func (p *Provider) ask(r *http.Request, v any) (status int, err error) {
	r.Header.Set("Accept", "application/json")
	answer, err := p.c.HTTP.Do(r)
	if err != nil {
		return 0, fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	defer func() { _ = answer.Body.Close() }()
	body, err := io.ReadAll(io.LimitReader(answer.Body, maxAnswer+1))
	if err == nil && len(body) > maxAnswer {
		err = fmt.Errorf("more than %d bytes", maxAnswer)
	}
	if err == nil {
		err = json.Unmarshal(body, v)
	}
	if err != nil {
		return answer.StatusCode, fmt.Errorf("%w: what %s answers, %d, cannot be read: %w", ErrUnreachable, r.URL.Redacted(), answer.StatusCode, err)
	}
	return answer.StatusCode, nil
}
