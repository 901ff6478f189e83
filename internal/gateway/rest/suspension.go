package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// registerSuspension sets the handlers that suspend and resume process instances.
func (bh batchHandlers) registerSuspension(h *contract.Handlers) {
	h.SuspendProcessInstance = func(ctx context.Context, in *contract.SuspendProcessInstanceInput) error {
		_, err := execute[any](ctx, bh.api, &engine.SuspendInstance{Key: int64(in.ProcessInstanceKey)})
		return err
	}
	h.SuspendProcessInstancesBatchOperation = func(
		ctx context.Context, in *contract.SuspendProcessInstancesBatchOperationInput,
	) (*contract.BatchOperationCreatedResult, error) {
		return bh.create(ctx, &batchop.Create{Type: record.BatchSuspend}, instanceQuery(&in.Body.Filter))
	}
	h.ResumeProcessInstance = func(ctx context.Context, in *contract.ResumeProcessInstanceInput) error {
		_, err := execute[any](ctx, bh.api, &engine.ResumeInstance{Key: int64(in.ProcessInstanceKey)})
		return err
	}
	h.ResumeProcessInstancesBatchOperation = func(
		ctx context.Context, in *contract.ResumeProcessInstancesBatchOperationInput,
	) (*contract.BatchOperationCreatedResult, error) {
		return bh.create(ctx, &batchop.Create{Type: record.BatchResume}, instanceQuery(&in.Body.Filter))
	}
}
