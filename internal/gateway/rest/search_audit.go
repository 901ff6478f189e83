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
		scope := qh.auditScope(ctx)
		q := search.FromRequest(&in.Body)
		q.Conditions = append(q.Conditions, scope.conditions()...)
		page, items, err := runSearch(ctx, qh.api, q, scope.view.Audits, toAudit)
		return &contract.AuditLogSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetAuditLog = func(ctx context.Context, in *contract.GetAuditLogInput) (*contract.AuditLogResult, error) {
		scope := qh.auditScope(ctx)
		return getByKey(ctx, qh.api, "audit log entry", in.AuditLogKey,
			func(ctx context.Context, key int64) (*record.Audit, error) {
				entry, err := scope.view.Audit(ctx, key)
				if err == nil && !scope.contains(entry) {
					return nil, permissionDenied("getAuditLog", identity.Subject{ID: entry.Category})
				}
				return entry, err
			}, returningPointer(toAudit))
	}
}

// auditScope is the part of the audit log that a caller may read: the entries of view that it contains.
type auditScope struct {
	view          *search.View
	categories    []any // nil means all
	onlyProcesses bool  // excludes the entries that name no process
}

// conditions returns the search conditions that are equivalent to contains.
func (s auditScope) conditions() (all []search.Condition) {
	if s.categories != nil {
		all = append(all, search.Condition{Field: "category", Op: search.In, Values: s.categories})
	}
	if s.onlyProcesses {
		all = append(all, search.Condition{Field: "processDefinitionId", Op: search.Exists, Values: []any{true}})
	}
	return all
}

func (s auditScope) contains(entry *record.Audit) bool {
	return (s.categories == nil || slices.Contains(s.categories, any(entry.Category))) &&
		(!s.onlyProcesses || entry.DefinitionID != "")
}

// auditScope returns the scope of the caller. Without an audit log permission, it contains only the entries of
// processes whose instances the caller may read.
func (qh queryHandlers) auditScope(ctx context.Context) auditScope {
	access := qh.api.cluster.Access(requestInfoFrom(ctx).principal)
	if access == nil {
		return auditScope{view: qh.api.unrestricted}
	}
	all, some := access.PermittedIDs(contract.PermissionTypeRead, contract.ResourceTypeAuditLog)
	if !all && len(some) == 0 {
		return auditScope{view: qh.api.view(ctx), onlyProcesses: true}
	}
	scope := auditScope{view: qh.api.tenantView(access)}
	for _, category := range some {
		scope.categories = append(scope.categories, category)
	}
	return scope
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
