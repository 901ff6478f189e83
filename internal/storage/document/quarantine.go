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
	if _, err := s.opts.FS.Stat(s.path(name + metadataSuffix)); errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	dir := s.opts.Dir + "-orphaned"
	if err := s.opts.FS.MkdirAll(dir, 0o700); err != nil {
		return "", storageError(err)
	}
	// Link both files before removing either: after a crash, Open deletes a file whose counterpart is missing.
	for _, file := range []string{name, name + metadataSuffix} {
		target := s.opts.FS.PathJoin(dir, file)
		if err := s.opts.FS.RemoveAll(target); err != nil {
			return "", storageError(err)
		}
		if err := vfs.LinkOrCopy(s.opts.FS, s.path(file), target); err != nil {
			return "", storageError(err)
		}
	}
	if err := errors.Join(s.syncDir(dir), s.syncDir(s.opts.FS.PathDir(dir))); err != nil {
		return "", storageError(err)
	}
	return s.opts.FS.PathJoin(dir, name), s.discardDocument(name)
}
