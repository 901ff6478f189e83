//go:build !unix

package management

// openFileLimit returns a large number, because this platform has no per-process file limit.
func openFileLimit() uint64 { return 1 << 32 }
