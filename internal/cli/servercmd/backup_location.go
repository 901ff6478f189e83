package servercmd

import (
	"errors"
	"fmt"
	"io"
	"net/url"
	"path"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/objectstore"
)

func isBucketURL(location string) bool { return strings.Contains(location, "://") }

// openBucket opens the location that a URL names. With isFile, it returns the last path segment as the file's name.
// The location must be outside the given document stores.
func openBucket(
	location string, isFile bool, documentStores map[string]config.DocumentStore,
) (_ backup.Store, name string, _ error) {
	u, err := url.Parse(location)
	if err != nil {
		return nil, "", errors.New("invalid backup URL: expected one such as s3://BUCKET/PATH")
	}
	if isFile {
		if u.Path, name = path.Split(u.Path); name == "" {
			return nil, "", errors.New("expected the URL of a file, such as s3://BUCKET/backup.tar")
		}
	}
	buckets := map[string]objectstore.Config{}
	for storeName, c := range documentStores {
		buckets[storeName] = objectstore.Config(c)
	}
	store, err := objectstore.OpenBackupStore(u, buckets)
	return store, name, err
}

// locateBackup returns the store and name of a file path or URL.
func locateBackup(location string) (_ backup.Store, name string, _ error) {
	if isBucketURL(location) {
		return openBucket(location, true, nil)
	}
	return backup.DirStore(filepath.Dir(location)), filepath.Base(location), nil
}

// openBackup opens a backup file or URL, or standard input for "-".
func openBackup(c *cobra.Command, location string) (io.ReadCloser, error) {
	if location == "-" {
		return io.NopCloser(c.InOrStdin()), nil
	}
	store, name, err := locateBackup(location)
	if err != nil {
		return nil, err
	}
	return store.Open(c.Context(), name)
}

// saveBackup lets write create a new backup file or URL, or write to standard output for "-".
func saveBackup(c *cobra.Command, location string, write func(io.Writer) error) error {
	if location == "-" {
		return write(c.OutOrStdout())
	}
	store, name, err := locateBackup(location)
	if err != nil {
		return err
	}
	files, err := store.List(c.Context(), name)
	if err != nil {
		return err
	}
	if _, exists := files[name]; exists {
		return fmt.Errorf("%s already exists: choose another name or remove it", location)
	}
	size := &byteCounter{ctx: c.Context()}
	err = store.Write(c.Context(), name, func(w io.Writer) error { return write(io.MultiWriter(w, size)) })
	if err == nil {
		_, err = fmt.Fprintf(c.OutOrStdout(), "Backup saved to %s (%.1f MB).\n", location, float64(size.bytes)/1e6)
	}
	return err
}
