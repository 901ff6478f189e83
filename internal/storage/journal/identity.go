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

// Format is the form of state and log that this program writes, oldest the first one that it reads. Format rises when a program would
// misread what another has written; fields appended to a value do not need it. The forms before the first release are not read.
const (
	Format = 6
	oldest = 6
)

// Identity says whose store this is. It is given when the store is made, and anew where its history takes another way than that of a copy.
type Identity struct {
	Cluster    string // 32 hexadecimal digits, by chance; the read model beside the journal bears them too
	Formerly   string // while the read model may still have the name before; empty otherwise
	Partitions int32
}

// identityKey → partitions (4 bytes) | format (4 bytes) | cluster (16 bytes). Stores from before there was a format have the first four
// bytes only.
var identityKey = []byte{0xff, 0xfe}

// formerKey → cluster (16 bytes), from Rename to Renamed.
var formerKey = []byte{0xff, 0xfd}

// Identify reads whose store this is; a new one is made for a number of partitions. A store that a newer program wrote is refused.
func (j *Journal) Identify(partitions int32) (Identity, error) {
	v, err := j.get(identityKey)
	if err != nil {
		return Identity{}, err
	}
	if v == nil {
		return j.identify(partitions)
	}
	id, format, err := j.Whose()
	if err == nil {
		err = Readable(format)
	}
	if err != nil {
		return Identity{}, fmt.Errorf("the journal in %s cannot be opened: %w", j.dir, err)
	}
	if format < Format { // before anything is written that the older program would misread
		binary.BigEndian.PutUint32(v[4:], Format)
		if err := j.keep(identityKey, v); err != nil {
			return Identity{}, fmt.Errorf("write the format of the journal: %w", err)
		}
	}
	return id, nil
}

// get reads a value of the store itself, nil when there is none.
func (j *Journal) get(key []byte) ([]byte, error) {
	v, closer, err := j.db.Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, j.reading("whose journal it is", err)
	}
	return append([]byte(nil), v...), closer.Close()
}

// Rename gives the store another name, by which halves of copies that went another way are told apart. The read model has to follow; then
// Renamed forgets the name before.
func (j *Journal) Rename(id Identity) (Identity, error) {
	before, err := hex.DecodeString(id.Cluster)
	if err == nil {
		err = j.keep(formerKey, before)
	}
	if err != nil {
		return Identity{}, fmt.Errorf("write whose journal this was: %w", err)
	}
	next, err := j.identify(id.Partitions)
	next.Formerly = id.Cluster
	return next, err
}

// Renamed tells that the read model has the new name.
func (j *Journal) Renamed() error {
	if j.unlogged {
		return errors.Join(j.db.Delete(formerKey, pebble.NoSync), j.db.Flush())
	}
	return j.db.Delete(formerKey, pebble.Sync)
}

// keep writes a value of the store itself, and makes it durable.
func (j *Journal) keep(key, value []byte) error {
	if j.unlogged {
		return errors.Join(j.db.Set(key, value, pebble.NoSync), j.db.Flush())
	}
	return j.db.Set(key, value, pebble.Sync)
}

func (j *Journal) identify(partitions int32) (Identity, error) {
	v := binary.BigEndian.AppendUint32(nil, uint32(partitions))
	v = binary.BigEndian.AppendUint32(v, Format)
	v = append(v, make([]byte, 16)...)
	_, _ = rand.Read(v[8:]) // it never fails
	if err := j.keep(identityKey, v); err != nil {
		return Identity{}, fmt.Errorf("write whose journal this is: %w", err)
	}
	// Pebble begins a new store's log in its oldest form, in which damage in the midst of the log looks like its end. This begins another.
	if j.lasting {
		if err := j.db.Flush(); err != nil {
			return Identity{}, fmt.Errorf("write whose journal this is: %w", err)
		}
	}
	return Identity{Cluster: hex.EncodeToString(v[8:]), Partitions: partitions}, nil
}

// beginnings are the names that a store has before it holds anything; an opening that was cut short may leave them.
var beginnings = []string{"LOCK", "CURRENT", "MANIFEST-", "OPTIONS-", "marker.", "temporary."}

// checkWhole refuses a folder that has files but not the one that says what belongs to the store: Pebble would take it for a new one
// and begin anew beside them.
func checkWhole(dir string, fs vfs.FS) error {
	names, err := fs.List(dir)
	if err != nil || len(names) == 0 {
		return nil // Pebble makes it, or says why it cannot
	}
	if desc, err := pebble.Peek(dir, fs); err != nil || desc.Exists {
		return nil // the same
	}
	for _, name := range names {
		if !slices.ContainsFunc(beginnings, func(b string) bool { return strings.HasPrefix(name, b) }) {
			return fmt.Errorf("it has %s, but not the file that says what belongs to the journal", name)
		}
	}
	return nil
}
