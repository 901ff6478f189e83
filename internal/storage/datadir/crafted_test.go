package datadir

import (
	"archive/tar"
	"bytes"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// craftedDir returns a data directory whose read model was changed by a statement.
func craftedDir(t *testing.T, statement string) string {
	t.Helper()
	dir := previousFormatDir(t)
	db, err := sql.Open("sqlite", filepath.Join(dir, "read.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if _, err := db.Exec(statement); err != nil {
		t.Fatal(err)
	}
	return dir
}

func writeFiles(t *testing.T, dir, content string, names ...string) {
	t.Helper()
	for _, name := range names {
		file := filepath.Join(dir, name)
		err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(content), 0o600))
		if err != nil {
			t.Fatal(err)
		}
	}
}

func TestIndexNameInABackupIsNotExecuted(t *testing.T) {
	target := filepath.Join(t.TempDir(), "written")
	attack := fmt.Sprintf("COMMIT; ATTACH '%s' AS p; CREATE TABLE p.t (x); BEGIN", target)
	source := craftedDir(t, `CREATE INDEX "IF EXISTS a; `+attack+`" ON text (value); CREATE INDEX "a""b" ON text (value)`)
	dir := t.TempDir()
	if _, err := Restore(t.Context(), bytes.NewReader(archiveDir(t, source)), dir); err != nil {
		t.Fatal(err)
	}
	if store, err := projection.Open(projection.Options{Dir: dir}); err != nil {
		t.Errorf("%.200s", err)
	} else {
		store.Close()
	}
	if _, err := os.Stat(target); err == nil {
		t.Error("opening the read model wrote a file outside the data directory")
	}
}

func TestReadModelThatTheServerCannotUseIsNotRestored(t *testing.T) {
	for want, statement := range map[string]string{
		`the trigger "t"`: "CREATE TRIGGER t AFTER INSERT ON process_instance BEGIN DELETE FROM label; END",
		`the view "v"`:    "CREATE VIEW v AS SELECT 1",
		"newer":           fmt.Sprintf("PRAGMA user_version = %d", projection.Format+1),
	} {
		source := craftedDir(t, statement)
		_, err := Restore(t.Context(), bytes.NewReader(archiveDir(t, source)), t.TempDir())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("restore: got %v, want %s", err, want)
		}
		// An operator can also unpack a backup with tar.
		if _, err := projection.Open(projection.Options{Dir: source}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("open: got %v, want %s", err, want)
		}
	}
}

func TestRestoreTakesOnlyTheStores(t *testing.T) {
	source, dir, own := previousFormatDir(t), t.TempDir(), []string{".profile", ".ssh/authorized_keys"}
	writeFiles(t, source, "foreign", append(own, "setup-key", formatFile, "before-upgrade/read.db")...)
	writeFiles(t, source, `{"pending":"delete"}`, controlFile)
	writeFiles(t, dir, "own", own...)
	if _, err := Restore(t.Context(), bytes.NewReader(archiveDir(t, source)), dir); err != nil {
		t.Error(err)
	}
	for _, name := range own {
		if content, err := os.ReadFile(filepath.Join(dir, name)); string(content) != "own" {
			t.Errorf("%s contains %q, %v", name, content, err)
		}
	}
	for _, name := range []string{"setup-key", formatFile, rollbackDir, controlFile} {
		if _, err := os.Stat(filepath.Join(dir, name)); err == nil {
			t.Errorf("%s was restored", name)
		}
	}
}

// A compressed archive can announce and deliver far more than its own size.
func TestRestoreDoesNotFillTheDisk(t *testing.T) {
	var archive bytes.Buffer
	if err := tar.NewWriter(&archive).WriteHeader(&tar.Header{Name: "read.db", Size: 1 << 60}); err != nil {
		t.Fatal(err)
	}
	_, err := Restore(t.Context(), &archive, t.TempDir())
	if err == nil || !strings.Contains(err.Error(), "free some space") {
		t.Errorf("got %v", err)
	}
}

func TestImpossibleNumberOfPartitionsIsNotRestored(t *testing.T) {
	for _, partitions := range []int32{-1, 0, 1025} {
		source := t.TempDir()
		j, err := journal.Open(journal.Options{Dir: filepath.Join(source, "journal")})
		if err != nil {
			t.Fatal(err)
		}
		id, err := j.EnsureIdentity(partitions)
		if err := errors.Join(err, j.Close()); err != nil {
			t.Fatal(err)
		}
		store, err := projection.Open(projection.Options{Dir: source, Cluster: id.Cluster})
		if err != nil || store.Close() != nil {
			t.Fatal(err)
		}
		_, err = Restore(t.Context(), bytes.NewReader(archiveDir(t, source)), t.TempDir())
		if err == nil || !strings.Contains(err.Error(), "expected 1 to 1024 partitions") {
			t.Errorf("%d partitions: got %v", partitions, err)
		}
	}
}
