package oidc

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strings"

	gooidc "github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
)

// maxClaimsBytes limits the claims of a login as JSON. Every node keeps them in memory for each session.
const maxClaimsBytes = 64 << 10

// Attempt holds the secrets of a login in progress. Store it in a cookie, so that only the same browser can finish the
// login.
type Attempt struct {
	State    string // must match the callback's state parameter
	Nonce    string // must match the ID token's nonce claim
	Verifier string // PKCE code verifier
	Redirect string // callback URL
}

// Begin starts a login and returns the provider's authorization URL. redirect is the callback URL to use if
// Config.RedirectURL is empty.
func (p *Provider) Begin(ctx context.Context, redirect string) (authURL string, a Attempt, err error) {
	redirect = cmp.Or(p.config.RedirectURL, redirect)
	flow, err := p.codeFlow(ctx, redirect)
	if err != nil {
		return "", a, err
	}
	a = Attempt{State: rand.Text(), Nonce: rand.Text(), Verifier: oauth2.GenerateVerifier(), Redirect: redirect}
	return flow.AuthCodeURL(a.State, gooidc.Nonce(a.Nonce), oauth2.S256ChallengeOption(a.Verifier)), a, nil
}

// codeFlow returns the OAuth 2.0 client configuration for browser logins.
func (p *Provider) codeFlow(ctx context.Context, redirect string) (*oauth2.Config, error) {
	urls, err := p.resolveEndpoints(ctx)
	if err != nil {
		return nil, err
	}
	if urls.LoginURL == "" || p.config.ClientID == "" {
		return nil, errors.New("browser login needs a client id and the identity provider's authorization URL")
	}
	style := oauth2.AuthStyleInParams
	if p.config.ClientSecret != "" &&
		(len(urls.AuthMethods) == 0 || slices.Contains(urls.AuthMethods, "client_secret_basic")) {
		style = oauth2.AuthStyleInHeader
	}
	return &oauth2.Config{
		ClientID: p.config.ClientID, ClientSecret: p.config.ClientSecret, RedirectURL: redirect, Scopes: p.config.Scope,
		Endpoint: oauth2.Endpoint{AuthURL: urls.LoginURL, TokenURL: urls.TokenURL, AuthStyle: style},
	}, nil
}

// Finish completes a login from the callback's query and returns the user's claims and ID token. Errors are safe to
// show to the user.
func (p *Provider) Finish(ctx context.Context, a Attempt, query url.Values) (claims Claims, idToken string, err error) {
	switch issuer := query.Get("iss"); {
	case a.State == "" || subtle.ConstantTimeCompare([]byte(a.State), []byte(query.Get("state"))) != 1:
		return nil, "", errors.New("this login has expired or was started in another browser: log in again")
	case issuer != "" && issuer != p.config.Issuer:
		return nil, "", fmt.Errorf("the response comes from another identity provider, %q", issuer)
	case query.Get("error") != "":
		return nil, "", fmt.Errorf("the identity provider returned the error %q: %s",
			query.Get("error"), query.Get("error_description"))
	case query.Get("code") == "":
		return nil, "", errors.New("the identity provider sent no code")
	}
	idToken, accessToken, err := p.exchange(ctx, a, query.Get("code"))
	if err != nil {
		return nil, "", err
	}
	claims, err = p.verifyJWT(ctx, idToken)
	if err != nil {
		return nil, "", fmt.Errorf("invalid ID token: %w", err)
	}
	audience, party := stringList(claims["aud"]), claims["azp"]
	switch nonce, _ := claims["nonce"].(string); {
	case subtle.ConstantTimeCompare([]byte(a.Nonce), []byte(nonce)) != 1:
		return nil, "", errors.New("the ID token's nonce does not match this login")
	case !slices.Contains(audience, p.config.ClientID) || party != nil && party != p.config.ClientID ||
		party == nil && len(audience) > 1:
		return nil, "", fmt.Errorf("the ID token's audience is %v, expected %q", audience, p.config.ClientID)
	}
	// Many providers put roles and groups only in the access token. An opaque access token is ignored.
	if accessClaims, err := p.verifyJWT(ctx, accessToken); err == nil {
		addMissingClaims(claims, accessClaims)
	}
	info, err := p.fetchUserInfo(ctx, accessToken)
	if err != nil {
		return nil, "", fmt.Errorf("%w: the UserInfo request failed (oidc.user-info-enabled turns it off): %w",
			ErrUnreachable, err)
	}
	addMissingClaims(claims, info)
	if encoded, _ := json.Marshal(claims); len(encoded) > maxClaimsBytes {
		return nil, "", fmt.Errorf("the user's claims have %d bytes, expected at most %d: configure the identity provider "+
			"to send fewer, or set tutti.oidc.user-info-enabled to false", len(encoded), maxClaimsBytes)
	}
	return claims, idToken, nil
}

// addMissingClaims copies the claims that are only in more, if both describe the same subject.
func addMissingClaims(claims, more Claims) {
	if subject, ok := more["sub"].(string); !ok || claims["sub"] != subject {
		return
	}
	for name, value := range more {
		if _, exists := claims[name]; !exists {
			claims[name] = value
		}
	}
}

// fetchUserInfo returns the claims of the UserInfo endpoint. It returns none if there is no such endpoint or it rejects
// the token, as some providers do for tokens that are meant for another API.
func (p *Provider) fetchUserInfo(ctx context.Context, accessToken string) (claims Claims, err error) {
	urls, err := p.resolveEndpoints(ctx)
	if err != nil || urls.UserInfoURL == "" || p.config.SkipUserInfo {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, urls.UserInfoURL, nil)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Authorization", "Bearer "+accessToken)
	response, err := p.config.HTTP.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	switch response.StatusCode {
	case http.StatusOK:
		return p.decodeUserInfo(ctx, response)
	case http.StatusUnauthorized, http.StatusForbidden:
		return nil, nil
	}
	return nil, errors.New(response.Status)
}

// decodeUserInfo reads a UserInfo response, which is JSON or a signed JWT. The JWT must name the issuer and the client,
// but needs no expiry (OpenID Connect Core, section 5.3.2).
func (p *Provider) decodeUserInfo(ctx context.Context, response *http.Response) (claims Claims, err error) {
	if mediaType, _, _ := mime.ParseMediaType(response.Header.Get("Content-Type")); mediaType != "application/jwt" {
		decoder := json.NewDecoder(response.Body)
		decoder.UseNumber()
		err = decoder.Decode(&claims)
		return claims, err
	}
	token, err := io.ReadAll(io.LimitReader(response.Body, maxTokenBytes+1))
	if err != nil {
		return nil, err
	}
	if claims, err = p.verifyIssuer(ctx, strings.TrimSpace(string(token))); err != nil {
		return nil, err
	}
	if audience := stringList(claims["aud"]); !slices.Contains(audience, p.config.ClientID) {
		return nil, fmt.Errorf("the audience is %v, expected %q", audience, p.config.ClientID)
	}
	return claims, nil
}

// LogoutURL returns the URL that ends a user's session at the provider and then redirects to returnURL (OpenID Connect
// RP-Initiated Logout). It returns "" if the provider has no such endpoint. idToken may be empty.
func (p *Provider) LogoutURL(ctx context.Context, idToken, returnURL string) (string, error) {
	if p.config.SkipLogout {
		return "", nil
	}
	urls, err := p.resolveEndpoints(ctx)
	if err != nil || urls.LogoutURL == "" {
		return "", err
	}
	address, err := url.Parse(urls.LogoutURL)
	if err != nil {
		return "", err
	}
	query := address.Query()
	query.Set("client_id", p.config.ClientID)
	query.Set("post_logout_redirect_uri", returnURL)
	if idToken != "" && !p.config.AcceptIDTokens { // a credential must not appear in a URL
		query.Set("id_token_hint", idToken)
	}
	address.RawQuery = query.Encode()
	return address.String(), nil
}

// exchange redeems an authorization code.
func (p *Provider) exchange(ctx context.Context, a Attempt, code string) (idToken, accessToken string, err error) {
	flow, err := p.codeFlow(ctx, a.Redirect)
	if err != nil {
		return "", "", err
	}
	token, err := flow.Exchange(gooidc.ClientContext(ctx, p.config.HTTP), code, oauth2.VerifierOption(a.Verifier))
	if rejection := (*oauth2.RetrieveError)(nil); errors.As(err, &rejection) {
		if rejection.ErrorCode == "" {
			return "", "", fmt.Errorf("%w: the token endpoint returned %s", ErrUnreachable, rejection.Response.Status)
		}
		return "", "", fmt.Errorf("the identity provider rejected the code with %d %q: %s",
			rejection.Response.StatusCode, rejection.ErrorCode, rejection.ErrorDescription)
	}
	if err != nil {
		return "", "", fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	if idToken, _ = token.Extra("id_token").(string); idToken == "" {
		return "", "", errors.New("the identity provider sent no ID token: allow the openid scope for this client")
	}
	return idToken, token.AccessToken, nil
}
