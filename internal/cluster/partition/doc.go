// Package partition runs the engine of one partition and makes its results durable with group commit.
//
// Two goroutines form a pipeline. The processing loop (loop.go) dequeues a batch of commands, executes them in one
// transaction and applies it without waiting for the disk. The commit loop (commit.go) waits for the sync and then
// publishes records, responses, inter-partition messages and job notifications. The next batch executes during the
// sync, and batches grow when the disk is slow.
//
// Commands wait in three priority queues: internal, finishing (complete, fail, resolve, cancel) and starting (create,
// publish, deploy). Under load the limiter rejects starting commands first, so that running work can finish. A command
// that the limiter rejects has no effect.
//
// Each command gets a time slice (timeslice.go). Steps left over are stored and run in scheduling rounds between
// batches. Rounds are shorter and less frequent while clients send commands (rounds.go).
//
// # Example
//
// Client A creates an instance and client B completes a job while batch 41 is executing.
//
//   - [Partition.Do] admits both commands, A's to the starting queue and B's to the finishing queue.
//   - The processing loop executes both as batch 42. A's instance creates a job. Options.ClaimPolls returns a worker
//     that is waiting for it, so the activation joins the batch.
//   - The loop applies batch 42 and starts on batch 43, which already sees its writes.
//   - When batch 42 is durable, the commit loop feeds the read model and responds to A, B and the worker. The three
//     requests have cost one sync.
//
// # Invariants
//
//   - A response is sent only after its batch and all earlier batches are durable. This includes the engine's
//     rejections, which may depend on earlier writes.
//   - An engine panic affects one process instance: the batch is discarded and retried with that instance banned.
//   - A storage failure stops the partition permanently. [Partition.Err] and all later commands return it.
package partition
