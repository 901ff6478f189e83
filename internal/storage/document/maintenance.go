package document

import (
	"context"
	"errors"
	"io/fs"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Expire deletes expired documents. The first call reads all metadata files; if it is canceled, the next call starts
// over.
func (s *Store) Expire(ctx context.Context) (removed int, err error) {
	if err := s.loadExpiries(ctx); err != nil {
		return 0, err
	}
	now := s.opts.Now()
	s.mu.RLock()
	var due []string
	for name, at := range s.expires {
		if at <= now {
			due = append(due, name)
		}
	}
	s.mu.RUnlock()
	for _, name := range due {
		if ctx.Err() != nil {
			return removed, ctx.Err()
		}
		gone, err := s.expireOne(name)
		if err != nil {
			return removed, err
		}
		if gone {
			removed++
		}
	}
	return removed, nil
}

// expireOne deletes one expired document. Locking per document keeps the store responsive.
func (s *Store) expireOne(name string) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.expired(s.expires[name]) { // deleted or replaced concurrently
		return false, nil
	}
	return true, s.remove(name)
}

// loadExpiries reads the expiry times of existing documents, once.
func (s *Store) loadExpiries(ctx context.Context) error {
	if s.expiriesLoaded {
		return nil
	}
	err := s.each(ctx, func(name string) error {
		s.mu.Lock()
		defer s.mu.Unlock()
		// a read error is reported when the document is requested
		if d, err := s.readMetadata(name); err == nil && d.ExpiresAt != 0 {
			s.expires[name] = d.ExpiresAt
		}
		return nil
	})
	s.expiriesLoaded = err == nil
	return err
}

// Names returns the base file names of all committed documents.
func (s *Store) Names(ctx context.Context) (names []string, err error) {
	err = s.each(ctx, func(name string) error {
		names = append(names, name)
		return nil
	})
	return names, err
}

// Metadata returns the metadata for a base file name, even if the document has expired.
func (s *Store) Metadata(name string) (*Document, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.readMetadata(name)
}

// each calls f with the name of each document, which may be deleted concurrently.
func (s *Store) each(ctx context.Context, f func(name string) error) error {
	names, err := s.opts.FS.List(s.opts.Dir)
	if err != nil {
		return storageError(err)
	}
	for _, file := range names {
		name, meta := strings.CutSuffix(file, metadataSuffix)
		if !meta {
			continue
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err := f(name); err != nil {
			return err
		}
	}
	return nil
}

// Copy hard-links or copies all documents into dir for a backup. Existing files are kept, so calling it before and
// after a snapshot includes the documents deleted or added in between.
func (s *Store) Copy(ctx context.Context, dir string) error {
	if err := s.opts.FS.MkdirAll(dir, 0o700); err != nil {
		return storageError(err)
	}
	return s.each(ctx, func(name string) error {
		s.mu.RLock()
		defer s.mu.RUnlock()
		for _, file := range []string{name + metadataSuffix, name} {
			err := vfs.LinkOrCopy(s.opts.FS, s.path(file), s.opts.FS.PathJoin(dir, file))
			if errors.Is(err, fs.ErrExist) {
				continue
			}
			if errors.Is(err, fs.ErrNotExist) {
				return nil // deleted concurrently
			}
			if err != nil {
				return storageError(err)
			}
		}
		return nil
	})
}

// Purge removes all documents.
func (s *Store) Purge(ctx context.Context) error {
	return s.each(ctx, func(name string) error {
		s.mu.Lock()
		defer s.mu.Unlock()
		return s.remove(name)
	})
}
