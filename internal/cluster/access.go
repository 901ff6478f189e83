package cluster

import (
	"strconv"
	"sync"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// maxCallers bounds those whose access is remembered.
const maxCallers = 10_000

// callers remembers what users and programs may do for as long as the directory is the same, so that a change counts from the next request on.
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

// Access is what somebody may do from now on; nil where everybody may do everything. It is the same for the same caller until something changes.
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

// callerKey is all that counts of somebody: who it is and, with a token, what that says. Each part is quoted: people choose names.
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
