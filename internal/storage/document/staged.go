package document

import (
	"cmp"
	"encoding/json"
	"errors"
	"io/fs"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// stagedSuffix marks content that is waiting for its entry in the replicated log.
const stagedSuffix = ".staged"

// stagedName returns the file name of d's staged content.
func (d *Document) stagedName() string { return cmp.Or(d.Upload, NameOf(d.ID)) + stagedSuffix }

// isSameUpload distinguishes a document from an earlier one with the same id.
func (d *Document) isSameUpload(other *Document) bool {
	return d.Upload == other.Upload && d.Hash == other.Hash
}

// Stage durably stores the draft as staged content. It survives restarts until CommitStaged or Unstage is called.
func (d *Draft) Stage(meta *Document) error {
	defer d.Drop()
	if err := d.s.opts.FS.Rename(d.path, d.s.path(meta.stagedName())); err != nil {
		return writeError(err)
	}
	d.path = ""
	return writeError(d.s.syncDir(d.s.opts.Dir))
}

// Content opens the committed or staged content of one specific upload.
func (s *Store) Content(meta *Document) (vfs.File, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	name := meta.stagedName()
	if current, err := s.readMetadata(NameOf(meta.ID)); err == nil && current.isSameUpload(meta) {
		name = NameOf(meta.ID)
	}
	f, err := s.opts.FS.Open(s.path(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrNotFound
	}
	return f, writeError(err)
}

// HasContent reports whether Content would succeed.
func (s *Store) HasContent(meta *Document) bool {
	f, err := s.Content(meta)
	if err == nil {
		_ = f.Close()
	}
	return err == nil
}

// CommitStaged turns staged content into a document, replacing an earlier one with the same id. It is idempotent.
func (s *Store) CommitStaged(meta *Document) error {
	text, err := json.Marshal(meta)
	if err != nil {
		return storageError(err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	name, staged := NameOf(meta.ID), s.path(meta.stagedName())
	if current, err := s.readMetadata(name); err == nil && current.isSameUpload(meta) {
		return s.discard(meta.stagedName())
	}
	if _, err := s.opts.FS.Stat(staged); err != nil {
		return ErrNotFound
	}
	if err := s.discardDocument(name); err != nil {
		return err
	}
	tempPath := s.path(name + metadataSuffix + draftSuffix)
	if err := s.write(tempPath, text); err != nil {
		return err
	}
	// Remove the staged file last: this node has acknowledged that it holds the content.
	if err := vfs.LinkOrCopy(s.opts.FS, staged, s.path(name)); err != nil {
		return writeError(err)
	}
	if err := errors.Join(s.opts.FS.Rename(tempPath, s.path(name+metadataSuffix)), s.syncDir(s.opts.Dir)); err != nil {
		return writeError(err)
	}
	return s.discard(meta.stagedName())
}

// Discard removes the files of a document, if there are any.
func (s *Store) Discard(name string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.discardDocument(name)
}

// discardDocument removes the metadata first, so that a failure never leaves a document without content.
func (s *Store) discardDocument(name string) error {
	if err := s.discard(name + metadataSuffix); err != nil {
		return err
	}
	return s.discard(name)
}

func (s *Store) discard(file string) error {
	if err := s.opts.FS.Remove(s.path(file)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return storageError(err)
	}
	return nil
}

// Unstage deletes the staged content of a failed upload.
func (s *Store) Unstage(meta *Document) error { return s.discard(meta.stagedName()) }

// Staged returns the names of the files that were staged before the given time.
func (s *Store) Staged(before time.Time) (files []string, err error) {
	names, err := s.opts.FS.List(s.opts.Dir)
	if err != nil {
		return nil, storageError(err)
	}
	for _, name := range names {
		if !strings.HasSuffix(name, stagedSuffix) {
			continue
		}
		if info, err := s.opts.FS.Stat(s.path(name)); err == nil && info.ModTime().Before(before) {
			files = append(files, name)
		}
	}
	return files, nil
}

// RemoveStaged deletes files returned by Staged.
func (s *Store) RemoveStaged(files []string) (err error) {
	for _, file := range files {
		err = errors.Join(err, s.discard(file))
	}
	return err
}
