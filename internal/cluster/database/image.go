package database

import (
	"fmt"
	"path/filepath"
)

// Image is a temporary data directory that is ready to be copied into a database.
type Image struct {
	Dir        string
	Partitions int32
}

// SnapshotDir returns the directory with the files of a partition's first snapshot.
func (i Image) SnapshotDir(partition int32) string {
	return filepath.Join(i.Dir, fmt.Sprintf("snapshot-%d", partition))
}

// Progress receives the current step of an import or export and how far it has come. It may be nil.
type Progress func(step, detail string)

// Reportf calls p, if it is set.
func (p Progress) Reportf(step, format string, args ...any) {
	if p != nil {
		p(step, fmt.Sprintf(format, args...))
	}
}
