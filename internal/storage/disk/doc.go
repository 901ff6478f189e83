// Package disk lets the server survive a full disk.
//
// A Monitor polls free space and has three states: OK; low, in which new work is rejected but running work can finish;
// and full, in which nothing can be written. It preallocates a reserve file and deletes it when the disk is almost
// full, so that running work can finish even if another process has filled the disk.
//
// Writes through Monitor.FS block until there is space. They must not fail, because Pebble cannot recover from a failed
// write to its write-ahead log without being reopened.
package disk
