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
	mostChanged = 10_000          // rows that are known to have changed; with more, all are looked at
	stagedFor   = 2 * time.Hour   // after which a content has surely not become a document that nobody knows of; more than an upload may take
	lookAgain   = 5 * time.Second // for contents that could not be fetched, and what has expired
)

// touch notes that the files of a document have to follow its row.
func (s *sharedDocuments) touch(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.note(s.changed, name, true)
	select {
	case s.news <- struct{}{}:
	default:
	}
}

// note adds a name to a list, which may get so long that all documents are looked at.
// isLogged means that this node has seen a log entry that changed the row.
func (s *sharedDocuments) note(list map[string]bool, name string, isLogged bool) {
	if len(list) < mostChanged {
		list[name] = list[name] || isLogged
	} else {
		s.all = true
	}
}

// attend lets the files here follow the rows, until the cluster closes: contents come, and what was deleted or has expired goes.
func (s *sharedDocuments) attend() {
	ctx := s.n.c.background.Context()
	tick := time.NewTicker(lookAgain)
	defer tick.Stop()
	said := false
	for cleared := time.Now(); ; {
		err := s.follow(ctx)
		if err != nil && !said && ctx.Err() == nil {
			s.n.c.o.Logger.Warn("Some documents cannot come to this node at present. It goes on trying.", "why", err)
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
					s.n.c.o.Logger.Info("What is left of uploads that failed is cleared away later.", "why", err)
				}
			}
		}
	}
}

// retry has the next follow try again what failed.
func (s *sharedDocuments) retry() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, isLogged := range s.late {
		s.note(s.changed, name, isLogged)
	}
	clear(s.late)
}

// complete waits until this node has all documents that there are at present.
func (s *sharedDocuments) complete(ctx context.Context) error {
	s.retry()
	return s.follow(ctx)
}

// follow brings the files here to what the rows say, as far as these have changed since the last time.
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

// every lists all documents that have a row or files here.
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

// expire removes rows whose time is over, for all nodes.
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
			_ = s.n.Propose(p.Encode()) // else at the next look
		}
	}
}

// clear removes contents that were staged before a time and did not become documents. Whether they did, this node may have to learn first.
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
