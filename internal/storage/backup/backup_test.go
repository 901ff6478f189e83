package backup

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

var (
	taken = time.Date(2026, 5, 6, 7, 8, 9, 900_000_000, time.UTC)
	data  = fstest.MapFS{
		"journal/000004.log": {Data: bytes.Repeat([]byte("log"), 700), ModTime: taken},
		"journal/000005.sst": {Data: []byte("table"), ModTime: taken},
		"documents/1":        {Data: make([]byte, 3000), ModTime: taken},
		"read.db":            {Data: []byte("history"), ModTime: taken},
	}
)

func sampleBackup(t *testing.T) []byte {
	t.Helper()
	var out bytes.Buffer
	if err := Write(&out, Manifest{TakenAt: taken, Version: "1.2", Partitions: 3}, data); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// tarArchive builds a plain tar archive without a manifest or checksums.
func tarArchive(t *testing.T, entries ...tar.Header) []byte {
	t.Helper()
	var out bytes.Buffer
	archive := tar.NewWriter(&out)
	for _, h := range entries {
		h.Mode = 0o600
		if h.Typeflag == 0 {
			h.Typeflag, h.Size = tar.TypeReg, 4
		}
		err := archive.WriteHeader(&h)
		if h.Size > 0 {
			_, failed := archive.Write([]byte("text"))
			err = errors.Join(err, failed)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func TestWriteAndUnpack(t *testing.T) {
	var compressed bytes.Buffer
	pack := gzip.NewWriter(&compressed)
	if _, err := pack.Write(sampleBackup(t)); err != nil || pack.Close() != nil {
		t.Fatal(err)
	}
	for name, archive := range map[string][]byte{"plain": sampleBackup(t), "compressed": compressed.Bytes()} {
		dir := t.TempDir()
		found, err := Unpack(bytes.NewReader(archive), dir)
		if err != nil {
			t.Fatal(name, err)
		}
		if !found.TakenAt.Equal(taken) || found.Version != "1.2" || found.Partitions != 3 || found.Files != 4 ||
			found.Bytes != 2100+5+3000+7 || !found.Verified {
			t.Errorf("%s: found %+v", name, found)
		}
		for name, file := range data {
			if content, err := os.ReadFile(filepath.Join(dir, name)); err != nil || !bytes.Equal(content, file.Data) {
				t.Errorf("%s: %d bytes, %v", name, len(content), err)
			}
			if info, err := os.Stat(filepath.Join(dir, name)); err != nil || info.Mode().Perm() != 0o600 {
				t.Errorf("wrong permissions on %s: %v", name, info.Mode())
			}
		}
	}
}

// The archive is truncated at every 100th byte, both between and inside files.
func TestTruncationIsDetected(t *testing.T) {
	whole := sampleBackup(t)
	end := bytes.LastIndex(whole, []byte("read.db\n")) + len("read.db\n") // end of the checksum file
	for length := end - 1; length >= 0; length -= 100 {
		if _, err := Check(bytes.NewReader(whole[:length])); !errors.Is(err, ErrInvalid) {
			t.Errorf("%d of %d bytes: %v", length, len(whole), err)
		}
	}
}

func TestCorruptionIsDetected(t *testing.T) {
	whole := sampleBackup(t)
	for name, file := range data {
		at := bytes.Index(whole, file.Data[:min(len(file.Data), 500)])
		changed := bytes.Clone(whole)
		changed[at+3] ^= 1
		if _, err := Check(bytes.NewReader(changed)); !errors.Is(err, ErrInvalid) {
			t.Errorf("a changed %s: %v", name, err)
		}
	}
}

func TestInvalidArchives(t *testing.T) {
	journal, history := tar.Header{Name: "journal/1.log"}, tar.Header{Name: "read.db"}
	outside := filepath.Join(t.TempDir(), "outside")
	for name, c := range map[string]struct {
		archive []byte
		want    string
	}{
		"a text": {[]byte("This is not a backup. " + strings.Repeat("Dear Ada, ", 100)),
			"invalid tar header"},
		"nothing":         {nil, "truncated"},
		"unrelated files": {tarArchive(t, tar.Header{Name: "notes.txt"}), "journal"},
		"extra parent directory": {tarArchive(t, tar.Header{Name: "data/journal/1.log"}, tar.Header{Name: "data/read.db"}),
			"journal"},
		"relative path escape": {tarArchive(t, journal, history, tar.Header{Name: "../evil"}), "outside"},
		"absolute path":        {tarArchive(t, journal, history, tar.Header{Name: outside}), "outside"},
		"a link": {tarArchive(t, journal, history, tar.Header{
			Name:     "documents",
			Typeflag: tar.TypeSymlink,
			Linkname: "/etc",
		}), "neither"},
		"duplicate file": {tarArchive(t, journal, history, history), "twice"},
	} {
		dir := t.TempDir()
		if _, err := Unpack(bytes.NewReader(c.archive), dir); !errors.Is(err, ErrInvalid) ||
			!strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: want an error containing %q, got %v", name, c.want, err)
		}
	}
	if _, err := os.Stat(outside); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a file was written outside the directory: %v", err)
	}
}

// An operator can archive a stopped server's data directory with plain tar.
func TestPlainTarArchive(t *testing.T) {
	earlier := tarArchive(t, tar.Header{Name: "journal/", Typeflag: tar.TypeDir}, tar.Header{Name: "./journal/1.log"},
		tar.Header{Name: "./read.db"})
	dir := t.TempDir()
	found, err := Unpack(bytes.NewReader(earlier), dir)
	if err != nil || found.Verified || found.Files != 2 {
		t.Errorf("%+v, %v", found, err)
	}
	if _, err := os.Stat(filepath.Join(dir, ManifestFile)); err != nil {
		t.Errorf("the restore marker is missing: %v", err)
	}
	if _, err := Check(bytes.NewReader(earlier[:len(earlier)-1024])); !errors.Is(err, ErrInvalid) {
		t.Errorf("without its end: %v", err)
	}
}

func TestFileTimesAreNotInFuture(t *testing.T) {
	for archive := tar.NewReader(bytes.NewReader(sampleBackup(t))); ; {
		h, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		if err != nil {
			t.Fatal(err)
		}
		if h.ModTime.After(taken) {
			t.Errorf("%s has time %v, after the backup time %v", h.Name, h.ModTime, taken)
		}
	}
}
