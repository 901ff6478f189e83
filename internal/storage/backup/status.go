package backup

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"strings"
	"time"
)

// The status files are the source of truth, so that all nodes that share a location report the same backups. Except for
// heartbeat, the methods in this file require mu.

const (
	heartbeatInterval = 30 * time.Second // between writes of a running backup's status in a shared location
	heartbeatTimeout  = 3 * time.Minute  // after which other nodes mark the backup as failed
	storeTimeout      = 30 * time.Second // for everything except archives
)

func statusFile(id int64) string { return fmt.Sprintf("backup-%d.json", id) }

// heartbeat shows other nodes that this node's backups are still running, and reads the status of theirs.
func (s *Repository) heartbeat() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, i := range s.backups {
		if i.isOwn {
			_ = s.saveStatus(i) // the next heartbeat tries again
		}
	}
	s.refreshOrWarn()
}

func (s *Repository) refreshOrWarn() {
	if err := s.refresh(); err != nil {
		s.opts.Logger.Warn("The list of backups may be outdated.", "error", err)
	}
}

// refresh lists the files and reads the status files that may have changed.
func (s *Repository) refresh() error {
	ctx, cancel := context.WithTimeout(context.Background(), storeTimeout)
	defer cancel()
	files, err := s.store.List(ctx, "backup-")
	if err == nil {
		s.files = files
		err = s.readStatuses(ctx)
	}
	if err != nil {
		return fmt.Errorf("cannot read the backup location: %w", err)
	}
	var newest time.Time
	for _, i := range s.backups {
		if i.State == InProgress && !i.isOwn && (!s.opts.IsShared || time.Since(i.UpdatedAt) > heartbeatTimeout) {
			s.abandon(ctx, i)
		}
		if s.currentInfo(i).State == Completed && i.CreatedAt.After(newest) {
			newest = i.CreatedAt
		}
	}
	s.newest.Store(&newest)
	return nil
}

func (s *Repository) readStatuses(ctx context.Context) error {
	maps.DeleteFunc(s.backups, func(id int64, i *Info) bool {
		_, exists := s.files[statusFile(id)]
		return !exists && !i.isOwn
	})
	for name, version := range s.files {
		var id int64
		if _, err := fmt.Sscanf(name, "backup-%d", &id); err != nil || name != statusFile(id) {
			continue
		}
		if i := s.backups[id]; i != nil && (i.isOwn || i.State != InProgress && i.statusVersion == version) {
			continue
		}
		if err := s.readStatus(ctx, id, version); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

func (s *Repository) readStatus(ctx context.Context, id int64, version FileVersion) error {
	file, err := s.store.Open(ctx, statusFile(id))
	if err != nil {
		return err
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, 1<<20))
	if err != nil {
		return err
	}
	i := &Info{statusVersion: version}
	if err := json.Unmarshal(text, i); err != nil || i.ID != id {
		s.opts.Logger.Warn("Skipping a backup with an unreadable status file.", "file", statusFile(id), "error", err)
		return nil
	}
	s.backups[id] = i
	if s.currentInfo(i).State != Incomplete {
		return nil
	}
	archives, err := s.store.List(ctx, i.File()) // another node may have completed it since the files were listed
	maps.Copy(s.files, archives)
	return err
}

// abandon marks the backup of a process that has exited as failed, and deletes its partial archive.
func (s *Repository) abandon(ctx context.Context, i *Info) {
	s.finish(i, errors.New("the server exited before the backup completed"))
	for name := range s.files {
		if strings.HasPrefix(name, i.File()+partInfix) {
			_ = s.store.Delete(ctx, name)
		}
	}
}

func (s *Repository) saveStatus(i *Info) error {
	ctx, cancel := context.WithTimeout(context.Background(), storeTimeout)
	defer cancel()
	i.UpdatedAt, i.statusVersion = time.Now().UTC(), FileVersion{}
	return s.store.Write(ctx, statusFile(i.ID), func(w io.Writer) error { return json.NewEncoder(w).Encode(i) })
}

// remove deletes the archive before the status file, so that a crash cannot leave an unlisted archive.
func (s *Repository) remove(id int64) error {
	ctx, cancel := context.WithTimeout(context.Background(), storeTimeout)
	defer cancel()
	for _, name := range []string{s.backups[id].File(), statusFile(id)} {
		if err := s.store.Delete(ctx, name); err != nil {
			return err
		}
	}
	delete(s.backups, id)
	return nil
}
