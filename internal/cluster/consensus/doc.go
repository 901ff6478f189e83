// Package consensus makes several nodes agree on one log, by raft (go.etcd.io/raft), unchanged. It knows nothing of
// what the entries mean: a Machine is given them in order, on every node the same ones.
//
// The parts, from the ground up:
//
//	store    the log on disk, a Pebble store of its own, and an outline of it in memory: where terms begin, which
//	         entries change members
//	applier  leads the Machine along what is committed, and has it fetch a copy where the log does not reach back far
//	         enough
//	core     raft with these two: no goroutine, no clock, no socket. The simulation in the tests drives it through
//	         every fault from a seed
//	loop     the goroutines around it: one is raft's, one is the applier's
//
// What keeps it safe:
//
//   - Sync, then promise, then apply. What a Ready of raft has to write is one batch, durable before a message leaves
//     that says so, and
//     before anybody gets an entry, also where a node is alone. What a leader tells others to write may leave while it
//     writes itself.
//   - Writing at an index removes everything from there on. There is no cache of the log's tail that could keep some
//     of it.
//   - Who the members are follows from the log alone: those before its first entry, and each change since. A change
//     counts once it is
//     durably committed.
//   - A snapshot is an index with members. The state comes by another way (Machine.Restore), is durable first, and
//     only then the log is
//     begun anew behind it. Term and vote are never copied.
//   - The log is trimmed only below what the state would have after a crash.
//   - A node that lost its log must not come back under its id, as it forgot its promises: Open refuses where it can
//     tell.
//
// Proposals may vanish: without a leader, above the bounds, with a node that dies. Only proposing again helps, so
// entries may come twice, and the Machine has to know them again.
package consensus
