package datadir

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/disk"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

const (
	formatFile = "format"
	keptFolder = "before-upgrade"
)

// forms are the forms that the parts of a folder have. Each rises when an older program would misread the part.
type forms struct {
	Journal   int    `json:"journal"`
	ReadModel int    `json:"readModel"`
	Version   string `json:"version,omitzero"` // of the program that wrote it last
}

// Upgrade prepares a folder for being opened. One in which something has an older form than this program writes is kept as it is in the folder
// before-upgrade, from which the older program can go on; keep says that it is wanted. One that a newer program has changed is refused.
// The folder is this process's. Settled notes the forms once it was opened.
func Upgrade(dir string, keep bool, log *slog.Logger) error {
	_ = os.Remove(filepath.Join(dir, stagingFolder)) // empty, of a restore that was killed at its very end
	found, now := formsOf(dir), present("")
	switch {
	case found == forms{}:
		return nil // a new one
	case found.Journal > now.Journal || found.ReadModel > now.ReadModel:
		return fmt.Errorf("the data folder %s was written by a newer program (%s) in a form that this one does not know: start that one, or go on from %s, "+
			"where an upgrade leaves the data as it was before", dir, orUnknown(found.Version), filepath.Join(dir, keptFolder))
	case found.Journal == now.Journal && found.ReadModel == now.ReadModel, !keep:
		return nil
	}
	kept := filepath.Join(dir, keptFolder)
	switch parts := partsOf(dir); {
	case parts == forms{}:
		return nil // opening it for good says what is wrong with it
	case parts.Journal != found.Journal, parts.ReadModel != 0 && parts.ReadModel != found.ReadModel:
		log.Warn("An upgrade of the data folder was cut short, and goes on. What was kept before it stays.", "copy", kept)
		return nil
	}
	copied, err := keepAsItIs(dir, log)
	if err == nil {
		err = note(dir, found) // by which the next start knows one that was cut short
	}
	if err != nil {
		return fmt.Errorf("the data folder %s has the form of an older version, and a copy of it cannot be kept before it is changed: %w; "+
			"make room, or make a backup with the older program and start with --backup-before-upgrade=false", dir, err)
	}
	log.Warn("The data folder has the form of an older version, which changes now. It was kept as it is: to go back, stop this program and start the older one on the copy. "+
		"Remove the copy when nobody wants to go back.", "copy", kept, "copiedBytes", copied, "olderVersion", orUnknown(found.Version))
	return nil
}

func orUnknown(version string) string {
	if version == "" {
		return "version unknown"
	}
	return version
}

func present(version string) forms { return forms{journal.Format, projection.Format, version} }

// Settled notes that everything in a folder has the present forms.
func Settled(dir, version string) error { return note(dir, present(version)) }

func note(dir string, f forms) error {
	text, err := json.Marshal(f)
	if err != nil {
		return err
	}
	file := filepath.Join(dir, formatFile)
	if before, err := os.ReadFile(file); err == nil && string(before) == string(text)+"\n" {
		return nil
	}
	if err := os.WriteFile(file+".new", append(text, '\n'), 0o600); err != nil {
		return fmt.Errorf("the data folder cannot be written: %w", err)
	}
	return os.Rename(file+".new", file)
}

// formsOf reads the note of the last opening. A folder without one is from a version that left none, or a backup: its parts are asked, which takes a moment.
func formsOf(dir string) (found forms) {
	if _, err := os.Stat(filepath.Join(dir, "journal")); errors.Is(err, fs.ErrNotExist) {
		return found
	}
	text, err := os.ReadFile(filepath.Join(dir, formatFile))
	if err == nil && json.Unmarshal(text, &found) == nil && found.Journal > 0 {
		return found
	}
	if found = partsOf(dir); found.Journal > 0 && found.ReadModel == 0 {
		found.ReadModel = projection.Format // there is none that could be misread
	}
	return found
}

// partsOf asks the parts themselves. A read model that is not there has form 0, and all is 0 where the journal cannot be used.
func partsOf(dir string) forms {
	j, err := journal.Look(filepath.Join(dir, "journal"))
	if err != nil {
		return forms{}
	}
	defer j.Close()
	_, form, err := j.Whose()
	if err != nil || journal.Readable(form) != nil {
		return forms{}
	}
	seen, err := projection.FormatOf(context.Background(), dir)
	if err != nil {
		seen = 0
	}
	return forms{Journal: form, ReadModel: seen}
}

// keepAsItIs copies the data into the folder before-upgrade. Files that are never written again are linked, where the file system can.
func keepAsItIs(dir string, log *slog.Logger) (copied int64, err error) {
	kept := filepath.Join(dir, keptFolder)
	part := kept + ".part"
	if err := os.RemoveAll(part); err != nil {
		return 0, err
	}
	defer func() {
		if err != nil {
			_ = os.RemoveAll(part)
		}
	}()
	if copied, err = needs(dir); err != nil {
		return 0, err
	}
	if usage, err := vfs.Default.GetDiskUsage(dir); err == nil && usage.AvailBytes < uint64(copied)+usage.TotalBytes/20 {
		return 0, fmt.Errorf("it takes %d MiB, and the disk has %d MiB left", copied>>20+1, usage.AvailBytes>>20)
	}
	log.Info("The data folder has the form of an older version, and is copied before that changes.", "bytes", copied)
	err = eachFile(dir, func(name string, _ fs.FileInfo) error {
		to := filepath.Join(part, name)
		if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
			return err
		}
		if settled(name) {
			return vfs.LinkOrCopy(vfs.Default, filepath.Join(dir, name), to)
		}
		return vfs.Copy(vfs.Default, filepath.Join(dir, name), to)
	})
	if err == nil {
		err = os.RemoveAll(kept) // of an upgrade before, or of one that did not come about: what lies here is newer
	}
	if err == nil {
		err = os.Rename(part, kept)
	}
	return copied, errors.Join(err, disk.SyncFolder(dir))
}

// needs is how many bytes have to be copied.
func needs(dir string) (bytes int64, err error) {
	err = eachFile(dir, func(name string, info fs.FileInfo) error {
		if !settled(name) {
			bytes += info.Size()
		}
		return nil
	})
	return bytes, err
}

// settled tells of files that are never written again: the tables of the journal and documents.
func settled(name string) bool {
	return strings.HasPrefix(name, "documents") || strings.HasSuffix(name, ".sst") || strings.HasSuffix(name, ".blob")
}

// eachFile visits the files of the data, named from the folder on.
func eachFile(dir string, visit func(name string, info fs.FileInfo) error) error {
	for _, part := range []string{"journal", "documents", "read.db", "read.db-wal", "setup-key"} {
		err := filepath.WalkDir(filepath.Join(dir, part), func(path string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			info, err := entry.Info()
			if err != nil {
				return err
			}
			name, err := filepath.Rel(dir, path)
			if err != nil {
				return err
			}
			return visit(name, info)
		})
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}
