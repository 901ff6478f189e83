package projection

import (
	"context"
	"fmt"
	"os"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Copy writes a consistent snapshot of the read model, including its positions, to a new file. It does not block
// writes.
func (s *Store) Copy(ctx context.Context, file string) error {
	if s.IsShared() {
		return errNoFile
	}
	if err := createPrivateFile(file); err != nil {
		return err
	}
	if _, err := s.db.ExecContext(ctx, sqlite.CopyToFile, file); err != nil {
		return fmt.Errorf("copy the read model: %w", diagnose(file, err))
	}
	return os.Chmod(file, 0o600)
}
