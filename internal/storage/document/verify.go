package document

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Verify checks the content of every document in dir against its stored hash, and joins the errors. No Store may have
// dir open. A missing directory counts as empty.
func Verify(ctx context.Context, dir string) (documents int, err error) {
	s := &Store{opts: Options{FS: vfs.Default, Dir: dir}}
	var wrong []error
	err = s.each(ctx, func(name string) error {
		documents++
		if err := s.verifyHash(name); err != nil {
			wrong = append(wrong, err)
		}
		return nil
	})
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	return documents, errors.Join(append(wrong, err)...)
}

func (s *Store) verifyHash(name string) error {
	d, err := s.readMetadata(name)
	if err != nil {
		return err
	}
	content, err := s.opts.FS.Open(s.path(name))
	if err != nil {
		return storageError(fmt.Errorf("the content of document %s is missing: %w", d.ID, err))
	}
	defer content.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, content); err != nil {
		return storageError(err)
	}
	if hex.EncodeToString(sum.Sum(nil)) != d.Hash {
		return storageError(fmt.Errorf("checksum mismatch in document %s (%s)", d.ID, d.FileName))
	}
	return nil
}
