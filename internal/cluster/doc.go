// Package cluster assembles a node from its journal, read model and partitions, and routes commands between them.
//
// [Cluster.Execute] is the entry point for all commands. It selects a partition by the upper bits of a key, by the hash
// of a correlation key, or round-robin for new instances. Partition 1 handles deployments and signals.
//
// # Components
//
//   - partitionHandle executes commands on a partition's leader, local or remote.
//   - jobPoller activates jobs across partitions and parks long polls in a pollRegistry.
//   - outboxRelay delivers the inter-partition messages of one partition.
//   - housekeeper trims the journal and deletes expired history and documents.
//   - snapshotter copies the stores for backups.
//
// With a database, a member takes the place of the journal. Its parts are:
//
//   - heartbeat renews the node's lease and reads the other nodes and their leases.
//   - leaderSet starts a leader for each partition that planLeaders gives to this node. A leader loads the partition,
//     takes it over, and runs a compactor for its snapshots.
//   - follower keeps a copy of partition 1 for identity data, the clock and the routing.
//   - visibility makes searches wait for the commands of all nodes.
//   - rpc.go lists the calls to the other nodes, the peers.
//
// On startup, stores.go verifies that the journal and the read model belong together, and rebuild.go rebuilds the read
// model if it lacks batches that were trimmed.
//
// # Example
//
// A cluster has three partitions, and a worker is long-polling for jobs of type "charge".
//
//   - A client deploys a process. Partition 1 stores it and puts two messages in its outbox. Its outboxRelay delivers
//     them to partitions 2 and 3 and returns their acknowledgments.
//   - The client creates an instance, and round-robin selects partition 2. The instance creates a "charge" job, so the
//     partition claims the parked poll from the jobPoller and activates the job in the same batch.
//   - The worker completes the job. The job key routes the command to partition 2.
//   - The client searches for the instance. [Cluster.WaitVisible] first waits until the read model has reached each
//     partition's position, so the result includes the completion.
//
// # Invariants
//
//   - Inter-partition messages are delivered at least once. The engine discards duplicates.
//   - Callbacks from a partition never wait for a partition, which rules out deadlocks between partitions.
package cluster
