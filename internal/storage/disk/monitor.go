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

	"github.com/tutti-io/tutti/internal/service"
)

// Upper bounds in bytes. Small disks use a fraction of their size instead.
const (
	maxLow     = 256 << 20 // free space below which the state is low
	maxReserve = 64 << 20  // size of the reserve file
)

const pollInterval = 250 * time.Millisecond

// ErrFull is wrapped by the error from Watch if the disk is full.
var ErrFull = errors.New("the disk is full")

// Space is the free and total size of a disk in bytes.
type Space struct{ Free, Total uint64 }

// Options configures a Monitor.
type Options struct {
	Dir    string // must exist
	FS     vfs.FS // defaults to the operating system's
	Logger *slog.Logger
	Usage  func() (Space, error) // replaces the file system's disk usage, for tests
}

// Monitor tracks the free space of a directory's disk. A nil Monitor never reports a low or full disk.
type Monitor struct {
	opts        Options
	reservePath string
	state       atomic.Int32
	free        atomic.Uint64
	spare       atomic.Uint64
	blocking    atomic.Bool // writes wait for space instead of failing
	mu          sync.Mutex  // guards the reserve file and hasReserve
	hasReserve  bool
	background  *service.Group
}

const (
	stateOK = int32(iota)
	stateLow
	stateFull
)

// Watch starts a Monitor that runs until Close. It fails with ErrFull if the disk is already full.
func Watch(o Options) (*Monitor, error) {
	if o.FS == nil {
		o.FS = vfs.Default
	}
	if o.Usage == nil {
		o.Usage = func() (Space, error) {
			u, err := o.FS.GetDiskUsage(o.Dir)
			return Space{u.AvailBytes, u.TotalBytes}, err
		}
	}
	m := &Monitor{opts: o, reservePath: o.FS.PathJoin(o.Dir, "reserve"), background: service.NewGroup()}
	_, err := o.FS.Stat(m.reservePath)
	m.hasReserve = err == nil
	if m.poll(); m.state.Load() == stateFull {
		return nil, fmt.Errorf("%w: the directory %s needs at least %s free, but has %s: free some space and start again",
			ErrFull, o.Dir, formatSize(m.fullThreshold()), formatSize(m.free.Load()))
	}
	m.background.Every(pollInterval, m.poll)
	return m, nil
}

// Spare returns the bytes that can be written to dir before space is low, or the maximum uint64 if that is unknown.
func Spare(dir string) uint64 {
	u, err := vfs.Default.GetDiskUsage(dir)
	if err != nil {
		return math.MaxUint64
	}
	return u.AvailBytes - min(u.AvailBytes, lowThreshold(u.TotalBytes))
}

// lowThreshold returns the free bytes below which space is low on a disk of the given size.
func lowThreshold(total uint64) uint64 { return min(maxLow, total/10) }
func reserveSize(total uint64) uint64  { return min(maxReserve, total/40) }

// fullThreshold returns the free bytes below which the disk counts as full.
func (m *Monitor) fullThreshold() uint64 {
	s, _ := m.opts.Usage()
	return reserveSize(s.Total) / 4
}

// poll reads the free space, creates or deletes the reserve file, and logs a change of state.
func (m *Monitor) poll() {
	m.mu.Lock()
	defer m.mu.Unlock()
	s, err := m.opts.Usage()
	if err != nil {
		m.spare.Store(math.MaxUint64) // usage is unknown, so rely on write errors
		return
	}
	floor := reserveSize(s.Total) / 4
	if s.Free < 2*floor && m.hasReserve {
		if err := m.opts.FS.Remove(m.reservePath); err == nil || errors.Is(err, fs.ErrNotExist) {
			m.hasReserve = false
			if again, err := m.opts.Usage(); err == nil {
				s = again
			}
		}
	}
	state, limit := stateOK, lowThreshold(s.Total)
	if m.state.Load() != stateOK || !m.hasReserve {
		limit += reserveSize(s.Total) // hysteresis
	}
	switch {
	case s.Free < floor:
		state = stateFull
	case s.Free < limit:
		state = stateLow
	case !m.hasReserve:
		m.createReserve(reserveSize(s.Total))
	}
	m.free.Store(s.Free)
	m.spare.Store(s.Free - min(s.Free, limit))
	// at startup, Watch returns an error instead
	if before := m.state.Swap(state); before != state && (state != stateFull || m.blocking.Load()) {
		m.logState(state)
	}
}

// createReserve preallocates the reserve file, if the file system supports that.
func (m *Monitor) createReserve(bytes uint64) {
	f, err := m.opts.FS.Create(m.reservePath, vfs.WriteCategoryUnspecified)
	if err != nil {
		return
	}
	err = f.Preallocate(0, int64(bytes))
	m.hasReserve = errors.Join(err, f.Close()) == nil
	if !m.hasReserve {
		_ = m.opts.FS.Remove(m.reservePath)
	}
}

func (m *Monitor) logState(state int32) {
	switch state {
	case stateOK:
		m.opts.Logger.Info("Disk space is available again. Accepting new work.", "dir", m.opts.Dir, "free",
			formatSize(m.free.Load()))
	case stateLow:
		m.opts.Logger.Warn("The disk is nearly full: rejecting new work, while running work can finish. "+
			"Free some space; no restart is needed.",
			"dir", m.opts.Dir, "free", formatSize(m.free.Load()))
	case stateFull:
		m.opts.Logger.Error("The disk is full: writes are paused until space is freed. No acknowledged data is lost.", "dir",
			m.opts.Dir)
	}
}

// Free returns the free space in bytes.
func (m *Monitor) Free() uint64 {
	if m == nil {
		return 0
	}
	return m.free.Load()
}

// Spare returns the bytes that can be written before space is low.
func (m *Monitor) Spare() uint64 {
	if m == nil {
		return 0
	}
	return m.spare.Load()
}

// IsLow reports whether the disk is nearly or completely full, so that new work must be rejected.
func (m *Monitor) IsLow() bool { return m != nil && m.state.Load() != stateOK }

// IsFull reports whether the disk is too full for any write.
func (m *Monitor) IsFull() bool { return m != nil && m.state.Load() == stateFull }

// String formats the free space for messages.
func (m *Monitor) String() string { return formatSize(m.Free()) + " left" }

// FS returns a file system whose writes wait for free space once BlockWhenFull has been called.
func (m *Monitor) FS() vfs.FS {
	if m == nil {
		return nil
	}
	return vfs.OnDiskFull(m.opts.FS, m.waitForSpace)
}

// BlockWhenFull makes writes through FS wait for space. Until it is called they fail, so that startup cannot hang.
func (m *Monitor) BlockWhenFull() {
	if m != nil {
		m.blocking.Store(true)
	}
}

// waitForSpace is called after a write fails with ENOSPC. The write is retried once when it returns.
func (m *Monitor) waitForSpace() {
	for {
		if m.poll(); m.state.Load() != stateFull || !m.blocking.Load() {
			return
		}
		select {
		case <-m.background.Stopping():
			return
		case <-time.After(pollInterval):
		}
	}
}

// Close stops polling and makes blocked writes fail.
func (m *Monitor) Close() {
	if m != nil {
		m.background.Stop()
		m.background.Wait()
	}
}

func formatSize(bytes uint64) string {
	if bytes < 1<<20 {
		return fmt.Sprintf("%d KiB", bytes>>10)
	}
	return fmt.Sprintf("%d MiB", bytes>>20)
}
