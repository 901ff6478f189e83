package engine

import "github.com/tutti-io/tutti/internal/auth/identity"

// Call is what a command knows of the way it came: who gave it, whom to answer, and what it is called outside.
type Call struct {
	Caller    Caller
	Request   uint64 // 0: nobody waits for an answer
	Operation string // of the API, as the contract names it; empty: the cluster's own business
}

// Caller is who gives a command. The zero value is the cluster itself, or anybody where nothing is protected.
type Caller struct {
	identity.Principal
	Access *identity.Access // what it may do; nil: everything
}

// actor is the caller as the API shows who did something.
func (c Caller) actor() (kind, id string) {
	if c.ID == "" {
		return "ANONYMOUS", ""
	}
	return string(c.Type), c.ID
}

// Command is something a client or the cluster asks of a partition. execute answers at once (value), refuses, or returns deferred: the
// reply comes from a later step. What the rest of the cluster must know of a command stands in the table of commands.
type Command interface {
	execute(b *Batch, call Call) (any, *Rejection)
}

// deferred is what execute returns when the answer comes later.
type deferredReply struct {
	about  any  // what is known of the answer already
	audits bool // the audit log hears of it later, too: whether it is accepted is not known yet
}

var deferred any = deferredReply{}
