package batchop

import (
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// visitJobUpdate encodes or decodes the changes of u.
func visitJobUpdate(c *codec.Codec, u *engine.UpdateJob) {
	c.Nested(func(c *codec.Codec) {
		visitOptional(c, &u.Retries, c.Int32)
		visitOptional(c, &u.Timeout, c.Int64)
		visitOptional(c, &u.Priority, c.Int32)
	})
}

func visitOptional[T any](c *codec.Codec, v **T, visit func(*T)) {
	isSet := *v != nil
	if c.Bool(&isSet); !isSet {
		return
	}
	if c.Reading() {
		*v = new(T)
	}
	visit(*v)
}

// jobUpdateEntry returns the audit entry of a job that a batch operation updates. It names its own action, because
// single updates are not audited: workers send them all the time to extend their locks.
func jobUpdateEntry(tx *engine.Tx, key int64) []record.Audit {
	j := tx.State.Job(key)
	if j == nil {
		return nil
	}
	entries := audit.InstanceEntry(tx, j.ElementInstance)
	for i := range entries {
		e := &entries[i]
		e.EntityKey, e.JobKey = audit.FormatKey(key), key
		e.Operation, e.EntityType, e.Category = "UPDATE", "JOB", "DEPLOYED_RESOURCES"
	}
	return entries
}
