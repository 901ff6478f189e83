package cluster

import (
	"context"
	"errors"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/quota"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/document"
)

// chargeTimeout limits a command that counts document bytes, including its retries.
const chargeTimeout = 10 * time.Second

// executeOnAny executes a command on the next partition. If that one has used up its share of a quota, it tries the
// others.
func executeOnAny(ctx context.Context, c *Cluster, caller engine.Caller, cmd engine.Command) (any, error) {
	first := c.creations.nextPartition(c)
	response, err := first.Do(ctx, caller, cmd)
	if engine.QuotaRefusalOf(err) == nil {
		return response, err
	}
	for _, h := range creatingPartitions(c) {
		if h != first && h.hasLeader() && engine.QuotaRefusalOf(err) != nil {
			response, err = h.Do(ctx, caller, cmd)
		}
	}
	return response, err
}

// StoredDocument is a document of a finished upload.
type StoredDocument struct {
	ID        string
	Bytes     int64 // for which it counts against quotas
	ExpiresAt int64 // Unix milliseconds; 0 means never
}

func (d Documents) chargeName(id string) string {
	if d.bucket == nil { // the built-in store has aliases
		return LocalDocumentStore + "/" + id
	}
	return storeName(d.Name) + "/" + id
}

// Reserve counts an upload against its owners, or returns an *engine.Rejection. Unless it fails, the caller must call
// finish with the documents that it has stored.
func (d Documents) Reserve(
	ctx context.Context, owners []quota.Owner, bytes int64,
) (finish func(stored []StoredDocument), err error) {
	// A client that disconnects must not leave a reservation behind.
	reserveCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), chargeTimeout)
	defer cancel()
	key, err := d.c.Execute(reserveCtx, identity.Principal{}, &engine.ReserveDocumentBytes{Owners: owners, Bytes: bytes})
	if err != nil {
		return nil, err
	}
	return func(stored []StoredDocument) {
		cmd := &engine.ReplaceDocumentCharge{Key: key.(int64), Owners: owners}
		for _, doc := range stored {
			cmd.Stored = append(cmd.Stored,
				state.DocumentCharge{Name: d.chargeName(doc.ID), Bytes: doc.Bytes, ExpiresAt: doc.ExpiresAt})
		}
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), chargeTimeout)
		defer cancel()
		d.replaceCharge(ctx, cmd)
	}, nil
}

// ReleaseIfMissing stops counting a document against quotas if it no longer exists. It finds the charge before it looks
// for the document, so it never removes the charge of a later upload with the same id.
func (d Documents) ReleaseIfMissing(ctx context.Context, id string) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), chargeTimeout)
	defer cancel()
	var key int64
	find := func(tx *state.Tx) { key = tx.Quotas.ChargeKey(d.chargeName(id)) }
	mayLag := d.c.opts.Quotas.Has(quota.DocumentBytes) && d.c.WaitApplied(ctx) != nil
	if mayLag || d.c.viewGlobals(find) != nil || key == 0 {
		return // deleting the document again releases it
	}
	if f, err := d.Open(ctx, id); err == nil {
		_ = f.Close() // nothing was read
	} else if errors.Is(err, document.ErrNotFound) {
		d.replaceCharge(ctx, &engine.ReplaceDocumentCharge{Key: key})
	}
}

// replaceCharge retries cmd until ctx is done. The documents have already changed, so a failure is only logged.
func (d Documents) replaceCharge(ctx context.Context, cmd *engine.ReplaceDocumentCharge) {
	for {
		_, err := d.c.Execute(ctx, identity.Principal{}, cmd)
		if err == nil {
			return
		}
		if errors.Is(err, ErrStopped) || !service.Sleep(ctx, 100*time.Millisecond) {
			d.c.opts.Logger.Warn("cannot update the quota of document bytes", "error", err)
			return
		}
	}
}
