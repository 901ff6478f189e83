package engine

import "github.com/tutti-io/tutti/internal/engine/state"

// Extensions are the calls from this package into the packages built on it. They let the scheduler run the steps and
// messages of those packages without importing them. commands.NewEngine sets all fields.
type Extensions struct {
	// Execute authorizes, executes and audits a command.
	Execute func(tx *Tx, cmd Command, call Call) (any, *Rejection)
	// AuditTransition audits the command that began a user task transition, once the listeners have decided its
	// outcome. Variables with keys above lastKey were created by the transition.
	AuditTransition func(tx *Tx, tr *state.Transition, lastKey int64, rejection *Rejection)
	// NewMessage returns an empty message of a kind that this package does not define, or nil.
	NewMessage func(kind byte) PartitionMessage

	// ContinueBatchOperation runs an OpBatchOperation step.
	ContinueBatchOperation func(tx *Tx, key int64)
	// FinishBatchItem handles a BatchItemResult.
	FinishBatchItem func(tx *Tx, result *BatchItemResult)
	// DeleteHistory creates the batch operation that deletes the history of a drained definition.
	DeleteHistory func(tx *Tx, d *state.Definition)

	// ContinueModification runs an OpModify step.
	ContinueModification func(tx *Tx, scope *Node, s Step)

	// ContinueMigration runs an OpMigrate step.
	ContinueMigration func(tx *Tx, s Step)
	// AbortMigration rejects the OpMigrate step of a stopped process instance.
	AbortMigration func(tx *Tx, s Step, reason *Rejection)
	// MigrateEvent maps an event that occurs during the active migration, and reports whether to keep it.
	MigrateEvent func(tx *Tx, active, event Step) (Step, bool)
}
