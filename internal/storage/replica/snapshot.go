package replica

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"golang.org/x/sync/errgroup"

	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// ErrCorrupt is wrapped by errors about a snapshot whose files do not match their checksums.
var ErrCorrupt = errors.New("the snapshot is corrupt")

// Snapshot is a Pebble checkpoint of a partition in the database.
type Snapshot struct {
	Partition int32
	Position  int64 // position of the last batch that it contains
	Files     []File
}

// File is a file of a snapshot. It is stored as JSON, so fields must not be renamed.
type File struct {
	Name   string `json:"name"`
	Blob   int64  `json:"blob"`
	SHA256 string `json:"sha256"` // hexadecimal
}

// SnapshotStore holds the snapshots of all partitions.
type SnapshotStore interface {
	// List returns a partition's snapshots, newest first.
	List(ctx context.Context, partition int32) ([]Snapshot, error)
	// WriteBlob uploads content under a new id. The blob is deleted unless a snapshot that names it is published soon.
	WriteBlob(ctx context.Context, content io.Reader) (id int64, err error)
	// ReadBlob returns the content of a blob. Missing data looks like the end of the content.
	ReadBlob(ctx context.Context, id int64) io.Reader
	// Publish adds a snapshot and deletes all but the newest two. It fails if one of the blobs no longer exists.
	Publish(ctx context.Context, s Snapshot) error
}

// immutableFiles returns the files that later checkpoints of the same store can share, by name.
func (s Snapshot) immutableFiles() map[string]File {
	files := map[string]File{}
	for _, f := range s.Files {
		if filepath.Ext(f.Name) == ".sst" {
			files[f.Name] = f
		}
	}
	return files
}

// BytesSinceSnapshot returns the size of the state changes that loading the partition would replay.
func (r *Replica) BytesSinceSnapshot() int64 { return r.journal.WrittenBytes() - r.bytesAtSnapshot }

// Snapshot publishes the current state, uploading only the files that the previous snapshot lacks. The state may be
// ahead of the log, so waitCommitted must return nil only once this replica's batches up to position are committed.
func (r *Replica) Snapshot(ctx context.Context, waitCommitted func(position int64) error) error {
	dir, writtenBytes := r.dir+"-checkpoint", r.journal.WrittenBytes()
	defer os.RemoveAll(dir)
	if err := r.journal.Checkpoint(dir); err != nil {
		return err
	}
	snapshot, err := Upload(ctx, r.opts.Snapshots, r.opts.Partition, dir, r.uploaded)
	if err == nil {
		err = waitCommitted(snapshot.Position)
	}
	if err != nil {
		return err
	}
	if err := r.opts.Snapshots.Publish(ctx, snapshot); err != nil {
		r.uploaded = nil // the shared blobs may be gone
		return err
	}
	r.uploaded, r.bytesAtSnapshot = snapshot.immutableFiles(), writtenBytes
	return nil
}

// Upload stores the files of the checkpoint in dir, except those in uploaded, and returns the unpublished snapshot.
func Upload(
	ctx context.Context, store SnapshotStore, partition int32, dir string, uploaded map[string]File,
) (Snapshot, error) {
	snapshot := Snapshot{Partition: partition}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return snapshot, err
	}
	for _, entry := range entries {
		file, exists := uploaded[entry.Name()]
		if !exists {
			if file, err = uploadFile(ctx, store, filepath.Join(dir, entry.Name())); err != nil {
				return snapshot, err
			}
		}
		snapshot.Files = append(snapshot.Files, file)
	}
	// Batches are applied while a checkpoint is taken, so only the checkpoint itself has the right position.
	checkpoint, err := journal.OpenReadOnly(dir)
	if err != nil {
		return snapshot, err
	}
	err = checkpoint.View(partition, func(tx *state.Tx) { snapshot.Position = tx.Meta().Position })
	return snapshot, errors.Join(err, checkpoint.Close())
}

func uploadFile(ctx context.Context, store SnapshotStore, path string) (File, error) {
	content, err := os.Open(path)
	if err != nil {
		return File{}, err
	}
	defer content.Close()
	sum := sha256.New()
	id, err := store.WriteBlob(ctx, io.TeeReader(content, sum))
	return File{Name: filepath.Base(path), Blob: id, SHA256: hex.EncodeToString(sum.Sum(nil))}, err
}

// download writes the files of a snapshot to dir and verifies them.
func download(ctx context.Context, store SnapshotStore, snapshot Snapshot, dir string) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(2)
	for _, file := range snapshot.Files {
		group.Go(func() error {
			out, err := os.Create(filepath.Join(dir, filepath.Base(file.Name)))
			if err != nil {
				return err
			}
			sum := sha256.New()
			_, err = io.Copy(io.MultiWriter(out, sum), store.ReadBlob(ctx, file.Blob))
			if err == nil && hex.EncodeToString(sum.Sum(nil)) != file.SHA256 {
				err = fmt.Errorf("%w: blob %d (%s at position %d) does not match its checksum; "+
					"if no older snapshot is usable, restore the database from a backup",
					ErrCorrupt, file.Blob, file.Name, snapshot.Position)
			}
			return errors.Join(err, out.Close())
		})
	}
	return group.Wait()
}
