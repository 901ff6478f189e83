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

// pebbleFormat is Pebble's on-disk format. Raising it requires a changelog entry.
const pebbleFormat = pebble.FormatValueSeparation

// Size and maximum number of Pebble's memtables. Allocating one stalls writes (40 ms for 32 MiB), so they are small.
const (
	writeBufferBytes = 8 << 20
	writeBuffers     = 16
)

// Options configures a Journal.
type Options struct {
	Dir        string // empty for an in-memory store
	FS         vfs.FS // defaults to the operating system's, or to memory if Dir is empty
	CacheBytes int64  // block cache size, excluding memtables; defaults to 64 MiB
	// SharedCache, if set, makes the journal a cache of one partition whose log is in a database. It then has no
	// write-ahead log and does not survive Close.
	SharedCache *BlockCache
	Logger      *slog.Logger
}

// Journal is a node's store for all its partitions, or its cache of one partition.
type Journal struct {
	dir        string
	disk       vfs.FS
	onDisk     bool
	db         *pebble.DB
	cache      *pebble.Cache
	corruption atomic.Pointer[error]

	isCache      bool
	writer       *logWriter // set while a cache appends to the log
	writtenBytes atomic.Int64
}

// Open opens the store, creating it if the directory is empty.
func Open(o Options) (*Journal, error) {
	if o.CacheBytes == 0 {
		o.CacheBytes = 64 << 20
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	fsys, dir := o.FS, o.Dir
	if fsys == nil {
		fsys = vfs.Default
		if dir == "" {
			fsys = vfs.NewMem()
		}
	}
	if dir == "" {
		dir = "journal"
	}
	cache, bufferBytes := o.memory()
	j := &Journal{dir: dir, disk: fsys, onDisk: o.Dir != "", cache: cache, isCache: o.SharedCache != nil}
	// Most keys are deleted soon after they are written, so compacting eight flushes at once takes less CPU than four.
	opts := &pebble.Options{
		FS: fsys, Cache: cache, FormatMajorVersion: pebbleFormat,
		MemTableSize: bufferBytes, MemTableStopWritesThreshold: writeBuffers,
		L0CompactionThreshold: 8, L0StopWritesThreshold: 48, DisableWAL: j.isCache,
		Logger: pebbleLog{o.Logger, func() { disk.ExitIfMissing(fsys, dir, o.Logger) }},
		// Without this listener Pebble exits on corruption. With it, the read returns an error.
		EventListener: &pebble.EventListener{
			DataCorruption:  func(info pebble.DataCorruptionInfo) { j.recordCorruption(info) },
			BackgroundError: j.backgroundErrorHandler(o.Logger),
		},
	}
	// Short-lived instances leave many tombstones. Compacting them eagerly costs a third more CPU with a million waiting
	// instances, and the engine does not scan over them repeatedly.
	opts.Experimental.TombstoneDenseCompactionThreshold = -1
	for i := range opts.Levels { // most lookups of new keys miss; a Bloom filter avoids reading a block
		opts.Levels[i].FilterPolicy = bloom.FilterPolicy(10)
	}
	if err := j.open(opts); err != nil {
		cache.Unref()
		return nil, err
	}
	return j, nil
}

// memory returns a new reference to the block cache, and the size of a memtable.
func (o *Options) memory() (_ *pebble.Cache, bufferBytes uint64) {
	if o.SharedCache != nil {
		o.SharedCache.blocks.Ref()
		return o.SharedCache.blocks, cacheWriteBufferBytes
	}
	// Pebble charges memtables to the block cache, so add their size.
	return pebble.NewCache(o.CacheBytes + writeBuffers*writeBufferBytes), writeBufferBytes
}

// open opens Pebble and translates its errors into advice for the operator.
func (j *Journal) open(opts *pebble.Options) (err error) {
	if err := disk.ResetIncompleteStore(j.dir, opts.FS); err != nil {
		return fmt.Errorf("open journal in %s: %w", j.dir, err)
	}
	if err := checkManifest(j.dir, opts.FS); err != nil {
		return corruptionError(j.dir, err)
	}
	if err := opts.FS.MkdirAll(j.dir, 0o700); err != nil {
		return fmt.Errorf("cannot create the directory %s: %w", j.dir, err)
	}
	j.db, err = openStore(j.dir, opts)
	switch {
	case err == nil:
		return nil
	case errors.Is(err, syscall.EAGAIN) || errors.Is(err, syscall.EACCES) && !os.IsPermission(err):
		return fmt.Errorf("open %s: %w: stop that process or choose another directory with --data", j.dir, ErrInUse)
	case errors.Is(err, syscall.ENOSPC):
		return fmt.Errorf("there is no space left on the disk of %s: free some space and start again: %w",
			j.dir, oneLine(err))
	case strings.Contains(err.Error(), "unknown format major version"): // Pebble has no sentinel error for this
		return fmt.Errorf("the journal in %s was written by a newer version: open it with that version (%w)",
			j.dir, oneLine(err))
	case pebble.IsCorruptionError(err), errors.Is(err, fs.ErrNotExist), errors.Is(err, io.ErrUnexpectedEOF),
		!errors.As(err, new(syscall.Errno)):
		return corruptionError(j.dir, err) // errors that do not come from the operating system indicate corruption
	}
	return fmt.Errorf("open journal in %s: %w", j.dir, err)
}

// recordCorruption saves the first corruption that Pebble reports.
func (j *Journal) recordCorruption(info pebble.DataCorruptionInfo) {
	err := corruptionError(info.Path, info.Details)
	j.corruption.CompareAndSwap(nil, &err)
}

// Err returns the first corruption detected since Open, or nil.
func (j *Journal) Err() error {
	if e := j.corruption.Load(); e != nil {
		return *e
	}
	return nil
}

// openStore calls pebble.Open and converts its panics on disk failures into errors.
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

// Close closes the store. Batches that have not been applied are lost.
func (j *Journal) Close() error {
	err := j.db.Close()
	j.cache.Unref()
	return err
}

// DiskBytes returns the size of the store on disk.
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
	Time      int64 // execution time in Unix milliseconds
	Records   []record.Record
	// Writer distinguishes entries that have the same position after a restore. Read leaves it 0; see Writers.
	Writer uint64
}

func appendEntry(dst []byte, timeMillis int64, records []record.Record) []byte {
	return record.Append(binary.BigEndian.AppendUint64(dst, uint64(timeMillis)), records...)
}

func decodeEntry(partition int32, position int64, value []byte) (Entry, error) {
	if len(value) < 8 {
		return Entry{}, fmt.Errorf("entry %d is truncated", position)
	}
	records, err := record.DecodeAll(value[8:])
	at := int64(binary.BigEndian.Uint64(value))
	return Entry{Partition: partition, Position: position, Time: at, Records: records}, err
}

// Read calls visit with the entries of a partition's log from a position on, in order.
func (j *Journal) Read(partition int32, from int64, visit func(Entry) error) error {
	it, err := j.db.NewIter(&pebble.IterOptions{
		LowerBound: logKey(partition, from), UpperBound: logKey(partition+1, 0)})
	if err != nil {
		return j.readError(fmt.Sprintf("the log of partition %d", partition), err)
	}
	defer it.Close()
	for it.First(); it.Valid(); it.Next() {
		e, err := decodeEntry(partition, int64(binary.BigEndian.Uint64(it.Key()[4:])), it.Value())
		if err != nil {
			return j.readError(fmt.Sprintf("the log of partition %d", partition), err)
		}
		if err := visit(e); err != nil {
			return err
		}
	}
	if err := it.Error(); err != nil {
		return j.readError(fmt.Sprintf("the log of partition %d", partition), err)
	}
	return nil
}

// First returns the oldest position in a partition's log, or 0 if the log is empty.
func (j *Journal) First(partition int32) (position int64, err error) {
	it, err := j.db.NewIter(&pebble.IterOptions{LowerBound: logKey(partition, 0), UpperBound: logKey(partition+1, 0)})
	if err != nil {
		return 0, j.readError(fmt.Sprintf("the log of partition %d", partition), err)
	}
	if it.First() {
		position = int64(binary.BigEndian.Uint64(it.Key()[4:]))
	}
	return position, it.Close()
}

// Trim deletes a partition's log up to and including a position. It does not sync: entries that reappear after a crash
// are trimmed again.
func (j *Journal) Trim(partition int32, upTo int64) error {
	err := j.db.DeleteRange(logKey(partition, 0), logKey(partition, upTo+1), pebble.NoSync)
	if err != nil {
		return fmt.Errorf("trim log of partition %d: %w", partition, err)
	}
	return nil
}

// View calls read with a partition's applied state, which may not be durable yet. Writes are discarded. Storage
// failures are returned as errors.
func (j *Journal) View(partition int32, read func(*state.Tx)) (err error) {
	b := j.Begin()
	defer b.Discard()
	defer j.recoverStorageError(&err)
	read(state.NewTx(b, partition))
	return nil
}

// recoverStorageError converts the panic of a failed or corrupt store to an error. It must be deferred.
func (j *Journal) recoverStorageError(err *error) {
	cause := recover()
	if cause == nil {
		return
	}
	failed, ok := cause.(error)
	if storage := (*state.StorageError)(nil); !ok ||
		!errors.As(failed, &storage) && !errors.Is(failed, codec.ErrCorrupt) {
		panic(cause)
	}
	*err = j.readError("the state", failed)
}
