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
	formatFile  = "format"
	rollbackDir = "before-upgrade"
)

// formats is the content of the format file: the storage format version of each store.
type formats struct {
	Journal   int    `json:"journal"`
	ReadModel int    `json:"readModel"`
	Version   string `json:"version,omitzero"` // Tutti version that last opened the directory
}

// Upgrade prepares a locked data directory for opening. It rejects data from a newer version. If the data has an older
// format and keep is true, it saves a copy in before-upgrade for rollback. Call RecordFormats after the stores have
// been opened.
func Upgrade(dir string, keep bool, log *slog.Logger) error {
	_ = os.Remove(filepath.Join(dir, stagingDir)) // an empty one remains if a restore crashed in its last step
	found, now := readFormats(dir), currentFormats("")
	switch {
	case found == formats{}:
		return nil // a new directory
	case found.Journal > now.Journal || found.ReadModel > now.ReadModel:
		return fmt.Errorf("the data directory %s was written by a newer version (%s) in an unknown format: run that "+
			"version, or roll back to %s, "+
			"which holds the data from before the upgrade", dir, orUnknown(found.Version), filepath.Join(dir, rollbackDir))
	case found.Journal == now.Journal && found.ReadModel == now.ReadModel, !keep:
		return nil
	}
	kept := filepath.Join(dir, rollbackDir)
	switch parts := detectFormats(dir); {
	case parts == formats{}:
		return nil // opening the journal will report the problem
	case parts.Journal != found.Journal, parts.ReadModel != 0 && parts.ReadModel != found.ReadModel:
		log.Warn("Resuming an interrupted upgrade of the data directory. The existing rollback copy is kept.", "copy", kept)
		return nil
	}
	copied, err := saveRollbackCopy(dir, log)
	if err == nil {
		err = writeFormats(dir, found) // lets the next start detect an interrupted upgrade
	}
	if err != nil {
		return fmt.Errorf("cannot copy the data directory %s before upgrading its format: %w; "+
			"free some disk space, or take a backup with the older version and start with --backup-before-upgrade=false", dir,
			err)
	}
	log.Warn("Upgrading the format of the data directory. To roll back, stop the server and start the older version on "+
		"the copy. "+
		"Delete the copy when you no longer need it.", "copy", kept, "copiedBytes", copied, "olderVersion",
		orUnknown(found.Version))
	return nil
}

func orUnknown(version string) string {
	if version == "" {
		return "version unknown"
	}
	return version
}

func currentFormats(version string) formats {
	return formats{journal.Format, projection.Format, version}
}

// RecordFormats records that all stores in dir have the current formats.
func RecordFormats(dir, version string) error { return writeFormats(dir, currentFormats(version)) }

func writeFormats(dir string, f formats) error {
	text, err := json.Marshal(f)
	if err != nil {
		return err
	}
	file := filepath.Join(dir, formatFile)
	if before, err := os.ReadFile(file); err == nil && string(before) == string(text)+"\n" {
		return nil
	}
	if err := os.WriteFile(file+".new", append(text, '\n'), 0o600); err != nil {
		return fmt.Errorf("cannot write to the data directory: %w", err)
	}
	return os.Rename(file+".new", file)
}

// readFormats reads the format file. Without one, as after a restore, it opens the stores to detect their formats.
func readFormats(dir string) (found formats) {
	if _, err := os.Stat(filepath.Join(dir, "journal")); errors.Is(err, fs.ErrNotExist) {
		return found
	}
	text, err := os.ReadFile(filepath.Join(dir, formatFile))
	if err == nil && json.Unmarshal(text, &found) == nil && found.Journal > 0 {
		return found
	}
	if found = detectFormats(dir); found.Journal > 0 && found.ReadModel == 0 {
		found.ReadModel = projection.Format // a missing read model needs no upgrade
	}
	return found
}

// detectFormats reads the formats from the stores. A missing read model has format 0. The result is zero if the journal
// is unusable.
func detectFormats(dir string) formats {
	j, err := journal.OpenReadOnly(filepath.Join(dir, "journal"))
	if err != nil {
		return formats{}
	}
	defer j.Close()
	_, format, err := j.ReadIdentity()
	if err != nil || journal.CheckFormat(format) != nil {
		return formats{}
	}
	readModel, err := projection.FormatOf(context.Background(), dir)
	if err != nil {
		readModel = 0
	}
	return formats{Journal: format, ReadModel: readModel}
}

// saveRollbackCopy copies the data into before-upgrade. Immutable files are hard-linked where possible.
func saveRollbackCopy(dir string, log *slog.Logger) (copied int64, err error) {
	kept := filepath.Join(dir, rollbackDir)
	part := kept + ".part"
	if err := os.RemoveAll(part); err != nil {
		return 0, err
	}
	defer func() {
		if err != nil {
			_ = os.RemoveAll(part)
		}
	}()
	if copied, err = bytesToCopy(dir); err != nil {
		return 0, err
	}
	if usage, err := vfs.Default.GetDiskUsage(dir); err == nil && usage.AvailBytes < uint64(copied)+usage.TotalBytes/20 {
		return 0, fmt.Errorf("the copy needs %d MiB, and %d MiB are free", copied>>20+1, usage.AvailBytes>>20)
	}
	log.Info("Copying the data directory before upgrading its format.", "bytes", copied)
	err = copyFiles(dir, part)
	if err == nil {
		err = os.RemoveAll(kept) // replaces the copy from an earlier upgrade
	}
	if err == nil {
		err = os.Rename(part, kept)
	}
	return copied, errors.Join(err, disk.SyncDir(dir))
}

// bytesToCopy returns the total size of the files that cannot be hard-linked.
func bytesToCopy(dir string) (bytes int64, err error) {
	err = eachFile(dir, func(name string, info fs.FileInfo) error {
		if !isImmutable(name) {
			bytes += info.Size()
		}
		return nil
	})
	return bytes, err
}

// isImmutable reports whether a file never changes after it is written, as with documents and Pebble tables.
func isImmutable(name string) bool {
	return strings.HasPrefix(name, "documents") || strings.HasSuffix(name, ".sst") || strings.HasSuffix(name, ".blob")
}

// eachFile calls visit for each data file, with its path relative to dir.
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
