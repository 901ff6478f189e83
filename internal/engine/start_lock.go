package engine

import (
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// ReleaseStartLock releases the correlation key of an instance that ends, or that migrates to the process nextID. The
// oldest buffered message that was blocked by it then starts the latest version of the process.
func ReleaseStartLock(tx *Tx, p *state.Process, ended *Model, nextID string) {
	m := &startLockRelease{
		Tenant: p.Tenant, ProcessID: p.ProcessID, CorrelationKey: p.CorrelationKey, Instance: p.Key, NextID: nextID,
	}
	to := tx.Subscriptions.partitionOf(p.CorrelationKey)
	if to != tx.Options().Partition {
		tx.Outbox.SendAs(0, to, m)
		return
	}
	after := int64(0)
	// Older messages may be pending if another version has start events for them, or if they waited for a business id.
	if tx.Definitions.latestKey(p.Tenant, p.ProcessID) == ended.Definition.Key && !tx.Options().UniqueBusinessIDs {
		after = p.StartedBy
	}
	m.apply(tx, after)
}

// startLockRelease releases a start lock that Repartition has separated from its instance.
type startLockRelease struct {
	Tenant, ProcessID, CorrelationKey string
	Instance                          int64
	NextID                            string // process whose lock the instance takes instead, if that is free; optional
}

func (*startLockRelease) Kind() byte { return kindStartLockRelease }

func (m *startLockRelease) Fields(c *codec.Codec) {
	c.String(&m.Tenant)
	c.String(&m.ProcessID)
	c.String(&m.CorrelationKey)
	c.Int64(&m.Instance)
	c.String(&m.NextID)
}

func (m *startLockRelease) Handle(tx *Tx, _ int32) { m.apply(tx, 0) }

func (m *startLockRelease) apply(tx *Tx, after int64) {
	messages := &tx.State.Messages
	if messages.UnlockStart(m.Tenant, m.ProcessID, m.CorrelationKey, m.Instance) {
		startPendingMessage(tx, m.Tenant, m.ProcessID, m.CorrelationKey, after)
	}
	if m.NextID != "" && !messages.IsStartLocked(m.Tenant, m.NextID, m.CorrelationKey) {
		messages.LockStart(m.Tenant, m.NextID, m.CorrelationKey, m.Instance)
	}
}
