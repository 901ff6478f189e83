package disk

import (
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// firstManifestMarker is the file with which Pebble selects the manifest of a new store.
const firstManifestMarker = "marker.manifest.000001.MANIFEST-000001"

// ResetIncompleteStore repairs a Pebble directory after a power failure during its creation. Pebble syncs the directory
// once for the first manifest and its marker, so the marker can survive alone. Such a store has never held data.
func ResetIncompleteStore(dir string, fs vfs.FS) error {
	names, _ := fs.List(dir) // opening the store reports the error
	names = slices.DeleteFunc(names, func(name string) bool { return name == "LOCK" })
	if !slices.Equal(names, []string{firstManifestMarker}) {
		return nil
	}
	return fs.Remove(fs.PathJoin(dir, firstManifestMarker))
}
