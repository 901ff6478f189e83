package commands

import (
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/modification"
)

// NewEngine returns the engine of a partition, able to execute all commands.
func NewEngine(o engine.Options) *engine.Engine {
	return engine.New(o, engine.Extensions{
		Execute:                new(executor).execute,
		AuditTransition:        auditTransition,
		NewMessage:             newMessage,
		ContinueBatchOperation: batchop.Continue,
		FinishBatchItem:        batchop.FinishItem,
		DeleteHistory:          batchop.DeleteHistory,
		ContinueModification:   modification.Continue,
		ContinueMigration:      migration.Continue,
		AbortMigration:         migration.Abort,
		MigrateEvent:           migration.MapEvent,
	})
}

// newMessage returns an empty inter-partition message of a kind that is defined outside package engine, or nil.
func newMessage(kind byte) engine.PartitionMessage {
	switch kind {
	case engine.KindInstall:
		return new(deployment.Install)
	case engine.KindUninstall:
		return new(deployment.Uninstall)
	case engine.KindReplication:
		return new(globaltables.Replication)
	case engine.KindTargetReservation:
		return new(migration.Reservation)
	case engine.KindBatchItemRequest:
		return new(batchop.ItemRequest)
	}
	return nil
}
