package rest

import (
	"context"
	"net/http"
	"strconv"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// batchHandlers implements batch operations, their background item searches, and history deletion.
type batchHandlers struct{ api *API }

func (a *API) batches() batchHandlers { return batchHandlers{a} }

// register sets the batch operation handlers.
func (bh batchHandlers) register(h *contract.Handlers) {
	h.CancelProcessInstancesBatchOperation = func(
		ctx context.Context, in *contract.CancelProcessInstancesBatchOperationInput,
	) (*contract.BatchOperationCreatedResult, error) {
		return bh.create(ctx, &batchop.Create{Type: record.BatchCancel}, instanceQuery(&in.Body.Filter))
	}
	h.ResolveIncidentsBatchOperation = func(
		ctx context.Context, in *contract.ResolveIncidentsBatchOperationInput,
	) (*contract.BatchOperationCreatedResult, error) {
		return bh.create(ctx, &batchop.Create{Type: record.BatchResolve}, instanceQuery(&in.Body.Filter))
	}
	h.MigrateProcessInstancesBatchOperation = func(
		ctx context.Context, in *contract.MigrateProcessInstancesBatchOperationInput,
	) (*contract.BatchOperationCreatedResult, error) {
		cmd := &batchop.Create{Type: record.BatchMigrate, Target: int64(in.Body.MigrationPlan.TargetProcessDefinitionKey)}
		for _, m := range in.Body.MigrationPlan.MappingInstructions {
			cmd.Mappings = append(cmd.Mappings, migration.Mapping{From: m.SourceElementID, To: m.TargetElementID})
		}
		return bh.create(ctx, cmd, instanceQuery(&in.Body.Filter))
	}
	h.ModifyProcessInstancesBatchOperation = func(
		ctx context.Context, in *contract.ModifyProcessInstancesBatchOperationInput,
	) (*contract.BatchOperationCreatedResult, error) {
		if len(in.Body.MoveInstructions) == 0 {
			return nil, invalidField("moveInstructions", "must have at least one instruction")
		}
		cmd := &batchop.Create{Type: record.BatchModify}
		for _, m := range in.Body.MoveInstructions {
			cmd.Mappings = append(cmd.Mappings, migration.Mapping{From: m.SourceElementID, To: m.TargetElementID})
		}
		return bh.create(ctx, cmd, instanceQuery(&in.Body.Filter))
	}
	h.DeleteProcessInstancesBatchOperation = func(
		ctx context.Context, in *contract.DeleteProcessInstancesBatchOperationInput,
	) (*contract.BatchOperationCreatedResult, error) {
		return bh.create(ctx, &batchop.Create{Type: record.BatchDelete}, instanceQuery(&in.Body.Filter))
	}
	h.DeleteProcessInstance = bh.deleteProcessInstance
	h.SuspendBatchOperation = func(ctx context.Context, in *contract.SuspendBatchOperationInput) error {
		return bh.executeByKey(ctx, in.BatchOperationKey, func(key int64) engine.Command {
			return &batchop.Suspend{Key: key}
		})
	}
	h.ResumeBatchOperation = func(ctx context.Context, in *contract.ResumeBatchOperationInput) error {
		return bh.executeByKey(ctx, in.BatchOperationKey, func(key int64) engine.Command { return &batchop.Resume{Key: key} })
	}
	h.CancelBatchOperation = func(ctx context.Context, in *contract.CancelBatchOperationInput) error {
		return bh.executeByKey(ctx, in.BatchOperationKey, func(key int64) engine.Command { return &batchop.Cancel{Key: key} })
	}
	h.GetBatchOperation = func(
		ctx context.Context, in *contract.GetBatchOperationInput,
	) (*contract.BatchOperationResponse, error) {
		key, err := parseBatchOperationKey(in.BatchOperationKey)
		if err != nil {
			return nil, err
		}
		return getByKey(ctx, bh.api, "batch operation", key, bh.api.view(ctx).BatchOperation,
			returningPointer(toBatchOperation))
	}
	h.SearchBatchOperations = func(
		ctx context.Context, in *contract.SearchBatchOperationsInput,
	) (*contract.BatchOperationSearchQueryResult, error) {
		page, items, err := runSearch(ctx, bh.api, search.FromRequest(&in.Body), bh.api.view(ctx).BatchOperations,
			toBatchOperation)
		return &contract.BatchOperationSearchQueryResult{Page: page, Items: items}, err
	}
	h.SearchBatchOperationItems = func(
		ctx context.Context, in *contract.SearchBatchOperationItemsInput,
	) (*contract.BatchOperationItemSearchQueryResult, error) {
		page, items, err := runSearch(ctx, bh.api, search.FromRequest(&in.Body), bh.api.view(ctx).BatchItems,
			toBatchOperationItem)
		return &contract.BatchOperationItemSearchQueryResult{Page: page, Items: items}, err
	}
}

func equals(field string, value any) search.Condition {
	return search.Condition{Field: field, Op: search.Eq, Values: []any{value}}
}

func instanceQuery(filter *contract.ProcessInstanceFilter) search.Query {
	return search.FromRequest(&contract.ProcessInstanceSearchQuery{Filter: filter})
}

// create starts a batch operation on all results of q. It adds the first page of items before it returns and the others
// in the background.
func (bh batchHandlers) create(
	ctx context.Context, cmd *batchop.Create, q search.Query,
) (*contract.BatchOperationCreatedResult, error) {
	return bh.createWithFinder(ctx, cmd, q, bh.finderFor(cmd.Type))
}

func (bh batchHandlers) createWithFinder(
	ctx context.Context, cmd *batchop.Create, q search.Query, find itemFinder,
) (*contract.BatchOperationCreatedResult, error) {
	if err := checkBatchFilter(cmd.Type, q); err != nil {
		return nil, err
	}
	key, err := execute[int64](ctx, bh.api, cmd)
	if err != nil {
		return nil, err
	}
	s := &itemSearch{
		Query:  q,
		Who:    requestInfoFrom(ctx).principal,
		Tenant: requestInfoFrom(ctx).tenant,
		batch:  key,
		kind:   cmd.Type,
		find:   find,
	}
	if err := bh.addNextPage(ctx, s); err != nil {
		bh.abandon(context.WithoutCancel(ctx), key)
		return nil, err
	}
	bh.continueSearch(s)
	return &contract.BatchOperationCreatedResult{
		BatchOperationKey:  strconv.FormatInt(key, 10),
		BatchOperationType: contract.BatchOperationType(cmd.Type),
	}, nil
}

// deleteProcessInstance deletes the history of a finished process instance.
func (bh batchHandlers) deleteProcessInstance(ctx context.Context, in *contract.DeleteProcessInstanceInput) error {
	r, err := getByKey(ctx, bh.api, nounProcessInstance, in.ProcessInstanceKey, bh.api.lookupView(ctx).ProcessInstance,
		func(r *record.ProcessInstance) *record.ProcessInstance { return r })
	if err != nil {
		return err
	}
	_, err = execute[any](ctx, bh.api, &engine.DeleteInstanceHistory{
		Keys: []int64{r.Key}, ProcessID: r.Definition.ID, TenantID: r.TenantID,
	})
	return err
}

type batchOperationKey int64

func parseBatchOperationKey(text string) (batchOperationKey, error) {
	key, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return 0, problemf(http.StatusBadRequest, TitleBadRequest,
			"the key of a batch operation must be a number, found '%s'", text)
	}
	return batchOperationKey(key), nil
}

// executeByKey parses a batch operation key and executes the command that cmd builds for it.
func (bh batchHandlers) executeByKey(ctx context.Context, text string, cmd func(int64) engine.Command) error {
	key, err := parseBatchOperationKey(text)
	if err != nil {
		return err
	}
	_, err = execute[any](ctx, bh.api, cmd(int64(key)))
	return err
}

func toBatchOperation(r *record.BatchOperation) contract.BatchOperationResponse {
	errors := []contract.BatchOperationError{}
	if r.State == string(contract.BatchOperationStateFailed) {
		errors = append(errors, contract.BatchOperationError{
			PartitionID: 1,
			Type:        contract.BatchOperationErrorTypeQueryFailed,
			Message: "The item search did not finish. Processed items are not rolled back. " +
				"Create the batch operation again to process the remaining items.",
		})
	}
	return contract.BatchOperationResponse{
		BatchOperationKey:        strconv.FormatInt(r.Key, 10),
		State:                    contract.BatchOperationState(r.State),
		BatchOperationType:       contract.BatchOperationType(r.Type),
		StartDate:                optionalTime(r.StartedAt),
		EndDate:                  optionalTime(r.EndedAt),
		ActorType:                contract.NonZero(contract.AuditLogActorType(r.ActorType)),
		ActorID:                  contract.NonZero(r.ActorID),
		OperationsTotalCount:     r.Total,
		OperationsFailedCount:    r.Failed,
		OperationsCompletedCount: r.Completed,
		Errors:                   errors,
	}
}

func toBatchOperationItem(r *record.BatchItem) contract.BatchOperationItemResponse {
	return contract.BatchOperationItemResponse{
		OperationType:          contract.BatchOperationType(r.Type),
		BatchOperationKey:      strconv.FormatInt(r.Batch, 10),
		ItemKey:                strconv.FormatInt(r.Item, 10),
		ProcessInstanceKey:     keyOrMinusOne[contract.ProcessInstanceKey](r.ProcessInstance).Value(),
		RootProcessInstanceKey: contract.NonZero(contract.ProcessInstanceKey(r.RootInstance)),
		State:                  contract.BatchOperationItemResponseState(r.State),
		ProcessedDate:          optionalTime(r.ProcessedAt),
		ErrorMessage:           contract.NonZero(r.Error),
	}
}
