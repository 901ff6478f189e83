package backup

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/storage/disk"
)

// What can be wrong with a request to a Shelf.
var (
	ErrTaken   = errors.New("the id cannot be used")
	ErrUnknown = errors.New("there is no such backup")
	ErrBusy    = errors.New("backups are being made")
)

// State is how far a backup is, in the words of the original.
type State string

// The states.
const (
	InProgress State = "IN_PROGRESS"
	Completed  State = "COMPLETED"
	Failed     State = "FAILED"
	Incomplete State = "INCOMPLETE" // it was made, and its file is gone
)

// Part is what the original backs up by itself. Here a backup has both, and remembers for which it was asked.
type Part string

// The parts.
const (
	Runtime Part = "runtime"
	History Part = "history"
)

// maxWaiting is how many backups may be under way. They are made one after the other.
const maxWaiting = 8

// Info is what is known of a backup. It lies beside it in this form: fields are only ever added.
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
	Scheduled  bool      `json:"scheduled,omitzero"` // it was due, nobody asked for it
}

// File is the name of the archive.
func (i Info) File() string { return fmt.Sprintf("backup-%d.tar", i.ID) }

// Options of a Shelf.
type Options struct {
	Dir        string                                 // made when it is not there
	Take       func(context.Context, io.Writer) error // writes a backup
	Spare      func() uint64                          // bytes that may still be written to the folder's disk
	Keep       time.Duration                          // older ones go when there is a newer one that is whole; 0: they stay
	Version    string
	Partitions int32
	Logger     *slog.Logger
}

// Shelf is a folder with backups. Its methods may be called from any goroutine.
type Shelf struct {
	o       Options
	lock    func() // gives the folder back
	mu      sync.Mutex
	backups map[int64]*Info
	making  sync.Mutex // held while one is made
	ctx     context.Context
	stop    context.CancelFunc
	working sync.WaitGroup
}

// OpenShelf opens a folder with backups and takes it for this server. Those that were under way when the one before ended have failed.
func OpenShelf(o Options) (*Shelf, error) {
	if err := os.MkdirAll(o.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("the folder for backups cannot be made: %w", err)
	}
	files, err := filepath.Glob(filepath.Join(o.Dir, "backup-*.json"))
	if err != nil {
		return nil, err
	}
	s := &Shelf{o: o, backups: map[int64]*Info{}}
	if s.lock, err = take(o.Dir, o.Logger); err != nil {
		return nil, err
	}
	s.ctx, s.stop = context.WithCancel(context.Background())
	for _, file := range files {
		i := new(Info)
		text, err := os.ReadFile(file)
		if err == nil {
			err = json.Unmarshal(text, i)
		}
		if err != nil || i.ID <= 0 {
			o.Logger.Warn("What is known of a backup cannot be read; it is not listed.", "file", file, "error", err)
			continue
		}
		s.backups[i.ID] = i
		if i.State == InProgress {
			s.end(i, errors.New("the server ended before the backup was whole"))
		}
	}
	return s, nil
}

// Close ends what is under way, which has then failed, and gives the folder back.
func (s *Shelf) Close() {
	s.mu.Lock() // nothing begins any more
	s.stop()
	s.mu.Unlock()
	s.working.Wait()
	s.lock()
}

// Begin starts a backup and returns its id: the one given, or with 0 a new one. Ids of a part only grow. Asked for the other part of a
// backup that there is, it makes that anew: what counts is the later moment.
func (s *Shelf) Begin(part Part, id int64) (int64, error) { return s.begin(part, id, false) }

func (s *Shelf) begin(part Part, id int64, scheduled bool) (int64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ctx.Err() != nil {
		return 0, fmt.Errorf("%w no more: the server is stopping", ErrBusy)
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
	case waiting >= maxWaiting:
		return 0, fmt.Errorf("%w: %d are under way, wait for them", ErrBusy, waiting)
	case id == 0:
		id = max(time.Now().UnixMilli(), last+1)
	case id <= newest:
		return 0, fmt.Errorf("%w: there is a backup with the id %d, and a new one needs a greater one than %d", ErrTaken, newest, newest)
	case i != nil && i.State == InProgress:
		return 0, fmt.Errorf("%w: that with the id %d is under way, wait for it", ErrBusy, id)
	}
	next := &Info{ID: id, State: InProgress, CreatedAt: time.Now().UTC(), Version: s.o.Version, Partitions: s.o.Partitions, Scheduled: scheduled}
	if i != nil {
		next.Parts = i.Parts
	}
	next.Parts = append(next.Parts, part)
	if err := s.note(next); err != nil {
		return 0, fmt.Errorf("the folder for backups cannot be written: %w", err)
	}
	s.backups[id] = next
	s.working.Go(func() { s.make(next) })
	return id, nil
}

// make makes a backup when its turn has come.
func (s *Shelf) make(i *Info) {
	s.making.Lock()
	defer s.making.Unlock()
	s.clear() // before, as it makes room
	size, err := s.write(i)
	s.mu.Lock()
	i.Bytes = size
	s.end(i, err)
	s.mu.Unlock()
	if err != nil {
		s.o.Logger.Error("A backup has failed.", "id", i.ID, "error", err)
		return
	}
	s.o.Logger.Info("A backup was made.", "file", filepath.Join(s.o.Dir, i.File()), "bytes", size)
	s.clear()
}

// end notes how a backup ended. The lock is held, or nobody else has the shelf.
func (s *Shelf) end(i *Info, err error) {
	if i.State = Completed; err != nil {
		i.State, i.Reason = Failed, err.Error()
		_ = os.Remove(filepath.Join(s.o.Dir, i.File()+".part"))
	}
	if err := s.note(i); err != nil {
		s.o.Logger.Error("The state of a backup cannot be written.", "id", i.ID, "error", err)
	}
}

// clear removes what is older than backups are kept. The newest that is whole stays in any case.
func (s *Shelf) clear() {
	newest := s.Newest()
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, i := range s.backups {
		if s.o.Keep == 0 || i.State == InProgress || !i.CreatedAt.Before(newest) || time.Since(i.CreatedAt) <= s.o.Keep {
			continue
		}
		if err := s.remove(id); err != nil {
			s.o.Logger.Warn("An old backup cannot be removed.", "id", id, "error", err)
		}
	}
}

// write writes to a file of another name until all is there, so that what has the name is whole.
func (s *Shelf) write(i *Info) (size int64, err error) {
	if err := s.ctx.Err(); err != nil {
		return 0, errors.New("the server was stopped before the backup began")
	}
	file := filepath.Join(s.o.Dir, i.File())
	out, err := os.OpenFile(file+".part", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return 0, err
	}
	counted := &sparing{File: out, spare: s.o.Spare}
	err = s.o.Take(s.ctx, counted)
	if s.ctx.Err() != nil {
		err = errors.New("the server was stopped meanwhile")
	}
	if err = errors.Join(err, out.Sync(), out.Close()); err != nil {
		return 0, err
	}
	if err := os.Rename(file+".part", file); err != nil {
		return 0, err
	}
	return counted.size, disk.SyncFolder(s.o.Dir)
}

// sparing writes as long as the disk has room, so that a backup does not stop the server whose data may lie on the same disk.
type sparing struct {
	*os.File
	spare func() uint64
	size  int64
	asked int64
}

const askEvery = 16 << 20 // bytes

func (w *sparing) Write(p []byte) (int, error) {
	if w.size == 0 || w.size-w.asked > askEvery {
		if w.asked = w.size; w.spare() < 2*askEvery {
			return 0, errors.New("the disk of the folder for backups is nearly full: make room, or remove old backups")
		}
	}
	n, err := w.File.Write(p)
	w.size += int64(n)
	return n, err
}

func (s *Shelf) note(i *Info) error {
	i.UpdatedAt = time.Now().UTC()
	text, err := json.Marshal(i)
	if err != nil {
		return err
	}
	file := s.about(i.ID)
	if err := os.WriteFile(file+".new", append(text, '\n'), 0o600); err != nil {
		return err
	}
	return os.Rename(file+".new", file)
}

func (s *Shelf) about(id int64) string {
	return filepath.Join(s.o.Dir, fmt.Sprintf("backup-%d.json", id))
}

// List tells of all backups that were asked for by a part, the newest first.
func (s *Shelf) List(part Part) []Info {
	s.mu.Lock()
	defer s.mu.Unlock()
	list := []Info{}
	for _, i := range s.backups {
		if slices.Contains(i.Parts, part) {
			list = append(list, s.now(i))
		}
	}
	slices.SortFunc(list, func(a, b Info) int { return int(min(1, max(-1, b.ID-a.ID))) })
	return list
}

// Get tells of one backup.
func (s *Shelf) Get(part Part, id int64) (Info, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	i := s.backups[id]
	if i == nil || !slices.Contains(i.Parts, part) {
		return Info{}, fmt.Errorf("%w: %d", ErrUnknown, id)
	}
	return s.now(i), nil
}

// now is how a backup is: somebody may have moved its file away.
func (s *Shelf) now(i *Info) Info {
	found := *i
	if _, err := os.Stat(filepath.Join(s.o.Dir, i.File())); err != nil && i.State == Completed {
		found.State, found.Reason = Incomplete, "its file "+i.File()+" is gone"
	}
	return found
}

// Delete removes a part of a backup, and with the last one its file.
func (s *Shelf) Delete(part Part, id int64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	i := s.backups[id]
	switch {
	case i == nil || !slices.Contains(i.Parts, part):
		return fmt.Errorf("%w: %d", ErrUnknown, id)
	case i.State == InProgress:
		return fmt.Errorf("%w: that with the id %d is under way, wait for it", ErrBusy, id)
	case len(i.Parts) == 1:
		return s.remove(id)
	}
	i.Parts = slices.DeleteFunc(slices.Clone(i.Parts), func(p Part) bool { return p == part })
	return s.note(i)
}

// remove removes the archive first: what is known of it tells later that it is gone.
func (s *Shelf) remove(id int64) error {
	for _, file := range []string{filepath.Join(s.o.Dir, s.backups[id].File()), s.about(id)} {
		if err := os.Remove(file); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	delete(s.backups, id)
	return nil
}

// Schedule makes a backup whenever it is time, until the shelf is closed. next says when that is, after the one before; false: never again. One that was
// missed while no server ran is made at once, and so is the first.
func (s *Shelf) Schedule(next func(after time.Time) (time.Time, bool)) {
	last := s.Newest()
	s.working.Go(func() {
		for ; ; last = time.Now() {
			if !last.IsZero() {
				at, ok := next(last)
				if !ok {
					return
				}
				select {
				case <-s.ctx.Done():
					return
				case <-time.After(time.Until(at)):
				}
			}
			if _, err := s.begin(Runtime, 0, true); err != nil && s.ctx.Err() == nil {
				s.o.Logger.Error("A backup that was due could not begin.", "error", err)
			}
		}
	})
}

// Newest is when the newest backup that is whole was begun; zero: there is none.
func (s *Shelf) Newest() (at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, i := range s.backups {
		if s.now(i).State == Completed && i.CreatedAt.After(at) {
			at = i.CreatedAt
		}
	}
	return at
}
