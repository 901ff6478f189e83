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

// stagedFile ends the name of a content for which other nodes decide whether it becomes a document.
const stagedFile = ".staged"

// staged is the name of a document's content until it is put in place.
func (d *Document) staged() string { return cmp.Or(d.Upload, NameOf(d.ID)) + stagedFile }

// is tells whether two are the same document, and not one that had its id before.
func (d *Document) is(other *Document) bool { return d.Upload == other.Upload && d.Hash == other.Hash }

// Stage puts the content by for a document that may come to be. It is on disk when Stage returns, and there after a restart too, until Place makes a
// document of it or Unstage removes it.
func (d *Draft) Stage(about *Document) error {
	defer d.Drop()
	if err := d.s.o.FS.Rename(d.path, d.s.path(about.staged())); err != nil {
		return unwritten(err)
	}
	d.path = ""
	return unwritten(d.s.sync(d.s.o.Dir))
}

// Content opens the content of just this document, whether it is in place or staged.
func (s *Store) Content(about *Document) (vfs.File, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	name := about.staged()
	if here, err := s.about(NameOf(about.ID)); err == nil && here.is(about) {
		name = NameOf(about.ID)
	}
	f, err := s.o.FS.Open(s.path(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrNotFound
	}
	return f, unwritten(err)
}

// Holds tells whether the content of just this document is here.
func (s *Store) Holds(about *Document) bool {
	f, err := s.Content(about)
	if err == nil {
		_ = f.Close() // nothing was read
	}
	return err == nil
}

// Place makes a document of what was staged for it. One that had its id before gives way; if it is in place already, nothing happens.
func (s *Store) Place(about *Document) error {
	text, err := json.Marshal(about)
	if err != nil {
		return storage(err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	name, staged := NameOf(about.ID), s.path(about.staged())
	if here, err := s.about(name); err == nil && here.is(about) {
		return s.discard(about.staged())
	}
	if _, err := s.o.FS.Stat(staged); err != nil {
		return ErrNotFound
	}
	if err := s.discardDocument(name); err != nil {
		return err
	}
	written := s.path(name + aboutFile + draftFile)
	if err := s.write(written, text); err != nil {
		return err
	}
	// What is staged goes last: other nodes count on it.
	if err := vfs.LinkOrCopy(s.o.FS, staged, s.path(name)); err != nil {
		return unwritten(err)
	}
	if err := errors.Join(s.o.FS.Rename(written, s.path(name+aboutFile)), s.sync(s.o.Dir)); err != nil {
		return unwritten(err)
	}
	return s.discard(about.staged())
}

// Discard removes the files of a document, if there are any.
func (s *Store) Discard(name string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.discardDocument(name)
}

// discardDocument removes the metadata first, so that a failure never leaves a document without content.
func (s *Store) discardDocument(name string) error {
	if err := s.discard(name + aboutFile); err != nil {
		return err
	}
	return s.discard(name)
}

func (s *Store) discard(file string) error {
	if err := s.o.FS.Remove(s.path(file)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return storage(err)
	}
	return nil
}

// Unstage removes what was staged for a document that did not come to be.
func (s *Store) Unstage(about *Document) error { return s.discard(about.staged()) }

// Staged lists files with contents that have been staged since before a time.
func (s *Store) Staged(before time.Time) (files []string, err error) {
	names, err := s.o.FS.List(s.o.Dir)
	if err != nil {
		return nil, storage(err)
	}
	for _, name := range names {
		if !strings.HasSuffix(name, stagedFile) {
			continue
		}
		if info, err := s.o.FS.Stat(s.path(name)); err == nil && info.ModTime().Before(before) {
			files = append(files, name)
		}
	}
	return files, nil
}

// Clear removes files that Staged has listed.
func (s *Store) Clear(files []string) (err error) {
	for _, file := range files {
		err = errors.Join(err, s.discard(file))
	}
	return err
}
