package rest

import (
	"context"
	"errors"
	"net/http"
	"strconv"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// batchOperations are the operations on many things at once. The first that a filter finds are known before the answer, the others behind it.
func (a *API) batchOperations(h *contract.Handlers) {
	h.CancelProcessInstancesBatchOperation = func(ctx context.Context, in *contract.CancelProcessInstancesBatchOperationInput) (*contract.BatchOperationCreatedResult, error) {
		return a.batch(ctx, &batchop.Create{Type: record.BatchCancel}, instancesLike(&in.Body.Filter))
	}
	h.ResolveIncidentsBatchOperation = func(ctx context.Context, in *contract.ResolveIncidentsBatchOperationInput) (*contract.BatchOperationCreatedResult, error) {
		return a.batch(ctx, &batchop.Create{Type: record.BatchResolve}, instancesLike(&in.Body.Filter))
	}
	h.MigrateProcessInstancesBatchOperation = func(ctx context.Context, in *contract.MigrateProcessInstancesBatchOperationInput) (*contract.BatchOperationCreatedResult, error) {
		cmd := &batchop.Create{Type: record.BatchMigrate, Target: int64(in.Body.MigrationPlan.TargetProcessDefinitionKey)}
		for _, m := range in.Body.MigrationPlan.MappingInstructions {
			cmd.Mappings = append(cmd.Mappings, migration.Mapping{From: m.SourceElementID, To: m.TargetElementID})
		}
		return a.batch(ctx, cmd, instancesLike(&in.Body.Filter))
	}
	h.ModifyProcessInstancesBatchOperation = func(ctx context.Context, in *contract.ModifyProcessInstancesBatchOperationInput) (*contract.BatchOperationCreatedResult, error) {
		cmd := &batchop.Create{Type: record.BatchModify}
		for _, m := range in.Body.MoveInstructions {
			cmd.Mappings = append(cmd.Mappings, migration.Mapping{From: m.SourceElementID, To: m.TargetElementID})
		}
		return a.batch(ctx, cmd, instancesLike(&in.Body.Filter))
	}
	h.DeleteProcessInstancesBatchOperation = func(ctx context.Context, in *contract.DeleteProcessInstancesBatchOperationInput) (*contract.BatchOperationCreatedResult, error) {
		return a.batch(ctx, &batchop.Create{Type: record.BatchDelete}, instancesLike(&in.Body.Filter))
	}
	h.DeleteProcessInstance = a.deleteProcessInstance
	h.SuspendBatchOperation = func(ctx context.Context, in *contract.SuspendBatchOperationInput) error {
		return a.onBatch(ctx, in.BatchOperationKey, func(key int64) engine.Command { return &batchop.Suspend{Key: key} })
	}
	h.ResumeBatchOperation = func(ctx context.Context, in *contract.ResumeBatchOperationInput) error {
		return a.onBatch(ctx, in.BatchOperationKey, func(key int64) engine.Command { return &batchop.Resume{Key: key} })
	}
	h.CancelBatchOperation = func(ctx context.Context, in *contract.CancelBatchOperationInput) error {
		return a.onBatch(ctx, in.BatchOperationKey, func(key int64) engine.Command { return &batchop.Cancel{Key: key} })
	}
	h.GetBatchOperation = func(ctx context.Context, in *contract.GetBatchOperationInput) (*contract.BatchOperationResponse, error) {
		key, err := batchKey(in.BatchOperationKey)
		if err != nil {
			return nil, err
		}
		return one(ctx, a, "batch operation", key, a.view(ctx).BatchOperation, shown(showBatch))
	}
	h.SearchBatchOperations = func(ctx context.Context, in *contract.SearchBatchOperationsInput) (*contract.BatchOperationSearchQueryResult, error) {
		page, items, err := found(ctx, a, search.FromRequest(&in.Body), a.view(ctx).BatchOperations, showBatch)
		return &contract.BatchOperationSearchQueryResult{Page: page, Items: items}, err
	}
	h.SearchBatchOperationItems = func(ctx context.Context, in *contract.SearchBatchOperationItemsInput) (*contract.BatchOperationItemSearchQueryResult, error) {
		page, items, err := found(ctx, a, search.FromRequest(&in.Body), a.view(ctx).BatchItems, showBatchItem)
		return &contract.BatchOperationItemSearchQueryResult{Page: page, Items: items}, err
	}
}

func is(field string, value any) search.Condition {
	return search.Condition{Field: field, Op: search.Eq, Values: []any{value}}
}

func instancesLike(filter *contract.ProcessInstanceFilter) search.Query {
	return search.FromRequest(&contract.ProcessInstanceSearchQuery{Filter: filter})
}

// batch makes a batch operation of all that a filter finds.
func (a *API) batch(ctx context.Context, cmd *batchop.Create, q search.Query) (*contract.BatchOperationCreatedResult, error) {
	return a.batchOf(ctx, cmd, q, a.finder(cmd.Type))
}

func (a *API) batchOf(ctx context.Context, cmd *batchop.Create, q search.Query, find finder) (*contract.BatchOperationCreatedResult, error) {
	if len(q.Conditions) == 0 && len(q.Or) == 0 {
		return nil, invalid("filter", "must say what is meant, but has no condition; that would be everything")
	}
	key, err := do[int64](ctx, a, cmd)
	if err != nil {
		return nil, err
	}
	s := &itemSearch{Query: q, Who: requestOf(ctx).who, Tenant: requestOf(ctx).tenant, batch: key, find: find}
	if err := a.findItems(ctx, s); err != nil {
		a.abandon(context.WithoutCancel(ctx), key)
		return nil, err
	}
	a.goOn(s)
	return &contract.BatchOperationCreatedResult{BatchOperationKey: strconv.FormatInt(key, 10), BatchOperationType: contract.BatchOperationType(cmd.Type)}, nil
}

// deleteProcessInstance removes the history of an instance that has ended.
func (a *API) deleteProcessInstance(ctx context.Context, in *contract.DeleteProcessInstanceInput) error {
	r, err := one(ctx, a, processInstance, in.ProcessInstanceKey, a.there(ctx).ProcessInstance, func(r *record.ProcessInstance) *record.ProcessInstance { return r })
	if err != nil {
		return err
	}
	_, err = do[any](ctx, a, &engine.DeleteInstanceHistory{Keys: []int64{r.Key}, ProcessID: r.Definition.ID})
	return err
}

// historyOf is what removes the history of a resource that is to be deleted: finished instances of a process, evaluations of decisions. It is nil
// where nobody wants that, and for resources that have none.
func (a *API) historyOf(ctx context.Context, in *contract.DeleteResourceInput) (func(context.Context) (*contract.BatchOperationCreatedResult, error), error) {
	if !in.Body.DeleteHistory {
		return nil, nil
	}
	ctx, cancel, err := a.visible(ctx)
	if err != nil {
		return nil, err
	}
	defer cancel()
	key := int64(in.ResourceKey)
	_, err = a.view(ctx).ProcessDefinition(ctx, key)
	if err == nil {
		q := search.Query{Conditions: []search.Condition{is("processDefinitionKey", key)}}
		return func(ctx context.Context) (*contract.BatchOperationCreatedResult, error) {
			return a.batch(ctx, &batchop.Create{Type: record.BatchDelete, Resource: key}, q)
		}, nil
	}
	if errors.Is(err, search.ErrNotFound) {
		_, err = a.view(ctx).DecisionRequirement(ctx, key)
	}
	switch {
	case errors.Is(err, search.ErrNotFound):
		return nil, nil
	case err != nil:
		return nil, searchProblem(err)
	}
	q := search.Query{Conditions: []search.Condition{is("decisionRequirementsKey", key)}}
	return func(ctx context.Context) (*contract.BatchOperationCreatedResult, error) {
		return a.batch(ctx, &batchop.Create{Type: record.BatchDeleteDecisions, Resource: key}, q)
	}, nil
}

type batchOperationKey int64

func batchKey(text string) (batchOperationKey, error) {
	key, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return 0, problemf(http.StatusBadRequest, TitleBadRequest, "the key of a batch operation is a number, but got '%s'", text)
	}
	return batchOperationKey(key), nil
}

func (a *API) onBatch(ctx context.Context, text string, cmd func(int64) engine.Command) error {
	key, err := batchKey(text)
	if err != nil {
		return err
	}
	_, err = do[any](ctx, a, cmd(int64(key)))
	return err
}

func showBatch(r *record.BatchOperation) contract.BatchOperationResponse {
	errors := []contract.BatchOperationError{}
	if r.State == string(contract.BatchOperationStateFailed) {
		errors = append(errors, contract.BatchOperationError{PartitionID: 1, Type: contract.BatchOperationErrorTypeQueryFailed,
			Message: "The search for its items did not come to its end. What was done by then stays done; the same batch operation once more finds the rest."})
	}
	return contract.BatchOperationResponse{BatchOperationKey: strconv.FormatInt(r.Key, 10), State: contract.BatchOperationState(r.State),
		BatchOperationType: contract.BatchOperationType(r.Type), StartDate: momentOrNone(r.StartedAt), EndDate: momentOrNone(r.EndedAt),
		ActorType: contract.NonZero(contract.AuditLogActorType(r.ActorType)), ActorID: contract.NonZero(r.ActorID), OperationsTotalCount: r.Total,
		OperationsFailedCount: r.Failed, OperationsCompletedCount: r.Completed, Errors: errors}
}

func showBatchItem(r *record.BatchItem) contract.BatchOperationItemResponse {
	return contract.BatchOperationItemResponse{OperationType: contract.BatchOperationType(r.Type), BatchOperationKey: strconv.FormatInt(r.Batch, 10),
		ItemKey: strconv.FormatInt(r.Item, 10), ProcessInstanceKey: contract.ProcessInstanceKey(r.ProcessInstance),
		RootProcessInstanceKey: contract.NonZero(contract.ProcessInstanceKey(r.RootInstance)), State: contract.BatchOperationItemResponseState(r.State),
		ProcessedDate: momentOrNone(r.ProcessedAt), ErrorMessage: contract.NonZero(r.Error)}
}
