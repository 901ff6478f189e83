// Package projection maintains the read model: it turns the durable records of all partitions into rows of a SQLite
// file or a shared database. Package search queries these rows, using the table descriptions that this package exports.
//
// A partition calls Feed with each batch after syncing it, and does not wait for the write. One goroutine takes the
// queued batches and keeps only the last record of each entity, so a short-lived instance is written once. It commits
// the rows together with the partitions' positions and then wakes the callers of Wait.
//
// # Invariants
//
//   - The database contains exactly the effects of the batches up to each partition's stored position. After a crash,
//     the caller replays the log from Position. Duplicate batches are skipped.
//   - The read model is the only store of finished instances, so it is not a cache. A partition's log may be trimmed
//     only up to Durable.
//   - No batch is dropped. If a write fails, the batches stay queued and are retried, Err returns the cause, and Feed
//     blocks once the queue is full.
//   - The instance counters (counters.go) always match the rows.
//
// # Shared stores
//
// With a Backend, each node has a Store that writes the partitions it has acquired (shared*.go). A transaction starts
// with a compare-and-swap of its partitions' positions, called cursors. That keeps the first invariant when two nodes
// write the same batches, or when the outcome of a commit is unknown. An entity's row is written by one partition only.
//
// # Tables
//
// Each entity declares its columns once, in entity_*.go. The DDL, schema migration, reads, writes and search fields are
// derived from that list. The entity's key is the primary key.
//
// Repeated strings, process definitions and elements are interned: rows store small numbers, which a Dictionary
// resolves. A row's owner, the tenant plus the process or decision ID that permissions refer to, is interned too.
//
// Writes are fast because there are few indexes. Full indexes follow keys or times, so they grow at the end. The others
// are partial and contain only active, failed or nested rows.
package projection
