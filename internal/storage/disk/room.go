package disk

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"math"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// The greatest sizes; on a small disk they are parts of it.
const (
	maxLow     = 256 << 20 // with less than this left, space is short
	maxReserve = 64 << 20  // of the file that is given up then
)

// lookEvery is how often the disk is asked.
const lookEvery = 250 * time.Millisecond

// ErrFull is wrapped by the error of an opening on a disk without space.
var ErrFull = errors.New("the disk is full")

// Space is what the disk of a folder has, in bytes.
type Space struct{ Free, Total uint64 }

// Options of a Room.
type Options struct {
	Dir    string // a folder that exists
	FS     vfs.FS // nil: the machine's
	Logger *slog.Logger
	Ask    func() (Space, error) // nil: the file system is asked
}

// Room is the space that a folder's disk has left. The methods of a nil Room say that there is enough.
type Room struct {
	o       Options
	reserve string
	state   atomic.Int32
	free    atomic.Uint64
	spare   atomic.Uint64
	patient atomic.Bool // writes wait for space
	mu      sync.Mutex  // held while the reserve is made or given up
	held    bool        // the reserve is there
	stop    chan struct{}
	stopped sync.WaitGroup
}

const (
	enough = int32(iota)
	short
	none
)

// Watch looks at the disk of a folder, and goes on looking until Close. A disk without any space is an error: nothing could be opened on
// it.
func Watch(o Options) (*Room, error) {
	if o.FS == nil {
		o.FS = vfs.Default
	}
	if o.Ask == nil {
		o.Ask = func() (Space, error) {
			u, err := o.FS.GetDiskUsage(o.Dir)
			return Space{u.AvailBytes, u.TotalBytes}, err
		}
	}
	r := &Room{o: o, reserve: o.FS.PathJoin(o.Dir, "reserve"), stop: make(chan struct{})}
	_, err := o.FS.Stat(r.reserve)
	r.held = err == nil
	if r.look(); r.state.Load() == none {
		return nil, fmt.Errorf("%w: the folder %s needs at least %s to be opened, and has %s: make room and start again",
			ErrFull, o.Dir, size(r.floor()), size(r.free.Load()))
	}
	r.stopped.Go(r.watch)
	return r, nil
}

func (r *Room) watch() {
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	for {
		select {
		case <-r.stop:
			return
		case <-tick.C:
			r.look()
		}
	}
}

// Spare is how many bytes can be written to the disk of a folder before space is short there. Where the system does not tell, there is no end.
func Spare(dir string) uint64 {
	u, err := vfs.Default.GetDiskUsage(dir)
	if err != nil {
		return math.MaxUint64
	}
	return u.AvailBytes - min(u.AvailBytes, low(u.TotalBytes))
}

// low, floor and reserveSize follow the size of the disk, so that a small one can be used too.
func low(total uint64) uint64         { return min(maxLow, total/10) }
func reserveSize(total uint64) uint64 { return min(maxReserve, total/40) }

func (r *Room) floor() uint64 {
	s, _ := r.o.Ask()
	return reserveSize(s.Total) / 4
}

// look asks the disk, gives up or makes the reserve, and tells of a change.
func (r *Room) look() {
	r.mu.Lock()
	defer r.mu.Unlock()
	s, err := r.o.Ask()
	if err != nil {
		r.spare.Store(math.MaxUint64) // a file system that does not tell has to refuse writes by itself
		return
	}
	floor := reserveSize(s.Total) / 4
	if s.Free < 2*floor && r.held {
		if err := r.o.FS.Remove(r.reserve); err == nil || errors.Is(err, fs.ErrNotExist) {
			r.held = false
			if again, err := r.o.Ask(); err == nil {
				s = again
			}
		}
	}
	now, limit := enough, low(s.Total)
	if r.state.Load() != enough || !r.held {
		limit += reserveSize(s.Total) // a little more than where it began, so that it does not come and go
	}
	switch {
	case s.Free < floor:
		now = none
	case s.Free < limit:
		now = short
	case !r.held:
		r.hold(reserveSize(s.Total))
	}
	r.free.Store(s.Free)
	r.spare.Store(s.Free - min(s.Free, limit))
	if before := r.state.Swap(now); before != now && (now != none || r.patient.Load()) { // an opening says by itself that it failed
		r.report(now)
	}
}

// hold makes the reserve, where the system lets a file take up space that it does not use.
func (r *Room) hold(bytes uint64) {
	f, err := r.o.FS.Create(r.reserve, vfs.WriteCategoryUnspecified)
	if err != nil {
		return
	}
	err = f.Preallocate(0, int64(bytes))
	r.held = errors.Join(err, f.Close()) == nil
	if !r.held {
		_ = r.o.FS.Remove(r.reserve)
	}
}

func (r *Room) report(now int32) {
	switch now {
	case enough:
		r.o.Logger.Info("The disk has room again: new work is taken.", "folder", r.o.Dir, "free", size(r.free.Load()))
	case short:
		r.o.Logger.Warn("The disk is nearly full: new work is refused, what is under way can be finished. Make room; nothing else has to be done.",
			"folder", r.o.Dir, "free", size(r.free.Load()))
	case none:
		r.o.Logger.Error("The disk is full: nothing can be written until there is room. Nothing that was answered is lost.", "folder", r.o.Dir)
	}
}

// Free is how many bytes the disk has left.
func (r *Room) Free() uint64 {
	if r == nil {
		return 0
	}
	return r.free.Load()
}

// Spare is how many bytes can be taken before space is short.
func (r *Room) Spare() uint64 {
	if r == nil {
		return 0
	}
	return r.spare.Load()
}

// Short tells that new work should not begin: the disk is full or nearly so.
func (r *Room) Short() bool { return r != nil && r.state.Load() != enough }

// None tells that nothing can be written.
func (r *Room) None() bool { return r != nil && r.state.Load() == none }

// String says how much is left, for messages.
func (r *Room) String() string { return size(r.Free()) + " left" }

// FS is the file system with writes that wait for space once Wait was called.
func (r *Room) FS() vfs.FS {
	if r == nil {
		return nil
	}
	return vfs.OnDiskFull(r.o.FS, r.full)
}

// Wait lets writes wait for space from now on. Before, during an opening, they fail.
func (r *Room) Wait() {
	if r != nil {
		r.patient.Store(true)
	}
}

// full is called when a write found no space; the write is tried once more when it returns.
func (r *Room) full() {
	for {
		if r.look(); r.state.Load() != none || !r.patient.Load() {
			return
		}
		select {
		case <-r.stop:
			return
		case <-time.After(lookEvery):
		}
	}
}

// Close ends looking, and lets writes that wait fail.
func (r *Room) Close() {
	if r != nil {
		close(r.stop)
		r.stopped.Wait()
	}
}

func size(bytes uint64) string {
	if bytes < 1<<20 {
		return fmt.Sprintf("%d KiB", bytes>>10)
	}
	return fmt.Sprintf("%d MiB", bytes>>20)
}
