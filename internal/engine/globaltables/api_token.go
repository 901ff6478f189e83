package globaltables

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// Limits on API tokens. Expired tokens count until they are revoked or removed.
const (
	maxTokens        = 10_000
	maxTokensPerUser = 50
	// expiredTokenRetention is how many milliseconds an expired token stays listed, so that its owner can see why it
	// fails.
	expiredTokenRetention = 30 * 24 * 60 * 60 * 1000
)

// CreateAPIToken stores an API token, and removes those that expired long before it was created.
type CreateAPIToken struct{ Token identity.APIToken }

// Execute implements engine.Command.
func (c *CreateAPIToken) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	d, token := tx.Globals.Directory(), &c.Token
	owner := identity.Ref{Type: identity.TypeUser, ID: token.Username}
	switch {
	case token.Issuer == "" && d.User(owner.ID) == nil:
		return nil, rejectMissing(owner)
	case d.IsDisabled(owner):
		return nil, engine.Reject(engine.InvalidState, "The user '%s' is disabled. Enable the user first.", owner.ID)
	}
	if r := checkToken(d, token, call.Caller.Access.ChecksAuthorizations()); r != nil {
		return nil, r
	}
	changes := []identity.Change{{Entry: token}}
	all, own := 0, 0
	for other := range d.APITokens() {
		switch {
		case other.ExpiresAt < token.CreatedAt-expiredTokenRetention:
			changes = append(changes, identity.Change{Entry: other, Deleted: true})
		case other.Username != owner.ID:
			all++
		case other.Name == token.Name:
			return nil, engine.Reject(engine.AlreadyExists,
				"The user '%s' already has an API token named '%s'. Revoke it, or choose another name.", owner.ID, token.Name)
		default:
			all, own = all+1, own+1
		}
	}
	switch {
	case own >= maxTokensPerUser:
		return nil, engine.Reject(engine.InvalidState,
			"The user '%s' has reached the limit of %d API tokens. Revoke one first.", owner.ID, maxTokensPerUser)
	case all >= maxTokens:
		return nil, engine.Reject(engine.InvalidState,
			"The cluster has reached the limit of %d API tokens. Revoke one first.", maxTokens)
	}
	return changeDirectory(tx, call, nil, sortChanges(changes)...)
}

// checkToken rejects an invalid name, and permissions and tenants that the token could not use.
func checkToken(d *identity.Directory, token *identity.APIToken, checksAuthorizations bool) *engine.Rejection {
	var errs violations
	errs.checkNotBlank("name", token.Name)
	if strings.ContainsFunc(token.Name, unicode.IsControl) {
		errs = append(errs, "'name' must not contain control characters")
	}
	for _, p := range token.Permissions {
		errs.checkPermissions(p.Resource, p.ID, p.Types)
	}
	if len(errs) > 0 {
		return errs.rejection()
	}
	owner := d.Profile(identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: token.Username}})
	grants, lacks := d.EffectiveGrants(owner), fmt.Sprintf("which '%s' does not have", token.Username)
	if token.Issuer != "" {
		lacks = fmt.Sprintf("which is not assigned to '%s' in Tutti (an API token gets nothing from the identity "+
			"provider's groups or from mapping rules)", token.Username)
	}
	for _, p := range token.Permissions {
		for _, permission := range p.Types {
			one := identity.TokenPermission{Resource: p.Resource, ID: p.ID, Types: []identity.Permission{permission}}
			found := fmt.Sprintf("'permissions' contains %s on '%s' of type %s, ", permission, p.ID, p.Resource)
			switch {
			case len(token.Tenants) > 0 && identity.ChangesWholeCluster(p.Resource, permission):
				errs = append(errs, found+"which affects all tenants: remove it or 'tenantIds'")
			case checksAuthorizations &&
				!slices.ContainsFunc(grants, func(a *identity.Authorization) bool { return one.Intersect(a) != nil }):
				errs = append(errs, found+lacks)
			}
		}
	}
	for _, tenant := range token.Tenants {
		if !slices.Contains(owner.Tenants, tenant) {
			errs = append(errs, fmt.Sprintf("'tenantIds' contains '%s', %s", tenant, lacks))
		}
	}
	return errs.rejection()
}

// RevokeAPIToken deletes an API token.
type RevokeAPIToken struct{ ID string }

// Execute implements engine.Command.
func (c *RevokeAPIToken) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	token := tx.Globals.Directory().APIToken(c.ID)
	if token == nil {
		return nil, engine.Reject(engine.NotFound,
			"No API token with this id exists. The id is the middle part of the token tutti_ID_SECRET, not its name.")
	}
	return changeDirectory(tx, call, nil, identity.Change{Entry: token, Deleted: true})
}
