package projection

import (
	"errors"
	"fmt"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

func damagedError(file string, cause error) error {
	return fmt.Errorf("%w: %s is corrupt: restore the whole data directory from a backup, or start with --reindex to "+
		"rename the file and build a new one: %w", ErrDamaged, file, cause)
}

// Diagnose adds the cause and the remedy to a query's error. If the error shows corruption, Err returns it from then
// on.
func (s *Store) Diagnose(err error) error {
	if s.IsShared() {
		return err
	}
	err = diagnose(s.file, err)
	if errors.Is(err, ErrDamaged) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.damage = err
	}
	return err
}

// diagnose adds the cause and the remedy to errors that indicate corruption or a full disk.
func diagnose(file string, err error) error {
	switch {
	case sqlite.IsCorrupt(err):
		return damagedError(file, err)
	case sqlite.IsDiskFull(err):
		return fmt.Errorf("there is no space left on the disk of %s: free some space and start again: %w", file, err)
	}
	return err
}
