package engine

import "github.com/tutti-io/tutti/internal/engine/record"

// DeleteDecisionHistory deletes decision instances from the read model. The engine does not store them, so it cannot
// check that they exist.
type DeleteDecisionHistory struct {
	Keys      []int64  // all of one partition
	Decisions []string // ids of their decisions, for authorization

	// For the audit log, when a single evaluation is deleted.
	Evaluation int64
	TenantID   string
}

// Execute implements Command.
func (c *DeleteDecisionHistory) Execute(tx *Tx, _ Call) (any, *Rejection) {
	for _, key := range c.Keys {
		tx.Emit(&record.Deletion{Of: record.KindDecisionInstance, Key: key})
	}
	return nil, nil
}

// DeleteInstanceHistory deletes ended process instances and their related data from the read model.
type DeleteInstanceHistory struct {
	Keys      []int64 // all of one partition
	ProcessID string  // for authorization, when a single instance is deleted
	TenantID  string  // of that instance, for the audit log
}

// Execute implements Command.
func (c *DeleteInstanceHistory) Execute(tx *Tx, _ Call) (any, *Rejection) {
	for _, key := range c.Keys {
		if tx.Instances.Get(key) != nil {
			return nil, Reject(InvalidState,
				"Process instance %d is still active, so its history cannot be deleted. Cancel it first, or wait until it ends.",
				key)
		}
	}
	for _, key := range c.Keys {
		tx.Emit(&record.Deletion{Of: record.KindProcessInstance, Key: key})
	}
	return nil, nil
}
