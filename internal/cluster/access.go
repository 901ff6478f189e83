package cluster

import (
	"strconv"
	"sync"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// maxCallers is the capacity of accessCache.
const maxCallers = 10_000

// accessCache caches the permissions of callers for one version of the identity directory, so that a change applies to
// the next request.
type callers struct {
	mu        sync.Mutex
	directory *identity.Directory
	access    map[string]*identity.Access
}

func (c *callers) find(d *identity.Directory, who string) *identity.Access {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.directory != d {
		return nil
	}
	return c.access[who]
}

func (c *callers) keep(d *identity.Directory, who string, a *identity.Access) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.directory != d || len(c.access) >= maxCallers {
		c.directory, c.access = d, map[string]*identity.Access{}
	}
	c.access[who] = a
}

// Access returns the current permissions of a caller, or nil if access checks are disabled. The result is cached until
// the directory changes.
func (c *Cluster) Access(who identity.Principal) *identity.Access {
	if c.o.Checks == (identity.Checks{}) {
		return nil
	}
	d, key := c.Directory(), callerKey(who)
	if a := c.callers.find(d, key); a != nil {
		return a
	}
	a := d.Access(d.Profile(who), c.o.Checks)
	c.callers.keep(d, key, a)
	return a
}

// callerKey returns a cache key that covers the caller's identity and token claims. Names are quoted so that crafted
// ones cannot collide.
func callerKey(who identity.Principal) string {
	key := strconv.AppendQuote([]byte(who.Type), who.ID)
	for _, rule := range who.Rules {
		key = strconv.AppendQuote(append(key, 'r'), rule)
	}
	if who.Role != "" {
		key = strconv.AppendQuote(append(key, 'p'), who.Role)
	}
	if who.Groups != nil {
		key = append(key, 'g')
		for _, group := range *who.Groups {
			key = strconv.AppendQuote(key, group)
		}
	}
	return string(key)
}
