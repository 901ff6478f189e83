package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/service"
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

	isOwn         bool        // this process has queued the backup or is writing it
	statusVersion FileVersion // of the status file, if it was read from there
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
	Dir    string // created if missing
	Bucket Store  // replaces Dir
	// IsShared lets the nodes of one cluster use the same location. It must be set with Bucket.
	IsShared     bool
	WriteArchive func(context.Context, io.Writer) error // writes one archive
	Spare        func() uint64                          // optional; returns the bytes that may still be written to Dir
	RunsSchedule func() bool                            // whether this node takes scheduled backups; nil means yes
	// maximum age of all but the newest completed backup; 0 means no limit
	Retention  time.Duration
	Version    string
	Partitions func() int32
	Logger     *slog.Logger
}

// Repository manages the backups in a directory or bucket. It is safe for concurrent use.
type Repository struct {
	opts       Options
	store      Store
	unlockDir  func() // releases the directory lock
	mu         sync.Mutex
	backups    map[int64]*Info
	files      map[string]FileVersion    // as of the last refresh
	newest     atomic.Pointer[time.Time] // as of the last refresh
	runMu      sync.Mutex                // held while a backup is written
	background *service.Group

	isStateCleared bool // see ClearState; guarded by mu
}

// OpenRepository opens a backup location and, unless it is shared, locks it.
func OpenRepository(o Options) (_ *Repository, err error) {
	s := &Repository{
		opts: o, store: o.Bucket, unlockDir: func() {}, backups: map[int64]*Info{}, background: service.NewGroup(),
	}
	if o.Bucket == nil {
		s.store = DirStore(o.Dir)
		if err := os.MkdirAll(o.Dir, 0o700); err != nil {
			return nil, fmt.Errorf("cannot create the backup directory: %w", err)
		}
	}
	if o.IsShared { // an outage of the location must not prevent the start
		s.background.Go(s.heartbeat)
		s.background.Every(heartbeatInterval, s.heartbeat)
		return s, nil
	}
	if s.unlockDir, err = lockDir(o.Dir, o.Logger); err != nil {
		return nil, err
	}
	if err := s.Sync(); err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

// Sync reads the backup location again and reverses ClearState.
func (s *Repository) Sync() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.isStateCleared = false
	return s.refresh()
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
func (s *Repository) OpenArchive(ctx context.Context, i Info) (io.ReadCloser, error) {
	return s.store.Open(ctx, i.File())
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
	if err := s.refresh(); err != nil {
		return 0, err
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
	case i != nil && i.State == InProgress && !i.isOwn:
		return 0, fmt.Errorf("%w: another node is writing backup %d; wait for it to finish", ErrBusy, id)
	}
	next := &Info{
		ID:         id,
		State:      InProgress,
		CreatedAt:  time.Now().UTC(),
		Version:    s.opts.Version,
		Partitions: s.opts.Partitions(),
		Scheduled:  scheduled,
		isOwn:      true,
	}
	if i != nil {
		next.Parts = i.Parts
	}
	next.Parts = append(next.Parts, part)
	if err := s.saveStatus(next); err != nil {
		return 0, fmt.Errorf("cannot write to the backup location: %w", err)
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
		s.refreshOrWarn()
		s.isStateCleared = s.isStateCleared && err != nil
	}
	s.mu.Unlock()
	if err != nil {
		s.opts.Logger.Error("Backup failed.", "id", i.ID, "error", err)
		return
	}
	s.opts.Logger.Info("Backup completed.", "file", i.File(), "bytes", size)
	s.deleteExpired()
}

// finish records the result of a backup. The caller must have exclusive access to s.
func (s *Repository) finish(i *Info, err error) {
	if i.State, i.isOwn = Completed, false; err != nil {
		i.State, i.Reason = Failed, err.Error()
	}
	if err := s.saveStatus(i); err != nil {
		s.opts.Logger.Error("Cannot write the backup status.", "id", i.ID, "error", err)
	}
}

// deleteExpired deletes backups past their retention, but never the newest completed backup.
func (s *Repository) deleteExpired() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.opts.Retention == 0 || s.refresh() != nil { // the newest backup must be known to exist
		return
	}
	newest := s.Newest()
	for id, i := range s.backups {
		if i.State == InProgress || !i.CreatedAt.Before(newest) || time.Since(i.CreatedAt) <= s.opts.Retention {
			continue
		}
		if err := s.remove(id); err != nil {
			s.opts.Logger.Warn("Cannot delete an expired backup.", "id", id, "error", err)
		}
	}
}

// write stores the archive.
func (s *Repository) write(i *Info) (size int64, err error) {
	if err := s.background.Context().Err(); err != nil {
		return 0, errors.New("the server was stopped before the backup began")
	}
	counted := &spaceCheckingWriter{spare: s.opts.Spare}
	err = s.store.Write(s.background.Context(), i.File(), func(w io.Writer) error {
		counted.Writer = w
		err := s.opts.WriteArchive(s.background.Context(), counted)
		if s.background.IsStopping() {
			return errors.New("the server was stopped during the backup")
		}
		return err
	})
	if err != nil {
		return 0, err
	}
	return counted.size, nil
}

// spaceCheckingWriter fails before the disk fills up, because the data directory may be on the same disk.
type spaceCheckingWriter struct {
	io.Writer
	spare           func() uint64
	size            int64
	sizeAtLastCheck int64
}

const spaceCheckBytes = 16 << 20 // bytes

func (w *spaceCheckingWriter) Write(p []byte) (int, error) {
	if w.size == 0 || w.size-w.sizeAtLastCheck > spaceCheckBytes {
		if w.sizeAtLastCheck = w.size; w.spare != nil && w.spare() < 2*spaceCheckBytes {
			return 0, errors.New("the backup disk is nearly full: free some space or delete old backups")
		}
	}
	n, err := w.Writer.Write(p)
	w.size += int64(n)
	return n, err
}

// List returns the backups of a part, newest first.
func (s *Repository) List(part Part) []Info {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.refreshOrWarn()
	list := []Info{}
	for _, i := range s.backups {
		if slices.Contains(i.Parts, part) {
			list = append(list, s.currentInfo(i))
		}
	}
	slices.SortFunc(list, func(a, b Info) int { return cmp.Compare(b.ID, a.ID) })
	return list
}

// Get returns the status of a backup, or an error wrapping ErrNotFound.
func (s *Repository) Get(part Part, id int64) (Info, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.refresh(); err != nil {
		return Info{}, err
	}
	i := s.backups[id]
	if i == nil || !slices.Contains(i.Parts, part) {
		return Info{}, fmt.Errorf("%w: %d", ErrNotFound, id)
	}
	return s.currentInfo(i), nil
}

// currentInfo returns a copy of i, marked as Incomplete if the archive file has been removed.
func (s *Repository) currentInfo(i *Info) Info {
	found := *i
	if _, exists := s.files[i.File()]; !exists && i.State == Completed {
		found.State, found.Reason = Incomplete, "its file "+i.File()+" is gone"
	}
	return found
}

// Delete deletes one part of a backup. The archive is removed with the last part.
func (s *Repository) Delete(part Part, id int64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.refresh(); err != nil {
		return err
	}
	i := s.backups[id]
	switch {
	case i == nil || !slices.Contains(i.Parts, part):
		return fmt.Errorf("%w: %d", ErrNotFound, id)
	case i.State == InProgress:
		return fmt.Errorf("%w: backup %d is in progress; wait for it to finish", ErrBusy, id)
	case len(i.Parts) == 1:
		defer s.refreshOrWarn()
		return s.remove(id)
	}
	i.Parts = slices.DeleteFunc(slices.Clone(i.Parts), func(p Part) bool { return p == part })
	return s.saveStatus(i)
}

// Newest returns the start time of the newest completed backup, or the zero time. It does not wait for the location.
func (s *Repository) Newest() time.Time { return *cmp.Or(s.newest.Load(), &time.Time{}) }
