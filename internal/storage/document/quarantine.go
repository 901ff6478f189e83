package document

import (
	"errors"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Quarantine moves a document's files out of the store into a sibling directory, from which an operator can restore or
// delete them. It returns the new path of the content, or "" if the store has no such document.
func (s *Store) Quarantine(name string) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, err := s.o.FS.Stat(s.path(name + aboutFile)); errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	dir := s.o.Dir + "-orphaned"
	if err := s.o.FS.MkdirAll(dir, 0o700); err != nil {
		return "", storage(err)
	}
	// Link both files before removing either: after a crash, Open deletes a file whose counterpart is missing.
	for _, file := range []string{name, name + aboutFile} {
		target := s.o.FS.PathJoin(dir, file)
		if err := s.o.FS.RemoveAll(target); err != nil {
			return "", storage(err)
		}
		if err := vfs.LinkOrCopy(s.o.FS, s.path(file), target); err != nil {
			return "", storage(err)
		}
	}
	if err := errors.Join(s.sync(dir), s.sync(s.o.FS.PathDir(dir))); err != nil {
		return "", storage(err)
	}
	return s.o.FS.PathJoin(dir, name), s.discardDocument(name)
}
