package tutti

import (
	"context"
	"io"
	"time"

	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/datadir"
)

// BackupSummary describes a backup archive.
type BackupSummary struct {
	TakenAt      time.Time // zero if the archive has no manifest
	Version      string    // Tutti version that wrote the backup
	Partitions   int
	Files        int
	Bytes        int64 // total size of the files
	HasChecksums bool  // whether every file has a checksum; if not, only truncation is detected
}

// DataDirSummary describes the contents of a data directory.
type DataDirSummary struct {
	Partitions int
	Running    int64 // number of running process instances
	Ended      int64 // number of finished process instances in the read model
	Documents  int
	Warnings   []error // problems that do not prevent opening, such as a corrupt document
}

// CheckBackup reads a backup archive, which may be compressed with gzip, and returns an error if it is truncated or
// corrupt.
func CheckBackup(from io.Reader) (BackupSummary, error) {
	found, err := backup.Check(from)
	return newBackupSummary(found), err
}

// Restore unpacks a backup into dir, which must be empty or not exist. If the backup is corrupt or a cluster could not
// open it, Restore returns an error and leaves dir unchanged. Lesser problems that already existed when the backup was
// taken are returned as warnings.
func Restore(ctx context.Context, from io.Reader, dir string) (BackupSummary, DataDirSummary, error) {
	done, err := datadir.Restore(ctx, from, dir)
	return newBackupSummary(done.Backup), newDataDirSummary(done.Report), err
}

// CheckDataDir verifies a data directory without modifying it. The directory must not be in use. The error lists every
// problem found.
func CheckDataDir(ctx context.Context, dir string) (DataDirSummary, error) {
	found, err := datadir.Check(ctx, dir)
	return newDataDirSummary(found), err
}

func newBackupSummary(c backup.Summary) BackupSummary {
	return BackupSummary{c.TakenAt, c.Version, int(c.Partitions), c.Files, c.Bytes, c.Verified}
}

func newDataDirSummary(f datadir.Report) DataDirSummary {
	return DataDirSummary{int(f.Partitions), f.Running, f.Ended, f.Documents, f.Warnings}
}
