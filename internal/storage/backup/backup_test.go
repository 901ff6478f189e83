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

func written(t *testing.T) []byte {
	t.Helper()
	var out bytes.Buffer
	if err := Write(&out, About{TakenAt: taken, Version: "1.2", Partitions: 3}, data); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// packed makes an archive as somebody else might.
func packed(t *testing.T, entries ...tar.Header) []byte {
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

func TestABackupIsUnpackedAsItWas(t *testing.T) {
	var compressed bytes.Buffer
	pack := gzip.NewWriter(&compressed)
	if _, err := pack.Write(written(t)); err != nil || pack.Close() != nil {
		t.Fatal(err)
	}
	for name, archive := range map[string][]byte{"plain": written(t), "compressed": compressed.Bytes()} {
		dir := t.TempDir()
		found, err := Unpack(bytes.NewReader(archive), dir)
		if err != nil {
			t.Fatal(name, err)
		}
		if !found.TakenAt.Equal(taken) || found.Version != "1.2" || found.Partitions != 3 || found.Files != 4 || found.Bytes != 2100+5+3000+7 || !found.Sums {
			t.Errorf("%s: found %+v", name, found)
		}
		for name, file := range data {
			if content, err := os.ReadFile(filepath.Join(dir, name)); err != nil || !bytes.Equal(content, file.Data) {
				t.Errorf("%s: %d bytes, %v", name, len(content), err)
			}
			if info, err := os.Stat(filepath.Join(dir, name)); err != nil || info.Mode().Perm() != 0o600 {
				t.Errorf("others may read %s: %v", name, info.Mode())
			}
		}
	}
}

// TestABackupThatWasCutShort cuts one after every 100 bytes. Nothing may pass, neither between two files nor within the last.
func TestABackupThatWasCutShort(t *testing.T) {
	whole := written(t)
	end := bytes.LastIndex(whole, []byte("read.db\n")) + len("read.db\n") // of the checksums
	for length := end - 1; length >= 0; length -= 100 {
		if _, err := Check(bytes.NewReader(whole[:length])); !errors.Is(err, ErrUnusable) {
			t.Errorf("%d of %d bytes: %v", length, len(whole), err)
		}
	}
}

func TestAnyChangeIsFound(t *testing.T) {
	whole := written(t)
	for name, file := range data {
		at := bytes.Index(whole, file.Data[:min(len(file.Data), 500)])
		changed := bytes.Clone(whole)
		changed[at+3] ^= 1
		if _, err := Check(bytes.NewReader(changed)); !errors.Is(err, ErrUnusable) {
			t.Errorf("a changed %s: %v", name, err)
		}
	}
}

func TestArchivesThatAreNoBackups(t *testing.T) {
	journal, history := tar.Header{Name: "journal/1.log"}, tar.Header{Name: "read.db"}
	outside := filepath.Join(t.TempDir(), "outside")
	for name, c := range map[string]struct {
		archive []byte
		want    string
	}{
		"a text":                {[]byte("This is a letter and no backup. " + strings.Repeat("Dear Ada, ", 100)), "no tar archive"},
		"nothing":               {nil, "cut short"},
		"somebody else's files": {packed(t, tar.Header{Name: "letter.txt"}), "journal"},
		"the folder itself":     {packed(t, tar.Header{Name: "data/journal/1.log"}, tar.Header{Name: "data/read.db"}), "journal"},
		"a file above":          {packed(t, journal, history, tar.Header{Name: "../evil"}), "outside"},
		"a file anywhere":       {packed(t, journal, history, tar.Header{Name: outside}), "outside"},
		"a link":                {packed(t, journal, history, tar.Header{Name: "documents", Typeflag: tar.TypeSymlink, Linkname: "/etc"}), "neither"},
		"a file that is twice":  {packed(t, journal, history, history), "twice"},
	} {
		dir := t.TempDir()
		if _, err := Unpack(bytes.NewReader(c.archive), dir); !errors.Is(err, ErrUnusable) || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: expected a sentence with %q, got %v", name, c.want, err)
		}
	}
	if _, err := os.Stat(outside); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a file was written outside of the folder: %v", err)
	}
}

// TestABackupOfAnEarlierVersion has an empty first file and no checksums; one made by hand of a server that was stopped has neither.
func TestABackupOfAnEarlierVersion(t *testing.T) {
	earlier := packed(t, tar.Header{Name: "journal/", Typeflag: tar.TypeDir}, tar.Header{Name: "./journal/1.log"}, tar.Header{Name: "./read.db"})
	dir := t.TempDir()
	found, err := Unpack(bytes.NewReader(earlier), dir)
	if err != nil || found.Sums || found.Files != 2 {
		t.Errorf("%+v, %v", found, err)
	}
	if _, err := os.Stat(filepath.Join(dir, AboutFile)); err != nil {
		t.Errorf("nothing tells the next start that this is a copy: %v", err)
	}
	if _, err := Check(bytes.NewReader(earlier[:len(earlier)-1024])); !errors.Is(err, ErrUnusable) {
		t.Errorf("without its end: %v", err)
	}
}

func TestTheTimesInABackupAreNotAhead(t *testing.T) {
	for archive := tar.NewReader(bytes.NewReader(written(t))); ; {
		h, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		if err != nil {
			t.Fatal(err)
		}
		if h.ModTime.After(taken) {
			t.Errorf("%s is of %v, and was written at %v", h.Name, h.ModTime, taken)
		}
	}
}
