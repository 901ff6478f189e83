package backup

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// Errors returned by a Repository.
var (
	ErrIDConflict = errors.New("backup id conflict")
	ErrNotFound   = errors.New("backup not found")
	ErrBusy       = errors.New("backup service is busy")
)

// State is the status of a backup, as named in Camunda 8's backup API.
type State string

// Backup states.
const (
	InProgress State = "IN_PROGRESS"
	Completed  State = "COMPLETED"
	Failed     State = "FAILED"
	Incomplete State = "INCOMPLETE" // completed, but the archive file is missing
)

// Part is the backup endpoint through which a backup was requested. Camunda 8 backs up runtime and history data
// separately; a Tutti backup always contains both.
type Part string

// Backup parts.
const (
	Runtime Part = "runtime"
	History Part = "history"
)

// maxPending limits the backups that are queued or running. They run one at a time.
const maxPending = 8

// Info is the status of a backup. It is stored as JSON, so fields must not be renamed or removed.
type Info struct {
	ID         int64     `json:"id"`
	Parts      []Part    `json:"parts"`
	State      State     `json:"state"`
	Reason     string    `json:"reason,omitzero"` // why it failed
	CreatedAt  time.Time `json:"createdAt"`
	UpdatedAt  time.Time `json:"updatedAt"`
	Version    string    `json:"version,omitzero"`
	Partitions int32     `json:"partitions"`
	Bytes      int64     `json:"bytes,omitzero"`
	Scheduled  bool      `json:"scheduled,omitzero"` // started by the schedule
}

// Kind returns the checkpoint type that Camunda 8's backup API reports.
func (i Info) Kind() string {
	if i.Scheduled {
		return "SCHEDULED_BACKUP"
	}
	return "MANUAL_BACKUP"
}

// File returns the file name of the archive.
func (i Info) File() string { return fmt.Sprintf("backup-%d.tar", i.ID) }

// Options configures a Repository.
type Options struct {
	Dir          string                                 // created if missing
	WriteArchive func(context.Context, io.Writer) error // writes one archive
	Spare        func() uint64                          // returns the bytes that may still be written to Dir
	// maximum age of all but the newest completed backup; 0 means no limit
	Retention  time.Duration
	Version    string
	Partitions int32
	Logger     *slog.Logger
}

// Repository manages a directory of backups. It is safe for concurrent use.
type Repository struct {
	opts       Options
	unlockDir  func() // releases the directory lock
	mu         sync.Mutex
	backups    map[int64]*Info
	runMu      sync.Mutex // held while a backup is written
	background *service.Group

	isStateCleared bool // see ClearState; guarded by mu
}

// OpenRepository locks and opens a backup directory. Backups that were left in progress are marked as failed.
func OpenRepository(o Options) (*Repository, error) {
	if err := os.MkdirAll(o.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("cannot create the backup directory: %w", err)
	}
	unlock, err := lockDir(o.Dir, o.Logger)
	if err != nil {
		return nil, err
	}
	s := &Repository{opts: o, unlockDir: unlock, backups: map[int64]*Info{}, background: service.NewGroup()}
	if err := s.Sync(); err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

// Sync reads the backup directory again, so that backups that were copied into it or removed from it take effect.
func (s *Repository) Sync() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	files, err := filepath.Glob(filepath.Join(s.opts.Dir, "backup-*.json"))
	if err != nil {
		return err
	}
	s.isStateCleared = false
	maps.DeleteFunc(s.backups, func(_ int64, i *Info) bool { return i.State != InProgress })
	for _, file := range files {
		i := new(Info)
		text, err := os.ReadFile(file)
		if err == nil {
			err = json.Unmarshal(text, i)
		}
		if err != nil || i.ID <= 0 {
			s.opts.Logger.Warn("Skipping a backup with an unreadable status file.", "file", file, "error", err)
			continue
		}
		if s.backups[i.ID] != nil { // it is being written
			continue
		}
		s.backups[i.ID] = i
		if i.State == InProgress {
			s.finish(i, errors.New("the server exited before the backup completed"))
		}
	}
	return nil
}

// ClearState makes State report no backup until the next Sync or completed backup. It deletes no backup.
func (s *Repository) ClearState() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.isStateCleared = true
}

// State returns the completed runtime backup with the highest id, or the zero Info.
func (s *Repository) State() Info {
	list := s.List(Runtime)
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, i := range list {
		if i.State == Completed && !s.isStateCleared {
			return i
		}
	}
	return Info{}
}

// OpenArchive opens the archive of a backup.
func (s *Repository) OpenArchive(i Info) (io.ReadCloser, error) {
	return os.Open(filepath.Join(s.opts.Dir, i.File()))
}

// Close cancels unfinished backups, marks them as failed and unlocks the directory.
func (s *Repository) Close() {
	s.mu.Lock() // excludes a concurrent Begin
	s.background.Stop()
	s.mu.Unlock()
	s.background.Wait()
	s.unlockDir()
}

// Begin starts a backup in the background and returns its id. If id is 0, an id is generated. Runtime ids must
// increase. Requesting the other part of an existing backup replaces its archive with a newer snapshot.
func (s *Repository) Begin(part Part, id int64) (int64, error) { return s.begin(part, id, false) }

func (s *Repository) begin(part Part, id int64, scheduled bool) (int64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.background.IsStopping() {
		return 0, fmt.Errorf("%w: the server is shutting down", ErrBusy)
	}
	newest, last, waiting := int64(0), int64(0), 0
	for _, i := range s.backups {
		last = max(last, i.ID)
		if slices.Contains(i.Parts, part) {
			newest = max(newest, i.ID)
		}
		if i.State == InProgress {
			waiting++
		}
	}
	i := s.backups[id]
	switch {
	case waiting >= maxPending:
		return 0, fmt.Errorf("%w: %d backups are in progress; wait for them to finish", ErrBusy, waiting)
	case id == 0:
		id = max(time.Now().UnixMilli(), last+1)
	case part == Runtime && id <= newest:
		return 0, fmt.Errorf("%w: backup %d exists; use an id greater than %d", ErrIDConflict, newest, newest)
	case i != nil && slices.Contains(i.Parts, part):
		return 0, fmt.Errorf("%w: backup %d exists; use another id", ErrIDConflict, id)
	}
	next := &Info{
		ID:         id,
		State:      InProgress,
		CreatedAt:  time.Now().UTC(),
		Version:    s.opts.Version,
		Partitions: s.opts.Partitions,
		Scheduled:  scheduled,
	}
	if i != nil {
		next.Parts = i.Parts
	}
	next.Parts = append(next.Parts, part)
	if err := s.saveStatus(next); err != nil {
		return 0, fmt.Errorf("cannot write to the backup directory: %w", err)
	}
	s.backups[id] = next
	s.background.Go(func() { s.run(next) })
	return id, nil
}

// run waits for the running backup, if any, then writes backup i and records the result.
func (s *Repository) run(i *Info) {
	s.runMu.Lock()
	defer s.runMu.Unlock()
	s.mu.Lock()
	isSuperseded := s.backups[i.ID] != i
	s.mu.Unlock()
	if isSuperseded {
		return
	}
	s.deleteExpired() // frees disk space first
	size, err := s.write(i)
	s.mu.Lock()
	i.Bytes = size
	if s.backups[i.ID] == i { // otherwise the other part was requested meanwhile, and its run records the result
		s.finish(i, err)
		s.isStateCleared = s.isStateCleared && err != nil
	}
	s.mu.Unlock()
	if err != nil {
		s.opts.Logger.Error("Backup failed.", "id", i.ID, "error", err)
		return
	}
	s.opts.Logger.Info("Backup completed.", "file", filepath.Join(s.opts.Dir, i.File()), "bytes", size)
	s.deleteExpired()
}

// finish records the result of a backup. The caller must have exclusive access to s.
func (s *Repository) finish(i *Info, err error) {
	if i.State = Completed; err != nil {
		i.State, i.Reason = Failed, err.Error()
		_ = os.Remove(filepath.Join(s.opts.Dir, i.File()+".part"))
	}
	if err := s.saveStatus(i); err != nil {
		s.opts.Logger.Error("Cannot write the backup status.", "id", i.ID, "error", err)
	}
}

// deleteExpired deletes backups past their retention, but never the newest completed backup.
func (s *Repository) deleteExpired() {
	newest := s.Newest()
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, i := range s.backups {
		if s.opts.Retention == 0 || i.State == InProgress || !i.CreatedAt.Before(newest) ||
			time.Since(i.CreatedAt) <= s.opts.Retention {
			continue
		}
		if err := s.remove(id); err != nil {
			s.opts.Logger.Warn("Cannot delete an expired backup.", "id", id, "error", err)
		}
	}
}

// write writes the archive to a temporary file and renames it on success.
func (s *Repository) write(i *Info) (size int64, err error) {
	if err := s.background.Context().Err(); err != nil {
		return 0, errors.New("the server was stopped before the backup began")
	}
	file := filepath.Join(s.opts.Dir, i.File())
	out, err := os.OpenFile(file+".part", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return 0, err
	}
	counted := &spaceCheckingWriter{File: out, spare: s.opts.Spare}
	err = s.opts.WriteArchive(s.background.Context(), counted)
	if s.background.IsStopping() {
		err = errors.New("the server was stopped during the backup")
	}
	if err = errors.Join(err, out.Sync(), out.Close()); err != nil {
		return 0, err
	}
	if err := os.Rename(file+".part", file); err != nil {
		return 0, err
	}
	return counted.size, disk.SyncDir(s.opts.Dir)
}

// spaceCheckingWriter fails before the disk fills up, because the data directory may be on the same disk.
type spaceCheckingWriter struct {
	*os.File
	spare           func() uint64
	size            int64
	sizeAtLastCheck int64
}

const spaceCheckBytes = 16 << 20 // bytes

func (w *spaceCheckingWriter) Write(p []byte) (int, error) {
	if w.size == 0 || w.size-w.sizeAtLastCheck > spaceCheckBytes {
		if w.sizeAtLastCheck = w.size; w.spare() < 2*spaceCheckBytes {
			return 0, errors.New("the backup disk is nearly full: free some space or delete old backups")
		}
	}
	n, err := w.File.Write(p)
	w.size += int64(n)
	return n, err
}

func (s *Repository) saveStatus(i *Info) error {
	i.UpdatedAt = time.Now().UTC()
	text, err := json.Marshal(i)
	if err != nil {
		return err
	}
	file := s.statusPath(i.ID)
	if err := os.WriteFile(file+".new", append(text, '\n'), 0o600); err != nil {
		return err
	}
	return os.Rename(file+".new", file)
}

func (s *Repository) statusPath(id int64) string {
	return filepath.Join(s.opts.Dir, fmt.Sprintf("backup-%d.json", id))
}

// List returns the backups of a part, newest first.
func (s *Repository) List(part Part) []Info {
	s.mu.Lock()
	defer s.mu.Unlock()
	list := []Info{}
	for _, i := range s.backups {
		if slices.Contains(i.Parts, part) {
			list = append(list, s.currentInfo(i))
		}
	}
	slices.SortFunc(list, func(a, b Info) int { return int(min(1, max(-1, b.ID-a.ID))) })
	return list
}

// Get returns the status of a backup, or an error wrapping ErrNotFound.
func (s *Repository) Get(part Part, id int64) (Info, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	i := s.backups[id]
	if i == nil || !slices.Contains(i.Parts, part) {
		return Info{}, fmt.Errorf("%w: %d", ErrNotFound, id)
	}
	return s.currentInfo(i), nil
}

// currentInfo returns a copy of i, marked as Incomplete if the archive file has been removed.
func (s *Repository) currentInfo(i *Info) Info {
	found := *i
	if _, err := os.Stat(filepath.Join(s.opts.Dir, i.File())); err != nil && i.State == Completed {
		found.State, found.Reason = Incomplete, "its file "+i.File()+" is gone"
	}
	return found
}

// Delete deletes one part of a backup. The archive is removed with the last part.
func (s *Repository) Delete(part Part, id int64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	i := s.backups[id]
	switch {
	case i == nil || !slices.Contains(i.Parts, part):
		return fmt.Errorf("%w: %d", ErrNotFound, id)
	case i.State == InProgress:
		return fmt.Errorf("%w: backup %d is in progress; wait for it to finish", ErrBusy, id)
	case len(i.Parts) == 1:
		return s.remove(id)
	}
	i.Parts = slices.DeleteFunc(slices.Clone(i.Parts), func(p Part) bool { return p == part })
	return s.saveStatus(i)
}

// remove deletes the archive before the status file, so that a crash cannot leave an unlisted archive.
func (s *Repository) remove(id int64) error {
	for _, file := range []string{filepath.Join(s.opts.Dir, s.backups[id].File()), s.statusPath(id)} {
		if err := os.Remove(file); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	delete(s.backups, id)
	return nil
}

// Schedule takes backups in the background until Close. next returns the due time after the previous backup, or false
// to stop. The first backup, and one missed during downtime, starts immediately.
func (s *Repository) Schedule(next func(after time.Time) (time.Time, bool)) {
	last := s.Newest()
	s.background.Go(func() {
		for ; ; last = time.Now() {
			if !last.IsZero() {
				at, ok := next(last)
				if !ok {
					return
				}
				select {
				case <-s.background.Stopping():
					return
				case <-time.After(time.Until(at)):
				}
			}
			if _, err := s.begin(Runtime, 0, true); err != nil && !s.background.IsStopping() {
				s.opts.Logger.Error("Cannot start a scheduled backup.", "error", err)
			}
		}
	})
}

// Newest returns the start time of the newest completed backup, or the zero time.
func (s *Repository) Newest() (at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, i := range s.backups {
		if s.currentInfo(i).State == Completed && i.CreatedAt.After(at) {
			at = i.CreatedAt
		}
	}
	return at
}
