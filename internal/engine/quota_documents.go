package engine

import (
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/quota"
)

// Documents bypass the engine, but partition 1 counts their bytes, so that the count is the same on all nodes and for
// all stores. An upload reserves its bytes, stores its documents, and replaces the reservation with their charges.

// Durations in milliseconds.
const (
	uploadReservationTTL = 3_600_000                  // releases the reservation of an upload whose node has failed
	maxChargeTTL         = 100 * 365 * 24 * 3_600_000 // a later expiry would overflow the partition's timer
)

// ReserveDocumentBytes counts an upload against its owners, unless it exceeds one of their quotas. The response is the
// reservation's key, an int64.
type ReserveDocumentBytes struct {
	Owners []quota.Owner
	Bytes  int64
}

// Execute implements Command.
func (c *ReserveDocumentBytes) Execute(tx *Tx, _ Call) (any, *Rejection) {
	for _, owner := range c.Owners {
		limit := tx.engine.opts.Quotas.Limit(quota.DocumentBytes, owner)
		if limit > 0 && c.Bytes > limit-tx.State.Quotas.Usage(quota.DocumentBytes, owner) {
			return nil, RejectForQuota(&quota.Refusal{Kind: quota.DocumentBytes, Owner: owner, Limit: limit})
		}
	}
	expiresAt := tx.now + uploadReservationTTL
	return addDocumentCharge(tx, state.DocumentCharge{Bytes: c.Bytes, ExpiresAt: expiresAt, Owners: c.Owners}), nil
}

// ReplaceDocumentCharge removes a reservation or the charge of a deleted document, and adds the charges of stored
// documents. It is idempotent and has no response.
type ReplaceDocumentCharge struct {
	Key    int64
	Owners []quota.Owner
	Stored []state.DocumentCharge // without keys and owners
}

// Execute implements Command.
func (c *ReplaceDocumentCharge) Execute(tx *Tx, _ Call) (any, *Rejection) {
	tx.State.Quotas.RemoveCharge(c.Key)
	for _, d := range c.Stored {
		tx.State.Quotas.RemoveCharge(tx.State.Quotas.ChargeKey(d.Name)) // of an earlier document with this id
		d.Owners = c.Owners
		addDocumentCharge(tx, d)
	}
	return nil, nil
}

func addDocumentCharge(tx *Tx, d state.DocumentCharge) (key int64) {
	d.Key = tx.NewKey()
	if d.ExpiresAt != 0 {
		d.ExpiresAt = min(max(d.ExpiresAt, tx.now), tx.now+maxChargeTTL)
		noteDueTime(tx, d.ExpiresAt)
	}
	tx.State.Quotas.AddCharge(&d)
	return d.Key
}
