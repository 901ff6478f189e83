package journal

import (
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// Format is the storage format that this version writes, and oldestFormat the oldest that it reads. Increment Format if
// older versions would misread the data. Appending a field to a value does not require that.
const (
	Format       = 8
	oldestFormat = 6
)

// MaxPartitions is the highest number of partitions.
const MaxPartitions = 1024

// Identity ties a journal to its read model. The cluster id is generated with the store and changes after a restore.
type Identity struct {
	Cluster         string // 32 random hex digits, also stored in the read model
	PreviousCluster string // the previous id until the read model has been updated; otherwise empty
	Partitions      int32
}

// identityKey holds the partition count (4 bytes), the format (4 bytes) and the cluster id (16 bytes).
var identityKey = []byte{0xff, 0xfe}

// previousIDKey holds the previous cluster id between BeginIDChange and FinishIDChange.
var previousIDKey = []byte{0xff, 0xfd}

// EnsureIdentity returns the store's identity, creating it with the given partition count in a new store. It rejects
// unsupported formats.
func (j *Journal) EnsureIdentity(partitions int32) (Identity, error) {
	v, err := j.get(identityKey)
	if err != nil {
		return Identity{}, err
	}
	if v == nil {
		return j.createIdentity(partitions)
	}
	id, format, err := j.ReadIdentity()
	if err == nil {
		err = CheckFormat(format)
	}
	if err != nil {
		return Identity{}, fmt.Errorf("the journal in %s cannot be opened: %w", j.dir, err)
	}
	if format < Format { // locks out older versions before any new data is written
		binary.BigEndian.PutUint32(v[4:], Format)
		if err := j.setDurable(identityKey, v); err != nil {
			return Identity{}, fmt.Errorf("write the format of the journal: %w", err)
		}
	}
	return id, nil
}

// get returns a copy of the value of a metadata key, or nil.
func (j *Journal) get(key []byte) ([]byte, error) {
	v, closer, err := j.db.Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, j.readError("the journal metadata", err)
	}
	return append([]byte(nil), v...), closer.Close()
}

// BeginIDChange assigns a new cluster id, so that the stores of a restored copy cannot be mixed with the source's.
// Update the read model, then call FinishIDChange.
func (j *Journal) BeginIDChange(id Identity) (Identity, error) {
	before, err := hex.DecodeString(id.Cluster)
	if err == nil {
		err = j.setDurable(previousIDKey, before)
	}
	if err != nil {
		return Identity{}, fmt.Errorf("write the previous cluster id: %w", err)
	}
	next, err := j.createIdentity(id.Partitions)
	next.PreviousCluster = id.Cluster
	return next, err
}

// FinishIDChange deletes the previous cluster id.
func (j *Journal) FinishIDChange() error {
	return j.db.Delete(previousIDKey, pebble.Sync)
}

// setDurable writes a metadata key and syncs it.
func (j *Journal) setDurable(key, value []byte) error {
	return j.db.Set(key, value, pebble.Sync)
}

func (j *Journal) createIdentity(partitions int32) (Identity, error) {
	v := binary.BigEndian.AppendUint32(nil, uint32(partitions))
	v = binary.BigEndian.AppendUint32(v, Format)
	v = append(v, make([]byte, 16)...)
	_, _ = rand.Read(v[8:]) // never fails
	if err := j.setDurable(identityKey, v); err != nil {
		return Identity{}, fmt.Errorf("write the cluster id: %w", err)
	}
	// Pebble's first write-ahead log uses an old format in which corruption looks like the end of the file. Flushing
	// starts a new log.
	if j.onDisk {
		if err := j.db.Flush(); err != nil {
			return Identity{}, fmt.Errorf("write the cluster id: %w", err)
		}
	}
	return Identity{Cluster: hex.EncodeToString(v[8:]), Partitions: partitions}, nil
}

// initialFiles are the name prefixes of the files that an interrupted first Open can leave behind.
var initialFiles = []string{"LOCK", "CURRENT", "MANIFEST-", "OPTIONS-", "marker.", "temporary."}

// checkManifest rejects a directory that has data files but no manifest. Pebble would silently create an empty store in
// it.
func checkManifest(dir string, fs vfs.FS) error {
	names, err := fs.List(dir)
	if err != nil || len(names) == 0 {
		return nil // Pebble creates the directory or reports the error
	}
	if desc, err := pebble.Peek(dir, fs); err != nil || desc.Exists {
		return nil // Pebble opens the store or reports the error
	}
	for _, name := range names {
		if !slices.ContainsFunc(initialFiles, func(b string) bool { return strings.HasPrefix(name, b) }) {
			return fmt.Errorf("found %s but no manifest", name)
		}
	}
	return nil
}
