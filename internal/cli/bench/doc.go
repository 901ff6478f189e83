// Package bench is a load generator for any server of the Orchestration Cluster API.
//
// The one-task scenario creates instances with a service task and counts an instance when its job is completed. The
// straight-through scenario creates instances with awaitCompletion, first on one connection to measure latency, then on
// many to measure throughput. The realistic scenarios run ten tasks, a decision, a message and a timer with 5 KB of
// variables, over REST or gRPC.
//
//   - Without a rate, the load is a closed loop: each connection has one request in flight, and creation pauses while
//     the backlog is full.
//   - With a rate, latency is measured from each request's scheduled time, which avoids coordinated omission.
//   - Backpressure responses (429, 503) are counted and retried. Too many consecutive other failures abort the run.
//   - After the measurement, remaining jobs are drained. Instances that never complete are reported.
//
// The generator often shares a machine with the server, so it uses a minimal HTTP client and scans responses instead of
// decoding them. CPU time, bytes written and memory come from /proc and are omitted where that is unavailable.
package bench
