package journal

import (
	"bytes"
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2"

	"github.com/tutti-io/tutti/internal/engine/state"
)

func TestIdentityIsPersistent(t *testing.T) {
	dir := t.TempDir()
	j := open(t, dir)
	made, err := j.EnsureIdentity(3)
	if err != nil || made.Partitions != 3 || len(made.Cluster) != 32 {
		t.Fatalf("a new store is %+v, %v", made, err)
	}
	if err := j.Close(); err != nil {
		t.Fatal(err)
	}
	j = open(t, dir)
	defer j.Close()
	if again, err := j.EnsureIdentity(5); err != nil || again != made {
		t.Errorf("reopened it is %+v, %v; it was made as %+v", again, err, made)
	}
}

func TestOtherFormatsAreRefused(t *testing.T) {
	j := open(t, "")
	defer j.Close()
	if _, err := j.EnsureIdentity(1); err != nil {
		t.Fatal(err)
	}
	newer := make([]byte, 24)
	binary.BigEndian.PutUint32(newer[4:], Format+1)
	for want, identity := range map[string][]byte{"newer version": newer, "before the first release": newer[:4]} {
		if err := j.db.Set(identityKey, identity, pebble.Sync); err != nil {
			t.Fatal(err)
		}
		if _, err := j.EnsureIdentity(1); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want an error containing %q, got %v", want, err)
		}
	}
}

// A copy of the open store simulates a crash. An acknowledged write in the copy is then corrupted.
func TestCorruptWALIsDetected(t *testing.T) {
	dir, killed := t.TempDir(), t.TempDir()
	j := open(t, dir)
	if _, err := j.EnsureIdentity(1); err != nil {
		t.Fatal(err)
	}
	value := bytes.Repeat([]byte("text"), 1000)
	for p := int64(1); p <= 40; p++ {
		commit(t, j, 1, p, func(tx *state.Tx) { tx.PutVariable(p, "x", &state.Variable{Key: p, Value: value}) })
	}
	if err := os.CopyFS(killed, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	if err := j.Close(); err != nil {
		t.Fatal(err)
	}
	logs, err := filepath.Glob(filepath.Join(killed, "*.log"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range logs {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if at := bytes.LastIndex(content[:len(content)/2], value[:100]); at > 0 {
			content[at] ^= 0x5a
		}
		if err := os.WriteFile(file, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if j, err := Open(Options{Dir: killed}); !errors.Is(err, ErrCorrupt) {
		if err == nil {
			_ = j.Close()
		}
		t.Errorf("want ErrCorrupt, got %v", err)
	}
}

func TestTruncatedTableIsDetected(t *testing.T) {
	dir := t.TempDir()
	j := open(t, dir)
	commit(t, j, 1, 1, func(tx *state.Tx) { tx.PutVariable(1, "x", &state.Variable{Key: 1, Value: []byte("text")}) })
	if err := j.db.Flush(); err != nil {
		t.Fatal(err)
	}
	if err := j.Close(); err != nil {
		t.Fatal(err)
	}
	tables, err := filepath.Glob(filepath.Join(dir, "*.sst"))
	if err != nil || len(tables) == 0 {
		t.Fatal("no table file to truncate", err)
	}
	if err := os.Truncate(tables[0], 100); err != nil {
		t.Fatal(err)
	}
	if j, err := Open(Options{Dir: dir}); !errors.Is(err, ErrCorrupt) || !strings.Contains(err.Error(), "restore") {
		if err == nil {
			_ = j.Close()
		}
		t.Errorf("want ErrCorrupt with advice to restore, got %v", err)
	}
}

func TestOlderFormatIsUpgraded(t *testing.T) {
	dir := t.TempDir()
	j := open(t, dir)
	if _, err := j.EnsureIdentity(1); err != nil {
		t.Fatal(err)
	}
	v, err := j.get(identityKey)
	if err != nil {
		t.Fatal(err)
	}
	binary.BigEndian.PutUint32(v[4:], oldestFormat)
	if err := j.db.Set(identityKey, v, pebble.Sync); err != nil {
		t.Fatal(err)
	}
	before, err := j.EnsureIdentity(1)
	if err != nil {
		t.Fatal(err)
	}
	if v, err = j.get(identityKey); err != nil || binary.BigEndian.Uint32(v[4:]) != Format {
		t.Errorf("the store says %v, %v, but this program writes format %d", v, err, Format)
	}
	if after, err := j.EnsureIdentity(1); err != nil || after != before {
		t.Errorf("the store was %v, and is %v, %v", before, after, err)
	}
	if err := j.Close(); err != nil {
		t.Fatal(err)
	}
}

// An operator who restored a backup because of a false corruption report would lose data.
func TestNewerStoreIsNotReportedAsCorrupt(t *testing.T) {
	dir := t.TempDir()
	if err := open(t, dir).Close(); err != nil {
		t.Fatal(err)
	}
	markers, err := filepath.Glob(filepath.Join(dir, "marker.format-version.*"))
	if err != nil || len(markers) == 0 {
		t.Fatal("the store has no version", err)
	}
	last := markers[len(markers)-1]
	if err := os.Rename(last, last[:strings.LastIndexByte(last, '.')]+".099"); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(Options{Dir: dir}); err == nil || errors.Is(err, ErrCorrupt) ||
		!strings.Contains(err.Error(), "newer version") {
		t.Errorf("want an error about a newer version, got %v", err)
	}
}
