//go:build !unix

package management

// openFiles is how many files this process may have open: as many as there is memory for.
func openFiles() uint64 { return 1 << 32 }
