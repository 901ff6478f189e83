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

// previousFormatDir returns a data directory whose read model has the previous format. It has running and finished
// instances.
func previousFormatDir(t *testing.T) string {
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

func archiveDir(t *testing.T, dir string) []byte {
	t.Helper()
	var out bytes.Buffer
	if err := backup.Write(&out, backup.Manifest{Partitions: 1}, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// listDir returns the entries of dir, except the lock file, separated by spaces.
func listDir(t *testing.T, dir string) string {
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

func corruptFile(t *testing.T, file string, at int64) {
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

func TestCheckCountsInstances(t *testing.T) {
	found, err := Check(t.Context(), previousFormatDir(t))
	if err != nil || found.Partitions != 1 || found.Running < 1 || found.Ended < 1 {
		t.Errorf("%+v, %v", found, err)
	}
}

func TestCheckReportsProblems(t *testing.T) {
	for name, c := range map[string]struct {
		spoil func(dir string)
		want  string
	}{
		"no read model": {func(dir string) { remove(t, filepath.Join(dir, "read.db*")) }, "no read model"},
		"a damaged read model": {func(dir string) { corruptFile(t, filepath.Join(dir, "read.db"), 3*4096) },
			"read model is damaged"},
		"no journal": {func(dir string) { remove(t, filepath.Join(dir, "journal")) }, "its journal is missing"},
		"a damaged journal": {func(dir string) {
			logs, _ := filepath.Glob(filepath.Join(dir, "journal", "*.log"))
			for _, file := range logs {
				corruptFile(t, file, 40)
			}
		}, "journal"},
		"no manifest": {func(dir string) { remove(t, filepath.Join(dir, "journal", "MANIFEST-*")) },
			"journal is corrupt"},
		"corrupt document": {addCorruptDocument, "invoice.txt"},
	} {
		dir := previousFormatDir(t)
		c.spoil(dir)
		if found, err := Check(t.Context(), dir); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: want an error containing %q, got %v (%+v)", name, c.want, err, found)
		}
	}
}

func TestRestore(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "new", "data")
	done, err := Restore(t.Context(), bytes.NewReader(archiveDir(t, previousFormatDir(t))), dir)
	if err != nil || done.Running < 1 || !done.Backup.Verified {
		t.Fatalf("%+v, %v", done, err)
	}
	if got := listDir(t, dir); !strings.Contains(got, "journal") || !strings.Contains(got, "read.db") ||
		strings.Contains(got, stagingDir) {
		t.Errorf("the directory has %s", got)
	}
	lock, err := Lock(dir)
	if err != nil {
		t.Fatal(err)
	}
	_ = lock.Close()
}

// A document that was already corrupt when the backup was taken must not prevent the restore.
func TestRestoreWarnsOfCorruptDocument(t *testing.T) {
	dir := previousFormatDir(t)
	addCorruptDocument(dir)
	done, err := Restore(t.Context(), bytes.NewReader(archiveDir(t, dir)), t.TempDir())
	if err != nil || len(done.Warnings) != 1 || !strings.Contains(done.Warnings[0].Error(), "invoice.txt") {
		t.Errorf("%+v, %v", done, err)
	}
}

func addCorruptDocument(dir string) {
	_ = os.MkdirAll(filepath.Join(dir, "documents"), 0o700)
	_ = os.WriteFile(filepath.Join(dir, "documents", "1.json"),
		[]byte(`{"id":"invoice","fileName":"invoice.txt","hash":"00"}`), 0o600)
	_ = os.WriteFile(filepath.Join(dir, "documents", "1"), []byte("Dear Ada"), 0o600)
}

func TestFailedRestoreLeavesNothing(t *testing.T) {
	whole := archiveDir(t, previousFormatDir(t))
	damaged := previousFormatDir(t)
	remove(t, filepath.Join(damaged, "journal", "MANIFEST-*"))
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	for name, c := range map[string]struct {
		ctx     context.Context
		archive []byte
		want    string
	}{
		"truncated":                     {t.Context(), whole[:len(whole)/2], "truncated"},
		"valid archive of corrupt data": {t.Context(), archiveDir(t, damaged), "cannot be used"},
		"interrupted":                   {cancelled, whole, "canceled"},
	} {
		missing, empty := filepath.Join(t.TempDir(), "data"), t.TempDir()
		for _, dir := range []string{missing, empty} {
			if _, err := Restore(c.ctx, bytes.NewReader(c.archive), dir); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%s: want an error containing %q, got %v", name, c.want, err)
			}
		}
		if _, err := os.Stat(missing); err == nil {
			t.Errorf("%s: the directory was left behind with %s", name, listDir(t, missing))
		}
		if got := listDir(t, empty); got != "" {
			t.Errorf("%s: left behind %s", name, got)
		}
	}
}

// The simulated crash happens after the read model is moved into place and before the journal is.
func TestRestoreAfterCrash(t *testing.T) {
	whole, dir := archiveDir(t, previousFormatDir(t)), t.TempDir()
	if _, err := Restore(t.Context(), bytes.NewReader(whole), dir); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Join(dir, stagingDir), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(filepath.Join(dir, "journal"), filepath.Join(dir, stagingDir, "journal")); err != nil {
		t.Fatal(err)
	}
	if _, err := Lock(dir); err == nil || !strings.Contains(err.Error(), "restore again") {
		t.Errorf("a server would open the directory: %v", err)
	}
	if _, err := Restore(t.Context(), bytes.NewReader(whole), dir); err != nil {
		t.Errorf("restoring again: %v", err)
	}
}

func TestRestoreNeverOverwrites(t *testing.T) {
	whole, used, invoices := archiveDir(t, previousFormatDir(t)), previousFormatDir(t), t.TempDir()
	if err := os.WriteFile(filepath.Join(invoices, "invoice.txt"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	open := t.TempDir()
	lock, err := Lock(open)
	if err != nil {
		t.Fatal(err)
	}
	defer lock.Close()
	for dir, want := range map[string]string{used: "not empty", invoices: "invoice.txt", open: "another process"} {
		before := listDir(t, dir)
		if _, err := Restore(t.Context(), bytes.NewReader(whole), dir); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want an error containing %q, got %v", want, err)
		}
		if after := listDir(t, dir); after != before {
			t.Errorf("the directory had %s, and has %s", before, after)
		}
	}
}

func runUpgrade(t *testing.T, dir string, keep bool) string {
	t.Helper()
	var logged bytes.Buffer
	if err := Upgrade(dir, keep, slog.New(slog.NewTextHandler(&logged, nil))); err != nil {
		t.Fatal(err)
	}
	return logged.String()
}

func TestUpgradeSavesRollbackCopy(t *testing.T) {
	dir := previousFormatDir(t)
	if logged := runUpgrade(t, dir, true); !strings.Contains(logged, rollbackDir) {
		t.Errorf("the log does not name the copy: %q", logged)
	}
	kept := filepath.Join(dir, rollbackDir)
	for _, file := range []string{"journal", "read.db"} {
		remove(t, filepath.Join(dir, file))
	}
	if found, err := Check(t.Context(), kept); err != nil || found.Running < 1 {
		t.Errorf("the copy is not a valid data directory: %+v, %v", found, err)
	}
	if j := readModelFormat(t, kept); j != projection.Format-1 {
		t.Errorf("the copy has format %d, want the previous format", j)
	}
}

func readModelFormat(t *testing.T, dir string) int {
	t.Helper()
	return detectFormats(dir).ReadModel
}

// An interrupted upgrade must not replace the copy with data that already has the new format.
func TestInterruptedUpgrade(t *testing.T) {
	dir := previousFormatDir(t)
	if err := writeFormats(dir, formats{journal.Format, projection.Format - 1, "0.9"}); err != nil {
		t.Fatal(err)
	}
	runUpgrade(t, dir, true)
	setReadModelFormat(t, dir, projection.Format)
	if logged := runUpgrade(t, dir, true); !strings.Contains(logged, rollbackDir) {
		t.Errorf("the log does not mention the resumed upgrade: %q", logged)
	}
	if format := readModelFormat(t, filepath.Join(dir, rollbackDir)); format != projection.Format-1 {
		t.Errorf("the copy has format %d, want the previous format", format)
	}
}

func TestCurrentFormatIsNotCopied(t *testing.T) {
	dir := previousFormatDir(t)
	if err := RecordFormats(dir, "1.2"); err != nil {
		t.Fatal(err)
	}
	if logged := runUpgrade(t, dir, true); logged != "" || strings.Contains(listDir(t, dir), rollbackDir) {
		t.Errorf("logged %q, and the directory has %s", logged, listDir(t, dir))
	}
	if logged := runUpgrade(t, previousFormatDir(t), false); logged != "" {
		t.Errorf("a copy was made although it is disabled: %q", logged)
	}
}

func TestNewerFormatIsRejected(t *testing.T) {
	dir := previousFormatDir(t)
	if err := os.WriteFile(filepath.Join(dir, formatFile), []byte(`{"journal":1000,"readModel":4,"version":"9.1"}`),
		0o600); err != nil {
		t.Fatal(err)
	}
	err := Upgrade(dir, true, slog.New(slog.DiscardHandler))
	if err == nil || !strings.Contains(err.Error(), "9.1") || !strings.Contains(err.Error(), rollbackDir) {
		t.Errorf("expected the version that wrote it and where the copy is, got %v", err)
	}
}

func TestUnsupportedFormatIsRefused(t *testing.T) {
	dir := unpack(t, "unsupported/format-5.zip")
	_, checkErr := Check(t.Context(), dir)
	_, restoreErr := Restore(t.Context(), bytes.NewReader(archiveDir(t, dir)), t.TempDir())
	j, err := journal.Open(journal.Options{Dir: filepath.Join(dir, "journal"), Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	_, openErr := j.EnsureIdentity(1)
	for action, err := range map[string]error{"check": checkErr, "restore": restoreErr, "open": openErr} {
		if err == nil || !strings.Contains(err.Error(), "storage format 5") {
			t.Errorf("%s: got %v, want an error that names format 5", action, err)
		}
	}
}
