// Package engine is the state machine that executes BPMN processes on one partition.
//
// The engine is a deterministic function of the state, the time and a command. A [Tx] reads and writes the state and
// collects all side effects in an [Outcome]: records for the read model, replies, inter-partition messages and newly
// available jobs. The engine uses no clock, goroutines, randomness or I/O, so a test can replay any execution.
//
// # Example
//
// A worker completes the job of the process "start -> service task -> end":
//
//	e := commands.NewEngine(engine.Options{Partition: 1, Partitions: 1})
//	tx := e.Begin(state.NewTx(kv, 1), nowMillis)
//	tx.Process(&engine.CompleteJob{Key: jobKey}, engine.Call{Request: 7})
//	outcome := tx.End()
//
// Process does the following:
//
//  1. [CompleteJob.Execute] validates the command, deletes the job and schedules an opComplete [Step] for the task.
//  2. The [Scheduler] runs that step. [Lifecycle] applies the task's output mappings, removes its element instance and
//     schedules [OpTakeFlow] for the outgoing sequence flow.
//  3. That step activates the end event. It has no work, so another opComplete step completes it.
//  4. The process instance has no tokens left, so a last opComplete step completes it.
//
// The outcome holds the final records of the job, the task, the end event and the process instance, and the reply to
// request 7. The partition commits kv and only then sends the reply.
//
// # Lifecycle
//
// An element instance stores its stage and resumes there after a wait state, an incident or a restart:
//
//	Inputs ─► StartListeners ─► Begin ─► Work ─► Outputs ─► EndListeners ─► Leave ─► removed
//	   └─────────────┴────────────┴───────┴─────────┴─────────────┴───────────┴────► Terminate ─► removed
//
// The behavior of each element type is in an element_*.go file. A [Failure], such as an invalid expression result,
// becomes an incident. A panic stops only the root process instance that caused it (recovery.go).
//
// # Scheduling
//
// A step is one short state transition. Its owner is usually the root process instance, the top of a hierarchy of call
// activities. Steps run first in, first out, so parallel branches advance alternately. Steps that do not fit into the
// time slice of their command are stored in their owner's queue and run in later rounds (scheduler_round.go).
//
// # Packages
//
// This package imports state and record. The packages audit, deployment, globaltables, modification, migration and
// batchop build on it, and package commands connects them through [Extensions].
//
// # Invariants
//
//   - A command is rejected before it changes the state.
//   - The tokens of a scope are its children, the tokens at its joins and the tokens in scheduled steps.
//   - The steps of one owner run in the order in which they were scheduled.
//   - An ended process instance leaves nothing in the state.
//   - An inter-partition message takes effect exactly once (outbox.go).
package engine
