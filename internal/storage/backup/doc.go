// Package backup knows what a backup looks like: how it is written, read, found whole or not, and how several are kept in a folder.
//
// A backup is a tar archive of a data folder as it was at one moment. Two files in it are no part of that folder:
//
//	restored      first: when it was taken, of what and by which version, as JSON (About)
//	SHA256SUMS    last: a checksum for every other file, as sha256sum -c reads it
//
// Whoever has tar and sha256sum can restore one and needs no program of ours. As the checksums come last, an archive that was cut
// short has none. Archives of versions before there were checksums have an empty file "restored", and end as tar archives do.
//
// A Shelf is a folder with several backups, each with a number: what the original's endpoints for backups speak of. A backup lies there as
// backup-7.tar, and what is known of it as backup-7.json, which is there from the moment when it was asked for. So its state outlives the
// server, and one that the server's end has cut short is a failed one.
package backup
