package cluster

import (
	"context"
	"strconv"
	"sync"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// maxCallers is the capacity of accessCache.
const maxCallers = 10_000

// accessCache caches the permissions of callers for one version of the identity directory, so that a change applies to
// the next request.
type accessCache struct {
	mu        sync.Mutex
	directory *identity.Directory
	access    map[string]*identity.Access
}

func (c *accessCache) get(d *identity.Directory, principal string) *identity.Access {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.directory != d {
		return nil
	}
	return c.access[principal]
}

func (c *accessCache) put(d *identity.Directory, principal string, a *identity.Access) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.directory != d || len(c.access) >= maxCallers {
		c.directory, c.access = d, map[string]*identity.Access{}
	}
	c.access[principal] = a
}

// Access returns the current permissions of a caller, or nil if they are unrestricted. The result is cached until the
// directory changes.
func (c *Cluster) Access(principal identity.Principal) *identity.Access {
	d := c.Directory()
	if c.opts.Checks == (identity.Checks{}) &&
		(principal.ID == "" || principal.APITokenID == "" && !d.IsDisabled(principal.Ref)) {
		return nil
	}
	key := callerKey(principal)
	if a := c.accessCache.get(d, key); a != nil {
		return a
	}
	a := d.Access(d.Profile(principal), c.opts.Checks)
	c.accessCache.put(d, key, a)
	return a
}

// forwardedCaller applies the checks of the node that received a request. They differ from this node's while a rolling
// restart changes the settings.
func (m *member) forwardedCaller(
	ctx context.Context, principal identity.Principal, checks identity.Checks,
) engine.Caller {
	if principal.APITokenID != "" && m.c.Directory().APIToken(principal.APITokenID) == nil {
		_ = m.c.WaitApplied(ctx) // the token may be new; on failure, the caller has no permissions
	}
	caller := engine.Caller{Principal: principal}
	if checks == m.c.opts.Checks {
		caller.Access = m.c.Access(principal)
	} else {
		d := m.c.Directory()
		caller.Access = d.Access(d.Profile(principal), checks)
	}
	return caller
}

// callerKey returns a cache key that covers the caller's identity and token claims. Names are quoted so that crafted
// ones cannot collide.
func callerKey(principal identity.Principal) string {
	key := strconv.AppendQuote([]byte(principal.Type), principal.ID)
	for _, rule := range principal.Rules {
		key = strconv.AppendQuote(append(key, 'r'), rule)
	}
	if principal.Role != "" {
		key = strconv.AppendQuote(append(key, 'p'), principal.Role)
	}
	if principal.APITokenID != "" {
		key = strconv.AppendQuote(append(key, 't'), principal.APITokenID)
	}
	if principal.Groups != nil {
		key = append(key, 'g')
		for _, group := range *principal.Groups {
			key = strconv.AppendQuote(key, group)
		}
	}
	return string(key)
}
