package journal

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"strings"
	"sync/atomic"
	"syscall"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/bloom"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// format is the oldest on-disk format we write; raising it needs an entry in the changelog.
const format = pebble.FormatValueSeparation

// The write buffers: writing stops while so many wait to be written out. Making a new one is a moment in which nothing is written: 40 ms for one of
// 32 MiB.
const (
	writeBufferBytes = 8 << 20
	writeBuffers     = 16
)

// Options says where the journal is and how much memory it may use.
type Options struct {
	Dir        string // empty: in memory, gone with the process
	FS         vfs.FS // nil: the machine's, or a memory file system without Dir
	CacheBytes int64  // blocks of what was written earlier; 0: 64 MiB. The write buffers come on top
	// Shared says that batches will come from a log that several nodes share (Share). The store then keeps none of its own: after a crash it is
	// some batches old, and the log gives them again.
	Shared bool
	Logger *slog.Logger
}

// Journal is a node's store for all its partitions.
type Journal struct {
	dir      string
	disk     vfs.FS
	lasting  bool // on a disk
	db       *pebble.DB
	cache    *pebble.Cache
	damaged  atomic.Pointer[error]
	unlogged bool    // it keeps no log of its own
	shared   *shared // nil: this node writes for itself
}

// Open opens the store, making it when the folder is empty.
func Open(o Options) (*Journal, error) {
	if o.CacheBytes == 0 {
		o.CacheBytes = 64 << 20
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	on, dir := o.FS, o.Dir
	if on == nil {
		on = vfs.Default
		if dir == "" {
			on = vfs.NewMem()
		}
	}
	if dir == "" {
		dir = "journal"
	}
	// Pebble takes the memory of its write buffers out of the cache: two of them would leave nothing of 64 MiB.
	cache := pebble.NewCache(o.CacheBytes + writeBuffers*writeBufferBytes)
	j := &Journal{dir: dir, disk: on, lasting: o.Dir != "", cache: cache, unlogged: o.Shared}
	opts := &pebble.Options{
		FS: on, Cache: cache, FormatMajorVersion: format,
		MemTableSize: writeBufferBytes, MemTableStopWritesThreshold: writeBuffers,
		L0CompactionThreshold: 4, L0StopWritesThreshold: 48, DisableWAL: o.Shared,
		Logger: pebbleLog{o.Logger, func() { disk.EndWithout(on, dir, o.Logger) }},
		// Without a listener Pebble ends the process. Who reads what is damaged gets an error.
		EventListener: &pebble.EventListener{DataCorruption: func(info pebble.DataCorruptionInfo) { j.damage(info) }, BackgroundError: j.failing(o.Logger)},
	}
	// What lives briefly leaves many deletions, and Pebble would write whole tables anew for them: a third more work beside a million instances that wait.
	// Nobody here walks over deletions again and again.
	opts.Experimental.TombstoneDenseCompactionThreshold = -1
	for i := range opts.Levels { // most look-ups of a new name find nothing: say so without reading a block
		opts.Levels[i].FilterPolicy = bloom.FilterPolicy(10)
	}
	if err := j.open(opts); err != nil {
		cache.Unref()
		return nil, err
	}
	return j, nil
}

// open opens Pebble and says what is wrong in words for whoever has the folder.
func (j *Journal) open(opts *pebble.Options) (err error) {
	if err := checkWhole(j.dir, opts.FS); err != nil {
		return damaged(j.dir, err)
	}
	if err := opts.FS.MkdirAll(j.dir, 0o700); err != nil { // nobody but the owner reads what is in it
		return fmt.Errorf("the folder %s cannot be made: %w", j.dir, err)
	}
	j.db, err = openStore(j.dir, opts)
	switch {
	case err == nil:
		return nil
	case errors.Is(err, syscall.EAGAIN) || errors.Is(err, syscall.EACCES) && !os.IsPermission(err):
		return fmt.Errorf("open %s: %w: stop that process or choose another folder with --data", j.dir, ErrInUse)
	case errors.Is(err, syscall.ENOSPC):
		return fmt.Errorf("there is no space left on the disk of %s: make room and start again: %w", j.dir, oneLine(err))
	case strings.Contains(err.Error(), "unknown format major version"): // Pebble has no other sign of it
		return fmt.Errorf("the journal in %s was written by a newer program: open it with that (%w)", j.dir, oneLine(err))
	case pebble.IsCorruptionError(err), errors.Is(err, fs.ErrNotExist), errors.Is(err, io.ErrUnexpectedEOF), !errors.As(err, new(syscall.Errno)):
		return damaged(j.dir, err) // what the system has not refused Pebble did not find as it left it
	}
	return fmt.Errorf("open journal in %s: %w", j.dir, err)
}

// damage keeps the first sign of damage that Pebble meets while the store is open.
func (j *Journal) damage(info pebble.DataCorruptionInfo) {
	err := damaged(info.Path, info.Details)
	j.damaged.CompareAndSwap(nil, &err)
}

// Err tells of damage that was met since the store was opened; nil while all is well.
func (j *Journal) Err() error {
	if e := j.damaged.Load(); e != nil {
		return *e
	}
	return nil
}

// openStore opens Pebble, which panics on some failures of the disk instead of telling them.
func openStore(dir string, opts *pebble.Options) (db *pebble.DB, err error) {
	defer func() {
		cause := recover()
		if failed, ok := cause.(error); ok {
			err = fmt.Errorf("the disk failed: %w", failed)
		} else if cause != nil {
			err = fmt.Errorf("the disk failed: %v", cause)
		}
	}()
	return pebble.Open(dir, opts)
}

// Close ends the store; batches that are not applied are lost.
func (j *Journal) Close() error {
	var err error
	if j.unlogged { // else the log would have to give it all again
		err = j.db.Flush()
	}
	err = errors.Join(err, j.db.Close())
	j.cache.Unref()
	return err
}

// DiskBytes is what the store takes on disk now.
func (j *Journal) DiskBytes() uint64 { return j.db.Metrics().DiskSpaceUsage() }

func logKey(partition int32, position int64) []byte {
	k := make([]byte, 0, 12)
	k = append(k, 0xff, 0xff)
	k = binary.BigEndian.AppendUint16(k, uint16(partition))
	return binary.BigEndian.AppendUint64(k, uint64(position))
}

// Entry is one durable batch of a partition's log.
type Entry struct {
	Partition int32
	Position  int64
	Time      int64 // Unix milliseconds when it was decided
	Records   []record.Record
}

// Read calls visit with the entries of a partition's log from a position on, in order.
func (j *Journal) Read(partition int32, from int64, visit func(Entry) error) error {
	it, err := j.db.NewIter(&pebble.IterOptions{
		LowerBound: logKey(partition, from), UpperBound: logKey(partition+1, 0)})
	if err != nil {
		return j.reading(fmt.Sprintf("the log of partition %d", partition), err)
	}
	defer it.Close()
	for it.First(); it.Valid(); it.Next() {
		v := it.Value()
		if len(v) < 8 {
			return fmt.Errorf("read log of partition %d: entry %x is cut off", partition, it.Key())
		}
		records, err := record.DecodeAll(v[8:])
		if err != nil {
			return j.reading(fmt.Sprintf("the log of partition %d", partition), err)
		}
		e := Entry{Partition: partition, Position: int64(binary.BigEndian.Uint64(it.Key()[4:])),
			Time: int64(binary.BigEndian.Uint64(v)), Records: records}
		if err := visit(e); err != nil {
			return err
		}
	}
	if err := it.Error(); err != nil {
		return j.reading(fmt.Sprintf("the log of partition %d", partition), err)
	}
	return nil
}

// First is the position of the oldest entry that a partition's log still has; 0 when it has none.
func (j *Journal) First(partition int32) (position int64, err error) {
	it, err := j.db.NewIter(&pebble.IterOptions{LowerBound: logKey(partition, 0), UpperBound: logKey(partition+1, 0)})
	if err != nil {
		return 0, j.reading(fmt.Sprintf("the log of partition %d", partition), err)
	}
	if it.First() {
		position = int64(binary.BigEndian.Uint64(it.Key()[4:]))
	}
	return position, it.Close()
}

// Trim forgets a partition's log up to and including a position. It need not be durable: what comes back after a
// crash is trimmed again.
func (j *Journal) Trim(partition int32, upTo int64) error {
	err := j.db.DeleteRange(logKey(partition, 0), logKey(partition, upTo+1), pebble.NoSync)
	if err != nil {
		return fmt.Errorf("trim log of partition %d: %w", partition, err)
	}
	return nil
}

// View calls read with the durable or applied state of a partition outside of any batch. What it writes is lost. The error is the
// store's.
func (j *Journal) View(partition int32, read func(*state.Tx)) (err error) {
	b := j.Begin()
	defer b.Discard()
	defer func() {
		cause := recover()
		if cause == nil {
			return
		}
		failed, ok := cause.(error)
		if storage := (*state.StorageError)(nil); !ok || !errors.As(failed, &storage) && !errors.Is(failed, codec.ErrCorrupt) {
			panic(cause)
		}
		err = j.reading(fmt.Sprintf("the state of partition %d", partition), failed)
	}()
	read(state.NewTx(b, partition))
	return nil
}
