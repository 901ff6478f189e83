// Package quota defines the limits of tenants and callers, and limits their request rates. The engine counts active
// instances and document bytes, so that these counts are durable. docs/quotas.md describes the behavior.
//
// An Owner is the tenant, user or client against whose quota something counts.
package quota

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Kind is a resource that a quota limits. Its value is the name of its setting.
type Kind string

// The kinds of quota.
const (
	RequestRate     Kind = "request-rate"
	ActiveInstances Kind = "active-instances"
	DocumentBytes   Kind = "document-bytes"
)

var kinds = []Kind{RequestRate, ActiveInstances, DocumentBytes}

// Unlimited is the value with which an override removes a default limit.
const Unlimited = -1

// Limits holds the quotas of one owner. Zero means no limit in a default, and the default's limit in an override.
type Limits struct {
	RequestRate     int64 // requests per second, for each Class and node
	ActiveInstances int64 // root process instances
	DocumentBytes   int64
}

func (l Limits) of(kind Kind) int64 {
	switch kind {
	case RequestRate:
		return l.RequestRate
	case ActiveInstances:
		return l.ActiveInstances
	}
	return l.DocumentBytes
}

// Owner identifies a tenant, user or client. The engine stores it, so its format must not change.
type Owner string

// Tenant returns the owner for a tenant id. The empty id stands for all callers that belong to no tenant.
func Tenant(id string) Owner { return Owner("tenant:" + id) }

// User returns the owner for a username.
func User(name string) Owner { return Owner("user:" + name) }

// Client returns the owner for a client id.
func Client(id string) Owner { return Owner("client:" + id) }

func (o Owner) split() (ownerType, id string) {
	ownerType, id, _ = strings.Cut(string(o), ":")
	return ownerType, id
}

// Description returns a phrase such as "the tenant 'north'".
func (o Owner) Description() string {
	if o == Tenant("") {
		return "the callers without a tenant"
	}
	ownerType, id := o.split()
	return fmt.Sprintf("the %s '%s'", ownerType, id)
}

// Config holds all quotas. The zero value has none.
type Config struct {
	Tenant, Caller          Limits            // the defaults for each tenant, and for each user and client
	Tenants, Users, Clients map[string]Limits // overrides by id
}

// Limit returns an owner's limit, or 0 if it has none.
func (c *Config) Limit(kind Kind, owner Owner) int64 {
	var override, fallback Limits
	switch ownerType, id := owner.split(); ownerType {
	case "tenant":
		override, fallback = c.Tenants[id], c.Tenant
	case "user":
		override, fallback = c.Users[id], c.Caller
	case "client":
		override, fallback = c.Clients[id], c.Caller
	}
	return max(cmp.Or(override.of(kind), fallback.of(kind)), 0)
}

// all returns the defaults and overrides by a description of their owners.
func (c *Config) all() map[string]Limits {
	all := map[string]Limits{"each tenant": c.Tenant, "each caller": c.Caller}
	for ownerType, overrides := range map[string]map[string]Limits{
		"tenant": c.Tenants, "user": c.Users, "client": c.Clients,
	} {
		for id, limits := range overrides {
			all[fmt.Sprintf("the %s '%s'", ownerType, id)] = limits
		}
	}
	return all
}

// Has reports whether any owner has a limit of a kind.
func (c *Config) Has(kind Kind) bool {
	for _, overrides := range []map[string]Limits{c.Tenants, c.Users, c.Clients} {
		for _, limits := range overrides {
			if limits.of(kind) > 0 {
				return true
			}
		}
	}
	return c.Tenant.of(kind) > 0 || c.Caller.of(kind) > 0
}

// Server describes the settings on which the effect of a quota depends.
type Server struct {
	HasAuthentication, HasOIDC bool
	OnlyTenant                 string // the id of the default tenant; empty with multi-tenancy
}

// Validate returns an error if a limit is invalid or would have no effect on s.
func (c *Config) Validate(s Server) error {
	for owner, limits := range c.all() {
		for _, kind := range kinds {
			if limits.of(kind) < Unlimited {
				return fmt.Errorf("expected a positive quota %s for %s, found %d", kind, owner, limits.of(kind))
			}
		}
	}
	hasCallerDefault := slices.ContainsFunc(kinds, func(kind Kind) bool { return c.Caller.of(kind) > 0 })
	if !s.HasAuthentication && (hasCallerDefault || len(c.Users)+len(c.Clients) > 0) {
		return errors.New("quotas for callers require authentication: set --auth on, or use tutti.quotas.tenant")
	}
	if !s.HasOIDC && len(c.Clients) > 0 {
		return fmt.Errorf("the quota of the client '%s' requires OIDC: without it, every caller is a user",
			slices.Min(slices.Collect(maps.Keys(c.Clients))))
	}
	for id := range c.Tenants {
		if s.OnlyTenant != "" && id != s.OnlyTenant {
			return fmt.Errorf("the quota of the tenant '%s' requires --multi-tenancy: without it, the only tenant is %s",
				id, s.OnlyTenant)
		}
	}
	return nil
}
