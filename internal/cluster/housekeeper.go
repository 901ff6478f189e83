package cluster

import (
	"context"
	"errors"
	"time"
)

// housekeeper periodically deletes data that is no longer needed, and updates the analytics rollups.
type housekeeper struct {
	c       *Cluster
	trimmed []int64 // last trimmed position, indexed by partition number - 1
}

// start schedules the periodic tasks.
func (h *housekeeper) start() {
	background, ticks := h.c.background, 0
	background.Every(time.Second, func() {
		if ticks%10 == 0 {
			h.applyRetention()
		}
		ticks++
	})
	background.Go(func() {
		h.c.store.MaintainRollups(background.Context(), func(err error) {
			h.c.opts.Logger.Warn("cannot summarize finished instances for analytics", "error", err)
		})
	})
	if h.c.member != nil {
		background.Every(10*time.Second, func() { h.cleanDatabase(background.Context()) })
		return
	}
	h.trimmed = make([]int64, h.c.opts.Partitions)
	background.Every(time.Second, h.trimJournal)
	background.Every(10*time.Second, func() { h.expireDocuments(background.Context()) })
}

// cleanDatabase deletes expired documents and unused blobs. The leader of partition 1 does that for all nodes.
func (h *housekeeper) cleanDatabase(ctx context.Context) {
	if !h.c.LeadsFirstPartition() || h.c.DatabaseErr() != nil {
		return
	}
	session := h.c.member.session
	err := errors.Join(session.Documents.DeleteExpired(ctx, h.c.Now()), session.Admin.CollectGarbage(ctx))
	if err != nil && ctx.Err() == nil {
		h.c.opts.Logger.Warn("cannot remove expired documents and snapshots", "error", err)
	}
}

// trimJournal deletes the batches that are exported and durable in the read model, unless a snapshot is in progress.
func (h *housekeeper) trimJournal() {
	if !h.c.snapshots.trimMu.TryLock() {
		return
	}
	defer h.c.snapshots.trimMu.Unlock()
	for n := int32(1); n <= h.c.opts.Partitions; n++ {
		if upTo := min(h.c.store.Durable(n), h.c.exporters.TrimLimit(n)); upTo > h.trimmed[n-1] {
			if err := h.c.journal.Trim(n, upTo); err != nil {
				h.c.opts.Logger.Warn("cannot trim the journal", "partition", n, "error", err)
			}
			h.trimmed[n-1] = upTo
		}
	}
}

func (h *housekeeper) expireDocuments(ctx context.Context) {
	removed, err := h.c.documents.Expire(ctx)
	if removed > 0 {
		h.c.opts.Logger.Info("expired documents were removed", "documents", removed)
	}
	if err != nil && ctx.Err() == nil {
		h.c.opts.Logger.Warn("cannot remove expired documents", "error", err)
	}
}
