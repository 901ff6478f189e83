package secretstore

import (
	"context"
	"slices"
	"strings"
)

// defaultTenant owns the secrets for which no rule names a tenant.
const defaultTenant = "<default>"

// Rule restricts the use of secrets.
type Rule struct {
	// Names lists the names of the secrets. A trailing * matches any suffix. Case is ignored, because some file systems
	// would otherwise serve a secret under a name without its rule.
	Names []string
	// Tenants lists the tenants that may use the secrets; "*" means all. If it is empty, only <default> may.
	Tenants []string
	// Hosts lists the hosts to which the built-in REST connector may send the secrets. Unless it is empty, job workers
	// and webhooks cannot use them.
	Hosts []string
}

// Rules is a list of rules in any order.
type Rules []Rule

// Of returns the rule that has the exact name of a secret, or else the longest matching prefix, or else the zero Rule.
func (rs Rules) Of(name string) (found Rule) {
	name, longest := strings.ToLower(name), -1
	for _, r := range rs {
		for _, pattern := range r.Names {
			prefix, isPrefix := strings.CutSuffix(strings.ToLower(pattern), "*")
			switch {
			case !isPrefix && prefix == name:
				return r
			case isPrefix && len(prefix) > longest && strings.HasPrefix(name, prefix):
				found, longest = r, len(prefix)
			}
		}
	}
	return found
}

// TenantsOf returns the tenants that may use a secret, whether or not it exists. There is at least one; "*" is all.
func (rs Rules) TenantsOf(name string) []string {
	if tenants := rs.Of(name).Tenants; len(tenants) > 0 {
		return tenants
	}
	return []string{defaultTenant}
}

// ForTenant returns a store with the secrets of store that a tenant may use. The others do not exist in it.
func (rs Rules) ForTenant(store Store, tenant string) Store {
	return rs.ForTenants(store, func(other string) bool { return other == tenant })
}

// ForTenants is like ForTenant for all the tenants for which hasTenant returns true.
func (rs Rules) ForTenants(store Store, hasTenant func(tenant string) bool) Store {
	return filteredStore{store, func(name string) bool {
		tenants := rs.TenantsOf(name)
		return slices.Contains(tenants, "*") || slices.ContainsFunc(tenants, hasTenant)
	}}
}

type filteredStore struct {
	store     Store
	isVisible func(name string) bool
}

func (s filteredStore) Lookup(ctx context.Context, name string) (string, error) {
	if !s.isVisible(name) {
		return "", ErrNotFound
	}
	return s.store.Lookup(ctx, name)
}

func (s filteredStore) Names(ctx context.Context) ([]string, error) {
	names, err := s.store.Names(ctx)
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !s.isVisible(name) }), err
}
