package rest

import (
	"cmp"
	"context"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// Deleting a resource with its history takes several commands. Their permissions are checked before the first one, so
// that a missing permission does not delete the resource and keep the history.

func (bh batchHandlers) authorizeProcessHistoryDeletion(ctx context.Context, d *record.ProcessDefinition) error {
	return cmp.Or(
		bh.authorize(ctx, "deleteResource", d.ID, "DELETE_PROCESS"),
		bh.authorize(ctx, "deleteProcessInstancesBatchOperation", identity.All),
		bh.authorize(ctx, "searchProcessInstances", d.ID),
		bh.authorize(ctx, "deleteProcessInstance", d.ID))
}

func (bh batchHandlers) authorizeDecisionHistoryDeletion(ctx context.Context, r *record.DecisionRequirements) error {
	denied := cmp.Or(
		bh.authorize(ctx, "deleteResource", r.ID, "DELETE_DRD"),
		bh.authorize(ctx, "deleteDecisionInstancesBatchOperation", identity.All))
	q := search.Query{
		Conditions: []search.Condition{equals("decisionRequirementsKey", r.Key)},
		Page:       search.Page{Limit: itemPageSize},
	}
	for denied == nil {
		decisions, err := bh.api.lookupView(ctx).DecisionDefinitionsWithDeleted(ctx, q)
		if err != nil {
			return searchProblem(err)
		}
		for _, d := range decisions.Items {
			denied = cmp.Or(denied,
				bh.authorize(ctx, "searchDecisionInstances", d.ID),
				bh.authorize(ctx, "deleteDecisionInstance", d.ID))
		}
		if len(decisions.Items) < itemPageSize {
			break
		}
		q.Page.After = decisions.End
	}
	return denied
}

// authorize returns a 403 problem unless the caller may use an operation on the resource id. If only is not empty, the
// operation's other permissions do not count.
func (bh batchHandlers) authorize(ctx context.Context, operation, id string, only ...identity.Permission) error {
	access := bh.api.cluster.Access(requestInfoFrom(ctx).principal)
	rule, subject := identity.RuleOf(operation), identity.Subject{ID: id, Only: only}
	if access == nil || access.Permits(rule, subject) {
		return nil
	}
	return commandProblem(engine.PermissionDenied(operation, rule, subject))
}
