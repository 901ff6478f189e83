// Package backup writes, verifies and unpacks backup archives, and manages a directory or bucket of backups.
//
// A backup is a tar archive of a consistent snapshot of the data directory, plus two files:
//
//	restored    first entry: the Manifest as JSON
//	SHA256SUMS  last entry: checksums of all other files, in the format of sha256sum -c
//
// A backup can therefore be restored with standard tools. The checksums come last so that truncation is detected. A
// plain tar archive of a stopped server's data directory is accepted too.
//
// A Repository implements Camunda 8's backup endpoints. It stores backup 7 as backup-7.tar and its status as
// backup-7.json. The status is written first, so a backup that a crash interrupts is reported as failed after the
// restart.
package backup
