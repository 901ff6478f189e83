package cluster

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

const (
	maxTrackedChanges = 10_000          // tracked changes; more trigger a full scan
	stagedTTL         = 2 * time.Hour   // age at which staged content is abandoned; exceeds uploadTimeout
	reconcileInterval = 5 * time.Second // time between download retries and expiry checks
)

// markChanged schedules reconciliation of a document's files with its row.
func (s *replicatedDocuments) markChanged(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.track(s.changed, name, true)
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// track adds name to list, or requests a full scan if list is full. isLogged means that this node applied a log entry
// that changed the row.
func (s *replicatedDocuments) track(list map[string]bool, name string, isLogged bool) {
	if len(list) < maxTrackedChanges {
		list[name] = list[name] || isLogged
	} else {
		s.fullScan = true
	}
}

// reconcileLoop downloads new documents and removes deleted and expired ones until shutdown.
func (s *replicatedDocuments) reconcileLoop() {
	ctx := s.n.c.background.Context()
	tick := time.NewTicker(reconcileInterval)
	defer tick.Stop()
	logged := false
	for cleared := time.Now(); ; {
		err := s.reconcile(ctx)
		if err != nil && !logged && ctx.Err() == nil {
			s.n.c.opts.Logger.Warn("cannot download some documents; retrying", "error", err)
		}
		logged = err != nil
		select {
		case <-ctx.Done():
			return
		case <-s.wake:
		case <-tick.C:
			s.retry()
			s.expire()
			if time.Since(cleared) > stagedTTL/4 {
				cleared = time.Now()
				if err := s.removeAbandoned(ctx, cleared.Add(-stagedTTL)); err != nil {
					s.n.c.opts.Logger.Info("cannot remove abandoned uploads; retrying later", "error", err)
				}
			}
		}
	}
}

// retry requeues the documents whose reconciliation failed.
func (s *replicatedDocuments) retry() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, isLogged := range s.failed {
		s.track(s.changed, name, isLogged)
	}
	clear(s.failed)
}

// reconcileNow brings the local files up to date, including earlier failures.
func (s *replicatedDocuments) reconcileNow(ctx context.Context) error {
	s.retry()
	return s.reconcile(ctx)
}

// reconcile updates the local files of all changed rows.
func (s *replicatedDocuments) reconcile(ctx context.Context) error {
	s.reconcileMu.Lock()
	defer s.reconcileMu.Unlock()
	s.mu.Lock()
	names, isLogged, all := slices.Collect(maps.Keys(s.changed)), s.changed, s.fullScan
	s.changed, s.fullScan = map[string]bool{}, false
	s.mu.Unlock()
	if all {
		every, err := s.allNames(ctx)
		if err != nil {
			s.mu.Lock()
			s.fullScan = true
			s.mu.Unlock()
			return err
		}
		names = every
	}
	var reason error
	for _, name := range names {
		err := ctx.Err()
		if err == nil {
			err = s.reconcileOne(ctx, name, isLogged[name])
		}
		if err != nil {
			reason = err
			s.mu.Lock()
			s.track(s.failed, name, isLogged[name])
			s.mu.Unlock()
		}
	}
	return reason
}

// allNames returns the documents that have a row or local files.
func (s *replicatedDocuments) allNames(ctx context.Context) ([]string, error) {
	names, err := s.n.c.documents.Names(ctx)
	if err != nil {
		return nil, err
	}
	err = s.n.c.journal.Rows(documentRows, func(name string, _ []byte) {
		names = append(names, strings.TrimPrefix(name, documentRows))
	})
	slices.Sort(names)
	return slices.Compact(names), err
}

func (s *replicatedDocuments) reconcileOne(ctx context.Context, name string, isLogged bool) error {
	row, err := s.read(name)
	if err != nil {
		return err
	}
	s.mu.Lock()
	delete(s.expires, name)
	if row.ExpiresAt != 0 {
		s.expires[name] = row.ExpiresAt
	}
	s.mu.Unlock()
	if row.raw == nil && !isLogged {
		return quarantineDocument(s.n.c.documents, name, s.n.c.opts.Logger)
	}
	if !row.exists {
		return s.n.c.documents.Discard(name)
	}
	if !s.n.c.documents.HasContent(&row.Document) {
		if err := s.ensureContent(ctx, &row.Document, 0); err != nil {
			return err
		}
	}
	return s.n.c.documents.CommitStaged(&row.Document)
}

// quarantineDocument moves away files that no row refers to. A missing row alone does not prove a deletion.
func quarantineDocument(store *document.Store, name string, logger *slog.Logger) error {
	path, err := store.Quarantine(name)
	if path != "" && err == nil {
		logger.Warn("The cluster has no record of a document on this node, so its files were moved. "+
			"Delete them if the document was deleted or expired while this node was offline.", "path", path)
	}
	return err
}

// expire proposes the deletion of expired rows if this node is the Raft leader.
func (s *replicatedDocuments) expire() {
	if s.n.log.Load().Status().Leader != s.n.id {
		return
	}
	now := s.n.c.Now()
	s.mu.Lock()
	var due []string
	for name, at := range s.expires {
		if at <= now && len(due) < maxTrackedChanges {
			due = append(due, name)
		}
	}
	s.mu.Unlock()
	for _, name := range due {
		if row, err := s.read(name); err == nil && row.raw != nil && !row.exists {
			p := journal.Proposal{Kind: journal.KindCompareAndSwap, Name: documentRows + name, Before: row.raw}
			_ = s.n.Propose(p.Encode()) // retried on the next call
		}
	}
}

// removeAbandoned deletes content that was staged before the given time and never committed. It catches up with the log
// first.
func (s *replicatedDocuments) removeAbandoned(ctx context.Context, before time.Time) error {
	files, err := s.n.c.documents.Staged(before)
	if err != nil || len(files) == 0 {
		return err
	}
	if err := s.n.waitApplied(ctx); err != nil {
		return err
	}
	s.mu.Lock()
	s.fullScan = true
	s.mu.Unlock()
	if err := s.reconcileNow(ctx); err != nil {
		return err
	}
	return s.n.c.documents.RemoveStaged(files)
}
