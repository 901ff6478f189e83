package oidc

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// Attempt is a login that a browser has begun. It belongs into a cookie of that browser, where no other can bring it to an end.
type Attempt struct {
	State    string // comes back with the browser
	Nonce    string // comes back in the token
	Verifier string // proves that who asks for the token began the login
	Redirect string // where the browser comes back to
}

// Begin finds the address at the provider where somebody logs in. redirect is where they come back to, unless the settings say so.
func (p *Provider) Begin(ctx context.Context, redirect string) (address string, a Attempt, err error) {
	at, err := p.discover(ctx)
	if err != nil {
		return "", a, err
	}
	if at.LoginURL == "" || p.c.ClientID == "" {
		return "", a, errors.New("nobody can log in by the browser: the identity provider has no address for it, or the settings no client id")
	}
	if p.c.RedirectURL != "" {
		redirect = p.c.RedirectURL
	}
	a = Attempt{State: rand.Text(), Nonce: rand.Text(), Verifier: rand.Text() + rand.Text(), Redirect: redirect}
	proof := sha256.Sum256([]byte(a.Verifier))
	query := url.Values{
		"response_type": {"code"}, "client_id": {p.c.ClientID}, "redirect_uri": {redirect}, "scope": {strings.Join(p.c.Scope, " ")}, "state": {a.State},
		"nonce": {a.Nonce}, "code_challenge": {base64.RawURLEncoding.EncodeToString(proof[:])}, "code_challenge_method": {"S256"},
	}
	separator := "?"
	if strings.Contains(at.LoginURL, "?") {
		separator = "&"
	}
	return at.LoginURL + separator + query.Encode(), a, nil
}

// Finish finds out who logged in, from the query that the browser came back with. The error may be shown to them.
func (p *Provider) Finish(ctx context.Context, a Attempt, query url.Values) (Claims, error) {
	switch issuer := query.Get("iss"); {
	case a.State == "" || subtle.ConstantTimeCompare([]byte(a.State), []byte(query.Get("state"))) != 1:
		return nil, errors.New("this login was not begun in this browser, or too long ago: begin again")
	case issuer != "" && issuer != p.c.Issuer:
		return nil, fmt.Errorf("the answer comes from another identity provider, %q", issuer)
	case query.Get("error") != "":
		return nil, fmt.Errorf("the identity provider says %q: %s", query.Get("error"), query.Get("error_description"))
	case query.Get("code") == "":
		return nil, errors.New("the identity provider sent no code")
	}
	given, err := p.exchange(ctx, a, query.Get("code"))
	if err != nil {
		return nil, err
	}
	claims, err := p.open(ctx, given.ID)
	if err != nil {
		return nil, fmt.Errorf("the identity provider's token is not good: %w", err)
	}
	audience, party := texts(claims["aud"]), claims["azp"]
	switch nonce, _ := claims["nonce"].(string); {
	case subtle.ConstantTimeCompare([]byte(a.Nonce), []byte(nonce)) != 1:
		return nil, errors.New("the identity provider's token is of another login")
	case !slices.Contains(audience, p.c.ClientID) || party != nil && party != p.c.ClientID || party == nil && len(audience) > 1:
		return nil, fmt.Errorf("the identity provider's token is for %v, expected %q", audience, p.c.ClientID)
	}
	// Roles and groups stand in the access token only, with many providers. Where it is no token that can be read, the other says it all.
	if more, err := p.open(ctx, given.Access); err == nil && more["sub"] == claims["sub"] {
		for name, value := range more {
			if _, told := claims[name]; !told {
				claims[name] = value
			}
		}
	}
	return claims, nil
}

// tokens are what a provider gives for a code: one that says who logged in, and one that programs would send.
type tokens struct {
	ID          string `json:"id_token"`
	Access      string `json:"access_token"`
	Error       string `json:"error"`
	Description string `json:"error_description"`
}

// exchange gets the tokens for a code.
func (p *Provider) exchange(ctx context.Context, a Attempt, code string) (given tokens, err error) {
	at, err := p.discover(ctx)
	if err != nil {
		return given, err
	}
	form := url.Values{"grant_type": {"authorization_code"}, "code": {code}, "redirect_uri": {a.Redirect}, "code_verifier": {a.Verifier}}
	basic := p.c.ClientSecret != "" && (len(at.Secrets) == 0 || slices.Contains(at.Secrets, "client_secret_basic"))
	if !basic {
		form.Set("client_id", p.c.ClientID)
		if p.c.ClientSecret != "" {
			form.Set("client_secret", p.c.ClientSecret)
		}
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, at.TokenURL, strings.NewReader(form.Encode()))
	if err != nil {
		return given, fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if basic {
		r.SetBasicAuth(url.QueryEscape(p.c.ClientID), url.QueryEscape(p.c.ClientSecret))
	}
	status, err := p.ask(r, &given)
	switch {
	case err != nil:
		return given, err
	case status != http.StatusOK || given.Error != "":
		return given, fmt.Errorf("the identity provider refuses the code with %d %q: %s", status, given.Error, given.Description)
	case given.ID == "":
		return given, errors.New("the identity provider sent no id token: the scope must have openid")
	}
	return given, nil
}
