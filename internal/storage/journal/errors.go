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
	// ErrInUse is wrapped by the error from Open if another process has locked the directory.
	ErrInUse = errors.New("data directory is in use by another process")
	// ErrCorrupt is wrapped by errors caused by corrupt or missing journal files.
	ErrCorrupt = errors.New("the journal is corrupt")
)

func corruptionError(what string, err error) error {
	return fmt.Errorf("%w: cannot read %s (%w): restore the whole data directory from a backup",
		ErrCorrupt, what, oneLine(err))
}

// readError adds context to a read error and wraps ErrCorrupt if the data is corrupt.
func (j *Journal) readError(what string, err error) error {
	if pebble.IsCorruptionError(err) || errors.Is(err, codec.ErrCorrupt) {
		return corruptionError(what+" in "+j.dir, err)
	}
	return fmt.Errorf("read %s: %w", what, oneLine(err))
}

// messageError has its own message and wraps any number of causes.
type messageError struct {
	text   string
	causes []error
}

func (w messageError) Error() string   { return w.text }
func (w messageError) Unwrap() []error { return w.causes }

// oneLine strips the debugging details that Pebble appends to its error messages.
func oneLine(err error) error {
	text, _, _ := strings.Cut(err.Error(), "\n")
	return messageError{text, []error{err}}
}

const (
	flushRetryDelay       = 100 * time.Millisecond // Pebble would otherwise retry a failed flush in a tight loop
	flushErrorLogInterval = 10 * time.Second       // minimum time between log messages about failed flushes
)

// backgroundErrorHandler returns Pebble's callback for failed flushes and compactions.
func (j *Journal) backgroundErrorHandler(log *slog.Logger) func(error) {
	var output atomic.Int64
	return func(err error) {
		if gone := disk.CheckExists(j.disk, j.dir); gone != nil {
			err = gone
			j.corruption.CompareAndSwap(nil, &err)
		}
		if now, last := time.Now().UnixNano(), output.Load(); now-last > int64(flushErrorLogInterval) &&
			output.CompareAndSwap(last, now) {
			log.Error("Cannot flush the journal. Retrying.", "error", oneLine(err))
		}
		time.Sleep(flushRetryDelay)
	}
}

type pebbleLog struct {
	log           *slog.Logger
	exitIfMissing func() // exits if the directory was removed; nil in read-only mode
}

func (l pebbleLog) Infof(format string, args ...any)  { l.log.Debug(fmt.Sprintf(format, args...)) }
func (l pebbleLog) Errorf(format string, args ...any) { l.log.Error(fmt.Sprintf(format, args...)) }

// Fatalf panics with a StorageError. Pebble requires that it does not return.
func (l pebbleLog) Fatalf(format string, args ...any) {
	if l.exitIfMissing != nil {
		l.exitIfMissing()
	}
	f := messageError{text: fmt.Sprintf(format, args...)}
	for _, a := range args {
		if err, ok := a.(error); ok {
			f.causes = append(f.causes, err)
		}
	}
	l.log.Error(f.text)
	panic(&state.StorageError{Op: "write", Err: f})
}
