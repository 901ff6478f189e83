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

// Look opens a store to read it only: nothing on the disk changes, whatever version wrote it. Of its methods those that read may be called, and
// Close. Nobody else may have the store open.
func Look(dir string) (*Journal, error) {
	if _, err := os.Stat(dir); err != nil {
		return nil, fmt.Errorf("there is no journal: %w", err)
	}
	j := &Journal{dir: dir, cache: pebble.NewCache(64 << 20)}
	opts := &pebble.Options{Cache: j.cache, FS: vfs.Default, ReadOnly: true, ErrorIfNotExists: true, Logger: pebbleLog{log: slog.New(slog.DiscardHandler)},
		EventListener: &pebble.EventListener{DataCorruption: func(info pebble.DataCorruptionInfo) { j.damage(info) }}}
	if err := j.open(opts); err != nil {
		j.cache.Unref()
		return nil, err
	}
	return j, nil
}

// Whose reads whose store this is and the form that it has, and changes nothing. A store in which nothing was ever written has form 0.
func (j *Journal) Whose() (id Identity, form int, err error) {
	v, err := j.get(identityKey)
	if err != nil || len(v) < 4 {
		return Identity{}, 0, err
	}
	id.Partitions = int32(binary.BigEndian.Uint32(v))
	if len(v) < 24 {
		return id, 0, nil
	}
	former, err := j.get(formerKey)
	id.Cluster, id.Formerly = hex.EncodeToString(v[8:]), hex.EncodeToString(former)
	return id, int(binary.BigEndian.Uint32(v[4:])), err
}

// Readable says why this program cannot read a form; nil when it can.
func Readable(form int) error {
	switch {
	case form > Format:
		return fmt.Errorf("it has format %d, but this program knows formats up to %d: open it with the newer program that wrote it", form, Format)
	case form < oldest:
		return fmt.Errorf("it has storage format %d, from before the first release, and this version needs format %d "+
			"or later: use the version that wrote it, or start with an empty data directory", form, oldest)
	}
	return nil
}
