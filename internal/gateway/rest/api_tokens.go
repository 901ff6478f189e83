package rest

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// Lifetimes of an API token.
const (
	defaultTokenDays = 90
	maxTokenDays     = 366
)

// apiTokens manages API tokens and authenticates the requests that carry one.
type apiTokens struct{ api *API }

func (at apiTokens) register(h *contract.Handlers) {
	h.CreateAPIToken = at.create
	h.RevokeAPIToken = func(ctx context.Context, in *contract.RevokeAPITokenInput) error {
		_, err := execute[any](ctx, at.api, &globaltables.RevokeAPIToken{ID: in.TokenID})
		return err
	}
	fields := search.ListFields[*identity.APIToken]{
		"tokenId":        func(t *identity.APIToken) string { return t.ID },
		"name":           func(t *identity.APIToken) string { return t.Name },
		"username":       func(t *identity.APIToken) string { return t.Username },
		"creationDate":   func(t *identity.APIToken) string { return sortableTime(t.CreatedAt) },
		"expirationDate": func(t *identity.APIToken) string { return sortableTime(t.ExpiresAt) },
	}
	h.SearchAPITokens = func(
		ctx context.Context, in *contract.SearchAPITokensInput,
	) (*contract.APITokenSearchResult, error) {
		tokens := permittedEntries(ctx, at.api, at.api.cluster.Directory().APITokens(), fields["username"])
		page, items, err := searchInMemory(tokens, fields["tokenId"], fields, &in.Body, toAPIToken)
		return &contract.APITokenSearchResult{Page: page, Items: items}, err
	}
}

func (at apiTokens) create(
	ctx context.Context, in *contract.CreateAPITokenInput,
) (*contract.APITokenCreateResult, error) {
	caller, now := requestInfoFrom(ctx).principal, time.Now()
	expiration := in.Body.ExpirationDate.Or(now.AddDate(0, 0, defaultTokenDays))
	switch {
	case caller.APITokenID != "": // the new token could outlive or exceed it
		return nil, problemf(http.StatusForbidden, TitleForbidden,
			"an API token cannot create tokens: authenticate with a password or through the identity provider")
	case in.Body.Username.Value() == "" && caller.Type != identity.TypeUser:
		return nil, invalidField("username", "must name the owner of the token, because the caller is not a user")
	case !expiration.After(now) || expiration.After(now.AddDate(0, 0, maxTokenDays)):
		return nil, invalidField("expirationDate", fmt.Sprintf("must be within the next %d days, but is %s",
			maxTokenDays, expiration.Format(time.RFC3339)))
	case len(in.Body.TenantIDs) > 0 && !at.api.options.Tenants:
		return nil, invalidField("tenantIds", "must be omitted because multi-tenancy is disabled")
	}
	token := identity.APIToken{
		Name:      in.Body.Name,
		Username:  in.Body.Username.Or(caller.ID),
		Issuer:    at.issuer(),
		CreatedAt: now.UnixMilli(),
		ExpiresAt: expiration.UnixMilli(),
		Tenants:   slices.Compact(slices.Sorted(slices.Values(in.Body.TenantIDs))),
	}
	for _, p := range in.Body.Permissions {
		token.Permissions = append(token.Permissions, identity.TokenPermission{
			Resource: p.ResourceType,
			ID:       p.ResourceID,
			Types:    slices.Compact(slices.Sorted(slices.Values(p.PermissionTypes))),
		})
	}
	text := token.GenerateSecret()
	if _, err := execute[any](ctx, at.api, &globaltables.CreateAPIToken{Token: token}); err != nil {
		return nil, err
	}
	r := toAPIToken(&token)
	return &contract.APITokenCreateResult{
		TokenID: r.TokenID, Name: r.Name, Username: r.Username, CreationDate: r.CreationDate,
		ExpirationDate: r.ExpirationDate, Permissions: r.Permissions, TenantIDs: r.TenantIDs, Token: text,
	}, nil
}

func toAPIToken(t *identity.APIToken) contract.APITokenResult {
	r := contract.APITokenResult{
		TokenID:        t.ID,
		Name:           t.Name,
		Username:       t.Username,
		CreationDate:   time.UnixMilli(t.CreatedAt).UTC(),
		ExpirationDate: time.UnixMilli(t.ExpiresAt).UTC(),
		TenantIDs:      t.Tenants,
	}
	for _, s := range t.Permissions {
		r.Permissions = append(r.Permissions,
			contract.APITokenPermission{ResourceType: s.Resource, ResourceID: s.ID, PermissionTypes: s.Types})
	}
	return r
}

// apiTokenText returns the text of the API token that a request carries, or "". Clients that support only basic
// authentication send the token as the password, with any username.
func apiTokenText(r *http.Request) string {
	text := bearerToken(r)
	if text == "" {
		_, text, _ = r.BasicAuth()
	}
	if identity.APITokenID(text) == "" {
		return ""
	}
	return text
}

// authenticate returns the principal for the text of an API token.
func (at apiTokens) authenticate(text string) (principal identity.Principal, _ *Problem) {
	token, provider := at.api.cluster.Directory().APIToken(identity.APITokenID(text)), at.api.options.Provider
	switch {
	case token == nil || !token.Matches(text):
		return principal, at.api.unauthorized("the API token is unknown or was revoked")
	case token.Issuer != at.issuer():
		return principal, at.api.unauthorized("the API token was created under another authentication method or provider")
	}
	if problem := at.checkExpiry(token); problem != nil {
		return principal, problem
	}
	principal = identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: token.Username}, APITokenID: token.ID}
	if provider != nil && provider.Config().GroupsClaim != "" {
		principal.Groups = &[]string{} // the owner's groups come only from claims, which an API token does not have
	}
	return principal, nil
}

// issuer returns the issuer of the identity provider, or "" with password authentication.
func (at apiTokens) issuer() string {
	if provider := at.api.options.Provider; provider != nil {
		return provider.Config().Issuer
	}
	return ""
}

// checkExpiry returns a problem if a token has expired. token may be nil.
func (at apiTokens) checkExpiry(token *identity.APIToken) *Problem {
	if token == nil || time.Now().UnixMilli() < token.ExpiresAt {
		return nil
	}
	return at.api.unauthorized(fmt.Sprintf("the API token '%s' expired at %s: create a new one",
		token.Name, time.UnixMilli(token.ExpiresAt).UTC().Format(time.RFC3339)))
}
