package journal

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"log/slog"
	"os"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// OpenReadOnly opens a store of any format without changing it. No other process may have the store open.
func OpenReadOnly(dir string) (*Journal, error) {
	if _, err := os.Stat(dir); err != nil {
		return nil, fmt.Errorf("there is no journal: %w", err)
	}
	j := &Journal{dir: dir, cache: pebble.NewCache(64 << 20)}
	opts := &pebble.Options{
		Cache:            j.cache,
		FS:               vfs.Default,
		ReadOnly:         true,
		ErrorIfNotExists: true,
		Logger:           pebbleLog{log: slog.New(slog.DiscardHandler)},
		EventListener: &pebble.EventListener{
			DataCorruption: func(info pebble.DataCorruptionInfo) { j.recordCorruption(info) },
		},
	}
	if err := j.open(opts); err != nil {
		j.cache.Unref()
		return nil, err
	}
	return j, nil
}

// ReadIdentity returns the store's identity and storage format. The format of an empty store is 0.
func (j *Journal) ReadIdentity() (id Identity, version int, err error) {
	v, err := j.get(identityKey)
	if err != nil || len(v) < 4 {
		return Identity{}, 0, err
	}
	id.Partitions = int32(binary.BigEndian.Uint32(v))
	if len(v) < 24 {
		return id, 0, nil
	}
	version = int(binary.BigEndian.Uint32(v[4:]))
	if version <= Format && version >= oldestFormat && (id.Partitions < 1 || id.Partitions > MaxPartitions) {
		return Identity{}, 0, fmt.Errorf("it is corrupt: expected 1 to %d partitions, found %d", MaxPartitions, id.Partitions)
	}
	former, err := j.get(previousIDKey)
	id.Cluster, id.PreviousCluster = hex.EncodeToString(v[8:]), hex.EncodeToString(former)
	return id, version, err
}

// CheckFormat returns an error if this version cannot read the given storage format.
func CheckFormat(version int) error {
	switch {
	case version > Format:
		return fmt.Errorf(
			"it has format %d, but this version reads formats up to %d: open it with the newer version that wrote it",
			version, Format)
	case version < oldestFormat:
		return fmt.Errorf("it has storage format %d, from before the first release, and this version needs format %d "+
			"or later: use the version that wrote it, or start with an empty data directory", version, oldestFormat)
	}
	return nil
}
