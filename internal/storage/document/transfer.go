package document

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Each visits all documents in dir, including expired ones. No Store may have dir open.
func Each(ctx context.Context, dir string, visit func(meta *Document, content io.Reader) error) error {
	s, err := Open(Options{FS: vfs.Default, Dir: dir})
	if err != nil {
		return err
	}
	return s.each(ctx, func(name string) error {
		meta, err := s.readMetadata(name)
		if err != nil {
			return err
		}
		content, err := os.Open(s.path(name))
		if err != nil {
			return err
		}
		defer content.Close()
		return visit(meta, content)
	})
}

// WriteFiles writes a document and its JSON metadata to a directory that is about to be archived. It does not sync.
func WriteFiles(dir, name string, metadata []byte, content io.Reader) error {
	file := filepath.Join(dir, filepath.Base(name))
	out, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, content)
	return errors.Join(err, out.Close(), os.WriteFile(file+metadataSuffix, metadata, 0o600))
}
