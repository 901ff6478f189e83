package datadir

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/tutti-io/tutti/internal/storage/disk"
)

// controlFile holds the Control. It is outside the stores, so that it outlives a purge and is not part of a backup.
const controlFile = "control"

// Control is the operational state of a cluster. It is stored as JSON, so fields must not be renamed.
type Control struct {
	LastChange Change `json:"lastChange,omitzero"`
	Recovering bool   `json:"recovering,omitzero"`
	Exporting  string `json:"exporting,omitzero"`
	KeyFloor   int64  `json:"usedKeys,omitzero"` // highest key counter of data that was purged or replaced
	Pending    Step   `json:"pending,omitzero"`  // see FinishReplacement

	Restore SharedRestore `json:"restore,omitzero"`
}

// SharedRestore is the running or failed online restore of a cluster on a database. It is zero if there is none.
type SharedRestore struct {
	Change     Change `json:"change"`
	Node       int64  `json:"node"` // id of the node that executes it
	BackupID   int64  `json:"backupId"`
	Partitions int32  `json:"partitions"` // of the backup
	HasFailed  bool   `json:"failed,omitzero"`
}

// Change is a purge, a restore or a change of the mode. Ids start at 1.
type Change struct {
	ID          int64     `json:"id"`
	StartedAt   time.Time `json:"startedAt"`
	CompletedAt time.Time `json:"completedAt"`
}

// readControl returns the zero Control if dir has no control file.
func readControl(dir string) (c Control, err error) {
	file := filepath.Join(dir, controlFile)
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return c, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &c)
	}
	if err != nil {
		return c, fmt.Errorf("cannot read %s: %w", file, err)
	}
	return c, nil
}

// WriteControl replaces the control file atomically and durably.
func WriteControl(dir string, c Control) error {
	content, err := json.Marshal(c)
	if err != nil {
		return err
	}
	return writeAtomically(dir, controlFile, append(content, '\n'))
}

func writeAtomically(dir, name string, content []byte) error {
	file := filepath.Join(dir, name)
	out, err := os.OpenFile(file+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = out.Write(content)
	if err := errors.Join(err, out.Sync(), out.Close()); err != nil {
		return err
	}
	if err := os.Rename(file+".new", file); err != nil {
		return err
	}
	return disk.SyncDir(dir)
}
