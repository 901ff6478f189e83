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
	mostChanged = 10_000          // tracked changes; more trigger a full scan
	stagedFor   = 2 * time.Hour   // age at which staged content is abandoned; exceeds uploadTimeout
	lookAgain   = 5 * time.Second // time between download retries and expiry checks
)

// markChanged schedules reconciliation of a document's files with its row.
func (s *sharedDocuments) touch(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.note(s.changed, name, true)
	select {
	case s.news <- struct{}{}:
	default:
	}
}

// track adds name to list, or requests a full scan if list is full. isLogged means that this node applied a log entry
// that changed the row.
func (s *sharedDocuments) note(list map[string]bool, name string, isLogged bool) {
	if len(list) < mostChanged {
		list[name] = list[name] || isLogged
	} else {
		s.all = true
	}
}

// reconcileLoop downloads new documents and removes deleted and expired ones until shutdown.
func (s *sharedDocuments) attend() {
	ctx := s.n.c.background.Context()
	tick := time.NewTicker(lookAgain)
	defer tick.Stop()
	said := false
	for cleared := time.Now(); ; {
		err := s.follow(ctx)
		if err != nil && !said && ctx.Err() == nil {
			s.n.c.o.Logger.Warn("cannot download some documents; retrying", "error", err)
		}
		said = err != nil
		select {
		case <-ctx.Done():
			return
		case <-s.news:
		case <-tick.C:
			s.retry()
			s.expire()
			if time.Since(cleared) > stagedFor/4 {
				cleared = time.Now()
				if err := s.clear(ctx, cleared.Add(-stagedFor)); err != nil {
					s.n.c.o.Logger.Info("cannot remove abandoned uploads; retrying later", "error", err)
				}
			}
		}
	}
}

// retry requeues the documents whose reconciliation failed.
func (s *sharedDocuments) retry() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, isLogged := range s.late {
		s.note(s.changed, name, isLogged)
	}
	clear(s.late)
}

// reconcileNow brings the local files up to date, including earlier failures.
func (s *sharedDocuments) complete(ctx context.Context) error {
	s.retry()
	return s.follow(ctx)
}

// reconcile updates the local files of all changed rows.
func (s *sharedDocuments) follow(ctx context.Context) error {
	s.following.Lock()
	defer s.following.Unlock()
	s.mu.Lock()
	names, isLogged, all := slices.Collect(maps.Keys(s.changed)), s.changed, s.all
	s.changed, s.all = map[string]bool{}, false
	s.mu.Unlock()
	if all {
		every, err := s.every(ctx)
		if err != nil {
			s.mu.Lock()
			s.all = true
			s.mu.Unlock()
			return err
		}
		names = every
	}
	var why error
	for _, name := range names {
		err := ctx.Err()
		if err == nil {
			err = s.followOne(ctx, name, isLogged[name])
		}
		if err != nil {
			why = err
			s.mu.Lock()
			s.note(s.late, name, isLogged[name])
			s.mu.Unlock()
		}
	}
	return why
}

// allNames returns the documents that have a row or local files.
func (s *sharedDocuments) every(ctx context.Context) ([]string, error) {
	names, err := s.n.c.documents.Names(ctx)
	if err != nil {
		return nil, err
	}
	err = s.n.c.journal.Rows(documentRows, func(name string, _ []byte) { names = append(names, strings.TrimPrefix(name, documentRows)) })
	slices.Sort(names)
	return slices.Compact(names), err
}

func (s *sharedDocuments) followOne(ctx context.Context, name string, isLogged bool) error {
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
	if row.text == nil && !isLogged {
		return quarantineDocument(s.n.c.documents, name, s.n.c.o.Logger)
	}
	if !row.there {
		return s.n.c.documents.Discard(name)
	}
	if !s.n.c.documents.HasContent(&row.Document) {
		if err := s.bring(ctx, &row.Document, 0); err != nil {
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
func (s *sharedDocuments) expire() {
	if s.n.log.Load().Status().Leader != s.n.id {
		return
	}
	now := s.n.c.Now()
	s.mu.Lock()
	var due []string
	for name, at := range s.expires {
		if at <= now && len(due) < mostChanged {
			due = append(due, name)
		}
	}
	s.mu.Unlock()
	for _, name := range due {
		if row, err := s.read(name); err == nil && row.text != nil && !row.there {
			p := journal.Proposal{Kind: journal.KindCompareAndSwap, Name: documentRows + name, Before: row.text}
			_ = s.n.Propose(p.Encode()) // retried on the next call
		}
	}
}

// removeAbandoned deletes content that was staged before the given time and never committed. It catches up with the log
// first.
func (s *sharedDocuments) clear(ctx context.Context, before time.Time) error {
	files, err := s.n.c.documents.Staged(before)
	if err != nil || len(files) == 0 {
		return err
	}
	if err := s.n.current(ctx); err != nil {
		return err
	}
	s.mu.Lock()
	s.all = true
	s.mu.Unlock()
	if err := s.complete(ctx); err != nil {
		return err
	}
	return s.n.c.documents.RemoveStaged(files)
}
