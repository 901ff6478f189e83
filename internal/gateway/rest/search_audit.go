package rest

import (
	"context"
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// registerAuditLog sets the handlers that read the audit log.
func (qh queryHandlers) registerAuditLog(h *contract.Handlers) {
	h.SearchAuditLogs = func(
		ctx context.Context, in *contract.SearchAuditLogsInput,
	) (*contract.AuditLogSearchQueryResult, error) {
		view, categories := qh.auditView(ctx)
		q := search.FromRequest(&in.Body)
		if categories != nil {
			q.Conditions = append(q.Conditions, search.Condition{Field: "category", Op: search.In, Values: categories})
		}
		page, items, err := runSearch(ctx, qh.api, q, view.Audits, toAudit)
		return &contract.AuditLogSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetAuditLog = func(ctx context.Context, in *contract.GetAuditLogInput) (*contract.AuditLogResult, error) {
		view, categories := qh.auditView(ctx)
		return getByKey(ctx, qh.api, "audit log entry", in.AuditLogKey,
			func(ctx context.Context, key int64) (*record.Audit, error) {
				entry, err := view.Audit(ctx, key)
				if err == nil && categories != nil && !slices.Contains(categories, any(entry.Category)) {
					return nil, permissionDenied("getAuditLog", identity.Subject{ID: entry.Category})
				}
				return entry, err
			}, returningPointer(toAudit))
	}
}

// auditView returns the caller's view of the audit log and the allowed categories (nil means all). Without an audit log
// permission, the view contains the entries of processes whose instances the caller may read.
func (qh queryHandlers) auditView(ctx context.Context) (view *search.View, categories []any) {
	access := qh.api.cluster.Access(requestInfoFrom(ctx).principal)
	if access == nil {
		return qh.api.unrestricted, nil
	}
	all, some := access.PermittedIDs(contract.PermissionTypeRead, contract.ResourceTypeAuditLog)
	if !all && len(some) == 0 {
		return qh.api.view(ctx), nil
	}
	for _, category := range some {
		categories = append(categories, category)
	}
	return qh.api.tenantView(access), categories
}

// searchUserTaskAudits searches the audit entries of a user task.
func (qh queryHandlers) searchUserTaskAudits(
	ctx context.Context, in *contract.SearchUserTaskAuditLogsInput,
) (*contract.AuditLogSearchQueryResult, error) {
	page, items, err := runSearchWithin(ctx, qh.api, "user task", in.UserTaskKey, search.FromRequest(&in.Body),
		qh.api.view(ctx).UserTaskAudits, toAudit)
	return &contract.AuditLogSearchQueryResult{Page: page, Items: items}, err
}

func toAudit(r *record.Audit) contract.AuditLogResult {
	return contract.AuditLogResult{
		AuditLogKey:            contract.AuditLogKey(r.Key),
		EntityKey:              r.EntityKey,
		EntityType:             contract.AuditLogEntityType(r.EntityType),
		OperationType:          contract.AuditLogOperationType(r.Operation),
		Timestamp:              toTime(r.At),
		ActorID:                contract.NonZero(r.ActorID),
		ActorType:              contract.NonZero(contract.AuditLogActorType(r.ActorType)),
		TenantID:               contract.NonZero(r.TenantID),
		Result:                 contract.AuditLogResultEnum(r.Result),
		Category:               contract.AuditLogCategory(r.Category),
		ProcessDefinitionID:    contract.NonZero(r.DefinitionID),
		ProcessDefinitionKey:   contract.NonZero(contract.ProcessDefinitionKey(r.DefinitionKey)),
		ProcessInstanceKey:     contract.NonZero(contract.ProcessInstanceKey(r.ProcessInstance)),
		RootProcessInstanceKey: contract.NonZero(contract.ProcessInstanceKey(r.RootInstance)),
		ElementInstanceKey:     contract.NonZero(contract.ElementInstanceKey(r.ElementInstance)),
		UserTaskKey:            contract.NonZero(contract.UserTaskKey(r.UserTaskKey)),
		FormKey:                contract.NonZero(contract.FormKey(r.FormKey)),
		EntityDescription:      contract.NonZero(r.Description),

		JobKey:                  contract.NonZero(contract.JobKey(r.JobKey)),
		DeploymentKey:           contract.NonZero(contract.DeploymentKey(r.DeploymentKey)),
		ResourceKey:             contract.NonZero(contract.ResourceKey(r.ResourceKey)),
		DecisionDefinitionID:    contract.NonZero(r.DecisionID),
		DecisionDefinitionKey:   contract.NonZero(contract.DecisionDefinitionKey(r.DecisionKey)),
		DecisionEvaluationKey:   contract.NonZero(contract.DecisionEvaluationKey(r.EvaluationKey)),
		DecisionRequirementsID:  contract.NonZero(r.RequirementsID),
		DecisionRequirementsKey: contract.NonZero(contract.DecisionRequirementsKey(r.RequirementsKey)),
		BatchOperationKey:       contract.NonZero(r.BatchKey),
		BatchOperationType:      contract.NonZero(contract.BatchOperationType(r.BatchType)),
		RelatedEntityType:       contract.NonZero(contract.AuditLogEntityType(r.RelatedType)),
		RelatedEntityKey:        contract.NonZero(r.RelatedKey),
		InboundChannelType:      contract.NonZero(r.ChannelType),
		InboundChannelToolName:  contract.NonZero(r.ToolName),
		AgentElementID:          contract.NonZero(r.AgentElementID),
	}
}
