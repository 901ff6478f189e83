package tutti

import (
	"context"
	"io"
	"time"

	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/datadir"
)

// BackupContent is what was found in a backup.
type BackupContent struct {
	TakenAt    time.Time // zero when the backup does not tell, as those of versions before 0.1
	Version    string    // of the program that it was taken from
	Partitions int
	Files      int
	Bytes      int64 // of all files
	Sums       bool  // each file has its checksum; otherwise only the end of the archive says that it is whole
}

// FolderContent is what was found in a data folder.
type FolderContent struct {
	Partitions int
	Running    int64 // process instances
	Ended      int64 // process instances that searches find
	Documents  int
	Doubts     []error // what is wrong and keeps no cluster from opening the folder, such as a document that has changed
}

// CheckBackup reads a backup to its end and says whether it is whole. It may be compressed with gzip.
func CheckBackup(from io.Reader) (BackupContent, error) {
	found, err := backup.Check(from)
	return contentOf(found), err
}

// Restore makes a data folder of a backup, in a folder that is empty or not there yet. The folder stays as it is when the backup is not whole, or
// a cluster could not be opened on its data. What else is wrong with that was wrong when the backup was made, and is in Doubts.
func Restore(ctx context.Context, from io.Reader, dir string) (BackupContent, FolderContent, error) {
	done, err := datadir.Restore(ctx, from, dir)
	return contentOf(done.Backup), folderOf(done.Report), err
}

// CheckFolder reads everything in a data folder that no cluster has open, and changes nothing. The error tells all that is wrong.
func CheckFolder(ctx context.Context, dir string) (FolderContent, error) {
	found, err := datadir.Check(ctx, dir)
	return folderOf(found), err
}

func contentOf(c backup.Summary) BackupContent {
	return BackupContent{c.TakenAt, c.Version, int(c.Partitions), c.Files, c.Bytes, c.Verified}
}

func folderOf(f datadir.Report) FolderContent {
	return FolderContent{int(f.Partitions), f.Running, f.Ended, f.Documents, f.Warnings}
}
