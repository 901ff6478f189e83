package document

import (
	"context"
	"errors"
	"io/fs"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Expire removes the documents that have expired. The first call looks at every document that was there at the opening, which takes a while where there
// are many; when ctx ends, the next call begins that anew.
func (s *Store) Expire(ctx context.Context) (removed int, err error) {
	if err := s.learn(ctx); err != nil {
		return 0, err
	}
	now := s.o.Now()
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

// expireOne takes the lock for one document only, so that others are served in between.
func (s *Store) expireOne(name string) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.expired(s.expires[name]) { // deleted meanwhile, or another by now
		return false, nil
	}
	return true, s.remove(name)
}

// learn finds out when the documents expire that were there at the opening.
func (s *Store) learn(ctx context.Context) error {
	if s.known {
		return nil
	}
	err := s.each(ctx, func(name string) error {
		s.mu.Lock()
		defer s.mu.Unlock()
		if d, err := s.about(name); err == nil && d.ExpiresAt != 0 { // one that cannot be read keeps no others; who asks for it is told
			s.expires[name] = d.ExpiresAt
		}
		return nil
	})
	s.known = err == nil
	return err
}

// Names lists all documents that are in place, by the names of their files.
func (s *Store) Names(ctx context.Context) (names []string, err error) {
	err = s.each(ctx, func(name string) error {
		names = append(names, name)
		return nil
	})
	return names, err
}

// About tells what is known of the document whose files have this name, expired or not.
func (s *Store) About(name string) (*Document, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.about(name)
}

// each calls f with the name of each document, which may be deleted by then.
func (s *Store) each(ctx context.Context, f func(name string) error) error {
	names, err := s.o.FS.List(s.o.Dir)
	if err != nil {
		return storage(err)
	}
	for _, file := range names {
		name, about := strings.CutSuffix(file, aboutFile)
		if !about {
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

// Copy puts all documents into a folder on the same file system, for a backup. Where it can, that folder gets links, which take no space.
// What is there from an earlier call stays: called before and after a moment, it has what was there at it.
func (s *Store) Copy(ctx context.Context, dir string) error {
	if err := s.o.FS.MkdirAll(dir, 0o700); err != nil {
		return storage(err)
	}
	return s.each(ctx, func(name string) error {
		s.mu.RLock()
		defer s.mu.RUnlock()
		for _, file := range []string{name + aboutFile, name} {
			err := vfs.LinkOrCopy(s.o.FS, s.path(file), s.o.FS.PathJoin(dir, file))
			if errors.Is(err, fs.ErrExist) {
				continue
			}
			if errors.Is(err, fs.ErrNotExist) {
				return nil // deleted meanwhile
			}
			if err != nil {
				return storage(err)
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
