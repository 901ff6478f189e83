package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"
)

// OAuthConfig configures the client credentials grant (RFC 6749, section 4.4).
type OAuthConfig struct {
	TokenURL     string
	ClientID     string
	ClientSecret string
	Audience     string        // sent when it is not empty
	Scope        string        // sent when it is not empty
	GrantType    string        // default "client_credentials"
	Timeout      time.Duration // per token request; default 5 s
	RetryMax     int           // default 5; negative disables retries
	RetryBase    time.Duration // retry delay, with 20% jitter; default 1 s
	CacheDir     string        // optional directory that caches tokens across program runs
	HTTPClient   *http.Client  // defaults to the Client's HTTP client
	now          func() time.Time
}

// String redacts the secret.
func (o OAuthConfig) String() string {
	return fmt.Sprintf("OAuth client %q at %s, audience %q, scope %q",
		o.ClientID, redactedURL(o.TokenURL), o.Audience, o.Scope)
}

// GoString redacts the secret.
func (o OAuthConfig) GoString() string { return o.String() }

// LogValue redacts the secret.
func (o OAuthConfig) LogValue() slog.Value { return slog.StringValue(o.String()) }

// redactedURL returns the URL with its password masked.
func redactedURL(text string) string {
	u, err := url.Parse(text)
	if err != nil {
		return "an address that cannot be read"
	}
	return u.Redacted()
}

// AuthError reports a failed token request.
type AuthError struct {
	TokenURL    string // without a password
	Status      int    // HTTP status, or 0 without a response
	Code        string // "invalid_client" (RFC 6749, section 5.2)
	Description string // the server's error_description, with the client secret redacted
	Err         error
}

// Error implements error.
func (e *AuthError) Error() string {
	var b strings.Builder
	fmt.Fprintf(&b, "requesting a token from %s", e.TokenURL)
	if e.Status != 0 {
		fmt.Fprintf(&b, ": %d", e.Status)
	}
	if e.Code != "" {
		fmt.Fprintf(&b, " %s", e.Code)
	}
	if e.Description != "" {
		fmt.Fprintf(&b, ": %s", e.Description)
	}
	if e.Err != nil {
		fmt.Fprintf(&b, ": %v", e.Err)
	}
	return b.String()
}

// Unwrap returns the cause.
func (e *AuthError) Unwrap() error { return e.Err }

// OAuth returns an Authenticator for the client credentials grant.
//
// The first call fetches a token; concurrent calls share that request. The token is refreshed in the background before
// it expires, by 5 s plus the greater of 30 s and 5% of its lifetime. A failed refresh is retried after 5 s. A token
// that gets a 401 response is replaced. Redirects are not followed, so only TokenURL receives the secret.
func OAuth(o OAuthConfig) (Authenticator, error) {
	u, err := url.Parse(o.TokenURL)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
		return nil, fmt.Errorf("OAuth: expected the address to get tokens from, found %q: set CAMUNDA_OAUTH_URL",
			redactedURL(o.TokenURL))
	}
	if o.ClientID == "" || o.ClientSecret == "" {
		return nil, errors.New("OAuth: client ID and secret are required: set CAMUNDA_CLIENT_ID and CAMUNDA_CLIENT_SECRET")
	}
	if o.GrantType == "" {
		o.GrantType = "client_credentials"
	}
	if o.Timeout <= 0 {
		o.Timeout = 5 * time.Second
	}
	if o.RetryMax == 0 {
		o.RetryMax = 5
	}
	if o.RetryBase <= 0 {
		o.RetryBase = time.Second
	}
	if o.HTTPClient == nil {
		o.HTTPClient = http.DefaultClient
	}
	if o.now == nil {
		o.now = time.Now
	}
	direct := *o.HTTPClient
	direct.CheckRedirect = noRedirects
	o.HTTPClient = &direct
	return &tokenSource{config: o, cache: newTokenCache(o)}, nil
}

// token is an access token. Refresh is the time at which it is renewed.
type token struct {
	Access  string    `json:"accessToken"`
	Refresh time.Time `json:"refresh"`
	Expires time.Time `json:"expires"`
}

// tokenSource is the OAuth Authenticator. It caches and refreshes one access token.
type tokenSource struct {
	config OAuthConfig
	cache  *tokenCache

	mu      sync.Mutex
	current *token
	flight  *tokenFetch
}

// tokenFetch is an in-flight token request shared by concurrent calls.
type tokenFetch struct {
	done    chan struct{}
	waiting int
	cancel  context.CancelFunc
	token   *token
	err     error
}

// String keeps the secret out of logs.
func (s *tokenSource) String() string {
	return s.config.String()
}

// GoString keeps the secret out of logs.
func (s *tokenSource) GoString() string { return s.String() }

func (s *tokenSource) Authenticate(ctx context.Context, r *http.Request) error {
	t, err := s.get(ctx)
	if err != nil {
		return err
	}
	r.Header["Authorization"] = []string{"Bearer " + t.Access}
	return nil
}

// Renew discards the rejected token unless it was already replaced.
func (s *tokenSource) Renew(_ context.Context, rejected *http.Request) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.current != nil && rejected.Header.Get("Authorization") == "Bearer "+s.current.Access {
		s.cache.invalidate(s.current)
		s.current = nil
	}
	return true, nil
}

// get returns an unexpired token and starts a refresh if one is due. It blocks only if there is no valid token.
func (s *tokenSource) get(ctx context.Context) (*token, error) {
	s.mu.Lock()
	if s.current == nil && s.flight == nil {
		s.current = s.cache.load()
	}
	old, f, now := s.current, s.flight, s.config.now()
	if f == nil && (old == nil || !now.Before(old.Refresh)) {
		f = s.startFetch()
	}
	if old != nil && now.Before(old.Expires) {
		s.mu.Unlock()
		return old, nil
	}
	f.waiting++
	s.mu.Unlock()
	select {
	case <-f.done:
	case <-ctx.Done():
		s.removeWaiter(f)
		return nil, ctx.Err()
	}
	return f.token, f.err
}

// refreshRetryDelay is the delay after a failed token refresh.
const refreshRetryDelay = 5 * time.Second

// cancelRefresh cancels a background token request that has no waiters.
func (s *tokenSource) cancelRefresh() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.flight != nil && s.flight.waiting == 0 {
		s.flight.cancel()
		s.flight = nil
	}
}

// startFetch starts a token request. The caller holds s.mu.
func (s *tokenSource) startFetch() *tokenFetch {
	ctx, cancel := context.WithCancel(context.Background())
	f := &tokenFetch{done: make(chan struct{}), cancel: cancel}
	s.flight = f
	go func() {
		defer cancel()
		f.token, f.err = s.fetch(ctx)
		if f.err == nil {
			s.cache.save(f.token)
		}
		s.mu.Lock()
		switch old := s.current; {
		case f.err == nil:
			s.current = f.token
		case old != nil: // copy, because other goroutines read old
			s.current = &token{Access: old.Access, Refresh: s.config.now().Add(refreshRetryDelay), Expires: old.Expires}
		}
		if s.flight == f {
			s.flight = nil
		}
		s.mu.Unlock()
		close(f.done)
	}()
	return f
}

// removeWaiter unregisters a waiter and cancels f if it was the last.
func (s *tokenSource) removeWaiter(f *tokenFetch) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f.waiting--
	if f.waiting == 0 && s.flight == f {
		s.flight = nil
		f.cancel()
	}
}

// fetch requests a token and retries transient errors.
func (s *tokenSource) fetch(ctx context.Context) (*token, error) {
	for attempt := 0; ; attempt++ {
		t, err := s.requestToken(ctx)
		if err == nil {
			return t, nil
		}
		transient := err.Status == 0 || err.Status == http.StatusTooManyRequests || err.Status >= 500
		if !transient || attempt >= s.config.RetryMax || ctx.Err() != nil {
			return nil, err
		}
		fifth := s.config.RetryBase / 5
		if sleep(ctx, nil, s.config.RetryBase-fifth+rand.N(2*fifth+1)) != nil {
			return nil, err
		}
	}
}

const maxTokenResponseSize = 1 << 20

func (s *tokenSource) requestToken(ctx context.Context) (*token, *AuthError) {
	fail := func(status int, err error) (*token, *AuthError) {
		return nil, &AuthError{TokenURL: redactedURL(s.config.TokenURL), Status: status, Err: err}
	}
	ctx, cancel := context.WithTimeout(ctx, s.config.Timeout)
	defer cancel()
	form := url.Values{
		"grant_type":    {s.config.GrantType},
		"client_id":     {s.config.ClientID},
		"client_secret": {s.config.ClientSecret},
	}
	for name, value := range map[string]string{"audience": s.config.Audience, "scope": s.config.Scope} {
		if value != "" {
			form.Set(name, value)
		}
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, s.config.TokenURL, strings.NewReader(form.Encode()))
	if err != nil {
		return fail(0, err)
	}
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.Header.Set("Accept", "application/json")
	requestedAt := s.config.now()
	resp, err := s.config.HTTPClient.Do(r)
	if err != nil {
		return fail(0, err)
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxTokenResponseSize))
	if err != nil {
		return fail(0, err)
	}
	var payload struct {
		AccessToken string      `json:"access_token"`
		ExpiresIn   json.Number `json:"expires_in"` // some servers send it as a string
		Error       string      `json:"error"`
		Description string      `json:"error_description"`
	}
	decodeErr := json.Unmarshal(body, &payload)
	if resp.StatusCode != http.StatusOK {
		_, rejected := fail(resp.StatusCode, nil)
		rejected.Code, rejected.Description = s.sanitize(payload.Error), s.sanitize(payload.Description)
		return nil, rejected
	}
	if decodeErr != nil || !isToken(payload.AccessToken) {
		return fail(resp.StatusCode, errors.New("expected JSON with an access_token, found none"))
	}
	seconds, err := payload.ExpiresIn.Float64()
	if err != nil {
		seconds = 0 // unspecified
	}
	return newToken(payload.AccessToken, requestedAt, seconds), nil
}

// maxAuthErrorLength limits the bytes of a token server's message in an AuthError.
const maxAuthErrorLength = 500

// sanitize redacts the client secret from a server message and shortens it.
func (s *tokenSource) sanitize(text string) string {
	for _, secret := range []string{s.config.ClientSecret, url.QueryEscape(s.config.ClientSecret)} {
		text = strings.ReplaceAll(text, secret, "[secret]")
	}
	if len(text) > maxAuthErrorLength {
		text = strings.ToValidUTF8(text[:maxAuthErrorLength], "") + "..."
	}
	return text
}

// isToken reports whether text is nonempty and safe in a header. It is more lenient than RFC 6750.
func isToken(text string) bool {
	for i := range len(text) {
		if text[i] <= ' ' || text[i] > '~' {
			return false
		}
	}
	return text != ""
}

// newToken computes a token's refresh and expiry times. The default lifetime is five minutes.
func newToken(access string, requestedAt time.Time, seconds float64) *token {
	life := 5 * time.Minute
	if seconds > 0 && seconds < 1e9 {
		life = time.Duration(seconds * float64(time.Second))
	}
	early := max(30*time.Second, life/20) + 5*time.Second
	return &token{Access: access, Refresh: requestedAt.Add(max(life-early, life/2)), Expires: requestedAt.Add(life)}
}
