package datadir

import (
	"archive/zip"
	"bytes"
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// older returns a data directory whose read model has the previous format. It has running and finished instances.
func older(t *testing.T) string {
	t.Helper()
	dir := unpack(t, "next.zip")
	if err := os.RemoveAll(filepath.Join(dir, formatFile)); err != nil {
		t.Fatal(err)
	}
	setReadModelFormat(t, dir, projection.Format-1)
	return dir
}

func setReadModelFormat(t *testing.T, dir string, format int) {
	t.Helper()
	db, err := sql.Open("sqlite", filepath.Join(dir, "read.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if _, err := db.Exec(fmt.Sprintf("PRAGMA user_version = %d", format)); err != nil {
		t.Fatal(err)
	}
}

func unpack(t *testing.T, name string) (dir string) {
	t.Helper()
	archive, err := zip.OpenReader("../../../test/upgrade/testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	dir = t.TempDir()
	if err := os.CopyFS(dir, archive); err != nil {
		t.Fatal(err)
	}
	return dir
}

func archived(t *testing.T, dir string) []byte {
	t.Helper()
	var out bytes.Buffer
	if err := backup.Write(&out, backup.About{Partitions: 1}, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// names lists what is in a folder, except for the lock.
func names(t *testing.T, dir string) string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	var found []string
	for _, e := range entries {
		if e.Name() != lockFile {
			found = append(found, e.Name())
		}
	}
	return strings.Join(found, " ")
}

func remove(t *testing.T, pattern string) {
	t.Helper()
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("%s: %v, %v", pattern, files, err)
	}
	for _, file := range files {
		if err := os.RemoveAll(file); err != nil {
			t.Fatal(err)
		}
	}
}

func change(t *testing.T, file string, at int64) {
	t.Helper()
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for i := at; i < min(at+64, int64(len(content))); i++ {
		content[i] ^= 0xff
	}
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestACheckTellsWhatIsThere(t *testing.T) {
	found, err := Check(t.Context(), older(t))
	if err != nil || found.Partitions != 1 || found.Running < 1 || found.Ended < 1 {
		t.Errorf("%+v, %v", found, err)
	}
}

func TestACheckTellsWhatIsWrong(t *testing.T) {
	for name, c := range map[string]struct {
		spoil func(dir string)
		want  string
	}{
		"no read model":        {func(dir string) { remove(t, filepath.Join(dir, "read.db*")) }, "no read model"},
		"a damaged read model": {func(dir string) { change(t, filepath.Join(dir, "read.db"), 3*4096) }, "read model is damaged"},
		"no journal":           {func(dir string) { remove(t, filepath.Join(dir, "journal")) }, "has lost its journal"},
		"a damaged journal": {func(dir string) {
			logs, _ := filepath.Glob(filepath.Join(dir, "journal", "*.log"))
			for _, file := range logs {
				change(t, file, 40)
			}
		}, "journal"},
		"no table of contents": {func(dir string) { remove(t, filepath.Join(dir, "journal", "MANIFEST-*")) }, "journal is damaged"},
		"another document":     {spoilDocument, "letter.txt"},
	} {
		dir := older(t)
		c.spoil(dir)
		if found, err := Check(t.Context(), dir); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: expected something with %q, got %v (%+v)", name, c.want, err, found)
		}
	}
}

func TestABackupBecomesADataFolder(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "new", "data")
	done, err := Restore(t.Context(), bytes.NewReader(archived(t, older(t))), dir)
	if err != nil || done.Running < 1 || !done.Backup.Sums {
		t.Fatalf("%+v, %v", done, err)
	}
	if got := names(t, dir); !strings.Contains(got, "journal") || !strings.Contains(got, "read.db") || strings.Contains(got, stagingFolder) {
		t.Errorf("the folder has %s", got)
	}
	lock, err := Take(dir)
	if err != nil {
		t.Fatal(err)
	}
	_ = lock.Close()
}

// TestABackupOfWhatWasSpoiled has a document that had changed on the disk before the backup: no reason to lose everything else too.
func TestABackupOfWhatWasSpoiled(t *testing.T) {
	dir := older(t)
	spoilDocument(dir)
	done, err := Restore(t.Context(), bytes.NewReader(archived(t, dir)), t.TempDir())
	if err != nil || len(done.Doubts) != 1 || !strings.Contains(done.Doubts[0].Error(), "letter.txt") {
		t.Errorf("%+v, %v", done, err)
	}
}

func spoilDocument(dir string) {
	_ = os.MkdirAll(filepath.Join(dir, "documents"), 0o700)
	_ = os.WriteFile(filepath.Join(dir, "documents", "1.json"), []byte(`{"id":"letter","fileName":"letter.txt","hash":"00"}`), 0o600)
	_ = os.WriteFile(filepath.Join(dir, "documents", "1"), []byte("Dear Ada"), 0o600)
}

func TestNothingIsRestoredByHalves(t *testing.T) {
	whole := archived(t, older(t))
	damaged := older(t)
	remove(t, filepath.Join(damaged, "journal", "MANIFEST-*"))
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	for name, c := range map[string]struct {
		ctx     context.Context
		archive []byte
		want    string
	}{
		"cut short":                 {t.Context(), whole[:len(whole)/2], "cut short"},
		"whole, but of broken data": {t.Context(), archived(t, damaged), "cannot be used"},
		"interrupted":               {cancelled, whole, "canceled"},
	} {
		missing, empty := filepath.Join(t.TempDir(), "data"), t.TempDir()
		for _, dir := range []string{missing, empty} {
			if _, err := Restore(c.ctx, bytes.NewReader(c.archive), dir); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%s: expected something with %q, got %v", name, c.want, err)
			}
		}
		if _, err := os.Stat(missing); err == nil {
			t.Errorf("%s: the folder that was not there is there, with %s", name, names(t, missing))
		}
		if got := names(t, empty); got != "" {
			t.Errorf("%s: left behind %s", name, got)
		}
	}
}

// TestARestoreThatWasKilled has moved the read model to its place, and not yet the journal.
func TestARestoreThatWasKilled(t *testing.T) {
	whole, dir := archived(t, older(t)), t.TempDir()
	if _, err := Restore(t.Context(), bytes.NewReader(whole), dir); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Join(dir, stagingFolder), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(filepath.Join(dir, "journal"), filepath.Join(dir, stagingFolder, "journal")); err != nil {
		t.Fatal(err)
	}
	if _, err := Take(dir); err == nil || !strings.Contains(err.Error(), "restore again") {
		t.Errorf("a server would open the folder: %v", err)
	}
	if _, err := Restore(t.Context(), bytes.NewReader(whole), dir); err != nil {
		t.Errorf("restoring again: %v", err)
	}
}

func TestABackupIsNeverPutOverSomething(t *testing.T) {
	whole, used, letters := archived(t, older(t)), older(t), t.TempDir()
	if err := os.WriteFile(filepath.Join(letters, "letter.txt"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	open := t.TempDir()
	lock, err := Take(open)
	if err != nil {
		t.Fatal(err)
	}
	defer lock.Close()
	for dir, want := range map[string]string{used: "not empty", letters: "letter.txt", open: "another process"} {
		before := names(t, dir)
		if _, err := Restore(t.Context(), bytes.NewReader(whole), dir); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("expected something with %q, got %v", want, err)
		}
		if after := names(t, dir); after != before {
			t.Errorf("the folder had %s, and has %s", before, after)
		}
	}
}

func upgraded(t *testing.T, dir string, keep bool) string {
	t.Helper()
	var said bytes.Buffer
	if err := Upgrade(dir, keep, slog.New(slog.NewTextHandler(&said, nil))); err != nil {
		t.Fatal(err)
	}
	return said.String()
}

func TestAFolderIsKeptBeforeItsFormChanges(t *testing.T) {
	dir := older(t)
	if said := upgraded(t, dir, true); !strings.Contains(said, keptFolder) {
		t.Errorf("nobody is told where the copy is: %q", said)
	}
	kept := filepath.Join(dir, keptFolder)
	for _, file := range []string{"journal", "read.db"} {
		remove(t, filepath.Join(dir, file))
	}
	if found, err := Check(t.Context(), kept); err != nil || found.Running < 1 {
		t.Errorf("the copy is no data folder: %+v, %v", found, err)
	}
	if j := formOf(t, kept); j != projection.Format-1 {
		t.Errorf("the copy has format %d, want the previous format", j)
	}
}

func formOf(t *testing.T, dir string) int {
	t.Helper()
	return partsOf(dir).ReadModel
}

// An interrupted upgrade must not replace the copy with data that already has the new format.
func TestAnUpgradeThatWasCutShort(t *testing.T) {
	dir := older(t)
	if err := note(dir, forms{journal.Format, projection.Format - 1, "0.9"}); err != nil {
		t.Fatal(err)
	}
	upgraded(t, dir, true)
	setReadModelFormat(t, dir, projection.Format)
	if said := upgraded(t, dir, true); !strings.Contains(said, keptFolder) {
		t.Errorf("nobody is told that the upgrade goes on: %q", said)
	}
	if form := formOf(t, filepath.Join(dir, keptFolder)); form != projection.Format-1 {
		t.Errorf("the copy has format %d, want the previous format", form)
	}
}

func TestAFolderOfThePresentFormIsNotCopied(t *testing.T) {
	dir := older(t)
	if err := Settled(dir, "1.2"); err != nil {
		t.Fatal(err)
	}
	if said := upgraded(t, dir, true); said != "" || strings.Contains(names(t, dir), keptFolder) {
		t.Errorf("said %q, and the folder has %s", said, names(t, dir))
	}
	if said := upgraded(t, older(t), false); said != "" {
		t.Errorf("a copy was made that nobody wanted: %q", said)
	}
}

func TestAFolderOfANewerProgramIsLeftAlone(t *testing.T) {
	dir := older(t)
	if err := os.WriteFile(filepath.Join(dir, formatFile), []byte(`{"journal":1000,"readModel":4,"version":"9.1"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	err := Upgrade(dir, true, slog.New(slog.DiscardHandler))
	if err == nil || !strings.Contains(err.Error(), "9.1") || !strings.Contains(err.Error(), keptFolder) {
		t.Errorf("expected the version that wrote it and where the copy is, got %v", err)
	}
}

func TestUnsupportedFormatIsRefused(t *testing.T) {
	dir := unpack(t, "unsupported/format-5.zip")
	_, checkErr := Check(t.Context(), dir)
	_, restoreErr := Restore(t.Context(), bytes.NewReader(archived(t, dir)), t.TempDir())
	j, err := journal.Open(journal.Options{Dir: filepath.Join(dir, "journal"), Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	_, openErr := j.Identify(1)
	for action, err := range map[string]error{"check": checkErr, "restore": restoreErr, "open": openErr} {
		if err == nil || !strings.Contains(err.Error(), "storage format 5") {
			t.Errorf("%s: got %v, want an error that names format 5", action, err)
		}
	}
}
