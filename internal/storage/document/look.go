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

// Look reads all documents of a folder that no Store has open, changes nothing, and holds their contents against what is known of them. A folder that
// is not there has none. The errors of all that are not what was stored are joined.
func Look(ctx context.Context, dir string) (documents int, err error) {
	s := &Store{o: Options{FS: vfs.Default, Dir: dir}}
	var wrong []error
	err = s.each(ctx, func(name string) error {
		documents++
		if err := s.compare(name); err != nil {
			wrong = append(wrong, err)
		}
		return nil
	})
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	return documents, errors.Join(append(wrong, err)...)
}

func (s *Store) compare(name string) error {
	d, err := s.about(name)
	if err != nil {
		return err
	}
	content, err := s.o.FS.Open(s.path(name))
	if err != nil {
		return storage(fmt.Errorf("the document %s has lost its content: %w", d.ID, err))
	}
	defer content.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, content); err != nil {
		return storage(err)
	}
	if hex.EncodeToString(sum.Sum(nil)) != d.Hash {
		return storage(fmt.Errorf("the document %s (%s) is not what was stored: its checksum is another", d.ID, d.FileName))
	}
	return nil
}
