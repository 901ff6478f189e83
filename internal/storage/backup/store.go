package backup

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/tutti-io/tutti/internal/storage/disk"
)

// Store holds backup files in a directory or a bucket. It is safe for concurrent use.
type Store interface {
	// List returns the files whose names start with prefix, by name.
	List(ctx context.Context, prefix string) (map[string]FileVersion, error)
	// Open opens a file, which can be read until ctx is done. The error for a missing file wraps fs.ErrNotExist.
	Open(ctx context.Context, name string) (io.ReadCloser, error)
	// Write creates or replaces a file atomically. If write fails, nothing changes.
	Write(ctx context.Context, name string, write func(io.Writer) error) error
	// Delete removes a file if it exists.
	Delete(ctx context.Context, name string) error
}

// FileVersion tells successive contents of a file apart.
type FileVersion struct {
	Bytes      int64
	ModifiedAt int64 // Unix nanoseconds, as precise as the store reports them
}

// DirStore is a Store in an existing directory.
type DirStore string

// partInfix separates the name of a file from the random suffix that it has while it is written.
const partInfix = ".part-"

// List implements Store.
func (d DirStore) List(_ context.Context, prefix string) (map[string]FileVersion, error) {
	entries, err := os.ReadDir(string(d))
	files := map[string]FileVersion{}
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), prefix) {
			continue
		}
		if info, err := e.Info(); err == nil { // otherwise it was deleted meanwhile
			files[e.Name()] = FileVersion{info.Size(), info.ModTime().UnixNano()}
		}
	}
	return files, err
}

// Open implements Store.
func (d DirStore) Open(_ context.Context, name string) (io.ReadCloser, error) {
	return os.Open(filepath.Join(string(d), name))
}

// Write implements Store.
func (d DirStore) Write(_ context.Context, name string, write func(io.Writer) error) error {
	out, err := os.CreateTemp(string(d), name+partInfix+"*")
	if err != nil {
		return err
	}
	defer os.Remove(out.Name())
	if err := errors.Join(write(out), out.Sync(), out.Close()); err != nil {
		return err
	}
	if err := os.Rename(out.Name(), filepath.Join(string(d), name)); err != nil {
		return err
	}
	return disk.SyncDir(string(d))
}

// Delete implements Store.
func (d DirStore) Delete(_ context.Context, name string) error {
	if err := os.Remove(filepath.Join(string(d), name)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
