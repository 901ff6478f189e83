package journal

import (
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

var (
	// ErrInUse is wrapped by Open's error when another process has the folder open.
	ErrInUse = errors.New("data folder is in use by another process")
	// ErrDamaged is wrapped by the errors of a store whose files are not what was written.
	ErrDamaged = errors.New("the journal is damaged")
)

func damaged(what string, err error) error {
	return fmt.Errorf("%w: %s cannot be read as it was written (%w): restore the whole data folder from a backup", ErrDamaged, what, oneLine(err))
}

// reading explains why something of the store cannot be read.
func (j *Journal) reading(what string, err error) error {
	if pebble.IsCorruptionError(err) || errors.Is(err, codec.ErrCorrupt) {
		return damaged(what+" in "+j.dir, err)
	}
	return fmt.Errorf("read %s: %w", what, oneLine(err))
}

// worded is an error in words of its own that still tells errors.Is what caused it.
type worded struct {
	text   string
	causes []error
}

func (w worded) Error() string   { return w.text }
func (w worded) Unwrap() []error { return w.causes }

// oneLine leaves out what Pebble adds to its errors for its own developers.
func oneLine(err error) error {
	text, _, _ := strings.Cut(err.Error(), "\n")
	return worded{text, []error{err}}
}

const (
	breath = 100 * time.Millisecond // before Pebble writes out again what it could not: it would try at once, for ever
	silent = 10 * time.Second       // in which the log has the reason only once
)

// failing hears what Pebble could not write out in the background.
func (j *Journal) failing(log *slog.Logger) func(error) {
	var said atomic.Int64
	return func(err error) {
		if gone := disk.Gone(j.disk, j.dir); gone != nil {
			err = gone
			j.damaged.CompareAndSwap(nil, &err)
		}
		if now, last := time.Now().UnixNano(), said.Load(); now-last > int64(silent) && said.CompareAndSwap(last, now) {
			log.Error("the journal cannot write out what it has in memory, and tries again", "error", oneLine(err))
		}
		time.Sleep(breath)
	}
}

type pebbleLog struct {
	log     *slog.Logger
	without func() // ends the process where the folder is gone; nil: nobody writes
}

func (l pebbleLog) Infof(format string, args ...any)  { l.log.Debug(fmt.Sprintf(format, args...)) }
func (l pebbleLog) Errorf(format string, args ...any) { l.log.Error(fmt.Sprintf(format, args...)) }

// Fatalf is Pebble's last word: it cannot go on, and returning would let it.
func (l pebbleLog) Fatalf(format string, args ...any) {
	if l.without != nil {
		l.without()
	}
	f := worded{text: fmt.Sprintf(format, args...)}
	for _, a := range args {
		if err, ok := a.(error); ok {
			f.causes = append(f.causes, err)
		}
	}
	l.log.Error(f.text)
	panic(&state.StorageError{Op: "write", Err: f})
}
