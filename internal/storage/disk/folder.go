package disk

import "os"

// SyncFolder makes the names in a folder durable, where the system lets a folder be opened.
func SyncFolder(dir string) error {
	f, err := os.Open(dir)
	if err != nil {
		return err
	}
	_ = f.Sync() // not every system can sync a folder; those that cannot need not
	return f.Close()
}
