// Package journal stores the state and the record log of all partitions in Pebble.
//
// A Batch is one transaction of a partition. The engine reads and writes state through it. Apply adds the batch's
// records to the partition's log. State and log entry go into one atomic Pebble write, so crash recovery only has to
// open the store.
//
// Apply does not wait for the disk. The partition can execute its next batch while the previous one is being synced; a
// crash that loses the first also loses the second. Clients, the read model and other partitions must not observe a
// batch until Wait has returned nil.
//
// The log is trimmed once the read model has stored its records durably. After a crash the read model catches up with
// Read.
//
// With a database, the Log is the source of truth and each partition has its own Journal as a cache. Apply writes to
// the cache and queues the batch in the node's Appender, and Wait returns when the database has committed it.
//
// Invariants:
//   - A partition's positions are 1, 2, 3, ... without gaps.
//   - After a failed sync the node must stop. A retry could report lost data as durable.
//
// Key layout:
//
//	partition (2 bytes) | ...                          state, see package state
//	0xfffb | partition (2 bytes) | consumer            cursors and writer ids
//	0xfffd, 0xfffe                                     cluster identity
//	0xffff | partition (2 bytes) | position (8 bytes)  time (8 bytes) and records
package journal
