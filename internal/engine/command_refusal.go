package engine

import "github.com/tutti-io/tutti/internal/engine/record"

// KeepRefusal puts into the audit log that somebody was refused an operation before it became a command. Who may do it with nothing at all is refused
// before the request is read.
type KeepRefusal struct {
	Refused string // the operation, as the contract names it: one that IsAudited
	Entity  string // with what, as far as the path of the request said it
}

// IsAudited tells whether the audit log keeps an operation.
func IsAudited(operation string) bool {
	_, is := audited[operation]
	return is
}

func (c *KeepRefusal) execute(b *Batch, call Call) (any, *Rejection) {
	if a, is := audited[c.Refused]; is {
		b.keep(&record.Audit{EntityKey: c.Entity}, a, call.Caller, &Rejection{Code: Forbidden})
	}
	return nil, nil
}
