// Package datadir locks, checks, restores and upgrades a data directory as a whole. Its layout is:
//
//	journal/, read.db, documents/  the data, each managed by its own package
//	format                         the storage format versions, checked before the data is opened
//	before-upgrade/                a copy of the data from before the last format upgrade
//	restore-in-progress/           a backup that is being unpacked and verified
//
// Restore moves the journal into place last. Lock rejects a directory that has data but no journal, so an interrupted
// restore is never mistaken for a complete one.
package datadir
