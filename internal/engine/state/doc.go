// Package state provides the typed tables that the engine reads and writes. It holds only active data; history and
// search are the job of the read model.
//
// All partitions of a node share one ordered key-value store. A key has the form
//
//	partition (2 bytes) | table (1 byte) | entity key
//
// Numbers are big-endian and strings are escaped and terminated, so related entities are adjacent and sorted. Values
// are encoded by package codec. Most indexes have empty values.
//
// A Tx reads its own writes, which are invisible to others until they are committed. It accesses a KV, implemented on
// Pebble by package journal and in memory by Memory. A failing KV panics with a *StorageError and an undecodable value
// with codec.ErrCorrupt, because no command can continue after either. A running partition puts a Cache of recently
// used rows in front of its KV. The Cache buffers writes until Flush.
//
// Invariants:
//   - A Tx touches only the keys of its partition.
//   - Every index entry refers to an existing entity.
//   - Scans are ordered by key and see the state as of their start.
package state
