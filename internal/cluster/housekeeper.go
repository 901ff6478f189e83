package cluster

import (
	"context"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/journal"
	"github.com/tutti-io/tutti/internal/stream"
)

// housekeeper periodically deletes data that is no longer needed.
type housekeeper struct {
	opts      Options
	journal   *journal.Journal
	store     *projection.Store
	documents *document.Store
	exporters *stream.Runner
	raft      *raftNode   // nil for a single node
	trimMu    *sync.Mutex // held by the snapshotter to pause trimming
	trimmed   []int64     // last trimmed position, indexed by partition number - 1
}

// start schedules the periodic tasks in background.
func (h *housekeeper) start(background *service.Group) {
	h.trimmed = make([]int64, h.opts.Partitions)
	ticks := 0
	background.Every(time.Second, func() {
		h.trimJournal()
		if h.opts.Retention > 0 && ticks%10 == 0 {
			h.applyRetention()
		}
		ticks++
	})
	if h.raft == nil { // replicated documents expire through the Raft log
		background.Every(10*time.Second, func() { h.expireDocuments(background.Context()) })
	}
}

// trimJournal deletes the batches that are exported and durable in the read model, unless a snapshot is in progress.
func (h *housekeeper) trimJournal() {
	if !h.trimMu.TryLock() {
		return
	}
	defer h.trimMu.Unlock()
	for n := int32(1); n <= h.opts.Partitions; n++ {
		if upTo := min(h.store.Durable(n), h.exporters.TrimLimit(n)); upTo > h.trimmed[n-1] {
			if err := h.journal.Trim(n, upTo); err != nil {
				h.opts.Logger.Warn("cannot trim the journal", "partition", n, "error", err)
			}
			h.trimmed[n-1] = upTo
		}
	}
}

// applyRetention deletes expired history. With replication all nodes use the cutoff that the Raft leader publishes.
func (h *housekeeper) applyRetention() {
	before := h.opts.Now() - h.opts.Retention.Milliseconds()
	if h.raft != nil {
		h.raft.proposeRetentionCutoff(before)
		if before = h.raft.retentionCutoff.Load(); before == 0 {
			return
		}
	}
	h.deleteHistory(before)
}

// deleteHistory deletes instances that ended before the given Unix millisecond, working for at most five seconds.
func (h *housekeeper) deleteHistory(before int64) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	removed, err := h.store.DeleteExpired(ctx, before)
	if removed > 0 {
		h.opts.Logger.Info("old instances were removed", "processInstances", removed, "endedBefore",
			time.UnixMilli(before).UTC())
	}
	if err != nil && ctx.Err() == nil {
		h.opts.Logger.Warn("cannot remove old instances", "error", err)
	}
}

func (h *housekeeper) expireDocuments(ctx context.Context) {
	removed, err := h.documents.Expire(ctx)
	if removed > 0 {
		h.opts.Logger.Info("expired documents were removed", "documents", removed)
	}
	if err != nil && ctx.Err() == nil {
		h.opts.Logger.Warn("cannot remove expired documents", "error", err)
	}
}
