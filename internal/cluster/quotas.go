package cluster

import (
	"context"
	"errors"
	"strings"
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
	reserve := func() (any, error) {
		// A client that disconnects must not leave a reservation behind.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), chargeTimeout)
		defer cancel()
		return d.c.Execute(ctx, identity.Principal{}, &engine.ReserveDocumentBytes{Owners: owners, Bytes: bytes})
	}
	key, err := reserve()
	if engine.QuotaRefusalOf(err) != nil && deleteExpiredDocuments(ctx, d.c, 100) {
		key, err = reserve()
	}
	if err != nil {
		return nil, err
	}
	return func(stored []StoredDocument) {
		cmd := &engine.ReplaceDocumentCharge{Key: key.(int64), Owners: owners}
		for _, doc := range stored {
			cmd.Stored = append(cmd.Stored, state.DocumentCharge{
				Name: d.chargeName(doc.ID), Bytes: doc.Bytes, ExpiresAt: doc.ExpiresAt, InBucket: d.bucket != nil,
			})
		}
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), chargeTimeout)
		defer cancel()
		d.replaceCharge(ctx, cmd)
	}, nil
}

// expirySweepInterval is how often the leader of partition 1 deletes the expired documents that count against a quota.
const expirySweepInterval = 10 * time.Second

func sweepExpiredDocuments(c *Cluster) {
	if c.localPartition(1) != nil {
		deleteExpiredDocuments(c.background.Context(), c, 10_000)
	}
}

// deleteExpiredDocuments deletes up to limit expired documents from their buckets, which frees their bytes, and reports
// whether it has found any. It starts no deletion after chargeTimeout.
func deleteExpiredDocuments(ctx context.Context, c *Cluster, limit int) bool {
	ctx, cancel := context.WithTimeout(ctx, chargeTimeout)
	defer cancel()
	var expired []*state.DocumentCharge
	find := func(tx *state.Tx) { expired = tx.Quotas.ExpiredCharges(limit) }
	if c.WaitApplied(ctx) != nil || c.viewGlobals(find) != nil {
		return false
	}
	for _, charge := range expired {
		store, id, _ := strings.Cut(charge.Name, "/")
		switch documents, exists := c.DocumentsIn(store); {
		case ctx.Err() != nil:
		case exists:
			documents.ReleaseIfMissing(ctx, id) // opening an expired document deletes it
		default: // the store was removed from the configuration
			documents.replaceCharge(ctx, &engine.ReplaceDocumentCharge{Key: charge.Key})
		}
	}
	return len(expired) > 0
}

// ReleaseIfMissing stops counting a document against quotas if it no longer exists. It finds the charge before it looks
// for the document, so it never removes the charge of a later upload with the same id.
func (d Documents) ReleaseIfMissing(ctx context.Context, id string) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), chargeTimeout)
	defer cancel()
	var key int64
	find := func(tx *state.Tx) { key = tx.Quotas.ChargeKey(d.chargeName(id)) }
	isBehind := d.c.opts.Quotas.Has(quota.DocumentBytes) && d.c.WaitApplied(ctx) != nil
	if isBehind || d.c.viewGlobals(find) != nil || key == 0 {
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
